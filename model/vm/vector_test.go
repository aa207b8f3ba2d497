package vm

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"lockcheck/model"
	"lockcheck/model/effort"
	"lockcheck/model/vm/internal/bitslice"
)

func TestBatchesAgreeWithSingleStates(t *testing.T) {
	for _, w := range workloads {
		p, states := w.search(t, effort.Size(300, 300, 3000))
		m := newMachine(p)
		for some := range slices.Chunk(states, bitslice.States) {
			compareStream(t, w.name, m, some)
		}
	}
}

// compareStream compares the steps of a batch with those of its states, and returns
// the words in its largest piece.
func compareStream(t *testing.T, name string, m *Machine, states [][]uint64) (largest int) {
	t.Helper()
	var got, want [][]uint64
	out, words := successorsOf(m.p), m.p.Words()
	out.WantPerms = false
	step := func(source, i int) []uint64 {
		return append([]uint64{uint64(source), uint64(out.Instances[i])}, out.States[i*words:][:words]...)
	}
	m.ExpandStream(slices.Concat(states...), out, true, func(sources []uint8) {
		largest = max(largest, len(out.States))
		for i, source := range sources {
			got = append(got, step(int(source), i))
		}
	})
	for source, s := range states {
		out.Reset()
		m.Expand(s, out)
		for i := range out.Instances {
			want = append(want, step(source, i))
		}
	}
	if slices.SortFunc(got, slices.Compare); !slices.EqualFunc(got, want, slices.Equal) {
		t.Fatalf("%s: the steps of a batch differ", name)
	}
	return largest
}

// startBatch compiles a model with a start state for each x in a batch.
func startBatch(t *testing.T, rules string) (*Machine, [][]uint64) {
	t.Helper()
	p := load(t, `
type client: scalarset(2);
var x: 0..255; y: array [client] of 0..199;
ruleset i: 0..255 do startstate begin x := i; for c: client do y[c] := 100; end; end; end;
`+rules, Options{})
	m, starts := newMachine(p), successorsOf(p)
	m.Starts(starts)
	return m, slices.Collect(slices.Chunk(starts.States, p.Words()))
}

func TestManySuccessorsComeInPieces(t *testing.T) {
	const rule = `ruleset c: client; i: 0..199 do rule begin %s y[c] := i; end; end;`
	for name, rules := range map[string]string{
		"vector":    fmt.Sprintf(rule, ""),
		"set aside": fmt.Sprintf(rule, "x := -(-x);"),
		"single":    fmt.Sprintf(rule, "") + "assume x >= 0;",
	} {
		m, states := startBatch(t, rules)
		if n := compareStream(t, name, m, states); n < pieceWords || n > 2*pieceWords {
			t.Errorf("%s: the largest piece has %d words, want about %d", name, n, pieceWords)
		}
	}
}

func TestSparseBatchesAreExpandedSingly(t *testing.T) {
	for guard, skipped := range map[string]int{"x = i": skippedBatches, "x <= i": 0} {
		m, states := startBatch(t, "ruleset i: 0..255 do rule "+guard+" ==> begin x := 255 - i; end; end;")
		for _, want := range []int{skipped, max(skipped-1, 0)} {
			if compareStream(t, guard, m, states); m.batched.skip != want {
				t.Errorf("%s: %d batches will be skipped, want %d", guard, m.batched.skip, want)
			}
		}
	}
}

// A vector that set every state aside would be correct, but slow.
func TestVectorRunsTheLibrary(t *testing.T) {
	for _, w := range []workload{workloads[0], workloads[3], {name: "zkqueue", file: "zkqueue.murphi", params: "clients=4"}} {
		p, states := w.search(t, 3000)
		b := newBatch(p)
		for some := range slices.Chunk(states, bitslice.States) {
			all := b.load(slices.Concat(some...))
			for _, bl := range p.main.chains[ruleChain].blocks {
				if b.run(&bl, all, make([]bool, p.CoverStmts())); !b.aside.Empty() {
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
rule "wide" x = y ==> begin wide := x; end;
invariant "apart" wide <= x | x + y = 0;`, low))
	}
}

// The top bit of a 12-bit leaf is not a sign.
func TestLeafAsWideAsARegister(t *testing.T) {
	agree(t, `
var x: 0..4095; y: 0..4095; less: boolean;
ruleset i: 0..3 do startstate begin x := 1365 * i; y := 1; less := false; end; end;
rule begin less := x < y; end;
rule begin y := x; end;
invariant "positive" x = 0 -> y <= 1;
invariant "not less" less -> x = 0;`)
}

// Blocks come in groups of 64. Only the second group has states to set aside.
func TestBatchesWithManyBlocks(t *testing.T) {
	agree(t, `
var x: 0..99; done: boolean;
ruleset i: 0..99 do
  startstate begin x := i; done := false; end;
  rule x = i & !done ==> begin assert x != 80 "fails"; done := true; end;
  invariant "violated" x = i & done -> i != 90;
end;`)
}

// The only violation is in each lane in turn, of a full and of a partial batch.
func TestAllQuietReadsEveryState(t *testing.T) {
	m, states := startBatch(t, "invariant x != 255;")
	quiet, bad := states[0], states[255]
	for _, n := range []int{1, 63, 64, 65, bitslice.States - 1, bitslice.States, 2*bitslice.States + 100} {
		batch := slices.Repeat(quiet, n)
		if !m.AllQuiet(batch, &model.Evaluation{}) {
			t.Fatalf("%d states without a violation are not quiet", n)
		}
		for lane := range n {
			copy(batch[lane*len(bad):], bad)
			if m.AllQuiet(batch, &model.Evaluation{}) {
				t.Errorf("the violation in state %d of %d is missed", lane, n)
			}
			copy(batch[lane*len(bad):], quiet)
		}
	}
}

// The only state with a step is in each lane in turn.
func TestBatchesExpandEveryState(t *testing.T) {
	for name, effect := range map[string]string{"vector": "x := 1;", "set aside": "x := -(-x);"} {
		m, states := startBatch(t, "rule x = 255 ==> begin "+effect+" end;")
		for lane := range bitslice.States {
			batch := slices.Repeat(states[:1], bitslice.States)
			batch[lane] = states[255]
			if compareStream(t, fmt.Sprint(name, ", lane ", lane), m, batch) == 0 {
				t.Errorf("%s: state %d has no successor", name, lane)
			}
		}
	}
}

// Compiled code rarely or never has these operands.
func TestVectorSetsUnusualOperandsAside(t *testing.T) {
	for _, tt := range []struct {
		in      instr
		operand int64 // of the second state; the first has 0
	}{
		{instr{op: opAddK, a: 2, b: 1, x: 1}, Undefined},
		{instr{op: opAddK, a: 2, b: 1, x: -1}, bitslice.Undefined + 1},
		{instr{op: opDiv, a: 2, b: 1, c: 2}, Undefined},
		{instr{op: opStore, a: 1, x: 3}, 4},
		{instr{op: opNext, a: 0, b: 1, c: 2}, 3},
		{instr{op: opNext, a: 0, b: 2, c: 1}, 1},
	} {
		v := vector{
			code: &bytecode{code: []instr{tt.in}}, regs: make([]bitslice.Number, 3),
			work: make([][64]bitslice.Plane, 1), written: make([]uint64, 1),
		}
		second := bitslice.FirstStates(2).AndNot(bitslice.FirstStates(1))
		v.regs[1].Assign(v.constant(tt.operand), second)
		v.regs[2].Fill(2)
		if v.run(&block{to: 1}, bitslice.FirstStates(2), nil); v.aside != second {
			t.Errorf("%v of %d sets aside %v, want %v", tt.in.op, tt.operand, v.aside, second)
		}
	}
}

func TestVectorLeavesRepetitiveBlocksToTheMachine(t *testing.T) {
	for _, effect := range []string{
		"x := (x * 3) % 200",
		"seen[x] := true; seen[x] := false; x := 0",
		"for i: 0..900 do if i = x then seen[0] := true; end; end",
	} {
		text := `var x: 0..199; seen: array [0..199] of boolean;
ruleset i: 0..199 do startstate begin x := i; clear seen; end; end;
rule begin ` + effect + "; end;"
		agree(t, text)
		p := load(t, text, Options{})
		b, starts := newBatch(p), successorsOf(p)
		p.NewMachine().Starts(starts)
		if b.run(&p.main.chains[ruleChain].blocks[0], b.load(starts.States), nil); b.aside.Empty() {
			t.Errorf("%s: no state is set aside", effect)
		}
	}
}

func TestBatchesWithOrdinals(t *testing.T) {
	for _, rule := range []string{
		// The guard is never true, but it can fail.
		"ruleset t: token do rule t = last & n = 0 & false ==> begin held := t; end; end;",
		// A loop hides from keepsRanks that the rule leaves a gap in the ranks.
		"rule begin for i: 0..99 do if i = 7 & last = last & held = held & last >= held & held <= last & last != 0 then held := 0; end; end; end;",
	} {
		agree(t, `
const TOP: 3;
type token: 0..TOP; --! ordinal
var last: token; held: token; n: 0..1;
startstate begin last := 0; held := 0; end;
rule last < TOP ==> begin held := last; last := last + 1; n := 0; end;
`+rule)
	}
}

// The only state with a step and a violation is in each lane in turn.
func TestInspectionAndMovesOfEveryLane(t *testing.T) {
	for name, value := range map[string]string{"vector": "x", "set aside": "-(-x)"} {
		m, states := startBatch(t, fmt.Sprintf(`
ruleset c: client do rule x = 255 ==> begin y[c] := %s - 250; end; end;
rule "Stutter" begin x := x; end;
invariant %[1]s != 255;`, value))
		for lane := range bitslice.States {
			batch := slices.Repeat(states[:1], bitslice.States)
			batch[lane] = states[255]
			out, ev := &model.Successors{WantPerms: true}, &model.Evaluation{}
			m.InspectEach(slices.Concat(batch...), out, ev, func(i int) {
				if (len(out.Instances) == 3) != (i == lane) || ev.Values[0] == (i == lane) || len(out.Perms) != 2*len(out.Instances) {
					t.Fatalf("%s, lane %d: state %d has the steps %v and the values %v", name, lane, i, out.Instances, ev.Values)
				}
			})
			var moved, want [bitslice.States / 64]uint64
			out = successorsOf(m.p)
			out.WantPerms, out.Moved, want[lane/64] = false, &moved, 1<<(lane%64)
			if m.ExpandStream(slices.Concat(batch...), out, false, func([]uint8) {}); moved != want {
				t.Fatalf("%s, lane %d: the states %x moved", name, lane, moved)
			}
		}
	}
}

// The vector cannot fire a block of several instances, so each state would run the rule again.
func TestVectorRunsALargeRuleset(t *testing.T) {
	body := strings.Repeat("if x = 2 then y[c] := i; end;", 100)
	m, states := startBatch(t, "ruleset c: client; i: 0..63 do rule x = i ==> begin "+body+" end; end;")
	b := m.batch()
	all := b.load(slices.Concat(states...))
	for _, bl := range m.p.main.chains[ruleChain].blocks {
		if b.run(&bl, all, nil); !b.aside.Empty() {
			t.Fatal("states are set aside")
		}
	}
}

func TestEveryConstantHasItsValue(t *testing.T) {
	var v vector
	all := bitslice.FirstStates(bitslice.States)
	for k := int64(bitslice.Undefined + 1); k < -bitslice.Undefined; k++ {
		if got, where := v.constant(k).AnyValue(all); got != k || where != all {
			t.Fatalf("the constant %d is %d in the states %x", k, got, where)
		}
	}
	if v.constant(Undefined).Undefined(all) != all {
		t.Error("the undefined constant has a value")
	}
}
