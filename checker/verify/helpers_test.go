package verify

import (
	"strings"
	"testing"

	"lockcheck/checker/report"
)

// must panics on an error that no test expects.
func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

// plan configures a library protocol or the text of a model.
func plan(model string, options ...Option) *Plan {
	t := FromText("test.murphi", model)
	if !strings.Contains(model, ";") {
		t = must(Library(model))
	}
	return must(t.Plan(NewRequest(options...)))
}

func check(t *testing.T, model string, options ...Option) *report.Report {
	return must(plan(model, options...).Check(t.Context()))
}

const (
	header  = "--! protocol mine \"Mine\"\n"
	counter = "var x: 0..2; startstate begin x := 0; end; rule begin x := (x + 1) % 3; end;\n"
)
