package cli

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"lockcheck/checker/plan"
)

// noArguments rejects any argument.
func noArguments(cmd *cobra.Command, args []string) error {
	if len(args) > 0 {
		return fmt.Errorf("%s takes no arguments, not %q", cmd.Name(), args[0])
	}
	return nil
}

// positionals returns the words that are neither a flag nor a flag's
// value. A flag that is not known is a parameter of a spec, and those take
// values.
func positionals(flags *pflag.FlagSet, args []string) (words []string) {
	for i := 0; i < len(args); i++ {
		arg := args[i]
		switch {
		case arg == "--":
			return append(words, args[i+1:]...)
		case len(arg) < 2 || arg[0] != '-':
			words = append(words, arg)
		case strings.Contains(arg, "="):
		case strings.HasPrefix(arg, "--"):
			flagFollows := i+1 < len(args) && strings.HasPrefix(args[i+1], "--")
			if f := flags.Lookup(arg[2:]); (f == nil && arg != "--help" && !flagFollows) || (f != nil && f.NoOptDefVal == "") {
				i++
			}
		case len(arg) == 2:
			if f := flags.ShorthandLookup(arg[1:]); f != nil && f.NoOptDefVal == "" {
				i++
			}
		}
	}
	return words
}

// splitNames splits "ttl,redlock", unless that is a file.
func splitNames(args []string) (names []string) {
	for _, arg := range args {
		parts := strings.FieldsFunc(arg, func(r rune) bool { return r == ',' })
		if _, err := os.Lstat(arg); err == nil || len(parts) == 0 {
			parts = []string{arg}
		}
		names = append(names, parts...)
	}
	return names
}

// isSuite reports whether a sole argument names a suite. A suite's file can have
// any name but a model's.
func isSuite(name string) bool {
	if hasExtension(name, ".murphi", ".m", ".go") {
		return false
	}
	if info, err := os.Stat(name); err == nil && !info.IsDir() {
		return true
	}
	_, unknown := plan.Library(name)
	return unknown != nil && (name == "-" || strings.ContainsAny(name, `./\`))
}

func hasExtension(name string, extensions ...string) bool {
	return slices.Contains(extensions, strings.ToLower(filepath.Ext(name)))
}
