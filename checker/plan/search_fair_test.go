package plan_test

import (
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
	"lockcheck/model/effort"
	"lockcheck/model/interpreter/explore"
)

func randomFairModel(seed uint64) string {
	r := rand.New(rand.NewPCG(seed, 23))
	pick := func(pieces ...string) string {
		return strings.ReplaceAll(pieces[r.IntN(len(pieces))], "#", fmt.Sprint(r.IntN(3)))
	}
	text := `--! protocol random "A random model"
		type client: scalarset(2); --! names A B
		token: 0..7; --! ordinal
		var g: 0..2; at: array [client] of 0..2; top, mark: token;
		startstate begin g := 0; top := 0; mark := 0; for c: client do at[c] := 0; end; end;
		ruleset c: client do
		--! leads-to at[c] = 2
		cover "served" at[c] = 1;
	`
	for i := range 3 + r.IntN(4) {
		from, to, fault := i, (i+1)%3, ""
		if i >= 3 {
			from, to, fault = r.IntN(3), r.IntN(3), pick("", "--! fault crash")
		}
		rule := fmt.Sprintf("rule \"R%d\" %s\n at[c] = %d & %s ==> begin at[c] := %d; %s; end;\n", i, fault, from,
			pick("true", "true", "g != #", "g = #", "mark <= top", "forall d: client do d = c | at[d] != # end"), to,
			pick("", "g := #", "g := (g + 1) % 3", "if mark <= top then top := top + 1; end", "mark := chosen"))
		if strings.Contains(rule, "chosen") {
			rule = "ruleset chosen: token do\n" + rule + "end;\n"
		}
		text += rule
	}
	return text + "end;"
}

// starves decides the property of a random model for client A by a greatest fixed
// point, without strongly connected components. It keeps the states from which, for
// each action, a run can stay in the set and take the action or see it disabled.
func starves(g *explore.Graph) bool {
	at := func(s int, value string) bool {
		return slices.ContainsFunc(g.States[s].State.Vars, func(v model.Var) bool { return v.Path == "at[A]" && v.Value == value })
	}
	actions := map[string][]explore.GraphEdge{}
	for _, e := range g.Edges {
		if name := e.Step.Rule + e.Step.Args[0].Value; e.Step.Fault == "" {
			actions[name] = append(actions[name], e)
		}
	}
	set := map[int]bool{}
	for s := range g.States {
		if !at(s, "2") {
			set[s] = true
		}
	}
	for size := -1; size != len(set); {
		size = len(set)
		for _, edges := range actions {
			keep := maps.Clone(set)
			for _, e := range edges {
				delete(keep, e.From)
			}
			for _, e := range edges {
				if set[e.From] && set[e.To] {
					keep[e.From] = true
				}
			}
			for size := -1; size != len(keep); {
				size = len(keep)
				for _, e := range g.Edges {
					if set[e.From] && keep[e.To] {
						keep[e.From] = true
					}
				}
			}
			set = keep
		}
	}
	return slices.ContainsFunc(slices.Collect(maps.Keys(set)), func(s int) bool { return at(s, "1") })
}

func TestFairAgreesWithNaiveSearch(t *testing.T) {
	models := effort.Size[uint64](40, 40, 300)
	verdicts := map[checker.Verdict]uint64{}
	for seed := range models {
		text := randomFairModel(seed)
		p, err := verdict.Plan(plan.FromText("m.murphi", text), request.Request{})
		if err != nil {
			t.Fatalf("%v\n%s", err, text)
		}
		want := checker.Safe
		if g, _ := explore.Model(p.Model, explore.Options{Ranks: true}, 1000); starves(g) {
			want = checker.Unsafe
		}
		if got := plantest.CheckWith(t, text, verify.Fair()).Result.Verdict; got != want {
			t.Fatalf("seed %d: %v, want %v\n%s", seed, got, want, text)
		}
		verdicts[want]++
	}
	if min(verdicts[checker.Safe], verdicts[checker.Unsafe]) < models/5 {
		t.Errorf("the models are one-sided: %v", verdicts)
	}
}

func TestLeadsToIsUndecidedAfterAPartialSearch(t *testing.T) {
	const exit = "inside[c] := false;"
	for name, c := range map[string]struct {
		edit   []string
		limits request.Limits
		want   checker.Decision
	}{
		"a whole search":       {nil, request.Limits{}, checker.Violated},
		"a violated invariant": {[]string{`"one-holder" forall`, `"one-holder" false & forall`}, request.Limits{}, checker.Violated},
		"an unreached cover":   {[]string{"invariant", "cover false; invariant"}, request.Limits{Strict: true}, checker.Violated},
		"a failed assertion":   {[]string{exit, "assert false;"}, request.Limits{}, checker.Undecided},
		"a run-time error":     {[]string{exit, `error "planted";`}, request.Limits{}, checker.Undecided},
		"a limit":              {nil, request.Limits{MaxDepth: new(0)}, checker.Undecided},
	} {
		res := plantest.Must(plantest.Plan(plantest.Text(mutex, c.edit...), "fair").Run(t.Context(), limited(c.limits)))
		i := slices.IndexFunc(res.Properties, func(q checker.PropertyResult) bool { return q.Kind == checker.KindLeadsTo })
		plantest.Equal(t, name, res.Properties[i].Decision, fmt.Sprint(c.want))
	}
}

func TestLoopIsConfirmedOnlyForItsProperty(t *testing.T) {
	p := plantest.Plan(plantest.Text(mutex), "fair")
	res := plantest.Must(p.Run(t.Context(), plan.Settings{}))
	name := p.LeadsTo()[0].Name
	i := slices.IndexFunc(res.Properties, func(q checker.PropertyResult) bool { return q.Name == name })
	loop := res.Properties[i].Trace

	if _, err := p.Restore(res); err != nil || !p.Decides(name) {
		t.Errorf("the result is not restored: %v", err)
	}
	for property, trace := range map[string]*checker.Trace{"one-holder": loop, name: nil} {
		if _, err := p.ConfirmLoop(property, trace); err == nil {
			t.Errorf("%s is confirmed", property)
		}
	}
	loop.Instances = loop.Instances[:1]
	if _, err := p.Restore(res); err == nil {
		t.Error("a run that does not return to its loop is restored")
	}
}

func TestRequestsForFairness(t *testing.T) {
	for words, want := range map[string]string{
		"property=all":                "",
		"property=starvation-freedom": "",
		"property=one-holder":         "selects no leads-to property",
		"rounds=2":                    "use --rounds 0",
	} {
		flag, value, _ := strings.Cut(words, "=")
		target := plantest.Text(mutex, `SPARE: 1;  --! param spare 1..2`, `ROUNDS: 0;  --! param rounds 0..2`)
		_, err := target.Plan(verify.NewRequest(verify.Fair(), plantest.Flags("--"+flag+" "+value)))
		if (err == nil) != (want == "") || !strings.Contains(fmt.Sprint(err), want) {
			t.Errorf("%s: got %v", words, err)
		}
	}
}

func TestVerdictOfAFairCheck(t *testing.T) {
	one := []string{"N: 2", "N: 1"}
	for name, c := range map[string]struct {
		edit []string
		want checker.Verdict
	}{
		"a worker starves":       {nil, checker.Unsafe},
		"one alone does not":     {one, checker.Safe},
		"but an invariant fails": {append(one, `"one-holder" forall`, `"one-holder" false & forall`), checker.Unsafe},
	} {
		res := plantest.Must(plantest.Plan(plantest.Text(mutex, c.edit...), "fair").Run(t.Context(), plan.Settings{}))
		plantest.Equal(t, name, res.Verdict, c.want.String())
	}
}

// Symmetry leaves the ordinary search two states, and that for loops has three.
func TestFairCheckIsIncompleteIfOnlyItsLoopsAreUndecided(t *testing.T) {
	res := plantest.Must(plantest.Plan(plantest.Text(mutex), "fair").Run(t.Context(), limited(request.Limits{MaxStates: 2})))
	if res.Verdict != checker.Incomplete || res.Properties[0].Decision != checker.Holds {
		t.Errorf("got %v with %+v", res.Verdict, res.Properties)
	}
}
