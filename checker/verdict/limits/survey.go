package limits

import (
	"cmp"
	"context"
	"math/big"
	"slices"

	"lockcheck/checker"
	"lockcheck/checker/plan"
	"lockcheck/checker/plan/budget"
	"lockcheck/checker/plan/subject"
	"lockcheck/checker/report"
	"lockcheck/checker/verdict/sweep"
	"lockcheck/model/murphi"
)

// A survey runs timed checks of one lock under different faults.
type survey struct {
	ctx        context.Context
	check      *plan.Plan
	background murphi.FaultSet    // accompanies every check
	budget     int64              // of each oracle; see budget.WholeLimit
	oracles    []*Oracle          // all, as they were made
	byKey      map[string]*Oracle // those of [survey.cached]
	// values replaces durations of check, by flag. The oracles of origin then lend their graphs.
	values map[string]*big.Rat
	origin *survey
}

func NewPlainSurvey(ctx context.Context, c *plan.Plan, work int64) *survey {
	return &survey{
		ctx:        ctx,
		check:      c,
		background: murphi.FaultSet{Mode: murphi.FaultsListed},
		budget:     work,
		byKey:      map[string]*Oracle{},
	}
}

// withFaults returns the change to a timed check with the background faults and one of each kind.
func (s *survey) withFaults(kinds ...string) plan.Change {
	faults := s.background
	for _, kind := range kinds {
		faults = subject.WithOne(s.check.Model, faults, kind)
	}
	return plan.Change{Timed: true, Faults: faults.String(), Probe: len(kinds) > 0}
}

// under returns an oracle for one fault of each kind.
func (s *survey) under(kinds ...string) (*Oracle, error) {
	change := s.withFaults(kinds...)
	return s.cached(change.Faults, change)
}

// cached returns the oracle for a change, which it makes only once for each key.
func (s *survey) cached(key string, change plan.Change) (*Oracle, error) {
	if o := s.byKey[key]; o != nil {
		return o, nil
	}
	o, err := s.derive(key, change)
	if err == nil {
		s.byKey[key] = o
	}
	return o, err
}

// derive builds the oracle for a change. A survey of other durations takes it from the original
// survey, whose state graph it can reuse.
func (s *survey) derive(key string, change plan.Change) (*Oracle, error) {
	if s.origin == nil {
		changed, err := s.check.With(change)
		if err != nil {
			return nil, err
		}
		return s.AddOracle(changed)
	}

	original, err := s.origin.cached(key, change)
	if err != nil {
		return nil, err
	}
	retimed, err := original.Retimed(s.values)
	o := &Oracle{graphOracle: retimed}
	s.oracles = append(s.oracles, o)
	return o, err
}

// AddOracle builds an oracle for p, whose outcome then counts for the survey.
func (s *survey) AddOracle(p *plan.Plan) (*Oracle, error) {
	o, err := newOracle(s.ctx, p, s.budget, "--faults "+faultList(p))
	s.oracles = append(s.oracles, o)
	return o, err
}

// faultList returns the enabled faults as --faults takes them.
func faultList(p *plan.Plan) string {
	return murphi.FaultList(p.Settings.Faults)
}

// outcome returns the first limit on resources, and the first error, that left one of the survey's
// checks undecided.
func (s *survey) outcome() (limit *checker.Limit, err error) {
	for _, o := range s.oracles {
		stopped, failed := o.Outcome()
		limit = cmp.Or(limit, stopped)
		err = cmp.Or(err, failed)
	}
	return limit, err
}

// limitOf finds the value at which a duration breaks the lock.
func (o *Oracle) limitOf(fault, flag string) report.FaultLimit {
	return o.findLimit(fault, flag, limitSearch{})
}

// A limitSearch says how to look for a limit.
type limitSearch struct {
	largestFirst bool  // try the largest value first, which is faster where there is no limit
	freshBudget  int64 // if not zero, the oracle's budget after that first try
}

// findLimit bisects for the value from which the duration of flag breaks the lock. If larger values
// are not known to be worse, the result holds only for those tried, and is marked as Sampled.
func (o *Oracle) findLimit(fault, flag string, how limitSearch) report.FaultLimit {
	d, _ := o.DurationOf(flag)
	effect := direction(o.Plan, d)
	monotone := effect == murphi.Grows || effect == murphi.NoEffect

	// Most limits are near the lease.
	l, last := o.lineOf(d)
	start := last / 2
	if lease, ok := o.Duration("lease"); ok && lease.Dimension == d.Dimension {
		start, _ = l.index(lease.Value)
	}
	_, last = sweep.Ends(0, last, 0, l.valid)

	if how.largestFirst && monotone {
		largest := l.verdict(last)
		l.remember(last, largest)
		if largest == sweep.Safe {
			start = last
		}
		if how.freshBudget != 0 {
			o.Left = how.freshBudget
		}
	}
	found := l.find(sweep.RoundFirst, 0, min(start, last), last, true, false)

	limit := report.FaultLimit{Fault: fault, Flag: flag, Sampled: !monotone, Undecided: found.Open}
	if found.HasSafe {
		limit.LastSafe = d.Dimension.Text(l.value(found.Safe))
	}
	if found.HasUnsafe {
		limit.FirstUnsafe = d.Dimension.Text(l.value(found.Unsafe))
	}
	limit.Claims = o.claims(flag, limit.LastSafe, limit.FirstUnsafe)
	return limit
}

// claims returns the commands that confirm a limit: one with the last safe value of a duration,
// and one with the first unsafe value. Either value may be "".
func (o *Oracle) claims(flag, safe, unsafe string) (both report.LimitClaims) {
	if safe != "" {
		both[0] = o.Claim("", false, map[string]string{flag: safe})
	}
	if unsafe != "" {
		both[1] = o.Claim("", true, map[string]string{flag: unsafe})
	}
	return both
}

// singleLimit returns the longest single pause or delay that the check's settings
// survive without other faults, or nil if they survive none. A short search may
// leave it undecided.
func singleLimit(ctx context.Context, p *plan.Plan, kind string) (*report.FaultLimit, error) {
	if !hasShorthand(p, kind) { // the result suggests that flag
		return nil, nil
	}
	flag := p.BoundFlag(kind)
	if budget.Spent(ctx) {
		return &report.FaultLimit{Fault: kind, Flag: flag, Undecided: true}, nil
	}

	o, err := NewPlainSurvey(ctx, p, budget.QuickLimit).under(kind)
	if err != nil {
		return nil, nil // the request has no timed counterpart
	}
	limit := o.limitOf(kind, flag)
	_, err = o.Outcome()
	if err != nil || limit.Undecided {
		return &limit, err
	}
	if limit.Sampled || limit.LastSafe == "" {
		return nil, nil
	}
	return &limit, nil
}

// noMargin reports whether a margin says little because its fault may repeat without limit: enough
// pauses of 1ms outlast any lease.
func noMargin(m *report.Margin) bool {
	repeats := m != nil && m.Budget == nil
	if !repeats {
		return false
	}
	nearZero := m.LastSafe == "" || m.Adds
	undecided := m.Limit != ""
	return nearZero || undecided
}

// AddSingleLimit sets r.Single, the longest single pause or delay that the settings survive. That
// replaces a margin that says little. JSON also has it after an untimed UNSAFE of a product,
// or of given durations; text then uses [Enough].
func AddSingleLimit(ctx context.Context, p *plan.Plan, r *report.Report) (err error) {
	margin := cmp.Or(r.Bounded, r).Margin
	untimedUnsafe := !p.Request.Timed && r.Result.Verdict == checker.Unsafe
	hasRealDurations := r.Product != nil || r.Bounded != nil

	var kind string
	switch {
	case noMargin(margin):
		kind = margin.Fault
	case margin == nil && untimedUnsafe && hasRealDurations:
		kind = "pause"
	default:
		return nil
	}

	// Text omits it beside a run without that fault: it would suggest that a shorter one helps.
	violation := r.Violation()
	isKind := func(s checker.Step) bool { return s.Fault == kind }
	omitted := p.Request.ShortAdvice && violation != nil && (untimedUnsafe || !slices.ContainsFunc(violation.Trace.Steps, isKind))
	if !omitted {
		r.Single, err = singleLimit(ctx, p, kind)
	}

	if r.Bounded != nil && noMargin(r.Bounded.Margin) {
		r.Bounded.Single = r.Single
	}
	return err
}
