package gomodels

import (
	"fmt"
	"strings"

	"lockcheck/model/gomodel"
	"lockcheck/model/gomodel/observe"
)

// This file plants classic mistakes in the examples, by changing the step in which a broken
// client differs. It is in their package because it needs their states.

// A Mistake is a bug that both a Go model and a library protocol can have.
type Mistake[S any] struct {
	Protocol    string
	Params      map[string]string // make the protocol match the correct model
	Flag, Value string            // plant the bug in the protocol

	Correct func() *gomodel.Model[S]
	Plant   func(m *gomodel.Model[S], client int)
}

// Broken returns the model with the mistake in every client.
func (x Mistake[S]) Broken() *gomodel.Model[S] {
	m := x.Correct()
	for c := range m.Definition().Clients {
		x.Plant(m, c)
	}
	return m
}

var TTLMistakes = []Mistake[ttlState]{
	{Protocol: "ttl", Flag: "release", Value: "blind", Correct: ttlWithRetriedRelease, Plant: releaseBlindly},
	{Protocol: "ttl", Flag: "release", Value: "two-step", Correct: ttlWithRetriedRelease, Plant: releaseInTwoSteps},
	{Protocol: "ttl", Flag: "acquire-error", Value: "succeeds", Correct: TTL, Plant: treatErrorAsSuccess},
	{Protocol: "ttl", Flag: "hold", Value: "overruns", Correct: TTL, Plant: overrunLease},
	{Protocol: "ttl-fencing", Flag: "shows", Value: "present-token", Correct: TTLFencing, Plant: sendCurrentToken},
	{Protocol: "ttl-fencing", Flag: "token", Value: "second-command", Correct: TTLFencing, Plant: fetchTokenLater},
}

var threeNodes = map[string]string{"nodes": "3"}

var RedlockMistakes = []Mistake[redlockState]{
	{Protocol: "redlock", Params: threeNodes, Flag: "check", Value: "none", Correct: redlockWithPartitions, Plant: skipValidityCheck},
	{Protocol: "redlock", Params: threeNodes, Flag: "release", Value: "blind", Correct: redlockWithRetry, Plant: releaseNodesBlindly},
	{Protocol: "redlock", Params: threeNodes, Flag: "hold", Value: "overruns", Correct: Redlock, Plant: overrunValidity},
}

var QueueMistakes = []Mistake[queueState]{
	{Protocol: "zkqueue", Params: map[string]string{"clients": "3"}, Flag: "recheck", Value: "no", Correct: ZooKeeperQueue, Plant: skipSecondListing},
}

// stepIndex finds a client's step by its sentence, in which {c} stands for the client.
func stepIndex[S any](m *gomodel.Model[S], c int, sentence string) int {
	sentence = strings.ReplaceAll(sentence, "{c}", clientName(c))
	for i, step := range m.Definition().Steps {
		if step.Name == sentence {
			return i
		}
	}
	panic("the model has no step " + sentence)
}

func setGuard[S any](m *gomodel.Model[S], c int, sentence string, guard func(S) bool) {
	m.Definition().Steps[stepIndex(m, c, sentence)].Guard = guard
}

func setEffect[S any](m *gomodel.Model[S], c int, sentence string, effect func(*S)) {
	m.Definition().Steps[stepIndex(m, c, sentence)].Effect = effect
}

const (
	writeStep   = "{c} starts a write"
	releaseStep = "{c} releases the lock"
)

// ttlWithRetriedRelease adds what tells a correct release from a wrong one: it can be late or
// repeated, and must never delete another client's key.
func ttlWithRetriedRelease() *gomodel.Model[ttlState] {
	m := TTL()

	var releases []int
	for c := range m.Definition().Clients {
		releases = append(releases, stepIndex(m, c, releaseStep))
	}
	// This runs the model's own step, so that it sees a planted mistake.
	deletesKey := func(s ttlState, c int) bool {
		release := m.Definition().Steps[releases[c]]
		if s.Key == 0 || !release.Guard(s) {
			return false
		}
		release.Effect(&s)
		return s.Key == 0
	}

	for c := range releases {
		name := clientName(c)
		aboutToDelete := func(s ttlState) bool { return deletesKey(s, c) }
		overrun := func(s *ttlState) { s.Client[c].Late = true }
		m.Fault("pause", name, name+" pauses before its delete", aboutToDelete, overrun)
		m.Fault("delay", name, name+"'s delete is delayed", aboutToDelete, overrun)
		m.Fault("loss", name, name+" gets no response to its delete, and will retry", aboutToDelete, func(s *ttlState) { s.Key = 0 })
	}

	m.Invariant("no-wrong-release", func(s ttlState) bool {
		for c := range releases {
			if s.Key != s.Client[c].Value && deletesKey(s, c) {
				return false
			}
		}
		return true
	})
	return m
}

func releaseBlindly(m *gomodel.Model[ttlState], c int) {
	setEffect(m, c, releaseStep, func(s *ttlState) {
		s.Key = 0
		s.Client[c] = ttlClient{}
	})
}

// releaseInTwoSteps uses the phase waiting for the time between GET and DEL.
func releaseInTwoSteps(m *gomodel.Model[ttlState], c int) {
	name := clientName(c)
	m.Step(name, name+" reads the key's value",
		func(s ttlState) bool { return s.Client[c].Phase == releasing },
		func(s *ttlState) {
			if s.Key != s.Client[c].Value {
				s.Client[c] = ttlClient{}
				return
			}
			s.Client[c].Phase = waiting
		})

	setGuard(m, c, releaseStep, func(s ttlState) bool { return s.Client[c].Phase == waiting })
	releaseBlindly(m, c)
}

func treatErrorAsSuccess(m *gomodel.Model[ttlState], c int) {
	name := clientName(c)
	m.Fault("loss", name, name+"'s request fails, and it starts work anyway",
		func(s ttlState) bool { return s.Client[c].Phase == idle && s.Attempts < maxAttempts },
		func(s *ttlState) {
			s.Attempts++
			s.Client[c] = ttlClient{Phase: working, Value: s.Attempts}
			s.Observer.Grant(c)
		})
}

func overrunLease(m *gomodel.Model[ttlState], c int) {
	name := clientName(c)
	m.Step(name, name+" works for longer than its lease",
		func(s ttlState) bool { return s.Client[c].Phase == working },
		func(s *ttlState) { s.Client[c].Late = true })
}

func sendCurrentToken(m *gomodel.Model[ttlState], c int) {
	beforeSending(m, c, func(s *ttlState) { s.Client[c].Token = s.Counter })
	delayTokenRequest(m, c)
}

func fetchTokenLater(m *gomodel.Model[ttlState], c int) {
	setEffect(m, c, "{c} acquires the lock", func(s *ttlState) {
		s.Attempts++
		s.Key = s.Attempts
		s.Client[c] = ttlClient{Phase: working, Value: s.Key}
		s.Observer.Grant(c)
	})
	beforeSending(m, c, func(s *ttlState) {
		s.Counter++
		s.Client[c].Token = s.Counter
	})
	delayTokenRequest(m, c)
}

// beforeSending adds an action to the step in which a write leaves the client.
func beforeSending(m *gomodel.Model[ttlState], c int, action func(*ttlState)) {
	effect := m.Definition().Steps[stepIndex(m, c, writeStep)].Effect
	setEffect(m, c, writeStep, func(s *ttlState) {
		action(s)
		effect(s)
	})
}

func delayTokenRequest(m *gomodel.Model[ttlState], c int) {
	name := clientName(c)
	m.Fault("delay", name, name+"'s request for a token is delayed",
		func(s ttlState) bool { return s.Client[c].Phase == working },
		func(s *ttlState) { s.Client[c].Late = true })
}

// redlockWithPartitions adds the fault that the validity check stops: one that slows only acquiring.
func redlockWithPartitions() *gomodel.Model[redlockState] {
	m := Redlock()
	for c := range m.Definition().Clients {
		name := clientName(c)
		m.Fault("partition", name, name+" is cut off from the nodes for a while",
			func(s redlockState) bool { return s.Client[c].Phase == acquiring },
			func(s *redlockState) { s.Client[c].Late = true })
	}
	return m
}

func skipValidityCheck(m *gomodel.Model[redlockState], c int) {
	setGuard(m, c, "{c} has a majority in time", func(s redlockState) bool {
		return s.Client[c].Phase == acquiring && s.Client[c].Votes >= majority
	})
}

// redlockWithRetry allows a third attempt, which can follow the release of a failed one.
func redlockWithRetry() *gomodel.Model[redlockState] {
	const attempts = 3
	m := Redlock()
	m.Definition().Starts[0].Observer = observe.New(observe.Setup{Clients: 2, Grants: attempts})
	for c := range m.Definition().Clients {
		setGuard(m, c, "{c} starts an attempt", func(s redlockState) bool {
			return s.Client[c].Phase == idle && s.Attempts < attempts
		})
	}
	return m
}

func releaseNodesBlindly(m *gomodel.Model[redlockState], c int) {
	for n := range nodes {
		setEffect(m, c, fmt.Sprintf("node %d runs {c}'s release", n), func(s *redlockState) {
			s.Client[c].Contacted[n] = false
			s.Key[n] = 0
		})
	}
}

func overrunValidity(m *gomodel.Model[redlockState], c int) {
	name := clientName(c)
	m.Step(name, name+" works for longer than its keys last",
		func(s redlockState) bool { return s.Client[c].Phase == working },
		func(s *redlockState) { s.Client[c].Late = true })
}

func skipSecondListing(m *gomodel.Model[queueState], c int) {
	setEffect(m, c, "{c}'s watch fires", func(s *queueState) {
		s.Client[c].Phase = working
		s.Observer.Grant(c)
		s.Client[c].Watch = 0
	})
}
