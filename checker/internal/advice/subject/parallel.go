package subject

import (
	"cmp"
	"runtime"
	"sync"
	"sync/atomic"
)

// Map applies f to each item, on as many goroutines as the check has workers. A small search
// keeps only one core busy, so independent ones run side by side. Under a memory limit of the
// user's they run in turn, because each search may use all of it.
func Map[T, R any](c *Config, items []T, f func(T) R) []R {
	workers := cmp.Or(int(c.Asked.Workers), runtime.GOMAXPROCS(0))
	if c.Asked.Memory > 0 {
		workers = 1
	}
	results := make([]R, len(items))
	var next atomic.Int64
	var failure atomic.Pointer[any] // the front ends recover from a panic only on the caller's goroutine
	work := func() {
		defer func() {
			if cause := recover(); cause != nil {
				failure.Store(&cause)
			}
		}()
		for i := next.Add(1) - 1; i < int64(len(items)); i = next.Add(1) - 1 {
			results[i] = f(items[i])
		}
	}
	var others sync.WaitGroup
	for range min(workers, len(items)) - 1 {
		others.Go(work)
	}
	work()
	if others.Wait(); failure.Load() != nil {
		panic(*failure.Load())
	}
	return results
}

// Together runs independent analyses as [Map] does.
func Together(c *Config, tasks ...func()) {
	Map(c, tasks, func(task func()) any { task(); return nil })
}
