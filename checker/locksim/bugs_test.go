package locksim_test

import (
	"context"
	"errors"
	"time"

	"lockcheck/checker/locksim"
)

// style is a way to write a lock. Bugs are planted in each.
type style struct {
	background bool          // it renews in the background and reports a loss
	timeout    time.Duration // of each request; 0 for none
}

var styles = map[string]style{
	"explicit":           {},
	"explicit+timeout":   {timeout: 3 * time.Second},
	"background":         {background: true},
	"background+timeout": {background: true, timeout: 3 * time.Second},
}

// setup plants bugs in a correct lock of this style.
func (s style) setup(bugs ...func(*rowLock)) locksim.Setup {
	return setup(func(l *rowLock) {
		l.timeout = s.timeout
		for _, bug := range bugs {
			bug(l)
		}
		if s.background {
			renewInBackground(l)
		}
	})
}

// renewInBackground hides Renew and the validity behind Lost.
func renewInBackground(l *rowLock) {
	inner := l.Lock
	var held context.Context
	var stop context.CancelFunc
	l.Renew, l.Lost = nil, func() <-chan struct{} { return held.Done() }
	l.Release = func(ctx context.Context) error { stop(); return inner.Release(ctx) }
	l.Acquire = func(ctx context.Context) (time.Time, error) {
		until, err := inner.Acquire(ctx)
		if err != nil {
			return time.Time{}, err
		}
		ctx, cancel := context.WithCancel(ctx)
		held, stop = ctx, cancel
		if !time.Now().Before(until) {
			cancel()
		}
		expiry := time.AfterFunc(time.Until(until), cancel)
		go func() {
			defer cancel()
			for ctx.Err() == nil {
				time.Sleep(lease * 31 / 100)
				if until, err := inner.Renew(ctx); err == nil {
					expiry.Reset(time.Until(until))
				} else if errors.Is(err, errTaken) {
					return
				}
			}
		}()
		return time.Time{}, nil
	}
}

func lateRenewalTimer(l *rowLock) {
	l.Renew = func(ctx context.Context) (time.Time, error) {
		_, err := l.renew(ctx)
		return time.Now().Add(lease), err
	}
}

func shortRenewal(l *rowLock) {
	l.Renew = func(ctx context.Context) (time.Time, error) {
		until := time.Now().Add(lease)
		_, err := l.update(ctx, "UPDATE", l.id, func() { l.row.Expires = time.Now().Add(lease * 9 / 10) })
		return until, err
	}
}

// ignoring takes the matching errors of a call for success.
func ignoring(call func(context.Context) (time.Time, error), match func(error) bool) func(context.Context) (time.Time, error) {
	return func(ctx context.Context) (time.Time, error) {
		until, err := call(ctx)
		if match(err) {
			err = nil
		}
		return until, err
	}
}

func refused(err error) bool      { return errors.Is(err, errTaken) }
func networkError(err error) bool { return err != nil && !refused(err) }

func getThenDelete(l *rowLock) {
	l.Release = func(ctx context.Context) error {
		_, err := l.update(ctx, "GET", l.id, func() {})
		if err == nil {
			_, err = l.update(ctx, "DELETE", anyone, l.free)
		}
		return err
	}
}

func blindCleanup(l *rowLock) {
	l.Acquire = func(ctx context.Context) (time.Time, error) {
		until, err := l.acquire(ctx)
		if networkError(err) {
			_, _ = l.update(ctx, "DELETE", anyone, l.free)
		}
		return until, err
	}
}

func earlyToken(l *rowLock) {
	l.Acquire = func(ctx context.Context) (time.Time, error) {
		token, err := l.update(ctx, "NEXTVAL", anyone, func() { l.row.counter++ })
		if err != nil {
			return time.Time{}, err
		}
		until, err := l.acquire(ctx)
		l.token = token
		return until, err
	}
}

func releaseResetsCounter(l *rowLock) {
	l.Release = func(ctx context.Context) error {
		_, err := l.update(ctx, "DELETE", l.id, func() { l.free(); l.row.counter = 0 })
		return err
	}
}

func idleRelease(l *rowLock) { l.Release = func(context.Context) error { return nil } }

// hangingRelease waits for a confirmation that only a successful DELETE sends.
func hangingRelease(l *rowLock) {
	l.Release = func(ctx context.Context) error {
		confirmed := make(chan error, 1)
		if err := l.release(ctx); !refused(err) {
			confirmed <- err
		}
		return <-confirmed
	}
}

// plantedBugs maps each bug to the property that it must be reported under.
var plantedBugs = map[string]struct {
	plant func(*rowLock)
	want  locksim.Property
}{
	"validity from Acquire's response": {lateTimer, "mutual-exclusion"},
	"validity from Renew's response":   {lateRenewalTimer, "mutual-exclusion"},
	"validity longer than the TTL":     {overlongValidity, "mutual-exclusion"},
	"renewal sets a shorter TTL":       {shortRenewal, "mutual-exclusion"},
	"Renew ignores a refusal":          {func(l *rowLock) { l.Renew = ignoring(l.renew, refused) }, "mutual-exclusion"},
	"Renew ignores a network error":    {func(l *rowLock) { l.Renew = ignoring(l.renew, networkError) }, "mutual-exclusion"},
	"Acquire ignores a network error":  {func(l *rowLock) { l.Acquire = ignoring(l.acquire, networkError) }, "mutual-exclusion"},
	"renewal without an owner check":   {blindRenewal((*rowLock).extend), "no-wrong-release"},
	"release without an owner check":   {blindRelease, "no-wrong-release"},
	"GET then DELETE":                  {getThenDelete, "no-wrong-release"},
	"failed Acquire deletes the row":   {blindCleanup, "no-wrong-release"},
	"clients share an id":              {func(l *rowLock) { l.id = "host" }, "no-wrong-release"},
	"INSERT then EXPIRE":               {separateExpiry, "recoverable"},
	"token taken before the lock":      {earlyToken, "tokens-rise"},
	"release resets the counter":       {releaseResetsCounter, "tokens-rise"},
	"Release does nothing":             {idleRelease, "release-frees"},
	"Release hangs after a loss":       {hangingRelease, "calls-return"},
}
