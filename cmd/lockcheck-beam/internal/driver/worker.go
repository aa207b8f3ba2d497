package driver

import (
	"context"
	"fmt"
	"sync"
	"time"

	"github.com/apache/beam/sdks/v2/go/pkg/beam"
	"github.com/apache/beam/sdks/v2/go/pkg/beam/register"

	"lockcheck/checker/storage"
	"lockcheck/cmd/lockcheck-beam/internal/rundir"
)

func init() {
	register.DoFn2x0[[]byte, func(int, bool)](&startFn{})
	register.DoFn4x1[context.Context, int, func(*bool) bool, func(int, bool), error](&levelFn{})
	register.DoFn4x1[context.Context, int, func(*bool) bool, func(int, bool), error](&checkFn{})
	register.Function2x0(discard)
	register.Emitter2[int, bool]()
	register.Iter1[bool]()
}

// chain runs stages one after another, the first on the keys below n. Grouping
// by key spreads a stage over the workers, and makes it wait for the one before.
func chain(s beam.Scope, n int, stages ...any) {
	keys := beam.ParDo(s, &startFn{n}, beam.Impulse(s))
	for _, fn := range stages {
		keys = beam.ParDo(s, fn, beam.GroupByKey(s, keys))
	}
	// Prism spins on a core while a stage without a consumer runs.
	beam.ParDo0(s, discard, beam.GroupByKey(s, keys))
}

type startFn struct{ N int }

func (f *startFn) ProcessElement(_ []byte, emit func(int, bool)) {
	for key := range f.N {
		emit(key, true)
	}
}

func discard(int, func(*bool) bool) {}

// work runs a task on a worker. If the claim is revoked, it skips or interrupts
// the task and returns nil, so that the job drains.
func work(ctx context.Context, c rundir.Claim, task func(context.Context, *rundir.Dir) error) error {
	if build := storage.BuildID(); build != c.Build {
		return encodeFailure(fmt.Errorf("a worker runs build %s and the driver build %s; install the same lockcheck-beam everywhere", build, c.Build))
	}
	dir, err := rundir.Open(ctx, c.Path)
	if err != nil {
		return encodeFailure(err)
	}
	defer dir.Close()
	dir.Bind(c)
	if ok, err := dir.Holds(c); err != nil {
		return encodeFailure(fmt.Errorf("a worker cannot read --run-dir, which all machines must share: %w", err))
	} else if !ok {
		return nil
	}
	claimed, cancel := context.WithCancel(ctx)
	var watcher sync.WaitGroup
	defer watcher.Wait()
	defer cancel()
	watcher.Go(func() {
		awaitRevocation(claimed, dir, c)
		cancel()
	})
	if err := task(claimed, dir); err != nil && claimed.Err() == nil {
		return encodeFailure(err)
	}
	return ctx.Err()
}

func awaitRevocation(ctx context.Context, dir *rundir.Dir, c rundir.Claim) {
	for {
		select {
		case <-ctx.Done():
			return
		case <-time.After(2 * time.Second):
			if ok, err := dir.Holds(c); err == nil && !ok {
				return
			}
		}
	}
}
