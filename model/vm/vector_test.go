package vm

import (
	"fmt"
	"slices"
	"testing"

	"lockcheck/model"
)

func TestBatchesAgreeWithSingleStates(t *testing.T) {
	for _, w := range workloads {
		p, states := w.search(t, 3000)
		m := newMachine(p)
		step := func(out *model.Successors, source, i int) []uint64 {
			return append([]uint64{uint64(source), uint64(out.Instances[i])}, out.States[i*p.Words():][:p.Words()]...)
		}
		for some := range slices.Chunk(states, m.BatchSize()) {
			var got, want [][]uint64
			out := successorsOf(p)
			out.WantPerms = false
			for i, source := range m.ExpandEdges(slices.Concat(some...), out) {
				got = append(got, step(out, int(source), i))
			}
			for source, s := range some {
				out.Reset()
				m.Expand(s, out)
				for i := range out.Instances {
					want = append(want, step(out, source, i))
				}
			}
			if slices.SortFunc(got, slices.Compare); !slices.EqualFunc(got, want, slices.Equal) {
				t.Fatalf("%s: the steps of a batch differ", w.name)
			}
		}
	}
}

// A vector that set every state aside would be correct, but slow.
func TestVectorRunsTheLibrary(t *testing.T) {
	for _, w := range []workload{workloads[0], workloads[3], {name: "zkqueue", file: "zkqueue.murphi", params: "clients=4"}} {
		p, states := w.search(t, 3000)
		b := newBatch(p)
		if b.size != batchStates {
			t.Errorf("%s: batches have %d states, want %d", w.name, b.size, batchStates)
		}
		for some := range slices.Chunk(states, batchStates) {
			all := b.load(slices.Concat(some...))
			for _, bl := range p.main.chains[ruleChain].blocks {
				if b.run(&bl, all, make([]bool, p.CoverStmts())); !b.aside.empty() {
					t.Fatalf("%s: %s sets states aside", w.name, p.Tree.Rules[bl.table].Title)
				}
			}
		}
	}
}

func TestNumbersAtTheLimitsOfAVector(t *testing.T) {
	for _, low := range []int{-4098, -2050, -2047, -1026, -2, 1022, 2043, 2046, 4094} {
		agree(t, fmt.Sprintf(`
const LOW: %d;
var x: LOW..LOW+4; y: LOW..LOW+4; wide: -5000..5000; seen: array [0..2] of boolean;
ruleset i: LOW..LOW+4 do startstate begin x := i; y := LOW; wide := 0; clear seen; end; end;
rule "range" begin y := y + 1; end;
rule "sum" begin seen[0] := x + y < 0; end;
rule "quotient" begin seen[0] := 2 * x / (x - y) < y; end;
rule "constant" begin seen[1] := x + 3 > y; end;
rule "least" var n: -1..1; begin n := 1; seen[2] := -9223372036854775807 - 1 + n < -2047; end;
rule "wide" x = y ==> begin wide := x; end;
invariant "apart" wide <= x | x + y = 0;`, low))
	}
}

func TestVectorLoopsWithDifferentBounds(t *testing.T) {
	agree(t, `
var x: 0..4; y: 0..4; sum: 0..9;
ruleset i: 0..4; j: 0..4 do startstate begin x := i; y := j; sum := 0; end; end;
rule sum = 0 ==> begin for i := x to y do sum := sum + i; if sum = 5 then return; end; end; end;`)
}
