package grammar

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"lockcheck/checker"
	"lockcheck/checker/engine"
	"lockcheck/model/interpreter/oracle"
	"lockcheck/model/murphi"
	"lockcheck/model/vm"
)

// recoveries are steps that end the stall `body[c] = paused` or `cut[c]`, or for `up` the stall `!up[c]`.
var recoveries = map[string][]string{
	"body": {
		"rule body[c] = paused ==> body[c] := well; end;",
		"rule body[c] = paused ==> body[c] := shaken; end; rule body[c] = shaken ==> body[c] := well; end;",
	},
	"cut": {"rule cut[c] ==> cut[c] := false; end;", "rule cut[c] = true ==> cut[c] := false; end;"},
	"up":  {"rule !up[c] ==> up[c] := true; end;"},
}

// nearMisses look like the end of a pause, but may leave a client paused for ever.
var nearMisses = []struct{ name, text string }{
	{"fault", "rule --! fault crash\n body[c] = paused ==> body[c] := well; end;"},
	{"optional", "rule --! optional\n body[c] = paused ==> body[c] := well; end;"},
	{"switched off", `rule "Off" body[c] = paused ==> body[c] := well; end;`},
	{"fails", "rule body[c] = paused ==> assert n = 0; body[c] := well; end;"},
	{"alias fails", "alias quotient: 2 / n do rule body[c] = paused ==> body[c] := well; end; end;"},
	{"assume statement", "rule body[c] = paused ==> assume n = 0; body[c] := well; end;"},
	{"assume", "rule body[c] = paused ==> body[c] := shaken; end; assume body[c] != shaken;"},
	{"stays", "rule body[c] = paused ==> body[c] := paused; end;"},
	{"cycle", "rule body[c] = paused ==> body[c] := shaken; end; rule body[c] = shaken ==> body[c] := paused; end;"},
	{"stalls another", "rule body[c] = paused ==> body[c] := well; body[first] := paused; end;"},
	{"computed value", "rule body[c] = paused ==> body[c] := n = 0 ? well : paused; end;"},
	{"other variable", "rule body[c] = paused ==> cut[c] := false; end;"},
	{"other test", "rule body[c] != paused ==> body[c] := well; end;"},
	{"further condition", "rule body[c] = paused & n = 0 ==> body[c] := well; end;"},
	{"not for one client", "rule body[c] = paused & c != first ==> body[c] := well; end;"},
	{"tests one client", "rule body[first] = paused ==> body[c] := well; end;"},
	{"resumes one client", "rule body[c] = paused ==> body[first] := well; end;"},
}

// recoveryModel returns a model in which faults stall clients, and the given rules may end a pause.
func recoveryModel(seed uint64, resume string) string {
	g := stallModel{rand.New(rand.NewPCG(146, seed))}
	if resume == "" {
		resume = g.pick(recoveries["body"]...)
	}
	stall := func() string { return g.pick("body[c] := paused;", "cut[c] := true;", "up[c] := false;") }
	runs := func() string { return g.pick("true", "body[c] != paused", "!cut[c]", "up[c]") }
	number := func() string { return g.pick("0", "1", "2") }

	rules := []string{resume, g.pick(recoveries["cut"]...), g.pick(recoveries["up"]...)}
	rules = append(rules, "rule --! fault pause\n true ==> body[c] := paused; end;")
	rules = append(rules, "rule --! fault delay\n n = "+number()+" ==> "+stall()+" end;")
	for from := range 3 {
		// Some ways to the goal need a stall, or start one.
		guard := g.pick(runs(), runs(), runs(), runs(), "cut[c]", "body[c] = paused")
		effect := g.pick("", "", "", "", stall())
		to := g.pick(number(), fmt.Sprint((from+1)%3), fmt.Sprint((from+1)%3))
		rules = append(rules, fmt.Sprintf("rule n = %d & %s ==> n := %s; %s end;", from, guard, to, effect))
	}
	return `--! protocol recovery "Stalls that may end"
type client: scalarset(2);
var n: 0..2; first: client;
  body: array [client] of enum { well, shaken, paused };
  cut, up: array [client] of boolean;
ruleset c: client do
startstate begin n := 0; first := c; clear body; clear cut; for d: client do up[d] := true; end; end;
` + strings.Join(rules, "\n") + `
end;
liveness "goal" n = ` + number() + " & " + g.pick("true", "forall c: client do body[c] != paused end", "exists c: client do "+runs()+" end") + ";"
}

func loadRecoveryModel(t *testing.T, text string, symmetry vm.Switch) *vm.Program {
	t.Helper()
	p, err := load(text, vm.Options{Faults: murphi.FaultSet{Mode: murphi.FaultsAll}, Symmetry: symmetry})
	if err != nil {
		t.Fatalf("%v\n%s", err, text)
	}
	for _, r := range p.Tree.Rules {
		r.Off = r.Name == "Off"
	}
	return p.RestrictTo(p.Tree)
}

// withStallTest is a program with another test for stalls.
type withStallTest struct {
	*vm.Program
	test func(state []uint64) bool
}

func (p withStallTest) StallTest() func(state []uint64) bool { return p.test }

// goalOf returns the engine's decision on the goal, and the depth of its violation.
func goalOf(t *testing.T, p withStallTest) (holds bool, depth int) {
	t.Helper()
	res, err := engine.Check(t.Context(), p, engine.Options{Tree: p.Tree, Ranks: true, Workers: 1, NoTraces: true})
	if err != nil {
		t.Fatal(err)
	}
	goal := res.Properties[slices.IndexFunc(res.Properties, func(q checker.PropertyResult) bool { return q.Name == "goal" })]
	return goal.Decision == checker.Holds, goal.Depth
}

func compareLiveness(t *testing.T, seed uint64, resume string) string {
	text := recoveryModel(seed, resume)
	p := loadRecoveryModel(t, text, vm.Switch(seed%2))
	reference := oracle.Check(p.Tree, oracle.Options{Ranks: true, Symmetry: true}).Properties
	want := reference[slices.IndexFunc(reference, func(q oracle.Property) bool { return q.Name == "goal" })]

	holds, depth := goalOf(t, withStallTest{p, p.StallTest()})
	if holds != (want.Decision == oracle.Holds) || !holds && depth != want.Depth {
		t.Errorf("seed %d: holds %t at depth %d, want %v at depth %d\n%s", seed, holds, depth, want.Decision, want.Depth, text)
	}
	if holds {
		return "holds"
	}
	return "stuck"
}

func TestLivenessAgreesWhereStallsEnd(t *testing.T) {
	eachSeed(t, 900, "holds", func(seed uint64) string { return compareLiveness(t, seed, "") })
}

func TestLivenessAgreesOnNearMisses(t *testing.T) {
	eachSeed(t, uint64(90*len(nearMisses)), "stuck", func(seed uint64) string {
		return compareLiveness(t, seed, nearMisses[seed%uint64(len(nearMisses))].text)
	})
}

// Each near miss must be able to show a test that takes it for the end of a stall.
func TestWrongTestForAStallIsNoticed(t *testing.T) {
	for _, miss := range nearMisses {
		isNoticed := false
		for seed := uint64(0); seed < 200 && !isNoticed; seed++ {
			p := loadRecoveryModel(t, recoveryModel(seed, miss.text), vm.On)
			isUnwell := func(v vm.Value) bool { return strings.HasPrefix(v.Path, "body") && v.N != 0 }
			wrongTest := func(state []uint64) bool { return slices.ContainsFunc(p.Decode(state), isUnwell) }
			planted, _ := goalOf(t, withStallTest{p, wrongTest})
			holds, _ := goalOf(t, withStallTest{p, p.StallTest()})
			isNoticed = planted && !holds
		}
		if !isNoticed {
			t.Errorf("%s: no model tells the wrong test from ours", miss.name)
		}
	}
}
