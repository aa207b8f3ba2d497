package verify

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"lockcheck/checker"
	"lockcheck/checker/report"
	"lockcheck/checker/verify/internal/subject"
	"lockcheck/model/murphi/syntax"
)

// unaskedZones limits a timed check that the user did not ask for.
const unaskedZones = 100_000

// TimedByDefault reports whether the model has `--! timed-by-default`, so that a check uses its
// durations unless the request says otherwise.
func (t *Target) TimedByDefault() bool { return t.Err() == nil && t.Peek().Head.TimedByDefault }

// IgnoresOwnTimers reports whether a request leaves out the timers of a user's model. Its
// safety may rest on them, whereas the library's models say in their guards what time ensures.
func (t *Target) IgnoresOwnTimers(req *Request) bool {
	if t.Entry != nil || req.Prove || req.Fair {
		return false
	}
	if req.Timed || t.defaultsToTimed(req) {
		return false
	}

	hasTimer := false
	syntax.InspectRules(t.Peek().Items, nil, func(rule *syntax.Rule, _ []*syntax.Quantifier) {
		hasTimer = hasTimer || rule.Ann.Delay != nil
	})
	return hasTimer
}

// defaultsToTimed reports whether the model's declaration makes req a timed check. A proof and a
// check of fairness are never timed.
func (t *Target) defaultsToTimed(req *Request) bool {
	return t.TimedByDefault() && !req.Untimed && !req.Prove && !req.Fair
}

// applyDefaultTiming sets Timed if --pause, --delay or the model implies it.
func (t *Target) applyDefaultTiming(req *Request) {
	if subject.SingleFaults(req) != nil || t.defaultsToTimed(req) {
		req.Timed = true
	}
	if !t.TimedByDefault() { // untimed is then the default, which commands do not print
		req.Untimed = false
	}
}

// timedAfter returns the timed check that goes with an untimed counterexample, or nil. It has the
// user's durations, or else the defaults of a user's model, whose timers may rule that run out.
// In the second case, needsNoFault drops the faults, because a result with one would seem to blame it.
func (p *Plan) timedAfter(r *report.Report, needsNoFault bool) (*Plan, error) {
	timed, err := p.AsTimed()
	if timed != nil || err != nil {
		return timed, err
	}
	violation := r.Violation()
	breaksInvariant := violation != nil && violation.Kind == "invariant"
	if !breaksInvariant || !r.IgnoredTimers {
		return nil, nil
	}

	req := p.Request
	req.MaxStates = min(cmp.Or(req.MaxStates, unaskedZones), unaskedZones)
	switch {
	case needsNoFault:
		req.Faults = "none"
	case req.Faults == "": // the default faults repeat, and repeated pauses outlast any lease
		req.Faults = p.faultsTakenBy(violation.Trace)
	}
	return p.timedPlan(req)
}

// faultsTakenBy returns the faults of a trace as --faults takes them: "delay=1,pause=2". A trace
// without any gets one pause, if the model bounds its length, so that the result has a margin.
func (p *Plan) faultsTakenBy(trace *checker.Trace) string {
	counts := map[string]int{}
	for _, step := range trace.Steps {
		if step.Fault != "" {
			counts[step.Fault]++
		}
	}
	if len(counts) == 0 && subject.BoundFlag(p.Model, "pause") != "" {
		counts["pause"] = 1
	}

	var faults []string
	for _, kind := range slices.Sorted(maps.Keys(counts)) {
		faults = append(faults, fmt.Sprintf("%s=%d", kind, counts[kind]))
	}
	return cmp.Or(strings.Join(faults, ","), "none")
}
