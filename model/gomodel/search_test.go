package gomodel_test

import (
	"context"
	"fmt"
	"math/rand/v2"
	"os"
	"reflect"
	"sync/atomic"
	"testing"
	"unsafe"

	"lockcheck/checker"
	"lockcheck/checker/locktest"
	"lockcheck/checker/request"
	"lockcheck/checker/verify"
	"lockcheck/model/effort"
	"lockcheck/model/gomodel"
)

// padded has unused bytes between and after its fields.
type padded struct {
	Cell [5]struct {
		flag  bool
		value int16
	}
	Wide int64
	Last uint8
}

type randomStep struct {
	fault  bool
	guard  func(padded) bool
	effect func(*padded)
}

func newRandomStep(r *rand.Rand) randomStep {
	a, b, c, n, kind := r.IntN(5), r.IntN(5), r.IntN(5), int16(r.IntN(4)), r.IntN(7)
	return randomStep{r.IntN(4) == 0, func(s padded) bool { return s.Cell[a].value != n || s.Cell[b].flag }, func(s *padded) {
		switch kind {
		case 0:
			s.Cell[b].flag = !s.Cell[c].flag
		case 1:
			s.Wide, s.Last = -int64(s.Last), uint8(s.Cell[c].value)
		default:
			s.Cell[b].value = (s.Cell[c].value + n + int16(s.Last)) % 4
		}
	}}
}

// plainSearch is the reference. A negative budget is unlimited, and shortest is -1 without a violation.
func plainSearch(starts []padded, steps []randomStep, budget int, holds func(padded) bool) (states, transitions, shortest int) {
	type node struct {
		padded
		budget int
	}
	var queue []node
	depth := map[node]int{}
	add := func(n node, d int) {
		if _, seen := depth[n]; !seen {
			depth[n], queue = d, append(queue, n)
		}
	}
	for _, s := range starts {
		add(node{s, budget}, 0)
	}
	for shortest = -1; len(queue) > 0; queue = queue[1:] {
		n := queue[0]
		if shortest < 0 && !holds(n.padded) {
			shortest = depth[n]
		}
		for _, step := range steps {
			if next := n; step.guard(n.padded) && (!step.fault || n.budget != 0) {
				if step.effect(&next.padded); step.fault && n.budget > 0 {
					next.budget--
				}
				transitions++
				add(next, depth[n]+1)
			}
		}
	}
	return len(depth), transitions, shortest
}

func TestRandomSystemsAgreeWithAPlainSearch(t *testing.T) {
	verdicts, largest := map[checker.Verdict]int{}, 0
	for seed := range effort.Size[uint64](12, 40, 60, 200) {
		r := rand.New(rand.NewPCG(seed, 0))
		starts := []padded{{}, {Last: uint8(r.IntN(2))}}
		m := gomodel.New("random", starts[0], starts[1])
		steps := make([]randomStep, 3+r.IntN(10))
		for i := range steps {
			step := newRandomStep(r)
			if step.fault = step.fault || i == 0; step.fault {
				m.Fault("glitch", "A", fmt.Sprint("fault ", i), step.guard, step.effect)
			} else {
				m.Step("A", fmt.Sprint("step ", i), step.guard, step.effect)
			}
			steps[i] = step
		}
		bad := int16(r.IntN(9))
		holds := func(s padded) bool { return s.Cell[0].value+s.Cell[2].value+s.Cell[4].value != bad }
		m.Invariant("sum", holds)
		budget, faults := r.IntN(4)-1, "glitch"
		if budget >= 0 {
			faults += fmt.Sprint("=", budget)
		}
		states, transitions, shortest := plainSearch(starts, steps, budget, holds)

		one := check(t, m, verify.Faults(faults), verify.Properties("all"), workers(1))
		length := -1
		if one.Result.Verdict == checker.Unsafe { // a fault that never occurs makes the rest INCOMPLETE
			length = len(one.Violation().Trace.Steps)
		}
		if got, want := fmt.Sprint(one.Result.States, one.Result.Transitions, length), fmt.Sprint(states, transitions, shortest); got != want {
			t.Errorf("seed %d: states, transitions and trace length are %s, want %s", seed, got, want)
		}
		if four := check(t, m, verify.Faults(faults), verify.Properties("all"), workers(4)); !reflect.DeepEqual(one, four) {
			t.Errorf("seed %d: four workers give another report", seed)
		}
		verdicts[one.Result.Verdict]++
		largest = max(largest, states)
	}
	unviolated := verdicts[checker.Safe] + verdicts[checker.Incomplete]
	if min(unviolated, verdicts[checker.Unsafe]) < effort.Size(1, 5, 5) || largest < effort.Size(500, 5000, 5000) {
		t.Errorf("the sample is too weak: verdicts %v, at most %d states", verdicts, largest)
	}
}

func TestPaddingNeverSplitsAState(t *testing.T) {
	scribble := func(s *padded) {
		*(*byte)(unsafe.Add(unsafe.Pointer(&s.Cell[1]), 1))++
		*(*byte)(unsafe.Add(unsafe.Pointer(&s.Last), 1))++
	}
	starts := make([]padded, 1)
	scribble(&starts[0])
	m := gomodel.New("padding", padded{}, starts...)
	m.Step("A", "scribble", always, scribble)
	m.Invariant("true", always)
	if n := check(t, m).Result.States; n != 1 {
		t.Errorf("%d states, want 1", n)
	}
}

func TestLimits(t *testing.T) {
	for kind, limit := range map[string]verify.Option{
		checker.LimitStates: verify.MaxStates(10),
		checker.LimitDepth:  func(r *request.Request) { r.MaxDepth = new(2) },
		checker.LimitTime:   verify.Timeout(1),
		checker.LimitMemory: func(r *request.Request) { r.Memory, r.InMemory = 1<<20, true },
	} {
		if r := check(t, referenceLease(4), limit).Result; r.Verdict != checker.Incomplete || r.Limit.Kind != kind {
			t.Errorf("%s: %s at limit %v", kind, r.Verdict, r.Limit)
		}
	}
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	r, err := verify.CheckModel(ctx, referenceLease(4), func(r *request.Request) { r.Progress = func(request.Progress) { cancel() } })
	if noError(t, err); r.Result.Verdict != checker.Incomplete {
		t.Errorf("a cancelled search is %s", r.Result.Verdict)
	}
}

// The last level of this model has most of its states, and they do not fit in memory.
func TestCancelEndsALevelThatHasSpilled(t *testing.T) {
	temporary := t.TempDir()
	t.Setenv("TMPDIR", temporary)
	const width, lastLevel = 120, 120 * 120
	type wide struct {
		Level, N int
		Pad      [40]uint64
	}

	m := gomodel.New("wide", wide{})
	for i := range width {
		m.Step("A", fmt.Sprint("A picks ", i), func(s wide) bool { return s.Level < 2 }, func(s *wide) {
			s.Level++
			s.N = s.N*width + i
			for j := range s.Pad {
				s.Pad[j] = uint64(s.N) * 0x9e3779b97f4a7c15
			}
		})
	}

	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	var searching atomic.Bool
	var evaluated atomic.Int64 // after the cancellation
	m.Invariant("cancels", func(s wide) bool {
		if searching.Load() && s.Level == 2 {
			cancel()
			evaluated.Add(1)
		}
		return true
	})

	r, err := verify.CheckModel(ctx, m, func(r *request.Request) {
		r.Memory = 1 << 20
		r.Progress = func(request.Progress) { searching.Store(true) }
	})
	noError(t, err)
	if r.Result.Verdict != checker.Incomplete || evaluated.Load() > lastLevel/4 {
		t.Errorf("%s, after evaluating %d more states", r.Result.Verdict, evaluated.Load())
	}
	if left, _ := os.ReadDir(temporary); len(left) > 0 {
		t.Errorf("%s remains", left[0].Name())
	}
}

// TestLimits shows that this search does not fit in its memory.
func TestSpillsToDisk(t *testing.T) {
	effort.SkipBelow(t, effort.Extended)
	r := locktest.SafeModel(t, referenceLease(4), func(r *request.Request) { r.Memory = 1 << 20 }).Result
	if r.States != 1_091_225 || r.Transitions != 5_612_700 {
		t.Errorf("%d states and %d transitions", r.States, r.Transitions)
	}
}

func TestUnboundedModelShowsItsViolation(t *testing.T) {
	type grid struct{ X, Y int }
	m := gomodel.New("grid", grid{})
	m.Step("A", "right", always, func(s *grid) { s.X++ })
	m.Step("B", "up", always, func(s *grid) { s.Y++ })
	m.Invariant("positive", func(s grid) bool { return s.X >= 0 })
	m.Invariant("small", func(s grid) bool { return s.X < 3 })
	for kind, names := range map[string][]string{checker.LimitBudget: nil, checker.LimitStates: {"all"}} {
		r := locktest.UnsafeModel(t, m, verify.MaxStates(110_000), verify.Properties(names...)).Result
		if r.Limit.Kind != kind || r.Properties[0].Decision != checker.Undecided {
			t.Errorf("properties %v: limit %v, %+v", names, r.Limit, r.Properties[0])
		}
	}
}

type referenceState struct {
	Phase, Token, Rounds   [3]uint8
	Owner, Issued, Highest uint8
	Stale                  bool
}

// referenceLease is LEASE(3,rounds), with the rules of specs/lease.murphi.
func referenceLease(rounds uint8) *gomodel.Model[referenceState] {
	type state = referenceState
	const idle, held, sent, acked = 0, 1, 2, 3
	m := gomodel.New("LEASE", state{})
	for c, name := range []string{"A", "B", "C"} {
		id := uint8(c + 1)
		m.Step(name, name+" acquires", func(s state) bool { return s.Owner == 0 && s.Phase[c] == idle && s.Rounds[c] < rounds }, func(s *state) {
			s.Issued++
			s.Rounds[c]++
			s.Owner, s.Token[c], s.Phase[c] = id, s.Issued, held
		})
		m.Step(name, name+" sends", func(s state) bool { return s.Phase[c] == held }, func(s *state) { s.Phase[c] = sent })
		m.Step(gomodel.Storage, name+"'s write arrives", func(s state) bool { return s.Phase[c] == sent }, func(s *state) {
			if s.Phase[c] = acked; s.Token[c] >= s.Highest {
				s.Stale, s.Highest = s.Token[c] < s.Highest, s.Token[c]
			}
		})
		m.Step(name, name+" releases", func(s state) bool { return s.Phase[c] == acked }, func(s *state) {
			if s.Phase[c], s.Token[c] = idle, 0; s.Owner == id {
				s.Owner = 0
			}
		})
		m.Fault("crash", name, name+" crashes", func(s state) bool { return s.Phase[c] == held || s.Phase[c] == sent },
			func(s *state) { s.Phase[c], s.Token[c] = idle, 0 })
	}
	m.Step(gomodel.Service, "the lease expires", func(s state) bool { return s.Owner != 0 }, func(s *state) { s.Owner = 0 })
	m.Invariant("no-stale-write", func(s state) bool { return !s.Stale })
	return m
}

// BenchmarkLease searches LEASE(3,6) with one worker. cmd/internal/benchmarks/others reads its metrics.
func BenchmarkLease(b *testing.B) {
	for b.Loop() {
		r := locktest.SafeModel(b, referenceLease(6), workers(1)).Result
		if r.States != 10_217_935 {
			b.Fatalf("%d states", r.States)
		}
		b.ReportMetric(float64(r.States), "states")
		b.ReportMetric(float64(r.Transitions), "transitions")
	}
}
