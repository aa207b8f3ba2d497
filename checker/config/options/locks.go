package options

import (
	"slices"
	"strings"

	"lockcheck/checker/config/configfile"
	"lockcheck/checker/report/phrase"
	"lockcheck/specs"
)

// Source code acquires a lock with one of the product's calls, and each such call is a lock of its
// own. This file finds them and their leases. unknown.go handles those whose lease is unknown.

// A lock is one of the product's calls in a file.
type lock struct {
	*configfile.LockCall
	in     *file
	option *specs.Option // that its lease sets; nil for the lock of another product
	// key is that of its lease among the reader's options, or nil.
	key *configfile.Key
	// ignored says that a pin keeps its lease out of the check.
	ignored bool
}

// A lockView is the part of a [view] that is about the product's calls.
type lockView struct {
	selectedLocks, unselectedLocks []lock
	lineSelectsLock                bool

	leases   map[*configfile.Key]candidate // of the selected locks; the first, if one has several values
	unread   map[*configfile.Key]bool      // the settings and calls that no check has
	noLeases map[*configfile.Key]bool      // see dropOtherLibraries
}

// call returns the lock's place, in the form that errors and selectors need.
func (l lock) call() candidate {
	return candidate{located: located{&l.Setting, l.in}, match: match{keys: 1}}
}

// name returns the words for the lock in a message.
func (l lock) name() string {
	switch {
	case l.Job != "":
		return "the job " + phrase.Quote(l.Job)
	case l.Holder != "":
		return "the lock in " + phrase.Quote(l.Holder)
	}
	return "this lock"
}

// keyOfLease returns the key of the lock whose lease c is, or "".
func (r *reader) keyOfLease(c candidate) string {
	if i := slices.IndexFunc(r.locks, func(l lock) bool { return l.key == c.Key }); i >= 0 {
		return r.locks[i].LockKey
	}
	return ""
}

func (l lock) neverExpires() bool {
	return l.State == configfile.LeaseAbsent && l.Spec.Missing == specs.NeverExpires
}

// mayNeverExpire reports whether the lock never expires, unless it goes through a wrapper that sets a lease.
func (l lock) mayNeverExpire() bool {
	return l.State == configfile.LeaseUnsure && l.Spec.Missing == specs.NeverExpires
}

// ignoresLease reports whether the library drops the lease that the call gives it.
func (l lock) ignoresLease() bool { return l.Spec.IgnoresLease && l.Lease != nil }

// hasDefaultOption reports whether the default lease is an option of its own, as Redisson's watchdog is.
func (l lock) hasDefaultOption() bool {
	return l.Spec.DefaultOption != "" && l.Spec.DefaultOption != l.option.Name
}

// findLocks fills in the product's calls. It adds each lease that find has not recognized by its name.
func (r *reader) findLocks() error {
	byKey, byCreation := map[*configfile.Key]int{}, map[*configfile.Creation]int{} // indexes of r.named
	for i, c := range r.named {
		byKey[c.Key], byCreation[c.Creation] = i, i
	}
	for _, f := range r.files {
		for _, call := range f.Locks {
			i := slices.IndexFunc(r.wanted, func(o specs.Option) bool { return o.Name == call.Argument.Option })
			if !call.Spec.IsOf(r.product) || i < 0 {
				continue
			}

			l := lock{LockCall: call, in: f, option: &r.wanted[i]}
			twin, isNamed := byKey[call.Twin]
			if call.State == configfile.LeaseUnsure && call.Twin == nil && call.Creation != nil {
				twin, isNamed = byCreation[call.Creation] // a wrapper may have another name for the lease
			}
			switch {
			case isNamed && r.named[twin].option.Flag == l.option.Flag:
				l.key = r.named[twin].Key
				r.named[twin].takeValue(call.Lease)
			case call.Lease == nil:
				l.ignored = f.ignored[call.Key]
			case f.ignored[call.Twin] || f.ignored[call.Lease.Key]:
				l.ignored = true
			case len(r.named) == maxCandidates:
				return l.call().errorf("the options are set more than %d times", maxCandidates)
			default:
				l.key = call.Lease.Key
				r.named = append(r.named, l.leaseCandidate())
			}
			r.locks = append(r.locks, l)
		}
	}
	return nil
}

// foreignLocks returns a SET NX beside the product's calls, or the other lock calls beside its SET NX.
func (r *reader) foreignLocks(f *file) []lock {
	isOwn := func(call *configfile.LockCall) bool { return call.Spec.IsOf(r.product) }
	own := slices.IndexFunc(f.Locks, isOwn)
	others := filter(f.Locks, func(call *configfile.LockCall) bool {
		return own >= 0 && !isOwn(call) && call.BesideLock != f.Locks[own].BesideLock
	})
	return mapped(others, func(call *configfile.LockCall) lock { return lock{LockCall: call, in: f, ignored: f.ignored[call.Key]} })
}

// takeValue gives a setting the value that its lock call has calculated or rounded, if any.
func (c *candidate) takeValue(lease *configfile.Setting) {
	if lease == nil || lease.Kind > configfile.Fallback || lease.Value == c.Value {
		return
	}
	*c = c.withValue(lease.Kind, lease.Value)
	c.Variable, c.Expression, c.calculated = "", lease.Expression, true
}

func (l lock) leaseCandidate() candidate {
	m := match{option: l.option, name: l.Argument.Name, unit: l.Argument.Unit, keys: 2, certain: true, byCall: true}
	if l.option.PerJob != nil {
		m.job = perJob
	}
	return candidate{located: located{l.Lease, l.in}, match: m}
}

// isChosen reports whether the user has selected this very setting.
func (v *view) isChosen(c candidate) bool {
	return v.selection.hasLine(c) || v.selection.pointsAtKey(c)
}

// selectLocks fills in the locks that the selectors and pins leave, with their leases.
func (v *view) selectLocks() {
	v.leases, v.unread = map[*configfile.Key]candidate{}, map[*configfile.Key]bool{}
	v.noLeases = map[*configfile.Key]bool{}
	if v.locks == nil {
		return
	}
	kept := map[*configfile.Key]candidate{}
	for _, c := range v.kept {
		if _, isRepeated := kept[c.Key]; !isRepeated || !c.isValid() {
			kept[c.Key] = c
		}
	}

	// A line selects one lock. If it is that of a constant, the lock is the one that uses it.
	hasSelectedLine := func(key *configfile.Key) bool {
		c, isKept := kept[key]
		return isKept && v.selection.hasLine(c)
	}
	isOnLine := func(l lock) bool {
		lease, hasLease := kept[l.key]
		usesSelectedConstant := hasLease && slices.ContainsFunc(lease.uses(), hasSelectedLine)
		return v.selection.hasLine(l.call()) || hasSelectedLine(l.key) || usesSelectedConstant
	}
	v.lineSelectsLock = slices.ContainsFunc(v.locks, isOnLine)
	selectsLine := v.lineSelectsLock || slices.ContainsFunc(v.kept, v.selection.hasLine)
	selectsOtherLease := slices.ContainsFunc(v.kept, func(c candidate) bool { return v.selection.hasLine(c) && v.setsLease(c) })
	unselected := map[*configfile.Key]bool{}
	for _, l := range v.locks {
		lease, hasLease := kept[l.key]
		isKept := hasLease || l.key == nil && !l.ignored && v.selection.keeps(l.call())
		lineExcludes := !isOnLine(l) && (v.lineSelectsLock || selectsOtherLease || selectsLine && !hasLease)
		if !isKept || lineExcludes || v.selection.excludes(l.call().located) {
			v.unselectedLocks = append(v.unselectedLocks, l)
			unselected[l.key] = true
			continue
		}
		v.selectedLocks = append(v.selectedLocks, l)
		if hasLease {
			v.leases[l.key] = lease
		}
	}
	v.leaveOut(func(c candidate) bool { return unselected[c.Key] })
}

// setsLease reports whether a setting gives the locks' lease a known length.
func (v *view) setsLease(c candidate) bool {
	return c.isValid() && c.meaning().flags[v.main.Flag] != ""
}

// usesDefault reports whether a lock surely gets the default lease, as Redisson's does with a leaseTime of -1.
func (v *view) usesDefault(l lock) bool {
	if lease, hasLease := v.leases[l.key]; hasLease {
		return lease.isValid() && !v.setsLease(lease)
	}
	return l.ignoresLease() || l.State == configfile.LeaseAbsent && !l.neverExpires()
}

// dropMissingLeases drops an argument which says that its lock has no lease, such as timeout=None,
// and one that the library ignores. A pin of the latter still says that its lock is checked.
func (v *view) dropMissingLeases() {
	missing := map[*configfile.Key]bool{}
	for _, l := range v.selectedLocks {
		saysNone := l.Lease == nil && l.key != nil && l.key == l.Twin
		if saysNone || l.ignoresLease() {
			missing[l.key], v.unread[l.key] = true, saysNone
			delete(v.leases, l.key)
		}
	}
	v.drop(func(c candidate) bool { return missing[c.Key] })
}

// defaultFlag returns the name under which a flag gives only the default lease, or "".
func (v *view) defaultFlag(l lock) string {
	for _, name := range l.option.Names() {
		if roleOf(*l.option, key{words: splitWords(name)}) == jobDefault {
			return name
		}
	}
	return l.Spec.DefaultOption
}

// givesOnlyDefault reports whether a flag gives the lease of the locks on the default, and leaves the others theirs.
func (v *view) givesOnlyDefault() bool {
	if v.selectedLocks == nil {
		return false
	}
	first := v.selectedLocks[0]
	flag, _, _ := strings.Cut(v.given[first.Spec.DefaultOption], " ")
	return flag != "" && (first.hasDefaultOption() || Fold(flag) == Fold(v.defaultFlag(first)))
}
