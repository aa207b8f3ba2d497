package diagnose

import (
	"context"
	"errors"
	"maps"
	"slices"
	"strconv"
	"strings"

	"lockcheck/checker"
	"lockcheck/checker/plan"
	"lockcheck/checker/report"
	"lockcheck/checker/verdict"
	"lockcheck/checker/verdict/availability"
	"lockcheck/specs"
)

// An obstacle is the reason why a check has no edits.
type obstacle struct {
	clause, hint string
	undecided    bool // a search ended early, so edits may exist after all
}

var (
	allFailed = &obstacle{clause: "the check fails with all that were tried"}
	untimed   = &obstacle{clause: "the check is untimed, so no duration changes its verdict"}
)

// undecided returns the obstacle of a search that ended early.
func undecided(ctx context.Context) *obstacle {
	clause := "a search did not finish"
	if errors.Is(ctx.Err(), context.DeadlineExceeded) {
		clause = "the time was up"
	} else if ctx.Err() != nil {
		clause = "the run was interrupted"
	}
	return &obstacle{clause: clause, undecided: true}
}

// solve returns the edits with which a failed check passes, without regard to any other check.
// It searches only once.
func (m *member) solve(ctx context.Context) (patch, *obstacle) {
	if m.solution == nil {
		p, why := m.search(ctx)
		switch {
		case why != nil:
			p = patch{}
		case len(p.edits) == 0: // a file has changed since the check
			why = allFailed
		}
		m.solution = &solution{p, why}
	}
	return m.solution.patch, m.solution.why
}

// search looks for a patch with which the check passes. It first tries each switch alone: if a file
// turns a safeguard off, a longer lease should not have to make up for that.
func (m *member) search(ctx context.Context) (patch, *obstacle) {
	switched := m.switches()
	for _, p := range switched {
		if m.verify(ctx, p, true) == nil {
			return p, nil
		}
	}

	// Then durations alone.
	p, why := m.repair(ctx, patch{})
	if why == nil || why.undecided {
		return p, why
	}

	// Then durations that the file's notation cannot write, and durations together with a switch.
	for _, start := range append([]patch{{abstract: true}}, switched...) {
		if p, failed := m.repair(ctx, start); failed == nil {
			return p, nil
		}
	}
	return patch{}, why
}

// switches returns a patch for each safer value of a switch that the files set. A switch is an
// option with listed values, such as true and false. It changes how the lock works, so it is not
// proposed for a check that misses only its outage or failover time.
func (m *member) switches() (all []patch) {
	if m.Report != nil && !violatesSafety(m.Report) {
		return nil
	}
	defaults, err := verdict.Plan(m.Target, m.withoutSettings())
	if err != nil {
		return nil
	}

	for _, source := range m.latestFirst() {
		option, _ := m.option(source.Option)
		isSwitch := option.Flag == "" && !option.Loop
		if !isSwitch || source.Text == "" {
			continue
		}
		for _, word := range slices.Sorted(maps.Keys(option.Values)) {
			if !isSaferValue(defaults, option, word, source.Flags) {
				continue
			}
			if strings.EqualFold(word, source.Text) { // the key is negated, so write the opposite
				word = strings.ToLower(source.Value)
			}
			all = append(all, m.setWord(patch{}, option, word))
		}
	}
	return all
}

// isSaferValue reports whether one value of a switch is worth trying in place of the current one,
// which is given as the flags that it sets. It has to be the product's default or a declared
// repair. A repair that the user has chosen gives way only to a repair that is also the default.
func isSaferValue(defaults *plan.Plan, option specs.Option, word string, current map[string]string) bool {
	flags := option.Values[word]
	if maps.Equal(flags, current) || option.Untested[word] != "" {
		return false
	}
	if includesRepair(defaults, current) {
		return includesRepair(defaults, flags) && areDefaults(defaults, flags)
	}
	if includesRepair(defaults, flags) {
		return true
	}

	_, err := strconv.Atoi(word)
	isCount := err == nil // going back to fewer clients is no fix
	return !isCount && areDefaults(defaults, flags)
}

// includesRepair reports whether one of some flags has the value of a declared repair.
func includesRepair(c *plan.Plan, flags map[string]string) bool {
	for flag, value := range flags {
		if c.IsRepair(flag, value) {
			return true
		}
	}
	return false
}

// areDefaults reports whether all of some flags have the lock's default values.
func areDefaults(c *plan.Plan, flags map[string]string) bool {
	for flag, value := range flags {
		if c.DefaultOf(flag) != value {
			return false
		}
	}
	return true
}

// violatesSafety reports whether a result is UNSAFE for more than its outage or failover time.
func violatesSafety(r *report.Report) bool {
	for _, p := range r.Result.Properties {
		aboutAvailability := slices.ContainsFunc(r.Requirements, func(q report.Requirement) bool { return q.Property == p.Name })
		if p.Decision == checker.Violated && !aboutAvailability {
			return true
		}
	}
	return false
}

// maxSteps is how often a repair may follow a recommendation. One is enough unless the values
// are invalid at first, or a notation rounds them.
const maxSteps = 5

// repair extends a patch until the check passes with headroom. It makes the values valid, and
// follows the recommendation for them until that changes nothing more. A check that passed
// before needs no headroom, as long as it still passes.
func (m *member) repair(ctx context.Context, p patch) (patch, *obstacle) {
	if !m.failed() && m.verify(ctx, p, false) == nil {
		return p, nil
	}

	for range maxSteps {
		if ctx.Err() != nil {
			return p, undecided(ctx)
		}
		plan, err := m.plan(p)
		if err != nil {
			valid, ok := m.makeValid(p, err)
			if !ok {
				return p, allFailed
			}
			p = valid
			continue
		}

		tolerances := m.tolerances(ctx, p)
		advice := recommendationOf(tolerances)
		if advice != nil && advice.Conflict {
			const clause = "with the fastest that are safe and meet the other requirements, a takeover can need "
			return p, &obstacle{clause: clause + advice.Availability.Longest}
		}
		if advice == nil || !slices.ContainsFunc(advice.Settings, report.OptionChange.Changed) {
			return m.finishRepair(ctx, p, plan, tolerances)
		}
		p = m.follow(ctx, p, plan, advice)
	}
	return p, allFailed
}

// finishRepair verifies a patch for which no further change is recommended. If the check still
// fails, the tolerances t say why. Only a lock without a lease has anything left to try.
func (m *member) finishRepair(ctx context.Context, p patch, planned *plan.Plan, t *report.Tolerances) (patch, *obstacle) {
	why := m.verify(ctx, p, true)
	if why != allFailed { // it passes, or the reason is known
		return p, why
	}

	advice := recommendationOf(t)
	durationsAreFine := advice == nil || advice.Keep
	switch {
	case !planned.Request.Timed && durationsAreFine:
		return p, untimed
	case t == nil || t.Limit != nil:
		return p, undecided(ctx)
	case advice != nil && advice.Obstacle != "":
		return p, &obstacle{clause: advice.Obstacle, hint: advice.Remedy.Advice}
	case t.HasLease && t.Unsafe:
		return p, &obstacle{clause: "a longer lease does not help"}
	case t.HasLease:
		return p, allFailed
	}
	return m.tryEachDuration(ctx, p, planned)
}

func recommendationOf(t *report.Tolerances) *report.Recommendation {
	if t == nil {
		return nil
	}
	return t.Recommendation
}

// follow adds the settings of a recommendation to a patch.
func (m *member) follow(ctx context.Context, p patch, c *plan.Plan, r *report.Recommendation) patch {
	// A recommendation for an outage scales all durations, but the holder's deadline alone, such
	// as Kubernetes' RenewDeadline, is the smaller edit. Raising it shortens the pause that is safe
	// in a partition, so we try that only if the check says how long a pause has to be safe.
	deadline, known := m.optionFor(c, availability.TuningOf(m.Target.Facts().Name).Deadline)
	hasDeadline := known && deadline.Flag != ""
	if hasDeadline && r.Pause != "" {
		if d, found := m.leastDeadline(ctx, p, c, deadline); found {
			return m.set(p, deadline, d, false, noteOn(r, deadline))
		}
	}

	for _, change := range r.Settings {
		if !change.Changed() {
			continue
		}
		option, _ := m.option(change.Name)
		if option.Count {
			p = m.setWord(p, option, change.After)
			continue
		}
		shorter := change.Duration < durationOrZero(change.Before+change.Unit)
		p = m.set(p, option, change.Duration, shorter, change.Note)
	}
	return p
}

// noteOn returns the recommendation's note on an option, or "".
func noteOn(r *report.Recommendation, o specs.Option) string {
	for _, change := range r.Settings {
		if change.Name == o.Name {
			return change.Note
		}
	}
	return ""
}
