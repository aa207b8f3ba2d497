package options

import (
	"fmt"
	"slices"

	"lockcheck/checker/config/configfile"
	"lockcheck/checker/report"
	"lockcheck/checker/report/phrase"
	"lockcheck/specs"
)

// Each argument of a lock call is read, known to be harmless, or a [Doubt]. Package configfile leaves
// out the harmless ones, and this file handles the rest.

// A passed is an argument, and the first lock that gets it.
type passed struct {
	*configfile.Argument
	lock lock
}

// argumentsOf returns each argument of some locks once.
func argumentsOf(locks []lock) (all []passed) {
	seen := map[**configfile.Argument]bool{}
	for _, l := range locks {
		for _, list := range [][]*configfile.Argument{l.Arguments, l.Acquisitions} {
			if len(list) > 0 && !seen[&list[0]] { // the locks of one variable share theirs
				seen[&list[0]] = true
				all = append(all, mapped(list, func(a *configfile.Argument) passed { return passed{a, l} })...)
			}
		}
	}
	return firsts(all, func(a passed) *configfile.Argument { return a.Argument })
}

func (a passed) candidate() candidate {
	return candidate{located: located{a.Setting, a.lock.in}, match: match{keys: 1}}
}

// rejectConstant refuses a constant in the place of a value that must differ between clients.
func (v *view) rejectConstant() error {
	for _, a := range argumentsOf(v.selectedLocks) {
		if a.Kind == configfile.ConstantArgument {
			return a.lock.call().errorf("%s has a constant %s, with which a second client acquires it at once; remove that option, or give each hold a random value",
				a.lock.name(), a.Key.Name)
		}
	}
	return nil
}

// optionsInCalls returns the arguments that set one of some options, unless named has them already.
func (r *reader) optionsInCalls(options []specs.Option, named []candidate) (all []candidate) {
	isNamed := keysOf(named)
	for _, a := range argumentsOf(r.locks) {
		i := slices.IndexFunc(options, func(o specs.Option) bool { return o.Name == a.Effect.Option })
		isIgnored := a.lock.in.ignored[a.Twin] || a.lock.in.ignored[a.Key]
		if i < 0 || isNamed[a.Twin] || isIgnored {
			continue
		}
		c := a.candidate()
		c.match = match{option: &options[i], name: a.Key.Name, unit: a.Effect.Unit, keys: 1, certain: true, byCall: true}
		all = append(all, c)
	}
	return all
}

func keysOf(settings []candidate) map[*configfile.Key]bool {
	return setOf(settings, func(c candidate) *configfile.Key { return c.Key })
}

// doubtArguments adds the doubts about the arguments of the selected locks.
func (v *view) doubtArguments() {
	isRead := keysOf(v.named) // a wrapper may have its own name for an option
	type class struct {
		kind    configfile.ArgumentKind
		feature *specs.Uncovered
	}
	doubts := map[class]int{} // many of one class must not displace another, which affects other checks
	for _, a := range argumentsOf(v.selectedLocks) {
		id := class{a.Kind, a.Effect.Doubt}
		if doubts[id] == maxValues {
			continue
		}
		before := len(v.Doubts)

		mayBeLease := a.lock.Lease == nil && a.lock.key == nil && a.lock.State != configfile.LeaseAbsent
		switch {
		case a.Kind == configfile.UnknownArgument && isRead[a.Twin]:
		case a.Kind == configfile.HiddenArgument, a.Kind == configfile.UnknownArgument && mayBeLease:
			v.doubtHidden(a, mayBeLease)
		case a.Kind == configfile.UnknownArgument:
			d := v.pinnable(a.candidate(), fmt.Sprintf("%s gets %s, which lockcheck does not know", a.lock.name(), a.Key.Name))
			v.offerToLeaveOut(&d, a.candidate(), a.lock.Holder)
			v.addDoubt(d)
		case a.Kind == configfile.MistypedLease:
			d := v.pinnable(a.candidate(), fmt.Sprintf("%s gets its lease as %s, which its library drops or misreads", a.lock.name(), typeNames[a.Type]))
			d.Remedy, d.isBug = "pass a plain number", true
			v.addDoubt(d)
		case a.Effect.Doubt != nil:
			v.doubtEffect(a)
		}
		doubts[id] += len(v.Doubts) - before
	}
}

var typeNames = map[specs.ValueType]string{specs.Digits: "a string", specs.Text: "a string", specs.Duration: "a duration"}

// doubtHidden handles arguments that the file does not show. With a flag for the lease, the user answers for them.
func (v *view) doubtHidden(a passed, mayBeLease bool) {
	l, at := a.lock, a.candidate()
	switch {
	case v.flagAnswersFor(l):
		v.addCaveat(report.CaveatAssumed, l.call().place()+": the result assumes that the arguments which lockcheck cannot read change nothing but the lease.")
	case !mayBeLease: // otherwise reportLocks asks for that flag
		d := v.pinnable(at, l.name()+" has arguments that lockcheck cannot see")
		d.Answer = "if they change nothing but the lease, give that with " + v.flagFor(l, l.option.Name)
		d.Remedy = "write them in the call"
		v.addDoubt(d)
	}
}

func (v *view) doubtEffect(a passed) {
	feature, at := a.Effect.Doubt, a.candidate()
	hasSameFlag := func(use configfile.UncoveredUse) bool {
		return use.IsOf(v.product) && use.Flag == feature.Flag && use.Holder == a.lock.Holder
	}
	if feature.Flag != "" && slices.ContainsFunc(at.in.Uncovered, hasSameFlag) { // that says more, as LinearBackoff does of RetryStrategy
		return
	}

	d := v.featureDoubt(at, feature, a.lock.Holder)
	if feature.Value != "" {
		flag := map[string]string{feature.Flag: feature.Value}
		d.Flags = v.flagsWith(flag)
		d.Answer, d.Remedy = "check that with "+phrase.Flags(flag), "remove it"
	}
	if d.Flags == nil || !sameFlags(d.Flags, v.Flags()) {
		v.addDoubt(d)
	}
}

// offerToLeaveOut answers a doubt about a place that no flag models. In code, that leaves out its function.
func (v *view) offerToLeaveOut(d *Doubt, at candidate, holder string) {
	shown := []candidate{at}
	hasOtherLock := !at.in.Code
	for _, p := range v.parts {
		if p.lock != nil && p.lock.in == at.in && p.lock.Holder == holder {
			shown = append(p.shown(), shown...)
		} else {
			hasOtherLock = hasOtherLock || p.lock != nil && p.hasLease()
		}
	}
	if hasOtherLock {
		d.leaveOut = v.exclusions(shown)
	}
	if d.leaveOut == nil {
		d.Answer = "to leave it out, give the settings as flags in place of --config"
	}
}
