package locksim_test

import (
	"context"
	"errors"
	"time"

	"lockcheck/checker/locksim"
)

const lease = 10 * time.Second

var errTaken = errors.New("taken")

// row is a lock server.
type row struct {
	locksim.Record
	node    *locksim.Node
	counter int64
}

func (r *row) holder() string {
	if !r.Expires.IsZero() && !time.Now().Before(r.Expires) {
		return ""
	}
	return r.Value
}

// rowLock is a correct fenced lock. Tests replace its parts to plant bugs.
type rowLock struct {
	locksim.Lock
	world   *locksim.World
	client  *locksim.Client
	row     *row
	token   int64
	id      string
	timeout time.Duration // of a request; 0 for none
}

const anyone = "anyone"

// update applies change if the row has that holder, and returns the counter.
func (l *rowLock) update(ctx context.Context, label, holder string, change func()) (int64, error) {
	if l.timeout > 0 {
		var cancel context.CancelFunc
		ctx, cancel = context.WithTimeout(ctx, l.timeout)
		defer cancel()
	}
	return locksim.Call(ctx, l.client, l.row.node, label, func() (int64, error) {
		if holder != anyone && l.row.holder() != holder {
			return 0, errTaken
		}
		change()
		return l.row.counter, nil
	})
}

func (l *rowLock) grant() {
	l.row.Value = l.id
	l.row.counter++
	l.extend()
}

func (l *rowLock) extend() { l.row.Expires = time.Now().Add(lease) }
func (l *rowLock) free()   { l.row.Record = locksim.Record{} }

func (l *rowLock) acquire(ctx context.Context) (until time.Time, err error) {
	until = time.Now().Add(lease)
	l.token, err = l.update(ctx, "INSERT", "", l.grant)
	return until, err
}

func (l *rowLock) renew(ctx context.Context) (time.Time, error) {
	until := time.Now().Add(lease)
	_, err := l.update(ctx, "UPDATE", l.id, l.extend)
	return until, err
}

func (l *rowLock) release(ctx context.Context) error {
	_, err := l.update(ctx, "DELETE", l.id, l.free)
	return err
}

func setup(edits ...func(*rowLock)) locksim.Setup {
	return func(w *locksim.World) func(*locksim.Client) locksim.Lock {
		r := &row{}
		r.node = w.Node("db", func() locksim.Record { return r.Record })
		return func(c *locksim.Client) locksim.Lock {
			l := &rowLock{world: w, client: c, row: r, id: c.Name}
			l.Lock = locksim.Lock{Acquire: l.acquire, Renew: l.renew, Release: l.release, Token: func() int64 { return l.token }}
			for _, edit := range edits {
				edit(l)
			}
			return l.Lock
		}
	}
}

func unfenced(l *rowLock) { l.Token = nil }

func blindRelease(l *rowLock) {
	l.Release = func(ctx context.Context) error {
		_, err := l.update(ctx, "DELETE", anyone, l.free)
		return err
	}
}

// blindRenewal returns a renewal that applies change without an owner check.
func blindRenewal(change func(*rowLock)) func(*rowLock) {
	return func(l *rowLock) {
		l.Renew = func(ctx context.Context) (time.Time, error) {
			until := time.Now().Add(lease)
			_, err := l.update(ctx, "UPDATE", anyone, func() { change(l) })
			return until, err
		}
	}
}

func lateTimer(l *rowLock) {
	l.Acquire = func(ctx context.Context) (time.Time, error) {
		_, err := l.acquire(ctx)
		return time.Now().Add(lease), err
	}
}

func overlongValidity(l *rowLock) {
	l.Acquire = func(ctx context.Context) (time.Time, error) {
		until, err := l.acquire(ctx)
		return until.Add(time.Millisecond), err
	}
}

func separateExpiry(l *rowLock) {
	l.Acquire = func(ctx context.Context) (_ time.Time, err error) {
		if l.token, err = l.update(ctx, "INSERT", "", func() { l.grant(); l.row.Expires = time.Time{} }); err != nil {
			return time.Time{}, err
		}
		return l.renew(ctx)
	}
}

func separateToken(l *rowLock) {
	l.Token = func() int64 {
		token, _ := l.update(context.Background(), "NEXTVAL", anyone, func() { l.row.counter++ })
		return token
	}
}

// watchdog renews in the background, and reports a loss when a renewal fails.
func watchdog(timeout time.Duration) func(*rowLock) {
	return func(l *rowLock) {
		held, stop := context.WithCancel(context.Background())
		l.world.Cleanup(stop)
		l.Renew, l.Lost = nil, held.Done
		l.Release = func(ctx context.Context) error { stop(); return l.release(ctx) }
		l.Acquire = func(ctx context.Context) (time.Time, error) {
			if _, err := l.acquire(ctx); err != nil {
				return time.Time{}, err
			}
			go func() {
				defer stop()
				for err := error(nil); err == nil; {
					time.Sleep(lease / 3)
					ctx, cancel := context.WithTimeout(held, timeout)
					_, err = l.renew(ctx)
					cancel()
				}
			}()
			return time.Time{}, nil
		}
	}
}

// beforeRelease runs f in Release.
func beforeRelease(f func(*rowLock)) func(*rowLock) {
	return func(l *rowLock) {
		l.Release = func(ctx context.Context) error { f(l); return l.release(ctx) }
	}
}
