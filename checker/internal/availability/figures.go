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
	keepsLock = "keeps-lock"
	failsOver = "fails-over"
	blocked   = "blocked"
)

// maxZones bounds each check of a loop. Only thousands of retries within a lease reach it.
const maxZones = 20_000

// measure finds the figures of a product, or says why there are none. The limit is what
// left a figure undecided, if anything did.
func measure(ctx context.Context, p product) (*report.Availability, *checker.Limit, error) {
	outage, failover, err := p.setups()
	if err != nil {
		return &report.Availability{Gap: err.Error(), NeverRenews: errors.Is(err, errNeverRenews)}, nil, nil
	}
	v := &survey{ctx: ctx}
	a := &report.Availability{
		Failing: v.outageLimit(outage, "outage"), Hanging: v.outageLimit(outage, "hang"),
		Assumptions: slices.DeleteFunc([]string{outage.assumes, failover.assumes}, func(text string) bool { return text == "" }),
	}
	if shortest, longest, ok := v.failover(failover); ok {
		a.Shortest, a.Longest = text(shortest), text(longest)
	}
	return a, v.limit, v.err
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

func (v *survey) oracle(s setup, faults, property string) *oracle {
	o := &oracle{survey: v}
	if err := o.compile(s, faults, property); err != nil {
		v.err = cmp.Or[error](v.err, &checker.InternalError{Model: s.file, Reason: err.Error()})
	}
	return o
}

func (o *oracle) compile(s setup, faults, property string) error {
	m, diags := murphi.Load(specs.Loops(), s.file)
	set, err := murphi.ParseFaultsFor(m, faults)
	if !diags.HasErrors() && err == nil {
		o.model = m
		o.settings, diags = murphi.Configure(m, murphi.Config{Params: s.params, Faults: set, Bounded: true})
		diags = append(diags, murphi.Check(m, murphi.CheckOptions{Symmetry: true})...)
	}
	if diags.HasErrors() || err != nil {
		return fmt.Errorf("%v %v", diags, err)
	}
	var program model.System
	if program, err = vm.Compile(m, vm.Options{Properties: []string{property}, Bounded: true}); err == nil {
		o.graph = timed.NewGraph(program.(model.Timed), checker.Options{Tree: m, Ranks: true, MaxStates: maxZones, Workers: 1})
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
func (o *oracle) first(flag string, answer sweep.Answer, s setup) (time.Duration, bool) {
	lease, _ := time.ParseDuration(s.params["lease"])
	last := int(min(4*longest/resolution, math.MaxInt/2))
	f := sweep.RoundFirst.Search(0, last, int(lease/resolution), true, func(i int) sweep.Answer {
		switch o.check(map[string]string{flag: text(time.Duration(i) * resolution)}) {
		case answer:
			return sweep.Unsafe
		case sweep.Open:
			return sweep.Open
		}
		return sweep.Safe
	})
	return time.Duration(f.Unsafe) * resolution, f.HasUnsafe && !f.Open
}

func (v *survey) outageLimit(s setup, fault string) report.FaultLimit {
	limit := report.FaultLimit{Fault: fault, Flag: "outage", Faults: fault}
	d, found := v.oracle(s, fault, keepsLock).first("outage", sweep.Unsafe, s)
	if limit.Undecided = !found; found {
		if limit.FirstUnsafe = text(d); d > 0 {
			limit.LastSafe = text(d - resolution)
		}
	}
	return limit
}

func (v *survey) failover(s setup) (shortest, longest time.Duration, ok bool) {
	longest, ok = v.oracle(s, "crash", failsOver).first("max-failover", sweep.Safe, s)
	shortest, found := v.oracle(s, "crash", blocked).first("max-failover", sweep.Unsafe, s)
	if shortest > 0 {
		shortest += resolution // the model's time is up that much after max-failover
	}
	return shortest, longest, ok && found
}
