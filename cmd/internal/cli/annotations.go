package cli

import (
	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
)

// paramOf marks flags that are parameters of a spec, and the command that has
// them, with the spec's name.
const paramOf = "lockcheck-parameter-of"

// wholeTable stands for the name of the spec where a command has the parameters of several.
const wholeTable = "the table"

// takesParameters marks commands whose first argument is a protocol with
// parameters.
const takesParameters = "lockcheck-takes-parameters"

// sectionOf annotates a flag with its heading in the help.
const sectionOf = "lockcheck-section"

// Annotations that say what completes a flag's value.
const (
	listedValues   = "lockcheck-values"
	durationValues = "lockcheck-durations" // the durations of the protocol
	protocolValues = "lockcheck-protocols" // the listed values, and the library's names
)

// fixedValues completes a flag's value from a list.
func fixedValues(cmd *cobra.Command, flag string, values ...string) {
	_ = cmd.Flags().SetAnnotation(flag, listedValues, values)
}

// completeDurations completes a flag with the durations of the protocol.
func completeDurations(cmd *cobra.Command, flag string) {
	_ = cmd.Flags().SetAnnotation(flag, durationValues, nil)
}

// ownFlag returns the value that the user gave for a flag of lockcheck, or "". A model's parameter does not count.
func ownFlag(cmd *cobra.Command, name string) string {
	flag := cmd.Flag(name)
	if flag == nil || !flag.Changed || flag.Annotations[paramOf] != nil {
		return ""
	}
	return flag.Value.String()
}

// givenParams returns the parameters that stand on the command line.
func givenParams(flags *pflag.FlagSet) map[string]string {
	given := map[string]string{}
	flags.Visit(func(f *pflag.Flag) {
		if f.Annotations[paramOf] != nil {
			given[f.Name] = f.Value.String()
		}
	})
	return given
}
