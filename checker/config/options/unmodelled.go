package options

import (
	"fmt"
	"slices"
	"strings"

	"lockcheck/checker/config/configfile"
	"lockcheck/specs"
)

// Of source code, only the settings are read. This file refuses a call that is surely not the
// modelled lock, and finds the doubts about calls and features that the model does not cover.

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
		if len(v.Doubts) > maxValues || v.flagAnswersFor(l) {
			continue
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
		for _, renewal := range atMost(maxChoices, l.Renewals) {
			v.doubtRenewal(l, lock{LockCall: renewal, in: l.in, option: l.option})
		}
	}
}

func (v *view) doubtReading(l lock) {
	other := l.Spec.OtherReading
	effect, affects := "never expires", specs.Expiry
	var flags map[string]string
	if other.Missing == specs.LibraryDefault {
		effect, affects = "gets the lease of "+l.Spec.DefaultOption, ""
		if isKnown := len(v.defaultLeases) == 0 || len(v.defaultLeases) == 1 && v.defaultLeases[0].isValid(); isKnown {
			flags = v.flagsWithLease(l, v.defaultLeases...)
		}
	}
	d := v.pinnable(l.call(), fmt.Sprintf("%s %s if %s", l.name(), effect, other.If))
	d.Answer = "if not, give its lease with " + v.flagFor(l, l.option.Name)
	d.Affects, d.Remedy, d.Flags = affects, other.Remedy, flags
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
		d.Flags = v.flagsWithLease(l, lease)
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
		hasSelected, hasUnselected := holdersIn(f, v.selectedLocks), holdersIn(f, v.unselectedLocks)
		for _, use := range slices.Concat(f.Uncovered, v.uncoveredKeys(f)) {
			isLeftOut := hasUnselected[use.Holder] && !hasSelected[use.Holder] || v.selection.excludes(located{&use.Setting, f})
			if use.IsOf(v.product) && !isLeftOut && doubts[use.Uncovered] < maxValues {
				before := len(v.Doubts)
				v.addDoubt(v.featureDoubt(candidate{located: located{&use.Setting, f}}, use.Uncovered, use.Holder))
				doubts[use.Uncovered] += len(v.Doubts) - before
			}
		}
	}
}

// uncoveredKeys returns the keys of a configuration file that name a feature beyond the model. Other software
// has most such names too, so they count only in the place of a checked option, as lock.retryInterval
// does beside lock.lockTimeout.
func (v *view) uncoveredKeys(f *file) (uses []configfile.UncoveredUse) {
	prefixes := map[string]bool{}
	for _, c := range v.kept {
		if prefix, endsInName := strings.CutSuffix(Fold(c.Key.String()), Fold(c.option.Name)); endsInName {
			prefixes[prefix] = true
		}
	}
	for _, feature := range specs.AllUncovered() {
		for i := 0; i < len(f.Settings) && !f.Code && feature.IsOf(v.product); i++ {
			s := &f.Settings[i]
			hasName := func(name string) bool {
				prefix, endsInName := strings.CutSuffix(Fold(s.Key.String()), Fold(name))
				return endsInName && (prefixes[prefix] || feature.OfServer && s.Kind < configfile.Collection)
			}
			isDefault := slices.Contains(feature.Defaults, strings.ToLower(s.Value)) || configfile.IsNumberAmong(s.Value, feature.Defaults)
			if !isDefault && slices.ContainsFunc(feature.Names, hasName) {
				uses = append(uses, configfile.UncoveredUse{Uncovered: feature, Setting: *s})
			}
		}
	}
	return uses
}

// holdersIn returns the functions of a file that have some locks.
func holdersIn(f *file, locks []lock) map[string]bool {
	return setOf(filter(locks, func(l lock) bool { return l.in == f && l.Holder != "" }), func(l lock) string { return l.Holder })
}

func (v *view) featureDoubt(at candidate, feature *specs.Uncovered, holder string) Doubt {
	d := v.pinnable(at, at.featureName(feature)+" "+feature.Does)
	d.Affects, d.Feature, d.Remedy = feature.Affects, feature, feature.Advice
	switch {
	case feature.Value != "":
		d.Answer = "add --" + feature.Flag + " " + feature.Value
	case feature.Flag != "":
		d.Answer = "give yours with --" + feature.Flag
	default:
		v.offerToLeaveOut(&d, at, holder)
	}
	return d
}

// featureName returns the name of a feature as the file writes it, unless that may hold a secret.
func (c candidate) featureName(feature *specs.Uncovered) string {
	if c.Key.IsCut() && feature.Names != nil {
		return feature.Names[0]
	}
	return c.Key.Name
}
