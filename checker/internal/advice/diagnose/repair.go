package diagnose

import (
	"context"
	"errors"
	"maps"
	"slices"
	"strconv"
	"strings"

	"lockcheck/checker"
	"lockcheck/checker/internal/advice/availability"
	"lockcheck/checker/report"
	"lockcheck/specs"
)

// An obstacle is the reason why a check has no edits.
type obstacle struct {
	clause, hint string
	undecided    bool
}

var (
	noneTried = &obstacle{clause: "the check fails with all that were tried"}
	untimed   = &obstacle{clause: "the check is untimed, so no duration changes its verdict"}
)

func undecided(ctx context.Context) *obstacle {
	clause := "a search did not finish"
	if errors.Is(ctx.Err(), context.DeadlineExceeded) {
		clause = "the time was up"
	} else if ctx.Err() != nil {
		clause = "the run was interrupted"
	}
	return &obstacle{clause: clause, undecided: true}
}

// solve returns the edits with which a failed check passes, without regard to any other.
func (m *member) solve(ctx context.Context) (patch, *obstacle) {
	if m.solution == nil {
		p, why := m.search(ctx)
		if why == nil && len(p.edits) == 0 { // a file has changed since the check
			why = noneTried
		} else if why != nil {
			p = patch{}
		}
		m.solution = &solution{p, why}
	}
	return m.solution.patch, m.solution.why
}

// search prefers to undo a switch, which no duration should have to make up for.
func (m *member) search(ctx context.Context) (patch, *obstacle) {
	switched := m.switches()
	for _, p := range switched {
		if m.verify(ctx, p, true) == nil {
			return p, nil
		}
	}
	p, why := m.repair(ctx, patch{})
	if why == nil || why.undecided {
		return p, why
	}
	for _, start := range append([]patch{{abstract: true}}, switched...) {
		if p, failed := m.repair(ctx, start); failed == nil {
			return p, nil
		}
	}
	return patch{}, why
}

// switches returns a patch for each switch of the files that could go back to its default, or
// on to a repair. A switch is never traded for availability, nor a repair for a mere default.
func (m *member) switches() (all []patch) {
	if m.Report != nil && !violatesSafety(m.Report) {
		return nil
	}
	plain, err := m.Plan(m.withoutSettings())
	if err != nil {
		return nil
	}
	isRepair := func(flags map[string]string) bool {
		return slices.ContainsFunc(slices.Collect(maps.Keys(flags)), func(flag string) bool { return plain.IsRepair(flag, flags[flag]) })
	}
	isDefault := func(flags map[string]string) bool {
		return !slices.ContainsFunc(slices.Collect(maps.Keys(flags)), func(flag string) bool { return plain.DefaultOf(flag) != flags[flag] })
	}
	for _, s := range m.latestFirst() {
		o, _ := m.option(s.Option)
		if o.Flag != "" || o.Loop || s.Text == "" {
			continue
		}
		for _, word := range slices.Sorted(maps.Keys(o.Values)) {
			flags := o.Values[word]
			_, notCount := strconv.Atoi(word) // fewer clients are no fix
			better := isRepair(flags) || isDefault(flags) && notCount != nil
			if isRepair(s.Flags) {
				better = isRepair(flags) && isDefault(flags)
			}
			if !better || maps.Equal(flags, s.Flags) || o.Untested[word] != "" {
				continue
			}
			if strings.EqualFold(word, s.Text) { // the key is negated
				word = strings.ToLower(s.Value)
			}
			all = append(all, m.setWord(patch{}, o, word))
		}
	}
	return all
}

// violatesSafety reports whether a result is UNSAFE for more than its outage or failover time.
func violatesSafety(r *report.Report) bool {
	return slices.ContainsFunc(r.Result.Properties, func(p checker.PropertyResult) bool {
		return p.Decision == checker.Violated && !slices.ContainsFunc(r.Requirements, func(q report.Requirement) bool { return q.Property == p.Name })
	})
}

// maxSteps is how often a repair may follow a recommendation. One is enough unless the values
// are invalid at first, or a notation rounds them.
const maxSteps = 5

// repair extends a patch until the check passes with headroom. A check that passed before needs
// none while it still does.
func (m *member) repair(ctx context.Context, p patch) (patch, *obstacle) {
	if !m.failed() && m.verify(ctx, p, false) == nil {
		return p, nil
	}
	for range maxSteps {
		if ctx.Err() != nil {
			return p, undecided(ctx)
		}
		c, err := m.plan(p)
		if err != nil {
			valid, ok := m.makeValid(p, err)
			if !ok {
				return p, noneTried
			}
			p = valid
			continue
		}
		t := m.tolerances(ctx, p)
		var r *report.Recommendation
		if t != nil {
			r = t.Recommendation
		}
		switch {
		case r != nil && r.Conflict:
			return p, &obstacle{clause: "with the fastest that are safe and meet the other requirements, a takeover can need " + r.Availability.Longest}
		case r != nil && slices.ContainsFunc(r.Settings, report.OptionChange.Changed):
			p = m.follow(ctx, p, c, r)
			continue
		}
		why := m.verify(ctx, p, true)
		switch {
		case why != noneTried:
			return p, why
		case !c.Asked.Timed && (t == nil || r == nil || r.Keep):
			return p, untimed
		case t == nil || t.Limit != nil:
			return p, undecided(ctx)
		case r != nil && r.Obstacle != "":
			return p, &obstacle{clause: r.Obstacle, hint: r.Remedy.Advice}
		case t.HasLease && t.Unsafe:
			return p, &obstacle{clause: "a longer lease does not help"}
		case t.HasLease:
			return p, why
		}
		return m.tryEachDuration(ctx, p, c)
	}
	return p, noneTried
}

// follow applies a recommendation. For an outage that scales all durations, so it first tries
// the deadline alone, which is the smaller change. A longer deadline shortens the pause that is
// safe in a partition, so that is only done if the check says how long a pause has to be safe.
func (m *member) follow(ctx context.Context, p patch, c Plan, r *report.Recommendation) patch {
	if o, ok := m.optionFor(c, availability.TuningOf(m.Entry.Name).Deadline); ok && o.Flag != "" && r.Pause != "" {
		if d, found := m.leastDeadline(ctx, p, c, o); found {
			return m.set(p, o, d, false, noteOn(r, o))
		}
	}
	for _, change := range r.Settings {
		switch o, _ := m.option(change.Name); {
		case !change.Changed():
		case o.Count:
			p = m.setWord(p, o, change.After)
		default:
			p = m.set(p, o, change.Duration, change.Duration < parse(change.Before+change.Unit), change.Note)
		}
	}
	return p
}

func noteOn(r *report.Recommendation, o specs.Option) string {
	for _, change := range r.Settings {
		if change.Name == o.Name {
			return change.Note
		}
	}
	return ""
}
