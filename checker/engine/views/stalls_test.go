package views

import (
	"errors"
	"fmt"
	"reflect"
	"slices"
	"strings"
	"testing"

	"lockcheck/model/effort"
	"lockcheck/model/murphi/syntax"
	"lockcheck/model/vm"
)

// stalling is declarations with stalls, and with variables that no rule needs to read.
var stalling = strings.NewReplacer(
	"function some(", `
type body_t: enum { well, paused, crashed };
var body: array [client] of body_t; --! role stall
  cut: array [client] of boolean; --! role stall
  last: client; log: record who: client; odd: boolean; end;
  noise: array [client] of boolean; spare: array [client] of token; unset: 0..2;
function runs(c: client): boolean; begin return body[c] = well; end;
function some(`,
	"g := 0;", "g := 0; clear body; clear cut; clear noise; clear spare; log.odd := false;",
).Replace(declarations) + `
ruleset c: client do
  rule "Pause" runs(c) ==> body[c] := paused; end;
  rule "Resume" body[c] = paused ==> body[c] := well; end;
  rule "Crash" runs(c) & at[c] = 1 ==> body[c] := crashed; end;
  rule "Cut" !cut[c] ==> cut[c] := true; end;
end;
`

// Code with stalls that a proof can forget, and with variables that it can drop unless they name a client.
var (
	stallGuards = []string{"true", "runs(c)", "runs(c) & !cut[c]", "(!runs(c) | cut[c])", "forall d: client do runs(d) | at[d] = 0 end"}
	idleEffects = []string{
		"last := c", "last := c", "undefine last", "log.who := c; log.odd := !log.odd", "cut[c] := false",
		"noise[c] := cut[c]", "if cut[c] then noise[c] := true; end", "spare[c] := held[c]",
		"if at[c] = 0 then clear at; end",
	}
)

// Near misses, in which the same variables matter.
var (
	failingGuards = []string{"(!cut[c] | unset = #)", "(runs(c) ? true : g = #)"}
	neededEffects = []string{
		"if cut[c] then g := #; end", "if body[c] = crashed then at[c] := #; end", "assert !cut[c] | g != #",
		"if cut[c] then last := c; end", "if noise[c] then last := c; end; noise[c] := true",
		"if noise[c] then g := #; end; noise[c] := cut[c]", "if spare[c] < mark then g := #; end; spare[c] := held[c]",
		"if !isundefined(last) then at[last] := #; end", "if g = # then undefine noise[c]; else noise[c] := !noise[c]; end",
		"if exists d: client do d != c & cut[d] end then g := #; end", "unset := #",
	}
)

// counting violates its invariant with three clients, but only if the variable last does not hide one.
const counting = `ruleset c: client do
  rule at[c] = 0 & runs(c) & g < 3 ==> at[c] := 1; g := g + 1; last := c; end;
  rule at[c] = 1 & runs(c) ==> if g = 3 then bad := true; end; end;
  rule at[c] = 1 & runs(c) & g > 0 ==> at[c] := 0; g := g - 1; end;
end;`

func withoutStalls(t *testing.T, text string) Problem {
	problem := problemOf(t, text)
	problem.WithoutStalls = true
	return problem
}

// forgotten names the variables of which a finished proof tells fewer values apart than the model does.
func forgotten(t *testing.T, p *prover) (names []string) {
	t.Helper()
	program, err := p.program(programKey{clients: referenceClients, pins: p.effects != nil, form: coarse})
	if err != nil {
		t.Fatal(err)
	}
	packed := make([]uint64, program.Words())
	for i, leaf := range program.Decode(nil) {
		values := make([]int64, len(program.Decode(nil)))
		values[i] = 1
		program.Pack(values, packed)
		if program.Decode(packed)[i].N != 1 {
			name, _, _ := strings.Cut(leaf.Path, "[")
			names = append(names, name)
		}
	}
	return slices.Compact(names)
}

func TestRandomModelsWithoutStalls(t *testing.T) {
	models := effort.Size[uint64](60, 60, 150, 6000)
	proved, alarms := uint64(0), uint64(0)
	forgets := map[string]uint64{}
	for seed := range models {
		more := additions{prelude: stalling, guards: stallGuards, effects: idleEffects}
		if hasNearMisses := seed/6%2 == 1; hasNearMisses {
			more.guards = slices.Concat(stallGuards, stallGuards, failingGuards)
			more.effects = slices.Concat(idleEffects, neededEffects)
		}
		text := randomModelWith(seed, more)
		problem := withoutStalls(t, text)
		problem.MaxStates = 20_000
		p, err := solve(t.Context(), problem)
		if errors.As(err, new(*Alarm)) {
			alarms++
		}
		if err != nil {
			continue
		}

		proved++
		for _, name := range forgotten(t, p) {
			forgets[name]++
		}
		if err := p.crossCheck(); err != nil {
			t.Fatalf("seed %d: %v\n%s", seed, err, text)
		}
		for n := 1; n <= 4; n++ {
			if err := confirm(t, p, n, 0); err != nil {
				t.Fatalf("seed %d, %d clients: %v\n%s", seed, n, err, text)
			}
		}
	}

	t.Logf("of %d models, proved %d and had alarms in %d; forgot %v", models, proved, alarms, forgets)
	if proved < models/4 || alarms < models/10 {
		t.Error("want a quarter of the models proved, and alarms in a tenth")
	}
	if forgets["cut"] < proved/2 || forgets["cut"] == proved {
		t.Error("want a stall forgotten in most proofs, but not in all")
	}
}

// Here every variable is proposed as a stall, in models that have every construct.
func TestGrammarModelsWithoutStalls(t *testing.T) {
	confirmGrammarModels(t, func(t *testing.T, text string) Problem {
		// Few of their own variables can be forgotten, so this adds one that only a guard reads.
		text = "var idle: boolean; ticks: 0..1;\n" + strings.Replace(text, "startstate begin", "startstate begin idle := false; ticks := 0;", 1)
		problem := withoutStalls(t, text+"\nrule !idle ==> assert ticks = 0; idle := true; end;")
		load := problem.Load
		problem.Load = func(n int) (*syntax.Model, *syntax.Type, error) {
			m, client, err := load(n)
			for _, v := range m.Vars {
				v.Role = "stall"
			}
			return m, client, err
		}
		return problem
	})
}

func TestWhatAProofForgets(t *testing.T) {
	for effect, want := range map[string]string{
		"last := c; log.who := c":                             "body cut noise spare unset",
		"if cut[c] then last := c; end":                       "body noise spare unset",
		"if noise[c] then last := c; end":                     "body cut spare unset",
		"noise[c] := cut[c]; if noise[c] then last := c; end": "body spare unset",
		"if spare[c] < held[c] then last := c; end":           "body cut noise unset",
	} {
		text := stalling + issue + "ruleset c: client do rule runs(c) & !cut[c] ==> " + effect + "; end; end;"
		p, err := solve(t.Context(), withoutStalls(t, text))
		if err != nil {
			t.Fatalf("%s: %v", effect, err)
		}
		isCommon := func(name string) bool { return slices.Contains([]string{"g", "bad", "mark", "top", "held"}, name) }
		if got := strings.Join(slices.DeleteFunc(forgotten(t, p), isCommon), " "); got != want {
			t.Errorf("%s: forgot %q, want %q", effect, got, want)
		}
	}
}

// The second rule changes nothing in a view of one client, but takes the others' leases.
func TestStepThatChangesOnlyOtherClients(t *testing.T) {
	const revoking = `var lease: array [client] of boolean;
startstate begin g := 0; bad := false; clear lease; clear at; clear cut; end;
ruleset c: client do
  rule at[c] = 0 & !cut[c] & g < 2 ==> at[c] := 1; lease[c] := true; g := g + 1; end;
  rule g = 2 & !cut[c] & lease[c] = false ==> clear lease; end;
  rule at[c] = 1 & !cut[c] ==> if !lease[c] then bad := true; end; end;
  rule !cut[c] ==> cut[c] := true; end;
end;
invariant "flag" !bad;`
	types, _, _ := strings.Cut(declarations, "var ")
	text := types + "var g: 0..2; bad: boolean; at: array [client] of 0..1;\n cut: array [client] of boolean; --! role stall\n" + revoking
	if _, err := Prove(t.Context(), withoutStalls(t, text)); !errors.As(err, new(*Alarm)) {
		t.Errorf("got %v, want an alarm", err)
	}
}

func TestUnreadVariableStillNamesItsClient(t *testing.T) {
	for _, name := range []string{"last", "log.who"} {
		text := stalling + strings.Replace(counting, "last", name, 1)
		if _, err := Prove(t.Context(), withoutStalls(t, text)); !errors.As(err, new(*Alarm)) {
			t.Errorf("%s: got %v, want an alarm", name, err)
		}
	}
}

// Without its pin, a step that renumbers tokens would go unnoticed, and effects would miss views.
func TestProofWithoutStallsKeepsPins(t *testing.T) {
	const compares = `ruleset c: client do rule runs(c) & held[c] < mark ==> at[c] := 2; end; end;`
	for rules, wantJoins := range map[string]bool{
		handOut: false,
		`ruleset c: client; t: token do rule t < held[c] ==> mark := t; end; end;`:         true,
		`rule true ==> for d: client do held[d] := 0; end; top := 0; top := top + 1; end;`: true,
	} {
		p, err := solve(t.Context(), withoutStalls(t, stalling+issue+compares+rules))
		if err == nil {
			err = confirm(t, p, 3, 0)
		}
		if err != nil {
			t.Errorf("%s: %v", rules, err)
		} else if joins := p.effects == nil; joins != wantJoins {
			t.Errorf("%s: proved by joins: %v, want %v", rules, joins, wantJoins)
		}
	}
}

// In each model, two clients can forget what three cannot, and three violate a property.
func TestEverySizeForgetsTheSame(t *testing.T) {
	const threeClients = "ruleset c: client; d: client; e: client do %s end;"
	const distinct = "c != d & d != e & c != e"
	// start defines the variables of the model, and a last one only if two of the clients are the same.
	start := func(defined, last string) string {
		return `startstate begin g := 0; bad := false; top := 0; mark := 0; clear body; clear cut; clear spare; clear at; clear held;
			clear ` + defined + `; if !(` + distinct + `) then clear ` + last + `; end; end;`
	}
	for name, text := range map[string]string{
		"a stall":                            `rule ` + distinct + ` ==> if cut[c] then bad := true; end; end;`,
		"a variable":                         `rule true ==> noise[c] := true; end; rule ` + distinct + ` & noise[c] ==> bad := true; end;`,
		"an undefined value that is dropped": `rule true ==> noise[c] := !noise[c]; end;` + start("log.odd", "noise"),
		"an undefined value that is kept":    `rule true ==> log.odd := !log.odd; end;` + start("noise", "log.odd"),
	} {
		text = stalling + fmt.Sprintf(threeClients, text)
		if _, err := Prove(t.Context(), withoutStalls(t, text)); !errors.Is(err, errStalls) {
			t.Errorf("%s: got %v, want %v", name, err, errStalls)
		}
		if _, err := Prove(t.Context(), problemOf(t, text)); !errors.As(err, new(*Alarm)) {
			t.Errorf("%s: the exact proof gives %v, want an alarm", name, err)
		}
	}
}

// One client never compares itself with another, and could forget more than two.
func TestOneClientForgetsNoMoreThanTwo(t *testing.T) {
	const rules = `ruleset c: client do
	  rule runs(c) ==> noise[c] := true; end;
	  rule forall d: client do d = c | !noise[d] end ==> g := 1; end;
	end;`
	p, err := solve(t.Context(), withoutStalls(t, stalling+rules))
	for n := 1; err == nil && n <= 3; n++ {
		err = confirm(t, p, n, 0)
	}
	if err != nil {
		t.Error(err)
	}
}

func TestUnexpectedUndefinedValueEndsTheAttempt(t *testing.T) {
	problem := withoutStalls(t, stalling+counting)
	sh, b, err := prepare(problem)
	if err != nil {
		t.Fatal(err)
	}
	p := newProver(problem, sh, b, 2)
	allUndefined := make(state, sh.size(2))
	for name, task := range map[string]func(*worker, int) error{
		"check":  func(w *worker, _ int) error { return w.check(allUndefined, nil) },
		"expand": func(w *worker, _ int) error { return w.expand(allUndefined) },
	} {
		if err := p.parallel(t.Context(), 1, task); !errors.Is(err, errUndefined) {
			t.Errorf("%s: got %v, want %v", name, err, errUndefined)
		}
	}
}

// Each proof runs on programs of another model, as if the compiler had a bug.
func TestCrossCheckWithoutStalls(t *testing.T) {
	const rule = "ruleset c: client do rule runs(c) & g = 0 ==> g := %d; end; end;"
	right, wrong := withoutStalls(t, stalling+fmt.Sprintf(rule, 1)), withoutStalls(t, stalling+fmt.Sprintf(rule, 2))
	wrong.Cache = new(Cache)
	if _, err := Prove(t.Context(), wrong); err != nil {
		t.Fatal(err)
	}

	for planted, want := range map[form]string{coarse: ErrNotSimulated.Error(), defined: "reference interpreter"} {
		right.Cache = new(Cache)
		if _, err := Prove(t.Context(), right); err != nil {
			t.Fatal(err)
		}
		for key, program := range right.Cache.programs {
			if key.form >= planted { // a bug in one form is also in that which derives from it
				right.Cache.programs[key] = withTree(wrong.Cache.programs[key], program)
			}
		}
		if _, err := Prove(t.Context(), right); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("got %v, want %q", err, want)
		}
	}
}

// withTree returns the code of one program, which claims to be compiled from the tree of another.
func withTree(code, claimed *vm.Program) *vm.Program {
	code = new(*code)
	code.Tree = claimed.Tree
	return code
}

func TestWorkersDoNotChangeAProofWithoutStalls(t *testing.T) {
	const count = `ruleset c: client do rule at[c] = 2 & runs(c) & g < 5 & held[c] >= mark ==> g := g + 1; mark := held[c]; at[c] := 0; end; end;`
	var all []Stats
	for _, workers := range []int{1, 5} {
		problem := withoutStalls(t, stalling+issue+handOut+count)
		problem.Workers = workers
		stats, err := Prove(t.Context(), problem)
		if err != nil || stats.Views < 5*chunkSize {
			t.Fatalf("%d views, error %v; want enough to share", stats.Views, err)
		}
		all = append(all, stats)
	}
	if !reflect.DeepEqual(all[0], all[1]) {
		t.Errorf("one worker: %+v; five: %+v", all[0], all[1])
	}
}
