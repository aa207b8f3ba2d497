package gomodels

import (
	"testing"

	"lockcheck/checker/locktest"
	"lockcheck/checker/verify"
)

// With a timeout, a client may have acquired the lock again when its write arrives.
func TestDelayedWriteKeepsItsAcquisition(t *testing.T) {
	for _, fenced := range []bool{false, true} {
		m := ttl("impatient", fenced)
		m.Step("A", "A stops waiting",
			func(s ttlState) bool { return s.Client[0].Phase == writing },
			func(s *ttlState) { s.Client[0].Phase = releasing })
		setGuard(m, 1, "{c} acquires the lock", func(ttlState) bool { return false })

		expect := locktest.UnsafeModel[ttlState]
		if fenced {
			expect = locktest.SafeModel
		}
		expect(t, m, verify.Faults("delay"), verify.Properties("no-stale-write"))
	}
}

func TestFreeLockThatNobodyCanAcquireIsStuck(t *testing.T) {
	key := TTL()
	for c := range key.Definition().Clients {
		setGuard(key, c, "{c} acquires the lock", func(s ttlState) bool { return s.Attempts == 0 })
	}
	locktest.UnsafeModel(t, key, verify.Faults("none"), verify.Properties("recoverable"))

	queue := ZooKeeperQueue()
	for c := range queue.Definition().Clients {
		setGuard(queue, c, "{c} creates its znode", func(s queueState) bool { return s.Sequence == 0 })
	}
	locktest.UnsafeModel(t, queue, verify.Faults("none"), verify.Properties("recoverable"))
}
