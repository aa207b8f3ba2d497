package verdict_test

import (
	"maps"
	"slices"
	"strings"
	"testing"

	"lockcheck/checker"
	"lockcheck/checker/config/options"
	"lockcheck/checker/plan"
	"lockcheck/checker/report"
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

// withOtherOutcomes returns a request for one outcome of [chosenOutcome], with a doubt for each of some
// others. "loss" is the value of a second lock, and "loss?" one that the program may get.
func withOtherOutcomes(target *plan.Target, own, others string) request.Request {
	read := map[string]string{"outcome": own}
	doubts := &plan.Doubts{Target: target, Flags: read}
	for _, other := range strings.Fields(others) {
		value, isUncertain := strings.CutSuffix(other, "?")
		doubts.All = append(doubts.All, options.Doubt{Why: other, Flags: map[string]string{"outcome": value}, IsCertain: !isUncertain})
	}
	return request.Request{Params: read, Unsettled: doubts, Limits: request.Limits{MaxStates: shortSearch}}
}

func reasonsOf(gaps []checker.Gap) string {
	var reasons []string
	for _, gap := range gaps {
		reasons = append(reasons, gap.Why)
	}
	return strings.Join(reasons, " ")
}

func TestSettleChecksTheOtherValues(t *testing.T) {
	noGate := func(*request.Request) {}
	keepsData := func(r *request.Request) { r.MustKeepData = true }
	mustHold := func(name string) verify.Option { return func(r *request.Request) { r.MustHold = []string{name} } }

	target := plan.FromText("test.murphi", chosenOutcome)
	for name, c := range map[string]struct {
		gate          verify.Option
		own, others   string
		checked, gaps string
	}{
		"values that pass":                   {noGate, "safe", "safe safe?", "safe", ""},
		"a second lock fails":                {noGate, "safe", "loss", "loss", ""},
		"a possible value fails":             {noGate, "safe", "loss?", "safe", "loss?"},
		"only a sure failure is the result":  {noGate, "safe", "loss? long overlap", "overlap", "loss? long"},
		"a second lock is undecided":         {noGate, "safe", "long", "safe", "long"},
		"a possible value is invalid":        {noGate, "safe", "nonsense?", "safe", "nonsense?"},
		"a second lock is invalid":           {noGate, "safe", "nonsense", "nonsense", ""},
		"an UNSAFE stays":                    {noGate, "overlap", "loss", "overlap", ""},
		"a failure beats an undecided check": {noGate, "long", "loss", "loss", ""},

		"own lesser harm hides no loss":      {keepsData, "overlap", "loss", "loss", ""},
		"another lesser harm hides no loss":  {keepsData, "safe", "overlap loss", "loss", ""},
		"a possible loss is a gap":           {keepsData, "overlap", "loss?", "overlap", "loss?"},
		"a possible lesser harm is no gap":   {keepsData, "overlap", "overlap?", "overlap", ""},
		"a lesser harm is still no SAFE":     {keepsData, "safe", "overlap", "overlap", ""},
		"a lesser harm does not hide my own": {keepsData, "loss", "overlap", "loss", ""},
		"the own loss stays":                 {keepsData, "loss", "loss?", "loss", "loss?"},

		"the expected property fails":         {mustHold("grant-exclusion"), "loss", "overlap", "overlap", ""},
		"only an unexpected property fails":   {mustHold("no-stale-write"), "overlap", "overlap?", "overlap", ""},
		"the check lacks the expected one":    {mustHold("recoverable"), "overlap", "loss", "overlap", ""},
		"the expected property already fails": {mustHold("grant-exclusion"), "overlap", "loss", "overlap", ""},
	} {
		req := withOtherOutcomes(target, c.own, c.others)
		c.gate(&req)
		settled := verdict.Settle(req)
		if checked, gaps := settled.Params["outcome"], reasonsOf(settled.Gaps); checked != c.checked || gaps != c.gaps {
			t.Errorf("%s: it checks %q with the gaps %q, want %q with %q", name, checked, gaps, c.checked, c.gaps)
		}
	}
}

func TestPlanAndGateSeeTheSameDoubts(t *testing.T) {
	target := plan.FromText("test.murphi", chosenOutcome)
	for _, c := range []struct {
		others string
		want   checker.Verdict
	}{{"", checker.Safe}, {"safe?", checker.Safe}, {"loss?", checker.Incomplete}, {"loss", checker.Unsafe}} {
		req := withOtherOutcomes(target, "safe", c.others)
		verdict := plantest.Must(plantest.Verdict(t.Context(), plantest.Must(verdict.Plan(target, req)))).Result.Verdict
		if doubts := verify.Doubts(target, req); verdict != c.want || (doubts != nil) != (c.want == checker.Incomplete) {
			t.Errorf("beside %q: %s with the doubts %v, want %s", c.others, verdict, doubts, c.want)
		}
	}
	if doubts := verify.Doubts(target, request.Request{}); doubts != nil {
		t.Errorf("a request without files has the doubts %v", doubts)
	}
}

func TestResultAboutAnotherLockSaysSo(t *testing.T) {
	other := options.Doubt{Why: "a.py:2: a second lock", Flags: map[string]string{"ttl": "5s"}, Sources: []report.Source{{File: "a.py", Line: 2}}}
	req := verdict.Adopt(request.Request{Origins: []string{"a.py:1", other.Echo()}}, &other)

	want := []string{"a.py:2: a second lock; the result is about that lock, because it fails first: --ttl 5s", "a.py:1"}
	if !slices.Equal(req.Origins, want) || len(req.Sources) != 1 {
		t.Errorf("got %q from %v", req.Origins, req.Sources)
	}
}

func TestOtherValuesKeepWhatACellHasChanged(t *testing.T) {
	read := map[string]string{"ttl": "30s", "renew": "10s", "nodes": "3"}
	other := map[string]string{"ttl": "5s", "nodes": "3", "margin": "1s"}
	cell := map[string]string{"ttl": "30s", "renew": "10s", "nodes": "5", "clients": "3"}

	want := map[string]string{"ttl": "5s", "nodes": "5", "margin": "1s", "clients": "3"}
	if got := verdict.WithChanges(cell, read, other); !maps.Equal(got, want) {
		t.Errorf("got %v", got)
	}
}

func TestDoubtWithoutValuesIsAGapOnlyInTheChecksThatItAffects(t *testing.T) {
	target := plantest.Must(plan.Library("redis"))
	doubts := &plan.Doubts{Target: target, All: []options.Doubt{
		{Why: "any"},
		{Why: "safety", Affects: specs.Safety},
		{Why: "margin", Affects: specs.Safety, Feature: &specs.Uncovered{Flag: "ttl"}},
		{Why: "recovery", Affects: specs.Recovery},
		{Why: "takeover", Affects: specs.TakeoverTime},
		{Why: "expiry", Affects: specs.Expiry},
		{Why: "known", Flags: map[string]string{}}, // a search judges this one
	}}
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
		doubts := &plan.Doubts{Target: target, All: []options.Doubt{{Why: "first", Affects: affects}, {Why: "second", Affects: affects}}}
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
	req := plantest.Must(verdict.Resolve(target, withOtherOutcomes(target, "safe", "loss?")))
	if req.Unsettled != nil || reasonsOf(req.Gaps) != "loss?" {
		t.Errorf("got the gaps %v, and %v is unsettled", req.Gaps, req.Unsettled)
	}
}

func TestValuesThatCannotBeMixedCountAlone(t *testing.T) {
	target := plan.FromText("test.murphi", chosenOutcome)
	for _, c := range []struct{ mixed, alone, gaps string }{
		{"nonsense?", "safe", ""}, {"nonsense?", "loss", "nonsense?"}, {"nonsense?", "nonsense", "nonsense?"},
		{"safe?", "loss", ""}, {"loss?", "safe", "loss?"},
	} {
		req := withOtherOutcomes(target, "safe", c.mixed)
		plan.DoubtsOf(&req).All[0].Alone = map[string]string{"outcome": c.alone}
		if got := reasonsOf(verdict.Settle(req).Gaps); got != c.gaps {
			t.Errorf("%+v: got the gaps %q", c, got)
		}
	}
}
