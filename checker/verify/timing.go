package verify

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"lockcheck/checker/internal/advice/subject"
	"lockcheck/checker/report"
	"lockcheck/model/murphi/syntax"
)

// unaskedZones limits a timed check that the user did not ask for.
const unaskedZones = 100_000

// TimedByDefault reports whether the model declares that its checks use its durations.
func (t *Target) TimedByDefault() bool { return t.Err() == nil && t.Peek().Head.TimedByDefault }

// IgnoresOwnTimers reports whether a request leaves out the timers of a user's model. Its
// safety may rest on them, whereas the library's models say in their guards what time ensures.
func (t *Target) IgnoresOwnTimers(req *Request) bool {
	if t.Entry != nil || req.Timed || req.Prove || req.Fair || t.TimedByDefault() && !req.Untimed {
		return false
	}
	timed := false
	syntax.InspectRules(t.Peek().Items, nil, func(r *syntax.Rule, _ []*syntax.Quantifier) { timed = timed || r.Ann.Delay != nil })
	return timed
}

// applyDefaultTiming sets Timed if other settings or the model imply it. A proof and a check
// of fairness are never timed.
func (t *Target) applyDefaultTiming(req *Request) {
	declared := t.TimedByDefault()
	req.Timed = req.Timed || subject.SingleFaults(req) != nil || declared && !req.Untimed && !req.Prove && !req.Fair
	req.Untimed = req.Untimed && declared // otherwise it is the default, which commands do not print
}

// timedAfter returns the timed check that goes with an untimed counterexample, or nil.
func (p *Plan) timedAfter(r *report.Report) (*Plan, error) {
	q, err := p.AsTimed()
	violation := r.Violation()
	if q != nil || err != nil || violation == nil || violation.Kind != "invariant" || violation.Trace == nil || !r.IgnoredTimers {
		return q, err
	}
	req := p.Request
	req.MaxStates = min(cmp.Or(req.MaxStates, unaskedZones), unaskedZones)
	if req.Faults == "" { // repeated pauses add up and outlast any lease, so it takes only the faults that were needed
		needed := map[string]int{}
		for _, s := range violation.Trace.Steps {
			needed[s.Fault]++
		}
		if delete(needed, ""); len(needed) == 0 && subject.BoundFlag(p.Model, "pause") != "" {
			needed["pause"] = 1
		}
		var faults []string
		for _, kind := range slices.Sorted(maps.Keys(needed)) {
			faults = append(faults, fmt.Sprintf("%s=%d", kind, needed[kind]))
		}
		req.Faults = cmp.Or(strings.Join(faults, ","), "none")
	}
	return p.timedPlan(req)
}
