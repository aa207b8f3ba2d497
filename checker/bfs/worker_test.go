package bfs

import (
	"errors"
	"sync/atomic"
	"testing"
	"testing/fstest"

	"lockcheck/checker/bfs/property"
	"lockcheck/model/murphi"
	"lockcheck/model/vm"
)

// newPool returns three workers for a model with one more rule, and its start state.
func newPool(t *testing.T, rule string, stuttering bool) (*Pool, []uint64) {
	t.Helper()
	text := "var n, unset: 0..1;\nstartstate begin n := 0; end;\nrule n = 1 ==> unset := 0; end;\n" + rule
	options := vm.Options{Faults: murphi.FaultSet{Mode: murphi.FaultsAll}}
	p, diags := vm.Load(fstest.MapFS{"m": {Data: []byte(text)}}, "m", options)
	if diags.HasErrors() {
		t.Fatal(diags)
	}

	pool := NewPool(p, property.NewTable(p, p.Tree, true), 3, stuttering)
	start := pool.NewSuccessors()
	p.NewMachine().Starts(&start)
	return pool, start.States
}

func TestInspect(t *testing.T) {
	for _, c := range []struct {
		rule, violates        string
		stuttering, stepFails bool
	}{
		{rule: "", violates: "no-deadlock"},
		{rule: "rule begin n := 1; end;", stuttering: true},
		{rule: "--! fault crash\nrule \"Crash\" begin n := 1; end;", violates: "no-deadlock"},
		{rule: "rule begin n := 0; end;"},
		{rule: "rule begin n := 0; end;", stuttering: true, violates: "no-deadlock"},
		{rule: "rule begin n := unset + 1; end;", stepFails: true},
		{rule: "rule unset = 1 ==> n := 1; end;", violates: "no-run-time-error"},
	} {
		pool, start := newPool(t, c.rule, c.stuttering)
		found := property.NewFindings(pool.Table)
		stepFails := pool.Workers[0].Inspect(start, 0, &found)
		if got := pool.Table.FirstViolated(&found); got != c.violates || stepFails != c.stepFails {
			t.Errorf("%+v: violates %q, and a step fails: %t", c, got, stepFails)
		}
	}
}

func TestEachTaskRunsOnce(t *testing.T) {
	pool, _ := newPool(t, "", false)
	for _, n := range []int{0, 1, 2, 100} {
		runs := make([]atomic.Int32, n)
		count := func(_ *Worker, task int) error {
			runs[task].Add(1)
			return nil
		}
		stopped := func() bool { return true }
		if err := errors.Join(pool.Run(n, nil, count), pool.RunAdjacent(n, nil, count), pool.RunAdjacent(n, stopped, count)); err != nil {
			t.Fatal(err)
		}
		for task := range runs {
			if got := runs[task].Load(); got != 2 {
				t.Errorf("task %d of %d ran %d times in two runs", task, n, got)
			}
		}
	}
}

func TestErrorOrPanicOfATaskIsReturned(t *testing.T) {
	pool, start := newPool(t, `rule "Step" begin n := 1; end;`, false)
	failure := errors.New("disk full")
	if err := pool.RunAdjacent(9, nil, func(*Worker, int) error { return failure }); !errors.Is(err, failure) {
		t.Errorf("got %v", err)
	}

	err := pool.Run(9, nil, func(w *Worker, _ int) error {
		w.Successors(start)
		panic("bug")
	})
	if p, isPanic := errors.AsType[*Panic](err); !isPanic || p.Reason != "bug" || p.Rule != "Step" {
		t.Errorf("got %#v", err)
	}
}
