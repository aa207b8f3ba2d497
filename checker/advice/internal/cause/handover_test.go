package cause_test

import (
	"context"
	"strings"
	"testing"

	"lockcheck/checker"
	"lockcheck/checker/advice/internal/cause"
	"lockcheck/checker/verify/plantest"
)

// story returns an example's name, and the actor and rule of each step.
func story(q *checker.PropertyResult) string {
	if q == nil {
		return "none"
	}
	text := q.Name + ":"
	for _, s := range q.Trace.Steps {
		text += " " + s.Actor + "." + s.Rule
	}
	return text
}

func TestHandover(t *testing.T) {
	const (
		releases = "the holder releases the lock, and the next client acquires it:"
		dies     = "the holder dies, and the next client still acquires the lock:"
		wakes    = "a release wakes only the first of two waiters:"

		rivalAsks = " A.Ask env.Grant A.Learn B.Ask"
		passes    = " A.Write env.Apply A.Release env.Free env.Grant B.Learn"

		oneWaits  = " A.Ask env.Create env.ListLowest A.Begin B.Ask env.Create env.ListOther env.Watch"
		twoWait   = oneWaits + " C.Ask env.Create env.ListOther env.Watch"
		deletes   = " A.Write env.Apply A.Release env.Delete"
		nextWakes = " B.ListAgain env.ListLowest B.Begin"
	)
	for _, c := range []struct{ lock, words, want string }{
		{"ttl", "faults=crash", releases + rivalAsks + passes},
		{"ttl", "faults=crash property=recoverable", dies + rivalAsks + " env.Crash env.Expire env.Grant B.Learn"},
		{"ttl", "timed faults=none", releases + rivalAsks + passes},
		{"zkqueue", "faults=none clients=2", releases + oneWaits + deletes + nextWakes},
		{"zkqueue", "faults=none clients=3 property=recoverable", wakes + twoWait + deletes + nextWakes},
		{"zkqueue", "faults=crash clients=3 property=recoverable", dies + twoWait + " env.Crash env.EndFormer" + nextWakes},
	} {
		equal(t, c.lock+" "+c.words, story(cause.Handover(t.Context(), plantest.Plan(plantest.Library(c.lock), c.words))), c.want)
	}
}

func TestNoHandoverWithoutAHolderOrAfterAnInterruption(t *testing.T) {
	equal(t, "no holder", story(cause.Handover(t.Context(), plantest.Plan(dam, ""))), "none")
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	equal(t, "interrupted", story(cause.Handover(ctx, plantest.Plan(plantest.Library("ttl"), "faults=crash"))), "none")
}

func TestKindOfExampleSuitsTheProperties(t *testing.T) {
	for _, c := range []struct{ lock, words, want string }{
		{"zkqueue", "faults=none clients=2 property=fifo", "the holder releases the lock, and the next client acquires it"},
		{"zkqueue", "faults=none clients=2 property=fifo property=no-stale-write", "the holder releases the lock, and the next client acquires it"},
		{"ttl", "faults=pause property=no-wrong-release", "with --release blind, the same race violates no-wrong-release"},
		{"ttl", "faults=none property=no-stale-write", `it reaches "a write is applied"`},
		{"ttl", "faults=none", `it reaches "a write is applied"`},
	} {
		name, _, _ := strings.Cut(example(t, plantest.Plan(plantest.Library(c.lock), c.words)), ":")
		equal(t, c.lock+" "+c.words, name, c.want)
	}
}

func TestAvoidedMistakeHasAPause(t *testing.T) {
	got := story(plantest.Must(cause.AvoidedMistake(t.Context(), plantest.Plan(plantest.Library("ttl"), "faults=delay,pause property=no-wrong-release"))))
	if !strings.HasPrefix(got, "with --release blind") || !strings.Contains(got, "env.Pause") {
		t.Error(got)
	}
}
