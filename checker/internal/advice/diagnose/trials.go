package diagnose

import (
	"cmp"
	"context"
	"errors"
	"maps"
	"math"
	"slices"
	"sort"
	"time"

	"lockcheck/checker/internal/advice/availability"
	"lockcheck/checker/internal/advice/limits"
	"lockcheck/checker/internal/advice/subject"
	"lockcheck/checker/report"
	"lockcheck/checker/request"
	"lockcheck/checker/timed/sweep"
	"lockcheck/specs"
)

// This file varies one option at a time, where there is no recommendation to follow.

// coarsening makes the trials of a duration skip ever more round values, since each is a search.
const coarsening = 12

// nearest returns the round values, those that change d by the least factor first.
func nearest(d time.Duration) []time.Duration {
	distance := func(other time.Duration) float64 {
		return math.Abs(math.Log(float64(other) / float64(max(d, time.Millisecond))))
	}
	return slices.SortedStableFunc(slices.Values(subject.RoundValues()), func(a, b time.Duration) int { return cmp.Compare(distance(a), distance(b)) })
}

// planWith returns the plan of a resolved request with another duration.
func (m *member) planWith(req request.Request, flag string, d time.Duration) (Plan, bool) {
	req.Params = subject.Merged(req.Params, map[string]string{flag: d.String()})
	c, err := m.Plan(req)
	return c, err == nil
}

// withoutSettings returns the request with the product's defaults in place of the files.
func (m *member) withoutSettings() request.Request {
	req := m.Request
	req.ConfigFiles, req.Params = nil, nil
	return req
}

// optionFor returns the product's option for a flag of the model, or the one of that name.
func (m *member) optionFor(c Plan, name string) (specs.Option, bool) {
	if _, isFlag := c.DurationOf(name); isFlag {
		return limits.OptionFor(c.Check, name), true
	}
	return m.option(name)
}

func valueOf(c Plan, flag string) time.Duration {
	d, ok := c.DurationOf(flag)
	if !ok {
		return 0
	}
	ns, _ := d.Value.Float64()
	return time.Duration(ns)
}

// tunable returns the options of some sources that set one of the lock's own durations. What
// describes the world, such as the time that the work takes, is not the user's to choose.
func (m *member) tunable(sources []report.Source) (all []specs.Option) {
	var world []string
	for _, role := range slices.Concat(demands, []string{"travel", "drift", "max-jump", "max-skew"}) {
		world = append(world, subject.FlagOf(m.Model, role))
	}
	for _, s := range sources {
		o, _ := m.option(s.Option)
		if o.Flag != "" && s.Notation.Step > 0 && !slices.Contains(world, o.Flag) && !slices.ContainsFunc(all, func(known specs.Option) bool { return known.Flag == o.Flag }) {
			all = append(all, o)
		}
	}
	return all
}

// makeValid changes values that the product rejects with err to some that it accepts. They are
// only a start for the recommendation.
func (m *member) makeValid(p patch, err error) (patch, bool) {
	rejected, ok := errors.AsType[*report.SourceError](err)
	req, unreadable := m.resolve(p)
	if !ok || unreadable != nil {
		return p, false
	}
	for _, o := range m.tunable(rejected.Sources) {
		if reset, ok := m.reset(p, req, o); ok {
			return reset, true
		}
		if d, ok := m.nearestValid(req, o.Flag); ok {
			return m.set(p, o, d, d < parse(req.Params[o.Flag]), ""), true
		}
	}
	return m.reset(p, req, m.tunable(m.sources())...)
}

// reset gives some options their defaults, if the product accepts that.
func (m *member) reset(p patch, req request.Request, all ...specs.Option) (patch, bool) {
	present := req.Params
	req.Params = maps.Clone(present)
	for _, o := range all {
		delete(req.Params, o.Flag)
	}
	c, err := m.Plan(req)
	if err != nil {
		return p, false
	}
	for _, o := range all {
		d := valueOf(c, o.Flag)
		d = cmp.Or(d.Truncate(time.Second), d)
		if d <= 0 {
			return p, false
		}
		p = m.set(p, o, d, d < parse(present[o.Flag]), "")
	}
	return p, true
}

// nearestValid returns a value that the product accepts, with headroom if there is such a value.
func (m *member) nearestValid(req request.Request, flag string) (found time.Duration, ok bool) {
	present := parse(req.Params[flag])
	for _, d := range nearest(present) {
		if _, valid := m.planWith(req, flag, d); !valid {
			continue
		}
		closer := subject.WithHeadroom(d)
		if d > present {
			closer = d / (100 + report.HeadroomPercent) * 100
		}
		if _, valid := m.planWith(req, flag, closer); valid {
			return d, true
		}
		found = cmp.Or(found, d)
	}
	return found, found > 0
}

// leastDeadline returns the shortest deadline with which the holder outlasts the required
// outage. It reports false if it already does, or if other durations have to change too.
func (m *member) leastDeadline(ctx context.Context, p patch, c Plan, o specs.Option) (time.Duration, bool) {
	req, _ := m.resolve(p) // c is its plan
	survey := availability.NewSurvey(ctx, c.Check)
	outlasts := func(c Plan) bool {
		product, err := availability.ProductOf(c.Config)
		return err == nil && !slices.ContainsFunc(availability.Kinds(&c.Asked), func(kind report.OutageKind) bool {
			return survey.Outlasts(product, subject.WithHeadroom(parse(req.Outage)), kind) != sweep.Safe
		})
	}
	if req.Outage == "" || outlasts(c) {
		return 0, false
	}
	// A product may adjust a deadline that is too long, instead of rejecting it.
	accepted := func(d time.Duration) (Plan, bool) {
		longer, valid := m.planWith(req, o.Flag, d)
		return longer, valid && len(longer.Settings.DurationNotes(longer.Model)) == 0
	}
	from, _ := slices.BinarySearch(subject.RoundValues(), valueOf(c, o.Flag)+1)
	to, _ := slices.BinarySearch(subject.RoundValues(), 24*time.Hour+1)
	values := subject.RoundValues()[from:max(from, to)]
	i := sort.Search(len(values), func(i int) bool {
		longer, ok := accepted(values[i])
		return !ok || outlasts(longer)
	})
	if i == len(values) {
		return 0, false
	}
	_, ok := accepted(values[i])
	return values[i], ok
}

// tryEachDuration is for a lock without a lease, about which nothing is known.
func (m *member) tryEachDuration(ctx context.Context, p patch, c Plan) (patch, *obstacle) {
	for _, o := range m.tunable(m.latestFirst()) {
		present := valueOf(c, o.Flag)
		values := nearest(present)
		for i := 0; i < len(values); i += 1 + i/coarsening {
			d := values[i]
			changed := m.set(p, o, d, d < present, "")
			if why := m.verify(ctx, changed, true); why == nil || why.undecided {
				return changed, why
			}
		}
	}
	return p, noneTried
}
