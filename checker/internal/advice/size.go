package advice

import (
	"context"
	"slices"
	"strconv"

	"lockcheck/checker"
	"lockcheck/checker/internal/advice/probe"
	"lockcheck/checker/internal/advice/subject"
	"lockcheck/checker/report"
	"lockcheck/checker/report/phrase"
	"lockcheck/model/murphi"
)

// Smallest returns the check on which to search for advice, and the flags that make it smaller than
// p, if any. It has the default number of clients and three nodes, if the violation occurs there too.
// Beside a SAFE it only drops clients: more clients suffer every harm of fewer, but more nodes may not.
func Smallest(ctx context.Context, p subject.Check, violation *checker.PropertyResult) (subject.Check, string) {
	clients, size := p.FlagOf("clients"), map[string]string{}
	lower := func(flag string, to int) {
		_, fixed := p.Entry.Fixed(flag)
		if now, _ := strconv.Atoi(p.Settings.Params[flag]); now > to && !fixed {
			size[flag] = strconv.Itoa(to)
		}
	}
	// Another size, such as the permits of a semaphore, may need the clients.
	otherSize := func(q murphi.ParamInfo) bool { return q.Values == nil && q.Flag != clients && p.Given(q.Flag) }
	if violation != nil || p.Library && !slices.ContainsFunc(murphi.Params(p.Model), otherSize) {
		usual, _ := strconv.Atoi(p.DefaultOf(clients))
		lower(clients, max(usual, 2))
	}
	if violation != nil && p.Library {
		lower(p.FlagOf("nodes"), 3)
	}
	if len(size) == 0 || p.Asked.Prove {
		return p, ""
	}
	q, err := p.With(subject.Change{Task: phrase.Flags(size), Params: size})
	if err != nil {
		return p, ""
	}
	if violation != nil {
		if a, _ := probe.DecideFor(ctx, q, sideStates, violation.Name); !a.Violates(violation.Name) {
			return p, ""
		}
	}
	return q, phrase.Flags(size)
}

// FailsAt reports whether a fix, which may be nil, leaves its violation at the size of p. It
// visits about as many states as the verdict did, so it can only refute the fix.
func FailsAt(ctx context.Context, p subject.Check, fix *report.Fix, states int64) bool {
	if fix == nil || fix.Unverified {
		return false
	}
	q, err := p.With(subject.Change{Task: fix.Flags, Params: fix.Params, Advisory: true})
	if err != nil {
		return true
	}
	a, _ := probe.Decide(ctx, q, subject.Effort{States: min(2*states, sideStates), First: true})
	return a.Violates(fix.Property)
}
