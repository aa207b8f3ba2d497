package gomodel_test

import (
	"errors"
	"fmt"
	"strings"
	"testing"

	"lockcheck/checker"
	"lockcheck/checker/locktest"
	"lockcheck/checker/request"
	"lockcheck/checker/verify"
	"lockcheck/model/gomodel"
	"lockcheck/out"
)

type twoStep struct {
	Key, Grants, Written uint8
	Phase, Local         [2]uint8
	Stale                bool
}

// A place returns the accessor of a client's local variable.
type place func(client int) func(*twoStep) *uint8

func inState(client int) func(*twoStep) *uint8 {
	return func(s *twoStep) *uint8 { return &s.Local[client] }
}

func inClosure(int) func(*twoStep) *uint8 {
	var local uint8
	return func(*twoStep) *uint8 { return &local }
}

func phaseIs(client int, phase uint8) func(twoStep) bool {
	return func(s twoStep) bool { return s.Phase[client] == phase }
}

func getThenSet(local place) *gomodel.Model[twoStep] {
	const idle, answered, working = 0, 1, 2
	m := gomodel.New("GET, then SET", twoStep{})
	for c, name := range []string{"A", "B"} {
		answer := local(c)
		m.Step(name, "sets its variable", phaseIs(c, idle), func(s *twoStep) {
			*answer(s) = s.Key
			s.Phase[c] = answered
		})
		m.Step(name, "uses its variable", phaseIs(c, answered), func(s *twoStep) {
			s.Phase[c] = idle
			if *answer(s) == 0 {
				s.Key = 1
				s.Phase[c] = working
			}
		})
		m.Step(name, "releases", phaseIs(c, working), func(s *twoStep) {
			s.Key = 0
			s.Phase[c] = idle
		})
	}
	m.Invariant("mutual-exclusion", func(s twoStep) bool { return s.Phase != [2]uint8{working, working} })
	return m
}

func unfencedLease(local place) *gomodel.Model[twoStep] {
	const idle, working = 0, 1
	m := gomodel.New("lease", twoStep{})
	for c, name := range []string{"A", "B"} {
		token := local(c)
		canAcquire := func(s twoStep) bool { return s.Phase[c] == idle && s.Key == 0 && s.Grants < 3 }
		m.Step(name, "sets its variable", canAcquire, func(s *twoStep) {
			s.Grants++
			s.Key = 1
			s.Phase[c] = working
			*token(s) = s.Grants
		})
		m.Step(name, "uses its variable", phaseIs(c, working), func(s *twoStep) {
			s.Stale = *token(s) < s.Written
			s.Written = *token(s)
			s.Phase[c] = idle
		})
	}
	m.Step(gomodel.Service, "the lease expires", always, func(s *twoStep) { s.Key = 0 })
	m.Invariant("no-stale-write", func(s twoStep) bool { return !s.Stale })
	return m
}

func TestVariableInAClosureIsAnError(t *testing.T) {
	for _, lock := range []func(place) *gomodel.Model[twoStep]{getThenSet, unfencedLease} {
		locktest.UnsafeModel(t, lock(inState))
		wantError(t, errorOf(t, lock(inClosure), workers(1)), `^mistakes_test.go:\d+: "uses its variable": .*not in a closure`)
	}
}

// No order of the states reveals this variable, because each state sets it before it is read.
func TestVariableSharedByTwoEnabledStepsIsAnError(t *testing.T) {
	m := counter()
	read := 0
	m.Step("B", "B reads", always, func(s *count) { read = s.N })
	m.Step("B", "B writes", always, func(s *count) { s.N = read })
	wantError(t, errorOf(t, m, workers(1)), `"B writes": different results`)
}

func errorOfSize[Log any](t *testing.T, options ...verify.Option) error {
	type state struct {
		N   int64
		Log Log
	}
	m := gomodel.New("large", state{})
	m.Fault("crash", "A", "A crashes", always, func(s *state) { s.N = 1 })
	m.Invariant("true", always)
	return errorOf(t, m, options...)
}

func TestLargeStateIsRefused(t *testing.T) {
	noError(t, errorOfSize[[1016]byte](t))

	err := errorOfSize[[1016]byte](t, verify.Faults("crash=1"))
	wantError(t, err, "with these budgets, the state takes 1,024 bytes, and the limit is 1,016")
	if _, ok := errors.AsType[*request.RequestError](err); !ok {
		t.Errorf("got a %T", err)
	}

	allocations := testing.AllocsPerRun(1, func() { err = errorOfSize[[1 << 20]byte](t) })
	wantError(t, err, "takes 1,048,584 bytes")
	if allocations > 10_000 {
		t.Errorf("%v allocations before the refusal", allocations)
	}
}

// notesOnTokens stops the search of a lock whose tokens end at a bound, or have none if that is 0.
func notesOnTokens[N uint8 | int](t *testing.T, bound N) string {
	type state struct {
		Owner, Issued N
		Flags         [16]bool
		Dead          bool
	}
	m := gomodel.New("tokens", state{})
	canAcquire := func(s state) bool { return !s.Dead && s.Owner == 0 && (bound == 0 || s.Issued < bound) }
	m.Step("A", "A acquires", canAcquire, func(s *state) {
		s.Issued++
		s.Owner = s.Issued
	})
	m.Step("A", "A releases", always, func(s *state) { s.Owner = 0 })
	m.Fault("crash", "A", "A dies", always, func(s *state) { s.Dead = true })
	for i := range 16 {
		m.Step("A", fmt.Sprint("A flips ", i), func(s state) bool { return !s.Dead }, func(s *state) { s.Flags[i] = !s.Flags[i] })
	}
	m.Invariant("true", always)

	r := check(t, m, verify.MaxStates(100))
	if r.Result.Verdict != checker.Incomplete {
		t.Errorf("the verdict is %s", r.Result.Verdict)
	}
	wantText(t, r, out.TextOptions{}, r.Notes...)
	return strings.Join(r.Notes, " ")
}

func TestGrowingFieldIsNamed(t *testing.T) {
	for _, notes := range []string{notesOnTokens[int](t, 0), notesOnTokens[uint8](t, 0)} {
		if !strings.HasPrefix(notes, "The field Issued keeps growing") {
			t.Errorf("without a bound, the notes are %q", notes)
		}
	}
	if notes := notesOnTokens[uint8](t, 200) + notesOnTokens(t, 260); notes != "" {
		t.Errorf("with a bound, the notes are %q", notes)
	}
}

func TestBitMaskIsNotGrowing(t *testing.T) {
	type state struct {
		Byte uint8
		Word uint32
	}
	m := gomodel.New("masks", state{})
	for i := range 20 {
		m.Step("A", fmt.Sprint("A flips bit ", i, " of the byte"), always, func(s *state) { s.Byte ^= 1 << (i % 8) })
		m.Step("A", fmt.Sprint("A flips bit ", i, " of the word"), always, func(s *state) { s.Word ^= 1 << i })
	}
	m.Step("A", "A clears the byte", always, func(s *state) { s.Byte = 0 })
	m.Invariant("true", always)

	r := check(t, m, verify.MaxStates(100))
	if r.Result.Verdict != checker.Incomplete || r.Notes != nil {
		t.Errorf("the verdict is %s, with the notes %q", r.Result.Verdict, r.Notes)
	}
}

func TestRecordOfChoicesIsNotGrowing(t *testing.T) {
	type state struct{ Choices int }
	m := gomodel.New("choices", state{1})
	for bit := range 2 {
		m.Step("A", fmt.Sprint("A chooses ", bit), func(s state) bool { return s.Choices < 1<<20 }, func(s *state) {
			s.Choices = 2*s.Choices + bit
		})
	}
	m.Invariant("true", always)

	r := check(t, m, verify.MaxStates(100))
	if r.Result.Verdict != checker.Incomplete || r.Notes != nil {
		t.Errorf("the verdict is %s, with the notes %q", r.Result.Verdict, r.Notes)
	}
}

func TestMistakesInSays(t *testing.T) {
	sentence := func(before, _ count) string { return fmt.Sprint(1 / before.N) }

	first := gomodel.New("m", count{})
	first.Says(sentence)
	wantError(t, errorOf(t, first), `^mistakes_test.go:\d+: "Says": call it once, after`)

	m := counter()
	m.Says(sentence)
	noError(t, errorOf(t, m)) // a SAFE has no trace
	m.Invariant("zero", at(0))
	wantError(t, errorOf(t, m), `"Says": panic: .*divide by zero, in state {N:0}`)
	m.Says(sentence)
	wantError(t, errorOf(t, m), "call it once")
}

func TestFlagThatAClosureSetsForGoodIsAnError(t *testing.T) {
	for _, reader := range []string{"an earlier guard", "a later effect"} {
		renewing := false
		m := counter()
		if reader == "an earlier guard" {
			m.Fault("pause", "A", "A's lease expires", func(count) bool { return !renewing }, set(101))
		}
		m.Step("A", "A starts its watchdog", always, func(*count) { renewing = true })
		if reader == "a later effect" {
			m.Fault("pause", "A", "A is slow", always, func(s *count) {
				if !renewing {
					s.N = 101
				}
			})
		}

		_, err := verify.CheckModel(t.Context(), m)
		if err == nil || !strings.Contains(err.Error(), "not in a closure") {
			t.Errorf("if %s reads the flag, the error is %v", reader, err)
		}
	}
}
