package cli

import (
	"slices"
	"strings"

	"github.com/spf13/pflag"

	"lockcheck/checker/plan"
)

// addOptionFlags declares the product's options as args spell them, since each has too
// many spellings to declare all.
func addOptionFlags(flags *pflag.FlagSet, t *plan.Target, args []string) {
	for _, arg := range args {
		name, _, _ := strings.Cut(strings.TrimPrefix(arg, "--"), "=")
		if !strings.HasPrefix(arg, "--") || flags.Lookup(name) != nil {
			continue
		}
		duration, found := t.Option(name)
		// The plan gives the catalogue's reason for refusing a flag.
		refused := t.Entry != nil && t.Entry.Refuses[name] != ""
		if !found && !refused {
			continue
		}
		f := flags.VarPF(paramValue{new(""), "VALUE"}, name, "", "")
		f.Hidden = true
		f.Annotations = map[string][]string{paramOf: {t.Name}}

		next := slices.Index(args, arg) + 1
		valueFollows := next < len(args) && !strings.HasPrefix(args[next], "-")
		if duration == "" && !valueFollows {
			f.NoOptDefVal = "true" // a switch, such as --leader-elect
		}
	}
}
