package verify

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"time"

	"lockcheck/checker/internal/caveat"
	"lockcheck/model/murphi"
	"lockcheck/specs"
)

// Pause checks with the model's durations and one pause of at most d per hold.
func Pause(d time.Duration) Option {
	return func(r *Request) { r.Pause = d.String() }
}

// Delay checks with the model's durations and one message delayed by at most d.
func Delay(d time.Duration) Option {
	return func(r *Request) { r.Delay = d.String() }
}

// Fencing makes storage check the protocol's fencing tokens.
func Fencing() Option {
	return func(r *Request) { r.Fencing = true }
}

// singleFault is a request's Pause or Delay.
type singleFault struct{ kind, length string }

func (r *Request) singleFaults() (all []singleFault) {
	for _, f := range []singleFault{{"pause", r.Pause}, {"delay", r.Delay}} {
		if f.length != "" {
			all = append(all, f)
		}
	}
	return all
}

// boundFlag returns the flag of the duration that bounds a kind of fault, or ""
// if the model lacks either.
func (t *Target) boundFlag(kind string) string {
	for _, m := range margins {
		if m.fault == kind && slices.Contains(t.Peek().FaultKinds(), kind) {
			return t.FlagOf(m.role)
		}
	}
	return ""
}

// applySingleFaults adds the request's Pause and Delay to the faults and params.
func (p *Plan) applySingleFaults(faults *murphi.FaultSet, params map[string]string) error {
	if p.Request.Faults == "" && p.Request.singleFaults() != nil {
		*faults = murphi.FaultSet{Mode: murphi.FaultsListed}
	}
	durations := murphi.Durations(p.Model)
	for _, f := range p.Request.singleFaults() {
		flag := p.Target.boundFlag(f.kind)
		var err error
		switch i := slices.IndexFunc(durations, func(d murphi.DurationInfo) bool { return d.Flag == flag }); {
		case i < 0:
			err = fmt.Errorf("--%s: %s has no fault %[1]s with a duration max-%[1]s", f.kind, p.Target.Name)
		case p.Request.Params[flag] != "":
			err = fmt.Errorf("--%s sets --%s; give only one of them", f.kind, flag)
		case slices.Contains(faults.List, murphi.FaultBudget{Kind: f.kind}):
			err = fmt.Errorf("--%s contradicts --faults %[1]s=0", f.kind)
		default:
			_, err = parseValue(murphi.DurationSetting{DurationInfo: durations[i]}, f.kind, f.length)
		}
		if err != nil {
			return &RequestError{f.kind, f.length, err}
		}
		params[flag], *faults = f.length, p.withOne(*faults, f.kind)
	}
	return nil
}

// withOne returns a set in which a kind occurs once, unless the set has a number
// for it.
func (p *Plan) withOne(set murphi.FaultSet, kind string) murphi.FaultSet {
	list := slices.Clone(set.List)
	for _, k := range p.Model.FaultKinds() {
		defaults := p.Model.Head.DefaultFaults
		if set.Mode == murphi.FaultsAll || set.Mode == murphi.FaultsDefault && (defaults == nil || slices.Contains(defaults, k)) {
			list = append(list, murphi.FaultBudget{Kind: k, Max: murphi.Unbounded})
		}
	}
	if i := slices.IndexFunc(list, func(b murphi.FaultBudget) bool { return b.Kind == kind }); i < 0 {
		list = append(list, murphi.FaultBudget{Kind: kind, Max: 1})
	} else if list[i].Max < 1 {
		list[i].Max = 1
	}
	return murphi.FaultSet{Mode: murphi.FaultsListed, List: list}
}

// fencingGuards are the values of a guard that compare tokens, the usual one first.
var fencingGuards = []string{"reject-lower", "fencing", "token-sequence", "token-owner", "reject-lower-or-equal", "seal"}

// applyFencing replaces the request's Fencing by the parameter that it stands for.
func (p *Plan) applyFencing() error {
	req, flag := &p.Request, p.Target.FlagOf("guard")
	if req.Fencing = false; slices.Contains(fencingGuards, cmp.Or(req.Params[flag], p.variantParams()[flag], p.defaultOf(flag))) {
		return nil
	}
	refuse := func(why string) error { return &RequestError{Flag: "fencing", Err: errors.New("--fencing: " + why)} }
	if value, fixed := p.Target.entry().Fixed(flag); fixed || p.given(flag) {
		return refuse(fmt.Sprintf("%s is checked with --%s %s, which uses no token", p.Target.Name, flag, cmp.Or(req.Params[flag], value)))
	}
	for _, info := range murphi.Params(p.Model) {
		for _, guard := range fencingGuards {
			if info.Flag == flag && slices.Contains(info.Values, guard) {
				Param(flag, guard)(req)
				return nil
			}
		}
	}
	why := p.Target.Name + " has no fencing guard"
	leftOut, repairs := p.Model.Head.LeavesOut, p.declaredRepairs()
	if i := slices.IndexFunc(leftOut, func(line string) bool { return slices.Contains(caveat.Concerns(p.Model, line), "fencing") }); i >= 0 {
		why += "; it leaves out " + leftOut[i]
	} else if p.Target.Entry == nil {
		why += ": no parameter with the role guard has the value reject-lower or fencing"
	} else {
		why += ": its grants carry no token for storage to check"
	}
	if i := slices.IndexFunc(repairs, func(r specs.Repair) bool { return r.Params[flag] != "" }); i >= 0 {
		why += fmt.Sprintf("; try --%s %s", flag, repairs[i].Params[flag])
	}
	return refuse(why)
}
