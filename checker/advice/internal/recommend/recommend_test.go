package recommend_test

import (
	"context"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"

	"lockcheck/checker/advice"
	"lockcheck/checker/plan"
	"lockcheck/checker/report"
	"lockcheck/checker/verify/plantest"
	"lockcheck/model/effort"
)

// lease returns a lease of 10s without some faults. The work takes 6s, and a partition adds 1s.
func lease(without string, pairs ...string) *plan.Target {
	return plantest.Model("lease", slices.Concat(pairs, plantest.ObservesHolds(), plantest.WithoutFaults(strings.Fields(without)...))...)
}

const allButPauseAndPartition = "delay failover clock-jump restart loss"

var noDrift = []string{"--! duration DRIFT", "--", "TTL/(1 + DRIFT), TTL/(1 - DRIFT)", "TTL, TTL"}

func recommendation(t *testing.T, target *plan.Target, words string) *report.Recommendation {
	t.Helper()
	found, err := advice.Tolerances(t.Context(), plantest.Plan(target, "timed "+words))
	if err != nil || found.Limit != nil {
		t.Fatal(err, found)
	}
	return found.Recommendation
}

// summary has the options, the flags that are set, and the figures that get worse.
func summary(r *report.Recommendation) string {
	if r == nil {
		return "none"
	}
	words := []string{r.Options, r.Obstacle}
	for i, set := range []bool{r.Keep, r.Trade, r.Shorter, r.Conflict, r.Partition, r.Undecided, r.Command == ""} {
		if set {
			words = append(words, []string{"keep", "trade", "shorter", "conflict", "partition", "undecided", "unconfirmed"}[i])
		}
	}
	for _, f := range r.Figures {
		if f.Worse && !f.Partition {
			words = append(words, f.Figure+":"+f.Before+">"+f.After)
		}
	}
	for _, kind := range r.NoLongerSurvived {
		words = append(words, "loses "+kind)
	}
	if c := r.Concession; c != nil {
		words = append(words, fmt.Sprintf("or %s without headroom %t, partition %t", c.Settings[0].After, c.Headroom, c.Partition))
	}
	return strings.Join(strings.Fields(strings.Join(words, " ")), " ")
}

// With a fifth of headroom, a pause P in a partition needs a lease above 7s + 1.2 P.
func TestLeaseEqualsTheClosedForm(t *testing.T) {
	plain, drifting := lease(allButPauseAndPartition, noDrift...), lease(allButPauseAndPartition)
	type row struct {
		target      *plan.Target
		words, want string
	}
	rows := []row{
		{plain, "", "none"},
		{plain, "pause=2.499s", "--ttl 10s keep partition"},
		{plain, "pause=2.5s", "--ttl 11s partition failover:10s>11s"},
		{plain, "pause=1h", "no ttl of up to 1h is enough unconfirmed"},
		{plain, "pause=2994.5s", "--ttl 1h failover:10s>1h"}, // the longest lease is too short for a partition too
		{lease(allButPauseAndPartition, slices.Concat(noDrift, []string{"TTL <= 1h", "TTL <= 999h"})...), "pause=30h", "--ttl 37h partition failover:10s>37h"},
		{plain, "ttl=7s", "none"}, // only a product promises safety in a partition
		{plain, "work=0s", "none"},
		{plain, "work=20s", "--ttl 25s failover:10s>25s"},
		{plain, "ttl=5s", "--ttl 7s failover:5s>7s"}, // nothing is required, but it is unsafe
		{plain, "max-failover=10s", "--ttl 10s keep partition"},
		{plain, "pause=2s max-failover=9s", "--ttl 10s keep conflict partition unconfirmed or 9s without headroom false, partition true"},
		{plain, "pause=1.9s max-failover=9s", "--ttl 10s keep conflict partition unconfirmed or 9s without headroom true, partition false"},
		{plain, "pause=1.9s max-failover=8s", "--ttl 10s keep conflict partition unconfirmed or 8s without headroom true, partition true"},
		{lease("failover restart loss"), "max-failover=8s", "--ttl 8s trade shorter partition pause:4s>2s delay:3.5s>1.5s drift:66.67%>33.34% clock-jump:4s>2s"},
		{drifting, "max-failover=6s", "--ttl 8s trade shorter conflict partition unconfirmed pause:4s>2s drift:66.67%>33.34%"},
		{lease("delay failover clock-jump loss"), "pause=1s faults=restart=1", "no ttl of up to 1h is enough with --faults restart=1 unconfirmed"},
		{lease("pause delay clock-jump restart loss partition", "[0, 50s]", "[0, 3s]"), "max-failover=8s", "--ttl 8s trade shorter drift:66.67%>33.34% loses failover"},
	}
	answerWords := regexp.MustCompile(`none|no ttl|keep|trade|conflict|loses`)
	kindOfAnswer := func(r row) string { return fmt.Sprint(answerWords.FindAllString(r.want, -1)) }
	for _, c := range effort.SampleRows(t, 2, rows, kindOfAnswer) {
		plantest.Equal(t, c.words, summary(recommendation(t, c.target, c.words)), c.want)
	}
}

func TestFiguresAreComparedInOrder(t *testing.T) {
	var got []string
	for _, f := range recommendation(t, lease(allButPauseAndPartition), "pause=3s").Figures {
		got = append(got, fmt.Sprint(f.Figure, " ", f.Partition, " ", f.Before, ">", f.After, ";"))
	}
	plantest.Equal(t, "from 10s to 11s", got,
		"[pause false 4s>5s; pause true 3s>4s; work false 7s>8s; drift false 66.67%>83.34%; drift true 42.86%>57.15%; failover false 10s>11s;]")
}

// Work of 12s breaks a lease of 10s, but work of less than 8s would leave time for the pause.
func TestUnsafeSettingsHaveFiguresToo(t *testing.T) {
	var got []string
	for _, f := range recommendation(t, lease(allButPauseAndPartition, noDrift...), "pause=2s work=12s").Figures[:3] {
		got = append(got, fmt.Sprint(f.Figure, " ", f.Partition, " ", f.Before, ";"))
	}
	plantest.Equal(t, "with 10s", got, "[pause false 0s; pause true 0s; work false 8s;]")
}

// The figure of a freeze or a partition is left out while it repeats that of a pause.
func TestFigureThatRepeatedAnotherIsComparedWithThatOne(t *testing.T) {
	edits := []string{"fault delay", "fault freeze", "MAX_DELAY + TRAVEL", "MAX_PAUSE + TTL/2 - 5s", "[0, 1s]", "[0, TTL/2 - 5s]", "TTL >= 1s", "TTL >= 10s"}
	var got []string
	for _, f := range recommendation(t, lease("failover clock-jump restart loss", slices.Concat(noDrift, edits)...), "pause=4s").Figures[:3] {
		got = append(got, fmt.Sprint(f.Figure, " ", f.Partition, " ", f.Before, ">", f.After, ";"))
	}
	plantest.Equal(t, "from 10s to 12s", got, "[pause false 4s>6s; pause true 4s>5s; freeze false 4s>5s;]")
}

func TestFailoverThatNoLeaseBoundsIsOnlyEvaluated(t *testing.T) {
	unleased := lease("pause partition "+allButPauseAndPartition, "--! takeover TTL", "--! takeover 10s", "TTL", "HOLD")
	plantest.Equal(t, "in time", summary(recommendation(t, unleased, "max-failover=10s")), "keep unconfirmed")
	if r := recommendation(t, unleased, "max-failover=9s"); r.Keep || !strings.HasPrefix(r.Obstacle, "no lease bounds the takeover") {
		t.Errorf("too slow: got %s", summary(r))
	}
}

func TestInterruptedSearchRecommendsNothing(t *testing.T) {
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	found := plantest.Must(advice.Tolerances(ctx, plantest.Plan(lease(allButPauseAndPartition), "pause=3s")))
	plantest.Equal(t, "interrupted", summary(found.Recommendation), "undecided unconfirmed")
}

// settings lists each option's value before, in effect and after, with a "*" if it has a note.
func settings(r *report.Recommendation) (all []string) {
	for _, o := range r.Settings {
		all = append(all, strings.TrimSuffix(o.Before+"="+o.InEffect, "=")+">"+o.After+strings.Repeat("*", min(len(o.Note), 1)))
	}
	return all
}

// A product has a deadline and an interval besides its lease. The slow tests of package verify
// check such settings independently.
func TestProductKeepsItsProportionsUnlessTheFailoverForbidsIt(t *testing.T) {
	effort.SkipBelow(t, effort.Standard)
	k8s := plantest.Product("k8s", "partition")
	for words, want := range map[string]string{
		"outage=20s outage-kind=silent": "[15s>120s 10s>80s 2s>16s 0s>5s*] false 0", // it needs a timeout for calls too
		"outage=60s max-failover=120s":  "[15s>100s 10s>75s 2s>2s] false 0",
		"max-failover=20s":              "[15s>15s 10s>10s 2s>1s] true 1",
	} {
		r := recommendation(t, k8s, words)
		if got := fmt.Sprint(settings(r), r.Trade, len(r.Shortenings)); got != want || len(r.Varied) != 3 || r.Command == "" || r.Caution != "" || r.ModelOnly {
			t.Errorf("%s: got %s after varying %v, want %s", words, got, r.Varied, want)
		}
	}
}

func TestProductsRulesLimitItsSettings(t *testing.T) {
	effort.SkipBelow(t, effort.Standard)
	for _, c := range []struct{ product, words, want string }{
		// The lease lasts for at least four heartbeats.
		{"dynamodb-lock", "max-failover=10s", "[20>6 19.999s>4s* 5>1] 3 [refreshPeriod]"},
		// The deadline is a number of retries.
		{"consul", "outage=5s health-check=off", "[15s>15s 0>4] 2 [MonitorRetryTime]"},
		// Nothing is required, but a partition is unsafe.
		{"patroni", "ttl=20 retry_timeout=10", "[20>60 10=9>9 10=1>1] 1 []"},
		// The deadline allows for seven addresses.
		{"patroni", "ttl=60 retry_timeout=4 pause=1s", "[60>105 4>7* 10>10] 1 []"}, // the lease grows to keep the margins
		{"patroni", "retry_timeout=4 outage=1s", "[30>50 4>7* 10>15] 3 []"},
	} {
		r := recommendation(t, plantest.Product(c.product, "partition"), c.words)
		plantest.Equal(t, c.product+" "+c.words, fmt.Sprint(settings(r), len(r.Varied), r.Fixed), c.want)
		worse := slices.ContainsFunc(r.Figures, func(f report.FigureChange) bool { return f.Worse && f.Figure == "outage" })
		if worse != r.Trade || (r.Remedy.Advice != "") != (c.product == "patroni" && r.Outage != "") {
			t.Errorf("%s %s: %s, with the remedy %v", c.product, c.words, summary(r), r.Remedy)
		}
		if asked := r.Pause+r.Outage+r.MaxFailover != ""; strings.Contains(r.Command, "--faults partition=1") == asked {
			t.Errorf("%s %s is confirmed by %s", c.product, c.words, r.Command)
		}
	}
}

func TestObstacleNamesWhatNoDurationCures(t *testing.T) {
	effort.SkipBelow(t, effort.Standard)
	for _, c := range []struct{ product, words, obstacle, option string }{
		{"consul", "outage=5s outage-kind=silent", "no durations keep the lock through the outage if calls are never answered", ""},
		{"k8s", "release=before-stop pause=1s", "no leader-elect-lease-duration of up to 24h is enough", ""},
		{"consul", "pause=60s", "no lease makes the pause safe", "health-check"},
		{"patroni", "failsafe_mode=true pause=1s", "the model does not cover --failsafe_mode true", ""},
	} {
		if r := recommendation(t, plantest.Product(c.product, "partition"), c.words); r.Options != "" || r.Obstacle != c.obstacle || r.Remedy.Option != c.option {
			t.Errorf("%s %s: got %s, with the remedy %v", c.product, c.words, summary(r), r.Remedy)
		}
	}
}

func TestSettingsThatMeetTheRequirementsAreKept(t *testing.T) {
	for _, c := range []struct{ product, words, want string }{
		{"k8s", "outage=1s max-failover=23.8s release=after-stop", "keep"}, // the failover exactly
		{"patroni", "ttl=60 retry_timeout=7 outage=1s", "keep partition"},  // the cautious deadline exactly
	} {
		r := recommendation(t, plantest.Product(c.product, "partition"), c.words)
		if !strings.HasSuffix(summary(r), c.want) || r.Shortenings != nil || strings.Contains(fmt.Sprint(settings(r)), "*") || (r.Caution != "") == r.Partition {
			t.Errorf("%s %s: got %s with %v, and the caution %q", c.product, c.words, summary(r), settings(r), r.Caution)
		}
	}
}

func TestLeaseIsWrittenInSecondsBelowTenMinutes(t *testing.T) {
	target := lease(allButPauseAndPartition, noDrift...)
	for ttl, want := range map[string]string{"599s": "--ttl 599s", "600s": "--ttl 10m"} {
		plantest.Equal(t, ttl, recommendation(t, target, "pause=1s ttl="+ttl).Options, want)
	}
}

func TestLeaseCanBeShortenedToASecond(t *testing.T) {
	target := lease("partition "+allButPauseAndPartition, noDrift...)
	plantest.Equal(t, "options", recommendation(t, target, "work=100ms ttl=2500ms max-failover=1s").Options, "--ttl 1s")
}

func TestAnOfferNamesOnlyAWayToRenewThatTheProductHas(t *testing.T) {
	for name, want := range map[string]string{"row-lease": "give --renew.", "shedlock-jdbc": "give --renewal checked.", "rwlock": ""} {
		check := plantest.Plan(plantest.Must(plan.Library(name)), "job-time=4m pause=1s max-failover=1m")
		offer := plantest.Must(advice.Offer(t.Context(), check, nil))
		if !strings.HasSuffix(offer.Advice, want) || want == "" && offer.Advice != "" {
			t.Errorf("%s: got %q, want %q", name, offer.Advice, want)
		}
	}
}

func TestRequirementsAreMetOrMissedAsInACheck(t *testing.T) {
	target := lease("delay failover clock-jump loss partition", noDrift...)
	for words, want := range map[string]string{
		"":                                  "false false",
		"work=1s":                           "true false",
		"pause=5s":                          "false true",
		"max-failover=10s":                  "true false",
		"max-failover=10s faults=restart=1": "false true",
	} {
		found := plantest.Must(advice.Tolerances(t.Context(), plantest.Plan(target, "timed "+words)))
		plantest.Equal(t, words, fmt.Sprint(found.Met, found.Missed), want)
	}
}

func TestUnaskedSettingsAreOnlyThoseThatWork(t *testing.T) {
	restarts := lease("pause partition delay failover clock-jump loss", noDrift...)
	plantest.Equal(t, "no lease helps", summary(recommendation(t, restarts, "faults=restart=1")), "none")
	plantest.Equal(t, "a lease helps", recommendation(t, restarts, "ttl=5s").Options, "--ttl 7s")

	// Only a product promises safety in a partition.
	plantest.Equal(t, "a model", summary(recommendation(t, lease(allButPauseAndPartition, noDrift...), "ttl=7s")), "none")
}

func TestLeaseIsFoundWithoutADeclaredTakeover(t *testing.T) {
	target := lease("partition "+allButPauseAndPartition, slices.Concat(noDrift, []string{"--! takeover TTL", "--"})...)
	plantest.Equal(t, "options", recommendation(t, target, "pause=5s").Options, "--ttl 13s")
}

func TestShorterLeaseIsATradeEvenIfNoFigureFalls(t *testing.T) {
	r := recommendation(t, plantest.Product("row-lease"), "guard=reject-lower job-time=1s max-failover=24s")
	plantest.Equal(t, "summary", summary(r), "--lockAtMostFor 20000 trade shorter")
}
