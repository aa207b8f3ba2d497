package stategraph

import (
	"fmt"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"lockcheck/checker"
	"lockcheck/checker/engine"
	"lockcheck/checker/plan"
	"lockcheck/checker/report"
	"lockcheck/checker/request"
	"lockcheck/checker/verdict"
	"lockcheck/checker/verify/plantest"
	"lockcheck/model"
	reference "lockcheck/model/interpreter/explore"
)

// The classes are those of the reference interpreter, and they add up to the
// states and transitions of a check.
func TestFold(t *testing.T) {
	for name, faults := range map[string]string{"lease": "default", "ttl": "none"} {
		for _, symmetric := range []bool{true, false} {
			target, err := plan.Library(name)
			if err != nil {
				t.Fatal(err)
			}
			p, err := verdict.Plan(target, request.Request{Faults: faults, NoSymmetry: !symmetric, Params: map[string]string{"guard": "none"}})
			if err != nil {
				t.Fatal(err)
			}
			t.Run(fmt.Sprint(name, " ", symmetric), func(t *testing.T) { checkFolds(t, p) })
		}
	}
}

func checkFolds(t *testing.T, p *plan.Plan) {
	r, err := plantest.Check(t.Context(), p)
	if err != nil {
		t.Fatal(err)
	}
	g, ok := reference.Model(p.Model, reference.Options{Symmetry: p.Symmetry, Ranks: true}, 1000)
	if !ok {
		t.Fatal("too many states")
	}
	for by := range criteria {
		f, err := fold(t, p, by, nil)
		if err != nil {
			t.Fatal(err)
		}
		got, want, transitions := map[string]int{}, map[string]int{}, int64(0)
		for _, c := range f.Classes {
			got[fmt.Sprint(label{c.Lines, c.Alarming})] = c.States
		}
		for _, s := range g.States {
			want[fmt.Sprint(map[string]label{
				"beliefs": beliefsOf(s.State.Observed, p.Symmetry),
				"phases":  {lines: phasesOfTwo(s.State, p.Symmetry)},
			}[by])]++
		}
		if diff := cmp.Diff(want, got); diff != "" {
			t.Errorf("by %s (-interpreter +fold): %s", by, diff)
		}
		for _, e := range f.Edges {
			for _, rule := range e.Rules {
				transitions += int64(rule.Count)
			}
		}
		if int64(f.States) != r.Result.States || transitions != r.Result.Transitions {
			t.Errorf("by %s: %d states and %d transitions, want %d and %d", by, f.States, transitions, r.Result.States, r.Result.Transitions)
		}
	}
}

func checked(t *testing.T, name string, req request.Request) (*plan.Plan, *report.Report) {
	t.Helper()
	target, err := plan.Library(name)
	if err != nil {
		t.Fatal(err)
	}
	p, err := verdict.Plan(target, req)
	if err != nil {
		t.Fatal(err)
	}
	r, err := plantest.Verdict(t.Context(), p)
	if err != nil {
		t.Fatal(err)
	}
	return p, r
}

func TestLevelsEqualThoseOfTheSearch(t *testing.T) {
	for _, name := range []string{"ttl", "ttl-fencing", "redlock-clock-jump"} {
		p, r := checked(t, name, request.Request{})
		q, levels := r.Violation(), r.Result.Depth+1
		tree, err := Search(t.Context(), p, q, true)
		if err != nil {
			t.Fatal(err)
		}
		if q != nil {
			levels = q.Depth + 1
		}
		if len(tree.Levels) != levels || q != nil && len(tree.Path) != levels {
			t.Errorf("%s: %d levels and a path through %d, want %d", name, len(tree.Levels), len(tree.Path), levels)
		}
		total := 0
		for depth, l := range tree.Levels {
			res, err := engine.Check(t.Context(), p.System, engine.Options{Tree: p.Model, Ranks: p.Ranks, MaxDepth: &depth, Workers: 1, NoTraces: true})
			if err != nil {
				t.Fatal(err)
			}
			if total += l.States; int64(total) != res.States || (len(l.Parents) == l.States) != (l.States <= maxDots) {
				t.Errorf("%s, level %d: %d states so far, want %d; %d dots for %d", name, depth, total, res.States, len(l.Parents), l.States)
			}
		}
	}
}

// The highlighted classes are those of the interpreter's trace, and no state lies beyond a violation.
func TestFoldFollowsTheCounterexample(t *testing.T) {
	for _, symmetric := range []bool{true, false} {
		p, r := checked(t, "ttl", request.Request{Faults: "pause", NoSymmetry: !symmetric})
		q := r.Violation()
		f, err := fold(t, p, "beliefs", q)
		if err != nil {
			t.Fatal(err)
		}
		if len(f.Path) != q.Depth || int64(f.States) >= r.Result.States {
			t.Fatalf("a path of %d for %d steps; %d of %d states", len(f.Path), q.Depth, f.States, r.Result.States)
		}
		for i, c := range f.Path[1:] {
			got, want := label{f.Classes[c].Lines, f.Classes[c].Alarming}, beliefsOf(q.Trace.Steps[i].State.Observed, symmetric)
			if fmt.Sprint(got) != fmt.Sprint(want) {
				t.Errorf("after step %d: %v, want %v", i+1, got, want)
			}
		}
		for _, e := range f.Edges {
			if e.To < 0 && strings.Join(e.Sentences, ", ") != "storage accepts a client's write" {
				t.Errorf("the damage is done by %q", e.Sentences)
			}
		}
	}
}

func phasesOfTwo(s model.State, symmetric bool) []string {
	var phases []string
	for _, v := range s.Vars {
		if strings.HasSuffix(v.Path, ".phase") {
			phases = append(phases, v.Value)
		}
	}
	a, b := phases[0], phases[1]
	switch {
	case !symmetric:
		return []string{"A: " + a, "B: " + b}
	case a == b:
		return []string{"2 clients: " + a}
	}
	return []string{"1 client: " + min(a, b), "1 client: " + max(a, b)}
}

func fold(t *testing.T, p *plan.Plan, by string, q *checker.PropertyResult) (*report.Fold, error) {
	states, err := Explore(t.Context(), p, by)
	if err != nil {
		return nil, err
	}
	return states.Fold(t.Context(), q)
}
