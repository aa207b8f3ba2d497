package engine

import (
	"cmp"
	"errors"
	"maps"
	"slices"
	"time"

	"lockcheck/checker"
	"lockcheck/checker/plan"
	"lockcheck/checker/request"
	"lockcheck/checker/verdict"
	"lockcheck/model/murphi"
)

const (
	maxValue   = 200      // bytes of a parameter value or fault list
	maxSource  = 64 << 10 // bytes of a playground spec
	maxDepth   = 1000     // of a playground search: bounds the size of its counterexample
	sourceName = "playground.murphi"

	progressInterval = 100 * time.Millisecond
)

// target resolves a setup. Neither kind of target can read a file of the host.
func (s *Setup) target() (*plan.Target, error) {
	switch {
	case s.Source == "":
		t, err := plan.Library(short(s.Protocol))
		if err != nil {
			return nil, &refusal{"setup.protocol", err}
		}
		return t, nil
	case s.Protocol != "":
		return nil, refuse("setup", "give a protocol or a source, not both")
	case len(s.Source) > maxSource:
		return nil, refuse("setup.source", "the spec is larger than %d KiB; check it on the command line", maxSource>>10)
	}
	return plan.FromText(sourceName, s.Source), nil
}

// validate checks what package plan does not: sizes, and the spelling of timing.
func (r *CheckRequest) validate(maxStates int64) error {
	for _, flag := range slices.Sorted(maps.Keys(r.Setup.Params)) {
		if max(len(flag), len(r.Setup.Params[flag])) > maxValue {
			return refuse("setup.params."+short(flag), "%s: the value is too long", short(flag))
		}
	}
	switch {
	case len(r.Setup.Faults) > maxValue:
		return refuse("setup.faults", "the list of faults is too long")
	case !slices.Contains([]string{"", "any", "bounded"}, r.Timing):
		return refuse("timing", "timing must be any or bounded, not %q", short(r.Timing))
	case r.MaxStates < 0 || r.MaxStates > maxStates:
		return refuse("maxStates", "maxStates must be from 0 to %d", maxStates)
	}
	return nil
}

// plan applies a request and the engine's limits to the request's target. It adds nothing else, so
// that the verdict is that of `lockcheck check` with the same flags.
func (e *Engine) plan(r *CheckRequest) (*plan.Plan, error) {
	t, err := r.Setup.target()
	if err != nil {
		return nil, err
	}
	maxStates := cmp.Or(e.MaxStates, MostStates)
	if err := r.validate(maxStates); err != nil {
		return nil, err
	}
	p, err := verdict.Plan(t, r.request())
	if err == nil {
		err = p.RequireExactClients("the studio")
	}
	if err != nil {
		return nil, &refusal{r.fieldOf(err), err}
	}
	p.Request.Limits = request.Limits{MaxStates: cmp.Or(r.MaxStates, maxStates), Timeout: e.Timeout, Memory: e.Memory, InMemory: true, Quick: r.Brief}
	if t.Entry == nil {
		p.Request.MaxDepth = new(maxDepth)
	}
	return p, nil
}

// fieldOf returns the path of the field that an error of [verdict.Plan] is about.
func (r *CheckRequest) fieldOf(err error) string {
	var invalid *request.RequestError
	if !errors.As(err, &invalid) {
		return "setup"
	}
	if _, ok := r.Setup.Params[invalid.Flag]; ok {
		return "setup.params." + invalid.Flag
	}
	fields := map[string]string{"faults": "setup.faults", "property": "properties", "timing": "timing"}
	return cmp.Or(fields[invalid.Flag], "setup")
}

func (r *CheckRequest) request() request.Request {
	return request.Request{
		Params: r.Setup.Params, Faults: r.Setup.Faults, Properties: r.Properties,
		Timed: r.Timing == "bounded", Untimed: r.Timing == "any",
	}
}

// arguments returns the arguments of `lockcheck check` for the same request.
func (r *CheckRequest) arguments() string {
	return r.request().Command(cmp.Or(r.Setup.Protocol, sourceName))
}

// faultList writes faults in the syntax of --faults.
func faultList(faults []murphi.FaultBudget) string {
	return murphi.FaultSet{Mode: murphi.FaultsListed, List: faults}.String()
}

// throttled forwards the progress of searches at a limited rate.
func throttled(progress func(any)) func(request.Progress) {
	last := time.Now()
	return func(p request.Progress) {
		if p.Phase == checker.PhaseSearch && time.Since(last) >= progressInterval {
			last = time.Now()
			progress(Progress{Depth: p.Level, States: p.States})
		}
	}
}
