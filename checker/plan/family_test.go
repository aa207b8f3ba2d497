package plan_test

import (
	"reflect"
	"slices"
	"testing"

	"lockcheck/checker"
	"lockcheck/checker/advice"
	"lockcheck/checker/plan"
	"lockcheck/checker/request"
	"lockcheck/checker/verify"
	"lockcheck/checker/verify/plantest"
	"lockcheck/model/effort"
)

// The cell with duplicate has another property, and a budget needs its own model. The last
// cell, which only the slow tests have, is too large. Rules choose the random tokens.
func TestCellsOfARowShareAProgram(t *testing.T) {
	for _, token := range effort.FewerRows(t, []string{"counter"}, []string{"counter", "random", "snowflake"}) {
		cell := func(r *request.Request) {
			r.Headline, r.MaxStates = true, plan.SharedStates+1
			r.Params = map[string]string{"token": token, "guard": "reject-lower"}
		}
		p := plantest.PlanWith("ttl", verify.Faults("none"), cell)
		for _, tt := range []struct {
			faults string
			shared bool
		}{
			{"none", true}, {"pause", true}, {"failover", true}, {"duplicate", true}, {"crash", true}, {"pause=1", true},
			{"loss", true}, {"pause,freeze,delay,loss,crash,partition,reap,clock-jump,duplicate", false},
		} {
			level := effort.Exhaustive
			if token == "counter" {
				level = effort.Extended
			}
			if !tt.shared && !effort.Includes(t, level) {
				continue
			}
			p = plantest.Must(p.SwitchFaults(tt.faults))
			got := plantest.Must(plantest.Check(t.Context(), p))
			own := plantest.PlanWith("ttl", verify.Faults(tt.faults), cell)
			if err := own.Compile(); err != nil {
				t.Fatal(err)
			}
			if want := plantest.Must(plantest.Check(t.Context(), own)); !reflect.DeepEqual(got, want) {
				t.Errorf("--token %s --faults %s: the reports differ, with %d and %d states", token, tt.faults, got.Result.States, want.Result.States)
			}
			if shared := p.System == nil; shared != tt.shared && token == "counter" {
				t.Errorf("--faults %s: shared is %t after %d states", tt.faults, shared, got.Result.States)
			}
		}
	}
}

// try returns the result of a search that the model must not refuse.
func try(t *testing.T, p *plan.Plan, change plan.Change, e plan.Effort) *checker.Result {
	answer := p.Try(t.Context(), change, e)
	return plantest.Must(answer.Result, answer.Err)
}

// The cells share one slice, so each must still switch off the faults that it lacks.
func TestSlicedProbesDecideAsTheirOwnPrograms(t *testing.T) {
	p := plantest.PlanWith("ttl", func(r *request.Request) { r.Params = map[string]string{"guard": "compare-version", "workload": "rmw"} })
	for _, faults := range []string{"none", "restart", "duplicate", "pause"} {
		decide := func(e plan.Effort) *checker.Result {
			return try(t, p, plan.Change{Faults: faults, Probe: true}, e)
		}
		got, want := decide(plan.Effort{NoTraces: true, Sliced: true}), decide(plan.Effort{NoTraces: true})
		sameRules := slices.EqualFunc(got.Rules, want.Rules, func(a, b checker.RuleCount) bool { return (a.Taken > 0) == (b.Taken > 0) })
		if !got.Sliced || got.States > want.States || !sameRules || !reflect.DeepEqual(got.Properties, want.Properties) {
			t.Errorf("--faults %s: got %+v, want %+v", faults, got, want)
		}
	}
}

func TestSearchUntilViolationsStopsAfterTheLastOfThem(t *testing.T) {
	check := plantest.PlanWith("ttl", verify.Faults("restart"))
	whole := try(t, check, plan.Change{}, plan.Effort{NoTraces: true})
	for _, until := range [][]string{{"grant-exclusion"}, {"grant-exclusion", "no-stale-write"}, {"grant-exclusion", "no-false-start"}} {
		got := try(t, check, plan.Change{}, plan.Effort{NoTraces: true, Until: until})
		allViolated := true
		for i, want := range whole.Properties {
			if !slices.Contains(until, want.Name) {
				continue
			}
			allViolated = allViolated && want.Decision == checker.Violated
			if got.Properties[i].Decision != want.Decision {
				t.Errorf("until %v: got %+v, want %+v", until, got.Properties[i], want)
			}
		}
		if stopped := got.States < whole.States; stopped != allViolated {
			t.Errorf("until %v: %d of %d states", until, got.States, whole.States)
		}
	}
}

// Without ranks the tokens run out, so a program with ranks would turn INCOMPLETE into SAFE.
func TestSharedProgramHasTheSameReductions(t *testing.T) {
	cell := func(r *request.Request) { r.Headline = true }
	plantest.CheckWith(t, "ttl-fencing", verify.Faults("crash"), cell)
	got := plantest.CheckWith(t, "ttl-fencing", verify.Faults("none"), cell, func(r *request.Request) { r.NoRanks = true })
	if got.Result.Verdict != checker.Incomplete {
		t.Errorf("got %v with %d states", got.Result.Verdict, got.Result.States)
	}
}

func TestMarginReusesTheGraphOfTheVerdict(t *testing.T) {
	p := plantest.PlanWith("ttl", verify.Faults("pause=1"), verify.Timed(), verify.Param("work", "0s"))
	got := plantest.Must(plantest.Check(t.Context(), p))
	want := new(*got)
	if !p.KeepsGraph() {
		t.Fatal("the check keeps no graph")
	}
	if err := advice.AddMargin(t.Context(), p, got); err != nil || p.KeepsGraph() {
		t.Fatalf("the margin leaves the graph: %v", err)
	}
	if err := advice.AddMargin(t.Context(), p, want); err != nil || got.Margin.LastSafe == "" || !reflect.DeepEqual(got.Margin, want.Margin) {
		t.Errorf("got %+v, and with a new graph %+v, %v", got.Margin, want.Margin, err)
	}
}

// The shared program stops at sharedStates, which is no limit of the request.
func TestSearchThatOutgrowsTheSharedProgramGoesOn(t *testing.T) {
	const side = 448 // its square is just above sharedStates
	const grid = plantest.Header + `var x, y: 0..447; startstate begin x := 0; y := 0; end;
rule x < 447 ==> begin x := x + 1; end;
rule begin y := (y + 1) % 448; end;
invariant "inside" x + y <= 894;`
	for limit, want := range map[int64]checker.Verdict{0: checker.Safe, 2 * plan.SharedStates: checker.Safe, 1000: checker.Incomplete} {
		p := plantest.PlanWith(grid, func(r *request.Request) { r.Headline, r.MaxStates = true, limit })
		res := plantest.Must(plantest.Check(t.Context(), p)).Result
		if shared := p.System == nil; res.Verdict != want || shared != (limit == 1000) || !shared && res.States != side*side {
			t.Errorf("with the limit %d: %v after %d states, shared is %t", limit, res.Verdict, res.States, shared)
		}
	}
}

func TestWhichChangesShareAModel(t *testing.T) {
	p := plantest.Plan(plantest.Model("lease", "invariant", `cover "jumped" jumped; invariant`), "faults=none")
	for _, c := range []struct {
		first, second plan.Change
		want          bool
	}{
		{plan.Change{Faults: "pause"}, plan.Change{Faults: "crash"}, true},
		{plan.Change{Faults: "pause=1"}, plan.Change{Faults: "crash=1"}, false},
		{plan.Change{Faults: "delay=1", Probe: true}, plan.Change{Faults: "partition=1", Probe: true}, true},
		{plan.Change{Durations: map[string]string{"ttl": "20s"}}, plan.Change{Durations: map[string]string{"ttl": "30s"}}, true},
		{plan.Change{Cover: "jumped"}, plan.Change{Faults: "crash"}, false},
	} {
		first, second := plantest.Must(p.With(c.first)), plantest.Must(p.With(c.second))
		if got := first.SharesFamily(second); got != c.want {
			t.Errorf("%s and %s: got %t", first.Command(), second.Command(), got)
		}
	}
}
