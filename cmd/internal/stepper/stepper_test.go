package stepper

import (
	"strings"
	"testing"

	"lockcheck/checker/plan"
	"lockcheck/checker/request"
	"lockcheck/checker/verdict"
	"lockcheck/model/effort"
)

func transcript(t *testing.T, commands string) string {
	t.Helper()
	target, err := plan.Library("lease")
	if err != nil {
		t.Fatal(err)
	}
	plan, err := verdict.Plan(target, request.Request{})
	if err != nil {
		t.Fatal(err)
	}
	var b strings.Builder
	if err := Run(plan, Options{Start: 1, In: strings.NewReader(commands), Out: &b}); err != nil {
		return err.Error()
	}
	return b.String()
}

func TestEachStepCostsTheSame(t *testing.T) {
	effort.SkipBelow(t, effort.Standard)
	cost := func(steps int) float64 {
		return testing.AllocsPerRun(1, func() { transcript(t, strings.Repeat("1\n", steps)) })
	}
	if first, last := cost(100)-cost(0), cost(400)-cost(300); last > 1.2*first {
		t.Errorf("steps 1-100 made %.0f allocations, and steps 301-400 made %.0f", first, last)
	}
}

func TestInput(t *testing.T) {
	want := transcript(t, "1\ns\n")
	for _, commands := range []string{"1\r\ns", "1\rs\r", "\uFEFF1\ns\n", "\xff\xfe1\x00\n\x00s\x00"} {
		if got := transcript(t, commands); got != want || !strings.Contains(got, "step 1") {
			t.Errorf("%q:\n%s", commands, got)
		}
	}
	if got := transcript(t, strings.Repeat("x", 1<<17)); !strings.Contains(got, "a line is longer than") {
		t.Errorf("long line: %.100s", got)
	}
}
