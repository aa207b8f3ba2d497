package caveat

import (
	"cmp"
	"math/big"
	"slices"

	"lockcheck/checker/plan/subject"
	"lockcheck/checker/report"
	"lockcheck/checker/report/words"
	"lockcheck/model/murphi"
	"lockcheck/model/murphi/roles"
	"lockcheck/model/murphi/syntax"
)

// Coverage says for which durations the properties that hold in an untimed check hold too. r is
// the check's report, or nil to ask before the search. No other code may make that inference.
//
// An untimed model replaces each timer by a guard, which assumes that the durations fit together.
// A timed run is missing from it only if it breaks such an assumption:
//
//  1. A lease expires only after a fault. Pauses of any number and length remove that assumption,
//     because a pause can stand for slow work, a fast clock or a short lease. That gives
//     [report.AnyLease], unless the model weakens its pauses.
//  2. A message is prompt unless it is delayed. So with latency or a write timeout, the check
//     needs delays of any number and length too.
//  3. Other timers outlast what they guard against. No fault removes that assumption: even fenced
//     Redlock loses data if a restarted node returns too soon. So the model must have no such
//     timer, or storage must protect the data without the lock's help.
//  4. No property tells a pause from mere slowness. Only no-false-start does, because it excuses a
//     client that a fault has hit. So it needs a lease that cannot run out before the work starts,
//     unless there is a fault. "All durations" then means all that keep to this.
//
// The library's models are known to meet the third condition where storage checks each write. A
// user's model may assume anything, so it qualifies only if it never asks whether it is timed.
// Its timers then only remove runs.
func Coverage(config *subject.Config, r *report.Report) report.Coverage {
	c := check{config}
	if c.Request.Timed || !c.unlimited("pause") {
		return report.FittingDurations
	}
	if r != nil && missesRuns(r) {
		return report.FittingDurations
	}

	switch {
	case !AsksIfTimed(c.Model):
		return report.AllDurations
	case !c.Library || len(c.Request.Invariants) > 0: // an added invariant may tell a pause from slow work
		return report.AnyLease
	case c.messagesTakeTime() && !c.unlimited("delay"):
		return report.AnyLease
	case slices.Contains(c.Properties, "no-false-start") && !c.renewsInTime():
		return report.AnyLease
	case c.guard() != "none" && c.timesOnlyItsLease(), c.needsNoLock():
		return report.AllDurations
	}
	return report.AnyLease
}

// missesRuns reports whether a fault never occurred, or the model has a mistake that may hide a violation.
func missesRuns(r *report.Report) bool { return r.Qualifier.Mark != "" || r.CaveatList.HidesRuns() }

// unlimited reports whether a kind of fault may occur any number of times, with no restriction.
func (c check) unlimited(kind string) bool {
	fault := murphi.FaultBudget{Kind: kind, Max: murphi.Unbounded}
	alone := check{new(*c.Config)} // a restriction of another fault applies to timed runs too
	alone.Settings.Faults = []murphi.FaultBudget{fault}
	alone.Entry.Restriction = "" // it compares the model with a product; only parameters weaken a fault
	return slices.Contains(c.Settings.Faults, fault) && alone.restricted().Mark == ""
}

// guard returns how storage checks a write, which is "none" if the model has no such parameter.
func (c check) guard() string { return cmp.Or(c.Settings.Params[c.FlagOf("guard")], "none") }

// messagesTakeTime reports whether the request has latency or a write timeout.
func (c check) messagesTakeTime() bool {
	writeTimeout := cmp.Or(c.Values()[subject.WriteTimeoutFlag], syntax.Never)
	return c.hasLatency() || writeTimeout != syntax.Never
}

// renewsInTime reports whether a lease outlasts two round trips and the longest silence of a client
// that suspects nothing: the interval between renewals, or the time that it takes to notice a partition.
func (c check) renewsInTime() bool {
	value := func(flag string) *big.Rat {
		d, _ := c.DurationOf(flag)
		return cmp.Or(d.Value, new(big.Rat))
	}
	slowClock := new(big.Rat).Sub(big.NewRat(1, 1), value("drift")) // positive, since a rate is below 100%
	silence := new(big.Rat).Add(value("renew"), value("poll"))
	if notice := value("notice"); notice.Cmp(silence) > 0 {
		silence.Set(notice)
	}
	silence.Quo(silence, slowClock)
	silence.Add(silence, new(big.Rat).Mul(big.NewRat(4, 1), value("travel")))

	// The rule's delay, unlike the flag, allows for drift and for a server that shortens the lease.
	expiries := roles.Rules(c.Model, "expire")
	if len(expiries) == 0 || expiries[0].Ann.Delay == nil {
		return false
	}
	return silence.Cmp(c.Settings.Delay(expiries[0]).Earliest) < 0
}

// timesOnlyItsLease reports whether a model of the library has no timer that outlasts or stops
// a paused holder. A new model counts as having one until it is listed.
func (c check) timesOnlyItsLease() bool {
	switch c.File {
	case "ttl.murphi", "zkqueue.murphi", "etcd.murphi", "k8s-lease.murphi", "dynamodb-lock.murphi", "fenced-lock.murphi",
		"mongodb.murphi", "object-store.murphi", "pg-advisory.murphi", "row-lease.murphi", "rwlock.murphi":
		return true
	case "chubby.murphi": // a pause before a write defeats a lock-delay that outlasts only messages
		return c.Settings.Params["lock-delay"] != "hold"
	case "lock-file.murphi":
		return c.Settings.Params["fence"] != "watchdog"
	}
	return false
}

// needsNoLock reports whether storage compares what the job has read, and only storage is checked.
func (c check) needsNoLock() bool {
	compares := c.guard() == subject.VersionGuard || c.guard() == "compare-owner"
	checksLock := slices.ContainsFunc(c.Model.Properties, func(p *syntax.Rule) bool {
		aboutStorage := words.LosesData(p.Title) || p.Title == "applied-in-order"
		return p.Prop == syntax.Invariant && !aboutStorage && slices.Contains(c.Properties, p.Title)
	})
	return compares && !checksLock
}

// WorstFaults returns the faults of an untimed check that has every run of config, and assumes as
// little as it can. [Coverage] says whether that is enough.
func WorstFaults(config *subject.Config) string {
	c := check{config}
	kinds := append(c.faultKinds(), "pause")
	if c.messagesTakeTime() {
		kinds = append(kinds, "delay")
	}

	faults := murphi.FaultSet{Mode: murphi.FaultsListed}
	for _, kind := range c.Model.FaultKinds() {
		if slices.Contains(kinds, kind) {
			faults.List = append(faults.List, murphi.FaultBudget{Kind: kind, Max: murphi.Unbounded})
		}
	}

	return faults.String()
}
