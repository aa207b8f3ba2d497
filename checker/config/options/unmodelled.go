package options

import (
	"fmt"
	"slices"
	"strings"

	"lockcheck/checker/config/configfile"
	"lockcheck/checker/report"
	"lockcheck/checker/report/phrase"
	"lockcheck/specs"
)

// Of source code, only the settings are read. This file says so. It also refuses a call that is surely
// not the modelled lock, and finds the doubts about calls and features that the model does not cover.

// noteUncheckedCode adds the caveat that every result about source code has.
func (r *reader) noteUncheckedCode() {
	var names []string
	for _, f := range r.files {
		if f.Code {
			names = appendNew(names, f.name)
		}
	}
	if names == nil {
		return
	}
	clause := "you use the lock correctly: only the listed settings were read from " + phrase.And(names) + ", and the code is not checked"
	r.Caveats = append(r.Caveats, specs.Caveat{Kind: string(report.CaveatCode), Text: "This assumes that " + clause + ".", Brief: clause})
}

// rejectOtherLocks refuses a call that is surely not the modelled lock. No flag can change that, so
// its errors name none, and it has to precede those that do.
func (v *view) rejectOtherLocks() error {
	for _, l := range v.selectedLocks {
		if l.Misuse == configfile.IgnoredOptions {
			return l.call().errorf("%s, so it is not the modelled lock; write them as in %s", l.ignoredOptions(), l.Client.Example)
		}
	}
	return v.rejectConstant()
}

// ignoredOptions returns the clause about a lock whose client does not accept its options.
func (l lock) ignoredOptions() string {
	text := l.name() + " has options that " + l.Client.Library + " does not accept"
	if l.Client.Since != "" {
		text += " since version " + l.Client.Since
	}
	return text
}

// doubtCalls adds the doubts about what the selected calls mean. A flag for the lease settles them.
func (v *view) doubtCalls() {
	for _, l := range v.selectedLocks {
		if len(v.Doubts) > maxValues || v.isGiven(*l.option) {
			return
		}
		if l.Misuse == configfile.MaybeIgnoredOptions {
			d := v.pinnable(l.call(), l.ignoredOptions())
			d.Answer = "if your client does, give the lease with " + v.flagFor(l, l.option.Name)
			d.Remedy = "write them as in " + l.Client.Example
			v.addDoubt(d)
		}
		if l.Ambiguous && !v.unread[l.Key] {
			v.doubtReading(l)
		}
		for _, renewal := range l.Renewals[:min(len(l.Renewals), maxChoices)] {
			v.doubtRenewal(l, lock{LockCall: renewal, in: l.in, option: l.option})
		}
	}
}

func (v *view) doubtReading(l lock) {
	other := l.Spec.OtherReading
	effect, affects := "never expires", specs.Expiry
	if other.Missing == specs.LibraryDefault {
		effect, affects = "gets the lease of "+l.Spec.DefaultOption, ""
	}
	d := v.pinnable(l.call(), fmt.Sprintf("%s %s if %s", l.name(), effect, other.If))
	d.Answer = "if not, give its lease with " + v.flagFor(l, l.option.Name)
	d.Affects, d.Remedy = affects, other.Remedy
	if other.Missing == specs.LibraryDefault {
		d.Flags = v.flagsWithout(l.option)
		d.Answer = "if so, give that with --" + l.Spec.DefaultOption + ", and " + d.Answer
	}
	v.addDoubt(d)
}

// doubtRenewal handles a renewal with a lease of its own. A shorter one can expire under the holder, and a
// longer one delays the takeover.
func (v *view) doubtRenewal(l, renewal lock) {
	lease := renewal.leaseCandidate()
	d := v.pinnable(renewal.call(), renewal.Key.Name+" gives "+l.name()+" another lease")
	d.Answer = "check that lease with " + v.flagFor(l, l.option.Name)
	switch {
	case renewal.Adds:
		d.Affects = specs.TakeoverTime
		d.Answer = "give the longest that it can have with " + v.flagFor(l, l.option.Name)
	case v.setsLease(lease):
		d.Flags = v.flagsWith(l.option, lease)
		d.Answer += " " + lease.duration()
	}
	if d.Flags == nil || !sameFlags(d.Flags, v.Flags()) {
		v.addDoubt(d)
	}
}

// doubtUnmodelled adds what the files show beyond the model.
func (v *view) doubtUnmodelled() {
	for _, l := range v.selectedLocks {
		if l.ExpiredAt > 0 && len(v.Doubts) < maxValues {
			d := v.pinnable(l.call(), l.name()+" "+v.problem(l))
			d.Affects, d.Remedy, d.isBug = specs.Expiry, oneCommandRemedy, true
			v.addDoubt(d)
		}
	}

	doubts := map[*specs.Uncovered]int{}
	for _, f := range v.files {
		isUnselected := v.unselectedHolders(f)
		for _, use := range slices.Concat(f.Uncovered, v.uncoveredKeys(f)) {
			if use.IsOf(v.product) && !isUnselected[use.Holder] && doubts[use.Uncovered] < maxValues {
				before := len(v.Doubts)
				v.addDoubt(v.featureDoubt(candidate{located: located{&use.Setting, f}}, use.Uncovered, use.Holder))
				doubts[use.Uncovered] += len(v.Doubts) - before
			}
		}
	}
}

// uncoveredKeys returns the keys of a configuration file that name a feature beyond the model. Other software
// has such names too, so a key counts only in the place of a checked option, as lock.retryInterval
// does beside lock.lockTimeout.
func (v *view) uncoveredKeys(f *file) (uses []configfile.UncoveredUse) {
	if f.Code {
		return nil
	}
	features := map[string]*specs.Uncovered{} // by the key that each would have
	for _, c := range v.kept {
		prefix, endsInName := strings.CutSuffix(Fold(c.Key.String()), Fold(c.option.Name))
		for _, feature := range specs.AllUncovered() {
			if !endsInName || !feature.IsOf(v.product) {
				continue
			}
			for _, name := range feature.Names {
				features[prefix+Fold(name)] = feature
			}
		}
	}
	if len(features) == 0 {
		return nil
	}

	for _, s := range f.Settings {
		feature := features[Fold(s.Key.String())]
		if feature == nil {
			continue
		}
		isDefault := slices.Contains(feature.Defaults, s.Value) || configfile.IsNumberAmong(s.Value, feature.Defaults)
		if !isDefault {
			uses = append(uses, configfile.UncoveredUse{Uncovered: feature, Setting: s})
		}
	}
	return uses
}

// unselectedHolders returns the functions of a file that have locks, none of which is selected.
func (v *view) unselectedHolders(f *file) map[string]bool {
	holders := map[string]bool{}
	for _, l := range v.unselectedLocks {
		if l.in == f && l.Holder != "" {
			holders[l.Holder] = true
		}
	}
	for _, l := range v.selectedLocks {
		if l.in == f {
			delete(holders, l.Holder)
		}
	}
	return holders
}

func (v *view) featureDoubt(at candidate, feature *specs.Uncovered, holder string) Doubt {
	d := v.pinnable(at, at.Key.Name+" "+feature.Does)
	d.Affects, d.Feature, d.Remedy = feature.Affects, feature, feature.Advice
	switch {
	case feature.Value != "":
		d.Answer = "add --" + feature.Flag + " " + feature.Value
	case feature.Flag != "":
		d.Answer = "give yours with --" + feature.Flag
	default:
		d.Answer = v.leavingOut(at, holder)
	}
	return d
}

// selectingBeside returns the files that select a lock outside the function of a feature, or nil.
func (v *view) selectingBeside(feature candidate, holder string) []string {
	locks := slices.DeleteFunc(slices.Clone(v.selectedLocks), func(l lock) bool { return l.in != feature.in })
	i := slices.IndexFunc(locks, func(l lock) bool { return l.Holder != holder && v.standsAlone(l) })
	if i < 0 || !slices.ContainsFunc(locks, func(l lock) bool { return l.Holder == holder }) {
		return nil
	}
	if text := v.selectorFor(locks[i].call(), append(v.rivalsOf(locks[i]), feature), false); text != "" {
		return v.arguments(map[*file][]string{feature.in: {text}})
	}
	return nil
}
