package grammar

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"lockcheck/checker"
	"lockcheck/checker/engine"
	"lockcheck/checker/engine/crosscheck"
	"lockcheck/model/interpreter/oracle"
	"lockcheck/model/murphi/syntax"
	"lockcheck/model/vm"
)

// stallModel writes models whose guards mostly test stalls, and whose effects sometimes do. In those of
// [Model], nearly every variable reaches an effect.
type stallModel struct{ *rand.Rand }

func (g stallModel) pick(texts ...string) string { return texts[g.IntN(len(texts))] }
func (g stallModel) body() string                { return g.pick("well", "shaken", "paused", "crashed") }

func (g stallModel) condition(depth int) string {
	if depth == 0 {
		if g.IntN(25) == 0 { // these can fail, or cannot be guessed
			return g.pick("unset = 1", "cut[c] = (n = 1)", "well = body[c]", "by_cases(c)", "cut[last]", "same(cut[c])")
		}
		return g.pick("cut[c]", "cut[c] = false", "body[c] = "+g.body(), "body[c] != "+g.body(), "running(c)", "n = 1", "phase[c] = 0", "phase[c] > n")
	}
	x, y := g.condition(g.IntN(depth)), g.condition(depth-1)
	ofOther := strings.NewReplacer("[c]", "[d]", "(c)", "(d)").Replace(g.condition(0))
	return "(" + g.pick(x+" & "+y, x+" | "+y, x+" -> "+y, "!("+y+")", "n = 0 ? "+x+" : "+y,
		g.pick("forall", "exists")+" d: client do d = c "+g.pick("&", "|", "->")+" "+ofOther+" end") + ")"
}

func (g stallModel) statement() string {
	switch g.IntN(16) {
	case 0, 1:
		return "if " + g.condition(g.IntN(2)) + " then " + g.statement() + g.pick("", " else "+g.statement()) + " end;"
	case 2:
		return "if body[c] = " + g.body() + " then " + g.pick("", "n := 0; ") + "body[c] := " + g.body() + "; end;"
	case 3:
		return g.pick("assert n < 2 | "+g.condition(0)+";", "cut[c] := n = 1;", "clear body;", "unset := 1;", "cut[last] := true;", "if cut[c] then return; end;")
	}
	return g.pick("body[c] := "+g.body()+";", "body[c] := "+g.body()+";", "cut[c] := "+g.pick("true;", "false;"),
		"noise := "+g.condition(1)+";", "phase[c] := (phase[c] + 1) % 3;", "n := phase[c];", "last := c;")
}

// withEffect returns the body of a function in which a stall decides whether a local variable is set.
func (g stallModel) withEffect() string {
	stall := g.pick("cut[c]", "!cut[c]", "running(c)", "body[c] = "+g.body())
	sets := g.pick(stall+" | mark(x)", stall+" & mark(x)", stall+" -> mark(x)", "mark_unless_cut(c, x)",
		"exists d: client do d = c & ("+stall+" | mark(x)) end")
	reads := g.pick("isundefined(x)", "!isundefined(x)")
	return g.pick("return ("+sets+") & "+reads+";", "return !("+sets+") | "+reads+";", "if "+sets+" then return "+reads+"; end; return false;")
}

func (g stallModel) String() string {
	var rules string
	for range 3 + g.IntN(4) {
		rules += fmt.Sprintf("rule %s & %s ==> begin %s %s end;\n", g.condition(g.IntN(4)), g.pick("true", g.condition(1)), g.statement(), g.statement())
	}
	if g.IntN(3) == 0 {
		rules += "rule " + g.pick("", "!") + "with_effect(c) ==> begin n := 2; end;\n"
	}
	return `type client: scalarset(2);
var body: array [client] of enum { well, shaken, paused, crashed };  --! role stall
  cut: array [client] of boolean;  --! role stall
  phase: array [client] of 0..2; n, unset: 0..2; noise: boolean; last: client;
function running(c: client): boolean; begin return body[c] = well | body[c] = shaken; end;
function by_cases(c: client): boolean; begin if cut[c] then return running(c); end; return n = 1; end;
function same(b: boolean): boolean; begin return b; end;
function mark(var x: boolean): boolean; begin x := true; return true; end;
function mark_unless_cut(c: client; var x: boolean): boolean; begin return cut[c] | mark(x); end;
function with_effect(c: client): boolean; var x: boolean; begin ` + g.withEffect() + ` end;
ruleset c: client do
startstate begin clear body; clear cut; clear phase; n := 0; noise := false; last := c; body[c] := ` + g.body() + `; end;
rule running(c) ==> begin body[c] := paused; end;
rule !cut[c] ==> begin cut[c] := true; end;
` + rules + `invariant "low" n < 2 | ` + g.pick("false", "false", g.condition(0)) + `;
end;`
}

func TestForgettingStallsProvesOnlyWhatHolds(t *testing.T) {
	eachSeed(t, 1500, "forgotten", func(seed uint64) string {
		text := stallModel{rand.New(rand.NewPCG(125, seed))}.String()
		p, err := load(text, vm.Options{})
		if err != nil {
			t.Fatalf("seed %d: %v\n%s", seed, err, text)
		}
		return compareWithoutStalls(t, p, []string{"low"}, fmt.Sprintf("seed %d:\n%s", seed, text))
	})
}

// Here every variable is proposed, in models that have every construct.
func TestAnyVariableMayBeProposedAsAStall(t *testing.T) {
	eachSeed(t, 3000, "compared", func(seed uint64) string {
		text := Model(seed, Options{Careful: true})
		p, err := load(text, vm.Options{})
		if err != nil {
			return "refused"
		}
		for _, v := range p.Tree.Vars {
			v.Role = "stall"
		}
		var invariants []string
		for _, q := range p.Properties() {
			if q.Kind == syntax.Invariant && seed%2 == 0 {
				invariants = append(invariants, q.Name)
			}
		}
		compareWithoutStalls(t, p, invariants, fmt.Sprintf("seed %d:\n%s", seed, text))
		return "compared"
	})
}

func compareWithoutStalls(t *testing.T, p *vm.Program, invariants []string, model string) string {
	coarse := p.ForgetStalls(invariants, nil)
	if coarse == nil {
		return "kept"
	}
	err := crosscheck.Simulates(coarse, p, invariants, 1000)
	if errors.Is(err, crosscheck.ErrInvalidModel) {
		return "invalid"
	} else if err != nil {
		t.Fatalf("%v\n%s", err, model)
	}

	const maxStates = 3000
	proof, err := engine.Check(t.Context(), coarse, engine.Options{MaxStates: maxStates, Workers: 1, NoTraces: true})
	if err != nil || proof.Verdict != checker.Safe {
		return "forgotten"
	}
	reference := oracle.Check(p.Tree, oracle.Options{Ranks: true, Properties: append([]string{}, invariants...), MaxStates: maxStates})
	for _, q := range reference.Properties {
		if q.Decision == oracle.Violated {
			t.Fatalf("the interpreter violates %s, which was proved\n%s", q.Name, model)
		}
	}
	return "forgotten"
}
