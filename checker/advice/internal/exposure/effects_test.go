package exposure_test

import (
	"fmt"
	"strings"
	"testing"

	"lockcheck/checker/advice/internal/exposure"
	"lockcheck/checker/plan"
	"lockcheck/checker/report"
	"lockcheck/checker/verify/plantest"
)

// labelled returns a label and its value after a space, or nothing for an empty value.
func labelled(label, value string) string {
	if value == "" {
		return ""
	}
	return " " + label + value
}

func describe(e report.FaultEffect) string {
	text := fmt.Sprint(e.Outcome) + labelled("", e.Property) + labelled("from ", e.From)
	if e.Trial != nil {
		text += labelled("up to ", e.Trial.UpTo)
	}
	if e.Combined {
		text += " combined"
	}
	return text + labelled("", e.Flags)
}

func describeReading(job *report.ReadingJob) string {
	if job == nil {
		return "no question"
	}
	return fmt.Sprint(job.Outcome) + labelled("by ", job.Fault) + labelled("", job.ShownBy) + labelled("unless ", job.Flags)
}

// planWith plans a check of a library lock that has only some kinds of fault, which saves most searches.
func planWith(lock, kinds, words string) *plan.Plan {
	return plantest.Plan(plantest.Product(lock, strings.Split(kinds, ",")...), words)
}

// The limits are those of the manual's tolerances.
func TestEffectOfAFaultBesideThoseOfTheCheck(t *testing.T) {
	for _, c := range []struct{ lock, words, kind, want string }{
		{"ttl", "faults=crash", "pause", "breaks no-stale-write --faults pause"},
		{"ttl", "faults=none", "crash", "harmless"},
		{"ttl", "ttl=10s job-time=2s pause=5s", "delay", "breaks no-stale-write from 8s --delay 8s"},
		{"ttl", "ttl=10s job-time=2s pause=5s", "freeze", "breaks no-stale-write from 8s --faults freeze=1 --pause 8s"},
		{"ttl", "ttl=10s job-time=2s timed faults=crash=1 max-pause=5s", "pause", "breaks no-stale-write from 8s --faults pause=1 --max-pause 8s"},
		{"ttl", "ttl=10s job-time=2s pause=5s", "crash", "harmless"},
		{"ttl-fencing", "faults=pause", "delay", "harmless"},
		{"ttl-fencing", "faults=pause", "duplicate", "lesser applied-in-order --faults duplicate"},
		{"ttl-fencing", "faults=pause", "clock-jump", "lesser grant-exclusion --faults clock-jump"},
		{"ttl-fencing", "faults=crash", "restart", "breaks no-stale-write --faults restart"},
		{"ttl-fencing", "pause=5s", "delay", "harmless up to 24h"},
		{"ttl-fencing", "pause=5s", "clock-jump", "lesser grant-exclusion up to 24h --clock-jump 1h"},
		{"ttl-fencing", "pause=5s", "duplicate", "lesser applied-in-order --faults duplicate=1"},
		{"k8s", "timed faults=partition=1", "pause", "breaks no-stale-write from 3s combined --faults partition=1,pause=1 --max-pause 3s"},
		{"zkqueue", "faults=none", "clock-jump", "immune"},
		{"liquibase", "faults=none", "crash", "lesser recoverable --faults crash"},
	} {
		p := plantest.Plan(plantest.Library(c.lock), c.words)
		e := plantest.Must(exposure.Survey(t.Context(), p, exposure.Query{Kinds: []string{c.kind}, Beside: true}))
		plantest.Equal(t, c.lock+" "+c.words+" and "+c.kind, describe(e.Faults[0]), c.want)
	}
}

func TestJobThatReadsBesideASafe(t *testing.T) {
	for _, c := range []struct{ lock, words, want string }{
		{"ttl", "faults=crash", "harmless --workload rmw"},
		{"ttl-fencing", "faults=crash", "breaks by pause --workload rmw --faults pause unless --reads fenced"},
		{"ttl-fencing", "faults=pause,crash", "breaks --workload rmw unless --reads fenced"},
		{"ttl-fencing", "faults=pause property=no-stale-write", "breaks --workload rmw --property no-lost-update unless --reads fenced"},
		{"ttl-fencing", "pause=5s", "breaks by pause --workload rmw --pause 5m unless --reads fenced"},
		{"ttl-fencing", "faults=pause workload=rmw reads=fenced", "harmless --workload rmw"},
		{"ttl", "faults=none workload=rmw", "harmless --workload rmw"},
		{"ttl", "faults=none workload=rmw property=grant-exclusion", "no question"},
		{"mongodb", "faults=none", "harmless --workload rmw"},
		{"rwlock", "faults=none property=no-stale-write", "not-modelled"},
		{"cron-lock", "faults=none", "no question"},
	} {
		e := plantest.Must(exposure.OfSafe(t.Context(), planWith(c.lock, "pause,crash", c.words)))
		plantest.Equal(t, c.lock+" "+c.words, describeReading(e.Reading), c.want)
	}
}

// A user's timed model is searched without its durations first, and each fault that spares it again with them.
func TestOtherFaultsOfAUsersModelWithDurations(t *testing.T) {
	for words, want := range map[string]string{
		"guard=fencing faults=none":         "pause: harmless; crash: harmless",
		"guard=fencing faults=pause":        "crash: harmless",
		"guard=fencing faults=pause ttl=1m": "crash: harmless",
	} {
		e := plantest.Must(exposure.OfSafe(t.Context(), plantest.Plan(plantest.Heartbeat(), words)))
		plantest.Equal(t, words, describeAll(e.Faults), want)
	}
}

func TestFixBesideASafeIsForTheLikeliestFaultThatBreaksIt(t *testing.T) {
	p := planWith("ttl", "crash,pause,restart", "faults=crash")
	e := plantest.Must(exposure.OfSafe(t.Context(), p))
	if err := exposure.AddFix(t.Context(), p, e); err != nil || e.Fix == nil {
		t.Fatalf("no fix: %v", err)
	}
	plantest.Equal(t, "the fix", e.Fix.Flags+" against "+e.Fix.Against, "--fencing against pause")
}

func TestLongerLeaseIsOfferedOnlyIfTheJobOutlastsThePresentOne(t *testing.T) {
	for flags, want := range map[string]string{
		"--ttl 10s --job-time 20s --faults none":           "25s for 20s",
		"--ttl 10s --job-time 10s --faults none":           "13s for 10s",
		"--ttl 10s --job-time 20s --pause 30s":             "1m5s for 20s",
		"--ttl 10s --work 20s --faults none":               "25s for 20s",
		"--ttl 10s --work 6s --workload rmw --faults none": "15s for 12s",
		"--ttl 10s --job-time 20s --faults restart":        "25s for 20s",
		"--ttl 10s --job-time 5s --pause 30s":              "none",
		"--ttl 1s --faults pause":                          "none",
	} {
		got := "none"
		if lease := plantest.Must(exposure.LongerLease(t.Context(), plantest.PlanWith("ttl", plantest.Flags(flags)))); lease != nil {
			got = lease.Value + " for " + lease.Work
		}
		plantest.Equal(t, flags, got, want)
	}
}

// The proof does not look for a stuck lock, so the searches of the other faults must not blame them for one.
func TestHarmOfAProofsOwnFaultsIsNotThatOfAnother(t *testing.T) {
	for faults, want := range map[string]string{"crash": "harmless", "none": "lesser recoverable --faults crash"} {
		e := plantest.Must(exposure.OfSafe(t.Context(), planWith("liquibase", "crash,pause", "prove faults="+faults)))
		got := describe(report.EffectOf(e.Faults, "pause"))
		if faults == "none" {
			got = describe(report.EffectOf(e.Faults, "crash"))
		}
		plantest.Equal(t, "beside "+faults, got, want)
	}
}
