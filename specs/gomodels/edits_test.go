package gomodels

import (
	"testing"

	"lockcheck/checker/locktest"
	"lockcheck/checker/verify"
	"lockcheck/model/effort"
	"lockcheck/model/gomodel"
)

// With a timeout, a client may have acquired the lock again when its write arrives.
func TestDelayedWriteKeepsItsAcquisition(t *testing.T) {
	for _, fenced := range []bool{false, true} {
		m := ttl("impatient", 2, fenced)
		m.Step("A", "A stops waiting",
			func(s ttlState) bool { return s.Client[0].Phase == writing && s.Delayed[0] != write{} },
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

// A pause comes between the check and the arrival of the write.
func TestCheckBeforeTheWriteDoesNotHelp(t *testing.T) {
	pause, staleWrite := verify.Faults("pause=1"), verify.Properties("no-stale-write")

	key := TTL()
	for c := range key.Definition().Clients {
		narrowGuard(key, c, writeStep, func(s ttlState) bool { return s.Key == s.Client[c].Value })
	}
	locktest.UnsafeModel(t, key, pause, staleWrite)

	quorum := Redlock()
	for c := range quorum.Definition().Clients {
		narrowGuard(quorum, c, writeStep, func(s redlockState) bool { return s.keysOf(c) >= majority })
	}
	locktest.UnsafeModel(t, quorum, pause, staleWrite)

	znodes := queue(2)
	for c := range znodes.Definition().Clients {
		narrowGuard(znodes, c, writeStep, func(s queueState) bool { return s.Exists[s.Client[c].Znode] })
	}
	locktest.UnsafeModel(t, znodes, pause, staleWrite)
}

func narrowGuard[S any](m *gomodel.Model[S], c int, sentence string, also func(S) bool) {
	guard := m.Definition().Steps[stepIndex(m, c, sentence)].Guard
	setGuard(m, c, sentence, func(s S) bool { return guard(s) && also(s) })
}

func TestCrashStrikesInEveryPhase(t *testing.T) {
	crashesWhileBusy(t, TTL(), func(s ttlState) phase { return s.Client[0].Phase })
	crashesWhileBusy(t, Redlock(), func(s redlockState) phase { return s.Client[0].Phase })
	crashesWhileBusy(t, queue(2), func(s queueState) phase { return s.Client[0].Phase })
}

func crashesWhileBusy[S any](t *testing.T, m *gomodel.Model[S], phaseOfA func(S) phase) {
	t.Helper()
	mayCrash := m.Definition().Steps[stepIndex(m, 0, "{c} crashes")].Guard
	m.Invariant("may-crash", func(s S) bool { return phaseOfA(s) == idle || mayCrash(s) })
	locktest.SafeModel(t, m, verify.Faults("loss=1"), verify.Properties("may-crash"))
}

// ZooKeeperQueue has three clients anyway.
func TestClientsAreOneArgument(t *testing.T) {
	effort.SkipBelow(t, effort.Standard)
	crash := verify.Faults("crash=1")
	locktest.SafeModel(t, ttl("three clients", 3, false), crash)
	locktest.SafeModel(t, redlock(3), verify.Faults("none"))
	locktest.SafeModel(t, queue(2), crash)
}
