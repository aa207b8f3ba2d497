package caveat

import (
	"testing"

	"lockcheck/checker/report"
)

var writeTraits = traits{
	"timeout":     adds(`--! duration WRITE_TIMEOUT never "how long a holder waits"`),
	"gives-up":    replaces("[0, WORK]", "[0, WORK + WRITE_TIMEOUT]"),
	"no-guard":    replaces(`--! param guard "what storage checks"`, ""),
	"newer-grant": adds(`invariant "no-write-after-newer-grant" held | !held;`),
	"no-token":    sets(func(f fake) { f.Entry.NoToken = true }),
	"no-timers":   sets(func(f fake) { f.Model.Head.Durations = nil }),
}

func TestLateWriteHarmsUnlessStorageRejectsIt(t *testing.T) {
	table[bool]{writeTraits, "library", fake.lateWriteMayHarm, map[string]bool{
		"":                           true,
		"guard=plain-check":          true,
		"guard=compare-version":      false,
		"guard=fencing":              false,
		"guard=fencing no-token":     true,
		"guard=fencing workload=rmw": true,
		"guard=fencing workload=rmw reads=fenced": false,
		"guard=fencing workload=two-resources":    true,
		"guard=fencing newer-grant":               true,
		"no-guard":                                false,
	}}.run(t)
}

func TestUsersOwnJobMayModelLateWritesItself(t *testing.T) {
	table[bool]{writeTraits, "", fake.lateWriteMayHarm, map[string]bool{
		"":                                     false,
		"timeout":                              true,
		"copy":                                 false,
		"no-timers":                            false,
		"copy no-timers":                       true,
		"copy no-timers no-guard":              true,
		"copy no-timers guard=compare-version": false,
	}}.run(t)
}

func TestResultAboutDelaysAssumesThatNoWriteTimesOut(t *testing.T) {
	kinds := func(f fake) string { return kindsSaying("no write times out", f.assumptions()) }
	table[string]{writeTraits, "library faults=delay", kinds, map[string]string{
		"":                                  "precondition",
		"timeout":                           "assumed",
		"timeout faults=crash":              "",
		"timeout guard=fencing":             "",
		"timeout write-timeout=never":       "",
		"timeout write-timeout=1s gives-up": "",
		"timeout write-timeout=1s":          "precondition", // no rule uses it
	}}.run(t)
}

func TestLimitOnDelaysStatesTheTimeoutOnce(t *testing.T) {
	f := newFake(t, nil, "library")
	r := &report.Report{CaveatList: report.CaveatList{report.Assumption(report.CaveatAssumed, "all is well", "")}}
	for range 2 {
		NoteDelayLimit(f.Config, r)
		if got := joined(r.Caveats); got != "A limit on delays assumes that no write times out and lands after the release." {
			t.Errorf("got %q", got)
		}
	}
}

func TestCrashAloneAssumesThatTheWriteEndsWithinTheLease(t *testing.T) {
	kinds := func(f fake) string { return kindsSaying("a dead holder's write", f.assumptions()) }
	table[string]{writeTraits, "library faults=crash", kinds, map[string]string{
		"":                        "precondition",
		"faults=pause":            "",
		"faults=crash,delay":      "",
		"timed":                   "precondition",
		"travel=1s":               "precondition",
		"timed travel=1s":         "",
		"guard=fencing":           "",
		"no-lease":                "",
		"no-lease copy no-timers": "precondition",
	}}.run(t)
}

func TestJobOfSeveralCallsIncludesItsWaitsForStorage(t *testing.T) {
	kinds := func(f fake) string { return kindsSaying("waits for storage", f.jobTimeScope()) }
	table[string]{nil, "library travel=1ms", kinds, map[string]string{
		"timed":                        "",
		"timed workload=rmw":           "assumed",
		"timed writes=2":               "assumed",
		"writes=2":                     "",
		"timed writes=2 travel=0s":     "",
		"timed writes=2 guard=fencing": "",
		"timed writes=2 no-work":       "",
	}}.run(t)
}

func TestJobTimeBoundsEachStep(t *testing.T) {
	own := traits{"shares": adds(`--! assumes "each of the job's 2 steps takes at most an equal share of --job-time"`)}
	kinds := func(f fake) string { return kindsSaying("--job-time", f.jobTimeScope()) }
	table[string]{own, "timed job-time", kinds, map[string]string{
		"two-steps shares":    "assumed",
		"two-steps":           "",
		"work=3s job-time=2s": "ignored",
		"work=2s job-time=2s": "",
		"work=3s":             "",
		"job-time=2s":         "",
	}}.run(t)
}
