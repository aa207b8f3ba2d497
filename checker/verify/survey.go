package verify

import (
	"cmp"
	"context"
	"math/big"

	"lockcheck/checker"
	"lockcheck/checker/report"
	"lockcheck/checker/timed/sweep"
	"lockcheck/model/murphi"
)

// A survey runs timed checks of one lock under different faults.
type survey struct {
	ctx        context.Context
	p          *Plan
	background murphi.FaultSet // accompanies every check
	budget     int64           // of each oracle; see marginBudget
	oracles    []*oracle
}

func (p *Plan) newSurvey(ctx context.Context, budget int64) *survey {
	return &survey{ctx: ctx, p: p, budget: budget, background: murphi.FaultSet{Mode: murphi.FaultsListed}}
}

// request returns the plan's request with one fault of each kind instead of its own.
func (s *survey) request(kinds ...string) Request {
	req, faults := s.p.Request, s.background
	for _, kind := range kinds {
		faults = s.p.withOne(faults, kind)
	}
	req.Timed, req.Faults, req.Pause, req.Delay, req.Deadlock = true, faults.String(), "", "", nil
	req.Limits = Limits{MaxStates: req.MaxStates, MaxDepth: req.MaxDepth, Memory: req.Memory, Timeout: req.Timeout}
	return req
}

// under returns an oracle for one fault of each kind.
func (s *survey) under(kinds ...string) (*oracle, error) {
	p, err := s.p.Target.Plan(s.request(kinds...))
	if err != nil {
		return nil, err
	}
	return s.oracle(p)
}

func (s *survey) oracle(p *Plan) (*oracle, error) {
	o, _, err := p.meteredOracle(s.ctx, s.budget, "--faults "+p.faultList())
	s.oracles = append(s.oracles, o)
	return o, err
}

// faultList returns the enabled faults as --faults takes them.
func (p *Plan) faultList() string {
	return murphi.FaultSet{Mode: murphi.FaultsListed, List: p.Settings.Faults}.String()
}

// outcome is [oracle.outcome] for the first check that has one.
func (s *survey) outcome() (limit *checker.Limit, err error) {
	for _, o := range s.oracles {
		stopped, failed := o.outcome()
		limit, err = cmp.Or(limit, stopped), cmp.Or(err, failed)
	}
	return limit, err
}

// bisect finds where the verdict changes between 0 and last. Limits are usually
// round numbers, so it searches on coarse grids first, and tries the value just
// below each candidate. start is a guess.
func bisect(start, last int, verdict sweep.Asker) sweep.Flip {
	f := sweep.Flip{Safe: -1, Unsafe: last + 1}
	try := func(i int) {
		if f.Open || i <= f.Safe || i >= f.Unsafe {
			return
		}
		switch verdict(i) {
		case sweep.Safe:
			f.Safe, f.HasSafe = i, true
		case sweep.Unsafe:
			f.Unsafe, f.HasUnsafe = i, true
		default:
			f.Open = true
		}
	}
	try(start)
	try(f.Unsafe - 1)
	for i := max(start, 1); i < last; i *= 2 {
		try(i)
	}
	for _, grid := range []int{1000, 100, 1} {
		for !f.Open {
			lo, hi := (f.Safe+grid)/grid, (f.Unsafe+grid-1)/grid-1 // the grid points in between
			if lo > hi {
				break
			}
			try((lo + hi) / 2 * grid)
		}
		try(f.Unsafe - 1)
	}
	return f
}

// limitOf finds the value at which a duration breaks the lock.
func (o *oracle) limitOf(fault, flag string) report.FaultLimit {
	d, _ := o.p.durationOf(flag)
	direction := o.p.direction(d)
	found := report.FaultLimit{
		Fault: fault, Flag: flag, Faults: o.p.faultList(),
		Sampled: direction != murphi.Grows && direction != murphi.NoEffect,
	}
	l := &line{oracle: o, flag: d.Flag, first: new(big.Rat), step: defaultStep[d.Dimension]}
	last, _ := l.index(defaultEnd[d.Dimension])
	start := last / 2
	if lease, ok := o.p.duration("lease"); ok && lease.Dimension == d.Dimension {
		start, _ = l.index(lease.Value)
		last = max(last, 2*start)
	}
	if l.invalid(last) != nil {
		_, last = sweep.Ends(0, last, 0, l.valid)
	}
	f := bisect(min(start, last), last, l.verdict)
	if found.Undecided = f.Open; f.HasSafe {
		found.LastSafe = d.Dimension.Text(l.value(f.Safe))
	}
	if f.HasUnsafe {
		found.FirstUnsafe = d.Dimension.Text(l.value(f.Unsafe))
	}
	return found
}

// singleLimit returns the longest single pause or delay that the plan's settings
// survive without other faults, or nil if they survive none. A short search may
// leave it undecided.
func (p *Plan) singleLimit(ctx context.Context, kind string) (*report.FaultLimit, error) {
	flag := p.Target.boundFlag(kind)
	if flag == "" || kind == "freeze" || p.Target.FlagOf(kind) != "" { // there is no flag --KIND to suggest
		return nil, nil
	}
	ctx, cancel := WithTimeout(ctx, p.Request.Timeout)
	defer cancel()
	o, err := p.newSurvey(ctx, quickMarginBudget).under(kind)
	if err != nil {
		return nil, nil // the request has no timed counterpart
	}
	limit := o.limitOf(kind, flag)
	if _, err := o.outcome(); err != nil || limit.Undecided {
		return &limit, err
	} else if limit.Sampled || limit.LastSafe == "" {
		return nil, nil
	}
	req := Request{Variant: p.Request.Variant, Params: merged(p.Request.Params, nil), Properties: p.Request.Properties, Invariants: p.Request.Invariants}
	req.Params[kind] = cmp.Or(req.Params[flag], limit.FirstUnsafe, limit.LastSafe)
	delete(req.Params, flag)
	limit.Command = req.Command(cmp.Or(p.Target.Argument, p.Target.Name))
	return &limit, nil
}

// noMargin reports whether a margin says little, because faults repeat and add up.
func noMargin(m *report.Margin) bool {
	return m != nil && m.Budget == nil && (m.LastSafe == "" || m.Adds || m.Limit != "")
}

// addSingleLimit sets r.Single for a product, whose users want to know which pause
// it survives, and in place of a margin that says little.
func (p *Plan) addSingleLimit(ctx context.Context, r *report.Report) (err error) {
	switch {
	case noMargin(r.Margin):
		r.Single, err = p.singleLimit(ctx, r.Margin.Fault)
	case r.Bounded != nil:
		r.Single = r.Bounded.Single
	case r.Product != nil && !p.Request.Timed && r.Result.Verdict == checker.Unsafe:
		r.Single, err = p.singleLimit(ctx, "pause")
	}
	return err
}
