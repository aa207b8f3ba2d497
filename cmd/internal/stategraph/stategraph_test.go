package stategraph

import (
	"fmt"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"lockcheck/checker/naive"
	"lockcheck/checker/verify"
)

// The classes are those of the reference interpreter, and they add up to the
// states and transitions of a check.
func TestFold(t *testing.T) {
	for name, faults := range map[string]string{"lease": "default", "ttl": "none"} {
		for _, symmetric := range []bool{true, false} {
			target, err := verify.Library(name)
			if err != nil {
				t.Fatal(err)
			}
			p, err := target.Plan(verify.Request{Faults: faults, NoSymmetry: !symmetric, Params: map[string]string{"guard": "none"}})
			if err != nil {
				t.Fatal(err)
			}
			t.Run(fmt.Sprint(name, " ", symmetric), func(t *testing.T) { checkFolds(t, p) })
		}
	}
}

func checkFolds(t *testing.T, p *verify.Plan) {
	r, err := p.Check(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	g, ok := naive.Explore(p.Model, naive.Options{Symmetry: p.Symmetry, Ranks: true}, 1000)
	if !ok {
		t.Fatal("too many states")
	}
	for by := range criteria {
		f, err := Fold(t.Context(), p, by)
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
				"depth":   {lines: []string{fmt.Sprint("depth ", s.Level)}},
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

func phasesOfTwo(s naive.State, symmetric bool) []string {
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
		return []string{"2 " + a}
	}
	return []string{"1 " + min(a, b), "1 " + max(a, b)}
}
