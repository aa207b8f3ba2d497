package vm

import (
	"fmt"
	"math"
	"math/big"
	"slices"
	"testing"

	"lockcheck/model"
	"lockcheck/model/murphi/syntax"
)

func TestArithmeticFailsExactlyIfTheResultDoesNotFit(t *testing.T) {
	values := []int64{math.MinInt64, math.MinInt64 + 1, -1 << 32, -1 << 31, -2, -1, 0, 1, 2, 1 << 31, 1 << 32, 1 << 62, math.MaxInt64 - 1, math.MaxInt64}
	for op, exact := range map[syntax.Op]func(z, x, y *big.Int) *big.Int{
		syntax.Add: (*big.Int).Add, syntax.Sub: (*big.Int).Sub, syntax.Mul: (*big.Int).Mul, syntax.Div: (*big.Int).Quo,
	} {
		for _, x := range values {
			for _, y := range values {
				var want *big.Int
				if op != syntax.Div || y != 0 {
					want = exact(new(big.Int), big.NewInt(x), big.NewInt(y))
				}
				got, failure := calculate(op, x, y)
				if fits := want != nil && want.IsInt64(); fits != (failure == 0) || fits && got != want.Int64() {
					t.Errorf("%d %v %d is %d with the failure %v, want %v", x, op, y, got, failure, want)
				}
			}
		}
	}
}

// The ranges fill their bits exactly, or need one more for their last value or for "undefined".
func TestBothEndsOfARangeFitAndTheirNeighboursFail(t *testing.T) {
	for _, lo := range []int64{-1 << 31, -1, 0, 1} {
		for _, size := range []int64{2, 255, 256, 257, 1 << 32, 1<<32 + 1} {
			for undefined, rule := range []string{"", "rule begin undefine x; end;"} {
				hi := lo + size - 1
				p := load(t, fmt.Sprintf(`var before: boolean; x: %[1]d..%[2]d; after: boolean;
startstate begin before := false; x := %[1]d; after := false; end;
rule !isundefined(x) & x = %[1]d ==> begin x := %[2]d; end;
rule !isundefined(x) & x = %[1]d ==> begin x := x - 1; end;
rule !isundefined(x) & x = %[2]d ==> begin x := x + 1; end;
rule begin before := !before; after := before; end;
`, lo, hi)+rule, Options{})
				if got := search(t, p); got.states != 2*(2+undefined) || got.failures != 4 {
					t.Errorf("%d..%d %s: %+v", lo, hi, rule, got)
				}
				state := make([]uint64, p.Words())
				for _, x := range []int64{lo, hi} {
					if want := fmt.Sprintf("[before=true x=%d after=false]", x); !p.Pack([]int64{1, x, 0}, state) || fmt.Sprint(p.Decode(state)) != want {
						t.Errorf("%d..%d: got %v, want %s", lo, hi, p.Decode(state), want)
					}
				}
			}
		}
	}
}

// A permutation has one byte for each value.
func TestScalarsetsOf2To256ValuesAreSymmetric(t *testing.T) {
	for size, want := range map[int][]int{1: nil, 2: {2}, 256: {256}, 257: nil} {
		p := load(t, fmt.Sprintf(`type id: scalarset(%d); var owner: id;
startstate begin undefine owner; end;
ruleset c: id do rule isundefined(owner) ==> begin owner := c; end; end;`, size), Options{})
		states := 1 + size
		if want != nil {
			states = 2
		}
		if got := search(t, p).states; !slices.Equal(p.PermBlocks(), want) || got != states {
			t.Errorf("%d values: blocks %v and %d states", size, p.PermBlocks(), got)
		}
	}
}

func TestSliceKeepsWhatAnOpenPropertyDependsOn(t *testing.T) {
	p := load(t, `var direct, copied, condition, guard, other, noise: boolean;
startstate begin direct := false; copied := false; condition := false; guard := false; other := false; noise := false; end;
rule begin if condition then direct := copied; end; noise := direct; end;
rule begin copied := !copied; end;
rule begin condition := !condition; end;
rule begin guard := !guard; end;
rule guard ==> begin other := !other; end;
invariant "first" !direct;
invariant "second" !other;`, Options{})
	whole := make([]uint64, p.Words())
	p.Pack([]int64{1, 1, 1, 1, 1, 1}, whole)
	for want, decided := range map[string][]int{"[1 1 1 1 1 0]": nil, "[0 0 0 1 1 0]": {0}, "[1 1 1 1 0 0]": {1}} {
		slice, kept := p.Slice(decided), make([]int64, 6)
		if slice.(*Program).Unpack(slice.Projection(p)(whole), kept); fmt.Sprint(kept) != want {
			t.Errorf("with %v decided: kept %v, want %s", decided, kept, want)
		}
	}
}

func TestClocksFollowTheirRulesAndClients(t *testing.T) {
	p := load(t, `--! protocol clocks "Clocks"
type id: scalarset(2); var on: array [id] of boolean;
startstate begin clear on; end;
ruleset c: id do
  rule "Expire"  --! delay [1s, 1s]
    on[c] ==> begin on[c] := false; end;
  rule "Renew"  --! delay [0, 1s] while on[c] restarts "Expire"(c)
    true ==> begin on[c] := true; end;
  rule "Idle" false ==> begin end;
end;`, Options{Bounded: true})
	want := []model.Clock{
		{Args: []int64{0}, Condition: -1}, {Args: []int64{1}, Condition: -1}, {Rule: 1, Args: []int64{0}}, {Rule: 1, Args: []int64{1}, Condition: 1},
	}
	if fmt.Sprint(p.Clocks()) != fmt.Sprint(want) {
		t.Errorf("got the clocks %v, want %v", p.Clocks(), want)
	}
	for instance, want := range []string{"0 []", "1 []", "2 [0]", "3 [1]", "-1 []"} {
		if got := fmt.Sprint(p.ClockOf(uint32(instance)), p.Restarts(nil, uint32(instance))); got != want {
			t.Errorf("instance %d has and restarts the clocks %s, want %s", instance, got, want)
		}
	}
	for clock := range want {
		if got := p.MapClock(clock, []uint8{1, 0}); got != clock^1 {
			t.Errorf("swapping the clients maps clock %d to %d", clock, got)
		}
	}
}

func TestInspectionNamesTheFailingInstanceOfEachWideState(t *testing.T) {
	for _, lim := range []limits{defaultLimits, general} {
		p := load(t, `var id: 0..2; a: array [0..3] of 0..4000000000;
ruleset i: 0..2 do
  startstate begin id := i; clear a; end;
  rule begin a[i] := 4000000000; a[3] := 4000000000; assert i != id; end;
end;`, Options{limits: lim})
		m, starts, out := newMachine(p), &model.Successors{}, &model.Successors{}
		m.Starts(starts)
		var failed []uint32
		m.InspectEach(starts.States, out, &model.Evaluation{}, func(int) {
			for _, f := range out.Failures {
				failed = append(failed, f.Instance)
			}
		})
		if p.Words() < 2 || !slices.Equal(failed, []uint32{0, 1, 2}) {
			t.Errorf("in states of %d words, the instances %v fail", p.Words(), failed)
		}
	}
}

// Sparse batches make the machine expand the states of later ones singly.
func TestBatchOfWideStatesEqualsSingleExpansions(t *testing.T) {
	for _, lim := range []limits{defaultLimits, general} {
		p := load(t, `var id: 0..99; a: array [0..3] of 0..4000000000;
ruleset i: 0..99 do
  startstate begin id := i; clear a; end;
  rule id = i ==> begin for j: 0..3 do a[j] := 4000000000 - i; end; end;
end;`, Options{limits: lim})
		m, starts, want := newMachine(p), &model.Successors{}, &model.Successors{}
		m.Starts(starts)
		for state := range slices.Chunk(starts.States, p.Words()) {
			m.Expand(state, want)
		}
		for round := range 4 {
			got := &model.Successors{Enabled: []uint64{0}, Taken: []uint64{0}}
			if m.ExpandAll(starts.States, got); p.Words() < 2 || !slices.Equal(slices.Sorted(slices.Values(got.States)), slices.Sorted(slices.Values(want.States))) {
				t.Fatalf("batch %d of states of %d words differs", round, p.Words())
			}
		}
	}
}
