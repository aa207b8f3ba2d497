package conformance

import (
	"cmp"
	"context"
	"testing"
	"time"

	"github.com/go-redsync/redsync/v4"
	"github.com/go-redsync/redsync/v4/redis"
	"github.com/go-redsync/redsync/v4/redis/goredis/v9"

	"lockcheck/checker/locksim"
	"lockcheck/checker/locksim/adapters/redisgate"
)

const redsyncLease = 8 * time.Second // the default

func redsyncLock(w *locksim.World) func(*locksim.Client) locksim.Lock {
	return redsyncOn(w, redisgate.New(w, "r1", "job"), redisgate.New(w, "r2", "job"), redisgate.New(w, "r3", "job"))
}

// redsyncOn retries less often than by default, for speed.
func redsyncOn(w *locksim.World, servers ...*redisgate.Server) func(*locksim.Client) locksim.Lock {
	return redsyncWith(w, servers, redsync.WithRetryDelay(redsyncLease/4))
}

// pollingRedsync has one node and the default retry delay of 50 to 250 ms.
func pollingRedsync(w *locksim.World) func(*locksim.Client) locksim.Lock {
	return redsyncWith(w, []*redisgate.Server{redisgate.New(w, "redis", "job")})
}

func redsyncWith(w *locksim.World, servers []*redisgate.Server, options ...redsync.Option) func(*locksim.Client) locksim.Lock {
	return func(c *locksim.Client) locksim.Lock {
		var pools []redis.Pool
		for _, s := range servers {
			pools = append(pools, goredis.NewPool(connect(w, s, c)))
		}
		m := redsync.New(pools...).NewMutex("job", options...)
		return locksim.Lock{
			Acquire: func(ctx context.Context) (time.Time, error) {
				err := m.LockContext(ctx)
				return m.Until(), err
			},
			Renew: func(ctx context.Context) (time.Time, error) {
				if ok, err := m.ExtendContext(ctx); !ok {
					return time.Time{}, cmp.Or(err, redsync.ErrExtendFailed)
				}
				return m.Until(), nil
			},
			Release: func(ctx context.Context) error {
				_, err := m.UnlockContext(ctx)
				return err
			},
		}
	}
}

// All attempts of one Lock call share a value, so the late release of a failed
// attempt deletes the key of the successful one.
func TestRedsyncReusesItsValue(t *testing.T) {
	o := locksim.Options{Lease: redsyncLease, Rounds: 2, Kinds: []locksim.Fault{locksim.Delay}, Durations: []time.Duration{7200 * time.Millisecond}}
	expect(t, o, func(w *locksim.World) func(*locksim.Client) locksim.Lock {
		return redsyncOn(w, redisgate.New(w, "redis", "job"))
	}, locksim.MutualExclusion, locksim.NoStaleWrite)
}

func TestRedsync(t *testing.T) {
	expect(t, locksim.Options{Lease: redsyncLease}, redsyncLock, locksim.NoStaleWrite)
}
