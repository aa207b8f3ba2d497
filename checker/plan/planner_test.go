package plan_test

import (
	"reflect"
	"testing"

	"lockcheck/checker/plan"
	"lockcheck/checker/request"
	"lockcheck/checker/verdict"
	"lockcheck/checker/verify"
	"lockcheck/checker/verify/plantest"
)

// To find the cause of a violation, each cell checks the lock again without one of the user's flags.
func TestCellsOfARowShareTheModelWithoutAFlag(t *testing.T) {
	target := plantest.Must(plan.Library("ttl"))
	planner := plan.Planner{Capacity: 2}

	var first *plan.Plan
	for _, faults := range []string{"pause", "delay", "reap"} {
		req := verify.NewRequest(verify.Faults(faults))
		req.Params = map[string]string{"release": "blind"}
		req.Headline = true

		cell := plantest.Must(planner.Plan(target, req))
		got := plantest.Must(plantest.Check(t.Context(), cell))
		want := plantest.Must(plantest.Check(t.Context(), plantest.Must(verdict.Plan(plantest.Must(plan.Library("ttl")), req))))
		if !reflect.DeepEqual(got.Result, want.Result) || got.Violation().CausedBy != "--release blind" {
			t.Errorf("--faults %s: the cell shows %+v, and a check of its own %+v", faults, got.Violation(), want.Violation())
		}

		var undone []*plan.Plan
		for _, plans := range cell.Lineages() {
			if len(plans) > 0 && plans[0].Settings.Params["release"] == "compare" {
				undone = plans
			}
		}
		if len(undone) != 1 {
			t.Fatalf("--faults %s: %d models without the flag, want 1", faults, len(undone))
		}
		if first == nil {
			first = undone[0]
		}
		if !undone[0].SharesFamily(first) || first.FamilyPrograms() != 1 {
			t.Errorf("--faults %s: the cell does not use the row's program", faults)
		}
		planner.Release(cell)
	}
}

func TestPlannerChecksSymmetryAgain(t *testing.T) {
	const asymmetric = `type id: scalarset(2); var first: id; done: boolean;
		startstate begin undefine first; done := false; end;
		rule !done ==> begin for c: id do first := c; end; done := true; end;`
	target, planner := plan.FromText("m.murphi", asymmetric), plan.Planner{Capacity: 1}
	planner.Release(plantest.Must(planner.Plan(target, request.Request{NoSymmetry: true})))
	reused, reusedErr := planner.Plan(target, request.Request{})
	fresh, freshErr := verdict.Plan(target, request.Request{})
	if freshErr == nil && fresh.Warnings == nil {
		t.Fatal("the model is symmetric")
	}
	if (reusedErr == nil) != (freshErr == nil) || freshErr == nil && reused.Warnings == nil {
		t.Errorf("got %v, want %v", reusedErr, freshErr)
	}
}

func TestPlannerReusesTheProgramOfTheSameTargetWithinItsCapacity(t *testing.T) {
	lock, other := plantest.Text(tinyLock), plantest.Text(tinyLock, "stale := LEAK", "stale := true")
	planner := plan.Planner{Capacity: 1}
	compile := func(target *plan.Target) *plan.Plan {
		p := plantest.Must(planner.Plan(target, request.Request{}))
		if err := p.Compile(); err != nil {
			t.Fatal(err)
		}
		planner.Release(p)
		return p
	}

	first := compile(lock)
	got := []bool{compile(lock).SharesProgram(first), compile(other).SharesProgram(first), compile(lock).SharesProgram(first)}
	plantest.Equal(t, "again, for another lock, and after that", got, "[true false false]")
}
