package limits_test

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"lockcheck/checker/advice"
	"lockcheck/checker/plan"
	"lockcheck/checker/report"
	"lockcheck/checker/verify/plantest"
)

var (
	equal = plantest.Equal
	lease = edited() // of 10s, with work that takes 6s
)

// edited returns the lease with pairs of old and new text replaced.
func edited(pairs ...string) *plan.Target {
	return plantest.Model("lease", pairs...)
}

// only is like edited, but keeps only some of the lease's faults.
func only(kinds string, pairs ...string) *plan.Target {
	others := slices.DeleteFunc(slices.Clone(lease.FaultKinds()), func(kind string) bool { return strings.Contains(kinds, kind) })
	return edited(append(pairs, plantest.WithoutFaults(others...)...)...)
}

// plan plans a timed check.
func planFor(target *plan.Target, faults string, words ...string) *plan.Plan {
	return plantest.Plan(target, "timed faults="+faults+" "+strings.Join(words, " "))
}

func tolerances(t *testing.T, p *plan.Plan) *report.Tolerances {
	t.Helper()
	all, err := advice.Tolerances(t.Context(), p)
	if err != nil || all.Limit != nil {
		t.Fatal(err, all)
	}
	return all
}

func figures(limits ...report.FaultLimit) (all []string) {
	for _, l := range limits {
		text := fmt.Sprintf("%s %s..%s", l.Fault, l.LastSafe, l.FirstUnsafe)
		if l.Partition {
			text += " partition"
		}
		if l.Undecided || l.Sampled {
			text += " uncertain"
		}
		all = append(all, text+";")
	}
	return all
}

func TestTolerancesEqualTheClosedForm(t *testing.T) {
	got := tolerances(t, planFor(lease, ""))
	equal(t, "limits", figures(got.Limits...), "[pause 3.999s..4s; delay 3.499s..3.5s; drift 66.66%..66.67%; "+
		"pause 2.999s..3s partition; delay 2.499s..2.5s partition; drift 42.85%..42.86% partition; clock-jump 3.999s..4s;]")
	equal(t, "survived, need a longer lease, fatal, undecided", [][]string{got.Survived, got.NeedLongerLease, got.Fatal, got.Undecided},
		"[[partition crash] [failover] [restart] []]")
	equal(t, "longer lease", []any{got.HasLease, got.LongerLease, got.LongerLeaseFlags}, "[true 1m40s map[failover:--ttl 1m40s]]")
	equal(t, "takeover", []any{got.Takeover, got.TakeoverUndecided}, "[10s false]")
	var settings []string
	for _, d := range got.Settings {
		settings = append(settings, d.Flag)
	}
	equal(t, "durations", []any{got.Work.Value, got.Latency.Value, settings}, "[6s 500ms [ttl max-jump]]")
	if got.Unsafe || got.Leases != nil || got.WorkLimit != nil {
		t.Errorf("nothing was required, but got %+v", got)
	}
	if !slices.ContainsFunc(got.Request.CaveatList.Of(report.CaveatUntested), func(c report.Caveat) bool { return strings.Contains(c.Text, "loss") }) {
		t.Errorf("no caveat says that loss never fired: %v", got.Request.CaveatList)
	}
}

var noDrift = []string{"--! duration DRIFT", "--", "TTL/(1 + DRIFT), TTL/(1 - DRIFT)", "TTL, TTL"}

func TestShortestLease(t *testing.T) {
	target := only("pause delay partition", noDrift...)
	for _, c := range []struct {
		faults       string
		params       []string
		leases, work string
	}{
		{"", []string{"pause=3s"}, "[9.001s 10.001s]", "[work 6.999s..7s;]"},
		{"", []string{"pause=20s", "delay=1s"}, "[27.501s 28.501s]", "[work ..0s;]"},
		{"pause=2", []string{"pause=1s"}, "[8.001s 9.001s]", "[work 7.999s..8s;]"},
		{"", []string{"pause=1h"}, "[none up to 1h]", "[work ..0s;]"},
		{"", []string{"work=10s"}, "[10.001s]", ""},
		{"", []string{"work=9s"}, "[]", ""},
	} {
		got := tolerances(t, planFor(target, c.faults, c.params...))
		if r := got.Recommendation; r != nil && slices.ContainsFunc(r.Figures, func(f report.FigureChange) bool { return f.Worse && f.Figure != "failover" }) {
			t.Errorf("%v: the revised figures of a longer lease are worse: %+v", c.params, r.Figures)
		}
		var leases []string
		for i, l := range got.Leases {
			if l.Value == "" {
				l.Value = "none up to " + l.Longest
			} else if l.Option != "--ttl "+l.Value || l.Any || l.Undecided || l.Partition != (i == 1) {
				t.Errorf("%v: %+v", c.params, l)
			}
			leases = append(leases, l.Value)
		}
		if equal(t, fmt.Sprint("leases for ", c.params), leases, c.leases); c.work != "" {
			equal(t, fmt.Sprint("work for ", c.params), figures(*got.WorkLimit), c.work)
		}
	}
}

func TestListedFaultsAccompanyEveryCheck(t *testing.T) {
	got := tolerances(t, planFor(only("pause delay"), "delay=1"))
	equal(t, "limits", figures(got.Limits[:2]...), "[pause 2.499s..2.5s; delay 3.499s..3.5s;]")
	equal(t, "faults", []string{got.Limits[0].Faults, got.Limits[1].Faults}, "[ delay=1]")
}

func TestTakeover(t *testing.T) {
	for want, p := range map[string]*plan.Plan{
		"8s":    planFor(only("crash"), "", "drift=25%"),
		"never": planFor(only("crash", "holds(c) ==> begin undefine", "holds(c) & phase[c] != crashed ==> begin undefine"), ""),
		"":      planFor(only("crash", "scalarset(2)", "scalarset(1)"), ""),
	} {
		equal(t, "takeover", tolerances(t, p).Takeover, want)
	}
}

// The margin is the same from either side, and what it calls safe is rounded down.
func TestMargin(t *testing.T) {
	for _, c := range []struct {
		faults string
		params []string
		want   string // the fault, last safe, first unsafe, below, adds up
	}{
		{"pause=1", []string{"max-pause=3.999s"}, "[pause 3.999s 4s 4s false]"},
		{"pause=1", []string{"max-pause=4s"}, "[pause 3.999s 4s 4s false]"},
		{"pause=1", []string{"max-pause=3999.5ms"}, "[pause 3.999s 4s 4s false]"},
		{"pause=1", []string{"max-pause=48h"}, "[pause 3.999s 4s 4s false]"},
		{"pause=1", []string{"work=6000.5ms"}, "[pause 3.999s 4s 3.99s false]"},
		{"pause=3", nil, "[pause 1.333s 1.334s 1.33s false]"},
		{"delay=1", nil, "[delay 3.499s 3.5s 3.5s false]"},
		{"pause", []string{"work=9.99s"}, "[pause 0s 1ms 0s true]"},
		{"pause=1", []string{"work=10s"}, "[pause  0s  false]"},
	} {
		p := planFor(lease, c.faults, c.params...)
		r, err := plantest.Verdict(t.Context(), p)
		if err == nil {
			err = advice.AddMargin(t.Context(), p, r)
		}
		if err != nil || r.Margin == nil || r.Margin.Limit != "" || r.Margin.Unclear {
			t.Fatal(c, err, r.Margin)
		}
		m := r.Margin
		equal(t, fmt.Sprint(c.faults, c.params), []any{m.Fault, m.LastSafe, m.FirstUnsafe, m.Below, m.Adds}, c.want)
	}
}

func TestLimitsBesideAVerdict(t *testing.T) {
	complete := func(p *plan.Plan) *report.Report {
		r, err := plantest.Verdict(t.Context(), p)
		if err == nil {
			err = advice.Complete(t.Context(), p, r, advice.Details{Repairs: true})
		}
		if err != nil {
			t.Fatal(err)
		}
		return r
	}
	if r := complete(planFor(lease, "partition=1")); r.Margin != nil || r.Single != nil || r.Work == nil {
		t.Errorf("a SAFE without a pause has the margin %v, the single limit %v and the work limit %v", r.Margin, r.Single, r.Work)
	} else {
		equal(t, "work", figures(*r.Work), "[work 8.999s..9s;]")
	}
	if r := complete(planFor(lease, "pause", "work=9.99s")); r.Work != nil || r.Single == nil {
		t.Errorf("pauses that add up have the single limit %v and the work limit %v", r.Single, r.Work)
	} else {
		equal(t, "one pause", figures(*r.Single), "[pause 9ms..10ms;]")
	}
}

// In this lease, more work also makes the lease longer, so no direction is known.
func tied() *plan.Target {
	return edited(`TTL 10s`, `TTL 2*WORK+MAX_PAUSE`)
}

func TestThreshold(t *testing.T) {
	for _, c := range []struct {
		target *plan.Target
		advice.Range
		want string // the effect, last safe, first unsafe, stretches, refused values
	}{
		{lease, advice.Range{Flag: "max-pause"}, "[harms 3.999s 4s [{0s 3.999s safe} {4s 24h unsafe}] []]"},
		{lease, advice.Range{Flag: "max-pause", From: "1s", To: "8.5s", Step: "2s"}, "[harms 3s 5s [{1s 3s safe} {5s 7s unsafe}] []]"},
		{lease, advice.Range{Flag: "max-pause", To: "3s"}, "[harms 3s  [{0s 3s safe}] []]"},
		{lease, advice.Range{Flag: "max-pause", From: "4s", To: "4s"}, "[harms  4s [{4s 4s unsafe}] []]"},
		{lease, advice.Range{Flag: "max-pause", From: "3s", To: "4s", Step: "1s"}, "[harms 3s 4s [{3s 3s safe} {4s 4s unsafe}] []]"},
		{lease, advice.Range{Flag: "drift"}, "[harms 42.85% 42.86% [{0% 42.85% safe} {42.86% 99.99% unsafe}] []]"},
		{lease, advice.Range{Flag: "unused"}, "[none   [] []]"},
		{tied(), advice.Range{Flag: "work", From: "0s", To: "2s", Step: "1s"}, "[unclear 1s 0s [{0s 0s unsafe} {1s 2s safe}] []]"},
		{edited("TTL 10s", "TTL 4s+WORK/2"), advice.Range{Flag: "work", From: "0s", To: "8s", Step: "1s"}, "[unclear 5s 6s [{0s 5s safe} {6s 8s unsafe}] []]"},
	} {
		got, err := advice.Threshold(t.Context(), planFor(c.target, "pause=1"), c.Range)
		if err != nil {
			t.Fatal(c.Range, err)
		}
		equal(t, fmt.Sprint(c.Range), []any{got.Effect, got.LastSafe, got.FirstUnsafe, got.Stretches, got.Refused}, c.want)
		if (got.Before != nil) != (got.LastSafe != "") || (got.Beyond != nil) != (got.FirstUnsafe != "") ||
			got.Before != nil && got.Before.Violation() != nil || got.Beyond != nil && got.Beyond.Violation() == nil {
			t.Errorf("%v: the checks on either side are %v and %v", c.Range, got.Before, got.Beyond)
		}
	}
}

func TestThresholdOfADurationThatHelps(t *testing.T) {
	p := planFor(edited("TTL/(1 - DRIFT)]", "inf)"), "pause=1")
	for r, want := range map[advice.Range]string{
		{Flag: "ttl"}:                        "[helps [{1s 7s unsafe} {7.001s 1h safe}] [0s 999ms 1h0m0.001s 24h]]",
		{Flag: "ttl", To: "5s", Step: "1s"}:  "[helps [{1s 5s unsafe}] [0s 0s]]",
		{Flag: "ttl", From: "8s", To: "60m"}: "[helps [{8s 1h safe}] []]",
	} {
		got, err := advice.Threshold(t.Context(), p, r)
		if err != nil {
			t.Fatal(r, err)
		}
		var refused []string
		for _, x := range got.Refused {
			refused = append(refused, x.From, x.To)
		}
		equal(t, fmt.Sprint(r), []any{got.Effect, got.Stretches, refused}, want)
	}
}

func TestInvalidRanges(t *testing.T) {
	p := planFor(tied(), "pause=1", "travel=1s")
	for r, want := range map[advice.Range]string{
		{}:                                    "needs a duration",
		{Flag: "travel"}:                      "cannot also be set",
		{Flag: "drift", Step: "0%"}:           "above zero",
		{Flag: "drift", From: "2%", To: "1%"}: "beyond",
		{Flag: "work", From: "0s"}:            "or set --ttl, which",
		{Flag: "work", From: "0s", To: "5s"}:  "5,001 values",
	} {
		if _, err := advice.Threshold(t.Context(), p, r); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%v: error %v, want %q", r, err, want)
		}
	}
	for x, want := range map[string]string{
		"work":               "its range",
		"work=1s":            "its range",
		"work=1s..1s":        "ascending",
		"work=1s..2s:1":      "from 2 to",
		"work=1s..2s:1001":   "from 2 to",
		"work=1s..2s:0s":     "above zero",
		"work=1s..2s:1ms":    "more than 1000",
		"work=1s..2s:1000":   "every cell is checked",
		"max-pause=1s..2s:2": "both",
	} {
		if _, err := advice.Map(t.Context(), p, advice.Grid{X: x, Y: "max-pause=0s..1s"}); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: error %v, want %q", x, err, want)
		}
	}
}

// A map infers most cells from its border or from lines, depending on the known directions.
func TestEveryCellOfAMap(t *testing.T) {
	helps := edited("TTL/(1 - DRIFT)]", "inf)")
	for _, c := range []struct {
		target *plan.Target
		x, y   string
		border bool
		safe   func(x, y float64) bool // in seconds
	}{
		{lease, "work=4s..11s:1s", "max-pause=0s..7s:4", true, func(x, y float64) bool { return x+y < 10 }},
		{helps, "ttl=0s..12s:2s", "max-pause=0s..4s:3", true, func(x, y float64) bool { return 6+y < x }},
		{helps, "max-pause=0s..4s:3", "ttl=0s..12s:2s", true, func(x, y float64) bool { return 6+x < y }},
		{lease, "ttl=0s..12s:2s", "max-pause=0s..4s:3", false, func(x, y float64) bool { return 6+y < x }},
		{lease, "max-pause=0s..4s:3", "ttl=0s..12s:2s", false, func(x, y float64) bool { return 6+x < y }},
		{tied(), "work=0s..2s:3", "max-pause=1s..2s:2", false, func(x, _ float64) bool { return x > 0 }},
	} {
		checked := 0
		m, err := advice.Map(t.Context(), planFor(c.target, "pause=1"), advice.Grid{X: c.x, Y: c.y, Traces: true, OnCell: func(int, int, string) { checked++ }})
		if err != nil || m.Limit != nil || m.Border != c.border || checked == 0 || m.Checks == 0 {
			t.Fatalf("%s by %s: error %v, %d cells checked in %+v", c.x, c.y, err, checked, m)
		}
		for j, row := range m.Cells {
			for i, cell := range row {
				x, _ := time.ParseDuration(m.X.Values[i])
				y, _ := time.ParseDuration(m.Y.Values[j])
				want := "[unsafe one-holder false]"
				if m.X.Flag == "ttl" && x == 0 || m.Y.Flag == "ttl" && y == 0 {
					want = "[refused  true]"
					equal(t, "rule", cell.Rule != "", "true")
				} else if c.safe(x.Seconds(), y.Seconds()) {
					want = "[safe  false]"
				}
				equal(t, fmt.Sprint(m.X.Flag, " ", x, " by ", m.Y.Flag, " ", y), []any{cell.Answer, cell.Property, cell.Why != ""}, want)
			}
		}
	}
}

func TestAxesKeepTheirEndsAndRoundTheRest(t *testing.T) {
	for axis, want := range map[string]string{
		"work=0s..10s:4":       "[0s 3.3s 6.7s 10s]",
		"work=1ms..1001ms:3":   "[1ms 500ms 1.001s]",
		"work=1s..3s:1s":       "[1s 2s 3s]",
		"work=1s..3.999s:1s":   "[1s 2s 3s]",
		"work=0ns..2ns:5":      "[0s 1ns 2ns]",
		"drift=0%..10%:4":      "[0% 3.3% 6.7% 10%]",
		"max-delay=1s..1.2s:2": "[1s 1.2s]",
	} {
		m, err := advice.Map(t.Context(), planFor(lease, "pause=1"), advice.Grid{X: axis, Y: "max-pause=0s..1s:2"})
		if err != nil {
			t.Fatal(axis, err)
		}
		equal(t, axis, m.X.Values, want)
	}
}

func TestInterruptionClaimsNothing(t *testing.T) {
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	p := planFor(edited(), "pause=1")
	if got, err := advice.Threshold(ctx, p, advice.Range{Flag: "max-pause"}); err != nil || got.Limit == nil || got.Stretches != nil {
		t.Errorf("threshold: error %v in %+v", err, got)
	}
	if m, err := advice.Map(ctx, p, advice.Grid{X: "work=0s..1s:2", Y: "max-pause=0s..1s:2"}); err != nil || m.Limit == nil || m.Cells[0][0].Answer != "undecided" {
		t.Errorf("map: error %v in %+v", err, m)
	}
	got, err := advice.Tolerances(ctx, p)
	if err != nil || got.Limit == nil || got.Undecided == nil || !got.TakeoverUndecided || slices.Concat(got.Survived, got.Fatal) != nil {
		t.Errorf("tolerances: error %v in %+v", err, got)
	}
}

func TestMarginTellsALesserHarmFromTheResultsOwn(t *testing.T) {
	for job, want := range map[string]string{"45s": "no-stale-write", "55s": ""} {
		p := plantest.Plan(plantest.Library("redis"), "ttl=60s pause=9s clock-jump=9s travel=2s job-time="+job)
		r := plantest.Must(plantest.Verdict(t.Context(), p))
		if err := advice.AddMargin(t.Context(), p, r); err != nil || r.Margin.LastSafe != "" || r.Margin.Spares != want {
			t.Errorf("%s: got %+v, %v", job, r.Margin, err)
		}
	}
}
