package liveness_test

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	"lockcheck/checker"
	"lockcheck/checker/bfs"
	"lockcheck/checker/bfs/liveness"
	"lockcheck/checker/bfs/property"
	"lockcheck/checker/visited"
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
	tuning := visited.DefaultTuning
	tuning.ChunkStates = chunkStates
	r, err := bfs.Run(t.Context(), bfs.NewPool(p, property.NewTable(p, p.Tree, false), workers, false), bfs.Options{
		Store: visited.Config{Tuning: &tuning}, Progress: func(*bfs.Result, int, int64, float64) {},
	})
	if err != nil {
		t.Fatal(err)
	}
	return r
}

// reaches is the reference: a depth-first search from one state of one word, without faults.
func reaches(w *bfs.Worker, state uint64, goal int, seen map[uint64]bool) bool {
	if seen[state] {
		return false
	}
	if seen[state] = true; w.Evaluate([]uint64{state}).Values[goal] {
		return true
	}
	var out model.Successors
	w.Expand([]uint64{state}, &out)
	for i, next := range out.States {
		if w.IsReliable(out.Instances[i]) && reaches(w, next, goal, seen) {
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
		isStuck := func(w *bfs.Worker, state uint64, row int, q property.Row) bool {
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

// The first level has more open states than one batch, and more successors than one lookup.
func TestStuckStatesOfSeveralWords(t *testing.T) {
	p := load(t, `
var id: 0..599; a: array [0..3] of 0..4000000000;
ruleset i: 0..599 do startstate begin id := i; clear a; end; end;
ruleset k: 0..2 do rule id % 100 != 7 & a[0] = 0 ==> begin for j: 0..3 do a[j] := 4000000000 - id; end; end; end;
invariant "first" true;
cover "second" true;
liveness "filled" a[3] != 0;
`, 0)
	for _, chunkStates := range []int{1024, 5} { // in batches, and singly
		for _, limits := range []liveness.Limits{ample, {}} {
			r := explore(t, p, 1, chunkStates)
			a, err := liveness.Decide(t.Context(), r, limits, func(int, int64) {})
			if err != nil || r.Words < 2 {
				t.Fatal(err, r.Words)
			}
			states := level(t, r, 0)
			stuck, err := a.Stuck(r.Workers[0], 1, states)
			if err != nil || len(stuck) != 600 {
				t.Fatal(err, len(stuck))
			}
			values := make([]int64, 5)
			for i, got := range stuck {
				if p.Unpack(states[i*r.Words:][:r.Words], values); got != (values[0]%100 == 7) {
					t.Errorf("chunks of %d, %+v: state %d is stuck: %t", chunkStates, limits, values[0], got)
				}
			}
		}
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

func TestStuckStateIsFoundAlthoughOthersRunOutOfTokens(t *testing.T) {
	r := explore(t, load(t, `
const TOP: 3;
type token: 0..TOP;  --! ordinal
var issued: token; dead: boolean;
startstate begin issued := 0; dead := false; end;
rule "Acquire" !dead & issued < TOP ==> begin issued := issued + 1; end;
rule "Die" issued = 0 ==> begin dead := true; end;
liveness "lives" !dead;
`, vm.Off), 1, 256)
	if _, err := liveness.Decide(t.Context(), r, ample, func(int, int64) {}); err != nil || !r.TopBit || r.Found.Violated[0] != 1 {
		t.Errorf("error %v, out of tokens %t, findings %v", err, r.TopBit, r.Found)
	}
}

// spy counts how often the store numbers states, and can fail to.
type spy struct {
	visited.Store
	lookups, failAt int
}

func (s *spy) Locate(worker int, states []uint64, numbers []int64) error {
	if s.lookups++; s.lookups == s.failAt {
		return fs.ErrInvalid
	}
	return s.Store.Locate(worker, states, numbers)
}

// decideWithSpy analyses a model in which some states are stuck.
func decideWithSpy(t *testing.T, p *vm.Program, limits func(states int64) liveness.Limits, failAt int) (lookups int, err error) {
	t.Helper()
	r := explore(t, p, 1, 256)
	s := &spy{Store: r.Store, failAt: failAt}
	r.Store = s
	_, err = liveness.Decide(t.Context(), r, limits(r.States), func(int, int64) {})
	return s.lookups, err
}

func TestMemoryIsUsedIfItSuffices(t *testing.T) {
	p := load(t, randomModel(0), 0)
	lookups := func(missing, cache int64) int {
		n, err := decideWithSpy(t, p, func(states int64) liveness.Limits {
			return liveness.Limits{IndexBytes: 16*states - missing, CacheBytes: cache}
		}, 0)
		if err != nil {
			t.Fatal(err)
		}
		return n
	}
	if indexed, cached, neither := lookups(0, 0), lookups(1, 1<<20), lookups(1, 0); indexed != 0 || cached == 0 || cached >= neither {
		t.Errorf("the store numbers states %d times with an index, %d with a cache, and %d with neither", indexed, cached, neither)
	}
}

func TestEveryErrorOfTheStoreIsReturned(t *testing.T) {
	p := load(t, `var x: 0..3; startstate x := 0; end; rule x < 3 ==> x := x + 1; end; liveness "early" x = 2;`, 0)
	none := func(int64) liveness.Limits { return liveness.Limits{} }
	lookups, _ := decideWithSpy(t, p, none, 0)
	for failAt := 1; failAt <= lookups; failAt++ {
		if _, err := decideWithSpy(t, p, none, failAt); !errors.Is(err, fs.ErrInvalid) {
			t.Errorf("lookup %d of %d fails, but the error is %v", failAt, lookups, err)
		}
	}
}

func TestInterruptionDecidesNothing(t *testing.T) {
	r := explore(t, load(t, randomModel(0)+`liveness "never" false;`, 0), 1, 256)
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	_, err := liveness.Decide(ctx, r, ample, func(int, int64) { cancel() })
	want := bfs.Limit{Kind: checker.LimitInterrupt, Depth: r.Store.Levels() - 1}
	if err != nil || r.Limit == nil || *r.Limit != want || r.Found.Any() {
		t.Errorf("error %v, limit %v, findings %v", err, r.Limit, r.Found)
	}
}

// In pausing, only 4 states have no paused client.
const pausing = `type client: scalarset(2);
var x: 0..3; paused: array [client] of boolean;
startstate begin x := 0; clear paused; end;
ruleset c: client do
  rule "Step" !paused[c] & x < 3 ==> x := x + 1; end;
  rule "Pause" !paused[c] & x != 1 ==> paused[c] := true; end;
  rule "Resume" paused[c] ==> paused[c] := false; end;
end;
`

func TestStalledStatesAreAnalysedOnlyIfTheOthersFail(t *testing.T) {
	defer func(mask uint64) { liveness.FingerprintMask = mask }(liveness.FingerprintMask)
	for _, c := range []struct {
		goal           string
		stuck, skipped bool
	}{
		{"x = 3", false, true},
		{"x = 0", true, false},
		{"exists c: client do paused[c] end", false, false},
	} {
		for _, limits := range []liveness.Limits{ample, {}} {
			for _, liveness.FingerprintMask = range []uint64{^uint64(0), 0} {
				r, most := explore(t, load(t, pausing+"liveness "+c.goal+";", 0), 2, 4), int64(0)
				a, err := liveness.Decide(t.Context(), r, limits, func(_ int, open int64) { most = max(most, open) })
				if err != nil || r.Limit != nil {
					t.Fatal(err, r.Limit)
				}
				stuck, err := a.Stuck(r.Workers[0], 0, level(t, r, 1))
				if err != nil || r.Found.Any() != c.stuck || slices.Contains(stuck, true) != c.stuck {
					t.Errorf("%s, %+v: error %v, findings %v, stuck %v", c.goal, limits, err, r.Found, stuck)
				}
				if c.skipped && most > 4 {
					t.Errorf("%s, %+v: %d states were open, but only 4 have no stall", c.goal, limits, most)
				}
			}
		}
	}
}

func TestInterruptionInUnstalledStatesDecidesNothing(t *testing.T) {
	p := load(t, pausing+"liveness x = 0;", 0)
	for cutAt := 1; ; cutAt++ {
		ctx, cancel := context.WithCancel(t.Context())
		r, calls := explore(t, p, 1, 256), 0
		_, err := liveness.Decide(ctx, r, ample, func(int, int64) {
			if calls++; calls == cutAt {
				cancel()
			}
		})
		cancel()
		if err != nil || r.Found.Any() == (r.Limit != nil) {
			t.Fatalf("cut at %d: error %v, limit %v, findings %v", cutAt, err, r.Limit, r.Found)
		}
		if calls < cutAt {
			return
		}
	}
}
