package conformance

import (
	"cmp"
	"context"
	"crypto/rand"
	"strings"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"

	"lockcheck/checker/locksim"
	"lockcheck/checker/locksim/adapters/redisgate"
)

const recipeLease = 10 * time.Second

type operation func(ctx context.Context, db *redis.Client, id string) error

// recipe is a hand-written Redis lock.
type recipe struct{ acquire, renew, release operation }

func (r recipe) setup(w *locksim.World) func(*locksim.Client) locksim.Lock {
	server := redisgate.New(w, "redis", "job")
	return func(c *locksim.Client) locksim.Lock {
		db, id := connect(w, server, c), rand.Text()
		timed := func(op operation) func(context.Context) (time.Time, error) {
			return func(ctx context.Context) (time.Time, error) { return time.Now().Add(recipeLease), op(ctx, db, id) }
		}
		return locksim.Lock{Acquire: timed(r.acquire), Renew: timed(r.renew),
			Release: func(ctx context.Context) error { return r.release(ctx, db, id) }}
	}
}

// watchdog renews in the background every third of the lease, and reports a loss
// when a renewal fails or the validity ends.
func (r recipe) watchdog(w *locksim.World) func(*locksim.Client) locksim.Lock {
	newLock := r.setup(w)
	return func(c *locksim.Client) locksim.Lock {
		l := newLock(c)
		held, stop := context.WithCancel(context.Background())
		w.Cleanup(stop)
		renew := func(until time.Time, err error) {
			defer stop()
			for err == nil {
				expiry := time.AfterFunc(time.Until(until), stop)
				time.Sleep(recipeLease / 3)
				until, err = l.Renew(held)
				expiry.Stop()
			}
		}
		return locksim.Lock{
			Acquire: func(ctx context.Context) (time.Time, error) {
				until, err := l.Acquire(ctx)
				if err == nil && time.Now().After(until) {
					err = context.DeadlineExceeded
				}
				if err == nil {
					go renew(until, nil)
				}
				return time.Time{}, err
			},
			Lost:    held.Done,
			Release: func(ctx context.Context) error { stop(); return l.Release(ctx) },
		}
	}
}

func script(source string) operation {
	return func(ctx context.Context, db *redis.Client, id string) error {
		return redis.NewScript(source).Run(ctx, db, []string{"job"}, id, recipeLease.Milliseconds()).Err()
	}
}

var (
	checkedRenew   = script(`return redis.call("GET", KEYS[1]) == ARGV[1] and redis.call("PEXPIRE", KEYS[1], ARGV[2])`)
	checkedRelease = script(`return redis.call("GET", KEYS[1]) == ARGV[1] and redis.call("DEL", KEYS[1])`)
	hashAcquire    = script(`return redis.call("EXISTS", KEYS[1]) == 0 and redis.call("HSET", KEYS[1], ARGV[1], 1) and redis.call("PEXPIRE", KEYS[1], ARGV[2])`)
	hashRelease    = script(`return redis.call("HDEL", KEYS[1], ARGV[1])`)
)

func setNX(ctx context.Context, db *redis.Client, id string) error {
	return db.SetArgs(ctx, "job", id, redis.SetArgs{Mode: "NX", TTL: recipeLease}).Err()
}

func setNXThenExpire(ctx context.Context, db *redis.Client, id string) error {
	if ok, err := db.SetNX(ctx, "job", id, 0).Result(); !ok {
		return cmp.Or[error](err, redis.Nil)
	}
	return expire(ctx, db, id)
}

func expire(ctx context.Context, db *redis.Client, _ string) error {
	if ok, err := db.Expire(ctx, "job", recipeLease).Result(); !ok {
		return cmp.Or[error](err, redis.Nil)
	}
	return nil
}

func getThenDel(ctx context.Context, db *redis.Client, id string) error {
	if owner, err := db.Get(ctx, "job").Result(); owner != id {
		return err
	}
	return db.Del(ctx, "job").Err()
}

// transaction is getThenDel with DEL in a transaction that watches these keys.
func transaction(watched ...string) operation {
	return func(ctx context.Context, db *redis.Client, id string) error {
		return db.Watch(ctx, func(tx *redis.Tx) error {
			if owner, err := tx.Get(ctx, "job").Result(); owner != id {
				return err
			}
			_, err := tx.TxPipelined(ctx, func(p redis.Pipeliner) error { return p.Del(ctx, "job").Err() })
			return err
		}, watched...)
	}
}

func TestRecipes(t *testing.T) {
	type properties = []locksim.Property
	for name, c := range map[string]struct {
		recipe
		violated properties
		text     string
	}{
		"correct":            {recipe{setNX, checkedRenew, checkedRelease}, nil, "SET job <A> ex 10 NX -> OK"},
		"GET then DEL":       {recipe{setNX, checkedRenew, getThenDel}, properties{locksim.NoWrongRelease}, "GET job -> <A>"},
		"SETNX then EXPIRE":  {recipe{setNXThenExpire, checkedRenew, checkedRelease}, properties{locksim.Recoverable, locksim.NoWrongRelease}, "stuck"},
		"unchecked renewal":  {recipe{setNX, expire, checkedRelease}, properties{locksim.MutualExclusion, locksim.NoWrongRelease}, "renews B's"},
		"the same on a hash": {recipe{hashAcquire, expire, hashRelease}, properties{locksim.MutualExclusion, locksim.NoWrongRelease}, "(ran EXISTS, HSET, PEXPIRE)"},
		"WATCH":              {recipe{setNX, checkedRenew, transaction("job")}, nil, ""},
		"MULTI alone":        {recipe{setNX, checkedRenew, transaction()}, properties{locksim.NoWrongRelease}, "MULTI; DEL job; EXEC"},
	} {
		t.Run(name, func(t *testing.T) {
			r := expect(t, locksim.Options{Lease: recipeLease}, c.setup, append(c.violated, locksim.NoStaleWrite)...)
			if !strings.Contains(strings.Join(strings.Fields(r.String()), " "), c.text) {
				t.Errorf("the report lacks %q", c.text)
			}
		})
	}
}

func TestCorrectRecipeWithTwoFaults(t *testing.T) {
	expect(t, locksim.Options{Lease: recipeLease, Faults: 2}, recipe{setNX, checkedRenew, checkedRelease}.setup, locksim.NoStaleWrite)
}

func TestCorrectWatchdog(t *testing.T) {
	expect(t, locksim.Options{Lease: recipeLease}, recipe{setNX, checkedRenew, checkedRelease}.watchdog, locksim.NoStaleWrite)
}

// The validity counts from the response, less a margin that is just too small for
// the client's timeout. Only the connection's deadline reveals that timeout.
func TestReadTimeoutHidesNoBug(t *testing.T) {
	r := expect(t, locksim.Options{Lease: recipeLease}, func(w *locksim.World) func(*locksim.Client) locksim.Lock {
		server := redisgate.New(w, "redis", "job")
		return func(c *locksim.Client) locksim.Lock {
			db := redis.NewClient(&redis.Options{Addr: "127.0.0.1:0", Dialer: server.Dialer(c), ReadTimeout: 2 * time.Second})
			w.Cleanup(func() { _ = db.Close() })
			return locksim.Lock{
				Acquire: func(ctx context.Context) (time.Time, error) {
					err := setNX(ctx, db, c.Name)
					return time.Now().Add(recipeLease - 1990*time.Millisecond), err
				},
				Release: func(ctx context.Context) error { return checkedRelease(ctx, db, c.Name) },
			}
		}
	}, locksim.MutualExclusion, locksim.NoStaleWrite)
	if replay := r.Violations[locksim.MutualExclusion].Replay; !strings.Contains(replay, ":delay-response:1.999s") {
		t.Errorf("the schedule is %s, want a response just before the timeout", replay)
	}
}

func TestUnsupportedCommand(t *testing.T) {
	blocking := func(ctx context.Context, db *redis.Client, _ string) error { return db.BLPop(ctx, 0, "job").Err() }
	r := locksim.Explore(t, locksim.Options{Lease: recipeLease}, recipe{blocking, checkedRenew, checkedRelease}.setup)
	if !strings.Contains(r.Incomplete, "does not support BLPOP") {
		t.Error(r)
	}
}
