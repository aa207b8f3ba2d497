package options

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"lockcheck/checker/config/configfile"
	"lockcheck/checker/report"
	"lockcheck/checker/report/phrase"
	"lockcheck/specs"
)

// Many programs renew a lock themselves, at an interval for which the product has no option. Files
// also hold settings that are not in use, so such an interval is not read. This file warns of it.

const renewFlag = "renew"

var (
	renewalName = regexp.MustCompile(`heartbeat|renew|refresh|keep-?alive`)
	// renewalWord adds what only keys call a renewal, and no model does.
	renewalWord = regexp.MustCompile(`(?:` + renewalName.String() + `|extend|extension|watchdog|reacquire)(?:al|s)?$`)

	intervalWords = strings.Fields("interval period every frequency")
	// fillerWords may stand in the name of a renewal interval, and do not make it another setting.
	fillerWords = slices.Concat(intervalWords, strings.Fields("time rate delay after in auto default lease lock"))
)

// warnOfRenewalIntervals names the keys that may hold the value of --renew, and were not read as it.
func (v *view) warnOfRenewalIntervals() {
	if !v.setsRenewal || !slices.Contains(v.Durations, renewFlag) || v.isGiven(specs.Option{Flag: renewFlag}) {
		return
	}
	accounted, isLenient := v.accounted(), keysOf(v.lenientOptions())

	var places []string
	for c := range v.candidates {
		if !accounted[c.Key] && !isLenient[c.Key] && len(places) < maxChoices && v.isRenewalInterval(c) && v.includes(c) {
			places = appendNew(places, c.place()+": "+c.path())
		}
	}
	if places == nil {
		return
	}

	// No --fail-on rejects this kind, since only the user's code can tell whether the key is in use.
	text := phrase.And(places) + " may be a renewal interval, which this check does not use."
	v.addCaveatWithFix(report.CaveatCode, text, "If your program renews the lock, give that interval with --"+renewFlag+".")
}

// isRenewalInterval reports whether a setting has the name and a possible value of one. Like any common
// name, it counts after a mention of the lock, or by itself at the top level or beside an option.
func (v *view) isRenewalInterval(c candidate) bool {
	words := withoutFiller(c.key.words)
	if !endsInRenewal(words) || !mayBeInterval(c) {
		return false
	}
	if concernsLock(v.main, c.key.path...) || v.selection.pointsAtKey(c) {
		return true
	}
	own := withoutFiller(splitWords(c.Key.Name))
	hasOtherWord := slices.ContainsFunc(own, func(word string) bool {
		return !endsInRenewal([]string{word}) && word != "keep" && word != "alive"
	})
	isTopLevel := len(c.Key.Names()) == 1
	return !hasOtherWord && (isTopLevel || v.parents[c.Key.Parent])
}

func withoutFiller(words []string) []string {
	return slices.DeleteFunc(slices.Clone(words), func(word string) bool {
		return slices.Contains(fillerWords, word) || unitWords[word] != ""
	})
}

func endsInRenewal(words []string) bool { return renewalWord.MatchString(strings.Join(words, "-")) }

// mayBeInterval is false for a switch, for the new lease in lock.extend(30), and for the other things
// that code computes about a renewal, such as the time of the last one.
func mayBeInterval(c candidate) bool {
	switch c.Kind {
	case configfile.Literal, configfile.Fallback:
		isRenewingCall := c.in.Code && slices.ContainsFunc(specs.Calls(), func(call *specs.Call) bool { return slices.Contains(call.RenewedBy, c.Key.Name) })
		return startsLikeDuration(c.Value) && c.Value != "0" && !isRenewingCall
	case configfile.Placeholder:
		return true
	case configfile.Computed:
		return slices.ContainsFunc(c.key.words, func(word string) bool { return slices.Contains(intervalWords, word) })
	}
	return false
}

// asksForRenewal reports whether the request itself says how the lock is renewed.
func (v *view) asksForRenewal() bool {
	return slices.ContainsFunc([]string{renewFlag, "renewal", "extend"}, func(flag string) bool { return v.params[flag] != "" })
}

// sourceOf returns the source of one of the part's settings. For a lease, it says where the lock is renewed.
// --renew applies to all locks, so it does that only if all of them are.
func (p *part) sourceOf(c candidate) report.Source {
	source := c.source()
	isNotRenewed := func(l lock) bool { return l.renewalPlace() == "" }
	if p.lock != nil && p.view.setsLease(c) && c.in == p.lock.in && !slices.ContainsFunc(p.view.selectedLocks, isNotRenewed) {
		source.RenewedAt = p.lock.renewalPlace()
	}
	return source
}

// renewalPlace returns where the code renews a lock, or "".
func (l lock) renewalPlace() string {
	switch {
	case l.RenewedAt > 0:
		return fmt.Sprintf("%s:%d", l.in.name, l.RenewedAt)
	case l.Spec.Renews == specs.RenewsAlways:
		return l.call().place()
	}
	return ""
}
