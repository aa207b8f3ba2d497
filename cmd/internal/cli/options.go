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
		if !found {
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
