package repair_test

import (
	"fmt"
	"io/fs"
	"slices"
	"strings"
	"testing"

	"lockcheck/checker/advice"
	"lockcheck/checker/plan"
	"lockcheck/checker/report"
	"lockcheck/checker/verify/plantest"
	"lockcheck/model/effort"
	"lockcheck/specs"
)

// advise returns the result of an UNSAFE check, with its fix and remedies.
func advise(t *testing.T, target *plan.Target, flags string) *report.Report {
	t.Helper()
	p := plantest.Plan(target, flags)
	r := plantest.Must(plantest.Check(t.Context(), p))
	if r.Violation() == nil {
		t.Fatalf("%s %s is %s", target.Name, flags, r.Result.Verdict)
	}
	if err := advice.Complete(t.Context(), p, r, advice.Details{Repairs: true}); err != nil {
		t.Fatal(err)
	}
	return r
}

// fixOf sums up the fix of a result.
func fixOf(r *report.Report) string {
	e := r.Exposure
	switch {
	case e.FixUndecided:
		return "undecided: " + e.Untried
	case e.Fix == nil:
		return "none"
	case e.Fix.Leaves != "":
		return e.Fix.Flags + ", leaves " + e.Fix.Leaves
	}
	return e.Fix.Flags
}

// switches is a model whose tests say under which repairs each property holds.
const switches = `--! protocol switches "Three repairs"
--! repair a=true "the first"
--! repair b=true "the second"
--! repair c=true "the third"
-- more annotations
const
  A: false;  --! param a "a repair"
  B: false;  --! param b "a repair"
  C: false;  --! param c "a repair"
  -- more constants
var n: 0..200;
startstate begin n := 0; end;
rule "Crash"  --! fault crash
  n < 200 ==> begin n := n + 1; end;
invariant "major" n < 1 | MAJOR;  --! severity 1
invariant "minor" n < 2 | MINOR;  --! severity 2
`

func TestChoiceOfTheFix(t *testing.T) {
	for _, c := range []struct{ name, major, minor, annotation, constant, want string }{
		{name: "the first that works", major: "B | C", minor: "true", want: "--b true"},
		{name: "one change before two", major: "(A & B) | C", minor: "true", want: "--c true"},
		{name: "a pair of which neither matters alone", major: "(B & C)", minor: "true", want: "--b true --c true"},
		{name: "a pair before a partial fix", major: "A", minor: "C", want: "--a true --c true"},
		{name: "the first partial fix", major: "B | C", minor: "false", want: "--b true, leaves minor"},
		{name: "no fix of another property", major: "false", minor: "A", want: "none"},
		{name: "no more than two changes", major: "(A & B & C)", minor: "true", want: "none"},
		{name: "no restriction of the fault", major: "A | B", minor: "true", annotation: `--! restricted a=true "few crashes"`, want: "--b true"},
		{name: "no second restriction", major: "A | B", minor: "true", annotation: `--! restricted "no pauses" restricted a=true "few crashes"`, want: "--b true"},
		{name: "a restriction of another fault", major: "A | B", minor: "true", annotation: `--! restricted a=true "few pauses" concerns pause`, want: "--a true"},
		{name: "no deselecting the property", major: "B", minor: "true", constant: `NARROW: A;  --! selects minor "only that matters"`, want: "--b true"},
		{name: "no change that the model refuses", major: "A | B", minor: "true", constant: `BAD: A;  --! refuses "not that"`, want: "--b true"},
	} {
		model := plantest.Text(switches, "MAJOR", c.major, "MINOR", c.minor, "-- more annotations", c.annotation, "-- more constants", c.constant)
		plantest.Equal(t, c.name, fixOf(advise(t, model, "")), c.want)
	}
}

func TestPairIsTriedIfOneRepairAloneReadsAnUndefinedValue(t *testing.T) {
	model := plantest.Text(switches, "MAJOR", "(A & isSet[B])", "MINOR", "true",
		"var n:", "var isSet: array [boolean] of boolean; n:", "n := 0;", "n := 0; isSet[true] := true;")
	plantest.Equal(t, "the fix", fixOf(advise(t, model, "")), "--a true --b true")
}

func TestPairWithFencingSaysHowToGetTheToken(t *testing.T) {
	const fencing = `--! repair guard=reject-lower "storage rejects stale tokens"` + "\n"
	const guard = "type guard_t: enum { none, reject_lower };\nconst GUARD: none;  --! param guard \"the check\"\nvar n:"
	for place, next := range map[string]string{"first": "--! repair a=true", "last": "-- more annotations"} {
		model := plantest.Text(switches, `"Three repairs"`, `"Three repairs"`+"\n--! based-on redis", next, fencing+next,
			"var n:", guard, "MAJOR", "(A & GUARD = reject_lower)", "MINOR", "true")
		fix := advise(t, model, "").Exposure.Fix
		plantest.Equal(t, "the repair", fix.Params, "map[a:true guard:reject-lower]")
		plantest.Equal(t, "the token if fencing comes "+place, fix.Token, plantest.Library("redis").Entry.Token)
	}
}

func TestPersistenceIsTheFixForARedisRestart(t *testing.T) {
	effort.SkipBelow(t, effort.Standard)
	for _, c := range []struct{ lock, flags, want string }{
		{"redis", "guard=reject-lower", "--counter durable"},
		{"redis", "guard=reject-lower workload=rmw reads=fenced", "--counter durable"},
		{"redisson-fenced", "", "--counter durable"},
		{"ttl-watchdog-stops", "guard=reject-lower", "--counter durable"},
		{"ttl-second-command", "", "--counter durable --token counter"},
		{"redis", "", "--fencing --counter durable"},
	} {
		fix := advise(t, plantest.Library(c.lock), "faults=restart "+c.flags).Exposure.Fix
		if fix == nil {
			t.Fatalf("%s %s has no fix", c.lock, c.flags)
		}
		plantest.Equal(t, c.lock+" "+c.flags, fix.Flags, c.want)
		plantest.Equal(t, "a failover", report.EffectOf(fix.Faults, "failover").Outcome, string(report.Breaks))
	}
}

// Storage that checks the lock can reject a holder. Fencing would cure that, but loses data in a failover.
func TestFixOfLesserHarmKeepsTheDataSafe(t *testing.T) {
	for fault, want := range map[string]string{"failover": "none", "clock-jump": "--guard reject-lower"} {
		r := advise(t, plantest.Library("ttl"), "guard=in-store property=no-wrong-refusal faults="+fault)
		plantest.Equal(t, fault, fixOf(r), want)
	}
}

func TestPersistenceIsOfferedForNothingElse(t *testing.T) {
	effort.SkipBelow(t, effort.Standard)
	persists := func(r report.Remedy) bool { return r.Params["counter"] != "" }
	for lock, flags := range map[string]string{"redis": "faults=pause", "python-etcd3": "faults=restart,pause"} {
		if slices.ContainsFunc(advise(t, plantest.Library(lock), flags).Remedies, persists) {
			t.Errorf("%s %s tries persistence", lock, flags)
		}
	}
	if fix := advise(t, plantest.Library("ttl-fencing"), "faults=restart,failover").Exposure.Fix; fix != nil {
		t.Errorf("%s is offered against a failover", fix.Flags)
	}
}

func TestExplanationListsOnlyMinimalSets(t *testing.T) {
	for major, want := range map[string]string{
		"(A & B) | C": "[part part enough] [[2] [0 1]]",
		"(A & B & C)": "[part part part] [[0 1 2]]",
		"B":           "[useless enough useless] [[1]]",
	} {
		p := plantest.Plan(plantest.Text(switches, "MAJOR", major, "MINOR", "true"), "")
		repairs := plantest.Must(advice.Explain(t.Context(), p)).Repairs

		var uses []report.Use
		for _, change := range repairs.Changes {
			uses = append(uses, change.Use)
		}
		var sets [][]int
		for _, set := range repairs.Sets {
			sets = append(sets, set.Changes)
		}
		plantest.Equal(t, major, fmt.Sprint(uses, sets), want)
	}
}

// The first repair only shortens the search, so the second may well be enough.
func TestUndecidedRepairIsNotCalledInsufficient(t *testing.T) {
	model := plantest.Text(switches, "n < 200 ==>", "n < (A ? 10 : 200) ==>", "MAJOR", "B", "MINOR", "true")
	repairs := plantest.Must(advice.Explain(t.Context(), plantest.Plan(model, "max-states=50"))).Repairs
	plantest.Equal(t, "the set that works", repairs.Sets[0].Flags, "--a true --b true")
	plantest.Equal(t, "the first repair", string(repairs.Changes[0].Use), "part")
	plantest.Equal(t, "the second repair", string(repairs.Changes[1].Use), "unclear")
}

func TestFixOfAJobThatReadsStopsTheLostUpdate(t *testing.T) {
	model := plantest.Text(switches, `"major"`, `"no-stale-write"`, "MAJOR", "A", `"minor"`, `"no-lost-update"`, "MINOR", "false",
		"-- more annotations", "type workload_t: enum { write, rmw };", "-- more constants", `WORKLOAD: rmw;  --! param workload "the job"`)
	plantest.Equal(t, "fix", fixOf(advise(t, model, "")), "none")
}

func TestWhenTheVersionCheckIsOffered(t *testing.T) {
	effort.SkipBelow(t, effort.Standard)
	const versionCheck = "--guard compare-version"
	type row struct{ name, lock, flags, want string }
	rows := []row{
		{"fencing fails", "redis", "workload=rmw faults=failover=1", versionCheck},
		{"fencing works", "ttl", "workload=rmw faults=pause=1", "--fencing --reads fenced"},
		{"fencing protects the data", "ttl", "workload=rmw faults=clock-jump=1", "--fencing --reads fenced, leaves grant-exclusion"},
		{"there is no token", "redlock", "workload=rmw nodes=3 faults=delay=1", versionCheck},
		{"the job only writes", "redis", "faults=failover=1", "none"},
		{"the user forbids any stale write", "redis", "workload=rmw faults=failover=1 property=no-stale-write", "none"},
		{"both holders run the same job", "bullmq", "workload=rmw faults=failover=1", "none"},
	}
	for _, c := range rows {
		t.Run(c.name, func(t *testing.T) {
			r := advise(t, plantest.Library(c.lock), c.flags)
			plantest.Equal(t, "fix", fixOf(r), c.want)
			if c.want == "none" && strings.Contains(fmt.Sprint(r.Remedies), versionCheck) {
				t.Errorf("the remedies are %v", r.Remedies)
			}
		})
	}
}

// The second repair fails too, but only beyond the limit on states.
func TestUnfinishedSearchIsNoFix(t *testing.T) {
	model := plantest.Text(switches, "MAJOR", "(B & n < 200)", "MINOR", "true")
	explanation := plantest.Must(advice.Explain(t.Context(), plantest.Plan(model, "max-states=50")))
	plantest.Equal(t, "fix", fixOf(explanation.Report), "undecided: --b true")
}

// A version check stops a repeated write, but a failover of the lock's store can lose the version.
func TestNoVersionCheckIfAFailoverHitsTheData(t *testing.T) {
	for faults, want := range map[string]string{"duplicate=1": "true", "duplicate=1,failover=1": "false"} {
		r := advise(t, plantest.Library("ttl-in-store"), "workload=rmw property=applied-in-order faults="+faults)
		plantest.Equal(t, faults, strings.Contains(fmt.Sprint(r.Remedies), "--guard compare-version"), want)
	}
}

func TestFixOfAQueueNamesItsToken(t *testing.T) {
	for lock, token := range map[string]string{"zkqueue": "czxid", "etcd": "create revision"} {
		p := plantest.Plan(plantest.Product(lock, "pause"), "faults=pause")
		r := plantest.Must(plantest.Check(t.Context(), p))
		if err := advice.Complete(t.Context(), p, r, advice.Details{Repairs: true, Brief: true}); err != nil {
			t.Fatal(err)
		}
		if got := r.Exposure.Fix.Token; !strings.Contains(got, token) {
			t.Errorf("%s: got %q", lock, got)
		}
	}
}

func TestFixOfAUsersModelHasTheVerdictOfItsCheck(t *testing.T) {
	starter := string(plantest.Must(fs.ReadFile(specs.ShortModels(), "starter/starter.murphi")))
	const fence = "if READS = fenced then newest := token[c]; end;"
	for _, c := range []struct{ fence, flags, want string }{
		{fence, "", "<nil>"},
		{"", "", "&{--reads fenced --workload rmw no-lost-update}"},
		{"", "workload=write", "<nil>"},
	} {
		fix := advise(t, plantest.Text(starter, fence, c.fence), "faults=pause=1 "+c.flags).Exposure.Fix
		if fix.Flags != "--fencing" || fmt.Sprint(fix.FailsWith) != c.want || fix.UndecidedWith != nil {
			t.Errorf("%q %s: got %+v, which fails with %v", c.fence, c.flags, fix, fix.FailsWith)
		}
	}
}

func TestFixOfATimedCheckSaysThatTheLockGetsStuck(t *testing.T) {
	effort.SkipBelow(t, effort.Standard)
	heartbeat := string(plantest.Must(fs.ReadFile(specs.ShortModels(), "starter/heartbeat.murphi")))
	stuck := plantest.Text(heartbeat, "holds(c) & (TIMED | paused[c]", "holds(c) & phase[c] != idle & (TIMED | paused[c]")
	fix := advise(t, stuck, "timed faults=pause=1,crash=1 max-pause=60s").Exposure.Fix
	if fix.FailsWith == nil || fix.FailsWith.Property != "recoverable" {
		t.Errorf("got %+v", fix)
	}
}

func TestFixOfALargeModelSaysThatAThirdClientIsUndecided(t *testing.T) {
	effort.SkipBelow(t, effort.Extended)
	fix := advise(t, plan.FromFS(specs.Files(), "etcd.murphi"), "").Exposure.Fix
	if !slices.Contains(fix.UndecidedWith, "3 clients") || fix.FailsWith != nil {
		t.Errorf("got %+v", fix)
	}
}
