package cli

import (
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"lockcheck/model/murphi"
	"lockcheck/specs"
)

// addTableParameters declares the parameters and durations of every compared
// protocol. A model's own hides a flag that compare shares with check, if it does there.
func (a *app) addTableParameters(cmd *cobra.Command, protocols, args []string) {
	flags := cmd.Flags()
	check, _, _ := cmd.Root().Find([]string{"check"}) // every program with compare has it
	hides := func(name string) bool {
		return check.Flag(name) != nil && !slices.Contains(reservedFlags, name)
	}
	mayBeParameter := func(arg string) bool {
		name, _, _ := strings.Cut(strings.TrimPrefix(arg, "--"), "=")
		return strings.HasPrefix(arg, "--") && name != "help" && (hides(name) || flags.Lookup(name) == nil)
	}
	if !slices.ContainsFunc(args, mayBeParameter) {
		return // do not parse the models twice for nothing
	}

	names := splitNames(protocols)
	runsSuite := len(names) == 1 && isSuite(names[0])
	if runsSuite || slices.Contains(names, "-") {
		return
	}
	if len(names) == 0 {
		names = specs.Names()
	}

	declare := func(flag, help string) {
		f := &pflag.Flag{Name: flag, Usage: help, Value: paramValue{new(""), "VALUE"}, Annotations: map[string][]string{paramOf: names}}
		if old := flags.Lookup(flag); old == nil && flag != "help" {
			flags.AddFlag(f)
		} else if hides(flag) {
			*old = *f
		}
	}
	for _, name := range names {
		t, err := a.resolve(name)
		if err != nil {
			continue // reported when the command runs
		}
		cmd.Annotations = map[string]string{paramOf: wholeTable}
		for _, p := range murphi.Params(t.Peek()) {
			declare(p.Flag, p.Help)
			addListedValues(flags.Lookup(p.Flag), p.Values)
		}
		for _, d := range murphi.Durations(t.Peek()) {
			declare(d.Flag, d.Ann.Help)
		}
		addOptionFlags(flags, t, args)
	}
	declare("clients", "number of clients") // a proof needs no parameter
}

// addListedValues adds one model's values to a parameter that several models may share.
func addListedValues(f *pflag.Flag, values []string) {
	isParameter := f != nil && f.Annotations[paramOf] != nil
	if !isParameter {
		return
	}
	for _, value := range values {
		if !slices.Contains(f.Annotations[listedValues], value) {
			f.Annotations[listedValues] = append(f.Annotations[listedValues], value)
		}
	}
}
