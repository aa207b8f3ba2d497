package verify

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"time"

	"lockcheck/checker/internal/advice/caveat"
	"lockcheck/checker/internal/advice/subject"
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

// applySingleFaults adds the request's Pause and Delay to the faults and params.
func (p *Plan) applySingleFaults(faults *murphi.FaultSet, params map[string]string) error {
	if p.Request.Faults == "" && subject.SingleFaults(&p.Request) != nil {
		*faults = murphi.FaultSet{Mode: murphi.FaultsListed}
	}
	durations := murphi.Durations(p.Model)
	for _, f := range subject.SingleFaults(&p.Request) {
		flag := subject.BoundFlag(p.Model, f.Kind)
		var err error
		switch i := slices.IndexFunc(durations, func(d murphi.DurationInfo) bool { return d.Flag == flag }); {
		case i < 0:
			err = p.missingBound(f.Kind, f.Length)
		case p.Request.Params[flag] != "":
			err = fmt.Errorf("--%s sets --%s; give only one of them", f.Kind, flag)
		case slices.Contains(faults.List, murphi.FaultBudget{Kind: f.Kind}):
			err = fmt.Errorf("--%s contradicts --faults %[1]s=0", f.Kind)
		default:
			durations[i].Flag = f.Kind // for the error
			_, err = durations[i].Parse(f.Length)
		}
		if err != nil {
			return &RequestError{f.Kind, f.Length, err}
		}
		params[flag], *faults = f.Length, subject.WithOne(p.Model, *faults, f.Kind)
	}
	return nil
}

// fenced reports whether the requested guard, or else the default, compares tokens.
func (p *Plan) fenced() bool {
	flag := p.Target.FlagOf("guard")
	return p.config().Fenced(map[string]string{flag: cmp.Or(p.Request.Params[flag], p.variantParams()[flag], p.config().DefaultOf(flag))})
}

// Fenced reports whether the plan's storage checks fencing tokens.
func (p *Plan) Fenced() bool { return p.config().Fenced(p.Settings.Params) }

// removeFencing switches off the guard in a protocol's default parameters.
func (p *Plan) removeFencing(defaults map[string]string) error {
	flag := p.Target.FlagOf("guard")
	if !p.config().Offers(flag, "none") {
		return &RequestError{Flag: "fencing", Err: fmt.Errorf("--fencing=false: %s has no --%s none; choose a guard with that flag", p.Target.Name, flag)}
	}
	defaults[flag] = "none"
	return nil
}

// applyFencing replaces the request's Fencing by the parameter that it stands for.
func (p *Plan) applyFencing() error {
	req, flag := &p.Request, p.Target.FlagOf("guard")
	req.Fencing, req.NoFencing = false, false
	if p.fenced() {
		return nil
	}
	refuse := func(why string) error { return &RequestError{Flag: "fencing", Err: errors.New("--fencing: " + why)} }
	if value, fixed := p.Target.entry().Fixed(flag); fixed || p.config().Given(flag) {
		return refuse(fmt.Sprintf("%s is checked with --%s %s, which uses no token", p.Target.Name, flag, cmp.Or(req.Params[flag], value)))
	}
	if guard := p.config().TokenGuard(); guard != "" {
		Param(flag, guard)(req)
		return nil
	}
	why := p.Target.Name + " has no fencing guard"
	leftOut, repairs := p.Model.Head.LeavesOut, p.config().Repairs()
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
