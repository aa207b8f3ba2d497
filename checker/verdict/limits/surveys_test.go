package limits_test

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"
	"testing"

	"lockcheck/checker/advice"
	"lockcheck/checker/plan"
	"lockcheck/checker/plan/subject"
	"lockcheck/checker/report"
	"lockcheck/checker/verdict/limits"
	"lockcheck/checker/verify/plantest"
	"lockcheck/model/effort"
	"lockcheck/specs"
)

func TestShortestLeaseSaysWhatItIsFor(t *testing.T) {
	target := only("pause delay", noDrift...)
	for words, want := range map[string]string{
		"pause=1s":                         "a pause of 1s",
		"faults=pause=2 pause=1s delay=2s": "2 pauses of 1s and a delay of 2s",
		"work=10s":                         "work that takes 10s",
		"work=10s delay=1s":                "a delay of 1s",
		"ttl=5s":                           "", // nobody asked for the work time
	} {
		got := ""
		for _, l := range tolerances(t, planFor(target, "", words)).Leases {
			got += l.Faults
		}
		equal(t, words, got, want)
	}
}

// The work of 6s needs a drift under 66.67%, and in a partition one under 42.86%.
func TestMeasureFindsTheLimitsOfUnsafeSettings(t *testing.T) {
	survey := limits.NewSurvey(t.Context(), planFor(only("pause partition"), "", "drift=80%"))
	got, err := survey.Measure([]report.FaultLimit{
		{Fault: "pause", Flag: "max-pause"}, {Fault: "drift", Flag: "drift"}, {Fault: "drift", Flag: "drift", Partition: true},
	})
	if err != nil {
		t.Fatal(err)
	}
	equal(t, "limits", figures(got...), "[pause ..0s; drift 66.66%..66.67%; drift 42.85%..42.86% partition;]")
}

// An election that lasts longer than the lease breaks every lease, unless it keeps its present length.
func TestLongerLeaseKeepsADurationThatFollowsIt(t *testing.T) {
	effort.SkipBelow(t, effort.Standard)
	follows := slices.Concat(noDrift, []string{"--! duration UNUSED 1s", "--! duration ELECTION TTL+1s", "[0, 50s]", "[0, ELECTION]"})
	target := only("failover", follows...)
	equal(t, "flags", tolerances(t, planFor(target, "")).LongerLeaseFlags, "map[failover:--ttl 1m40s --election 11s]")
	equal(t, "a product with an option for it", tolerances(t, planFor(plantest.Product("bullmq", "loss"), "")).LongerLeaseFlags, "map[loss:--ttl 5m --renew 15s]")
}

// ZooKeeper's client renews after a third of the session, and the servers grant at most 40s.
func TestProductsFiguresAreInItsOwnUnitsAndRaiseItsCap(t *testing.T) {
	effort.SkipBelow(t, effort.Standard)
	got := tolerances(t, planFor(plantest.Product("kazoo", "pause"), "", "pause=60s"))
	equal(t, "lease", got.Leases[0].Option, "--session_timeout 91 --maxSessionTimeout 91000")
	equal(t, "recommended", got.Recommendation.Options, "--session_timeout 110 --maxSessionTimeout 110000")
	equal(t, "pause", figures(got.Limits[0]), "[pause 6.666s..6.667s;]")
	equal(t, "takeover, failover and a hanging call", []string{got.Takeover, got.Availability.Longest, got.Availability.Outage(report.OutageHang).FirstUnsafe}, "[10s 12s 6.666s]")
	if len(got.Notes) != 1 || !strings.HasPrefix(got.Notes[0], "session_timeout: ") {
		t.Errorf("the notes are %q, want that of the lease's option", got.Notes)
	}
}

func TestOptionChangesNothingButItsFlag(t *testing.T) {
	for _, c := range []struct{ product, words, flag, want string }{
		{"redis", "", "ttl", "PX"}, // the first of two
		{"redisson", "", "ttl", "lockWatchdogTimeout"},
		{"redisson", "renewal=off", "ttl", "leaseTime"},
		{"redisson", "", "max-pause", "max-pause"},
	} {
		target := plantest.Library(c.product)
		p := planFor(target, "", c.words)
		check := &plan.Plan{Config: subject.Config{Model: p.Model, Settings: p.Settings, Request: p.Request, Entry: *target.Entry}}
		equal(t, fmt.Sprint(c), subject.OptionFor(&check.Config, c.flag).Name, c.want)
	}
}

func TestEntryExemptsAFault(t *testing.T) {
	target := only("crash partition", noDrift...)
	target.Entry = &specs.Entry{Name: "own", NotApplicable: map[string]specs.Exemption{"partition": {Reason: "one machine"}}}
	got := tolerances(t, planFor(target, "", "max-failover=8s"))
	equal(t, "survived", got.Survived, "[crash]")
}

func TestFaultThatNeverFiresHasNoFigure(t *testing.T) {
	idle := slices.Concat(noDrift, []string{"--! fault pause\n", "--! fault pause\n false &", "!jumped ==>", "false ==>"})
	got := tolerances(t, planFor(only("pause clock-jump partition", idle...), ""))
	if caveats := fmt.Sprint(got.Request.CaveatList); got.Limits != nil || !strings.Contains(caveats, "clock-jump, pause never fired") {
		t.Errorf("the limits are %v, with the caveats %s", got.Limits, caveats)
	}
}

func TestFigureIsLeftOutIfItRepeatsAnother(t *testing.T) {
	for reconnect, want := range map[string]string{
		"[0, 0]":  "[pause 3.999s..4s;]",
		"[0, 1s]": "[pause 3.999s..4s; pause 2.999s..3s partition;]",
	} {
		target := only("pause partition", slices.Concat(noDrift, []string{"[0, 1s]", reconnect})...)
		equal(t, reconnect, figures(tolerances(t, planFor(target, "")).Limits...), want)
	}
}

func TestTakeoverOfAModelThatForgetsACrashedClientsLease(t *testing.T) {
	const rule = `rule "Finish"`
	for want, extra := range map[string]string{
		"10s": `rule "Forget" holds(c) & phase[c] = crashed ==> begin undefine owner; end;`, // a pause stands for the crash
		"":    `rule "Join" phase[c] = idle ==> begin phase[c] := waiting; end;`,            // the lock is not exclusive
	} {
		target := only("pause crash", slices.Concat(noDrift, []string{rule, extra + "\n" + rule, `"Elect"  --!`, `"Elect"  --! atomic`, "c = d | !believes(c) | !believes(d)", "true"})...)
		got := tolerances(t, planFor(target, ""))
		equal(t, extra, []any{got.Takeover, got.TakeoverUndecided}, "["+want+" false]")
	}
}

func TestRunTimeErrorBehindAFigureIsNamed(t *testing.T) {
	failing := only("pause", "holds(c) ==> begin undefine", "holds(c) ==> begin if believes(c) then error \"late\"; end; undefine")
	for target, want := range map[*plan.Target]bool{failing: true, only("pause"): false} {
		m := plantest.Must(advice.Map(t.Context(), planFor(target, "pause=1"), advice.Grid{X: "work=1s..2s:2", Y: "max-pause=0s..20s:2"}))
		if got := m.Question.CaveatList.HasRunTimeError(); got != want {
			t.Errorf("the caveats are %v", m.Question.CaveatList)
		}
		var idle []string
		for _, d := range m.Question.Config.Durations {
			if d.Idle && slices.Contains([]string{"ttl", "work", "max-pause", "unused"}, d.Flag) {
				idle = append(idle, d.Flag)
			}
		}
		equal(t, "durations that the map does not assume", idle, "[work max-pause unused]")
	}
}

func TestSizeOfAFaultThatBreaksTheLock(t *testing.T) {
	got := plantest.Must(advice.Explain(t.Context(), planFor(only("pause clock-jump", noDrift...), "pause=1,clock-jump=1"))).Report.Exposure
	var sizes []string
	for _, f := range got.Faults {
		sizes = append(sizes, f.Flags+";")
	}
	equal(t, "flags", sizes, "[--pause 4s; --clock-jump 4s;]")
}

// Short pauses add up, so the search of a long lease takes larger steps and says what one pause may be.
func TestThresholdOfRepeatedPausesIsCoarseForALongLease(t *testing.T) {
	target := only("pause", noDrift...)
	for _, c := range []struct {
		faults, words string
		advice.Range
		want string
	}{
		{"pause", "ttl=60s work=59.999s", advice.Range{}, "[1ms 1ms]"},
		{"pause", "ttl=200s work=199s", advice.Range{}, "[1s 1s]"},
		{"pause", "ttl=200s work=199.999s", advice.Range{To: "1h"}, "[1ms 1ms]"},
		{"pause", "ttl=200s work=199.999s", advice.Range{From: "0s"}, "[1ms 1ms]"},
		{"pause=1", "ttl=200s work=199s", advice.Range{}, "[1ms ]"},
	} {
		c.Flag = "max-pause"
		got := plantest.Must(advice.Threshold(t.Context(), planFor(target, c.faults, c.words, "max-states=500"), c.Range))
		single := ""
		if got.Single != nil {
			single = got.Single.FirstUnsafe
		}
		equal(t, fmt.Sprint(c.faults, " ", c.words), []string{got.Step, single}, c.want)
	}
}

func TestThresholdSearchesARangeThatExcludesThePresentValue(t *testing.T) {
	window := edited("TTL/(1 - DRIFT)]", "inf)", "TTL <= 1h", "TTL <= 1h \"long\"\n--! requires WORK >= 5s \"short\"\n--! requires WORK <= 20s")
	p := planFor(window, "pause=1")
	if _, err := advice.Threshold(t.Context(), p, advice.Range{Flag: "work", To: "4s"}); err == nil || !strings.Contains(err.Error(), "no value from 0s to 4s is valid") {
		t.Errorf("a range without a valid value: error %v", err)
	}
	got := plantest.Must(advice.Threshold(t.Context(), p, advice.Range{Flag: "work", To: "400s", Step: "4s"}))
	equal(t, "steps that miss the present value", got.Stretches, "[{8s 8s safe} {12s 20s unsafe}]")
}

func TestThresholdThatIsScannedReportsItsFirstFlip(t *testing.T) {
	// The lease is 4s + WORK/2, and the work starts only after a pause of 1s.
	target := edited("TTL 10s", "TTL 4s+WORK/2", "TTL >= 1s", "TTL >= 5s")
	for r, want := range map[advice.Range]string{
		{From: "0s", To: "4s"}: "[4s  1]",
		{From: "7s", To: "9s"}: "[ 7s 0]",
		{From: "1s", To: "7s"}: "[5s 6s 1]",
	} {
		r.Flag, r.Step = "work", "1s"
		got := plantest.Must(advice.Threshold(t.Context(), planFor(target, "pause=1"), r))
		equal(t, fmt.Sprint(r), []any{got.LastSafe, got.FirstUnsafe, len(got.Refused)}, want)
	}
}

func TestMarginNeedsATimedVerdictAndAKnownDirection(t *testing.T) {
	margin := func(p *plan.Plan) *report.Report {
		r := plantest.Must(plantest.Verdict(t.Context(), p))
		if err := advice.Complete(t.Context(), p, r, advice.Details{Repairs: true}); err != nil {
			t.Fatal(err)
		}
		return r
	}
	target := only("pause")
	for name, p := range map[string]*plan.Plan{
		"untimed":    plantest.Plan(target, "faults=pause=1"),
		"incomplete": planFor(target, "pause=1", "max-states=1"),
		"no effect":  planFor(only("pause", "[0, MAX_PAUSE]", "[0, 5s]"), "pause=1"),
	} {
		if r := margin(p); r.Margin != nil || r.Work != nil || r.Single != nil {
			t.Errorf("%s: margin %v, work limit %v, single limit %v", name, r.Margin, r.Work, r.Single)
		}
	}
	if m := margin(planFor(only("pause", "TTL 10s", "TTL 9s+MAX_PAUSE"), "pause=1")).Margin; m == nil || !m.Unclear || m.LastSafe != "" {
		t.Errorf("a lease that follows the pause has the margin %+v", m)
	}
	if r := margin(planFor(target, "pause=1")); r.Margin.Work != "--work 6s" || r.Single != nil {
		t.Errorf("one pause has the margin %+v and the single limit %v", r.Margin, r.Single)
	}
	if r := margin(planFor(only("pause", "[0, WORK]", "[0, 6s]"), "pause=1")); r.Margin.Work != "" || r.Work != nil {
		t.Errorf("an unused work time has the margin %+v and the limit %v", r.Margin, r.Work)
	}
}

func marginOf(t *testing.T, p *plan.Plan) *report.Margin {
	t.Helper()
	r := plantest.Must(plantest.Verdict(t.Context(), p))
	if err := advice.AddMargin(t.Context(), p, r); err != nil || r.Margin == nil {
		t.Fatal(err, r.Margin)
	}
	return r.Margin
}

// The search ends at twice the lease, or after enough whole days to outlast the lock's own durations.
func TestLongestPauseThatIsTried(t *testing.T) {
	harmless := only("pause", "c = d | !believes(c) | !believes(d)", "true", "TTL <= 1h", "TTL <= 1000h", "scalarset(2)", "scalarset(1)")
	for words, want := range map[string]string{
		"": "24h", "ttl=12h": "24h", "ttl=13h": "26h", "work=23h": "24h", "work=25h": "48h", "work=50h": "72h", "max-pause=30h": "30h",
	} {
		m := marginOf(t, planFor(harmless, "pause=1", words))
		equal(t, words, []string{m.End, m.LastSafe, m.FirstUnsafe}, "["+want+" "+want+" ]")
	}
	equal(t, "drift", figures(tolerances(t, planFor(harmless, "")).Limits...), "[pause 24h..; drift 99.99%..;]")
}

func TestMarginAtTheEndsOfItsRange(t *testing.T) {
	target := only("pause")
	for words, want := range map[string]string{"work=9.998s": "[1ms true]", "work=9.997s": "[2ms false]"} {
		m := marginOf(t, planFor(target, "pause=1", words))
		equal(t, words, []any{m.LastSafe, m.Adds}, want)
	}
	// The present value lies between two steps, of which the lower is invalid.
	bounded := only("pause", "TTL >= 1s", "MAX_PAUSE > 2s", "MAX_PAUSE 1s", "MAX_PAUSE 3s")
	equal(t, "above a bound", marginOf(t, planFor(bounded, "pause=1", "max-pause=2000.5ms")).LastSafe, "3.999s")
}

func TestRequestedPauseDoesNotAccompanyOtherFigures(t *testing.T) {
	got := tolerances(t, planFor(only("pause delay", noDrift...), "delay=1", "pause=1s"))
	equal(t, "limits", figures(got.Limits...), "[pause 2.499s..2.5s; delay 3.499s..3.5s;]")
}

func TestFreezeHasAFigureOnlyIfItIsWorseThanAPause(t *testing.T) {
	for length, want := range map[string]string{"MAX_PAUSE": "[pause 3.999s..4s;]", "2*MAX_PAUSE": "[pause 3.999s..4s; freeze 1.999s..2s;]"} {
		target := only("pause delay", slices.Concat(noDrift, []string{"fault delay", "fault freeze", "MAX_DELAY + TRAVEL", length})...)
		equal(t, length, figures(tolerances(t, planFor(target, "")).Limits...), want)
	}
}

func TestLockWithoutALeaseIsOfferedNone(t *testing.T) {
	for name, edits := range map[string][]string{
		"no such duration": {"TTL", "HOLD"},
		"it is unused":     {"[TTL/(1 + DRIFT), TTL/(1 - DRIFT)]", "[10s, 10s]", "TTL - MAX_JUMP", "10s"},
	} {
		got := tolerances(t, planFor(only("pause failover", edits...), "", "pause=5s"))
		equal(t, name, []any{got.HasLease, got.Leases, got.NeedLongerLease, got.Fatal}, "[false [] [] [failover]]")
	}
}

func TestRevisedFiguresGainAPartitionAndLoseAFailover(t *testing.T) {
	target := only("pause partition failover crash", slices.Concat(noDrift, plantest.ObservesHolds(), []string{"[0, 50s]", "[0, 3s]"})...)
	longer := tolerances(t, planFor(target, "", "ttl=7s pause=3s")).Recommendation
	equal(t, "a longer lease", longer.Figures[:2], "[{pause false  1s 4s false} {pause true  0s 3s false}]")
	equal(t, "a shorter lease", tolerances(t, planFor(target, "", "max-failover=8s")).Recommendation.NoLongerSurvived, "[failover]")
}

func TestOnlyAMapWithoutAKnownDirectionIsLimited(t *testing.T) {
	effort.SkipBelow(t, effort.Standard)
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	if _, err := advice.Map(ctx, planFor(lease, "pause=1"), advice.Grid{X: "ttl=1s..2s:11", Y: "max-pause=1ms..1s:1ms"}); err != nil {
		t.Error(err)
	}
	m := plantest.Must(advice.Map(t.Context(), planFor(lease, "pause=1"), advice.Grid{X: "work=10s..11s:2", Y: "max-pause=1s..2s:2", Traces: true}))
	if m.Limit != nil || m.Cells[1][1].Steps == 0 {
		t.Errorf("got %+v", m)
	}
}

func TestWhichResultsGetTheLimitOfOnePause(t *testing.T) {
	product := func(pairs ...string) *plan.Target {
		target := only("pause", pairs...)
		target.Entry = &specs.Entry{Name: "product", Base: "lease"}
		return target
	}
	for name, c := range map[string]struct {
		plan *plan.Plan
		want string
	}{
		"an untimed product":   {plantest.Plan(product(), "faults=pause"), "4s"},
		"a timed product":      {planFor(product(), "pause=1", "max-pause=5s"), ""},
		"a safe product":       {plantest.Plan(product("c = d | !believes(c) | !believes(d)", "true"), "faults=pause"), ""},
		"no pause is safe":     {plantest.Plan(product("WORK 6s", "WORK 11s"), "faults=pause"), ""},
		"an unknown direction": {plantest.Plan(product("TTL 10s", "TTL 9s+MAX_PAUSE/2"), "faults=pause"), ""},
		"a user's model":       {plantest.Plan(only("pause"), "faults=pause"), "4s"}, // from its timed result
		"freezes that add up":  {planFor(only("pause", "fault pause", "fault freeze"), "freeze", "work=9.99s"), ""},
	} {
		r, got := plantest.Must(plantest.Verdict(t.Context(), c.plan)), ""
		if err := advice.Complete(t.Context(), c.plan, r, advice.Details{Repairs: true}); err != nil {
			t.Fatal(name, err)
		}
		if r.Single != nil {
			got = cmp.Or(r.Single.FirstUnsafe, "none")
		}
		equal(t, name, got, c.want)
	}
}

// A limit on the states can suffice to find a violation, but not to show that a shorter pause is safe.
func TestMarginNamesTheLimitThatStoppedIt(t *testing.T) {
	target, stopped := only("pause"), 0
	for states := 2; states < 40; states += 3 {
		p := planFor(target, "pause=3", fmt.Sprint("max-pause=5s max-states=", states))
		r := plantest.Must(plantest.Verdict(t.Context(), p))
		if err := advice.AddMargin(t.Context(), p, r); err != nil {
			t.Fatal(err)
		}
		if m := r.Margin; m != nil && m.FirstUnsafe != "1.334s" {
			if stopped++; !strings.Contains(m.Limit, "states") || m.Below == m.FirstUnsafe {
				t.Errorf("up to %d states: %+v", states, m)
			}
		}
	}
	if stopped == 0 {
		t.Error("no limit stopped only the margin")
	}
}

func TestOnlyAClientsCrashStartsATakeover(t *testing.T) {
	const extra = "rule \"Reboot\" --! fault crash\n true ==> begin end;\nruleset n: node do rule \"Down\" --! fault crash\n true ==> begin end; end;\n"
	target := only("crash", slices.Concat(noDrift, []string{`rule "Jump"`, extra + `rule "Jump"`, "type client", "type node: scalarset(2); client"})...)
	equal(t, "takeover", tolerances(t, planFor(target, "")).Takeover, "10s")
}

func TestLimitLeavesTolerancesIncomplete(t *testing.T) {
	target := plantest.Heartbeat()
	tolerances := plantest.Must(advice.Tolerances(t.Context(), plantest.Plan(target, "timed max-states=60")))
	if tolerances.Limit == nil {
		t.Error("the searches with a pause were cut short, but the result has no limit")
	}
}
