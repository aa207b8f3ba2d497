package cli

import (
	"io"
	"strings"
	"testing"

	"github.com/spf13/cobra"

	"lockcheck/checker/plan"
	"lockcheck/checker/request"
)

// Most tests are in package cli_test, because their helpers import this package. They need these names.

const (
	LiveProgram     = liveProgram
	PlainPause      = plainPause
	TakesParameters = takesParameters
	TerminalWidth   = terminalWidth
)

var (
	FormatNames = namesOf(formats)
	FailOnNames = failOnNames
	GraphViews  = graphViews
	OfVerdict   = ofVerdict
)

// PlanForTest understands flags as the check command does.
func PlanForTest(t *testing.T, file string, flags []string) *plan.Plan {
	t.Helper()
	var p *plan.Plan
	var r requestFlags
	a := &app{env: Env{In: strings.NewReader(""), Out: io.Discard, Err: io.Discard, Getenv: func(string) string { return "" }}}
	root := &cobra.Command{Use: "test", SilenceErrors: true, SilenceUsage: true}
	cmd := &cobra.Command{Use: "check", RunE: func(cmd *cobra.Command, args []string) error {
		var err error
		p, err = a.plan(cmd, args[0], &r, true)
		return err
	}}
	r.addRequestFlags(cmd, request.Check)
	root.AddCommand(cmd)
	args := append([]string{"check", file}, flags...)
	if err := a.addParameters(root, args); err != nil {
		t.Fatal(err)
	}
	root.SetArgs(args)
	if err := root.Execute(); err != nil {
		t.Fatal(err)
	}
	return p
}
