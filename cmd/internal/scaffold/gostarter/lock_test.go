package gostarter

import (
	"testing"

	"lockcheck/checker/locktest"
	"lockcheck/checker/verify"
)

// To see the race, change true to false. "go test -artifacts" keeps its picture.
func TestLockModelIsSafe(t *testing.T) {
	locktest.SafeModel(t, lockModel(2, true))
	locktest.SafeModel(t, lockModel(3, true)) // some bugs need a holder and two waiters
}

// A SAFE means little unless the model can show the bug that you fear.
func TestLockModelNeedsFencing(t *testing.T) {
	locktest.UnsafeModel(t, lockModel(2, false), verify.Faults("pause"), verify.Properties("no-stale-write"))
}
