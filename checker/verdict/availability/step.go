package availability

import (
	"cmp"
	"maps"
	"slices"
	"strconv"
	"time"

	"lockcheck/checker/plan/subject"
	"lockcheck/checker/plan/subject/relevance"
	"lockcheck/checker/report"
	"lockcheck/model/murphi"
	"lockcheck/model/murphi/syntax"
	"lockcheck/specs"
)

// A clock that can jump forward can step back too. If it ends the lease, the dead holder's lock
// then lasts longer. This file adds that to the takeover.

const steppedModel = "loop/stepped.murphi"

// clockSteps are the steps back that a check allows.
type clockSteps struct {
	// flags has the size of each step that can delay one takeover. It has only sizes that the user
	// gave, because a default such as 1h stands for any jump.
	flags   []string
	most    int  // how many of them can occur together
	unsized bool // a clock can jump, but no size was given

	clocks   int    // how many nodes' clocks must step back to delay a takeover
	outvoted bool   // the check allows fewer jumps than that
	when     string // the case in which a single node's clock does, as a clause, or ""
}

// clockStepsOf returns no steps unless the check enables a clock jump that can affect the lock.
func clockStepsOf(c *subject.Config) (steps clockSteps) {
	budget, enabled := c.Budget(subject.ClockJump)
	if !enabled || c.Entry.Exempt(subject.ClockJump, c.Settings.Params) {
		return steps
	}

	steps.clocks, steps.when = clocksToDelay(c)
	if budget.Max != murphi.Unbounded && budget.Max < steps.clocks {
		return clockSteps{outvoted: budget.Max > 0}
	}

	for _, flag := range subject.SizeFlags(c.Model, subject.ClockJump) {
		rules := relevance.RulesUsing(c, flag)
		if len(rules) == 0 || !c.Given(flag) {
			continue
		}
		// A size bounds all jumps during one timer, or is the skew between two clocks, so it counts
		// once. But a library's rules are for timers in a row, such as a lease and its lock-delay.
		timers := 1
		if c.Library && flag == c.FlagOf("max-jump") {
			timers = len(rules)
		}
		steps.flags = append(steps.flags, slices.Repeat([]string{flag}, timers)...)
	}

	steps.most = len(steps.flags)
	if budget.Max != murphi.Unbounded {
		steps.most = min(steps.most, budget.Max/steps.clocks)
	}
	jumps := func(r *syntax.Rule) bool { return subject.IsFault(r, subject.ClockJump) }
	steps.unsized = steps.flags == nil && slices.ContainsFunc(relevance.TimedRules(c), jumps)
	return steps
}

// clocksToDelay returns how many clocks must step back to delay a takeover while every node is up:
// so many that the other nodes are no majority. If a lock lacks that protection, it also says when.
func clocksToDelay(c *subject.Config) (clocks int, when string) {
	quorum := c.Entry.Takeover.Quorum
	if quorum == nil {
		return 1, ""
	}
	nodes, _ := strconv.Atoi(c.Settings.Params[quorum.Nodes])
	majority := nodes/2 + 1
	clocks = max(1, nodes-majority+1)

	for name, value := range quorum.Unless {
		if clocks > 1 && c.Settings.Params[name] == value {
			return 1, quorum.Otherwise
		}
	}
	return clocks, ""
}

// stepAssumptions returns what the takeover times assume about steps back.
func stepAssumptions(a *report.Availability) []string {
	switch {
	case a.AssumesNoStepBack:
		return []string{"no clock steps back during a takeover (--clock-jump)"}
	case a.OutvotesStepBack:
		return []string{"every node is up during a takeover; otherwise a clock that is set back can delay it"}
	}
	return nil
}

const storeStaysUp = "the store stays up during a takeover"

// takeoverConditions returns what a deployment must ensure for the takeover times to hold.
func takeoverConditions(a *report.Availability) []report.Condition {
	waiting := report.Assumed("another client is already waiting when the holder dies", "")
	waiting.Gist = "another client is already waiting"
	all := []report.Condition{waiting}
	if a.RenewedBy == "" { // otherwise a caveat says what an outage does
		staysUp := report.Assumed(storeStaysUp, "")
		staysUp.About = report.AboutStoreInTakeover
		all = append(all, staysUp)
	}
	switch {
	case a.AssumesNoStepBack:
		all = append(all, report.Assumed("no clock steps back during a takeover", "Give the size of a step with --clock-jump."))
	case a.OutvotesStepBack:
		all = append(all, report.Assumed("every node is up during a takeover", "Otherwise a clock that steps back can delay it."))
	}
	return all
}

// stepSize returns how far the clock can step back in all.
func (p *Product) stepSize() (total time.Duration, err error) {
	var sizes []time.Duration
	for _, flag := range p.steps.flags {
		size, err := p.length(identifier(flag))
		if err != nil {
			return 0, err
		}
		sizes = append(sizes, size)
	}

	slices.Sort(sizes)
	for _, size := range sizes[len(sizes)-p.steps.most:] {
		total += size
	}
	return total, nil
}

// evaluateSteps sets p.step and p.setback.
func (p *Product) evaluateSteps() (err error) {
	p.step, err = p.stepSize()
	if err != nil || p.step == 0 {
		return err
	}
	withStep := *p
	withStep.values = maps.Clone(p.values)
	withStep.values["STEP"] = nanoseconds(p.step)
	p.setback, err = withStep.length(cmp.Or(p.group.Setback, "STEP"))
	return err
}

// endsByClock reports whether a step back prolongs a declared wait. It does not if the holder
// releases as it exits, so that only a waiter's retries remain, or if the formula has the step already.
func (p *Product) endsByClock(declared specs.Wait, stop report.Stop) bool {
	if length, err := p.length(declared.Within); err != nil || length == 0 {
		return false
	}
	durations := p.namesIn(declared.Within)
	hasStep := slices.ContainsFunc(p.steps.flags, func(flag string) bool { return slices.Contains(durations, flag) })
	releases := stop == report.StopExit && declared.After != nil && durations == nil
	return !hasStep && !releases
}

// withStep returns a wait for a lease, after a jump in either direction.
func (p *Product) withStep(w report.Wait) report.Wait {
	if p.setback == 0 || w.Longest == "" {
		return w
	}
	w.Setback = formatDuration(p.setback)
	w.Steps = report.StepsBack{Clocks: p.steps.clocks, Timers: p.steps.most, When: p.steps.when}
	w.Longest = formatDuration(durationOrZero(w.Longest) + p.setback)
	if durationOrZero(w.Shortest) > 0 {
		w.JumpsForward = true
		w.Shortest = formatDuration(max(0, durationOrZero(w.Shortest)-p.step))
	}
	return w
}

// withoutStep returns the longest wait if no clock steps back.
func withoutStep(w report.Wait) time.Duration {
	return durationOrZero(w.Longest) - durationOrZero(w.Setback)
}

// stepped returns the model that decides a takeover with a step back, so that a counterexample
// shows the step. It returns s itself if no step prolongs the worst wait.
func (s setup) stepped(figures *report.Availability) setup {
	worst := figures.WorstWait()
	if worst.Setback == "" {
		return s
	}
	durations := map[string]string{"wait": formatDuration(withoutStep(worst)), "setback": worst.Setback}
	params := map[string]string{"clocks": strconv.Itoa(worst.Steps.Clocks), "timers": strconv.Itoa(worst.Steps.Timers)}
	return setup{file: steppedModel, durations: durations, params: params, uses: s.uses, assumes: s.assumes}
}
