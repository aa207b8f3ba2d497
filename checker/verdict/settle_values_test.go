package verdict_test

import (
	"fmt"
	"maps"
	"regexp"
	"strings"
	"testing"

	"lockcheck/checker"
	"lockcheck/checker/config/options"
	"lockcheck/checker/plan"
	"lockcheck/checker/request"
	"lockcheck/checker/verdict"
	"lockcheck/checker/verify"
	"lockcheck/checker/verify/plantest"
	"lockcheck/specs"
)

// The outcome of this model is its parameter. A long search needs more than [shortSearch] states.
const chosenOutcome = plantest.Header + `type outcome: enum { safe, overlap, loss, long };
const OUTCOME: safe; --! param outcome "what the check finds"
var n: 0..500;
startstate begin n := 0; end;
rule begin n := (n + 1) % (OUTCOME = long ? 500 : 3); end;
invariant "no-stale-write" OUTCOME = loss -> n != 2;
invariant "grant-exclusion" OUTCOME = overlap -> n != 2;
`

const shortSearch = 50

// withOtherOutcomes returns the request of a file with a part for each outcome of [chosenOutcome].
func withOtherOutcomes(target *plan.Target, outcomes string) request.Request {
	var text strings.Builder
	for i, outcome := range strings.Fields(outcomes) {
		fmt.Fprintf(&text, "lock%d: {outcome: %s}\n", i, outcome)
	}
	req := request.Request{ConfigFiles: []request.ConfigFile{{Name: "a.yaml", Text: []byte(text.String()), Pins: map[string]bool{}}}}
	req.MaxStates = shortSearch
	return plantest.Must(target.Read(req))
}

// outcomesIn returns those that some gaps are about.
func outcomesIn(gaps []checker.Gap) string {
	return strings.Join(regexp.MustCompile(`overlap|loss|long`).FindAllString(reasonsOf(gaps), -1), " ")
}

func reasonsOf(gaps []checker.Gap) string {
	var reasons []string
	for _, gap := range gaps {
		reasons = append(reasons, gap.Why)
	}
	return strings.Join(reasons, " ")
}

func TestSettleChecksEveryPart(t *testing.T) {
	noGate := func(*request.Request) {}
	keepsData := func(r *request.Request) { r.MustKeepData = true }
	mustHold := func(name string) verify.Option { return func(r *request.Request) { r.MustHold = []string{name} } }

	target := plan.FromText("test.murphi", chosenOutcome)
	for name, c := range map[string]struct {
		gate                 verify.Option
		parts, checked, gaps string
	}{
		"all pass":              {noGate, "safe safe", "safe", ""},
		"a later part fails":    {noGate, "safe loss", "safe", "loss"},
		"the first part fails":  {noGate, "loss safe", "safe", "loss"},
		"several fail":          {noGate, "safe loss long overlap", "safe", "loss long overlap"},
		"a part is undecided":   {noGate, "safe long", "safe", "long"},
		"all fail":              {noGate, "overlap loss", "overlap", ""},
		"none is known to pass": {noGate, "loss long", "long", "loss long"},

		"a lesser harm hides no loss":        {keepsData, "overlap loss", "overlap", "loss"},
		"nor does it in another part":        {keepsData, "safe overlap loss", "safe", "loss"},
		"a lesser harm is still no SAFE":     {keepsData, "safe overlap", "safe", "overlap"},
		"a lesser harm in all is the result": {keepsData, "overlap overlap", "overlap", ""},
		"a loss in all is the result":        {keepsData, "loss loss", "loss", ""},

		"the expected property fails":      {mustHold("grant-exclusion"), "loss overlap", "loss", "overlap"},
		"the check lacks the expected one": {mustHold("recoverable"), "overlap loss", "overlap", ""},
	} {
		req := withOtherOutcomes(target, c.parts)
		c.gate(&req)
		settled := verdict.Settle(req)
		if checked, gaps := settled.Params["outcome"], outcomesIn(settled.Gaps); checked != c.checked || gaps != c.gaps {
			t.Errorf("%s: it checks %q with the gaps %q, want %q with %q", name, checked, gaps, c.checked, c.gaps)
		}
	}
}

func TestPlanAndGateSeeTheSameDoubts(t *testing.T) {
	target := plan.FromText("test.murphi", chosenOutcome)
	for _, c := range []struct {
		others string
		want   checker.Verdict
	}{{"safe", checker.Safe}, {"safe safe", checker.Safe}, {"safe loss", checker.Incomplete}, {"overlap loss", checker.Unsafe}} {
		req := withOtherOutcomes(target, c.others)
		verdict := plantest.Must(plantest.Verdict(t.Context(), plantest.Must(verdict.Plan(target, req)))).Result.Verdict
		if doubts := verify.Doubts(target, req); verdict != c.want || (doubts != nil) != (c.want == checker.Incomplete) {
			t.Errorf("beside %q: %s with the doubts %v, want %s", c.others, verdict, doubts, c.want)
		}
	}
	if doubts := verify.Doubts(target, request.Request{}); doubts != nil {
		t.Errorf("a request without files has the doubts %v", doubts)
	}
}

func TestResultSaysWhichPartItIsAbout(t *testing.T) {
	target := plan.FromText("test.murphi", chosenOutcome)
	for parts, want := range map[string]string{
		"loss safe":    "the figures are for a.yaml:2 (lock1) with outcome safe; a SAFE must hold for the other values too",
		"overlap loss": "the result is about a.yaml:1 (lock0) with outcome overlap; it also fails with the other values",
	} {
		req := verdict.Settle(withOtherOutcomes(target, parts))
		others := strings.Join(req.Origins[2:], "\n")
		if req.Origins[1] != want || strings.Contains(others, "the figures") || len(req.Sources) != 1 || req.Sources[0].Value != req.Params["outcome"] {
			t.Errorf("%s: got %q from %v", parts, req.Origins, req.Sources)
		}
	}
}

func TestEachOtherValueIsAGapInFigures(t *testing.T) {
	target := plan.FromText("test.murphi", chosenOutcome)
	for parts, want := range map[string]string{"overlap overlap": "", "overlap loss": "loss"} {
		p := plantest.Must(verdict.Plan(target, withOtherOutcomes(target, parts)))
		if got := outcomesIn(plantest.Must(verdict.ForFigures(p)).Request.Gaps); got != want || p.Request.Gaps != nil {
			t.Errorf("%s: got the gaps %q", parts, got)
		}
	}
}

func TestOtherValuesKeepWhatACellHasChanged(t *testing.T) {
	read := map[string]string{"ttl": "30s", "renew": "10s", "nodes": "3"}
	other := map[string]string{"ttl": "5s", "nodes": "3", "margin": "1s"}
	cell := map[string]string{"ttl": "30s", "renew": "10s", "nodes": "5", "clients": "3"}

	want := map[string]string{"ttl": "5s", "nodes": "5", "margin": "1s", "clients": "3"}
	if got := options.WithChanges(cell, read, other); !maps.Equal(got, want) {
		t.Errorf("got %v", got)
	}
}

func TestDoubtWithoutValuesIsAGapOnlyInTheChecksThatItAffects(t *testing.T) {
	target := plantest.Must(plan.Library("redis"))
	doubts := &plan.Doubts{Target: target, Settings: &options.Settings{Doubts: []options.Doubt{
		{Why: "any"},
		{Why: "safety", Affects: specs.Safety},
		{Why: "margin", Affects: specs.Safety, Feature: &specs.Uncovered{Flag: "ttl"}},
		{Why: "recovery", Affects: specs.Recovery},
		{Why: "takeover", Affects: specs.TakeoverTime},
		{Why: "expiry", Affects: specs.Expiry},
		{Why: "known", Values: options.Values{Flags: map[string]string{}}}, // a search judges this one
	}}}
	for flags, want := range map[string]string{
		"--pause 1s":          "any safety margin",
		"--pause 1s --ttl 9s": "any safety",
		"--faults partition --property recoverable": "any recovery",
		"--faults crash --property recoverable":     "any recovery expiry",
		"--faults crash --property no-stale-write":  "any safety margin",
		"--max-failover 1m":                         "any takeover expiry",
		"--faults nonsense":                         "",
	} {
		req := verify.NewRequest(plantest.Flags(flags))
		if got := reasonsOf(verdict.GapsWithoutValues(doubts, req)); got != want {
			t.Errorf("%s: the gaps are %q, want %q", flags, got, want)
		}
	}
}

func TestDoubtAboutTheTakeoverReplacesItsTime(t *testing.T) {
	target := plantest.Must(plan.Library("redis"))
	for affects, replaces := range map[specs.Guarantee]bool{specs.TakeoverTime: true, specs.Expiry: true, specs.Recovery: false} {
		settings, _ := options.Vocabulary{}.Translate(nil)
		settings.Doubts = []options.Doubt{{Why: "first", Affects: affects}, {Why: "second", Affects: affects}}
		doubts := &plan.Doubts{Target: target, Settings: settings}
		req := verify.NewRequest(plantest.Flags("--pause 1s"))
		req.Unsettled = doubts
		req = verdict.Settle(req)
		if strings.HasPrefix(req.NoTakeoverTime, "first") != replaces || req.Gaps != nil {
			t.Errorf("%s: got %q and the gaps %v", affects, req.NoTakeoverTime, req.Gaps)
		}
	}
}

func TestOnlyAGateOnDataAlsoRequiresTheTakeover(t *testing.T) {
	target := plantest.Must(plan.Library("redis"))
	for _, keepsData := range []bool{true, false} {
		req := verify.NewRequest(plantest.Flags("--max-failover 1m"))
		req.MustHold = []string{"no-stale-write"}
		req.MustKeepData = keepsData

		gated, exists := verdict.GatedPart(target, req)
		if !exists || (gated.MaxFailover != "") != keepsData || gated.Faults != "none" || !gated.Timed {
			t.Errorf("with MustKeepData %t: got %t, %+v", keepsData, exists, gated)
		}
	}
}

func TestResolveSettlesTheDoubts(t *testing.T) {
	target := plan.FromText("test.murphi", chosenOutcome)
	req := plantest.Must(verdict.Resolve(target, withOtherOutcomes(target, "safe loss")))
	if req.Unsettled != nil || outcomesIn(req.Gaps) != "loss" {
		t.Errorf("got the gaps %v, and %v is unsettled", req.Gaps, req.Unsettled)
	}
}
