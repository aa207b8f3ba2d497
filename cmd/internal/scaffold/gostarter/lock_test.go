package gostarter

import (
	"testing"

	"lockcheck/checker/locktest"
	"lockcheck/checker/verify"
)

// To see the race, change true to false. "go test -artifacts" keeps its picture.
func TestLockModelIsSafe(t *testing.T) {
	locktest.SafeModel(t, lockModel(true))
}

// A SAFE means little unless the model can show the bug that you fear.
func TestLockModelNeedsFencing(t *testing.T) {
	locktest.UnsafeModel(t, lockModel(false), verify.Faults("pause"), verify.Properties("no-stale-write"))
}
