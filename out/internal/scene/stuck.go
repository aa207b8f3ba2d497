package scene

import (
	"fmt"

	"lockcheck/checker"
	"lockcheck/checker/report"
	"lockcheck/checker/report/phrase"
	"lockcheck/out/internal/prose"
)

// Continued is [New], except that the scene of a stuck lock goes on after the
// violation, with a client's vain attempt.
func Continued(r *report.Report, q *checker.PropertyResult) *Scene {
	if q.Trace.Continued == nil {
		return New(r, q)
	}
	longer, n := *q, len(q.Trace.Steps)
	longer.Trace = q.Trace.Continued
	s := New(r, &longer)
	s.counterexample, s.Cause = q.Trace, CauseOf(q.Trace)
	for i := range s.Steps {
		s.Steps[i].Cause = i < n && s.Cause.steps[i+1]
	}
	if n > 0 {
		s.Steps[n-1].Final, s.Steps[n-1].Outcome = true, Violation
	}
	s.Steps[len(s.Steps)-1].Outcome = Stuck
	return s
}

// StuckText names the clients that are stuck at the end of a counterexample, or returns "".
func StuckText(t *checker.Trace) string {
	clients := t.Why.Clients
	switch {
	case len(clients) == 0 || t.Why.Failure != nil:
		return ""
	case len(clients) == 1:
		return clients[0] + " is stuck, and cannot finish its wait or job."
	}
	return phrase.And(clients) + " are stuck, and cannot finish their waits or jobs."
}

// ContinuedText explains the steps that follow the violation, if there are any.
func ContinuedText(t *checker.Trace) string {
	if t.Continued == nil {
		return ""
	}
	from, to := len(t.Steps)+1, len(t.Continued.Steps)
	n := to - from + 1
	return fmt.Sprintf("%s %s %s what happens next.", prose.Noun(n, "Step"), prose.Span(from, to), prose.Verb(n, "shows", "show"))
}
