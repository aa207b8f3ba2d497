package caveat

import (
	"testing"

	"lockcheck/checker/report"
)

var timingTraits = traits{
	"never-asks":     replaces("--! timing", ""),
	"timeout":        adds(`--! duration WRITE_TIMEOUT never "how long a holder waits"`),
	"timers":         adds("--! duration RENEW 0s \"a\"\n--! duration POLL 0s \"b\"\n--! duration NOTICE 0s \"c\""),
	"weak-crash":     adds(`--! restricted "few crashes" concerns crash`),
	"in-order":       adds(`invariant "applied-in-order" held | !held;`),
	"false-start":    adds(`invariant "no-false-start" held | !held;`),
	"no-expiry":      replaces(`"Expire"`, `"Other"`),
	"untimed-expiry": replaces("--! delay [TTL, TTL]", ""),
	"invariant":      sets(func(f fake) { f.Request.Invariants = []string{"!held"} }),
	"product":        sets(func(f fake) { f.Entry.Restriction = "unlike the product" }),
}

func coverageOf(f fake) report.Coverage { return Coverage(f.Config, nil) }

func TestOnlyUnlimitedPausesStandForAnyLease(t *testing.T) {
	table[report.Coverage]{timingTraits, "library file:ttl guard=fencing", coverageOf, map[string]report.Coverage{
		"faults=pause":                  report.AllDurations,
		"faults=pause timed":            report.FittingDurations,
		"faults=crash":                  report.FittingDurations,
		"faults=pause=1":                report.FittingDurations,
		"faults=pause weak-pause":       report.FittingDurations,
		"faults=pause,crash weak-crash": report.AllDurations,
		"faults=pause product":          report.AllDurations,
	}}.run(t)
}

func TestResultThatMissesRunsCoversNoOtherDurations(t *testing.T) {
	f := newFake(t, nil, "library file:ttl guard=fencing faults=pause")
	for _, c := range []struct {
		report.Report
		want report.Coverage
	}{
		{report.Report{}, report.AllDurations},
		{report.Report{Qualifier: report.Qualifier{Mark: report.Partial}}, report.FittingDurations},
		{report.Report{CaveatList: report.CaveatList{{Kind: report.CaveatUntested, Step: "Write"}}}, report.FittingDurations},
	} {
		if got := Coverage(f.Config, &c.Report); got != c.want {
			t.Errorf("with %v and %v: got %d, want %d", c.Qualifier, c.CaveatList, got, c.want)
		}
	}
}

func TestUsersModelCoversAllDurationsOnlyIfItNeverAsksForThem(t *testing.T) {
	table[report.Coverage]{timingTraits, "faults=pause file:ttl guard=fencing", coverageOf, map[string]report.Coverage{
		"":                  report.AnyLease,
		"copy":              report.AnyLease,
		"never-asks":        report.AllDurations,
		"library invariant": report.AnyLease,
	}}.run(t)
}

func TestSlowMessagesNeedUnlimitedDelays(t *testing.T) {
	table[report.Coverage]{timingTraits, "library file:ttl guard=fencing timeout", coverageOf, map[string]report.Coverage{
		"faults=pause":                        report.AllDurations,
		"faults=pause travel=1ms":             report.AnyLease,
		"faults=pause write-timeout=1s":       report.AnyLease,
		"faults=pause,delay=1 travel=1ms":     report.AnyLease,
		"faults=pause,delay travel=1ms":       report.AllDurations,
		"faults=pause,delay write-timeout=1s": report.AllDurations,
	}}.run(t)

	worstFaults := func(f fake) string { return WorstFaults(f.Config) }
	table[string]{timingTraits, "timed timeout", worstFaults, map[string]string{
		"":                 "pause",
		"faults=crash=1":   "pause,crash",
		"travel=1ms":       "pause,delay",
		"write-timeout=1s": "pause,delay",
	}}.run(t)
}

func TestOtherTimersMatterUnlessStorageNeedsNoLock(t *testing.T) {
	table[report.Coverage]{timingTraits, "library faults=pause", coverageOf, map[string]report.Coverage{
		"file:ttl":                                     report.AnyLease,
		"file:redlock guard=fencing":                   report.AnyLease,
		"file:chubby guard=fencing":                    report.AllDurations,
		"file:chubby guard=fencing lock-delay=hold":    report.AnyLease,
		"file:lock-file guard=fencing":                 report.AllDurations,
		"file:lock-file guard=fencing fence=watchdog":  report.AnyLease,
		"file:redlock guard=compare-version":           report.AllDurations,
		"file:redlock guard=compare-owner":             report.AllDurations,
		"file:redlock guard=compare-owner in-order":    report.AllDurations,
		"file:redlock guard=compare-owner recovers":    report.AllDurations,
		"file:redlock guard=compare-version exclusive": report.AnyLease,

		"file:redlock guard=compare-version exclusive skips:grant-exclusion": report.AllDurations,
	}}.run(t)
}

// The lease of 10s must outlast a client's silence, as its slow clock measures it, and two round trips.
func TestFalseStartNeedsALeaseThatIsRenewedInTime(t *testing.T) {
	covers := func(f fake) bool { return coverageOf(f) == report.AllDurations }
	table[bool]{timingTraits, "library file:ttl guard=fencing faults=pause,delay timers false-start", covers, map[string]bool{
		"renew=9s":                       true,
		"renew=10s":                      false,
		"renew=10s skips:no-false-start": true,
		"renew=5s poll=4s":               true,
		"renew=5s poll=5s":               false,
		"renew=9s notice=9s":             true,
		"renew=1s notice=10s":            false,
		"renew=10s notice=1s":            false,
		"renew=5s travel=1s":             true,
		"renew=6s travel=1s":             false,
		"renew=4s drift=50%":             true,
		"renew=5s drift=50%":             false,
		"untimed-expiry":                 false,
		"no-expiry":                      false,
	}}.run(t)
}
