package verify

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"time"

	"lockcheck/checker/verify/internal/caveat"
	"lockcheck/checker/verify/internal/subject"
	"lockcheck/model/murphi"
	"lockcheck/model/murphi/syntax"
)

// Pause checks with the model's durations and one pause of at most d per hold.
func Pause(d time.Duration) Option {
	return func(r *Request) { r.Pause = d.String() }
}

// Delay checks with the model's durations and one message delayed by at most d.
func Delay(d time.Duration) Option {
	return func(r *Request) { r.Delay = d.String() }
}

// ClockJump checks with the model's durations and one clock jump of at most d.
func ClockJump(d time.Duration) Option {
	return func(r *Request) { r.ClockJump = d.String() }
}

// Fencing makes storage check the protocol's fencing tokens.
func Fencing() Option {
	return func(r *Request) { r.Fencing = true }
}

// applySingleFaults adds the request's Pause, Delay and ClockJump to the faults and params: --pause 20s stands
// for one pause, and --max-pause 20s. They replace the default faults, but add to listed ones.
func (p *Plan) applySingleFaults(faults *murphi.FaultSet, params map[string]string) error {
	singles := subject.SingleFaults(&p.Request)
	if p.Request.Faults == "" && singles != nil {
		*faults = murphi.FaultSet{Mode: murphi.FaultsListed}
	}

	for _, single := range singles {
		if err := p.validateSingleFault(single.Kind, single.Length, *faults); err != nil {
			return &RequestError{single.Kind, single.Length, err}
		}
		for _, flag := range subject.SizeFlags(p.Model, single.Kind) {
			params[flag] = single.Length
		}
		*faults = subject.WithOne(p.Model, *faults, single.Kind)
	}
	return nil
}

// validateSingleFault checks a flag such as --pause against the model and the rest of the request.
func (p *Plan) validateSingleFault(kind, length string, faults murphi.FaultSet) error {
	flags := subject.SizeFlags(p.Model, kind)
	durations := murphi.Durations(p.Model)
	declared := slices.IndexFunc(durations, func(d murphi.DurationInfo) bool { return slices.Contains(flags, d.Flag) })
	if declared < 0 && !p.ignoresClocks(kind) {
		return p.missingBound(kind, length)
	}
	for _, flag := range flags {
		if p.Request.Params[flag] != "" {
			return fmt.Errorf("--%s sets --%s; give only one of them", kind, flag)
		}
	}
	if slices.Contains(faults.List, murphi.FaultBudget{Kind: kind, Max: 0}) {
		return fmt.Errorf("--%s contradicts --faults %[1]s=0", kind)
	}

	bound := murphi.DurationInfo{Dimension: murphi.TimeSpan, Ann: new(syntax.DurationAnn)}
	if declared >= 0 {
		bound = durations[declared]
	}
	bound.Flag = kind // so that an error names the flag that the user gave
	_, err := bound.Parse(length)
	return err
}

// ignoresClocks reports whether a fault is a clock jump, and needs no bound because the lock's expiry
// is immune to it.
func (p *Plan) ignoresClocks(kind string) bool {
	return kind == subject.ClockJump && p.Target.Exempts(kind)
}

// fenced is [Plan.Fenced] for a plan that has no Settings yet. It reports whether the requested
// guard, or else the default, compares tokens.
func (p *Plan) fenced() bool {
	flag := p.Target.FlagOf("guard")
	guard := cmp.Or(p.Request.Params[flag], p.variantParams()[flag], p.config().DefaultOf(flag))
	return p.config().Fenced(map[string]string{flag: guard})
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

// applyFencing replaces the request's Fencing by the parameter that it stands for, such as
// --guard reject-lower. It never overrides a guard that the user or the library entry has chosen.
func (p *Plan) applyFencing() error {
	req := &p.Request
	req.Fencing, req.NoFencing = false, false
	if p.fenced() {
		return nil
	}

	refuse := func(why string) error { return &RequestError{Flag: "fencing", Err: errors.New("--fencing: " + why)} }
	flag := p.Target.FlagOf("guard")
	fixedGuard, isFixed := p.Target.entry().Fixed(flag)
	if isFixed || p.config().Given(flag) {
		chosen := cmp.Or(req.Params[flag], fixedGuard)
		return refuse(fmt.Sprintf("%s is checked with --%s %s, which uses no token", p.Target.Name, flag, chosen))
	}

	guard := p.config().TokenGuard()
	if guard == "" {
		return refuse(p.whyNoFencing() + p.otherGuardHint(flag))
	}
	Param(flag, guard)(req)
	req.GuardByFencing = true
	return nil
}

// whyNoFencing says why the model has no guard that checks a token.
func (p *Plan) whyNoFencing() string {
	problem := p.Target.Name + " has no fencing guard"
	for _, omission := range p.Model.Head.LeavesOut {
		if slices.Contains(caveat.Concerns(p.Model, omission), "fencing") {
			return problem + "; it leaves out " + omission
		}
	}
	if p.Target.Entry == nil {
		return problem + ": no parameter with the role guard has the value reject-lower or fencing"
	}
	return problem + ": its grants carry no token for storage to check"
}

// otherGuardHint returns a clause that suggests the first repair that sets the guard's flag, or "".
func (p *Plan) otherGuardHint(flag string) string {
	for _, repair := range p.config().Repairs() {
		if guard := repair.Params[flag]; guard != "" {
			return fmt.Sprintf("; try --%s %s", flag, guard)
		}
	}
	return ""
}
