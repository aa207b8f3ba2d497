package options

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"lockcheck/checker/config/configfile"
	"lockcheck/checker/report/phrase"
	"lockcheck/specs"
)

// Source code acquires a lock with one of the product's calls, and each such call is a lock of its
// own. This file finds them, and decides whose lease is checked. uncovered.go handles the others.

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

	leases      map[*configfile.Key]candidate // of the selected locks
	otherLeases map[*configfile.Key]bool      // those of them that the result is not about
	// unread holds the settings that were dropped, and that no alternative checks either.
	unread         map[*configfile.Key]bool
	noLeases       map[*configfile.Key]bool // see dropOtherLibraries
	possibleLeases []candidate              // see setAsidePossibleLeases
	namedLeases    []candidate              // the settings that give the lease, but not in a call

	defaultSettings []candidate            // for the locks that have no value of their own
	byJob           map[string][]candidate // see settingsOfJob
	problems        []string               // the leaseOf each selected lock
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
func (r *reader) foreignLocks(f *file) (all []lock) {
	isOwn := func(call *configfile.LockCall) bool { return call.Spec.IsOf(r.product) }
	own := slices.IndexFunc(f.Locks, isOwn)
	for _, call := range f.Locks {
		if own >= 0 && !isOwn(call) && call.BesideLock != f.Locks[own].BesideLock {
			all = append(all, lock{LockCall: call, in: f, ignored: f.ignored[call.Key]})
		}
	}
	return all
}

// takeValue gives a setting the value that its lock call has calculated or rounded, if any.
func (c *candidate) takeValue(lease *configfile.Setting) {
	if lease == nil || lease.Kind > configfile.Fallback || lease.Value == c.Value {
		return
	}
	s := *c.Setting
	s.Kind = lease.Kind
	s.Value = lease.Value
	s.Variable = ""
	s.Expression = lease.Expression
	c.Setting, c.calculated = &s, true
}

func (l lock) leaseCandidate() candidate {
	m := match{option: l.option, name: l.Argument.Name, unit: l.Argument.Unit, keys: 2, certain: true, byCall: true}
	if l.option.PerJob != nil {
		m.job = perJob
	}
	return candidate{located: located{l.Lease, l.in}, match: m}
}

// isUnpinned reports whether c is a lease that a gate's pins do not have yet. The gate must then
// check the same values as before, so such a lease takes the place of no other setting.
func (c candidate) isUnpinned() bool { return c.byCall && c.in.gated && !c.in.confirmed[c.Key] }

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
		kept[c.Key] = c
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
	unselected := map[*configfile.Key]bool{}
	for _, l := range v.locks {
		lease, hasLease := kept[l.key]
		isKept := hasLease || l.key == nil && !l.ignored && v.selection.keeps(l.call())
		lineExcludes := !isOnLine(l) && (v.lineSelectsLock || selectsLine && !hasLease)
		if !isKept || lineExcludes {
			v.unselectedLocks = append(v.unselectedLocks, l)
			unselected[l.key] = true
			continue
		}
		v.selectedLocks = append(v.selectedLocks, l)
		if hasLease {
			v.leases[l.key] = lease
		}
	}
	v.drop(func(c candidate) bool {
		if unselected[c.Key] {
			v.outside = append(v.outside, c)
		}
		return unselected[c.Key]
	})
}

// setsLease reports whether a setting gives the locks' lease a known length.
func (v *view) setsLease(c candidate) bool {
	return c.isValid() && c.meaning().flags[v.locks[0].option.Flag] != ""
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

// chooseLease keeps the leases that the result is about, and moves the others to v.otherLeases.
func (v *view) chooseLease() {
	if v.selectedLocks == nil {
		return
	}
	var leases []candidate // of the calls
	for _, c := range v.kept {
		if _, isLease := v.leases[c.Key]; isLease {
			leases = append(leases, c)
		} else if v.setsLease(c) {
			v.namedLeases = append(v.namedLeases, c)
		}
		if c.job == jobDefault || v.isDefaultLease(c) {
			v.defaultSettings = append(v.defaultSettings, c)
		}
	}

	v.defaultSettings = distinct(v.defaultSettings)

	isOther := v.otherLeaseTest(leases, distinct(v.namedLeases))
	v.otherLeases = map[*configfile.Key]bool{}
	for _, c := range leases {
		if isOther(c) {
			v.otherLeases[c.Key], v.unread[c.Key] = true, !c.isValid()
		}
	}
	v.drop(func(c candidate) bool { return v.otherLeases[c.Key] })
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
	first := v.selectedLocks[0]
	flag, _, _ := strings.Cut(v.given[first.Spec.DefaultOption], " ")
	return flag != "" && (first.hasDefaultOption() || Fold(flag) == Fold(v.defaultFlag(first)))
}

// otherLeaseTest returns a test for the leases that the result is not about. What it leaves is
// a conflict if it differs, and an error if it is computed.
func (v *view) otherLeaseTest(leases, named []candidate) func(candidate) bool {
	first := v.selectedLocks[0]
	// The user gives the default, so the question is about the locks that get it.
	if v.givesOnlyDefault() {
		return func(c candidate) bool { return !c.isValid() || v.setsLease(c) }
	}
	if first.hasDefaultOption() && slices.ContainsFunc(v.selectedLocks, v.usesDefault) {
		differs := func(c candidate) bool {
			return v.setsLease(c) && slices.ContainsFunc(v.defaultSettings, func(d candidate) bool { return v.setsLease(d) && clash(c, d) })
		}
		if slices.ContainsFunc(distinct(leases), differs) {
			return v.setsLease
		}
	}
	if v.isGiven(*first.option) {
		return func(candidate) bool { return false }
	}

	// A lease that only its call identifies never conflicts with one that has the option's name.
	hasNamedCall := slices.ContainsFunc(leases, func(c candidate) bool { return !c.byCall && c.isValid() })
	hasValue := slices.ContainsFunc(leases, v.setsLease)
	yields := func(c candidate) bool {
		yieldsToCall := hasNamedCall && (c.isUnpinned() || c.option.PerJob != nil)
		return c.byCall && (named != nil || yieldsToCall) || !c.isValid() && hasValue || v.differsFromDefault(c, named)
	}
	rest := slices.DeleteFunc(slices.Clone(leases), func(c candidate) bool { return yields(c) || !v.setsLease(c) })
	if named != nil || first.option.PerJob != nil || len(rest) == 0 { // each job needs a check of its own
		return yields
	}

	// The shortest lease is the first to expire under its holder.
	shortest := slices.MinFunc(distinct(rest), func(a, b candidate) int { return cmp.Compare(a.length(), b.length()) })
	return func(c candidate) bool { return yields(c) || c.isValid() && c.length() != shortest.length() }
}

// differsFromDefault reports whether a call has its own lease, and another file gives other locks a different one.
func (v *view) differsFromDefault(lease candidate, named []candidate) bool {
	if !v.setsLease(lease) || lease.option.PerJob != nil { // dropJobDefaults handles a job
		return false
	}
	return slices.ContainsFunc(named, func(d candidate) bool {
		differs := clash(lease, d) || !sameFlags(lease.meaning().implied, d.meaning().implied)
		return d.in != lease.in && differs
	})
}

// length returns the value of a valid duration, or 0 for a special value.
func (c candidate) length() time.Duration {
	length, _ := time.ParseDuration(c.duration())
	return length
}
