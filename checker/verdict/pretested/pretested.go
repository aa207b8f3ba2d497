// Package pretested says which checks may skip the searches for a third client and a stuck lock, because its
// own test has made them, and much further. A catalogue entry asks for that with [specs.Entry.Pretested].
//
// The test can only sample the durations, so the result of such a check claims neither search.
package pretested

import (
	"maps"
	"reflect"
	"slices"

	"lockcheck/checker/plan"
	"lockcheck/checker/plan/subject"
	"lockcheck/model/murphi"
	"lockcheck/specs"
)

// entriesOf is a variable so that the test can make the searches.
var entriesOf = specs.Pretested

// triedOnce are the kinds of fault that the test also tries with a budget of one. --pause and --delay have
// that budget, and one lost message can leave a lock stuck where many lose data.
var triedOnce = []string{"pause", "delay", "loss"}

// Covers reports whether the test has made a check's further searches, apart from its durations.
func Covers(p *plan.Plan) bool {
	if !p.Library || p.Target.Resized || !hasDefaultProperties(p) || !hasTriedFaults(p) {
		return false
	}
	return slices.ContainsFunc(entriesOf(p.Entry.Spec), func(e specs.Entry) bool { return isSameLock(p, e) })
}

func hasDefaultProperties(p *plan.Plan) bool {
	req := &p.Request
	namesProperties := len(req.Properties) > 0 || len(req.Invariants) > 0 || len(req.MustHold) > 0
	asksAnotherQuestion := req.Cover != "" || req.Deadlock != nil || req.Fair || req.Prove || req.AnyClients != ""
	return !namesProperties && !asksAnotherQuestion
}

// hasTriedFaults reports whether a check has no fault, one kind alone, the default faults or all.
func hasTriedFaults(p *plan.Plan) bool {
	switch faults := p.Settings.Faults; len(faults) {
	case 0:
		return true
	case 1:
		return faults[0].Max == murphi.Unbounded || faults[0].Max == 1 && slices.Contains(triedOnce, faults[0].Kind)
	}
	return slices.Contains([]string{"", "all"}, p.Request.Faults) && p.SingleFaults() == nil
}

// isSameLock reports whether a check has the model and the parameters of an entry, under whatever name.
func isSameLock(p *plan.Plan, e specs.Entry) bool {
	own := p.Target.Entry
	hasSameFaults := own.Faults == e.Faults && slices.Equal(own.NotModelled, e.NotModelled) && reflect.DeepEqual(own.NotApplicable, e.NotApplicable)
	hasSameProperties := slices.Equal(own.Properties, e.Properties)
	return hasSameProperties && hasSameFaults && maps.Equal(p.Settings.Params, subject.Merged(p.Defaults, e.ParamsWith(nil)))
}
