package options

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"lockcheck/checker/config/configfile"
	"lockcheck/checker/report"
	"lockcheck/checker/report/phrase"
	"lockcheck/specs"
)

// This file makes a [Doubt] of each part whose values are unknown. It refuses files in which no lock has a
// lease to check.

const (
	neverExpiresRemedy = "check row-lease --expiry never"
	oneCommandRemedy   = "set both in one command"
)

// problemOf returns why a setting has no value to check, or nil.
func (v *view) problemOf(c candidate) *report.SourceError {
	o := *c.option
	needsValue := !o.Loop && (o.Flag != "" || o.Values != nil) && (isSetting(o) || o.Values["true"] == nil)
	switch {
	case c.isValid() || !c.isExact() && !needsValue || v.isReplaced(c):
		return nil
	case c.Kind == configfile.Placeholder:
		return c.refuse(c.option, "%s is an unresolved placeholder; resolve it", c.keyName())
	case c.Kind == configfile.Computed && c.definition.Setting != nil:
		return c.refuse(c.option, "%s gets a value from %s that lockcheck cannot compute; set it in one place", c.keyName(), c.definition.place())
	case c.Kind == configfile.Computed:
		return c.refuse(c.option, "%s is computed, not a plain literal; write a literal", c.keyName())
	}

	m := c.meaning()
	switch {
	case isRequired(o): // it may be turned on elsewhere
		return c.refuse(c.option, "%s: %w; turn it on", c.keyName(), m.err)
	case errors.Is(m.err, errNoUnit) && isNumber(m.value):
		return c.refuse(c.option, "%s is a number whose unit only your program knows; write a unit if it accepts one", c.keyName())
	}
	return c.refuse(c.option, "%s: %w; correct it", c.keyName(), m.err)
}

// isKnown reports whether the files and flags give a part all that a check needs.
func (p *part) isKnown() bool {
	v, l := p.view, p.lock
	switch {
	case p.problem != nil:
		return false
	case l == nil || v.flagAnswersFor(*l):
		return true
	case v.usesDefault(*l):
		return len(v.defaultLeases) == 0 && l.Spec.Missing == specs.LibraryDefault || slices.ContainsFunc(v.defaultLeases, candidate.isValid)
	}
	_, hasLease := v.leases[l.key]
	return hasLease
}

// hasLease reports whether a known part has a lease of its own, or surely the default.
func (p *part) hasLease() bool {
	v := p.view
	setsMain := func(c candidate) bool {
		return subjectOf(c) == cmp.Or(v.main.Flag, v.main.Name) && !v.asksForDefault(c)
	}
	return p.isKnown() && (v.isGiven(v.main) || slices.ContainsFunc(p.settings, setsMain) || p.lock != nil && v.usesFixedDefault(*p.lock))
}

// handleUnknownParts adds a doubt for each part that is not known, or refuses the files if no other has a lease.
func (v *view) handleUnknownParts() error {
	var unknown []*part
	hasLease := false
	for _, w := range v.views {
		for _, p := range w.parts {
			for _, c := range slices.Backward(distinct(p.settings)) {
				p.problem = cmp.Or(w.problemOf(c), p.problem)
			}
			hasLease = hasLease || p.hasLease()
		}
		checked := slices.Concat(w.lockParts(), filter(w.parts, (*part).isShared))
		unknown = append(unknown, filter(checked, func(p *part) bool { return !p.isKnown() })...)
	}

	if i := slices.IndexFunc(unknown, func(p *part) bool { return p.problem != nil }); i >= 0 && !hasLease {
		return v.refusePart(unknown[i], unknown)
	}
	if err := v.requireLease(); !hasLease && err != nil {
		return err
	}
	for _, p := range atMost(maxValues, filter(unknown, func(p *part) bool { return p.lock == nil })) {
		v.doubtProblem(p)
	}
	calls := atMost(maxCandidates, filter(unknown, func(p *part) bool { return p.lock != nil }))
	for i, alike := range groupBy(calls, func(p *part) string { return p.view.problem(*p.lock) }) {
		if i == maxValues {
			return alike[0].first().errorf("the options have more than %d different values", maxValues)
		}
		alike[0].view.doubtCallsAlike(alike)
	}
	return nil
}

// refusePart returns the problem of one of the unknown parts, with the flags for all their values, so that
// a file with three placeholders does not take three attempts.
func (v *view) refusePart(p *part, unknown []*part) error {
	e := *p.problem
	unknown = atMost(maxValues, unknown)
	e.MoreOptions = mapped(v.otherUnknown(e.Option, unknown), func(o specs.Option) string { return o.Name })

	if groups, isOneOpen := p.view.separateLeases(); !isOneOpen && e.Option != "" {
		if others := p.view.otherLeases(groups, p); others != nil {
			e.OptionNeeds = slices.Concat(v.arguments(), others)
		}
	}
	hasOtherLock := slices.ContainsFunc(p.view.lockParts(), func(other *part) bool { return other.isKnown() && other.lock == nil })
	if exclusions := v.exclusions(flatMapped(unknown, (*part).shown)); hasOtherLock && exclusions != nil {
		e.Err = fmt.Errorf("%w, or %s", e.Err, leaveOutClause(exclusions))
	}
	return &e
}

// otherUnknown returns the options whose values some parts leave open beside that of a first one. It has one for
// each flag, since two would conflict.
func (v *view) otherUnknown(first string, parts []*part) []specs.Option {
	o, _ := v.Find(first)
	open := flatMapped(parts, func(p *part) []candidate {
		return filter(distinct(p.settings), func(c candidate) bool { return p.view.problemOf(c) != nil && subjectOf(c) != cmp.Or(o.Flag, first) })
	})
	return mapped(firsts(open, subjectOf), func(c candidate) specs.Option { return *c.option })
}

func (v *view) doubtProblem(p *part) {
	why, remedy, _ := strings.Cut(p.problem.Err.Error(), "; ")
	d := Doubt{Why: why, Remedy: remedy, leaveOut: v.exclusions(p.shown()), Ignores: placesToIgnore(p.shown())}
	if o, _ := v.Find(p.problem.Option); isSetting(o) {
		others := filter(v.otherUnknown(o.Name, []*part{p}), isSetting)
		flags := mapped(slices.Insert(others, 0, o), func(o specs.Option) string { return "--" + o.Name })
		d.Answer = "give the value with " + phrase.And(flags)
	}
	v.addDoubt(d)
}

// problem returns what a lock call says about its lease, as the rest of a sentence that begins with its name.
func (v *view) problem(l lock) string {
	argument := l.Argument.Name
	lease, hasLease := v.leases[l.key]
	switch {
	case hasLease && v.setsLease(lease):
		return "has a lease of " + lease.duration()
	case hasLease && !lease.isValid():
		return "has a lease that lockcheck cannot compute"
	case l.neverExpires():
		return "never expires, so a crash leaves it stuck"
	case l.ignoresLease():
		return fmt.Sprintf("ignores its %s, so its lease is %s", argument, l.Spec.DefaultOption)
	case v.usesDefault(l) && l.Spec.Renews == specs.RenewsWithoutLease:
		return fmt.Sprintf("has no %s, so it is renewed with a lease of %s", argument, l.Spec.DefaultOption)
	case v.usesDefault(l):
		return fmt.Sprintf("has no %s, so it gets the default", argument)
	case l.ExpiredAt > 0:
		return fmt.Sprintf("gets its expiry in a second command, on line %d, so a crash between the two leaves it stuck", l.ExpiredAt)
	case l.State == configfile.LeaseSetLater && l.SetAt != l.Line:
		return fmt.Sprintf("has no lease in its call, but line %d may set one", l.SetAt)
	case l.State == configfile.LeaseSetLater:
		return "has no lease in its call, but other code may set one"
	case l.State == configfile.LeaseUnread && slices.Contains(l.Spec.SetBy, l.Key.Name):
		return fmt.Sprintf("gets another lease through %s, which lockcheck does not follow", l.Key.Name)
	case l.State == configfile.LeaseUnread && slices.Contains(l.Spec.CreatedBy, l.Key.Name):
		return "may be acquired by other code, so lockcheck cannot read its lease"
	case l.State == configfile.LeaseUnread:
		return fmt.Sprintf("has no plain call of %s, so lockcheck cannot read its lease", phrase.Quote(l.Key.Name))
	case l.mayNeverExpire():
		return "has no lease that lockcheck can read, and may never expire"
	case l.State == configfile.LeaseUnsure:
		return fmt.Sprintf("has no %s, and the file does not show whose %s it calls", argument, l.Key.Name)
	}
	return "has arguments that lockcheck cannot see, which may hold its lease"
}

func (v *view) describe(l lock) string {
	return l.call().place() + ": " + l.name() + " " + v.problem(l)
}

// leaseFlag returns the option whose flag gives a lock the lease that the files do not.
func (v *view) leaseFlag(l lock) string {
	_, hasLease := v.leases[l.key]
	if l.Spec.DefaultOption != "" && (!hasLease || v.usesDefault(l)) {
		return v.defaultFlag(l)
	}
	for _, o := range v.wanted { // the first option for a flag is the one to recommend
		if o.Flag == l.option.Flag && !l.hasDefaultOption() {
			return o.Name
		}
	}
	return l.option.Name
}

// requireLease refuses files in which no lock has a known lease.
func (v *view) requireLease() error {
	isReverted := slices.ContainsFunc(v.parts, func(p *part) bool { return p.problem == nil && len(p.traces) > 0 })
	if v.selectedLocks == nil || isReverted {
		return nil
	}

	l := v.selectedLocks[0]
	if i := slices.IndexFunc(v.selectedLocks, func(l lock) bool { return l.State == configfile.LeaseAbsent }); i >= 0 {
		l = v.selectedLocks[i]
	}
	hasDefault := l.Spec.Missing == specs.LibraryDefault
	// Other options of the client show that these are the files that would set the default.
	configuresClient := hasDefault && slices.ContainsFunc(v.lenientOptions(), func(c candidate) bool { return c.option.Loop && v.includes(c) })
	// An ignored lease shows that the user has given the file which they think sets it.
	hasIgnoredLease := slices.ContainsFunc(v.selectedLocks, lock.ignoresLease)
	if v.usesFixedDefault(l) || configuresClient || hasIgnoredLease {
		return nil
	}

	remedy, flag := "write its lease in the call", v.leaseFlag(l)
	switch {
	case l.neverExpires() && l.Spec.ToSetLease != "":
		remedy, flag = l.Spec.ToSetLease+", or for such a lock "+neverExpiresRemedy, ""
	case l.neverExpires():
		remedy, flag = "give it a lease, or for such a lock "+neverExpiresRemedy, "" // a flag would only hide that
	case l.ExpiredAt > 0:
		remedy = oneCommandRemedy
	case l.mayNeverExpire(): // a wrapper has its own name and unit for the lease
		remedy, flag = "for a lock without one, "+neverExpiresRemedy, l.option.Flag
	case l.Spec.Missing == specs.NeverExpires:
		remedy += ", or for a lock without one " + neverExpiresRemedy
	case l.Spec.DefaultOption != "":
		remedy = "add the file that sets the default"
	}
	e := l.call().errorf("%s %s; %s", l.name(), v.problem(l), remedy)
	e.Option = flag
	return e
}

// usesFixedDefault reports whether a lock gets a default that no file can change.
func (v *view) usesFixedDefault(l lock) bool {
	return l.Spec.Missing == specs.LibraryDefault && l.Spec.DefaultOption == "" && v.usesDefault(l)
}

// reportLocks says what the result leaves out of the product's locks. The flags must be final.
func (v *view) reportLocks() {
	v.warnOfIgnoredLeases()
	v.doubtForeignLocks()
	v.doubtDefaultFlag()
	v.doubtCalls()
	v.doubtArguments()

	covered := locksOf(filter(v.parts, func(p *part) bool { return p.lock != nil && p.isKnown() }))
	for _, l := range filter(covered, lock.neverExpires) { // the user asks what a lease would do
		v.warn(v.describe(l)+". The result is about the lease of your flag.", "Give it that lease.")
	}
	if i := slices.IndexFunc(covered, v.usesDefault); i >= 0 {
		v.addEcho(v.describe(covered[i]))
	}
	v.echoRenewals(covered)
}

func locksOf(calls []*part) []lock { return mapped(calls, func(p *part) lock { return *p.lock }) }

func (v *view) warnOfIgnoredLeases() {
	locks := filter(v.selectedLocks, lock.ignoresLease)
	if len(locks) == 0 {
		return
	}
	l := locks[0]
	text := fmt.Sprintf("%s: %s ignores its %s, so the lock is renewed with a lease of %s.", l.call().place(), l.Key.Name, l.Argument.Name, l.Spec.DefaultOption)
	if len(locks) > 1 {
		text += " The same goes for " + lockPlaces(locks[1:]) + "."
	}
	v.warn(text, "To set a lease, "+l.Spec.ToSetLease+".")
}

func (v *view) isDefaultLease(c candidate) bool {
	return c.option.Flag == v.main.Flag && v.isDefaultSetting(c)
}

func sameFlags(a, b map[string]string) bool { return maps.EqualFunc(a, b, sameValue) }

// doubtCallsAlike adds one doubt for the lock calls that have the same problem.
func (v *view) doubtCallsAlike(calls []*part) {
	locks, shown := locksOf(calls), flatMapped(calls, (*part).shown)
	for _, l := range locks {
		v.views[0].unread[l.Key], v.views[0].unread[l.key] = true, true
	}
	l := locks[0]
	d := Doubt{Why: v.describe(l), Places: mapped(shown, candidate.at), leaveOut: v.exclusions(shown)}
	if problem := calls[0].problem; problem != nil && problem.Option != l.option.Name {
		d.Why, _, _ = strings.Cut(problem.Err.Error(), "; ")
	}
	if l.LockKey != "" && l.Lease != nil {
		d.Why += " (key " + phrase.Quote(l.LockKey) + ")"
	}
	if others := lockPlaces(locks[1:]); others != "" && others != lockPlaces(locks[:1]) {
		d.Why += ", like " + others
	}

	switch {
	case l.neverExpires():
		d.Remedy, d.isBug = cmp.Or(l.Spec.ToSetLease, "give it a lease"), true
	case l.ExpiredAt > 0: // doubtUnmodelled names the bug, in the checks that it affects
		d.Why = fmt.Sprintf("%s: %s gets its lease in a second command, on line %d, which is not read", l.call().place(), l.name(), l.ExpiredAt)
		d.Answer = alternatives(oneCommandRemedy, "give the lease with "+v.flagFor(l, v.leaseFlag(l)))
		d.Affects = specs.Safety
	default:
		d.Answer = "give its lease with " + v.flagFor(l, v.leaseFlag(l))
	}
	v.addDoubt(d)
}

// doubtForeignLocks adds the doubts about [reader.foreignLocks], which another product's check has to read.
func (v *view) doubtForeignLocks() {
	for _, f := range v.files {
		locks := filter(v.foreignLocks(f), func(l lock) bool { return !l.ignored && !v.lineSelectsLock && v.selection.keeps(l.call()) })
		if calls := mapped(locks, lock.call); calls != nil {
			d := calls[0].doubt(fmt.Sprintf("%s is that of the product %s, so this check does not read it", locks[0].name(), locks[0].Spec.Entries[0]))
			d.Places, d.leaveOut = mapped(calls, candidate.at), v.exclusions(calls)
			v.addDoubt(d)
		}
	}
}

// lockPlaces lists some locks, each with the function or job that has it.
func lockPlaces(locks []lock) string {
	places := mapped(locks, func(l lock) string { return (&part{lock: &l, name: quoted(l.Holder)}).label() })
	return phrase.First(slices.Compact(places), maxValues)
}

// echoRenewals says what the checked locks do that the check leaves out.
func (v *view) echoRenewals(covered []lock) {
	for _, l := range covered {
		if l.RenewedAt > 0 && !v.asksForRenewal() && len(v.Echo) < maxValues {
			v.addEcho(fmt.Sprintf("%s:%d renews the lock, which the check leaves out", l.in.name, l.RenewedAt))
		}
	}
	for _, l := range firsts(covered, func(l lock) [2]any { return [2]any{l.in, l.Spec} }) {
		note := l.Spec.Note
		if l.Spec.Renews == specs.RenewsAlways && !v.asksForRenewal() {
			note = strings.TrimSuffix("it renews the lock, which the check leaves out; "+note, "; ")
		}
		if note != "" {
			v.addEcho(l.call().place() + ": " + l.Key.Name + ": " + note)
		}
	}
}
