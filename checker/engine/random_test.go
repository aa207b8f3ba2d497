package engine_test

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"io/fs"
	"slices"
	"testing"
	"testing/fstest"

	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"

	"lockcheck/checker"
	"lockcheck/checker/bfs/liveness"
	"lockcheck/checker/engine"
	"lockcheck/model/effort"
	"lockcheck/model/grammar"
	"lockcheck/model/interpreter"
	"lockcheck/model/interpreter/oracle"
	"lockcheck/model/murphi/syntax"
	"lockcheck/model/vm"
)

var (
	randomSeed  = flag.Uint64("random.seed", 1, "seed of the first random model")
	randomCount = flag.Int("random.n", 0, "number of random models; 0 means as many as the test needs")
)

// mostRandomStates keeps a random model small; both engines stop at the end of
// the level in which it is passed.
const mostRandomStates = 200

// TestRandomModels has the compiled engine and the naive interpreter check
// random models: with and without reductions they must agree on the number of
// states (orbits, with symmetry), transitions and levels, on every property,
// and on every trace to the last step. It says where to look again:
// go test ./checker -run RandomModels -random.seed N -random.n 1.
func TestRandomModels(t *testing.T) {
	n := *randomCount
	if n == 0 {
		n = effort.Size(12, 40, 80, 2000)
	}
	t.Logf("seeds %d to %d", *randomSeed, *randomSeed+uint64(n)-1)
	var refused, violated, complete int
	for seed := *randomSeed; seed < *randomSeed+uint64(n); seed++ {
		text := grammar.Model(seed, grammar.Options{Varied: true, Careful: seed%2 == 0})
		for _, reduced := range []bool{false, true} {
			opt := limits{deadlock: checker.Deadlock(seed % 3), states: mostRandomStates}
			if seed%7 == 0 {
				opt.depth = new(int(seed / 7 % 6))
			}
			fsys := fstest.MapFS{"random.murphi": {Data: []byte(text)}}
			r := compareEngines(t, fsys, "random.murphi", vm.Options{}, reduced, opt)
			switch {
			case r == nil:
				refused++
			case r.Violated:
				violated++
			default:
				complete++
			}
			if t.Failed() {
				t.Fatalf("seed %d, reduced %v:\n%s", seed, reduced, text)
			}
		}
	}
	t.Logf("%d models in two ways: %d violate something, %d do not, %d are refused", n, violated, complete, refused)
	if *randomCount == 0 && effort.Includes(t, effort.Standard) && (refused > n || violated < n/10 || complete < n/10) {
		t.Errorf("the generator makes too much of one kind")
	}
}

// TestGrammarModels is TestRandomModels for models that use every construct.
func TestGrammarModels(t *testing.T) {
	n := *randomCount
	if n == 0 {
		n = effort.Size(15, 40, 250, 5000)
	}
	for seed := *randomSeed; seed < *randomSeed+uint64(n); seed++ {
		text := grammar.Model(seed, grammar.Options{})
		for _, reduced := range []bool{false, true} {
			fsys := fstest.MapFS{"m": {Data: []byte(text)}}
			compareEngines(t, fsys, "m", vm.Options{Generic: seed%4 == 0}, reduced, limits{deadlock: checker.Deadlock(seed % 3), states: 50, oneTier: true})
			if t.Failed() {
				t.Fatalf("seed %d, reduced %v:\n%s", seed, reduced, text)
			}
		}
	}
}

// found is what both engines say, in one form.
type found struct {
	States, Transitions int
	Depth               int
	Complete, Violated  bool
	Spec                bool
	Properties          []foundProperty
	Covers              []foundCover
	Rules               []foundRule
}

type foundProperty struct {
	Name, Kind string
	Decision   int
	Depth      int
	Start      string
	Steps      []string
}

type foundCover struct {
	Name    string
	Reached bool
	Depth   int
}

type foundRule struct {
	Name           string
	Enabled, Taken int
}

// limits are what both engines are told besides the model.
type limits struct {
	deadlock checker.Deadlock
	states   int
	depth    *int
	oneTier  bool // do not compare the ways to store states
}

// compareEngines returns what both found; nil for a model that is refused.
func compareEngines(t *testing.T, fsys fs.FS, name string, opt vm.Options, reduced bool, lim limits) *found {
	if !reduced {
		opt.Symmetry, opt.Ranks = vm.Off, vm.Off
	}
	program, diags := vm.Load(fsys, name, opt)
	if diags.HasErrors() {
		return nil
	}
	ours := engineFound(t, program, reduced, lim)
	if !lim.oneTier {
		compareTiers(t, program, reduced, lim)
	}
	theirs := naiveFound(program.Tree, reduced, opt.Properties, lim)
	if !slices.ContainsFunc(ours.Properties, func(p foundProperty) bool { return p.Decision != int(checker.Violated) }) {
		theirs.Complete = ours.Complete // the engine stops where nothing is left to decide
	}
	if diff := cmp.Diff(theirs, ours, cmpopts.EquateEmpty()); diff != "" {
		t.Errorf("the interpreter (-) and the compiled engine (+) differ:\n%s", diff)
	}
	return ours
}

// tierTurn chooses the ways to keep states that are compared, in turn.
var tierTurn int

// compareTiers checks that a result is the same, to the last step of every
// trace, when states are kept in another way and by other numbers of workers.
func compareTiers(t *testing.T, program *vm.Program, reduced bool, lim limits) {
	opt := engineOptions(program, reduced, lim)
	want, wantErr := engine.Check(context.Background(), program, opt)
	for range effort.Size(2, 2, 3, len(engine.Tiers)) {
		tierTurn++
		tier := engine.Tiers[1+tierTurn%(len(engine.Tiers)-1)]
		opt.Workers = []int{1, 2, 3, 8}[tierTurn/2%4]
		got, err := engine.Check(context.Background(), program, engine.InTier(opt, tier))
		if diff := cmp.Diff(want, got); diff != "" || fmt.Sprint(wantErr) != fmt.Sprint(err) {
			t.Errorf("%s, %d workers: %v, in tables %v:\n%s", tier, opt.Workers, err, wantErr, diff)
		}
	}
}

func engineOptions(program *vm.Program, reduced bool, lim limits) engine.Options {
	return engine.Options{
		Tree: program.Tree, Ranks: reduced, Deadlock: lim.deadlock,
		MaxStates: int64(lim.states), MaxDepth: lim.depth, Workers: 2,
	}
}

func engineFound(t *testing.T, program *vm.Program, reduced bool, lim limits) *found {
	r, err := engine.Check(context.Background(), program, engineOptions(program, reduced, lim))
	if spec := (*checker.SpecError)(nil); errors.As(err, &spec) {
		return &found{Spec: true}
	}
	if err != nil {
		t.Error(err)
		return &found{}
	}
	f := &found{
		States: int(r.States), Transitions: int(r.Transitions), Depth: r.Depth,
		Complete: r.Limit == nil || r.Limit.Kind == checker.LimitTokens, Violated: r.Verdict == checker.Unsafe,
	}
	for _, p := range r.Properties {
		q := foundProperty{Name: p.Name, Kind: p.Kind, Decision: int(p.Decision)}
		if p.Trace != nil {
			q.Depth = p.Depth
			q.Start = fmt.Sprint(p.Trace.StartRule, p.Trace.StartArgs)
			for _, s := range p.Trace.Instances {
				q.Steps = append(q.Steps, fmt.Sprint(program.Tree.Rules[s.Rule].Title, s.Args))
			}
		}
		f.Properties = append(f.Properties, q)
	}
	for _, c := range r.Covers {
		f.Covers = append(f.Covers, foundCover{c.Name, c.Reached, c.Depth})
	}
	for _, c := range r.Rules {
		f.Rules = append(f.Rules, foundRule{c.Name, int(c.Enabled), int(c.Taken)})
	}
	return f
}

func naiveFound(m *syntax.Model, reduced bool, properties []string, lim limits) *found {
	o := oracle.Check(m, oracle.Options{
		Symmetry: reduced, Ranks: reduced, Properties: properties, Deadlock: interpreter.Deadlock(lim.deadlock),
		MaxStates: lim.states, MaxDepth: lim.depth,
	})
	if o.Spec != nil {
		return &found{Spec: true}
	}
	f := &found{States: o.States, Transitions: o.Transitions, Depth: o.Depth, Complete: o.Complete}
	for _, p := range o.Properties {
		q := foundProperty{Name: p.Name, Kind: p.Kind, Decision: int(p.Decision)}
		// Without ranks the engine leaves open what the bound on tokens hid.
		if o.TopBit && p.Decision == oracle.Holds {
			q.Decision = int(oracle.Undecided)
		}
		if p.Trace != nil {
			f.Violated = true
			q.Depth = p.Depth
			if run, err := interpreter.Replay(m, p.Trace.Start, nil, reduced); err == nil {
				q.Start = fmt.Sprint(run.StartRule, run.StartArgs)
			}
			for _, s := range p.Trace.Steps {
				q.Steps = append(q.Steps, fmt.Sprint(m.Rules[s.Rule].Title, s.Args))
			}
		}
		f.Properties = append(f.Properties, q)
	}
	for _, c := range o.Covers {
		f.Covers = append(f.Covers, foundCover(c))
	}
	for _, c := range o.Rules {
		f.Rules = append(f.Rules, foundRule(c))
	}
	return f
}

// Colliding fingerprints in the index of the liveness analysis must not change any result.
func TestFingerprintCollisions(t *testing.T) {
	defer func(mask uint64) { liveness.FingerprintMask = mask }(liveness.FingerprintMask)
	liveness.FingerprintMask = 3
	// Only one state is stuck, so it collides with states that are not.
	const text = `var x: 0..60; startstate x := 0 end;
rule x < 58 ==> x := x + 1 end; rule x = 58 ==> x := 0 end; rule x = 40 ==> x := 60 end;
liveness "returns" x = 0; invariant "small" x != 50;`
	program, diags := vm.Load(fstest.MapFS{"m": {Data: []byte(text)}}, "m", vm.Options{})
	if err := diags.Err(); err != nil {
		t.Fatal(err)
	}
	r, err := engine.Check(t.Context(), program, engine.InTier(engine.Options{Tree: program.Tree}, "index"))
	if err != nil || r.Properties[0].Depth != 41 || r.Properties[1].Depth != 50 {
		t.Errorf("got %+v, %v", r, err)
	}
}
