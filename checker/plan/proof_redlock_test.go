package plan_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"lockcheck/checker"
	"lockcheck/checker/plan"
	"lockcheck/checker/plan/subject"
	"lockcheck/checker/request"
	"lockcheck/checker/verdict"
	"lockcheck/checker/verify/plantest"
	"lockcheck/model"
	"lockcheck/model/effort"
	"lockcheck/model/murphi/syntax"
	"lockcheck/model/vm"
)

// redlockSide is Redlock's spec or its restatement. It has no symmetry, so both name the clients alike.
type redlockSide struct {
	*vm.Program
	machine model.Machine
	out     model.Successors
	ev      model.Evaluation
}

func newRedlockSide(t *testing.T, p *plan.Plan, clients int, restated bool) *redlockSide {
	program, err := vm.Compile(plantest.Must(plan.WithProofClients(p, clients, restated)).Model, vm.Options{Symmetry: vm.Off})
	if err != nil {
		t.Fatal(err)
	}
	side := &redlockSide{Program: program, machine: program.NewMachine()}
	side.out.CoverStmts = make([]bool, program.CoverStmts())
	side.machine.Starts(&side.out)
	return side
}

func (s *redlockSide) successor(i int) []uint64 { return s.out.States[i*s.Words():][:s.Words()] }

func (s *redlockSide) visit(state []uint64) {
	s.out.Reset()
	s.machine.Expand(state, &s.out)
	s.machine.Evaluate(state, &s.ev)
}

// inStepDifference takes every run of the spec in the restatement too. Both must enable the same steps, and the
// restatement must violate each invariant that the spec does. Only applied-in-order may be violated by it alone.
func inStepDifference(t *testing.T, p *plan.Plan, clients int) error {
	spec, restated := newRedlockSide(t, p, clients, false), newRedlockSide(t, p, clients, true)
	var queue [][]uint64 // a state of the spec, followed by one of the restatement
	seen := map[string]bool{}
	for {
		if spec.out.NeedRoom || restated.out.NeedRoom || len(spec.out.Failures)+len(restated.out.Failures) > 0 {
			t.Fatal("a step fails, or needs a wider layout")
		}
		if !slices.Equal(spec.out.Instances, restated.out.Instances) {
			return fmt.Errorf("the spec enables %v, the restatement %v", spec.out.Instances, restated.out.Instances)
		}
		for i := range spec.out.Instances {
			pair := slices.Concat(spec.successor(i), restated.successor(i))
			if key := fmt.Sprintf("%x", pair); !seen[key] {
				seen[key] = true
				queue = append(queue, pair)
			}
		}
		if len(queue) == 0 {
			t.Log(len(seen), "pairs of states")
			return nil
		}

		spec.visit(queue[0][:spec.Words()])
		restated.visit(queue[0][spec.Words():])
		queue = queue[1:]
		for i, q := range spec.Properties() { // each has one instance
			holds, holdsRestated := spec.ev.Values[i], restated.ev.Values[i]
			mayBeStricter := holds && q.Name == "applied-in-order"
			if q.Kind == syntax.Invariant && holds != holdsRestated && !mayBeStricter {
				return fmt.Errorf("%s is %t in the spec, and %t in the restatement", q.Name, holds, holdsRestated)
			}
		}
	}
}

// redlockPlan has one node unless the settings say otherwise, because the history does not record nodes.
func redlockPlan(t *testing.T, faults, settings string) *plan.Plan {
	params := map[string]string{}
	for setting := range strings.FieldsSeq(settings) {
		flag, value, _ := strings.Cut(setting, "=")
		params[flag] = value
	}
	return proofPlan(t, "redlock", request.Request{Faults: faults, Params: subject.Merged(map[string]string{"nodes": "1"}, params)})
}

func TestRedlockOverlayFollowsEveryRun(t *testing.T) {
	for _, c := range []struct {
		faults, settings string
		clients          int
		level            effort.Level
	}{
		{"duplicate", "", 2, effort.Quick},
		{"duplicate", "workload=rmw", 2, effort.Quick},
		{"pause,crash", "", 2, effort.Quick},
		{"crash", "", 4, effort.Standard},
		{"duplicate", "writes=2 workload=rmw", 2, effort.Standard},
		{"crash,loss,partition", "nodes=3", 2, effort.Extended},
		{"duplicate", "", 3, effort.Extended},
		{"clock-jump", "workload=rmw", 3, effort.Extended},
		{"delay,restart", "extend=owner", 2, effort.Extended},
		{"duplicate=1,pause=1", "workload=rmw guard=compare-version", 2, effort.Extended},
		{"duplicate=1,pause=1", "guard=reject-lower token=written-back", 2, effort.Extended},
	} {
		t.Run(fmt.Sprint(c.faults, " ", c.settings, " ", c.clients), func(t *testing.T) {
			effort.SkipBelow(t, c.level)
			if err := inStepDifference(t, redlockPlan(t, c.faults, c.settings), c.clients); err != nil {
				t.Error(err)
			}
		})
	}
}

func TestRedlockOverlayTestNoticesPlantedBugs(t *testing.T) {
	for _, bug := range []struct{ file, correct, wrong, faults, settings string }{
		{"proof/redlock-unbounded.murphi", "begin end;", "begin applied[1] := 0; end;", "pause", ""},
		{"part/redlock-quorum.murphi", " & !overtaken_by_copy(c)", "", "duplicate", "workload=rmw"},
	} {
		p := patchedPlan(t, redlockPlan(t, bug.faults, bug.settings), bug.file, bug.correct, bug.wrong)
		if inStepDifference(t, p, 2) == nil {
			t.Errorf("the two agree although %s has %q for %q", bug.file, bug.wrong, bug.correct)
		}
	}
}

// The abstraction must prove exactly the faults under which three clients are safe.
func TestRedlockProofsAgreeWithThreeClients(t *testing.T) {
	effort.SkipBelow(t, effort.Standard)
	all := append([]string{"none"}, redlockPlan(t, "none", "").Model.FaultKinds()...)
	for _, faults := range effort.FewerRows(t, []string{"crash", "duplicate"}, all) {
		t.Run(faults, func(t *testing.T) {
			p := redlockPlan(t, faults, "nodes=3")
			proved := &checker.Result{Verdict: checker.Incomplete, Proof: &checker.Proof{}}
			if err := plan.Abstract(t.Context(), p, request.Limits{}, proved); err != nil {
				t.Fatal(err)
			}

			req := request.Request{Faults: faults, Params: map[string]string{"nodes": "3", "clients": "3"}}
			req.First = true
			exact := plantest.Must(plantest.Verdict(t.Context(), plantest.Must(verdict.Plan(p.Target, req)))).Result
			if (proved.Verdict == checker.Safe) != (exact.Verdict == checker.Safe) {
				t.Errorf("the abstraction is %v at %+v, but three clients are %v", proved.Verdict, proved.Limit, exact.Verdict)
			}
		})
	}
}
