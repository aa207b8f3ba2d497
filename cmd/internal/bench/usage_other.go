//go:build !unix

package bench

// Usage is unavailable on this system.
func Usage() (cpu float64, peak int64, ok bool) { return 0, 0, false }
