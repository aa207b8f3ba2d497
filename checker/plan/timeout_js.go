package plan

import (
	"context"
	"time"
)

// WithTimeout is like [context.WithTimeout], but zero means no timeout. Under
// WebAssembly no timer fires while a search runs, so the context reads the clock
// when it is polled. Its Done channel does not close at the deadline.
func WithTimeout(ctx context.Context, d time.Duration) (context.Context, func()) {
	if d <= 0 {
		return ctx, func() {}
	}
	return &until{ctx, time.Now().Add(d)}, func() {}
}

// until is a context that expires at a deadline.
type until struct {
	context.Context
	end time.Time
}

// Deadline implements [context.Context].
func (u *until) Deadline() (time.Time, bool) { return u.end, true }

// Err implements [context.Context].
func (u *until) Err() error {
	if err := u.Context.Err(); err != nil || time.Now().Before(u.end) {
		return err
	}
	return context.DeadlineExceeded
}
