package main

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"os"
	"sync"
	"sync/atomic"
	"time"

	"github.com/jackc/pgx/v5/pgxpool"
)

// call has the arguments for a recipe.
type call struct {
	db    *pgxpool.Pool // connects on first use
	id    int64
	lease time.Duration
	job   func(balance int64) (int64, error)
}

var errThrown = errors.New("insufficient funds")

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

// serve runs jobs as recipeWorker in recipe_trials_ci_test.go describes.
func serve(errRejected error, update func(context.Context, call) error) {
	shared := must(pgxpool.New(context.Background(), "pool_max_conns=2"))
	var cancelCall atomic.Pointer[context.CancelFunc]
	go func() {
		for requests := bufio.NewScanner(os.NewFile(3, "cancellations")); requests.Scan(); {
			(*cancelCall.Load())()
			fmt.Println("cancelled")
		}
	}()
	for lines := bufio.NewScanner(os.Stdin); lines.Scan(); {
		var amount int64
		var caller string
		c := call{db: shared}
		must(fmt.Sscan(lines.Text(), &c.id, &amount, &c.lease, &caller))
		c.lease *= time.Millisecond
		ctx, cancel := context.WithCancel(context.Background())
		cancelCall.Store(&cancel)
		c.job = func(balance int64) (int64, error) {
			switch caller {
			case "throws":
				return 0, errThrown
			case "cancelled":
				cancel()
			case "fresh", "hasty", "pooled":
				fmt.Println("read")
				lines.Scan()
			}
			return balance + amount, nil
		}
		MaxWait = 45 * time.Second
		errs := make([]error, 4)
		switch caller {
		case "threads":
			var threads sync.WaitGroup
			for i := range errs {
				threads.Go(func() { errs[i] = errors.Join(update(ctx, c), update(ctx, c)) })
			}
			threads.Wait()
		case "hasty":
			MaxWait = 200 * time.Millisecond
			fallthrough
		case "fresh":
			c.db = must(pgxpool.New(ctx, ""))
			errs[0] = update(ctx, c)
			c.db.Close()
		case "ended":
			cancel()
			errs[0] = update(ctx, c)
		case "impatient":
			MaxWait = 200 * time.Millisecond
			fallthrough
		default:
			errs[0] = update(ctx, c)
		}
		cancel()
		fmt.Println(outcome(errors.Join(errs...), errRejected))
	}
}

func outcome(err, errRejected error) string {
	for kind, name := range map[error]string{nil: "acknowledged", errRejected: "rejected", ErrNotAcquired: "busy", ErrNoAccount: "missing", errThrown: "thrown"} {
		if errors.Is(err, kind) {
			return name
		}
	}
	return fmt.Sprintf("unknown: %q", err)
}
