package diagnose

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"strings"

	"lockcheck/checker"
	"lockcheck/checker/internal/advice/subject"
	"lockcheck/checker/internal/config/options"
	"lockcheck/checker/report"
	"lockcheck/checker/request"
	"lockcheck/model/murphi"
)

// A member is a check, and what is known of it with each patch that was tried.
type member struct {
	*Check
	texts     fileCache
	diagnosis *report.Diagnosis // nil if the check passes

	used     memo[[]options.Use]
	resolved memo[request.Request]
	surveyed memo[*report.Tolerances]
	checked  memo[*report.Report]
	solution *solution
	bases    []*member // see lowerLayers
}

type solution struct {
	patch patch
	why   *obstacle
}

// A memo calls a function once for each key.
type memo[T any] map[string]func() (T, error)

func (m *memo[T]) get(key string, compute func() (T, error)) (T, error) {
	if (*m)[key] == nil {
		value, err := compute()
		if *m == nil {
			*m = memo[T]{}
		}
		(*m)[key] = func() (T, error) { return value, err }
	}
	return (*m)[key]()
}

// resolve reads the patched files.
func (m *member) resolve(p patch) (request.Request, error) {
	return m.resolved.get(fmt.Sprint(p.sorted(m)), func() (request.Request, error) {
		req, err := m.request(p)
		if err != nil {
			return req, err
		}
		return m.Resolve(req)
	})
}

func (m *member) plan(p patch) (Plan, error) {
	req, err := m.resolve(p)
	if err != nil {
		return Plan{}, err
	}
	return m.Plan(req)
}

// settingsKey is equal for the resolved requests of one check that have the same values.
func settingsKey(req request.Request) string {
	return fmt.Sprint(req.Params, req.LoopOptions, req.Pause, req.Delay, req.Outage)
}

// affectedBy reports whether a patch changes what the check reads.
func (m *member) affectedBy(p patch) bool {
	concerned := false
	for s := range p.edits {
		concerned = concerned || s.From != report.FromFile || m.layer(s.At.File) >= 0
	}
	if !concerned {
		return false
	}
	before, err := m.resolve(patch{})
	if err != nil {
		return false
	}
	after, err := m.resolve(p)
	return err != nil || settingsKey(before) != settingsKey(after)
}

// demands are the roles of the durations that say what the lock has to withstand.
var demands = []string{"max-pause", "max-delay", "work"}

// stretched returns a resolved request whose pause, delay, work time and outage have headroom.
func (m *member) stretched(req request.Request) request.Request {
	stretch := func(length string) string {
		if parse(length) <= 0 {
			return length
		}
		return subject.WithHeadroom(parse(length)).String()
	}
	req.Pause, req.Delay, req.Outage, req.Params = stretch(req.Pause), stretch(req.Delay), stretch(req.Outage), maps.Clone(req.Params)
	for _, role := range demands {
		if flag := subject.FlagOf(m.Model, role); req.Params[flag] != "" {
			req.Params[flag] = stretch(req.Params[flag])
		}
	}
	return req
}

func (m *member) needsHeadroom() bool {
	req, _ := m.resolve(patch{}) // the caller has seen it succeed
	return settingsKey(req) != settingsKey(m.stretched(req))
}

// run returns the result of a resolved request.
func (m *member) run(ctx context.Context, req request.Request) (*report.Report, error) {
	return m.checked.get(settingsKey(req), func() (*report.Report, error) {
		req.First = true
		p, err := m.Plan(req)
		if err != nil {
			return nil, err
		}
		return p.Run(ctx)
	})
}

// verify runs the whole check on the patched files. It returns nil if that passes.
func (m *member) verify(ctx context.Context, p patch, headroom bool) *obstacle {
	req, err := m.resolve(p)
	if err != nil {
		return noneTried
	}
	requests := []request.Request{req}
	if headroom {
		requests = append(requests, m.stretched(req))
	}
	for i, req := range requests {
		switch r, err := m.run(ctx, req); {
		case err != nil || r.Result.Verdict == checker.Unsafe:
			return noneTried
		case r.Result.Verdict == checker.Incomplete:
			return undecided(ctx)
		case i == 0 && len(r.CaveatList.Of(m.FailOn...)) > 0:
			return &obstacle{clause: "with those that meet the requirements, fail-on rejects the result", hint: strings.Join(r.CaveatList.Of(m.FailOn...).Texts(), " ")}
		}
	}
	return nil
}

// surveyStates bounds each search of a survey, which tries faults that the check does not have
// and so can be far larger than it.
const surveyStates = 1_000_000

// tolerances returns the figures and the recommendation for the patched files, or nil if they
// are invalid or a search fails.
func (m *member) tolerances(ctx context.Context, p patch) *report.Tolerances {
	req, err := m.resolve(p)
	if err != nil || !m.usesDurations(req) {
		return nil
	}
	t, _ := m.surveyed.get(settingsKey(req), func() (*report.Tolerances, error) {
		c, err := m.Plan(req)
		if err != nil {
			return nil, err
		}
		if !req.Timed && subject.SingleFaults(&req) == nil { // only the work, the outage and the failover depend on durations
			req.Faults, req.Properties, req.Invariants, req.Fair, req.Prove, req.Deadlock = "", nil, nil, false, false, nil
		} else if req.Faults == "" && c.Single() == nil { // a survey would leave out the default faults
			req.Faults = murphi.FaultSet{Mode: murphi.FaultsListed, List: c.Settings.Faults}.String()
		}
		req.Timed = true
		req.Limits = request.Limits{MaxStates: cmp.Or(req.MaxStates, surveyStates), Workers: req.Workers, Memory: req.Memory}
		if c, err = m.Plan(req); err != nil {
			return nil, err
		}
		t, err := c.Tolerances(ctx)
		if err != nil {
			return nil, err
		}
		return t, nil
	})
	return t
}

// usesDurations is false for a resolved request whose verdict no duration can change.
func (m *member) usesDurations(req request.Request) bool {
	return req.Timed || subject.SingleFaults(&req) != nil || req.HasRequirements() || req.Params[subject.FlagOf(m.Model, "work")] != ""
}
