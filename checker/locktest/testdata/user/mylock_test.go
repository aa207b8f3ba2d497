package user

import (
	"testing"

	"lockcheck/checker/locktest"
	"lockcheck/checker/verify"
)

func TestMyLock(t *testing.T) {
	locktest.Safe(t, "mylock.murphi", verify.Faults("pause,crash"))
}

func TestLibrary(t *testing.T) {
	locktest.Safe(t, "ttl-fencing")
	locktest.Unsafe(t, "ttl")
}

// TestBroken is meant to fail.
func TestBroken(t *testing.T) {
	locktest.Safe(t, "mylock.murphi", verify.Param("checked", false))
}
