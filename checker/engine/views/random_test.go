package views

import (
	"cmp"
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"lockcheck/checker"
	"lockcheck/checker/engine"
	"lockcheck/model/effort"
	"lockcheck/model/grammar"
	"lockcheck/model/murphi"
	"lockcheck/model/murphi/syntax"
	"lockcheck/model/vm"
)

const declarations = `
const N: 2;
type client: scalarset(N);
  token: 0..7; --! ordinal
var g: 0..5; bad: boolean; owner: client; top, mark: token;
  at: array [client] of 0..2; held: array [client] of token;
function some(v: 0..2): boolean; begin return exists d: client do at[d] = v end; end;
function owns(c: client): boolean; begin return !isundefined(owner) & owner = c; end;
procedure set(var x: 0..2; v: 0..2); begin x := v; end;
startstate begin
  g := 0; bad := false; top := 0; mark := 0;
  for c: client do at[c] := 0; held[c] := 0; end;
end;
invariant "flag" !bad;
`

// randomModel combines the constructs that the soundness argument distinguishes.
func randomModel(seed uint64) string { return randomModelWith(seed, additions{prelude: declarations}) }

// additions extend a random model. In all its pieces, # stands for a random phase.
type additions struct {
	prelude         string   // the declarations, and any fixed rules
	guards, effects []string // each rule gets one of each, beside its usual ones
}

func randomModelWith(seed uint64, more additions) string {
	r := rand.New(rand.NewPCG(seed, 23))
	pick := func(pieces ...string) string {
		text := pieces[r.IntN(len(pieces))]
		for strings.Contains(text, "#") {
			text = strings.Replace(text, "#", fmt.Sprint(r.IntN(3)), 1)
		}
		return text
	}
	guards := []string{"true", "true", "true", "g <= #", "g > #", "!some(1)", "!some(2)"}
	effects := []string{"g := #", "if g < 5 then g := g + 1; end", "if g > 0 then g := g - 1; end", "if g = 3 + # then bad := true; end",
		"for d: client do if at[d] = # then set(at[d], #); end; end", "assert g < 3 + #", ""}
	claims := []string{"true", "true", "g < 3 + #", "g = # -> !some(2)", "forall c: client do forall d: client do c = d | at[c] != 2 | at[d] != 2 end end"}
	if seed&1 != 0 {
		guards = append(guards, "isundefined(owner)", "owns(c)", "!owns(c)")
		effects = append(effects, "owner := c", "owner := c", "undefine owner", "if !isundefined(owner) then at[owner] := #; end")
		claims = append(claims, "forall c: client do at[c] = 2 -> owns(c) end")
	}
	params := []string{"c: client"}
	switch seed / 2 % 3 {
	case 1:
		guards = append(guards, "held[c] >= mark", "held[c] < top")
		effects = append(effects[4:], "top := top + 1; held[c] := top", "top := top + 1; held[c] := top", "mark := held[c]", "mark := held[c]",
			"held[c] := mark", "if held[c] < mark then bad := true; end")
	case 2:
		params = append(params, "c: client", "c: client; e: client")
		guards = append(guards, "some(#)", "exists d: client do d != c & at[d] = # end", "(some(1) & some(2))")
		effects = append(effects, "if some(#) then g := #; end", "at[c] := some(#) ? # : #")
	}
	text := more.prelude
	for i := range 2 + r.IntN(3) {
		header, guard, effect := pick(params...), pick(guards...), pick(effects...)
		if strings.Contains(header, "e:") {
			guard, effect = pick("e != c & at[e] = #"), effect+pick("; at[e] := #")
		}
		if i == 2 {
			effect += "; held[c] := 0"
		}
		if more.guards != nil {
			guard += " & " + pick(more.guards...)
			effect += "; " + pick(more.effects...)
		}
		text += fmt.Sprintf("ruleset %s do rule at[c] = %d & %s ==> begin at[c] := %d; %s; end; end;\n", header, i%3, guard, (i+1)%3, effect)
	}
	return text + "invariant " + pick(claims...) + ";\n"
}

func problemOf(t *testing.T, text string) Problem {
	return Problem{MaxStates: 100_000, Workers: 2, Load: func(n int) (*syntax.Model, *syntax.Type, error) {
		m, diags := syntax.Parse(&syntax.Source{Name: "m", Text: text})
		if !diags.HasErrors() {
			diags = murphi.Check(m, murphi.CheckOptions{Consts: map[string]int64{"N": int64(n)}})
		}
		if diags.HasErrors() {
			t.Fatalf("%v\n%s", diags, text)
		}
		return m, m.Scalarsets[0], nil
	}}
}

// confirm checks a finished proof against the real states for n clients: none is
// a violation, and none has a view that the proof lacks.
func confirm(t *testing.T, p *prover, n, maxStates int) error {
	tree, client, _ := p.Load(n)
	if client.Asymmetric {
		return errors.New("the generated model is not symmetric")
	}
	program, err := vm.Compile(tree, vm.Options{})
	if err != nil {
		return err
	}
	opt := engine.Options{Tree: tree, Workers: 1, MaxStates: int64(maxStates)}
	if res, err := engine.Check(t.Context(), program, opt); err != nil || res.Verdict == checker.Unsafe {
		return errors.Join(errors.New("proved, but not safe"), err)
	}
	space, err := engine.Explore(t.Context(), program, opt, cmp.Or(maxStates, 3000))
	if space == nil {
		return err
	}
	w := p.workers[0]
	w.out = changes{}
	m := &machine{compiled: &compiled{}, result: make(state, p.size(n))}
	searched := space.System.(*vm.Program)
	viewed, project, err := projectionOf(p, n, searched)
	if err != nil {
		return err
	}
	m.use(viewed)
	_, m.leaves = layOut(tree, client)
	m.values = make([]int64, len(viewed.Decode(nil)))
	for i := range space.Levels {
		m.out.States = project(space.State(i))
		s, err := m.successor(0)
		if err != nil {
			return err
		}
		if w.addViews(s, nil); len(w.out.found) > 0 {
			return fmt.Errorf("a view of %v is missing", searched.Decode(space.State(i)))
		}
	}
	return nil
}

// projectionOf maps the states of a search with n clients to those whose views a proof must have.
// It also returns the program that those belong to.
func projectionOf(p *prover, n int, searched *vm.Program) (*vm.Program, func([]uint64) []uint64, error) {
	if !p.WithoutStalls {
		return searched, slices.Clone, nil
	}
	if _, err := p.tree(n); err != nil {
		return nil, nil, err
	}
	key := programKey{clients: n, pins: p.effects != nil, form: coarse}
	viewed, err := p.program(key)
	if err != nil {
		return nil, nil, err
	}
	key.form = defined
	whole, err := p.program(key)
	if err != nil {
		return nil, nil, err
	}

	project := viewed.Projection(whole)
	values := slices.Repeat([]int64{vm.Undefined}, len(whole.Decode(nil))) // the pins stay so
	packed := make([]uint64, whole.Words())
	return viewed, func(s []uint64) []uint64 {
		searched.Unpack(s, values)
		if !whole.Pack(values, packed) {
			panic("a variable that counts as defined is not")
		}
		return project(packed)
	}, nil
}

func TestRandomModels(t *testing.T) {
	models, proved := effort.Size[uint64](24, 24, 150, 3000), uint64(0)
	for seed := range models {
		text := randomModel(seed)
		p, err := solve(t.Context(), problemOf(t, text))
		if err != nil {
			continue
		}
		proved++
		for n := 1; n <= 6; n++ {
			if err := confirm(t, p, n, 0); err != nil {
				t.Fatalf("seed %d, %d clients: %v\n%s", seed, n, err, text)
			}
		}
	}
	t.Logf("proved %d of %d", proved, models)
	if proved < models/3 || proved == models {
		t.Error("want at least a third of the models proved, but not all")
	}
}

// TestGrammarModels is TestRandomModels for models that use every construct.
func TestGrammarModels(t *testing.T) { confirmGrammarModels(t, problemOf) }

func confirmGrammarModels(t *testing.T, problemOf func(*testing.T, string) Problem) {
	models, proved := effort.Size[uint64](30, 30, 150, 3000), uint64(0)
	for seed := range models {
		text := strings.ReplaceAll(grammar.Model(seed, grammar.Options{Careful: true}), "liveness", "cover")
		text = strings.ReplaceAll(text, "invariant", "cover") // so that most proofs succeed
		m, _ := syntax.Parse(&syntax.Source{Name: "m", Text: text})
		if murphi.Check(m, murphi.CheckOptions{}).HasErrors() || m.Scalarsets[0].Asymmetric {
			continue
		}
		problem := problemOf(t, text)
		problem.MaxStates = 2000
		p, err := solve(t.Context(), problem)
		if err != nil {
			continue
		}
		proved++
		for n := 1; n <= 4; n++ {
			if err := confirm(t, p, n, 300); err != nil {
				t.Fatalf("seed %d, %d clients: %v\n%s", seed, n, err, text)
			}
		}
	}
	if t.Logf("proved %d of %d", proved, models); proved < models/5 {
		t.Error("too few models were proved")
	}
}
