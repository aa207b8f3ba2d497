//go:build !exhaustive

package checker

import "testing"

// Effort picks the size of a sweep: for -short, by default, or for -tags exhaustive.
func Effort(short, normal, _ int) int {
	if testing.Short() {
		return short
	}
	return normal
}
