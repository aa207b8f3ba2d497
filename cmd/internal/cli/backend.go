package cli

import (
	"context"

	"github.com/spf13/cobra"

	"lockcheck/checker/report"
	"lockcheck/checker/verify"
)

// A Backend runs the searches of check and compare somewhere else. It is how
// lockcheck-beam shares their flags, output and exit statuses.
type Backend interface {
	// Extend adapts the commands before the arguments are parsed.
	Extend(root *cobra.Command)
	// Check stands in for [verify.Plan.Check]. compare calls it concurrently.
	Check(ctx context.Context, p *verify.Plan) (*report.Report, error)
}

// runPlan checks p on the backend, if there is one.
func (a *app) runPlan(ctx context.Context, p *verify.Plan) (*report.Report, error) {
	if a.env.Backend != nil {
		return a.env.Backend.Check(ctx, p)
	}
	return p.Check(ctx)
}
