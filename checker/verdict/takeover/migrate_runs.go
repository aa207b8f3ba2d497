package takeover

import (
	"cmp"
	"slices"

	"lockcheck/checker/plan"
	"lockcheck/checker/plan/subject"
	"lockcheck/model/murphi/syntax"
)

// Releases 0.17.0 and 0.18.0 recorded a missed takeover from one of three searches, which this file replays.

// The durations at which the runs of the two timed searches were late.
const (
	holdFlag  = "takeover-deadline"
	rivalFlag = "takeover-overdue"
)

// oldRunCheck is [ShownCheck] for such a recording.
func oldRunCheck(c *plan.Plan, durations map[string]string) (*plan.Plan, error) {
	deadline := cmp.Or(durations[holdFlag], durations[rivalFlag])
	if deadline == "" {
		return stuckCheck(c)
	}
	return shownCheck(c, nil, deadline, durations[requiredFlag], newLenientObserver)
}

// newLenientObserver is [newObserver] for a run of those searches, which switched off other steps than today's.
// It switches off none, but drops the deadline of each step that they may have.
func newLenientObserver(m *syntax.Model, c *plan.Plan) *observer {
	o := blankObserver(m, c)
	steps := stepsOf(m, c)
	for _, s := range steps {
		if s.Ann.Fault != nil { // `until` may name a rule that gets a twin, and one crash needs no new budget
			s.Ann.Fault.Per, s.Ann.Fault.Until = "", ""
		}
		switch {
		case s.isCrash() && len(s.actors) == 1:
			o.followCrash(s)
		case s.Ann.Fault == nil:
			prepend(s.Rule, "takeover_step();")
			o.excuse(s, isRestarted(s, steps))
		}
	}
	return o
}

// excuse lets a step come at any time or never, as far as those searches may have switched it off.
func (o *observer) excuse(s step, isRestarted bool) {
	anyTime := &syntax.DelayAnn{Earliest: syntax.ParseBound("0s")}
	mayBeVictims := s.owner != byService || s.grants || s.requests || s.Deferred() || runningClients(o.model, s.Guard) != nil
	wasOffForVictim := s.clients != nil && mayBeVictims

	switch {
	case s.doesNothing(), wasOffForVictim && isRestarted: // `restarts` could not tell a rule from its twin
		s.Ann.Delay = anyTime
	case wasOffForVictim: // the other clients keep their delays, so that a repaired retry rules the run out
		involvesVictim := anyOf("takeover_is_victim", s.clients)
		o.copyOf(s, s.Name, involvesVictim).Ann.Delay = anyTime
		require(s.Rule, parseCondition("!"+involvesVictim))
	}
}

// isRestarted reports whether one of some steps restarts the timer of s.
func isRestarted(s step, all []step) bool {
	namesIt := func(restart *syntax.RestartAnn) bool { return restart.Rule == s.Name }
	return slices.ContainsFunc(all, func(other step) bool { return slices.ContainsFunc(other.Ann.Restarts, namesIt) })
}

// stuckCheck returns the check of the third search, which was untimed but had the rules of a timed one. Its
// only property is the model's recoverable, under the name fails-over.
func stuckCheck(c *plan.Plan) (*plan.Plan, error) {
	return c.With(plan.Change{
		Untimed:    true,
		Safety:     true,
		Faults:     oneCrash,
		Properties: []string{subject.FailsOver},
		Extend: func(m *syntax.Model) error {
			plan.SetTimingConstant(m)
			syntax.InspectRules(m.Items, nil, func(r *syntax.Rule, _ []*syntax.Quantifier) {
				if r.Kind == syntax.Property && r.Name == "recoverable" {
					r.Name = subject.FailsOver
				}
			})
			return nil
		},
	})
}
