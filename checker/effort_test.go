//go:build !exhaustive

package checker

import "lockcheck/model/effort"

// Effort picks the size of a sweep: every day and for -short, for -tags ci, or for -tags exhaustive.
func Effort(everyday, ci, _ int) int { return effort.Pick(everyday, ci) }
