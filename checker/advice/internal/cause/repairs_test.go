package cause_test

import (
	"fmt"
	"strings"
	"testing"

	"lockcheck/checker/advice"
	"lockcheck/checker/advice/internal/cause"
	"lockcheck/checker/plan"
	"lockcheck/checker/report"
	"lockcheck/checker/verify/plantest"
	"lockcheck/model/effort"
)

func withRepairs(t *testing.T, p *plan.Plan) *report.Report {
	t.Helper()
	r := plantest.Must(plantest.Check(t.Context(), p))
	if err := advice.AddRepairs(t.Context(), p, r); err != nil {
		t.Fatal(err)
	}
	return r
}

func outcomes(r *report.Report) (all []string) {
	for _, x := range r.Remedies {
		all = append(all, fmt.Sprint(x.Flags, " ", x.Verdict, map[bool]string{true: " with a fault"}[x.NeedsFault], ";"))
	}
	return all
}

func TestCandidatesSuitTheCheck(t *testing.T) {
	effort.SkipBelow(t, effort.Standard)
	for _, c := range []struct{ protocol, words, offered, omitted string }{
		{"ttl", "faults=pause", "--guard in-store", "--reads fenced"},
		{"ttl", "faults=failover", "--guard reject-lower", "--guard in-store"},
		{"ttl-fencing", "faults=pause workload=rmw", "--reads fenced", "--workload"},
		{"ttl-fencing", "faults=pause workload=rmw", "--guard compare-version", "--guard reject-lower"},
		{"ttl", "faults=pause workload=rmw", "--guard reject-lower --reads fenced", "compare-version"}, // it leaves the stale write
		{"ttl-fencing", "faults=pause no-fencing", "undo --fencing=false", "undo --guard"},
		{"redisson", "timed faults=none leaseTime=10s work=20s", "omit leaseTime", "undo --renewal"},
	} {
		var got string
		for _, x := range withRepairs(t, plantest.Plan(plantest.Library(c.protocol), c.words)).Remedies {
			got += x.Flags + ": " + x.Title + "\n"
		}
		if !strings.Contains(got, c.offered) || strings.Contains(got, c.omitted) {
			t.Errorf("%s %s: want %q and not %q in\n%s", c.protocol, c.words, c.offered, c.omitted, got)
		}
	}
}

func TestRepairIsListedOnceAndFirstIfItUndoesAFlag(t *testing.T) {
	const wall = "--! repair wall=high"
	m := editedDam(wall, "--! repair leak=false \"seal\"\n"+wall+" \"raise\"\n"+wall, "--! repair sandbags", "-- ", "--! repair paint", "-- ")
	var got []string
	for _, x := range withRepairs(t, plantest.Plan(m, "faults=none leak=true")).Remedies {
		got = append(got, x.Title+";")
	}
	equal(t, "candidates", got, "[seal; raise; add 2;]")
}

func TestUndoingAFlagIsShownOnlyIfItHelps(t *testing.T) {
	undeclared := []string{"--! repair sandbags", "-- ", "--! repair planks", "-- ", "--! repair paint", "-- "}
	m := editedDam(undeclared...)
	equal(t, "a leak", outcomes(withRepairs(t, plantest.Plan(m, "faults=none leak=true paint=true"))), "[--leak false safe; --wall high unsafe;]")
	equal(t, "a storm", outcomes(withRepairs(t, plantest.Plan(m, "faults=crash=1 paint=true"))), "[--faults none safe; --wall high safe;]")
	equal(t, "no violation", outcomes(withRepairs(t, plantest.Plan(m, "faults=none"))), "[]")
}

func TestInvalidRepairLeavesTheVerdict(t *testing.T) {
	p := plantest.Plan(editedDam("  HEIGHT:", "  RUSTS: PLANKS;  --! refuses \"no planks\"\n  HEIGHT:"), "faults=crash=1")
	r := withRepairs(t, p)
	equal(t, "remedies", outcomes(r), "[--faults none safe; --wall high safe; --sandbags true safe; --paint true unsafe;]")
	if notes := fmt.Sprint(r.Notes); !strings.Contains(notes, "cannot try --planks true: ") || !strings.Contains(notes, "no planks") {
		t.Errorf("the notes are %s", notes)
	}
}

// Each repair that is large has 22,500 states, a little more than the budget of a first try.
const largeRepairs = `--! protocol large "Repairs with many states"
--! repair a=true "the first"
--! repair b=true "the second"
const
  A: false;  --! param a "a repair"
  B: false;  --! param b "another"
  LARGE: A | B;
var x, y: 0..149; broken: boolean;
startstate begin x := 0; y := 0; broken := false; end;
rule "X" LARGE & x < 149 ==> begin x := x + 1; end;
rule "Y" LARGE & y < 149 ==> begin y := y + 1; end;
rule "Break" !A & !B ==> begin broken := true; end;
invariant "whole" !broken;
`

func TestRepairsGetALargerBudgetUntilOneWorks(t *testing.T) {
	for want, edits := range map[string][]string{
		"[--a true safe; --b true incomplete;]":                     nil,
		"[--a true unsafe; --b true safe;] ":                        {"!A & !B", "!B & (!A | x + y = 298)"},
		"[--a true unsafe; --b true safe;]":                         {"A | B", "B", "!A & !B", "!B"},
		"[--faults none safe; --a true safe; --b true incomplete;]": {"A | B", "B", `"Break"`, "\"Break\" --! fault crash\n"},
	} {
		equal(t, fmt.Sprint(edits), outcomes(withRepairs(t, plantest.Plan(plantest.Text(largeRepairs, edits...), ""))), strings.TrimSpace(want))
	}
}

func TestRepairBeyondALimitIsUnclearAndNotUseless(t *testing.T) {
	for want, edits := range map[string][]string{
		"[unclear unclear] true":  nil,
		"[unclear useless] true":  {"A | B", "A & !B", "!A & !B", "!LARGE"},
		"[useless useless] false": {"A | B", "false", "!A & !B", "true"},
		"[unclear unclear] true ": {"A | B", "A & B", "!A & !B", "!LARGE"}, // only their combination is undecided
	} {
		repairs := plantest.Must(advice.Explain(t.Context(), plantest.Plan(plantest.Text(largeRepairs, edits...), "max-states=50"))).Repairs
		equal(t, fmt.Sprint(edits), fmt.Sprint([]report.Use{repairs.Changes[0].Use, repairs.Changes[1].Use}, repairs.Limit != nil), strings.TrimSpace(want))
	}
}

func TestUpToThreeRepairsAreCombined(t *testing.T) {
	for height, want := range map[string]string{
		"(WALL = high ? 2 : 0)":                   "[0 1 2]",
		"(WALL = high ? 1 : 0) + (PAINT ? 1 : 0)": "",
	} {
		got := ""
		for _, s := range plantest.Must(advice.Explain(t.Context(), plantest.Plan(editedDam("(WALL = high ? 5 : 2)", height), "faults=delay"))).Repairs.Sets {
			got += fmt.Sprint(s.Changes)
		}
		equal(t, height, got, want)
	}
}

func TestFencedReadsAreNeverUndone(t *testing.T) {
	const model = plantest.Header + `type reads_t: enum { plain, fenced };
const
  READS: plain;  --! param reads "whether storage checks a read"
  LEAK: false;   --! param leak "a mistake"
var wet: boolean;
startstate begin wet := false; end;
rule "Leak" begin wet := LEAK & READS = fenced; end;
invariant "dry" !wet;
`
	var titles []string
	for _, reversal := range cause.Reversals(&plantest.Plan(plantest.Text(model), "reads=fenced leak=true").Config) {
		titles = append(titles, reversal.Title)
	}
	plantest.Equal(t, "reversals", titles, "[undo --leak true]")
}
