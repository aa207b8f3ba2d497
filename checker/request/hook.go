package request

import "context"

type hookKey struct{}

// WithSearchHook returns a context under which each search first passes its own context through
// hook. A test can thus end any one search early, without a clock.
func WithSearchHook(ctx context.Context, hook func(context.Context) context.Context) context.Context {
	return context.WithValue(ctx, hookKey{}, hook)
}

// BeginSearch returns the context for one search.
func BeginSearch(ctx context.Context) context.Context {
	if hook, ok := ctx.Value(hookKey{}).(func(context.Context) context.Context); ok {
		return hook(ctx)
	}
	return ctx
}
