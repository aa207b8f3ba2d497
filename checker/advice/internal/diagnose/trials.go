package diagnose

import (
	"cmp"
	"context"
	"errors"
	"maps"
	"math"
	"math/big"
	"slices"
	"sort"
	"time"

	"lockcheck/checker/plan"
	"lockcheck/checker/plan/subject"
	"lockcheck/checker/report"
	"lockcheck/checker/request"
	"lockcheck/checker/verdict"
	"lockcheck/checker/verdict/availability"
	"lockcheck/checker/verdict/sweep"
	"lockcheck/model/murphi"
	"lockcheck/model/murphi/roles"
	"lockcheck/specs"
)

// This file varies one option at a time, where there is no recommendation to follow.

// coarsening makes the trials of a duration skip ever more round values, since each is a search.
const coarsening = 12

// roundValuesNear returns all round durations, sorted by the factor by which they differ from d.
func roundValuesNear(d time.Duration) []time.Duration {
	distance := func(other time.Duration) float64 {
		return math.Abs(math.Log(float64(other) / float64(max(d, time.Millisecond))))
	}
	nearerFirst := func(a, b time.Duration) int { return cmp.Compare(distance(a), distance(b)) }
	return slices.SortedStableFunc(slices.Values(subject.RoundValues()), nearerFirst)
}

// planWith returns the plan of a resolved request with another duration.
func (m *member) planWith(req request.Request, flag string, d time.Duration) (*plan.Plan, bool) {
	req.Params = subject.Merged(req.Params, map[string]string{flag: d.String()})
	c, err := verdict.Plan(m.Target, req)
	return c, err == nil
}

// withoutSettings returns the request with the product's defaults in place of its files and
// parameters.
func (m *member) withoutSettings() request.Request {
	req := m.Request
	req.ConfigFiles, req.Params = nil, nil
	return req
}

// optionFor returns the product's option for a flag of the model, or the one of that name.
func (m *member) optionFor(c *plan.Plan, name string) (specs.Option, bool) {
	if _, isFlag := c.DurationOf(name); isFlag {
		return subject.OptionFor(&c.Config, name), true
	}
	return m.option(name)
}

// valueOf returns the duration that a flag has in a plan, or 0 if it is not a duration's flag.
func valueOf(c *plan.Plan, flag string) time.Duration {
	d, ok := c.DurationOf(flag)
	if !ok {
		return 0
	}
	ns, _ := d.Value.Float64()
	return time.Duration(ns)
}

// tunable returns the options that a repair may vary among some sources, one for each of the lock's
// own durations. A user cannot choose what describes the environment, such as the work time.
func (m *member) tunable(sources []report.Source) (all []specs.Option) {
	skip := map[string]bool{} // by flag
	for _, role := range slices.Concat(subject.DemandRoles, []string{"travel", "drift"}) {
		skip[roles.Flag(m.Target.Peek(), role)] = true
	}

	for _, source := range sources {
		option, _ := m.option(source.Option)
		isDuration := option.Flag != "" && source.Notation.Step > 0
		if isDuration && !skip[option.Flag] {
			all = append(all, option)
			skip[option.Flag] = true
		}
	}
	return all
}

// tunableSources returns the places in the files that set one of the lock's own durations.
func (m *member) tunableSources() (all []report.Source) {
	for _, source := range m.sources() {
		if m.tunable([]report.Source{source}) != nil {
			all = append(all, source)
		}
	}
	return all
}

// makeValid changes values that the product rejects with err to some that it accepts. They are
// only a start for the recommendation.
func (m *member) makeValid(p patch, err error) (patch, bool) {
	rejected, ok := errors.AsType[*report.SourceError](err)
	if !ok {
		return p, false
	}
	req, err := m.resolve(p)
	if err != nil {
		return p, false
	}

	for _, option := range m.tunable(rejected.Sources) {
		if reset, ok := m.reset(p, req, option); ok {
			return reset, true
		}
		if d, ok := m.nearestValid(req, option.Flag); ok {
			shorter := d < durationOrZero(req.Params[option.Flag])
			return m.set(p, option, d, shorter, ""), true
		}
	}

	// No single change is enough.
	return m.reset(p, req, m.tunable(m.sources())...)
}

// reset writes the defaults of some options into a patch, if the product accepts them together
// with the other values of req.
func (m *member) reset(p patch, req request.Request, options ...specs.Option) (patch, bool) {
	current := req.Params
	req.Params = maps.Clone(current)
	for _, option := range options {
		delete(req.Params, option.Flag)
	}
	withDefaults, err := verdict.Plan(m.Target, req)
	if err != nil {
		return p, false
	}

	for _, option := range options {
		d := valueOf(withDefaults, option.Flag)
		if d <= 0 {
			return p, false
		}
		if d > time.Second { // a default such as TTL/3 need not be round
			d = d.Truncate(time.Second)
		}
		shorter := d < durationOrZero(current[option.Flag])
		p = m.set(p, option, d, shorter, "")
	}
	return p, true
}

// nearestValid returns the nearest round value of a duration that the product accepts. It prefers
// one with headroom, which stays valid if it moves a little towards the rejected value.
func (m *member) nearestValid(req request.Request, flag string) (time.Duration, bool) {
	rejected := durationOrZero(req.Params[flag])
	var barelyValid time.Duration
	contradicts := m.contradictionTest(req, flag)
	for _, d := range roundValuesNear(rejected) {
		if contradicts(d) {
			continue
		}
		if _, valid := m.planWith(req, flag, d); !valid {
			continue
		}

		towardsRejected := subject.WithHeadroom(d)
		if d > rejected {
			towardsRejected = d / (100 + report.HeadroomPercent) * 100
		}
		if _, valid := m.planWith(req, flag, towardsRejected); valid {
			return d, true
		}
		barelyValid = cmp.Or(barelyValid, d)
	}
	return barelyValid, barelyValid > 0
}

// contradictionTest returns a quick test of whether a value for flag contradicts the request's other
// durations. All round values may do that, and to plan each of them takes many seconds.
func (m *member) contradictionTest(req request.Request, flag string) func(time.Duration) bool {
	values := map[string]*big.Rat{}
	req.Params = maps.Clone(req.Params)
	for _, option := range m.tunable(m.sources()) {
		if d := durationOrZero(req.Params[option.Flag]); d > 0 {
			values[option.Flag] = big.NewRat(int64(d), 1)
			delete(req.Params, option.Flag)
		}
	}
	withDefaults, err := verdict.Plan(m.Target, req)
	if err != nil {
		return func(time.Duration) bool { return false }
	}

	return func(d time.Duration) bool {
		values[flag] = big.NewRat(int64(d), 1)
		_, err := withDefaults.Settings.WithDurations(withDefaults.Model, values)
		return errors.As(err, new(*murphi.DurationError))
	}
}

// leastDeadline returns the shortest deadline with which the holder outlasts the required
// outage. It reports false if it already does, or if other durations have to change too.
func (m *member) leastDeadline(ctx context.Context, p patch, c *plan.Plan, deadline specs.Option) (time.Duration, bool) {
	req, _ := m.resolve(p) // c is its plan
	survey := availability.NewSurvey(ctx, c)
	outage := subject.WithHeadroom(durationOrZero(req.Outage))
	if req.Outage == "" || outlasts(survey, c, outage) {
		return 0, false
	}

	// A product may adjust a deadline that is too long, instead of rejecting it.
	accepted := func(d time.Duration) (*plan.Plan, bool) {
		longer, valid := m.planWith(req, deadline.Flag, d)
		return longer, valid && len(longer.Settings.DurationNotes(longer.Model)) == 0
	}

	// Among the longer round values up to a day, find the first that is long enough or too long.
	from, _ := slices.BinarySearch(subject.RoundValues(), valueOf(c, deadline.Flag)+1)
	to, _ := slices.BinarySearch(subject.RoundValues(), 24*time.Hour+1)
	values := subject.RoundValues()[from:max(from, to)]
	i := sort.Search(len(values), func(i int) bool {
		longer, ok := accepted(values[i])
		return !ok || outlasts(survey, longer, outage)
	})
	if i == len(values) {
		return 0, false
	}
	_, ok := accepted(values[i])
	return values[i], ok
}

// outlasts reports whether the holder keeps the lock in each kind of outage that a plan asks about.
func outlasts(survey *availability.Survey, c *plan.Plan, outage time.Duration) bool {
	product, err := availability.ProductOf(&c.Config)
	if err != nil {
		return false
	}
	for _, kind := range availability.Kinds(&c.Request) {
		if survey.Outlasts(product, outage, kind) != sweep.Safe {
			return false
		}
	}
	return true
}

// tryEachDuration varies one duration at a time, the smallest changes first, until the check passes.
// It is for a lock without a lease, where we know neither which duration helps nor in which direction.
func (m *member) tryEachDuration(ctx context.Context, p patch, c *plan.Plan) (patch, *obstacle) {
	for _, option := range m.tunable(m.latestFirst()) {
		current := valueOf(c, option.Flag)
		values := roundValuesNear(current)
		for i := 0; i < len(values); i += 1 + i/coarsening {
			changed := m.set(p, option, values[i], values[i] < current, "")
			why := m.verify(ctx, changed, true)
			if why == nil || why.undecided {
				return changed, why
			}
		}
	}
	return p, allFailed
}
