package observe

import (
	"fmt"
	"slices"

	"lockcheck/model/gomodel"
	"lockcheck/model/gomodel/internal/definition"
)

// Judge states the bounds of a model's observer, and adds its properties, the most severe first:
//
//	no-stale-write    an old holder never overwrites a newer holder's data
//	no-lost-update    no job overwrites an update that it did not read; only with Setup.Reads
//	grant-exclusion   no two jobs have a valid lease at once
//	no-wrong-refusal  storage never rejects a job with a valid lease
//	recoverable       every grant can happen, and every job and wait can end
//
// With several resources, it adds no-cross-resource-stale-write, which a check includes only if it
// selects it: an old holder never writes one resource after a newer holder wrote another.
//
// A SAFE also needs a run in which a later holder's write is accepted, and one that writes every
// resource. With Setup.Reads, a write must follow the read of each. The model may add properties of its own.
//
// observer returns a state's observer. Judge panics if that of the start state is not from [New].
func Judge[S any](m *gomodel.Model[S], observer func(S) Observer) {
	start := observer(m.Definition().Starts[0])
	if start.clients == 0 {
		panic("observe: the start state needs an Observer from observe.New")
	}
	clients := fmt.Sprint(start.clients, " clients")
	if start.clients == 1 {
		clients = "1 client"
	}
	m.Assumes(fmt.Sprintf("%s and at most %d acquisitions", clients, start.lastTurn))

	m.Invariant("no-stale-write", func(s S) bool { return !observer(s).stale })
	if start.judgesReads {
		*m.Definition().AfterStep = settleReads[S]()
		m.Invariant("no-lost-update", func(s S) bool { return !observer(s).lostUpdate })
		m.Reachable("a write follows a read", func(s S) bool { return hasJudgedReads(observer(s)) })
	}
	m.Invariant("grant-exclusion", func(s S) bool { return isExclusive(observer(s)) })
	m.Invariant("no-wrong-refusal", func(s S) bool { return !observer(s).lockedOut })
	m.Recoverable("recoverable", func(s S) bool { return isFinished(observer(s)) })
	m.Reachable("a later holder's write is accepted", func(s S) bool { return observer(s).replaced })
	m.Reachable("every resource is written", func(s S) bool { return hasWrittenAll(observer(s)) })

	observed := m.Definition().Observed
	observed.Busy = func(s S) uint8 { return busyClients(observer(s)) }
	observed.Stopped = func(s S) uint8 { return stoppedClients(observer(s)) }
	if start.resources > 1 {
		observed.OnRequest = append(observed.OnRequest, definition.Condition[S]{
			Label:     definition.Label{Name: "no-cross-resource-stale-write"},
			Invariant: true,
			Holds:     func(s S) bool { return !observer(s).crossedResources },
		})
	}
}

// stoppedClients returns a bit for each client that has stopped for good.
func stoppedClients(o Observer) (stopped uint8) {
	for c := range int(o.clients) {
		if o.client[c].stopped {
			stopped |= 1 << c
		}
	}
	return stopped
}

// busyClients returns a bit for each client that waits or is in a job.
func busyClients(o Observer) (busy uint8) {
	for c := range int(o.clients) {
		if o.WaitsOrWorks(c) {
			busy |= 1 << c
		}
	}
	return busy
}

func hasWrittenAll(o Observer) bool { return !slices.Contains(o.lastWriter[:o.resources], 0) }

// hasJudgedReads needs a write to every resource, so that one resource cannot stand in for another.
func hasJudgedReads(o Observer) bool {
	return hasWrittenAll(o) && o.wasRead != 0 && o.wroteAfterRead == o.wasRead
}

func isExclusive(o Observer) bool { return o.count(func(c client) bool { return c.leased }) <= 1 }

// isFinished reports whether no client waits or works, and no further grant can be expected.
// A lock that merely looks free may be one that nobody can acquire.
func isFinished(o Observer) bool {
	running := o.count(func(c client) bool { return !c.stopped })
	return running == 0 || busyClients(o) == 0 && o.turns == o.lastTurn
}
