package grammar

import (
	"errors"
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"lockcheck/checker"
	"lockcheck/checker/plan"
	"lockcheck/checker/request"
	"lockcheck/checker/verdict"
	"lockcheck/checker/verify"
	"lockcheck/checker/verify/plantest"
	"lockcheck/model"
	"lockcheck/model/interpreter/explore"
	"lockcheck/model/interpreter/oracle"
	"lockcheck/model/murphi"
)

// check returns a nil result for a model that is invalid.
func check(t *testing.T, text string, req request.Request) (*plan.Plan, *checker.Result) {
	req.Workers, req.InMemory, req.Deadlock = 1, true, new(checker.DeadlockOff)
	p, err := verdict.Plan(plan.FromText("m.murphi", text), req)
	if err != nil {
		return nil, nil
	}
	r, err := plantest.Check(t.Context(), p)
	if err != nil {
		if !errors.As(err, new(*checker.SpecError)) {
			t.Errorf("%v\n%s", err, text)
		}
		return nil, nil
	}
	return p, r.Result
}

// TestProofsAgree has the interpreter search the numbers of clients for which a proof,
// finished or not, claims that there is no violation.
func TestProofsAgree(t *testing.T) {
	eachSeed(t, 300, "compared", func(seed uint64) string {
		_, text, _ := strings.Cut(Model(seed, Options{Careful: seed%2 == 0}), ";")
		sized := func(n int) string { return fmt.Sprintf("const N: %d;%s", n, text) }
		_, res := check(t, sized(2), verify.NewRequest(verify.Prove(), verify.MaxStates(150)))
		if res == nil || res.Verdict == checker.Unsafe { // the interpreter has replayed it
			return "refuted or invalid"
		}
		for n := 1; n <= 4 && (res.Verdict == checker.Safe || n <= res.Proof.Clients); n++ {
			p, err := verdict.Plan(plan.FromText("m.murphi", sized(n)), request.Request{})
			if err != nil {
				t.Fatalf("%v\n%s", err, sized(n))
			}
			for _, q := range oracle.Check(p.Model, oracle.Options{Ranks: true, Properties: p.Properties, MaxStates: 50}).Properties {
				if q.Decision == oracle.Violated && q.Kind != "liveness" {
					t.Errorf("seed %d: the proof is %v and misses a violation of %s\n%s", seed, res.Verdict, q.Name, sized(n))
				}
			}
		}
		return "compared"
	})
}

func leadsTo(res *checker.Result) checker.Decision {
	if res == nil {
		return checker.Undecided
	}
	return res.Properties[slices.IndexFunc(res.Properties, func(q checker.PropertyResult) bool { return q.Kind == checker.KindLeadsTo })].Decision
}

func TestFairChecksAgree(t *testing.T) {
	eachSeed(t, 200, "compared", func(seed uint64) string {
		text := Model(seed, Options{Careful: true, Fair: true})
		p, res := check(t, text, verify.NewRequest(verify.Fair(), verify.MaxStates(100)))
		got := leadsTo(res)
		if got == checker.Undecided {
			return "undecided"
		}
		g, _ := explore.Model(p.Model, explore.Options{Ranks: true}, 100)
		if want := violatesLeadsTo(p, g); want != (got == checker.Violated) {
			t.Errorf("seed %d: %v, but the interpreter's graph has a fair violation: %t\n%s", seed, got, want, text)
		}
		return "compared"
	})
}

// violatesLeadsTo shrinks the states without the goal to those from which a run can
// stay among them and be fair to every action, and looks for the trigger there.
func violatesLeadsTo(p *plan.Plan, g *explore.Graph) bool {
	tokens, optional := map[string]bool{}, map[string]bool{}
	for _, r := range p.Model.Rules {
		optional[r.Title] = r.Ann.Optional
		for _, q := range r.Params {
			tokens[q.Name] = q.Type.Ordinal
		}
	}
	actions := map[string][]explore.GraphEdge{}
	for _, e := range g.Edges {
		if optional[e.Step.Rule] {
			continue
		}
		e.Step.Args = slices.DeleteFunc(e.Step.Args, func(a model.Arg) bool { return tokens[a.Name] })
		actions[e.Step.String()] = append(actions[e.Step.String()], e)
	}
	waiting := make([]bool, len(g.States))
	for i, s := range g.States {
		waiting[i] = slices.Contains(s.Violates, "goal")
	}
	for before := []bool(nil); !slices.Equal(before, waiting); {
		before = waiting
		for edges := range maps.Values(actions) {
			fair := slices.Clone(waiting)
			for _, e := range edges {
				fair[e.From] = slices.ContainsFunc(edges, func(f explore.GraphEdge) bool { return f.From == e.From && waiting[f.From] && waiting[f.To] })
			}
			for range g.States {
				for i := range g.Edges {
					e := &g.Edges[i]
					fair[e.From] = fair[e.From] || waiting[e.From] && fair[e.To]
				}
			}
			waiting = fair
		}
	}
	for i, s := range g.States {
		if waiting[i] && !slices.Contains(s.Violates, "trigger") {
			return true
		}
	}
	return false
}

// An export has no annotations, so its guards must say that no goal relies on an optional rule.
func TestExportsKeepLiveness(t *testing.T) {
	verdict := func(text string) (*plan.Plan, checker.Verdict) {
		p, res := check(t, text, request.Request{})
		if res == nil {
			t.Fatalf("invalid model:\n%s", text)
		}
		return p, res.Verdict
	}
	eachSeed(t, 600, "optional rules decide", func(seed uint64) string {
		const states = 4
		random := rand.New(rand.NewPCG(seed, 0))
		text := fmt.Sprintf("var x: 0..%d; startstate x := 0; end; liveness x = 0;\n", states-1)
		for from := range 2 * states {
			annotation := []string{"", "--! optional"}[random.IntN(2)]
			text += fmt.Sprintf("rule %s\n x = %d ==> x := %d; end;\n", annotation, from%states, random.IntN(states))
		}

		p, want := verdict(text)
		if _, got := verdict(murphi.Export(p.Model, murphi.ExportOptions{})); got != want {
			t.Errorf("seed %d: the export is %v, want %v\n%s", seed, got, want, text)
		}
		if _, reliable := verdict(strings.ReplaceAll(text, "--! optional", "")); reliable != want {
			return "optional rules decide"
		}
		return "they do not matter"
	})
}

// If all tokens stay below a fixed one, an infinite run needs only a few numbers. So a
// lasso over ranks must also exist without them.
func TestLassosExistOverNumbers(t *testing.T) {
	eachSeed(t, 60, "compared", func(seed uint64) string {
		g := &generator{random: rand.New(rand.NewPCG(seed, 0))}
		text := `type token: 0..4; --! ordinal
			var x, y, top: token;
			startstate x := 0; y := 0; top := 0; end;
			ruleset t: token do rule top = 0 & t != 0 ==> top := t; x := t; end;`
		for range 1 + seed%2 {
			text += fmt.Sprintf("\nrule t <= top & t %s %s ==> %s := t; end;", pick(g, "<", "<", ">", "!="), pick(g, "x", "y"), pick(g, "x", "y"))
		}
		text += "end;\n--! leads-to x = 0 | y = top\ncover top != 0;"
		if _, res := check(t, text, request.Request{Fair: true}); leadsTo(res) != checker.Violated {
			return "no lasso"
		}
		if _, res := check(t, text, request.Request{Fair: true, NoRanks: true}); leadsTo(res) != checker.Violated {
			t.Errorf("seed %d: the lasso exists only over ranks\n%s", seed, text)
		}
		return "compared"
	})
}
