package describe

import (
	"fmt"
	"strings"
	"testing"

	"lockcheck/checker/report"
)

// tolerancesWith returns those of a lock that survives a crash, and that a deleted lock breaks.
func tolerancesWith(r *report.Recommendation) *report.Tolerances {
	request := ttlReport()
	request.Result = nil
	request.Config.Faults = nil
	request.CaveatList = assuming(ourLease, noDrift)
	return &report.Tolerances{Request: request, Survived: []string{"crash"}, Fatal: []string{"reap"}, Recommendation: r}
}

func TestRecommendationDoesNotRepeatTheHeadline(t *testing.T) {
	settings := []report.OptionChange{{Name: "ttl", Before: "30s", After: "20s"}}
	for answer, r := range map[string]report.Recommendation{
		"needs shorter durations":      {MaxFailover: "25s", Options: "--ttl 20s", Settings: settings, Trade: true, Shorter: true},
		"a pause of 5s":                {Pause: "5s", Options: "--ttl 20s", Settings: settings},
		"safe in a partition":          {Pause: "5s", Options: "--ttl 20s", Settings: settings, Partition: true},
		"a takeover within 25s":        {MaxFailover: "25s", Options: "--ttl 20s", Conflict: true, Availability: &report.Availability{Longest: "45s"}},
		"a pause of 1h with 20% to sp": {Pause: "1h", Obstacle: "no lease is enough"},
	} {
		r.Varied = []string{"ttl"}
		tolerances := tolerancesWith(&r)
		for _, tolerances.Unsafe = range []bool{false, true} { // then the headline has other news
			a := BriefThresholdOf(tolerances)
			if got := fmt.Sprint(a.Clause, a.Facts()); strings.Count(got, answer) != 1 {
				t.Errorf("want %q once in %s", answer, got)
			}
		}
	}
}

func TestPresentFiguresBelowNewSettingsSaySo(t *testing.T) {
	settings := []report.OptionChange{{Name: "ttl", Flag: "ttl", Before: "30s", After: "50s"}}
	for _, r := range []*report.Recommendation{
		{Pause: "25s", Options: "--ttl 50s", Settings: settings},
		{Pause: "25s", Concession: &report.Concession{Headroom: true, Settings: settings}},
	} {
		r.Varied = []string{"ttl"}
		tolerances := tolerancesWith(r)
		tolerances.Takeover = "30s"
		a := ThresholdOf(tolerances)
		figures := a.Parts[2]
		if len(figures.Lists) == 0 {
			t.Errorf("%+v has no list", r)
		}
		for _, list := range figures.Lists {
			if !strings.HasPrefix(list.Heading, "With the present settings") {
				t.Errorf("a heading is %q", list.Heading)
			}
		}
		if len(figures.Sentences) > 0 && !strings.Contains(figures.Sentences[0], "present settings") {
			t.Errorf("the sentences are %q", figures.Sentences)
		}
		if got := fmt.Sprint(a.Parts[3].Facts); strings.Contains(got, "30s") {
			t.Errorf("the old lease is assumed: %s", got)
		}
	}
}

func TestFixThatLeavesAHarmSaysWhatItCures(t *testing.T) {
	deleted := report.FaultEffect{Kind: "reap", Outcome: report.Breaks}
	fix := &report.Fix{FencesWrites: true, Flags: "--fencing", Faults: []report.FaultEffect{{Kind: "pause", Outcome: report.Harmless}, deleted}}
	tolerances := tolerancesWith(nil)
	tolerances.Exposure = &report.Exposure{Property: "no-stale-write", Fix: fix, Faults: []report.FaultEffect{{Kind: "pause", Outcome: report.Breaks}, deleted}}
	wantLines(t, toleranceFix(tolerances),
		"Fix: Fence writes (--fencing) and any read. That cures client pauses.", "Even so: A deleted lock can overwrite data.")

	fix.Against = "failover"
	fix.Leaves = "no-lost-write"
	fix.Left.Property = fix.Leaves
	if got := fmt.Sprint(toleranceFix(tolerances)); !strings.Contains(got, "After a failover") {
		t.Errorf("the harm has no cause: %s", got)
	}
}

func TestLimitThatNeedsZeroLatencyIsNotListedAsSafe(t *testing.T) {
	tolerances := tolerancesWith(nil)
	tolerances.Survived = []string{"delay"}
	tolerances.Limits = []report.FaultLimit{{Fault: "delay", LastSafe: "24h", NeedsNoLatency: true}}
	if got := safeFrom(tolerances); got != nil {
		t.Errorf("got %q", got)
	}
}

func TestLostPartitionStandsOnce(t *testing.T) {
	figure := report.FigureChange{Figure: "pause", Partition: true, Before: "11m", After: "0s", Worse: true}
	r := &report.Recommendation{Trade: true, Figures: []report.FigureChange{figure}, NoLongerSurvived: []string{"partition"}}
	if got := figureChanges(r, "work"); len(got) != 1 {
		t.Errorf("got %q", got)
	}
}

func TestDriftUnderEffectIsNotListedAgain(t *testing.T) {
	r := &report.Recommendation{Outage: "20s", Options: "--ttl 40s", Figures: []report.FigureChange{{Figure: "drift", Before: "76%", After: "90%"}}}
	tolerances := tolerancesWith(r)
	tolerances.Request.Config.Durations = []report.Duration{{Flag: "drift", Value: "0%"}}
	tolerances.Limits = []report.FaultLimit{{Fault: "drift", LastSafe: "75%", FirstUnsafe: "76%"}}
	for _, c := range []struct {
		form   form
		keep   bool // then the result has no Effect
		listed int
	}{{brief, false, 0}, {brief, true, 1}, {long, false, 1}} {
		r.Keep = c.keep
		if _, harms := splitDrift(c.form, tolerances); len(harms) != c.listed {
			t.Errorf("%+v: got %q", c, harms)
		}
	}
}

func TestLeaseStandsBesideTheLockUnlessTheNewSettingsShowIt(t *testing.T) {
	lease := report.OptionChange{Name: "ttl", Before: "30s", After: "50s"}
	renewal := report.OptionChange{Name: "renew", Before: "10s", After: "15s"}
	for want, settings := range map[string][]report.OptionChange{
		"Lease lock.": {lease, renewal},
		"Lease lock, with a lease of 30s, renewed every 10s.": {lease},
	} {
		tolerances := tolerancesWith(&report.Recommendation{Pause: "25s", Settings: settings})
		tolerances.Request.Renewal = &report.Renewal{Lease: "30s", Every: "10s"}
		if got := lockText(tolerances); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

func TestEffectDoesNotCallALeadersShutdownItsWork(t *testing.T) {
	for flag, want := range map[string]string{"shutdown": "safe time to stop (--shutdown) with your pause", "job-time": "safe work with your pause"} {
		tolerances := tolerancesWith(&report.Recommendation{
			Pause: "20s", Options: "--ttl 85s", Varied: []string{"ttl"},
			Figures: []report.FigureChange{{Figure: "work", Before: "0s", After: "55s"}},
		})
		tolerances.Work = &report.Duration{Flag: flag}
		if got := fmt.Sprint(recommendationFacts(tolerances)); !strings.Contains(got, want) {
			t.Errorf("want %q in %s", want, got)
		}
	}
}
