package options

import (
	"cmp"
	"fmt"
	"maps"
	"math"
	"math/big"
	"slices"
	"strings"
	"time"

	"lockcheck/checker/report/phrase"
	"lockcheck/model/murphi"
	"lockcheck/specs"
)

// This file holds a check with renewals to the settings of a [specs.Watchdog]. The retries become
// flags. The threshold is only compared with --renew, so that a file never turns renewals on.

const (
	retryTimeFlag = "retry-time"
	retriesFlag   = "retries"
	renewFromFlag = "renew-from"
)

// timesWatchdog reports whether the product has such settings, and the request turns its renewals on.
func (s *Settings) timesWatchdog() bool {
	impliesRenewal := s.params[renewFlag] != "" || s.params[renewFromFlag] == "request"
	renews := s.params["renewal"] == "checked" || s.params["renewal"] == "" && impliesRenewal
	return s.watchdog != nil && renews
}

func (s *Settings) givesRetries() bool {
	return s.params[retryTimeFlag] != "" || s.params[retriesFlag] == "unlimited"
}

// requireRetryTime refuses a sleep between attempts that would count for the takeover, but not for
// the validity that it also uses up.
func (s *Settings) requireRetryTime() *Error {
	const sleepFlag = "retry-delay"
	if !s.timesWatchdog() || s.given[sleepFlag] == "" || s.givesRetries() {
		return nil
	}
	return &Error{sleepFlag, s.given[sleepFlag] + " can keep a client from renewing, so also give --retry-time, the longest time of all its retries"}
}

func (v *view) readWatchdog() {
	if v.timesWatchdog() {
		v.readIntervalStart()
		v.readRetries()
		v.compareThreshold()
	}
}

// readIntervalStart counts the interval from each request, as the library does, unless a lock may be
// renewed by the user's own loop.
func (v *view) readIntervalStart() {
	hasOwnLoop := func(l lock) bool { return l.Spec.Renews != specs.RenewsAlways }
	if len(v.selectedLocks) > 0 && !slices.ContainsFunc(v.selectedLocks, hasOwnLoop) {
		maps.Copy(v.implied, v.notGiven(map[string]string{renewFromFlag: "request"}))
	}
}

func (v *view) readRetries() {
	if v.givesRetries() {
		return
	}
	count := v.readNumber(v.watchdog.RetryCount, highest)
	settings := []worstCase{count}
	var sleep, longestSleep float64
	for _, setting := range v.watchdog.Sleeps {
		r := v.readNumber(setting, highest)
		settings = append(settings, r)
		sleep += r.sure.value
		longestSleep += r.possible.value
	}

	flags := v.retryFlags(count.sure.value, sleep)
	inFiles := filter(mapped(settings, func(r worstCase) number { return r.sure }), number.isInFile)
	if origins := mapped(inFiles, number.origin); origins != nil {
		maps.Copy(v.implied, v.notGiven(flags))
		v.addEcho(phrase.And(origins) + ", so the check has " + phrase.Flags(flags))
	}

	worst := v.retryFlags(count.possible.value, longestSleep)
	if i := slices.IndexFunc(settings, worstCase.isOpen); i >= 0 && !sameFlags(worst, flags) {
		at := settings[i].possible.at
		cause := settings[i].possible.name
		if settings[i].possible.isHidden() {
			cause = hiddenOptions(at)
		}
		d := v.pinnable(at, cause+" may let the retries use up more of the lock's validity")
		d.Flags = v.flagsWith(worst)
		d.Answer = "give their longest time with --" + retryTimeFlag
		v.addDoubt(d)
	}
}

func hiddenOptions(client candidate) string {
	return "options of " + client.Key.Name + " that the file does not show"
}

// retryFlags returns the flags for a number of retries, each after a sleep of so many ms.
func (v *view) retryFlags(count, sleep float64) map[string]string {
	const longest = float64(math.MaxInt64 / time.Millisecond)
	switch {
	case count == 0:
		return map[string]string{retryTimeFlag: "0s"}
	case math.IsInf(count, 1) || count*sleep > longest:
		return map[string]string{retriesFlag: "unlimited"}
	case v.params["travel"] != "":
		return map[string]string{retryTimeFlag: fmt.Sprintf("%.0f*(%s + 2*travel)", count, milliseconds(sleep))}
	}
	return map[string]string{retryTimeFlag: milliseconds(count * sleep)}
}

func milliseconds(ms float64) string { return format(time.Duration(ms * float64(time.Millisecond))) }

// compareThreshold compares the interval of the check with the library's own.
func (v *view) compareThreshold() {
	name := v.watchdog.Threshold.Name
	threshold := v.readNumber(v.watchdog.Threshold, lowest).possible
	renewing := slices.IndexFunc(v.selectedLocks, func(l lock) bool { return l.Spec.Renews == specs.RenewsAlways })
	mayRenewElsewhere := v.selectedLocks == nil && threshold.isInFile()
	if renewing < 0 && !mayRenewElsewhere {
		return
	}
	at, cause := threshold.at, fmt.Sprint(name, " ", threshold.value)
	if !threshold.isInFile() {
		at, cause = v.selectedLocks[renewing].call(), "the default "+cause
	}

	formula := "ttl-margin-" + milliseconds(threshold.value)
	own, checked := v.evaluate(formula), v.evaluate(v.valueOf(renewFlag))
	interval := formula
	if own != nil {
		interval = murphi.TimeSpan.Text(own)
	}

	// Such a doubt counts if the check fails with the library's interval between the requests.
	doubt := func(why, answer, remedy string) {
		d := v.pinnable(at, why)
		d.Answer, d.Remedy = answer, remedy
		d.Flags = v.flagsWith(map[string]string{renewFlag: formula, renewFromFlag: "request"})
		v.addDoubt(d)
	}
	switch {
	case threshold.isHidden():
		doubt(hiddenOptions(at)+" may renew the lock later than checked", "add the file that sets "+name, "set it in this one")
	case threshold.isUnknown:
		why := name + " has a value that lockcheck cannot read, so the lock may be renewed later than checked"
		doubt(why, "give the settings as flags in place of --config", "write a literal")
	case own == nil || checked == nil || checked.Cmp(own) < 0:
		answer := "check that with --" + renewFlag + " " + phrase.Shell(interval)
		if !threshold.isInFile() {
			answer += ", or add the file that sets it"
		}
		doubt(fmt.Sprintf("with %s, the lock is renewed later than checked, every %s", cause, interval), answer, "raise "+name)
	case checked.Cmp(own) == 0:
		// Otherwise a longer lease would seem to leave more time for a pause, and be recommended.
		v.flags[renewFlag] = assignment{value: formula, origin: v.flags[renewFlag].origin}
		v.addEcho(fmt.Sprintf("%s: %s agrees with --%s", at.place(), cause, renewFlag))
	case own.Sign() > 0: // the check errs towards UNSAFE
		v.addEcho(fmt.Sprintf("%s: with %s, the lock is renewed earlier than checked, every %s", at.place(), cause, interval))
	}
}

func (v *view) valueOf(flag string) string { return cmp.Or(v.Flags()[flag], v.defaults[flag]) }

// inModel writes a formula over flags with the model's names.
var inModel = strings.NewReplacer("ttl", "TTL", "margin", "MARGIN").Replace

// evaluate returns the value of a formula over the lease and the margin, or nil if it needs more.
func (v *view) evaluate(formula string) *big.Rat {
	known := map[string]*big.Rat{}
	for _, flag := range []string{"ttl", "margin"} {
		known[inModel(flag)], _ = murphi.Evaluate(inModel(v.valueOf(flag)), known) // an error has no value
	}
	value, _ := murphi.Evaluate(inModel(formula), known)
	return value
}
