package availability

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"math"
	"math/big"
	"slices"
	"time"

	"lockcheck/checker"
	"lockcheck/checker/report"
	"lockcheck/checker/timed"
	"lockcheck/checker/timed/sweep"
	"lockcheck/model"
	"lockcheck/model/murphi"
	"lockcheck/model/vm"
	"lockcheck/specs"
)

// The properties of the loop models.
const (
	KeepsLock = "keeps-lock"
	FailsOver = "fails-over"
	blocked   = "blocked"
)

// MaxZones bounds each check of a loop. Only thousands of retries within a lease reach it.
const MaxZones = 20_000

// Measure finds the figures of a product, or says why there are none. The limit is what
// left a figure undecided, if anything did.
func Measure(ctx context.Context, p Product) (*report.Availability, *checker.Limit, error) {
	outage, failover, err := p.Setups()
	if err != nil {
		return &report.Availability{Gap: err.Error(), NeverRenews: errors.Is(err, ErrNeverRenews)}, nil, nil
	}
	s := &survey{ctx: ctx}
	a := &report.Availability{
		Failing: s.outageLimit(outage, "outage"), Hanging: s.outageLimit(outage, "hang"),
		Assumptions: slices.DeleteFunc([]string{outage.Assumes, failover.Assumes}, func(text string) bool { return text == "" }),
	}
	if shortest, longest, ok := s.failover(failover); ok {
		a.Shortest, a.Longest = text(shortest), text(longest)
	}
	return a, s.limit, s.err
}

// A survey checks loop models, and keeps what first went wrong.
type survey struct {
	ctx   context.Context
	limit *checker.Limit
	err   error
}

// An oracle checks one property of a loop with different durations.
type oracle struct {
	*survey
	model    *murphi.Model
	settings murphi.Settings
	graph    *timed.Graph
}

func (s *survey) oracle(setup Setup, faults, property string) *oracle {
	o := &oracle{survey: s}
	if err := o.compile(setup, faults, property); err != nil {
		s.err = cmp.Or[error](s.err, &checker.InternalError{Model: setup.File, Reason: err.Error()})
	}
	return o
}

func (o *oracle) compile(setup Setup, faults, property string) error {
	m, diags := murphi.Load(specs.Loops(), setup.File)
	set, err := murphi.ParseFaultsFor(m, faults)
	if !diags.HasErrors() && err == nil {
		o.model = m
		o.settings, diags = murphi.Configure(m, murphi.Config{Params: setup.Params, Faults: set, Bounded: true})
		diags = append(diags, murphi.Check(m, murphi.CheckOptions{Symmetry: true})...)
	}
	if diags.HasErrors() || err != nil {
		return fmt.Errorf("%v %v", diags, err)
	}
	var program model.System
	if program, err = vm.Compile(m, vm.Options{Properties: []string{property}, Bounded: true}); err == nil {
		o.graph = timed.NewGraph(program.(model.Timed), checker.Options{Tree: m, Ranks: true, MaxStates: MaxZones, Workers: 1})
	}
	return err
}

// check returns the verdict with some durations replaced. It ignores other parameters.
func (o *oracle) check(durations map[string]string) sweep.Answer {
	if o.err != nil {
		return sweep.Open
	}
	values := map[string]*big.Rat{}
	for _, d := range o.settings.Durations {
		if v, err := d.Parse(durations[d.Flag]); err == nil {
			values[d.Flag] = v
		}
	}
	settings, err := o.settings.WithDurations(o.model, values)
	if err != nil {
		o.err = err
		return sweep.Open
	}
	switch unsafe, limit, err := o.graph.UnsafeRounded(o.ctx, settings.Delay); {
	case unsafe:
		return sweep.Unsafe
	case limit != nil && limit.Kind == checker.LimitStates, errors.Is(err, timed.ErrRange):
		o.limit = cmp.Or(o.limit, report.Undecided("the lease is too long for the interval between retries or polls"))
	case limit != nil || err != nil:
		o.limit, o.err = cmp.Or(o.limit, limit), err
	default:
		return sweep.Safe
	}
	return sweep.Open
}

// first returns the least value of a duration that gives the answer, which all larger
// values must give too.
func (o *oracle) first(flag string, answer sweep.Answer, setup Setup) (time.Duration, bool) {
	lease, _ := time.ParseDuration(setup.Params["lease"])
	i, found := least(int(lease/resolution), int(min(4*longest/resolution, math.MaxInt/2)), func(i int) sweep.Answer {
		switch o.check(map[string]string{flag: text(time.Duration(i) * resolution)}) {
		case answer:
			return sweep.Safe
		case sweep.Open:
			return sweep.Open
		}
		return sweep.Unsafe
	})
	return time.Duration(i) * resolution, found
}

// least returns the first number up to last that is Safe, if all later ones are. It doubles
// from a guess, because large values make deep searches.
func least(guess, last int, ask sweep.Asker) (int, bool) {
	lo, hi := 0, min(max(guess, 1), last)
	for hi < last && ask(hi) == sweep.Unsafe {
		lo, hi = hi, min(2*hi, last)
	}
	f := sweep.Search(lo, hi, hi, false, ask)
	return f.Safe, f.HasSafe && !f.Open
}

func (s *survey) outageLimit(setup Setup, fault string) report.FaultLimit {
	limit := report.FaultLimit{Fault: fault, Flag: "outage", Faults: fault}
	d, found := s.oracle(setup, fault, KeepsLock).first("outage", sweep.Unsafe, setup)
	if limit.Undecided = !found; found {
		if limit.FirstUnsafe = text(d); d > 0 {
			limit.LastSafe = text(d - resolution)
		}
	}
	return limit
}

func (s *survey) failover(setup Setup) (shortest, longest time.Duration, ok bool) {
	longest, ok = s.oracle(setup, "crash", FailsOver).first("max-failover", sweep.Safe, setup)
	shortest, found := s.oracle(setup, "crash", blocked).first("max-failover", sweep.Unsafe, setup)
	if shortest > 0 {
		shortest += resolution // the model's time is up that much after max-failover
	}
	return shortest, longest, ok && found
}
