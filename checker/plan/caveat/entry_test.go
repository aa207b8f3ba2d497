package caveat_test

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"lockcheck/checker/plan"
	"lockcheck/checker/plan/caveat"
	"lockcheck/checker/plan/subject"
	"lockcheck/checker/report"
	"lockcheck/checker/verdict/describe"
	"lockcheck/checker/verify/plantest"
	"lockcheck/specs"
)

// listed returns a model as an entry of the library.
func listed(e specs.Entry, text string, pairs ...string) *plan.Target {
	target := edited(text, pairs...)
	e.Name, target.Entry = "listed", &e
	return target
}

// timed is small with a lease, and a pause that ends in time.
var timed = strings.NewReplacer("const\n", `--! duration TTL 10s "the lease"
--! duration WORK 0s "the work"
--! duration MAX_PAUSE 1s "the longest pause"
--! duration DRIFT 0% "the error of a clock"
const
`, `rule "Run" true`, `rule "Pause"  --! fault pause
    !down[c] ==> begin down[c] := true; end;
  rule "Run"  --! delay [WORK, WORK + MAX_PAUSE + TTL*(1 + DRIFT)]
    down[c]`).Replace(small)

func TestRestrictionAppliesOnlyToItsParametersFaultsAndTiming(t *testing.T) {
	spare := map[string]string{"spare": "true"}
	m := listed(specs.Entry{RestrictedBy: []specs.Restriction{{Params: spare, Text: "by flag", Untimed: true}, {Params: map[string]string{"nodes": "2"}, Text: "always"}}},
		timed, "--! restricted ", "--! restricted-untimed ", `only" concerns crash`, `only"`)
	says(t, m, "faults=crash spare=true", "mark(restricted: by flag)")
	says(t, m, "faults=crash clients=3", "mark(restricted: three only)")
	says(t, m, "timed faults=crash spare=true clients=3", "mark()")
	says(t, m, "timed faults=crash nodes=2", "mark(restricted: always)")

	m = listed(specs.Entry{Restriction: "weak", Restricts: []string{"crash"}, Assumes: specs.Assumption{That: "it is so", Unless: spare}}, timed)
	says(t, m, "faults=crash", "mark(restricted: weak)", "assumed: SAFE assumes that it is so. To drop this assumption, use --spare true.")
	says(t, m, "faults=pause", "mark()")
	says(t, m, "faults=crash spare=true", "mark()", "!it is so")
	says(t, listed(specs.Entry{Restriction: "weak", Assumes: specs.Assumption{That: "it is so"}}, small), "faults=none", "mark(restricted: weak)", "precondition: SAFE assumes that it is so")

	bounded := edited(small, "--! role quorum", "--! role token-bound", "--! param nodes", "--")
	says(t, bounded, "faults=crash clients=3", "mark(restricted: three only; tokens up to 1)")
}

func TestAssumptionAboutTimingEndsWithATimedCheck(t *testing.T) {
	e := specs.Entry{Assumes: specs.Assumption{That: "all is in time", Untimed: true}}
	says(t, listed(e, timed), "faults=crash", "assumed: SAFE assumes that all is in time.")
	says(t, listed(e, timed), "timed faults=crash", "!all is in time")
}

func TestCaveatAboutAShortDurationEndsAtItsLimit(t *testing.T) {
	m := listed(specs.Entry{Caveats: []specs.Caveat{
		{Kind: "assumed", Assumes: "it is short", Fix: "Give more.", Below: map[string]time.Duration{"ttl": 10 * time.Second}, Given: map[string]bool{"work": false}},
		{Kind: "assumed", Text: "Never.", Below: map[string]time.Duration{"missing": time.Second}},
		{Kind: "untested", Text: "With a pause.", Faults: []string{"pause"}},
	}}, timed)
	says(t, m, "timed faults=crash ttl=9999ms", "SAFE assumes that it is short. Give more.", "!Never.", "!With a pause.")
	says(t, m, "pause=1s ttl=10s", "!it is short", "untested: With a pause.")
	says(t, m, "timed faults=crash ttl=9s work=1s", "!it is short")
}

func TestFaultThatCannotAffectTheLockIsNotUntested(t *testing.T) {
	m := listed(specs.Entry{NotApplicable: map[string]specs.Exemption{"loss": {Reason: "no network"}}}, small)
	says(t, m, "faults=loss", "mark(n/a: no network)", "loss does not apply: no network")
	says(t, m, "faults=loss,crash", "mark()", "loss does not apply")
	says(t, m, "faults=none", "mark()")
}

func TestDefaultDurationsAreThoseWithoutASource(t *testing.T) {
	for _, c := range []struct {
		specs.Entry
		words, want string
	}{
		{specs.Entry{}, "timed faults=pause", "a lease of 10s (--ttl); --max-pause 1s; no work time (--work) or clock drift (--drift)"},
		{specs.Entry{}, "timed faults=crash drift=1%", "a lease of 10s (--ttl); no work time (--work)"},
		{specs.Entry{}, "pause=1s ttl=5s drift=1%", "no work time (--work)"},
		{specs.Entry{Sources: map[string]string{"ttl": "a/b c"}, Durations: map[string]string{"work": "2s"}}, "pause=1s drift=1%", "--work 2s"},
		{specs.Entry{Durations: map[string]string{"work": "ttl/2"}}, "pause=1s ttl=5s drift=1%", ""},
	} {
		got := ""
		for _, x := range plantest.Must(plantest.Check(t.Context(), plantest.Plan(listed(c.Entry, timed), c.words))).CaveatList.Of(report.CaveatAssumed) {
			got += x.Brief
		}
		plantest.Equal(t, c.words, got, c.want)
	}
	says(t, edited(timed), "timed faults=pause", "!values that you did not give") // a user has written them
}

// In Redlock, --work bounds only the steps before the job.
func TestWorkIsNotCalledInstantIfAnotherDurationBoundsTheJob(t *testing.T) {
	m := listed(specs.Entry{}, timed,
		"--! duration DRIFT", "--! duration HOLD 1s \"the job\" role work\n--! duration DRIFT",
		"WORK + MAX_PAUSE", "WORK + HOLD + MAX_PAUSE")
	r := plantest.Must(plantest.Check(t.Context(), plantest.Plan(m, "pause=1s ttl=5s drift=1% hold=2s")))
	plantest.Equal(t, "assumed", r.CaveatList.Of(report.CaveatAssumed)[0].Brief, "no slow step outside the job (--work)")
}

func TestSelectedPropertiesStateTheirAssumption(t *testing.T) {
	m := edited(small, "type client", "  MILD: true;  --! selects sane \"sanity suffices\"\ntype client", `cover "danger"`, "invariant \"other\" true;\ncover \"danger\"")
	says(t, m, "faults=crash", "precondition: SAFE assumes that sanity suffices")
	says(t, m, "faults=crash property=other", "!sanity suffices")
}

func TestIgnoredSettingsOfAProduct(t *testing.T) {
	ignored := func(product, words string, change func(*subject.Config)) string {
		p := plantest.Plan(library(product), words)
		c := &subject.Config{Model: p.Model, Settings: p.Settings, Request: p.Request, Properties: p.Properties, Library: true, Entry: *p.Target.Entry}
		c.Request.Params = nil
		change(c)
		return fmt.Sprint(caveat.Ignored(c).Texts())
	}
	inFile := func(name string) func(*subject.Config) {
		return func(c *subject.Config) { c.Request.Sources = []report.Source{{Option: name}} }
	}
	const ping, stalled = "pingConnectionInterval", "stalledInterval"
	for _, c := range []struct {
		product, words string
		change         func(*subject.Config)
		want           string
	}{
		{"redisson", ping + "=1000", inFile("another"), "--" + ping + " has no effect"},
		{"redisson", ping + "=1000", inFile(ping), "[]"},
		{"redisson", ping + "=1000", func(c *subject.Config) { c.Used = []string{ping} }, "[]"},
		{"bullmq", stalled + "=1000", inFile(stalled), "--" + stalled + " has no effect"},
		{"patroni", "timed ttl=5", inFile(""), "Adjusted: "},
		{"patroni", "timed ttl=5", func(c *subject.Config) { c.Request.Timed = false }, "[]"},
	} {
		if got := ignored(c.product, c.words, c.change); !strings.Contains(got, c.want) {
			t.Errorf("%s %s: got %s, want %s", c.product, c.words, got, c.want)
		}
	}
	says(t, edited(timed), "faults=crash drift=1%", "!--drift 1% has no effect here")
}

func TestLeftOutTextConcernsTheFaultsThatItNames(t *testing.T) {
	for text, want := range map[string]string{"Frozen machines": "[freeze]", "fencing by a lost token": "[loss fencing]", "glossy paint": "[]", "slow disks": "[crash]"} {
		kinds := subject.Concerns(plantest.Plan(edited(small), "").Model, text)
		plantest.Equal(t, text, slices.Compact(kinds), want)
	}
	says(t, edited(small, "lost responses", "the weather"), "faults=none", "leaves out the weather.")
}

func TestFiguresHaveNoCaveatAboutAFatalFaultOrAVariedDuration(t *testing.T) {
	p := plantest.Plan(listed(specs.Entry{}, timed), "timed faults=all")
	c, r := &subject.Config{Model: p.Model, Settings: p.Settings, Request: p.Request, Properties: p.Properties, Library: true}, &report.Report{}
	caveat.ApplyToFigures(t.Context(), c, r, []string{"loss"}, []string{"crash"}, "max-pause", "drift")
	plantest.Equal(t, "caveats", r.Caveats,
		"[Untested: loss never fired with these parameters. SAFE assumes values that you did not give: --ttl 10s, --work 0s. The model leaves out lost responses.]")
	plantest.Equal(t, "assumed", r.CaveatList[1].Brief, "a lease of 10s (--ttl); no work time (--work)")
}

func TestScopeOfRoundsTokensAndClocks(t *testing.T) {
	tokens := edited(specs.HeartbeatStarter, "  TOP: 7;", "  ROUNDS: 0;  --! param rounds 0..2 \"acquisitions\"\n  TOP: 7;")
	for words, want := range map[string]string{"rounds=0": "[ true]", "rounds=2": "[2 false]"} {
		c := describe.Request(plantest.Plan(tokens, words)).Config
		plantest.Equal(t, words, []any{c.Rounds, c.Unbounded}, want)
	}
	if c := describe.Request(plantest.Plan(edited(small), "")).Config; c.Unbounded || c.Timing != "" {
		t.Errorf("a model without tokens or timers: %+v", c)
	}
	for _, d := range describe.Request(plantest.Plan(edited(timed, " + MAX_PAUSE", ""), "timed")).Config.Durations {
		if d.Idle != (d.Flag == "max-pause") {
			t.Errorf("%+v", d)
		}
	}
	const freeze, jump, drift = "again after a freeze", "a clock that jumps", "drifts on its own"
	as := func(fault string) *plan.Target { return edited(timed, "fault pause", "fault "+fault) }
	says(t, as("freeze role stall"), "timed faults=freeze", freeze, "!"+jump, "!"+drift)
	says(t, as("pause role stall"), "timed faults=pause", "!"+freeze)
	says(t, as("clock-jump role jump"), "timed faults=clock-jump", jump)
	says(t, as("clock-jump role jump"), "timed faults=crash", "!"+jump)
}

func TestRenewalAndJobOfALease(t *testing.T) {
	renewed := edited(timed, "--! duration WORK", "--! duration RENEW 2s \"the interval\"\n--! duration WORK", "[WORK, ", "[WORK, RENEW + ")
	for target, want := range map[*plan.Target]string{edited(timed): "[10s  10s]", renewed: "[10s 2s ]"} {
		p := plantest.Plan(target, "timed faults=none work=10s")
		r := caveat.Renewal(&subject.Config{Model: p.Model, Settings: p.Settings, Request: p.Request, Properties: p.Properties})
		plantest.Equal(t, "lease, interval and what the job outlasts", []string{r.Lease, r.Every, describe.Request(p).Job.Outlasts}, want)
	}
}

func TestPlainMurphiExplainsACoverThatIsNeverReached(t *testing.T) {
	const text = `var x: 0..1; startstate x := 0; end; rule begin x := 1 - x; end; invariant "small" x < 2; cover "large" x = 2;`
	says(t, edited(text), "", "(incomplete)", "a cover that is never reached is an error")
	says(t, edited(text, "0..1", "0..9", "1 - x", "(x + 1) % 10", "x < 2", "true"), "max-states=1", "(incomplete)", "!never reached")
}

func TestOwnLeadsToPropertyIsNoFalseAlarm(t *testing.T) {
	const text = `--! protocol waits "A client that may give up"
var waiting, served: boolean;
startstate begin waiting := false; served := false; end;
rule "Ask" !waiting ==> begin waiting := true; end;
rule "GiveUp"  --! role optional
  waiting ==> begin waiting := false; end;
invariant "sane" true;
cover "is served"  --! leads-to served
  waiting;
`
	says(t, edited(text), "fair", "(unsafe)", "!The loop has the optional step") // the user's property says what counts
}

func TestInterruptedSearchForMistakesIsAWarning(t *testing.T) {
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	p := plantest.Plan(edited(specs.HeartbeatStarter), "faults=pause guard=fencing")
	c, r := &subject.Config{Model: p.Model, Settings: p.Settings, Request: p.Request, Properties: p.Properties, Ranks: p.Ranks}, &report.Report{}
	for range 2 { // it is added once
		caveat.AddWarnings(ctx, c, r)
	}
	if len(r.Caveats) != 1 || !strings.Contains(r.Caveats[0], "did not finish") || !r.CaveatList[0].IsWarning() {
		t.Errorf("got %q", r.Caveats)
	}
}

func TestRunTimeErrorBehindFiguresNamesItsLine(t *testing.T) {
	for body, want := range map[string]bool{"down[c] := 1 / (down[c] ? 0 : 1) = 1;": true, `assert !down[c] "up";`: false, "": false} {
		p, figures := plantest.Plan(edited(small, "down[c] := false;", body), "faults=crash"), &report.Report{}
		got := caveat.AddRunTimeError(&subject.Config{File: "m.murphi"}, figures, plantest.Must(plantest.Check(t.Context(), p)).Result)
		if got != want || strings.Contains(fmt.Sprint(figures.Caveats), "(line 16)") != want {
			t.Errorf("%s: got %t with %q", body, got, figures.Caveats)
		}
	}
}

func TestProductWithOtherParametersStatesTheModelsAssumption(t *testing.T) {
	e := specs.Entry{Params: map[string]string{"nodes": "1", "clients": "2"}, Assumes: specs.Assumption{That: "the product works"}}
	untimed := []string{`--! leaves-out "lost responses"`, `--! assumes-untimed "the model works"`}
	says(t, listed(e, small, untimed...), "faults=crash", "SAFE assumes that the product works")
	e.Base = "small"
	says(t, listed(e, small, untimed...), "faults=crash", "SAFE assumes that the product works")
	says(t, listed(e, small, untimed...), "faults=crash clients=3", "SAFE assumes that the model works", "!the product works")
	says(t, listed(e, small, untimed...), "faults=crash nodes=2", "--nodes 2 has no effect", "SAFE assumes that the product works")
}

func TestOnlyTheLibrarysFencingByAFlagAddsAPrecondition(t *testing.T) {
	const atomic = "storage checks the token atomically"
	guarded := []string{"const\n", "type guard_t: enum { none, fencing, other };\nconst\n  GUARD: none;  --! param guard \"a check\"\n"}
	says(t, listed(specs.Entry{}, small, guarded...), "faults=crash guard=fencing", atomic)
	says(t, listed(specs.Entry{}, small, guarded...), "faults=crash guard=other", "!"+atomic)
	says(t, edited(small, guarded...), "faults=crash guard=fencing", "!"+atomic)
}

func TestVacuityCountsOnlyWhatCouldHappen(t *testing.T) {
	const vacuous, missed = `never reached "danger"`, "never exercised"
	says(t, edited(small, `"Run" true`, "\"Run\" --! role accept\n true"), "faults=crash", "!"+report.NoWrite)
	says(t, edited(small, `cover "someone is down"`, "cover \"someone is down\" --! when SPARE\n"), "faults=none", "!"+missed)
	says(t, edited(small, `cover "someone is down"`, "cover \"someone is down\" --! when SPARE\n"), "faults=none spare=true", missed)
	// Neither a rule without a client nor one with a single number shows that a client is alone.
	says(t, edited(small, `invariant "sane"`, "rule true ==> begin end;\nruleset i: 0..0 do rule true ==> begin end; end;\ninvariant \"sane\""), "faults=crash", "!"+vacuous)
}

func TestIgnoredSettingIsNotShownBesideACounterexample(t *testing.T) {
	for invariant, want := range map[string]bool{"down[c] -> exists d: client do down[d] end": true, "!down[c]": false} {
		r := plantest.Must(plantest.Check(t.Context(), plantest.Plan(edited(small, "down[c] -> exists d: client do down[d] end", invariant), "faults=crash spare=true")))
		if len(r.CaveatList.Of(report.CaveatIgnored)) != 1 || strings.Contains(fmt.Sprint(r.Caveats), "no effect") != want {
			t.Errorf("%v: %q of %q", r.Result.Verdict, r.Caveats, r.CaveatList)
		}
	}
}

func TestScopeExplainsTheModel(t *testing.T) {
	m := edited(small, "var down", "var line: 0..1;  --! role queue\n  down", `cover "danger"`, "--! means \"all is well\"\ninvariant \"told\" true;\ncover \"danger\"")
	r := describe.Request(plantest.Plan(m, "faults=crash clients=3"))
	plantest.Equal(t, "scope", []any{r.Queue, r.Assumptions, r.Meanings["sane"].Expression, r.Meanings["told"].Expression}, "[line [three only] true false]")
	p := plantest.Plan(edited(small), "")
	if r := caveat.Renewal(&subject.Config{Model: p.Model, Settings: p.Settings}); r != nil {
		t.Errorf("a model without a lease renews it: %v", r)
	}
}
