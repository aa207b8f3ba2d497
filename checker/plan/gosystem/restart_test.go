package gosystem

import (
	"fmt"
	"math"
	"math/rand/v2"
	"reflect"
	"testing"

	"lockcheck/checker"
	"lockcheck/checker/engine"
	"lockcheck/model"
	"lockcheck/model/effort"
	"lockcheck/model/gomodel"
)

// watched remembers each packing that a search uses.
type watched struct {
	*packedSystem
	all *[][]valueRange
}

func (w watched) WithRoom() model.System {
	wider := w.packedSystem.WithRoom().(*packedSystem)
	*w.all = append(*w.all, wider.ranges)
	return watched{wider, w.all}
}

// search returns the result of a model, and the ranges of each restart. If full is set, every field
// has all its bits from the start.
func search[S any](t *testing.T, m *gomodel.Model[S], opt engine.Options, full bool) (*checker.Result, [][]valueRange) {
	t.Helper()
	s := systemOf(t, m)

	var restarts [][]valueRange
	r, err := s.Check(func(sys model.System) (*checker.Result, error) {
		p := sys.(*packedSystem)
		if full {
			p = newPackedSystem(s, p.scalars, widen(p.scalars, p.ranges, p.ranges, maxRestarts), maxRestarts)
		}
		return engine.Check(t.Context(), watched{p, &restarts}, opt)
	})
	if err != nil {
		t.Fatal(err)
	}
	return r.Result, restarts
}

func always[S any](S) bool { return true }

func wordsOf[S any](t *testing.T, m *gomodel.Model[S]) int {
	t.Helper()
	m.Invariant("true", always)
	return systemOf(t, m).packed().Words()
}

func systemOf[S any](t *testing.T, m *gomodel.Model[S]) *System {
	t.Helper()
	loaded, err := Load(m)
	if err != nil {
		t.Fatal(err)
	}
	return New(loaded)
}

func TestFieldTakesOnlyTheBitsOfItsValues(t *testing.T) {
	type state struct {
		Owner    [10]int // from -1 to 2
		Deadline [10]int64
		Mark     [10]uint8 // 255 or 0
		Unused   [50]int
	}
	const epoch = 1_700_000_000
	var start state
	for i := range 10 {
		start.Owner[i] = -1
		start.Deadline[i] = epoch
		start.Mark[i] = 255
	}

	m := gomodel.New("small values", start)
	for i := range 10 {
		m.Step("A", fmt.Sprint("step ", i), func(s state) bool { return s.Owner[i] < 2 }, func(s *state) {
			s.Owner[i]++
			s.Deadline[i]++
			s.Mark[i] = 0
		})
	}
	if words := wordsOf(t, m); words != 1 {
		t.Errorf("50 bits take %d words", words)
	}
}

func TestGrowingCounterCausesFewRestarts(t *testing.T) {
	type state struct{ Up, Down int }
	m := gomodel.New("counters", state{})
	m.Step("A", "A counts", func(s state) bool { return s.Up < 20_000 }, func(s *state) {
		s.Up++
		s.Down -= s.Up
	})
	m.Invariant("true", always)

	r, restarts := search(t, m, engine.Options{Workers: 1}, false)
	if r.States != 20_001 || len(restarts) == 0 || len(restarts) > 3 {
		t.Errorf("%d states after %d restarts", r.States, len(restarts))
	}
}

func TestCounterSlightlyBeyondTheWalksCausesNoRestart(t *testing.T) {
	type state struct{ N int }
	m := gomodel.New("counter", state{})
	m.Step("A", "A counts", func(s state) bool { return s.N < 600 }, func(s *state) { s.N++ })
	m.Invariant("true", always)

	if r, restarts := search(t, m, engine.Options{Workers: 1}, false); r.States != 601 || len(restarts) > 0 {
		t.Errorf("%d states after %d restarts", r.States, len(restarts))
	}
}

func TestFieldsThatChangeLateCauseFewRestarts(t *testing.T) {
	type state struct {
		Time                   int
		Queue                  [20]int
		A, B, C, D, E, F, G, H int
	}
	const late = 1100 // after every random walk has ended
	restartsOf := func(times int, change func(s *state, i int)) int {
		m := gomodel.New("late", state{})
		m.Step("A", "A waits", func(s state) bool { return s.Time < late+times }, func(s *state) {
			if s.Time >= late {
				change(s, s.Time-late)
			}
			s.Time++
		})
		m.Invariant("true", always)

		r, restarts := search(t, m, engine.Options{Workers: 1}, false)
		if want := int64(late + times + 1); r.States != want {
			t.Errorf("%d states, want %d", r.States, want)
		}
		return len(restarts)
	}

	// One restart is for Time.
	if n := restartsOf(20, func(s *state, i int) { s.Queue[i] = 7 }); n != 2 {
		t.Errorf("a queue causes %d restarts, want 2", n)
	}
	setField := func(s *state, i int) { *[]*int{&s.A, &s.B, &s.C, &s.D, &s.E, &s.F, &s.G, &s.H}[i] = -7 }
	if n := restartsOf(8, setField); n != maxRestarts {
		t.Errorf("eight fields cause %d restarts, want %d", n, maxRestarts)
	}
}

// hidden has a part that random walks do not reach, because nearly every step resets Streak.
type hidden struct {
	Streak uint8
	Flag   bool
	Byte   [3]int8
	Short  uint16
	Wide   [2]int64
	Count  uint32
}

const fullStreak = 12

func newHidden() *gomodel.Model[hidden] {
	m := gomodel.New("hidden", hidden{})
	climbing := func(s hidden) bool { return s.Streak < fullStreak }
	m.Step("A", "A climbs", climbing, func(s *hidden) { s.Streak++ })
	for i := range 7 {
		m.Step("A", fmt.Sprint("A falls ", i), climbing, func(s *hidden) { s.Streak = 0 })
	}
	return m
}

// lateEffect returns an effect that moves one of a few values into a field, or between fields.
func lateEffect(random *rand.Rand) func(*hidden) {
	values := []int64{0, 1, -1, 5, -128, 127, 255, 40_000, -1 << 31, 1 << 40, math.MaxInt64, math.MinInt64}
	value := values[random.IntN(len(values))]
	i, j := random.IntN(3), random.IntN(2)
	effects := []func(*hidden){
		func(s *hidden) { s.Byte[i] = int8(value) },
		func(s *hidden) { s.Wide[j] = value },
		func(s *hidden) { s.Short = uint16(s.Byte[i]) },
		func(s *hidden) { s.Wide[j] = -s.Wide[1-j] },
		func(s *hidden) { s.Count = uint32(s.Wide[j]) + uint32(s.Short) },
		func(s *hidden) { s.Flag = s.Wide[j] < int64(s.Byte[i]) },
	}
	return effects[random.IntN(len(effects))]
}

// countWithMap returns the numbers of states and transitions, by a plain search.
func countWithMap[S comparable](m *gomodel.Model[S]) (states, transitions int64) {
	def := m.Definition()
	seen := map[S]bool{def.Starts[0]: true}
	for queue := []S{def.Starts[0]}; len(queue) > 0; queue = queue[1:] {
		for _, step := range def.Steps {
			next := queue[0]
			if !step.Guard(next) {
				continue
			}
			step.Effect(&next)
			transitions++
			if !seen[next] {
				seen[next] = true
				queue = append(queue, next)
			}
		}
	}
	return int64(len(seen)), transitions
}

func TestLateValuesChangeNoResult(t *testing.T) {
	seedsByRestarts := map[int]int{}
	for seed := range effort.Size[uint64](8, 15, 30, 300) {
		random := rand.New(rand.NewPCG(seed, 3))
		m := newHidden()
		for i := range 4 + random.IntN(14) {
			m.Step("B", fmt.Sprint("step ", i), func(s hidden) bool { return s.Streak == fullStreak }, lateEffect(random))
		}
		m.Invariant("true", always) // so that the search goes on after a violation
		m.Invariant("small", func(s hidden) bool { return s.Count < 1000 })
		m.Recoverable("unset", func(s hidden) bool { return !s.Flag })

		limited := engine.Options{MaxDepth: new(fullStreak + random.IntN(4)), Deadlock: checker.DeadlockStuttering}
		for _, opt := range []engine.Options{{}, limited} {
			opt.Workers = 1
			got, restarts := search(t, m, opt, false)
			if want, _ := search(t, m, opt, true); !reflect.DeepEqual(got, want) {
				t.Errorf("seed %d: got %+v, but without packing %+v", seed, got, want)
			}

			opt.Workers = 4
			parallel, parallelRestarts := search(t, m, opt, false)
			if !reflect.DeepEqual(got, parallel) || !reflect.DeepEqual(restarts, parallelRestarts) {
				t.Errorf("seed %d: four workers give another result or packing", seed)
			}
			if opt.MaxDepth != nil {
				continue
			}

			seedsByRestarts[len(restarts)]++
			if states, transitions := countWithMap(m); got.States != states || got.Transitions != transitions {
				t.Errorf("seed %d: %d states and %d transitions, want %d and %d", seed, got.States, got.Transitions, states, transitions)
			}
		}
	}
	if seedsByRestarts[2] == 0 || seedsByRestarts[4] == 0 {
		t.Errorf("the sample is too weak: seeds by restarts %v", seedsByRestarts)
	}
}

// A level of many chunks has a different value in each, so the packing must wait for all of them.
func TestPackingDoesNotDependOnTheWorkers(t *testing.T) {
	type state struct{ Start, Late int }
	const starts = 50_000
	others := make([]state, starts)
	for i := range others {
		others[i].Start = i
	}
	m := gomodel.New("wide level", state{}, others...)
	m.Step("A", "A copies", func(s state) bool { return s.Start%5000 == 4999 }, func(s *state) { s.Late = 1 << (s.Start / 1000) })
	m.Invariant("true", always)

	_, one := search(t, m, engine.Options{Workers: 1}, false)
	_, four := search(t, m, engine.Options{Workers: 4}, false)
	if len(one) != 1 || !reflect.DeepEqual(one, four) {
		t.Errorf("one worker restarts with %v, and four with %v", one, four)
	}
}

func TestPanicBeyondTheLimitOfTheSearchIsNoError(t *testing.T) {
	type state struct{ N int }
	m := gomodel.New("deep", state{})
	m.Step("A", "A counts", always, func(s *state) {
		s.N++
		if s.N == 100 {
			panic("too deep")
		}
	})
	m.Invariant("true", always)
	if r, _ := search(t, m, engine.Options{MaxDepth: new(5)}, false); r.Verdict != checker.Incomplete {
		t.Errorf("the verdict is %s", r.Verdict)
	}
}

// The last level is inspected but not expanded, so a dropped successor causes no restart there.
func TestDroppedSuccessorIsNoDeadlock(t *testing.T) {
	type state struct{ N, Late int }
	m := gomodel.New("fork", state{})
	m.Step("A", "A counts", func(s state) bool { return s.N < 510 }, func(s *state) { s.N++ })
	m.Step("A", "A skips", func(s state) bool { return s.N == 508 }, func(s *state) { s.N = 511 })
	m.Step("A", "A toggles", func(s state) bool { return s.N >= 510 }, func(s *state) { s.Late = 1<<20 - s.Late })
	m.Invariant("true", always)

	r, restarts := search(t, m, engine.Options{MaxDepth: new(509), Deadlock: checker.DeadlockStuck}, false)
	if r.Verdict != checker.Incomplete || restarts != nil {
		t.Errorf("the verdict is %s after %d restarts", r.Verdict, len(restarts))
	}
}

func TestEveryStartStateFits(t *testing.T) {
	type state struct{ N int }
	m := gomodel.New("starts", state{}, state{1 << 20})
	m.Step("A", "A resets", always, func(s *state) { s.N = 0 })
	m.Invariant("zero", func(s state) bool { return s.N == 0 })
	if r, _ := search(t, m, engine.Options{}, false); r.Verdict != checker.Unsafe {
		t.Errorf("the verdict is %s", r.Verdict)
	}
}
