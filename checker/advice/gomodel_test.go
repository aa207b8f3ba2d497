package advice_test

import (
	"slices"
	"testing"

	"lockcheck/checker/verify"
	"lockcheck/model/gomodel"
)

func TestGoModelShowsAHarmOfAnotherRun(t *testing.T) {
	type state struct{ Paused, Jumped, Twice, Stale, Lost, Repeated bool }
	m := gomodel.New("hidden", state{})
	always := func(state) bool { return true }
	m.Fault("pause", "A", "A pauses", always, func(s *state) { s.Paused = true })
	m.Fault("clock-jump", "A", "the clock jumps", always, func(s *state) { s.Jumped = true })
	m.Step("A", "B acquires", func(s state) bool { return s.Paused && s.Jumped }, func(s *state) { s.Twice = true })
	m.Step("A", "A writes", func(s state) bool { return s.Twice }, func(s *state) { s.Stale = true })
	m.Step("A", "A updates", func(s state) bool { return s.Twice }, func(s *state) { s.Lost = true })
	m.Step("A", "A retries", func(s state) bool { return s.Paused }, func(s *state) { s.Repeated = true })
	m.Invariant("no-stale-write", func(s state) bool { return !s.Stale })
	m.Invariant("no-lost-update", func(s state) bool { return !s.Lost })   // the same kind of harm
	m.Invariant("grant-exclusion", func(s state) bool { return !s.Twice }) // part of the first run
	m.Invariant("applied-once", func(s state) bool { return !s.Repeated })

	r, err := verify.CheckModel(t.Context(), m)
	if err != nil {
		t.Fatal(err)
	}
	var found []string
	for _, flaw := range r.Flaws() {
		found = append(found, flaw.Report.Violation().Name)
	}
	if want := []string{"no-stale-write", "applied-once"}; !slices.Equal(found, want) {
		t.Errorf("got %v, want %v", found, want)
	}
	if want := []string{"pause", "clock-jump"}; !slices.Equal(r.NeededFaults, want) {
		t.Errorf("it needs %v, want %v", r.NeededFaults, want)
	}
}
