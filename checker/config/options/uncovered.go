package options

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	"lockcheck/checker/config/configfile"
	"lockcheck/checker/report"
	"lockcheck/checker/report/phrase"
	"lockcheck/specs"
)

// A result is about one lease. This file makes a [Doubt] of each lock that has
// another. It refuses files in which no lock has a lease to check.

const (
	neverExpiresRemedy = "check row-lease --expiry never"
	oneCommandRemedy   = "set both in one command"
)

// problem returns what keeps a lock from having the lease that is checked, as the rest of a
// sentence that begins with its name.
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
	if v.selectedLocks == nil || v.reverts || v.isSet(*v.selectedLocks[0].option) {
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
		v.read[l.option.Name] = true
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
func (v *view) reportLocks() error {
	v.warnOfIgnoredLeases()

	var covered []lock
	groups := map[string][]lock{} // of the others, by their problem
	var problems []string
	for _, l := range v.selectedLocks {
		if v.covers(l) {
			covered = append(covered, l)
			continue
		}
		problem := v.problem(l)
		if groups[problem] == nil {
			problems = append(problems, problem)
		}
		groups[problem] = append(groups[problem], l)
	}
	if len(problems) > maxValues {
		return groups[problems[maxValues]][0].call().errorf("the options have more than %d different values", maxValues)
	}

	for _, problem := range problems {
		v.doubtLocks(groups[problem], covered)
	}
	v.doubtForeignLocks(covered)
	v.doubtCalls()
	v.doubtArguments()
	if err := v.doubtPossibleLeases(covered); err != nil {
		return err
	}
	if i := slices.IndexFunc(covered, v.usesDefault); i >= 0 {
		v.addEcho(v.describe(covered[i]))
	}
	v.echoRenewals(covered)
	v.markRenewedLeases(covered)
	checksDefault := v.locks != nil && slices.ContainsFunc(v.kept, v.isDefaultLease)
	unselected := slices.DeleteFunc(slices.Clone(v.unselectedLocks), func(l lock) bool {
		return checksDefault && l.State == configfile.LeaseAbsent
	})
	if len(unselected) > 0 {
		v.addEcho("the result does not cover the locks that are not selected: " + lockPlaces(unselected))
	}
	return nil
}

func (v *view) warnOfIgnoredLeases() {
	locks := slices.DeleteFunc(slices.Clone(v.selectedLocks), func(l lock) bool { return !l.ignoresLease() })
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
	return c.option.Name == v.locks[0].Spec.DefaultOption && (c.option.PerJob == nil || c.job == jobDefault)
}

// covers reports whether the check has the settings of a lock.
func (v *view) covers(l lock) bool {
	_, hasLease := v.leases[l.key]
	if hasLease && !v.otherLeases[l.key] && !v.usesDefault(l) {
		return true
	}
	if flags := v.flagsOfLock(l); flags != nil {
		return sameFlags(flags, v.Flags())
	}
	flagGivesLease := v.isGiven(*l.option) && !v.otherLeases[l.key]
	if flagGivesLease && l.neverExpires() { // the user asks what a lease would do
		v.warn(v.describe(l)+". The result is about the lease of your flag.", "Give it that lease.")
	}
	return flagGivesLease
}

func sameFlags(a, b map[string]string) bool { return maps.EqualFunc(a, b, sameValue) }

// flagsOfLock returns the flags of a check of one lock, or nil if they are unknown.
func (v *view) flagsOfLock(l lock) map[string]string {
	lease, hasLease := v.leases[l.key]
	switch {
	case l.ignoresLease() && v.given[l.option.Name] != "": // that flag stands for the ignored argument
		return v.flagsWithout(l.option)
	case v.usesDefault(l):
		own := v.inForce(slices.Concat(v.defaultSettings, v.settingsOfJob(l.Job)))
		hasDefault := v.isGiven(*l.option) || l.Spec.Missing == specs.LibraryDefault || slices.ContainsFunc(own, v.setsLease)
		if hasDefault && areValid(own) {
			return v.flagsWith(l.option, own...)
		}
	case hasLease && lease.isValid():
		return v.flagsWith(l.option, lease)
	}
	return nil
}

// flagsWith returns the flags of a check in which some settings take the place of the lease that was read.
func (v *view) flagsWith(lease *specs.Option, own ...candidate) map[string]string {
	var lost []string
	for _, o := range v.wanted {
		isOwn := o.Flag == lease.Flag || o.PerJob != nil
		if isOwn && !v.isGiven(o) {
			lost = append(lost, o.Flag)
		}
		if isOwn && v.given[o.Name] == "" {
			lost = append(lost, v.impliedBy(o)...)
		}
	}
	return v.otherFlags(lost, own)
}

// flagsWithout returns the flags of a check in which the default takes the place of a lease that the
// request gives, or nil if they are unknown.
func (v *view) flagsWithout(lease *specs.Option) map[string]string {
	if !areValid(v.defaultSettings) {
		return nil
	}
	return v.otherFlags(append(v.impliedBy(*lease), lease.Flag), v.defaultSettings)
}

// settingsOfJob returns the options that a job sets for itself.
func (v *view) settingsOfJob(job string) []candidate {
	if v.byJob == nil {
		v.byJob = map[string][]candidate{}
		for _, c := range v.kept {
			if c.Job != "" && c.option.PerJob != nil && len(v.byJob[c.Job]) < maxChoices {
				v.byJob[c.Job] = append(v.byJob[c.Job], c)
			}
		}
	}
	return v.byJob[job]
}

// doubtLocks adds the doubt about some locks with the same problem.
func (v *view) doubtLocks(locks, covered []lock) {
	l := locks[0]
	d := Doubt{Why: v.describe(l), Answer: checkAlone("the other lock", v.selectingKnown(covered))}
	if l.LockKey != "" && l.Lease != nil {
		d.Why += " (key " + phrase.Quote(l.LockKey) + ")"
	}
	if len(locks) > 1 {
		d.Why += ", like " + lockPlaces(locks[1:])
	}

	flags := v.flagsOfLock(l)
	known := flags != nil
	for _, same := range locks {
		v.unread[same.Key] = !known
		d.Places = append(d.Places, same.call().at())
		if lease, hasLease := v.leases[same.key]; hasLease {
			d.Places = append(d.Places, lease.at())
		}
	}

	lease, hasLease := v.leases[l.key]
	switch {
	case known && l.Spec.LastResort: // it may be a marker
		pinned := v.pinnable(lease, "")
		d.Flags, d.pin = flags, pinned.pin
		if alone := checkAlone("that of line "+strconv.Itoa(l.Line), v.selectingKnown(locks[:1])); alone != "" {
			v.addEcho("if the checked SET NX is only a marker or a rate limit, " + alone)
		}
		d.Answer = alternatives(checkAlone("it", v.selectingKnown(locks[:1])), d.Answer)
	case known:
		d.Flags, d.IsCertain = flags, true
		d.Answer = alternatives(checkAlone("it", v.selectingKnown(locks[:1])), d.Answer)
		if hasLease && v.setsLease(lease) {
			d.Sources = []report.Source{lease.source()}
		}
	case l.neverExpires():
		d.Remedy, d.isBug = cmp.Or(l.Spec.ToSetLease, "give it a lease"), true
		if d.Answer == "" {
			d.Answer = checkAlone("the other lock", v.selectingNamedLease(locks))
		}
	case l.ExpiredAt > 0: // doubtUnmodelled names the bug, in the checks that it affects
		d.Why = fmt.Sprintf("%s: %s gets its lease in a second command, on line %d, which is not read", l.call().place(), l.name(), l.ExpiredAt)
		d.Answer = alternatives(oneCommandRemedy, "give the lease with "+v.flagFor(l, v.leaseFlag(l)), d.Answer)
		d.Affects = specs.Safety
	default:
		d.Answer = alternatives("give its lease with "+v.flagFor(l, v.leaseFlag(l)), d.Answer)
	}
	v.addDoubt(d)
}

// flagFor returns the flag of an option, with the selector that makes it apply to only one lock.
func (v *view) flagFor(l lock, option string) string {
	isDefault := option == v.defaultFlag(l)
	if files := v.selecting(l); files != nil && !isDefault {
		return report.ConfigFlags(files) + " --" + option
	}
	return "--" + option
}

// doubtForeignLocks adds the doubts about [reader.foreignLocks], which another product's check has to read.
func (v *view) doubtForeignLocks(covered []lock) {
	for _, f := range v.files {
		locks := slices.DeleteFunc(v.foreignLocks(f), func(l lock) bool { return l.ignored || v.lineSelectsLock || !v.selection.keeps(l.call()) })
		if len(locks) == 0 {
			continue
		}
		l := locks[0]
		d := Doubt{Why: fmt.Sprintf("%s: %s is that of the product %s, so this check does not read it", l.call().place(), l.name(), l.Spec.Entries[0])}
		for _, same := range locks {
			d.Places = append(d.Places, same.call().at())
		}
		d.Answer = checkAlone("the other lock", v.selectingKnown(covered))
		own := slices.DeleteFunc(v.rivalsOf(l), func(c candidate) bool { return c.Key == l.Key })
		text := cmp.Or(v.selectorFor(l.call(), own, false), fmt.Sprint("L", l.Line))
		d.Answer = alternatives(d.Answer, "this one with `check "+l.Spec.Entries[0]+" "+report.ConfigFlags([]string{f.argument + "#" + text})+"`")
		v.addDoubt(d)
	}
}

// lockPlaces lists some locks, each with the function or job that has it.
func lockPlaces(locks []lock) string {
	var places []string
	for _, l := range locks {
		place := l.call().place()
		if l.Holder != "" {
			place += " (" + phrase.Quote(l.Holder) + ")"
		}
		places = append(places, place)
	}
	return phrase.First(slices.Compact(places), maxValues)
}

// echoRenewals says what the checked locks do that the check leaves out.
func (v *view) echoRenewals(covered []lock) {
	type kind struct {
		in   *file
		spec *specs.Call
	}
	seen := map[kind]bool{}
	for _, l := range covered {
		if l.RenewedAt > 0 && !v.asksForRenewal() && len(v.Echo) < maxValues {
			v.addEcho(fmt.Sprintf("%s:%d renews the lock, which the check leaves out", l.in.name, l.RenewedAt))
		}
		if seen[kind{l.in, l.Spec}] {
			continue
		}
		seen[kind{l.in, l.Spec}] = true

		var notes []string
		if l.Spec.Renews == specs.RenewsAlways && !v.asksForRenewal() {
			notes = append(notes, "it renews the lock, which the check leaves out")
		}
		if l.Spec.Note != "" {
			notes = append(notes, l.Spec.Note)
		}
		if notes != nil {
			v.addEcho(l.call().place() + ": " + l.Key.Name + ": " + strings.Join(notes, "; "))
		}
	}
}
