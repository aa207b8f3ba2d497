package availability

import (
	"cmp"
	"errors"
	"fmt"
	"reflect"
	"slices"
	"time"

	"lockcheck/checker/plan/subject"
	"lockcheck/checker/report"
	"lockcheck/model/murphi/syntax"
	"lockcheck/specs"
)

// This file finds how long a lock is blocked after each way in which its holder can stop.

const declaredModel = "loop/declared.murphi"

// declarations returns the waits of a catalogue entry, or of a user's model.
func declarations(e specs.Entry, m *syntax.Model) []specs.Wait {
	all := slices.Clone(e.Takeover.Waits)
	for _, a := range m.Head.Takeovers {
		w := specs.Wait{Case: specs.Case{After: a.After}, Never: a.Within == nil}
		if !w.Never {
			w.Within = a.Within.String()
		}
		all = append(all, w)
	}
	return all
}

// applies reports whether a declaration covers a way to stop, such as a kill, with the product's
// settings. A declaration that lists no stops covers all.
func (p *Product) applies(c specs.Case, stop report.Stop) bool {
	coversStop := c.After == nil || slices.Contains(c.After, string(stop))
	return coversStop && p.holds(condition{c.When, c.Unless})
}

// retry returns the formula for the waiter's interval, or "" if the application chooses it.
func (p *Product) retry() string {
	takeover := p.config.Entry.Takeover
	applicationPolls := len(takeover.Polls) > 0 && p.holds(condition{When: takeover.Polls})
	if applicationPolls {
		return ""
	}
	return takeover.Retry
}

// wait returns how long the lock is blocked after its holder stops, and the flags and options
// that this depends on. loop is the figure of the product's loop model, if it has one.
func (p *Product) wait(stop report.Stop, loop report.Wait) (w report.Wait, uses []string) {
	if p.isLeftToSearch(stop) {
		if stop == report.StopExit { // it is no slower than a crash
			return p.wait(report.StopKill, loop)
		}
		return p.withStep(report.Wait{Longest: "0s"}), p.durationFlags()
	}
	declared, uses := p.declarationFor(stop)

	// A loop model has only a crash. A clean exit may release the lock, so it can have its own wait.
	exitIsDeclared := stop == report.StopExit && declared.After != nil
	if p.hasLoops() && !exitIsDeclared {
		return p.withStep(loop), p.failover.uses
	}
	if declared.Within == "" {
		return report.Wait{Never: declared.Never, Unknown: declared.Unknown}, uses
	}

	// A waiter notices the free lock only at its next attempt.
	formula := declared.Within + " + " + cmp.Or(p.retry(), "0s")
	length, err := p.length(formula)
	if err != nil {
		return report.Wait{Unknown: err.Error()}, uses
	}
	w = report.Wait{Longest: formatDuration(length), Plus: declared.Plus}
	if p.endsByClock(declared, stop) {
		w = p.withStep(w)
	}
	return w, append(uses, p.namesIn(formula)...)
}

// isLeftToSearch reports whether a user's model is held to --max-failover without declaring the wait after
// a stop. That wait counts as 0 until [Confirmation.Correct] raises it.
func (p *Product) isLeftToSearch(stop report.Stop) bool {
	c := p.config
	return !c.Library && c.Request.MaxFailover != "" && !declares(c, stop)
}

// declares reports whether a model or its entry gives the wait after a stop.
func declares(c *subject.Config, stop report.Stop) bool {
	covers := func(w specs.Wait) bool { return w.After == nil || slices.Contains(w.After, string(stop)) }
	return slices.ContainsFunc(declarations(c.Entry, c.Model), covers)
}

// durationFlags returns the flags of all durations, since the search of a takeover can depend on any.
func (p *Product) durationFlags() (flags []string) {
	for _, d := range p.settings.Durations {
		flags = append(flags, d.Flag)
	}
	return flags
}

// declarationFor returns the last declared wait that applies to a stop, and the flags and options
// that the choice depends on.
func (p *Product) declarationFor(stop report.Stop) (chosen specs.Wait, uses []string) {
	chosen = specs.Wait{Unknown: "the model declares no `--! takeover` for it"}
	for _, w := range declarations(p.config.Entry, p.config.Model) {
		uses = append(uses, condition{w.When, w.Unless}.names()...)
		if !p.applies(w.Case, stop) {
			continue
		}
		if !w.IfShorter || p.improves(w, chosen) {
			chosen = w
		}
	}
	return chosen, uses
}

// improves reports whether the wait w should replace another bound that also holds. It should not
// if that bound is shorter, or already meets the required takeover time.
func (p *Product) improves(w, bound specs.Wait) bool {
	length, err := p.length(w.Within)
	if err != nil {
		return false
	}
	boundLength, err := p.length(bound.Within)
	if err != nil {
		return true
	}
	boundSuffices := boundLength <= durationOrZero(p.config.Request.MaxFailover)
	return length < boundLength && !boundSuffices
}

// addWaits lists in a the wait after each way to stop; stops with equal waits share an entry.
// It sets the overall range only if all waits are known.
func (p *Product) addWaits(a *report.Availability, loop report.Wait) {
	for _, stop := range report.Stops() {
		w, _ := p.wait(stop, loop)
		i := slices.IndexFunc(a.Waits, func(listed report.Wait) bool {
			listed.After = nil
			return reflect.DeepEqual(listed, w)
		})
		if i < 0 {
			i = len(a.Waits)
			a.Waits = append(a.Waits, w)
		}
		a.Waits[i].After = append(a.Waits[i].After, stop)
	}

	hasFigure := slices.ContainsFunc(a.Waits, func(w report.Wait) bool { return w.Longest != "" })
	a.OwnRetry = hasFigure && p.retry() == ""
	a.AssumesNoStepBack = hasFigure && p.steps.unsized
	a.OutvotesStepBack = hasFigure && p.steps.outvoted
	if whyUnknown(a) == nil {
		a.Shortest = p.withStep(loop).Shortest
		a.Longest = a.WorstWait().Longest
	}
}

// whyUnknown says why the worst wait is not known, or returns nil.
func whyUnknown(a *report.Availability) error {
	for _, w := range a.Waits {
		if w.Unknown != "" {
			return errors.New("the takeover time is unknown: " + w.Unknown)
		}
		if w.Plus != "" {
			return errors.New("the takeover time is unknown: it includes " + w.Plus)
		}
	}
	return nil
}

// declaredFigures returns the takeover times that a product without loops declares.
func (p *Product) declaredFigures() *report.Availability {
	a := &report.Availability{}
	p.addWaits(a, report.Wait{})
	return a
}

// declaredSetup returns the model that turns the worst declared wait into a trace.
func (p *Product) declaredSetup() setup {
	s := setup{file: declaredModel, assumes: p.config.Entry.Takeover.Assumes}
	worst := p.declaredFigures().WorstWait()
	if worst.Never {
		s.params = map[string]string{"expires": "false"}
	} else {
		s.durations = map[string]string{"wait": worst.Longest}
	}

	for _, stop := range report.Stops() {
		_, uses := p.wait(stop, report.Wait{})
		s.uses = append(s.uses, uses...)
	}
	return s
}

// meets decides a required takeover time from the declarations. One known wait that is too long
// decides it. Otherwise an unknown wait is an error, which names an option that would bound it.
func (p *Product) meets(within time.Duration) (bool, error) {
	a := p.declaredFigures()
	worst := a.WorstWait()
	if worst.Never || durationOrZero(worst.Longest) > within {
		return false, nil
	}

	unknown := whyUnknown(a)
	if unknown == nil {
		return true, nil
	}
	for _, s := range p.config.Entry.Takeover.Shorten {
		if s.Option != "" && p.applies(s.Case, report.StopKill) {
			return false, fmt.Errorf("%w; set %s", unknown, s.Option)
		}
	}
	return false, unknown
}

// setUnknown replaces all waits, and what follows from them, by the reason why they are unknown.
func setUnknown(a *report.Availability, why error) {
	a.Waits = []report.Wait{{After: report.Stops(), Unknown: why.Error()}}
	a.Longest = ""
	a.OwnRetry = false
	a.AssumesNoStepBack = false
	a.OutvotesStepBack = false
	a.Shortenings = nil
}
