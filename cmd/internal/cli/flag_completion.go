package cli

import (
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"lockcheck/model/murphi"
	"lockcheck/specs"
)

func isCompletionRequest(args []string) bool {
	return len(args) > 0 && strings.HasPrefix(args[0], cobra.ShellCompRequestCmd)
}

// registerCompletions hands the annotated values to cobra. Only a completion request calls it,
// because cobra keeps each flag in a global map, and with it the command's models and output.
func (a *app) registerCompletions(cmd *cobra.Command) {
	// A model's parameters are unknown until its name is complete, as in "check --guard none tt".
	cmd.FParseErrWhitelist.UnknownFlags = true
	cmd.Flags().VisitAll(func(f *pflag.Flag) {
		if f.Name == "faults" {
			_ = cmd.RegisterFlagCompletionFunc(f.Name, a.completeFaults)
		} else if values, ok := a.completions(f); ok {
			_ = cmd.RegisterFlagCompletionFunc(f.Name, cobra.FixedCompletions(values, cobra.ShellCompDirectiveNoFileComp))
		}
	})
	for _, sub := range cmd.Commands() {
		a.registerCompletions(sub)
	}
}

// completeFaults completes the last item of a list of faults.
func (a *app) completeFaults(cmd *cobra.Command, _ []string, typed string) (values []string, _ cobra.ShellCompDirective) {
	kinds := murphi.FaultKinds
	if a.target != nil && cmd.Annotations[paramOf] != wholeTable {
		kinds = a.target.FaultKinds()
	}
	earlier := typed[:strings.LastIndex(typed, ",")+1]
	if earlier == "" {
		kinds = slices.Concat([]string{"default", "none", "all"}, kinds)
	}
	for _, kind := range kinds {
		if strings.HasPrefix(earlier+kind, typed) && !slices.Contains(strings.Split(earlier, ","), kind) {
			values = append(values, earlier+kind)
		}
	}
	return values, cobra.ShellCompDirectiveNoFileComp
}

// completions returns the values that complete a flag, or false if none are known.
func (a *app) completions(f *pflag.Flag) (values []string, ok bool) {
	if listed, ok := f.Annotations[listedValues]; ok {
		return listed, true
	}
	if choice, ok := f.Value.(choiceValue); ok {
		return choice.choices, true
	}
	if listed, ok := f.Annotations[protocolValues]; ok {
		return append(listed, specs.KnownNames()...), true
	}

	_, takesDuration := f.Annotations[durationValues]
	if takesDuration && a.target != nil {
		for _, d := range murphi.Durations(a.target.Peek()) {
			if !d.Ann.Optional() {
				values = append(values, d.Flag)
			}
		}
	}
	return values, takesDuration
}
