package liveness_test

import (
	"context"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	"lockcheck/checker/internal/search/bfs"
	"lockcheck/checker/internal/search/liveness"
	"lockcheck/checker/internal/search/property"
	"lockcheck/checker/internal/search/store"
	"lockcheck/checker/internal/search/worker"
	"lockcheck/model"
	"lockcheck/model/murphi"
	"lockcheck/model/vm"
)

// randomModel has a few steps between random values of x, and a fault that reaches more values.
// A goal is often reached only by a long way back and forth between the levels.
func randomModel(seed uint64) string {
	const size = 150
	random := rand.New(rand.NewPCG(seed, 0))
	jump := func() string { return fmt.Sprintf("(x * %d + %d) %% %d", 1+random.IntN(size), random.IntN(size), size) }
	var b strings.Builder
	fmt.Fprintf(&b, "--! protocol random \"Random steps\"\nvar x: 0..%d;\n", size-1)
	b.WriteString("ruleset i: 0..19 do startstate begin x := 7 * i; end; end;\n")
	for i := range 2 {
		fmt.Fprintf(&b, "rule \"Step%d\" x %% %d != 1 ==> begin x := %s; end;\n", i, 2+random.IntN(9), jump())
	}
	fmt.Fprintf(&b, "rule \"Crash\"  --! fault crash\n true ==> begin x := %s; end;\n", jump())
	b.WriteString("invariant \"not a goal\" x >= 0;\n")
	fmt.Fprintf(&b, "liveness \"one\" x %% %d = 1;\n", 2+random.IntN(9))
	fmt.Fprintf(&b, "ruleset i: 0..1 do liveness \"each\" x %% %d = i; end;\n", 2+random.IntN(20))
	return b.String()
}

func load(t *testing.T, text string, ranks vm.Switch) *vm.Program {
	t.Helper()
	p, diags := vm.Load(fstest.MapFS{"m.murphi": {Data: []byte(text)}}, "m.murphi", vm.Options{Faults: murphi.FaultSet{Mode: murphi.FaultsAll}, Ranks: ranks})
	if diags.HasErrors() {
		t.Fatal(diags)
	}
	return p
}

func explore(t *testing.T, p *vm.Program, workers, chunkStates int) *bfs.Result {
	t.Helper()
	tuning := store.DefaultTuning
	tuning.ChunkStates = chunkStates
	r, err := bfs.Run(t.Context(), worker.NewPool(p, property.NewTable(p, p.Tree, false), workers, false), bfs.Options{
		Store: store.Config{Tuning: &tuning}, Progress: func(*bfs.Result, int, int64, float64) {},
	})
	if err != nil {
		t.Fatal(err)
	}
	return r
}

// reaches is the reference: a depth-first search from one state of one word, without faults.
func reaches(w *worker.Worker, state uint64, goal int, seen map[uint64]bool) bool {
	if seen[state] {
		return false
	}
	if seen[state] = true; w.Evaluate([]uint64{state}).Values[goal] {
		return true
	}
	var out model.Successors
	w.Expand([]uint64{state}, &out)
	for i, next := range out.States {
		if !w.IsFault(out.Instances[i]) && reaches(w, next, goal, seen) {
			return true
		}
	}
	return false
}

var ample = liveness.Limits{IndexBytes: 1 << 20, CacheBytes: 1 << 20}

func TestStuckStatesEqualASearchFromEachState(t *testing.T) {
	defer func(mask uint64) { liveness.FingerprintMask = mask }(liveness.FingerprintMask)
	depths := map[int]bool{}
	for seed := range uint64(25) {
		p := load(t, randomModel(seed), 0)
		known := map[[2]uint64]bool{} // by state and row
		isStuck := func(w *worker.Worker, state uint64, row int, q property.Row) bool {
			key := [2]uint64{state, uint64(row)}
			if _, ok := known[key]; !ok {
				for i := range q.Instances {
					known[key] = known[key] || !reaches(w, state, q.First+i, map[uint64]bool{})
				}
			}
			return known[key]
		}
		for name, c := range map[string]struct {
			liveness.Limits
			workers, chunkStates int
			mask                 uint64
		}{
			"batches":     {ample, 1, 256, ^uint64(0)},
			"long spans":  {ample, 1, 1, ^uint64(0)},
			"no memory":   {liveness.Limits{}, 3, 4, ^uint64(0)},
			"small cache": {liveness.Limits{IndexBytes: 1 << 20, CacheBytes: 160}, 1, 16, ^uint64(0)},
			"collisions":  {ample, 2, 16, 0xf << 60},
		} {
			liveness.FingerprintMask = c.mask
			r, open := explore(t, p, c.workers, c.chunkStates), int64(0)
			a, err := liveness.Decide(t.Context(), r, c.Limits, func(_ int, n int64) { open = n })
			if err != nil || r.Limit != nil {
				t.Fatalf("seed %d, %s: error %v, limit %v", seed, name, err, r.Limit)
			}
			w, stuck := r.Workers[0], map[uint64]bool{}
			for row, q := range r.Table.Rows {
				least := property.Never
				for depth := 0; depth < r.Store.Levels() && q.Kind == property.Liveness; depth++ {
					states := level(t, r, depth)
					got, err := a.Stuck(w, row, states)
					if err != nil {
						t.Fatal(err)
					}
					for i, state := range states {
						if want := isStuck(w, state, row, q); got[i] != want {
							t.Fatalf("seed %d, %s: state %d is stuck for %q: %t, want %t", seed, name, state, q.Name, got[i], want)
						} else if want {
							stuck[state], least = true, min(least, depth)
						}
					}
				}
				if r.Found.Violated[row] != least {
					t.Errorf("seed %d, %s: %q is violated at depth %d, want %d", seed, name, q.Name, r.Found.Violated[row], least)
				}
				depths[least] = depths[least] || q.Kind == property.Liveness
			}
			if open != int64(len(stuck)) {
				t.Errorf("seed %d, %s: progress ends with %d open states, want %d", seed, name, open, len(stuck))
			}
		}
	}
	if !depths[0] || !depths[1] || !depths[property.Never] {
		t.Errorf("the models are too alike: their depths are %v", depths)
	}
}

func level(t *testing.T, r *bfs.Result, depth int) (all []uint64) {
	t.Helper()
	for chunk := range r.Store.Chunks(depth) {
		states, err := r.Store.Read(0, depth, chunk)
		if err != nil {
			t.Fatal(err)
		}
		all = slices.Concat(all, states)
	}
	return all
}

// The first level has more open states than one batch, and each takes several words.
func TestStuckStatesOfSeveralWords(t *testing.T) {
	r := explore(t, load(t, `
var id: 0..599; a: array [0..3] of 0..4000000000;
ruleset i: 0..599 do startstate begin id := i; clear a; end; end;
rule id % 100 != 7 & a[0] = 0 ==> begin for j: 0..3 do a[j] := 4000000000 - id; end; end;
liveness "filled" a[3] != 0;
`, 0), 1, 1024)
	var stuck int64
	if _, err := liveness.Decide(t.Context(), r, ample, func(_ int, n int64) { stuck = n }); err != nil || r.Words < 2 || stuck != 6 {
		t.Errorf("%d states of %d words are stuck, want 6: %v", stuck, r.Words, err)
	}
}

// With more tokens, the last state could go on to the goal.
func TestRunningOutOfTokensIsNotBeingStuck(t *testing.T) {
	r := explore(t, load(t, `
const TOP: 3;
type token: 0..TOP;  --! ordinal
var issued: token; busy: boolean;
startstate begin issued := 0; busy := false; end;
rule "Acquire" !busy & issued < TOP ==> begin issued := issued + 1; busy := true; end;
rule "Release" busy ==> begin busy := false; end;
liveness "acquires again" busy;
`, vm.Off), 1, 256)
	if _, err := liveness.Decide(t.Context(), r, ample, func(int, int64) {}); err != nil || !r.TopBit || r.Found.Any() {
		t.Errorf("error %v, out of tokens %t, findings %v", err, r.TopBit, r.Found)
	}
}

func TestInterruptionDecidesNothing(t *testing.T) {
	r := explore(t, load(t, randomModel(0)+`liveness "never" false;`, 0), 1, 256)
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	_, err := liveness.Decide(ctx, r, ample, func(int, int64) { cancel() })
	want := bfs.Limit{Kind: bfs.LimitInterrupt, Depth: r.Store.Levels() - 1}
	if err != nil || r.Limit == nil || *r.Limit != want || r.Found.Any() {
		t.Errorf("error %v, limit %v, findings %v", err, r.Limit, r.Found)
	}
}
