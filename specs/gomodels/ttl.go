package gomodels

import "lockcheck/model/gomodel"

type ttlState struct {
	Attempts uint8
	Key      uint8 // the value of the Redis key, or 0 if there is none
	Counter  uint8 // the last token that Redis issued
	Highest  uint8 // the highest token that storage has accepted
	Client   [2]ttlClient
	History  history
}

type ttlClient struct {
	Phase phase
	Value uint8 // unique to this attempt, like a real client's random value
	Token uint8
	Late  bool
}

// TTL is a lock on one Redis key. A client acquires it with SET NX PX, writes to
// storage, and deletes the key if that still has the client's value.
func TTL() *gomodel.Model[ttlState] { return ttl("TTL lock", false) }

// TTLFencing is [TTL] with a counter in Redis, which gives each holder a token.
// Storage rejects a token below the highest that it has accepted.
func TTLFencing() *gomodel.Model[ttlState] { return ttl("TTL lock with fencing", true) }

func ttl(title string, fenced bool) *gomodel.Model[ttlState] {
	type state = ttlState
	var start state
	m := gomodel.New(title, start)
	m.Assumes(bounds(len(start.Client), maxAttempts))
	m.Assumes("without a fault, the work finishes within the lease")

	locked := func(s state) bool { return s.Key != 0 }
	expire := func(s *state) { s.Key = 0 }
	m.Step(gomodel.Service, "the key expires", ttlState.overdue, expire)
	m.Fault("clock-jump", gomodel.Service, "Redis's clock jumps, and the key expires", locked, expire)
	m.Fault("restart", gomodel.Service, "Redis restarts without its data",
		func(s state) bool { return s.Key != 0 || s.Counter != 0 },
		func(s *state) { s.Key, s.Counter = 0, 0 })
	m.Fault("failover", gomodel.Service, "a replica takes over without the last acquisition", locked,
		func(s *state) { s.Key, s.Counter = 0, max(s.Counter, 1)-1 })

	for c := range start.Client {
		name := clientName(c)
		in := func(p phase) func(state) bool { return func(s state) bool { return s.Client[c].Phase == p } }
		enter := func(p phase) func(*state) { return func(s *state) { s.Client[c].Phase = p } }
		owns := func(s state) bool { return s.Key != 0 && s.Key == s.Client[c].Value }
		overrun := func(s *state) { s.Client[c].Late = true }
		reset := func(s *state) { s.Client[c] = ttlClient{} }
		m.Client(name, func(s state) bool { return s.Client[c].Phase.usesLock() }, owns)

		m.Step(name, name+" acquires the lock",
			func(s state) bool { return s.Client[c].Phase == idle && s.Key == 0 && s.Attempts < maxAttempts },
			func(s *state) {
				s.Attempts++
				if fenced {
					s.Counter++
				}
				s.Key = s.Attempts
				s.Client[c] = ttlClient{Phase: working, Value: s.Key, Token: s.Counter}
			})
		m.Step(name, name+" sends its write", in(working), enter(writing))
		m.Step(gomodel.Storage, "storage receives "+name+"'s write", in(writing), func(s *state) {
			me := &s.Client[c]
			if !fenced || me.Token >= s.Highest {
				s.Highest = me.Token
				s.History.write(me.Value)
			}
			me.Phase = releasing
		})
		m.Step(name, name+" releases the lock", in(releasing), func(s *state) {
			if owns(*s) {
				s.Key = 0
			}
			reset(s)
		})

		m.Fault("pause", name, name+" pauses", in(working), overrun)
		m.Fault("delay", name, name+"'s write is delayed", in(writing), overrun)
		m.Fault("crash", name, name+" crashes", in(working), reset)
		m.Fault("loss", name, name+"'s write is lost", in(writing),
			func(s *state) { s.Client[c].Phase, s.Client[c].Late = unanswered, true })
		m.Step(name, name+"'s write times out", in(unanswered), enter(releasing))
		m.Fault("loss", name, name+"'s release is lost", in(releasing), reset)
	}

	m.Invariant("no-stale-write", func(s state) bool { return !s.History.Stale })
	m.Invariant("mutual-exclusion", func(s state) bool { return !s.Client[0].Phase.usesLock() || !s.Client[1].Phase.usesLock() })
	m.Reachable("the last holder writes", func(s state) bool { return s.History.Newest == maxAttempts })
	return m
}

// overdue reports whether the key exists and its owner is late or gone.
func (s ttlState) overdue() bool {
	for _, c := range s.Client {
		if c.Value == s.Key && !c.Late {
			return false
		}
	}
	return s.Key != 0
}
