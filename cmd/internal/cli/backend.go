package cli

import (
	"context"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"lockcheck/checker/plan"
	"lockcheck/checker/verdict"
)

// A Backend runs the searches of check and compare somewhere else. It is how
// lockcheck-cluster shares their flags, output and exit statuses.
type Backend interface {
	// Extend adapts the commands before the arguments are parsed.
	Extend(root *cobra.Command)
	// Check stands in for [verdict.Check]. compare calls it concurrently.
	Check(ctx context.Context, p *plan.Plan) (verdict.Final, error)
}

// SizeFlag returns a flag value with the syntax of --memory.
func SizeFlag(bytes *int64) pflag.Value { return sizeValue{bytes} }
