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
	workers := cmp.Or(int(c.Request.Workers), runtime.GOMAXPROCS(0))
	if c.Request.Memory > 0 {
		workers = 1
	}

	results := make([]R, len(items))
	var taken atomic.Int64
	var panicked atomic.Pointer[any]
	work := func() {
		defer func() {
			if cause := recover(); cause != nil {
				panicked.Store(&cause)
			}
		}()
		for {
			i := int(taken.Add(1)) - 1
			if i >= len(items) {
				return
			}
			results[i] = f(items[i])
		}
	}

	var others sync.WaitGroup
	for range min(workers, len(items)) - 1 {
		others.Go(work)
	}
	work()
	others.Wait()

	// The front ends recover from a panic only on the caller's goroutine.
	if cause := panicked.Load(); cause != nil {
		panic(*cause)
	}
	return results
}

// Together runs independent analyses as [Map] does.
func Together(c *Config, tasks ...func()) {
	Map(c, tasks, func(task func()) any {
		task()
		return nil
	})
}
