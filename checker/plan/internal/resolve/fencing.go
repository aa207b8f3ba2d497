package resolve

import (
	"cmp"
	"errors"
	"fmt"
	"slices"

	"lockcheck/checker/plan/subject"
	"lockcheck/checker/request"
	"lockcheck/model/murphi/roles"
)

// applyFencing replaces the request's Fencing by the parameter that it stands for, such as
// --guard reject-lower. It never overrides a guard that the user or the library entry has chosen.
func (rs *resolver) applyFencing() error {
	req := rs.req
	req.Fencing, req.NoFencing = false, false
	if rs.fenced() {
		return nil
	}

	refuse := func(why string) error {
		return &request.RequestError{Flag: "fencing", Err: errors.New("--fencing: " + why)}
	}
	flag := roles.Flag(rs.lock.Model, "guard")
	fixedGuard, isFixed := rs.lock.Facts().Fixed(flag)
	if isFixed || rs.config().Given(flag) {
		chosen := cmp.Or(req.Params[flag], fixedGuard)
		return refuse(fmt.Sprintf("%s is checked with --%s %s, which uses no token", rs.lock.Name, flag, chosen))
	}

	guard := rs.config().TokenGuard()
	if guard == "" {
		return refuse(rs.whyNoFencing() + rs.otherGuardHint(flag))
	}
	req.Params = subject.Merged(req.Params, map[string]string{flag: guard})
	req.GuardByFencing = true
	return nil
}

// fenced reports whether the requested guard, or else the default, compares tokens.
func (rs *resolver) fenced() bool {
	flag := roles.Flag(rs.lock.Model, "guard")
	guard := cmp.Or(rs.req.Params[flag], subject.VariantParams(rs.model, rs.req.Variant)[flag], rs.config().DefaultOf(flag))
	return rs.config().Fenced(map[string]string{flag: guard})
}

// removeFencing switches off the guard in a protocol's default parameters.
func (rs *resolver) removeFencing(defaults map[string]string) error {
	flag := roles.Flag(rs.lock.Model, "guard")
	if !rs.config().Offers(flag, "none") {
		return &request.RequestError{Flag: "fencing", Err: fmt.Errorf("--fencing=false: %s has no --%s none; choose a guard with that flag", rs.lock.Name, flag)}
	}
	defaults[flag] = "none"
	return nil
}

// whyNoFencing says why the model has no guard that checks a token.
func (rs *resolver) whyNoFencing() string {
	problem := rs.lock.Name + " has no fencing guard"
	for _, omission := range rs.model.Head.LeavesOut {
		if slices.Contains(subject.Concerns(rs.model, omission), "fencing") {
			return problem + "; it leaves out " + omission
		}
	}
	if rs.lock.Entry == nil {
		return problem + ": no parameter with the role guard has the value reject-lower or fencing"
	}
	return problem + ": its grants carry no token for storage to check"
}

// otherGuardHint returns a clause that suggests the first repair that sets the guard's flag, or "".
func (rs *resolver) otherGuardHint(flag string) string {
	for _, repair := range rs.config().Repairs() {
		if guard := repair.Params[flag]; guard != "" {
			return fmt.Sprintf("; try --%s %s", flag, guard)
		}
	}
	return ""
}
