package cli

import (
	"slices"
	"strings"

	"github.com/spf13/cobra"
)

// writesJSON reports whether --format or a --report is JSON. Flags such as --json and -o
// must already have been resolved to those two.
func writesJSON(cmd *cobra.Command) bool {
	if format := cmd.Flag("format"); format != nil && format.Value.String() == "json" {
		return true
	}
	reports, _ := cmd.Flags().GetStringArray("report") // not every command has the flag
	isJSON := func(spec string) bool { return strings.HasPrefix(spec, "json=") }
	return slices.ContainsFunc(reports, isJSON)
}
