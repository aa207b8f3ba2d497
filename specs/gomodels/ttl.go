package gomodels

import (
	"fmt"

	"lockcheck/model/gomodel"
	"lockcheck/model/gomodel/observe"
)

type ttlState struct {
	Attempts uint8
	Key      uint8 // the value of the Redis key, or 0 if there is none
	Counter  uint8 // the last token that Redis issued
	Highest  uint8 // the highest token that storage has accepted
	Client   [maxClients]ttlClient
	Sent     [maxClients]write // by client
	Delayed  [maxClients]write // likewise, those that the network holds up
	Observer observe.Observer
}

type ttlClient struct {
	Phase phase
	Value uint8 // unique to this attempt, like a real client's random value
	Token uint8
	Late  bool // a fault has held it up, so its key may expire
}

// TTL is a lock on one Redis key. A client acquires it with SET NX PX, writes to
// storage, and deletes the key if that still has the client's value.
func TTL() *gomodel.Model[ttlState] { return ttl("TTL lock", 2, false) }

// TTLFencing is [TTL] with a counter in Redis, which gives each holder a token.
// Storage rejects a token below the highest that it has accepted.
func TTLFencing() *gomodel.Model[ttlState] { return ttl("TTL lock with fencing", 2, true) }

func ttl(title string, clients int, fenced bool) *gomodel.Model[ttlState] {
	var start ttlState
	start.Observer = observe.New(observe.Setup{Clients: clients, Grants: maxAttempts})
	m := gomodel.New(title, start)
	m.Assumes(bounds(clients, maxAttempts))
	m.Assumes("without a fault, the work finishes within the lease")

	for c := range clients {
		addTTLClient(m, c, fenced)
	}
	addRedis(m)

	m.Invariant("no-stale-write", func(s ttlState) bool { return !s.Observer.Stale() })
	m.Recoverable("recoverable", func(s ttlState) bool { // every attempt can be granted and released
		return s.Attempts == maxAttempts && s.Key == 0 && s.Client == start.Client
	})
	m.Invariant("mutual-exclusion", func(s ttlState) bool {
		return count(s.Client, func(c ttlClient) bool { return c.Phase.usesLock() }) <= 1
	})
	m.Reachable("the last holder writes", func(s ttlState) bool { return s.Observer.LastWriter(data) == maxAttempts })
	return m
}

// addTTLClient adds the steps and the faults of client c.
func addTTLClient(m *gomodel.Model[ttlState], c int, fenced bool) {
	type state = ttlState
	name := clientName(c)
	in := func(p phase) func(state) bool { return func(s state) bool { return s.Client[c].Phase == p } }
	owns := func(s state) bool { return s.Key != 0 && s.Key == s.Client[c].Value }
	reset := func(s *state) {
		s.Client[c] = ttlClient{}
		s.Observer.End(c)
	}
	m.Client(name, func(s state) bool { return s.Client[c].Phase.usesLock() }, owns)

	withToken := func(token uint8) string {
		if !fenced {
			return ""
		}
		return fmt.Sprint(" with token ", token)
	}

	m.Step(name, name+" acquires the lock",
		func(s state) bool { return s.Client[c].Phase == idle && s.Key == 0 && s.Attempts < maxAttempts },
		func(s *state) {
			s.Attempts++
			if fenced {
				s.Counter++
			}
			s.Key = s.Attempts
			s.Client[c] = ttlClient{Phase: working, Value: s.Key, Token: s.Counter}
			s.Observer.Grant(c)
		})
	m.Says(func(_, after state) string { return name + " acquires the lock" + withToken(after.Client[c].Token) })

	inFlight := func(s state) bool { return s.Sent[c] != write{} }
	m.Step(name, name+" starts a write", func(s state) bool { return s.Client[c].Phase == working && !inFlight(s) }, func(s *state) {
		me := &s.Client[c]
		s.Sent[c] = write{Token: me.Token, Stamp: s.Observer.Stamp(c), Attempt: me.Value}
		me.Phase = writing
	})

	accepts := func(s state, w write) bool { return !fenced || w.Token >= s.Highest }
	receive := func(s *state, w *write) {
		if accepts(*s, *w) {
			s.Highest = w.Token
			s.Observer.Accept(w.Stamp, data)
		}
		if s.Client[c].Phase == writing && s.Client[c].Value == w.Attempt {
			s.Client[c].Phase = releasing
		}
		*w = write{}
	}
	response := func(s state, w write, which string) string {
		if accepts(s, w) {
			return "storage accepts " + name + which + withToken(w.Token)
		}
		return "storage rejects " + name + which + withToken(w.Token)
	}
	m.Step(gomodel.Storage, name+"'s write arrives", inFlight, func(s *state) { receive(s, &s.Sent[c]) })
	m.Says(func(before, _ state) string { return response(before, before.Sent[c], "'s write") })

	delayed := func(s state) bool { return s.Delayed[c] != write{} }
	m.Step(gomodel.Storage, name+"'s delayed write arrives", delayed, func(s *state) { receive(s, &s.Delayed[c]) })
	m.Says(func(before, _ state) string { return response(before, before.Delayed[c], "'s delayed write") })

	m.Step(name, name+"'s write times out", in(unanswered), func(s *state) { s.Client[c].Phase = releasing })
	m.Step(name, name+" releases the lock", in(releasing), func(s *state) {
		if owns(*s) {
			s.Key = 0
		}
		reset(s)
	})

	m.Fault("pause", name, name+" pauses until its lease expires", owns, func(s *state) { s.Key = 0 })
	m.Fault("delay", name, name+"'s write is delayed", func(s state) bool { return inFlight(s) && !delayed(s) }, func(s *state) {
		s.Client[c].Late = s.Client[c].Late || s.Client[c].Phase == writing
		s.Delayed[c], s.Sent[c] = s.Sent[c], write{}
	})
	m.Fault("crash", name, name+" crashes", func(s state) bool { return s.Client[c].Phase != idle }, reset)
	m.Fault("loss", name, name+"'s write is lost", func(s state) bool { return s.Client[c].Phase == writing && inFlight(s) }, func(s *state) {
		s.Sent[c] = write{}
		s.Client[c].Phase = unanswered
		s.Client[c].Late = true
	})
	m.Fault("loss", name, name+"'s release is lost", in(releasing), reset)
}

// addRedis adds the expiry of the key, and the faults of the server.
func addRedis(m *gomodel.Model[ttlState]) {
	type state = ttlState
	locked := func(s state) bool { return s.Key != 0 }
	expire := func(s *state) { s.Key = 0 }
	m.Step(gomodel.Service, "the key expires", ttlState.overdue, expire)

	m.Fault("clock-jump", gomodel.Service, "Redis's clock jumps, and the key expires", locked, expire)
	m.Fault("failover", gomodel.Service, "a replica takes over without the last acquisition", locked, func(s *state) {
		s.Key = 0
		if s.Counter > 0 {
			s.Counter--
		}
	})
	m.Fault("restart", gomodel.Service, "Redis restarts without its data",
		func(s state) bool { return s.Key != 0 || s.Counter != 0 },
		func(s *state) { s.Key, s.Counter = 0, 0 })
}

// overdue reports whether the key exists and its owner is late or gone.
func (s ttlState) overdue() bool {
	for _, c := range s.Client {
		if s.Key != 0 && c.Value == s.Key {
			return c.Late
		}
	}
	return s.Key != 0 && !hasWrite(s.Sent, s.Key)
}
