package plantest

import (
	"strings"
	"testing"

	"lockcheck/checker/plan"
	"lockcheck/checker/report"
	"lockcheck/checker/verdict"
	"lockcheck/checker/verify"
)

// WithOptions configures a library protocol or the text of a model.
func WithOptions(model string, options ...verify.Option) *plan.Plan {
	t := plan.FromText("test.murphi", model)
	if !strings.Contains(model, ";") {
		t = Must(plan.Library(model))
	}
	return Must(verdict.Plan(t, verify.NewRequest(options...)))
}

func Check(t *testing.T, model string, options ...verify.Option) *report.Report {
	return Must(verdict.Check(t.Context(), WithOptions(model, options...)))
}

const (
	Header  = "--! protocol mine \"Mine\"\n"
	Counter = "var x: 0..2; startstate begin x := 0; end; rule begin x := (x + 1) % 3; end;\n"
)
