package describe

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"lockcheck/checker"
	"lockcheck/checker/report"
	"lockcheck/checker/report/phrase"
)

// This file says what the durations mean for an untimed counterexample. It gives no second verdict.

// ignoredDurations says what the durations that an untimed check ignores mean for its violation, or returns "".
func ignoredDurations(r *report.Report, shown *checker.PropertyResult) string {
	unlimited := ignoredBounds(r, shown.Trace)
	switch {
	case r.Result.Varied != nil && r.Result.Varied.Stuck: // they allow the run, as a note says
		return ""
	case enoughOf(r) != nil:
		return unlimited + enoughText(enoughOf(r), r.Renewal)
	case unlimited != "" && shown.Kind != "liveness":
		return unlimited + "To use it, add --timing bounded."
	case r.Bounded != nil && shown.Kind == "liveness":
		return "A timed check does not test this, so it is unknown whether the durations prevent it."
	case r.Bounded != nil:
		return timedOutcome(r, shown)
	case r.Renewal != nil && slices.ContainsFunc(shown.Trace.Steps, deadlineMayHelp):
		return "This check ignores the lock's durations. To use them, add --timing bounded."
	}
	return ""
}

// ignoredBounds says that the faults of an untimed trace do not keep to the user's bounds, or returns "".
// Its sentence ends in a space.
func ignoredBounds(r *report.Report, trace *checker.Trace) string {
	var faults, bounds []string
	for _, fault := range r.Config.Faults {
		if fault.IgnoredBound != "" && hasFault(trace, fault.Kind) {
			faults = append(faults, faultOf(r, fault.Kind).Plural)
			bounds = appendNew(bounds, fault.IgnoredBound)
		}
	}
	if faults == nil {
		return ""
	}
	return "This check ignores " + strings.Join(bounds, " ") + ", so " + phrase.And(faults) + " are unlimited. "
}

// enoughOf returns the pause or delay that is enough for a report's violation, or nil.
func enoughOf(r *report.Report) *report.SufficientFault {
	if r.Exposure == nil {
		return nil
	}
	return r.Exposure.Enough
}

// enoughText says which pause or delay is enough with a lease, which may be nil.
func enoughText(e *report.SufficientFault, lease *report.Renewal) string {
	settings, length := "these durations", e.Length
	if lease != nil {
		settings, length = leasePhrase(lease), inUnitOf(lease.Lease, e.Length)
	}
	if e.JobTime != "" {
		if lease != nil && lease.Every != "" { // it closes "a lease of 30s, renewed every 10s"
			settings += ","
		}
		settings += " and a job of " + e.JobTime
	}

	next := "Give yours with --" + e.Fault + "."
	if e.BoundGiven { // --pause would contradict that flag
		next = "To check yours, add --timing bounded."
	}
	return "With " + settings + ", a " + e.Fault + " of " + length + " is enough. " + next
}

// inUnitOf writes a length in seconds if the lease is written so: "90s" beside "90s", and not "1m30s".
func inUnitOf(lease, length string) string {
	_, leaseErr := strconv.ParseFloat(strings.TrimSuffix(lease, "s"), 64)
	parsed, lengthErr := time.ParseDuration(length)
	if leaseErr != nil || lengthErr != nil || parsed < time.Minute {
		return length
	}
	milliseconds := float64(parsed.Milliseconds())
	return strconv.FormatFloat(milliseconds/1000, 'f', -1, 64) + "s"
}

// timedOutcome says whether the accompanying timed check has the violation too, or returns "".
func timedOutcome(r *report.Report, shown *checker.PropertyResult) string {
	timed := r.Bounded
	decision := checker.Undecided
	for _, q := range timed.Result.Properties {
		if q.Name == shown.Name {
			decision = q.Decision
		}
	}

	// Beside the given durations, the timed check has defaults, such as the size of a clock jump.
	// Its SAFE may rest on them, so it is not quoted.
	given := slices.ContainsFunc(timed.Config.Durations, func(d report.Duration) bool { return !d.Default })
	stillUnsafe := timed.Result.Verdict == checker.Unsafe && decision != checker.Holds
	switch {
	case given && stillUnsafe:
		return ""
	case given:
		return "This check ignores your durations, which may prevent this. To use them, add --timing bounded."
	}

	const ignores = "This check ignores the model's durations. "
	switch {
	case decision == checker.Violated:
		return ignores + "With them, this can still happen " + underFaults(timed) + " (" + timedFlags(r) + ")."
	case decision == checker.Holds && timed.Result.Verdict == checker.Safe && !timed.CaveatList.HidesRuns():
		return ignores + "With them, this cannot happen " + underFaults(timed) + " (" + timedFlags(r) + ")."
	}
	return ignores + "To use them, add --timing bounded."
}

// underFaults names the faults of a timed check with their lengths, which may be defaults.
func underFaults(timed *report.Report) string {
	faults := checkedFaults(timed)
	if faults == nil {
		return "when nothing fails"
	}
	return "with " + phrase.And(faults)
}

// timedFlags returns the flags that turn a check into the timed one that accompanies it.
func timedFlags(r *report.Report) string {
	faults := faultsFlag(&r.Bounded.Config)
	if faults == faultsFlag(&r.Config) {
		return "--timing bounded"
	}
	return "--timing bounded " + faults
}

// faultsFlag returns the flag that selects the faults of a check.
func faultsFlag(c *report.Config) string {
	var faults []string
	for _, fault := range c.Faults {
		if fault.Budget == nil {
			faults = append(faults, fault.Kind)
		} else {
			faults = append(faults, fmt.Sprint(fault.Kind, "=", *fault.Budget))
		}
	}
	return "--faults " + cmp.Or(strings.Join(faults, ","), "none")
}

// deadlineMayHelp reports whether a step is a fault that a holder can notice in time.
func deadlineMayHelp(s checker.Step) bool { return s.Fault == "partition" || s.Fault == "loss" }
