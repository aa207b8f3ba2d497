package bfs

import (
	"fmt"
	"runtime/debug"
	"slices"
	"sync"
	"sync/atomic"

	"lockcheck/checker/bfs/property"
	"lockcheck/model"
)

// Pool is a fixed set of workers for one system.
type Pool struct {
	System  model.System
	Table   *property.Table
	Rules   []model.RuleInfo
	Words   int // per state
	Workers []*Worker

	stuttering bool
}

// NewPool returns a pool of n workers. With stuttering, a state whose steps all
// leave it unchanged counts as a deadlock.
func NewPool(sys model.System, table *property.Table, n int, stuttering bool) *Pool {
	p := &Pool{System: sys, Table: table, Rules: sys.Rules(), Words: sys.Words(), stuttering: stuttering}
	for id := range n {
		p.Workers = append(p.Workers, &Worker{
			ID: id, Machine: sys.NewMachine(), Scratch: p.NewSuccessors(),
			pool: p, rules: p.Rules, index: ruleIndex{sys: sys},
		})
	}
	return p
}

// NewSuccessors returns an empty successor buffer with coverage counters.
func (p *Pool) NewSuccessors() model.Successors {
	const padding = 64 // against false sharing between workers
	rules, covers := len(p.Rules), p.System.CoverStmts()
	return model.Successors{
		Enabled:    make([]uint64, rules, rules+padding),
		Taken:      make([]uint64, rules, rules+padding),
		CoverStmts: make([]bool, covers, covers+padding),
	}
}

// Run calls f for every task below n. It stops early if a task fails or the
// optional stop returns true. A panic is returned as a [*Panic].
func (p *Pool) Run(n int, stop func() bool, f func(w *Worker, task int) error) error {
	var next atomic.Int64
	var failure atomic.Pointer[error]
	run := func(w *Worker) {
		defer func() {
			if v := recover(); v != nil {
				err := error(w.panicked(v))
				if invalid, ok := v.(*property.CountError); ok {
					err = invalid
				}
				failure.CompareAndSwap(nil, &err)
			}
		}()
		for failure.Load() == nil && (stop == nil || !stop()) {
			task := int(next.Add(1)) - 1
			if task >= n {
				return
			}
			if err := f(w, task); err != nil {
				failure.CompareAndSwap(nil, &err)
			}
		}
	}
	var wg sync.WaitGroup
	for _, w := range p.Workers[1:min(len(p.Workers), max(n, 1))] {
		wg.Go(func() { run(w) })
	}
	run(p.Workers[0])
	wg.Wait()
	if e := failure.Load(); e != nil {
		return *e
	}
	return nil
}

// RunAdjacent is Run for tasks of similar cost that benefit from running on the
// same worker as their neighbours. Workers claim ever shorter spans of tasks.
func (p *Pool) RunAdjacent(n int, stop func() bool, f func(w *Worker, task int) error) error {
	starts := []int{0}
	for at := 0; at < n; starts = append(starts, at) {
		at += max(1, (n-at)/(2*len(p.Workers)))
	}
	return p.Run(len(starts)-1, stop, func(w *Worker, span int) error {
		for task := starts[span]; task < starts[span+1] && (stop == nil || !stop()); task++ {
			if err := f(w, task); err != nil {
				return err
			}
		}
		return nil
	})
}

// Panic is a recovered panic of a worker.
type Panic struct {
	Reason string
	State  []uint64 // being processed
	Rule   string   // of the last successor generated from State, or ""
	Stack  []byte
}

func (p *Panic) Error() string { return p.Reason }

func (w *Worker) panicked(v any) *Panic {
	p := &Panic{Reason: fmt.Sprint(v), State: slices.Clone(w.state), Stack: debug.Stack()}
	if w.out != nil && len(w.out.Instances) > w.before {
		p.Rule = w.rules[w.index.of(w.out.Instances[len(w.out.Instances)-1])].Name
	}
	return p
}
