package diagnose

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"strings"

	"lockcheck/checker"
	"lockcheck/checker/advice/internal/recommend"
	"lockcheck/checker/config/options"
	"lockcheck/checker/plan"
	"lockcheck/checker/plan/budget"
	"lockcheck/checker/plan/subject"
	"lockcheck/checker/report"
	"lockcheck/checker/request"
	"lockcheck/checker/verdict"
	"lockcheck/model/murphi"
	"lockcheck/model/murphi/roles"
)

// A member is one check of the suite, with cached results for each patch that was tried.
type member struct {
	*Check
	texts     fileCache
	diagnosis *report.Diagnosis // nil if the check passes

	used     memo[[]options.Use]      // see uses
	resolved memo[request.Request]    // by patch
	surveyed memo[*report.Tolerances] // by [settingsKey]
	checked  memo[*report.Report]     // likewise
	solution *solution                // nil until [member.solve] has searched
	bases    []*member                // see lowerLayers
}

// A solution is the edits that make one check pass, or the reason why there are none.
type solution struct {
	patch patch
	why   *obstacle
}

// A memo caches the results of a function, errors included, by key. Its zero value is empty.
type memo[T any] map[string]memoEntry[T]

type memoEntry[T any] struct {
	value T
	err   error
}

func (m *memo[T]) get(key string, compute func() (T, error)) (T, error) {
	if cached, ok := (*m)[key]; ok {
		return cached.value, cached.err
	}

	value, err := compute()
	if *m == nil {
		*m = memo[T]{}
	}
	(*m)[key] = memoEntry[T]{value, err}
	return value, err
}

// resolve reads the patched files, and returns the request with their values as parameters.
func (m *member) resolve(p patch) (request.Request, error) {
	return m.resolved.get(fmt.Sprint(p.sorted(m)), func() (request.Request, error) {
		req, err := m.request(p)
		if err != nil {
			return req, err
		}
		return verdict.Resolve(m.Target, req)
	})
}

// plan returns the check of the patched files, or an error if they are invalid.
func (m *member) plan(p patch) (*plan.Plan, error) {
	req, err := m.resolve(p)
	if err != nil {
		return nil, err
	}
	return verdict.Plan(m.Target, req)
}

// settingsKey is equal for the resolved requests of one check that have the same values.
func settingsKey(req request.Request) string {
	return fmt.Sprint(req.Params, req.LoopOptions, req.Pause, req.Delay, req.ClockJump, req.Outage)
}

// affectedBy reports whether a patch changes the check's settings, or makes its files unreadable.
// Such a check has to accept the patch too.
func (m *member) affectedBy(p patch) bool {
	onlyOtherFiles := true
	for s := range p.edits {
		if s.From != report.FromFile || m.layer(s.At.File) >= 0 {
			onlyOtherFiles = false
		}
	}
	if onlyOtherFiles {
		return false
	}

	before, err := m.resolve(patch{})
	if err != nil {
		return false
	}
	after, err := m.resolve(p)
	return err != nil || settingsKey(before) != settingsKey(after)
}

// withHeadroom returns a resolved request with a longer pause, delay, work time and outage. An edit
// has to pass that too, so that we never advise a value at the very limit.
func (m *member) withHeadroom(req request.Request) request.Request {
	lengthen := func(length string) string {
		d := durationOrZero(length)
		if d <= 0 {
			return length
		}
		return subject.WithHeadroom(d).String()
	}

	req.Pause = lengthen(req.Pause)
	req.Delay = lengthen(req.Delay)
	req.ClockJump = lengthen(req.ClockJump)
	req.Outage = lengthen(req.Outage)
	req.Params = maps.Clone(req.Params)
	for _, role := range subject.DemandRoles {
		if flag := roles.Flag(m.Target.Peek(), role); req.Params[flag] != "" {
			req.Params[flag] = lengthen(req.Params[flag])
		}
	}
	return req
}

// needsHeadroom reports whether the check requires any length of time that headroom applies to. The
// advice then says that its edits keep a margin.
func (m *member) needsHeadroom() bool {
	req, _ := m.resolve(patch{}) // the caller has seen it succeed
	return settingsKey(req) != settingsKey(m.withHeadroom(req))
}

// run checks a resolved request up to its first violation, and caches the report.
func (m *member) run(ctx context.Context, req request.Request) (*report.Report, error) {
	return m.checked.get(settingsKey(req), func() (*report.Report, error) {
		req.First = true
		p, err := verdict.Plan(m.Target, req)
		if err != nil {
			return nil, err
		}
		trial, err := verdict.Try(ctx, p, p.Request.Limits, verdict.WorstHarm)
		if err != nil {
			return nil, err
		}
		return trial.Describe(ctx), nil
	})
}

// verify runs the whole check on the patched files, and again with headroom if that is set. It
// returns nil if the check passes.
func (m *member) verify(ctx context.Context, p patch, headroom bool) *obstacle {
	req, err := m.resolve(p)
	if err != nil {
		return allFailed
	}
	r, why := m.expectSafe(ctx, req)
	if why != nil {
		return why
	}
	if rejected := r.CaveatList.Of(m.FailOn...); len(rejected) > 0 {
		return &obstacle{
			clause: "with those that meet the requirements, fail-on rejects the result",
			hint:   strings.Join(rejected.Texts(), " "),
		}
	}

	if headroom {
		_, why = m.expectSafe(ctx, m.withHeadroom(req))
	}
	return why
}

// expectSafe returns the report of a resolved request if it is SAFE, and otherwise an obstacle.
func (m *member) expectSafe(ctx context.Context, req request.Request) (*report.Report, *obstacle) {
	r, err := m.run(ctx, req)
	switch {
	case err != nil || r.Result.Verdict == checker.Unsafe:
		return nil, allFailed
	case r.Result.Verdict == checker.Incomplete:
		return nil, undecided(ctx)
	}
	return r, nil
}

// tolerances returns the figures and the recommendation for the patched files, or nil if they
// are invalid or a search fails.
func (m *member) tolerances(ctx context.Context, p patch) *report.Tolerances {
	req, err := m.resolve(p)
	if err != nil || !m.usesDurations(req) {
		return nil
	}
	t, err := m.surveyed.get(settingsKey(req), func() (*report.Tolerances, error) {
		survey, err := m.planSurvey(req)
		if err != nil {
			return nil, err
		}
		return recommend.Tolerances(ctx, survey)
	})
	if err != nil {
		return nil
	}
	return t
}

// planSurvey turns a resolved request into the timed check that `lockcheck threshold` would survey.
func (m *member) planSurvey(req request.Request) (*plan.Plan, error) {
	c, err := verdict.Plan(m.Target, req)
	if err != nil {
		return nil, err
	}

	faultsAreUntimed := !req.Timed && subject.SingleFaults(&req) == nil
	switch {
	case faultsAreUntimed: // only the work, the outage and the failover depend on durations
		req.Faults = ""
		req.Properties = nil
		req.Invariants = nil
		req.Fair = false
		req.Prove = false
		req.Deadlock = nil
	case req.Faults == "" && c.SingleFaults() == nil: // a survey would leave out the default faults
		req.Faults = murphi.FaultList(c.Settings.Faults)
	}

	req.Timed = true
	req.Limits = request.Limits{MaxStates: cmp.Or(req.MaxStates, budget.Diagnosis.States), Workers: req.Workers, Memory: req.Memory}
	return verdict.Plan(m.Target, req)
}

// usesDurations is false for a resolved request whose verdict no duration can change. Such a request
// gets no survey of tolerances.
func (m *member) usesDurations(req request.Request) bool {
	timed := req.Timed || subject.SingleFaults(&req) != nil
	givesWorkTime := req.Params[roles.Flag(m.Target.Peek(), "work")] != ""
	return timed || givesWorkTime || req.HasRequirements()
}
