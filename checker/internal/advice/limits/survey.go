package limits

import (
	"cmp"
	"context"
	"math/big"
	"slices"

	"lockcheck/checker"
	"lockcheck/checker/internal/advice/probe"
	"lockcheck/checker/internal/advice/subject"
	"lockcheck/checker/report"
	"lockcheck/checker/timed/sweep"
	"lockcheck/model/murphi"
)

// A survey runs timed checks of one lock under different faults.
type survey struct {
	ctx        context.Context
	p          subject.Check
	background murphi.FaultSet // accompanies every check
	budget     int64           // of each oracle; see marginBudget
	oracles    []*oracle
	byFaults   map[string]*oracle // those of [survey.under]
	// values replaces durations of p, by flag. The oracles of origin then lend their graphs.
	values map[string]*big.Rat
	origin *survey
}

func newSurvey(ctx context.Context, p subject.Check, budget int64) *survey {
	return &survey{ctx: ctx, p: p, budget: budget, byFaults: map[string]*oracle{}, background: murphi.FaultSet{Mode: murphi.FaultsListed}}
}

// with returns the change to one fault of each kind instead of the check's own.
func (s *survey) with(kinds ...string) subject.Change {
	faults := s.background
	for _, kind := range kinds {
		faults = subject.WithOne(s.p.Model, faults, kind)
	}
	return subject.Change{Timed: true, Faults: faults.String(), Probe: len(kinds) > 0}
}

// under returns an oracle for one fault of each kind.
func (s *survey) under(kinds ...string) (*oracle, error) {
	change := s.with(kinds...)
	return s.cached(change.Faults, change)
}

// cached returns the oracle for a change, which it makes only once for each key.
func (s *survey) cached(key string, change subject.Change) (*oracle, error) {
	if o := s.byFaults[key]; o != nil {
		return o, nil
	}
	o, err := s.derive(key, change)
	if err == nil {
		s.byFaults[key] = o
	}
	return o, err
}

func (s *survey) derive(key string, change subject.Change) (*oracle, error) {
	if s.origin == nil {
		p, err := s.p.With(change)
		if err != nil {
			return nil, err
		}
		return s.oracle(p)
	}
	lender, err := s.origin.cached(key, change)
	if err != nil {
		return nil, err
	}
	retimed, err := lender.Retimed(s.values)
	o := &oracle{Oracle: retimed}
	s.oracles = append(s.oracles, o)
	return o, err
}

func (s *survey) oracle(p subject.Check) (*oracle, error) {
	o, err := newOracle(s.ctx, p, s.budget, "--faults "+faultList(p))
	s.oracles = append(s.oracles, o)
	return o, err
}

// faultList returns the enabled faults as --faults takes them.
func faultList(p subject.Check) string {
	return murphi.FaultSet{Mode: murphi.FaultsListed, List: p.Settings.Faults}.String()
}

// outcome is [probe.Oracle.Outcome] for the first check that has one.
func (s *survey) outcome() (limit *checker.Limit, err error) {
	for _, o := range s.oracles {
		stopped, failed := o.Outcome()
		limit, err = cmp.Or(limit, stopped), cmp.Or(err, failed)
	}
	return limit, err
}

// limitOf finds the value at which a duration breaks the lock.
func (o *oracle) limitOf(fault, flag string) report.FaultLimit { return o.findLimit(fault, flag, nil) }

// findLimit is limitOf. If endTried is set, it first tries the largest value, which is
// faster where there is no limit, and then calls endTried.
func (o *oracle) findLimit(fault, flag string, endTried func()) report.FaultLimit {
	d, _ := o.DurationOf(flag)
	direction := direction(o.Check, d)
	found := report.FaultLimit{
		Fault: fault, Flag: flag,
		Sampled: direction != murphi.Grows && direction != murphi.NoEffect,
	}
	l, last := o.lineOf(d)
	start := last / 2
	if lease, ok := o.Duration("lease"); ok && lease.Dimension == d.Dimension {
		start, _ = l.index(lease.Value)
	}
	_, last = sweep.Ends(0, last, 0, l.valid)
	if endTried != nil && !found.Sampled {
		if l.remember(last, l.verdict(last)) == sweep.Safe {
			start = last
		}
		endTried()
	}
	f := l.find(sweep.RoundFirst, 0, min(start, last), last, true, false)
	if found.Undecided = f.Open; f.HasSafe {
		found.LastSafe = d.Dimension.Text(l.value(f.Safe))
	}
	if f.HasUnsafe {
		found.FirstUnsafe = d.Dimension.Text(l.value(f.Unsafe))
	}
	found.Claims = o.claims(flag, found.LastSafe, found.FirstUnsafe)
	return found
}

// claims returns those of the two values of a duration, where they exist, between which the verdict flips.
func (o *oracle) claims(flag, safe, unsafe string) (both report.LimitClaims) {
	for i, value := range []string{safe, unsafe} {
		if value != "" {
			both[i] = o.Claim("", i > 0, map[string]string{flag: value})
		}
	}
	return both
}

// singleLimit returns the longest single pause or delay that the plan's settings
// survive without other faults, or nil if they survive none. A short search may
// leave it undecided.
func singleLimit(ctx context.Context, p subject.Check, kind string) (*report.FaultLimit, error) {
	flag := p.BoundFlag(kind)
	if flag == "" || kind == "freeze" || p.FlagOf(kind) != "" { // there is no flag --KIND to suggest
		return nil, nil
	}
	if probe.Spent(ctx) {
		return &report.FaultLimit{Fault: kind, Flag: flag, Undecided: true}, nil
	}
	o, err := newSurvey(ctx, p, quickMarginBudget).under(kind)
	if err != nil {
		return nil, nil // the request has no timed counterpart
	}
	limit := o.limitOf(kind, flag)
	if _, err := o.Outcome(); err != nil || limit.Undecided {
		return &limit, err
	} else if limit.Sampled || limit.LastSafe == "" {
		return nil, nil
	}
	return &limit, nil
}

// noMargin reports whether a margin says little, because faults repeat and add up.
func noMargin(m *report.Margin) bool {
	return m != nil && m.Budget == nil && (m.LastSafe == "" || m.Adds || m.Limit != "")
}

// AddSingleLimit sets r.Single for a product, whose users want to know which pause
// it survives, and in place of a margin that says little.
func AddSingleLimit(ctx context.Context, p subject.Check, r *report.Report) (err error) {
	kind := "pause"
	switch m := cmp.Or(r.Bounded, r).Margin; {
	case noMargin(m):
		kind = m.Fault
	case m != nil || p.Asked.Timed || r.Result.Verdict != checker.Unsafe || r.Product == nil && r.Bounded == nil:
		return nil
	}
	// Text omits it beside a run without that fault: it would suggest that a shorter one helps.
	if q := r.Violation(); q == nil || !p.Asked.ShortAdvice || slices.ContainsFunc(q.Trace.Steps, func(s checker.Step) bool { return s.Fault == kind }) {
		r.Single, err = singleLimit(ctx, p, kind)
	}
	if r.Bounded != nil && noMargin(r.Bounded.Margin) {
		r.Bounded.Single = r.Single
	}
	return err
}
