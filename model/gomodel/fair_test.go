package gomodel_test

import (
	"context"
	"strings"
	"testing"

	"lockcheck/checker"
	"lockcheck/checker/locktest"
	"lockcheck/checker/request"
	"lockcheck/checker/verify"
	"lockcheck/model/gomodel"
	"lockcheck/out"
)

type flags struct{ Raised, Leads [2]bool }

// polite has two candidates that withdraw when they see each other, and may do so forever.
// In the fix, A never withdraws.
func polite(fixed bool) *gomodel.Model[flags] {
	m := gomodel.New("polite", flags{})
	for c, name := range []string{"A", "B"} {
		stands := func(s flags) bool { return s.Raised[c] && !s.Leads[c] }
		withdraw := func(s *flags) { s.Raised[c], s.Leads[c] = false, false }
		m.Step(name, name+" stands", func(s flags) bool { return !s.Raised[c] && !(fixed && s.Raised[0]) }, func(s *flags) { s.Raised[c] = true })
		m.Step(name, name+" wins", func(s flags) bool { return stands(s) && !s.Raised[1-c] }, func(s *flags) { s.Leads[c] = true })
		if !fixed || name == "B" {
			m.Step(name, name+" withdraws", func(s flags) bool { return stands(s) && s.Raised[1-c] }, withdraw)
		}
		m.Fault("crash", name, name+" crashes", func(s flags) bool { return s.Raised[c] }, withdraw)
	}
	m.Invariant("mutual-exclusion", func(s flags) bool { return !s.Leads[0] || !s.Leads[1] })
	m.Recoverable("recoverable", func(s flags) bool { return s.Leads[0] || s.Leads[1] })
	return m
}

func TestFairFindsALivelock(t *testing.T) {
	oneCrash := verify.Faults("crash=1")
	wantInBothTexts(t, locktest.SafeModel(t, polite(false), oneCrash), "To find a livelock too, add verify.Fair().")

	livelock := locktest.UnsafeModel(t, polite(false), oneCrash, verify.Fair())
	wantInBothTexts(t, livelock, `a run can loop forever without reaching the goal "recoverable"`, "LOOP: the steps from here on repeat forever")
	wantNoText(t, livelock, "Stuck at")
	wantInEveryFormat(t, livelock, "withdraws")
	var picture strings.Builder
	noError(t, out.SVG(&picture, livelock, nil))
	if !strings.Contains(picture.String(), "LOOP") {
		t.Errorf("the picture does not mark the loop:\n%s", &picture)
	}

	fixed := locktest.SafeModel(t, polite(true), oneCrash, verify.Fair())
	wantInBothTexts(t, fixed, `every fair run reaches the goal "recoverable"`, "unless it is a fault or optional")
	wantNoText(t, fixed, "verify.Fair()")
}

func TestLoopOfFaultsSuggestsABudget(t *testing.T) {
	wantInBothTexts(t, locktest.UnsafeModel(t, polite(true), verify.Fair()), `The loop repeats a fault. To limit that, use verify.Faults("crash=1").`)
}

func TestSuggestedBudgetKeepsTheOtherFaults(t *testing.T) {
	m := polite(true)
	for _, kind := range []string{"pause", "delay", "loss"} {
		m.Fault(kind, "A", "A suffers a "+kind, func(s flags) bool { return s.Leads[0] }, func(*flags) {})
	}
	r := locktest.UnsafeModel(t, m, verify.Faults("crash,pause=2,delay"), verify.Fair())
	wantInBothTexts(t, r, `verify.Faults("crash=1,pause=2,delay")`)
}

func TestFairNeedsAGoal(t *testing.T) {
	wantError(t, errorOf(t, counter(), verify.Fair()), "Fair needs a goal")
	wantNoText(t, locktest.SafeModel(t, polite(false), verify.Fair(), verify.Properties("mutual-exclusion")), "fair run")
}

// ring has few states, but many edges.
func ring() *gomodel.Model[count] {
	const size = 20_000
	m := gomodel.New("ring", count{})
	for i := range 40 {
		m.Step("A", "A jumps "+strings.Repeat("on ", i), always, func(s *count) { s.N = (40*s.N + i) % size })
	}
	m.Recoverable("goal", always)
	return m
}

func TestFairGraphThatDoesNotFitIsIncomplete(t *testing.T) {
	littleMemory := func(r *request.Request) { r.Memory = 16 << 20 }
	locktest.SafeModel(t, ring(), littleMemory)

	r := check(t, ring(), littleMemory, verify.Fair())
	if r.Result.Verdict != checker.Incomplete || r.Result.Properties[0].Decision != checker.Undecided {
		t.Errorf("got %s with %+v", r.Result.Verdict, r.Result.Properties)
	}
	wantInBothTexts(t, r, "limit on memory", "The search for loops did not finish.")
}

func TestFairIsNeverSafeIfInterrupted(t *testing.T) {
	for calls, verdict := 1, checker.Incomplete; verdict == checker.Incomplete; calls++ {
		ctx, cancel := context.WithCancel(t.Context())
		left := calls
		cancelLater := func(request.Progress) {
			if left--; left == 0 {
				cancel()
			}
		}
		r, err := verify.CheckModel(ctx, polite(false), verify.Fair(), func(r *request.Request) { r.Progress = cancelLater })
		cancel()
		noError(t, err)
		if verdict = r.Result.Verdict; verdict == checker.Safe {
			t.Errorf("SAFE after %d reports of progress", calls)
		}
	}
}

func TestFairTable(t *testing.T) {
	locks := []locktest.Lock{locktest.Model("polite", polite(false)), locktest.Model("fixed", polite(true))}
	table, err := locktest.Compare(t.Context(), locks, verify.Faults("none,crash=1"), verify.Fair())
	noError(t, err)
	for i, want := range []string{"recoverable", ""} {
		for _, cell := range table.Matrix.Rows[i].Cells {
			if cell.Property != want {
				t.Errorf("column %d violates %q under %s, want %q", i, cell.Property, cell.Faults, want)
			}
		}
	}

	_, err = locktest.Compare(t.Context(), append(locks, locktest.Protocol("ttl")), verify.Fair())
	wantError(t, err, "takes only Go models")
}
