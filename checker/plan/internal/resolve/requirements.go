package resolve

import (
	"fmt"
	"slices"

	"lockcheck/checker"
	"lockcheck/checker/plan/subject"
	"lockcheck/checker/request"
)

// applyRequirements turns a request with Outage or MaxFailover into its check of safety. A request
// such as "k8s --outage 60s" asks nothing about safety. It implies a check of its durations without
// any fault, because the default faults would break the lock whatever the outage does.
func (rs *resolver) applyRequirements() error {
	req := rs.req
	if !req.HasRequirements() || !rs.modelsRequirements() { // a plan refuses the latter, in availability.Validate
		return nil
	}

	named := req.Properties
	isRequirement := func(name string) bool { return subject.IsRequirement(req, subject.Fold(name)) }
	req.Properties = slices.DeleteFunc(slices.Clone(named), isRequirement)

	namesSafetyProperty := len(req.Properties) > 0 || len(req.Invariants) > 0
	if namesSafetyProperty {
		return nil
	}
	asksAboutSafety := req.Timed || req.Fair || req.Faults != ""
	if asksAboutSafety && len(named) > 0 {
		err := fmt.Errorf("--property %s leaves nothing to check under the faults; omit one of them, or name a safety property too", named[0])
		return request.Invalid("property", named[0], err)
	}
	if asksAboutSafety {
		return nil
	}

	if req.Deadlock != nil && *req.Deadlock != checker.DeadlockOff {
		ignored := subject.NoEffect("--deadlock "+req.Deadlock.String(), "without --faults")
		req.Caveats = append(slices.Clip(req.Caveats), ignored)
	}
	rs.Implied = true
	request.SelectImpliedCheck(req)
	return nil
}

// modelsRequirements reports whether the request's requirements can be checked. An outage needs a
// model of the client's loops. For a failover time, a declared takeover is enough, and a user's model is
// searched even without one.
func (rs *resolver) modelsRequirements() bool {
	entry := rs.lock.Facts()
	if subject.HasLoops(entry.Name) {
		return true
	}
	return rs.req.Outage == "" && (rs.lock.Entry == nil || subject.DeclaresTakeover(entry, rs.model))
}
