package cause_test

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"testing"

	"lockcheck/checker/advice"
	"lockcheck/checker/plan"
	"lockcheck/checker/report"
	"lockcheck/checker/verify/plantest"
)

var (
	equal = plantest.Equal
	dam   = editedDam()
)

func editedDam(pairs ...string) *plan.Target {
	return plantest.Model("dam", pairs...)
}

func TestMinimalFaultSetsJustExceedTheWall(t *testing.T) {
	for _, c := range []struct {
		plan          *plan.Plan
		minimal, safe string
	}{
		{plantest.Plan(dam, ""), "[--faults crash=1: no-flood; --faults delay=3: no-flood;]", "[[2 0 -1]]"},
		{plantest.Plan(dam, "faults=delay=2,crash=1 sandbags=true"), "[--faults delay=1,crash=1: no-flood;]", "[[0 1] [2 0]]"},
		{plantest.Plan(dam, "faults=delay=2"), "[]", "[[2]]"},
		{plantest.Plan(dam, "faults=delay leak=true"), "[--faults none: dry;]", "[]"},
		{plantest.Plan(dam, "faults=none leak=true"), "[--faults none: dry;]", "[]"},
	} {
		e := plantest.Must(advice.Explain(t.Context(), c.plan))
		var minimal []string
		for _, s := range e.Sets.Minimal {
			minimal = append(minimal, strings.TrimSpace(s.Report.Command)+": "+s.Report.Violation().Name+";")
		}
		equal(t, "minimal sets", minimal, c.minimal)
		equal(t, "safe sets", e.Sets.Safe, c.safe)
		if !e.Complete() || (e.Repairs == nil) != (e.Report.Violation() == nil) {
			t.Errorf("%s: complete is %t, with the repairs %v", c.minimal, e.Complete(), e.Repairs)
		}
	}
}

func TestMinimalRepairSetsJustReachTheLevel(t *testing.T) {
	for _, c := range []struct {
		plan       *plan.Plan
		sets, uses string
	}{
		{plantest.Plan(dam, "faults=delay=3"), "[--wall high; --sandbags true; --planks true;]", "[enough enough enough useless]"},
		{plantest.Plan(dam, "faults=delay=2,crash=1"), "[--wall high; --planks true --sandbags true;]", "[enough part part useless]"},
		{plantest.Plan(dam, "faults=delay=2,crash=1 planks=true"), "[--wall high; --sandbags true;]", "[enough enough useless]"},
		{plantest.Plan(dam, "faults=crash=1 leak=true"), "[--leak false --wall high; --leak false --sandbags true; --leak false --planks true;]", "[part part part part useless]"},
		{plantest.Plan(editedDam("LEAK: false", "LEAK: true"), "faults=crash=1"), "[]", "[mends mends mends useless]"},
	} {
		repairs := plantest.Must(advice.Explain(t.Context(), c.plan)).Repairs
		var sets []string
		for _, s := range repairs.Sets {
			sets = append(sets, s.Flags+";")
		}
		var uses []report.Use
		for _, change := range repairs.Changes {
			if uses = append(uses, change.Use); change.Opened != nil {
				t.Errorf("%s is said to break %v", change.Flags, change.Opened)
			}
		}
		equal(t, "sets", sets, c.sets)
		equal(t, "uses", uses, c.uses)
	}
	instead := plantest.Must(advice.Explain(t.Context(), plantest.Plan(dam, "faults=crash=1"))).Repairs.Sets[0].Instead
	equal(t, "divergence", []any{instead.Step, instead.Was, instead.Now}, "[2 it spills it holds]")
}

func TestInterruptedExplanationClaimsNothing(t *testing.T) {
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	if e := plantest.Must(advice.Explain(ctx, plantest.Plan(dam, "faults=crash=1"))); e.Complete() || e.Sets.Limit == nil || len(e.Sets.Minimal)+len(e.Sets.Safe) > 0 {
		t.Errorf("got %+v", e.Sets)
	}
}

func TestEachRepairIsTriedAgainstTheViolation(t *testing.T) {
	for _, c := range []struct {
		plan               *plan.Plan
		remedies, replayed string
	}{
		{plantest.Plan(dam, "faults=delay=1,crash=1 paint=true"), "[--faults none safe; --wall high safe; --sandbags true unsafe; --planks true safe;]", "--wall high"},
		{plantest.Plan(dam, "faults=none leak=true wall=high"), "[--leak false safe; --sandbags true unsafe; --planks true unsafe; --paint true unsafe;]", "--leak false"},
	} {
		r := plantest.Must(plantest.Check(t.Context(), c.plan))
		if err := advice.AddRepairs(t.Context(), c.plan, r); err != nil {
			t.Fatal(err)
		}
		var remedies []string
		for _, x := range r.Remedies {
			remedies = append(remedies, fmt.Sprint(x.Flags, " ", x.Verdict, ";"))
		}
		equal(t, "remedies", remedies, c.remedies)
		equal(t, "counterfactual", r.Counterfactual.Flags, c.replayed)
	}
}

func TestUndoingAFlagCanLeaveAViolationThatNeedsAFault(t *testing.T) {
	p := plantest.Plan(editedDam(`"dry" !wet`, `"dry" !wet & level < 2`, "drops = 3;", "true;"), "faults=delay=2 leak=true")
	r := plantest.Must(plantest.Check(t.Context(), p))
	if err := advice.AddRepairs(t.Context(), p, r); err != nil || r.Remedies[0].Flags != "--leak false" || !r.Remedies[0].NeedsFault {
		t.Errorf("got %+v: %v", r.Remedies, err)
	}
}

// A fault set's command must reproduce the violation that its report shows.
func TestFaultSetShowsItsMostSevereViolationOrElseAWitness(t *testing.T) {
	// In both, the ground gets wet before the dam spills.
	early := editedDam(`"dry" !wet`, `"dry" level < 3`)
	onlyWithLoss := editedDam(`"dry" !wet;`, "\"dry\" --! when-fault loss\n level < 1;")
	for _, c := range []struct {
		plan *plan.Plan
		want string
	}{
		{plantest.Plan(early, "faults=crash=1"), "[ --faults crash=1: no-flood;]"},
		{plantest.Plan(early, "faults=crash=1 max-states=1"), "[ --faults crash=1 --first --property dry: dry;]"},
		{plantest.Plan(early, "faults=crash=1 max-states=1 property=no-flood property=dry"), "[ --faults crash=1 --first: dry;]"},
		{plantest.Plan(onlyWithLoss, "faults=delay=2,loss"), "[ --faults delay=1,loss=1: dry;]"},
		{plantest.Plan(onlyWithLoss, "faults=delay=2"), "[]"},
		{plantest.Plan(editedDam(`"dry" !wet;`, "\"dry\" --! when-fault crash,loss\n level != 1;", "level > HEIGHT", "false"), "faults=delay=1,crash=1,loss=1"),
			"[ --faults delay=1,crash=1: dry;  --faults delay=1,loss=1: dry;]"},
		{plantest.Plan(editedDam("--! fault delay", "--", "--! fault crash", "--", "--! fault loss", "--"), ""), "[: no-flood;]"},
	} {
		var got []string
		for _, s := range plantest.Must(advice.Explain(t.Context(), c.plan)).Sets.Minimal {
			got = append(got, s.Report.Command+": "+s.Report.Violation().Name+";")
		}
		equal(t, c.plan.Request.Faults, got, c.want)
	}
}

func example(t *testing.T, p *plan.Plan) string {
	t.Helper()
	q := plantest.Must(advice.Example(t.Context(), p, plantest.Must(plantest.Check(t.Context(), p))))
	if q == nil {
		return ""
	}
	text := q.Name + ":"
	for i, s := range q.Trace.Steps {
		if text += " " + s.Rule; q.Trace.Times != nil {
			text += "@" + q.Trace.Times[i].RatString()
		}
	}
	return text
}

func TestExampleIsTheRaceThatARepairSurvivesOrTheDeepestCover(t *testing.T) {
	for words, want := range map[string]string{
		"faults=crash=1 wall=high": "without --wall high, the same race violates no-flood: Storm Hold",
		"faults=delay=2":           `it reaches "deep water": Shower Shower`,
		"faults=delay=1 wall=high": `it reaches "some water": Shower`,
		"faults=none":              "",
		"faults=crash=1":           "", // it is unsafe
	} {
		equal(t, words, example(t, plantest.Plan(dam, words)), want)
	}
	equal(t, "of two equally deep covers", example(t, plantest.Plan(editedDam("level > 1;", "level = 1;"), "faults=delay=1")), `it reaches "some water": Shower`)
	equal(t, "beside a deeper cover statement", example(t, plantest.Plan(editedDam("begin inspected", `begin cover true "dry"; inspected`), "faults=delay=1")), `it reaches "some water": Shower`)
}

func TestExampleRemovesADeclaredSafeguardFirst(t *testing.T) {
	const cover, wall, sandbags = `it reaches "some water"`, "without --wall high,", "without --sandbags true,"
	const defaultWall = "with --wall low," // the user did not type --wall high
	highByDefault, undeclared := []string{"WALL: low", "WALL: high"}, []string{"--! repair wall", "-- "}
	lower := []string{"? 5 : 2", "? 3 : 2"}
	for _, c := range []struct {
		edits       []string
		words, want string
	}{
		{highByDefault, "faults=crash=1", defaultWall},
		{undeclared, "faults=crash=1 wall=high", wall},
		{slices.Concat(highByDefault, undeclared), "faults=crash=1", cover},
		{slices.Concat(highByDefault, []string{"--! repair", "-- "}), "faults=crash=1", defaultWall},
		{lower, "faults=crash=1,delay=1 wall=high sandbags=true", wall},
		{slices.Concat(lower, undeclared), "faults=crash=1,delay=1 wall=high sandbags=true", sandbags},
	} {
		if got := example(t, plantest.Plan(editedDam(c.edits...), c.words)); !strings.HasPrefix(got, c.want) {
			t.Errorf("%q with %s: got %s, want %s", c.edits, c.words, got, c.want)
		}
	}
}

func TestExampleIsTheViolationThatACheckWithoutTheSafeguardShows(t *testing.T) {
	// Without the wall, the flood comes first, but only the wet ground is due to a flag.
	m := editedDam("LEAK & drops < 3", "LEAK & level > HEIGHT & drops < 3", "--! line S1 say \"it spills\"", "--! line S1", `"Drip"`, "\"Drip\" --! line S1\n")
	equal(t, "example", example(t, plantest.Plan(m, "faults=crash=1 wall=high leak=true")), "without --wall high, the same race violates dry: Storm Hold Hold Hold")
}

func TestExampleEndsAtTheLastStepThatDiffers(t *testing.T) {
	const race, cover = "without --wall high, the same race violates no-flood:", `it reaches "some water": Storm`
	// After the spill, a step that is possible in both runs precedes one that is not.
	longer := []string{
		"flooded := true;", "drops := 1;", "inspected := level = 5;", "drops := 2;",
		`rule "Wait" true ==> begin end;`, `rule "Look" drops > 0 ==> begin inspected := true; end; rule "Drown" drops = 1 & inspected ==> begin flooded := true; end;`,
	}
	equal(t, "a longer race", example(t, plantest.Plan(editedDam(longer...), "faults=crash=1 wall=high")), race+" Storm Hold")
	equal(t, "no other step fits", example(t, plantest.Plan(editedDam(`line S1 say "it holds"`, "line S2"), "faults=crash=1 wall=high")), cover)
	equal(t, "the first step does not fit", example(t, plantest.Plan(editedDam("level < 3", "WALL = low & level < 3"), "faults=crash=1 wall=high")), "")
	timed := editedDam("line S1", "delay [2ns, 2ns] line S1")
	equal(t, "timed", example(t, plantest.Plan(timed, "timed faults=crash=1 wall=high")), race+" Storm@0 Hold@2")
}
