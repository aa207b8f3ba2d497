package exposure_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"lockcheck/checker/advice/internal/exposure"
	"lockcheck/checker/plan"
	"lockcheck/checker/report"
	"lockcheck/checker/verify/plantest"
)

func TestWhichLocksAreTriedWithAJobThatReads(t *testing.T) {
	const lostUpdate = `invariant "no-lost-update" intact();  --! when WORKLOAD = rmw`
	renamed := []string{`"no-stale-write"`, `"intact"`}
	observed := func(annotation, call string) *plan.Target {
		return plantest.Text(toy, lostUpdate, `invariant "no-lost-update" intact();  `+annotation,
			"startstate", "procedure note_read(); begin end;\nstartstate",
			"function intact", `rule "Read" begin `+call+" end;\nfunction intact")
	}
	for name, c := range map[string]struct {
		target *plan.Target
		want   string
	}{
		"a lock with both jobs":    {plantest.Text(toy), "harmless --workload rmw"},
		"its own names, a guard":   {plantest.Text(toy, renamed...), "harmless --workload rmw"},
		"its own names, no guard":  {plantest.Text(toy, append(renamed, "--! repair", "--", "--! param guard", "--")...), "no question"},
		"one job, which is blind":  {plantest.Text(toy, "--! param workload", "--"), "not-modelled"},
		"one job, which reads":     {plantest.Text(toy, "write;  --! param workload", "rmw; --"), "no question"},
		"every job reports a read": {observed("--! when-called note_read", "note_read();"), "no question"},
		"the invariant is plain":   {observed("", "note_read();"), "harmless --workload rmw"},
	} {
		s := play(c.target, "faults=crash", nil)
		plantest.Equal(t, name, describeReading(exposure.Reading(t.Context(), s.Plan)), c.want)
	}
}

func TestFaultsUnderWhichAJobThatReadsIsTried(t *testing.T) {
	search := func(faults string) string { return "--workload rmw --faults " + faults + " --property no-lost-update" }
	for _, c := range []struct {
		faults, extra string
		outcomes      script
		want          []string
		outcome       report.Outcome
	}{
		{"pause", "", nil, []string{"pause"}, report.Harmless},
		{"crash,failover", "", nil, []string{"crash,failover"}, report.Harmless},
		{"pause,crash", "", nil, []string{"pause", "pause,crash"}, report.Harmless},
		{"pause,crash", "", script{search("pause"): "no-lost-update"}, []string{"pause"}, report.Breaks},
		{"crash,failover", "crash loss", nil, []string{"crash,failover"}, report.Harmless},
		{"crash,failover", "crash", script{search("crash,failover"): "undecided"}, []string{"crash,failover", "crash"}, report.NotDecided},
		{"crash", "failover", script{search("failover"): "undecided"}, []string{"crash", "failover"}, report.NotDecided},
	} {
		s := play(plantest.Text(toy), "faults="+c.faults, c.outcomes)
		job := exposure.Reading(t.Context(), s.Plan, strings.Fields(c.extra)...)
		for i, faults := range c.want {
			c.want[i] = search(faults)
		}
		plantest.Equal(t, c.faults+" and "+c.extra, fmt.Sprint(job.Outcome, s.searches), fmt.Sprint(c.outcome, c.want))
	}
}

// The search without stalls bypasses the script.
func TestStallsAreForgottenOnlyForALargeFencedLock(t *testing.T) {
	for words, want := range map[string]bool{"clients=3 guard=reject-lower": true, "clients=2 guard=reject-lower": false, "clients=3": false} {
		s := play(library("ttl"), words+" faults=none", nil)
		if job := exposure.Reading(t.Context(), s.Plan); job.Outcome != report.Harmless || (s.searches == nil) != want {
			t.Errorf("%s: got %v after %s", words, job.Outcome, s.searched())
		}
	}
}

func TestFencedReadsAreOfferedOnlyIfTheyRepairTheJob(t *testing.T) {
	const plain = "--guard fencing --workload rmw --faults pause --property no-lost-update"
	const fenced = "--guard fencing --reads fenced --workload rmw --faults pause --property no-lost-update"
	for _, c := range []struct {
		outcomes script
		want     string
	}{
		{nil, "harmless --workload rmw"},
		{script{plain: "no-lost-update"}, "breaks --workload rmw unless --reads fenced"},
		{script{plain: "no-lost-update", fenced: "no-lost-update"}, "breaks --workload rmw"},
	} {
		s := play(plantest.Text(toy), "guard=fencing faults=pause", c.outcomes)
		e := plantest.Must(exposure.Survey(t.Context(), s.Plan, exposure.Query{Kinds: []string{}, Reading: true}))
		plantest.Equal(t, s.searched(), describeReading(e.Reading), c.want)
		if triesFencedReads := slices.Contains(s.searches, fenced); triesFencedReads != (c.outcomes != nil) {
			t.Errorf("the searches are %s", s.searched())
		}
	}
}

// A SAFE that has checked the job that reads needs no further search to say so.
func TestVerdictCoversAJobThatReadsOnlyWithItsProperty(t *testing.T) {
	for words, want := range map[string]report.Outcome{
		"workload=rmw":                         report.Harmless,
		"workload=rmw property=no-stale-write": report.NotDecided,
	} {
		s := play(plantest.Text(toy), "faults=crash "+words, script{"--workload rmw --faults crash --property no-lost-update": "undecided"})
		plantest.Equal(t, words, plantest.Must(exposure.OfSafe(t.Context(), s.Plan)).Reading.Outcome, string(want))
	}
}
