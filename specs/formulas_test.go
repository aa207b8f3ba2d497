package specs

func never(seconds) bool { return false }

// formulas say when a timing is unsafe. P is the longest pause, D the longest
// time that a message is held up, T the time that it travels otherwise, W that
// of a step, R the time between two renewals. A hold must fit in its lease: the grant may come T late, what it is
// done with may take T more, and where the client renews, the last renewal is R
// old when the fault comes.
var formulas = []formula{
	{"ttl", "renew=0.5s", "pause=1", "", "ttl=1..6 max-pause=0..7", true,
		func(s seconds) bool { return s["max-pause"] >= s["ttl"] }},
	{"ttl", "renew=0.5s", "pause=2", "", "ttl=1..6 max-pause=0..4", false,
		func(s seconds) bool { return 2*s["max-pause"] >= s["ttl"] }},
	{"ttl", "renew=0.5s", "pause=1", "", "ttl=5..8 travel=0..1 work=0..2 max-pause=0..8", false,
		func(s seconds) bool { return s["max-pause"]+2*s["travel"]+s["work"] >= s["ttl"] }},
	// A pause does not restart a step.
	{"ttl", "renew=0.5s", "pause=1", "", "ttl=1..6 work=0..3 max-pause=0..7", true,
		func(s seconds) bool { return s["max-pause"]+s["work"] >= s["ttl"] }},
	{"ttl", "renew=0.5s", "pause=1", "", "ttl=1..6 travel=0..3 max-pause=0..7", false,
		func(s seconds) bool { return s["max-pause"]+2*s["travel"] >= s["ttl"] }},
	{"ttl", "renew=0.5s max-pause=0s", "delay=1", "", "ttl=1..6 max-delay=0..7", false,
		func(s seconds) bool { return s["max-delay"] >= s["ttl"] }},
	{"ttl", "renewal=checked", "pause=1", "", "ttl=2..6 renew=1..5 max-pause=0..7", true,
		func(s seconds) bool { return s["max-pause"] >= s["ttl"]-s["renew"] }},
	{"ttl", "renewal=checked", "pause=1", "", "ttl=2..7 renew=1..6 travel=0..2 max-pause=0..7", false,
		func(s seconds) bool { return s["max-pause"]+2*s["travel"] >= s["ttl"]-s["renew"] }},
	{"ttl", "renewal=checked", "pause=2", "", "ttl=2..7 renew=1..6 max-pause=0..4", false,
		func(s seconds) bool { return 2*s["max-pause"] >= s["ttl"]-s["renew"] }},
	{"ttl", "renewal=checked", "delay=1", "", "ttl=2..6 renew=1..5 max-delay=0..6", true,
		func(s seconds) bool { return s["max-delay"] >= s["ttl"]-s["renew"] }},
	// A job that ends before its first renewal has the rest of the lease for a pause.
	{"ttl", "renewal=checked job-time=1s", "pause=1", "", "ttl=5..6 renew=3..4 job-time=1..2 max-pause=0..7", false,
		func(s seconds) bool { return s["max-pause"]+s["job-time"] >= s["ttl"] }},
	// No lease makes up for a write timeout.
	{"ttl", "write-timeout=1s", "delay=1", "", "write-timeout=2..4 travel=0..1 max-delay=0..5", true,
		func(s seconds) bool { return s["max-delay"]+s["travel"] >= s["write-timeout"] }},
	// A renewal that is lost is made up for by the next.
	{"ttl", "renewal=checked", "loss=1", "", "ttl=2..9 renew=1..8", false,
		func(s seconds) bool { return 2*s["renew"] >= s["ttl"] }},
	// The service's clock may run fast, the client's slow: TTL/1.1 - R/0.9.
	{"ttl", "renewal=checked drift=10%", "pause=1", "", "ttl=3..12 renew=1..2 max-pause=0..12", false,
		func(s seconds) bool { return 99*s["max-pause"] >= 90*s["ttl"]-110*s["renew"] }},
	// A clock that stands still: without renewal there is nothing that it measures.
	{"ttl", "renew=0.5s", "freeze=1", "", "ttl=1..6 max-pause=0..7", false,
		func(s seconds) bool { return s["max-pause"] >= s["ttl"] }},
	{"ttl", "renewal=checked", "freeze=1", "", "ttl=2..6 renew=1..5 max-pause=0..7", false,
		func(s seconds) bool { return s["max-pause"] >= s["ttl"]-s["renew"] }},
	{"ttl", "renew=0.5s release=two-step", "pause=1", "no-wrong-release", "ttl=3..8 work=0..2 max-pause=0..7", false,
		func(s seconds) bool { return s["max-pause"]+3*s["work"] >= s["ttl"] }},
	{"ttl", "renewal=checked on-renewal-failure=stops", "renewal-stops", "", "ttl=2..9 renew=1..8", false,
		func(s seconds) bool { return 2*s["renew"] >= s["ttl"] }},
	{"ttl", "guard=reject-lower renewal=checked", "pause=1", "", "ttl=2..5 renew=1..4 max-pause=0..7", false, never},

	// A queue's sessions are prolonged by keep-alives. They get through where a
	// write is on its way, so that only their own travel counts: in etcd that
	// of the response too, which starts the interval.
	{"etcd", "", "pause=1", "", "ttl=2..6 renew=1..5 max-pause=0..7", true,
		func(s seconds) bool { return s["max-pause"] >= s["ttl"]-s["renew"] }},
	{"etcd", "", "pause=1", "", "ttl=3..6 renew=1..5 travel=0..2 max-pause=0..7", false,
		func(s seconds) bool { return s["max-pause"]+2*s["travel"] >= s["ttl"]-s["renew"] }},
	{"etcd", "", "pause=2", "", "ttl=2..6 renew=1..5 max-pause=0..4", false,
		func(s seconds) bool { return 2*s["max-pause"] >= s["ttl"]-s["renew"] }},
	{"etcd", "", "delay=1", "", "ttl=2..6 renew=1..5 max-delay=0..6", false,
		func(s seconds) bool { return s["max-delay"] >= s["ttl"]-s["renew"] }},
	{"etcd", "", "loss=1", "", "ttl=2..9 renew=1..8", false,
		func(s seconds) bool { return 2*s["renew"] >= s["ttl"] }},
	// A keep-alive that a deposed leader answers is as good as lost.
	{"etcd", "leader-check=on-revoke", "stale-leader=1", "", "ttl=2..9 renew=1..8", false,
		func(s seconds) bool { return 2*s["renew"] >= s["ttl"] }},
	{"etcd", "", "freeze=1", "", "ttl=3..6 renew=1..3 poll=0..1 max-pause=0..6", false,
		func(s seconds) bool { return s["max-pause"]+s["poll"] >= s["ttl"]-s["renew"] }},
	{"etcd", "drift=10%", "pause=1", "", "ttl=3..8 renew=1..2 max-pause=0..8", false,
		func(s seconds) bool { return 99*s["max-pause"] >= 90*s["ttl"]-110*s["renew"] }},
	{"etcd", "guard=reject-lower", "pause=1", "", "ttl=2..5 renew=1..4 max-pause=0..7", false, never},

	{"zkqueue", "", "pause=1", "", "session-timeout=2..6 renew=1..5 max-pause=0..7", false,
		func(s seconds) bool { return s["max-pause"] >= s["session-timeout"]-s["renew"] }},
	// The leader may not have seen the listing, so a short job does not help.
	{"zkqueue", "job-time=1s", "pause=1", "", "session-timeout=6..6 renew=3..4 job-time=1..2 max-pause=2..6", false,
		func(s seconds) bool { return s["max-pause"] >= s["session-timeout"]-s["renew"] }},
	{"zkqueue", "", "pause=2", "", "session-timeout=2..6 renew=1..5 max-pause=0..4", false,
		func(s seconds) bool { return 2*s["max-pause"] >= s["session-timeout"]-s["renew"] }},
	// The server shortens the session.
	{"zkqueue", "session-timeout=20s", "pause=1", "", "max-session-timeout=3..6 renew=1..2 max-pause=0..6", false,
		func(s seconds) bool { return s["max-pause"] >= s["max-session-timeout"]-s["renew"] }},
	{"zkqueue", "", "delay=1", "", "session-timeout=2..6 renew=1..5 max-delay=0..6", false,
		func(s seconds) bool { return s["max-delay"] >= s["session-timeout"]-s["renew"] }},
	{"zkqueue", "", "loss=1", "", "session-timeout=2..9 renew=1..8", false,
		func(s seconds) bool { return 2*s["renew"] >= s["session-timeout"] }},
	{"zkqueue", "", "freeze=1", "", "session-timeout=3..6 renew=1..3 travel=0..1 max-pause=0..6", false,
		func(s seconds) bool { return s["max-pause"]+s["travel"] >= s["session-timeout"]-s["renew"] }},
	{"zkqueue", "drift=10%", "pause=1", "", "session-timeout=3..8 renew=1..2 max-pause=0..8", false,
		func(s seconds) bool { return 99*s["max-pause"] >= 90*s["session-timeout"]-110*s["renew"] }},
	// Who stops before its session can end may be cut off, but not paused.
	{"zkqueue", "suspended=stops-in-time", "partition=1", "", "session-timeout=3..6 renew=1..4 notice=0..8", false,
		func(s seconds) bool { return s["notice"] >= s["session-timeout"] }},
	{"zkqueue", "suspended=stops-in-time", "pause=1", "", "session-timeout=3..6 renew=1..4 notice=1..2 max-pause=0..6", false,
		func(s seconds) bool { return s["max-pause"] >= s["session-timeout"]-s["renew"] }},
	{"zkqueue", "guard=reject-lower", "pause=1", "", "session-timeout=2..5 renew=1..4 max-pause=0..7", false, never},

	// A client that hears nothing and works on is not safe however long the
	// lock-delay is; one that stops when its own lease has ended has the
	// lock-delay besides.
	{"chubby", "renewal=checked own-lease=2.5s renew=1s", "pause=1", "", "lease=3..6 renew=1..2 locked=0..2 max-pause=0..7", false,
		func(s seconds) bool { return s["max-pause"] >= s["lease"]-s["renew"] }},
	{"chubby", "renewal=checked own-lease=2.5s renew=1s jeopardy=stops", "pause=1", "", "lease=3..6 renew=1..2 locked=0..3 max-pause=0..8", true,
		func(s seconds) bool { return s["max-pause"] >= s["lease"]-s["renew"]+s["locked"] }},
	{"chubby", "renewal=checked own-lease=2.5s renew=1s", "delay=1", "", "lease=3..6 renew=1..2 locked=0..2 max-delay=0..7", false,
		func(s seconds) bool { return s["max-delay"] >= s["lease"]-s["renew"] }},
	{"chubby", "renewal=checked jeopardy=stops", "delay=1", "", "lease=4..6 own-lease=2..3 renew=1..2 locked=0..2 max-delay=0..9", false, never},
	{"chubby", "renewal=checked own-lease=2.5s renew=1s drift=10%", "pause=1", "", "lease=3..8 renew=1..2 max-pause=0..8", false,
		func(s seconds) bool { return 99*s["max-pause"] >= 90*s["lease"]-110*s["renew"] }},
	{"chubby", "renewal=checked own-lease=2.5s renew=1s", "freeze=1", "", "lease=3..6 renew=1..2 max-pause=0..7", false,
		func(s seconds) bool { return s["max-pause"] >= s["lease"]-s["renew"] }},
	{"chubby", "renewal=checked own-lease=5.5s renew=1s", "pause=1", "", "lease=6..7 travel=0..1 max-pause=0..7 renew=1..2", false,
		func(s seconds) bool { return s["max-pause"]+2*s["travel"] >= s["lease"]-s["renew"] }},
	{"chubby", "renewal=checked own-lease=5.5s renew=1s jeopardy=stops", "pause=1", "", "lease=7..8 renew=1..2 locked=1..2 travel=0..1 max-pause=0..9", false,
		func(s seconds) bool { return s["max-pause"]+2*s["travel"] >= s["lease"]-s["renew"]+s["locked"] }},
	// After a freeze the local lease starts again, and uses up the lock-delay.
	{"chubby", "renewal=checked jeopardy=stops", "freeze=1", "", "lease=4..6 own-lease=2..3 renew=1..2 locked=1..5 max-pause=0..9", false,
		func(s seconds) bool {
			return s["max-pause"] >= s["lease"]-s["renew"]+max(0, s["locked"]-s["own-lease"])
		}},
	// The answer is late, so that no KeepAlive comes in time, and a write leaves
	// at the end of the client's own lease.
	{"chubby", "renewal=checked jeopardy=stops", "delay=2", "", "lease=4..7 own-lease=2..5 renew=1..3 locked=0..3 max-delay=0..9", false,
		func(s seconds) bool {
			return s["max-delay"] >= s["lease"]-s["own-lease"]+s["locked"] && s["max-delay"] >= s["own-lease"]-s["renew"]
		}},
	{"chubby", "renewal=checked own-lease=2.5s renew=1s", "clock-jump=1", "", "lease=3..6 renew=1..2 max-jump=0..7 locked=0..0", false,
		func(s seconds) bool { return s["max-jump"] >= s["lease"]-s["renew"] }},
	{"chubby", "renewal=checked jeopardy=stops", "partition", "", "lease=4..6 own-lease=2..3 renew=1..2 locked=0..2", false, never},
	{"chubby", "renewal=checked own-lease=2.5s renew=1s guard=reject-lower", "pause=1", "", "lease=3..5 renew=1..2 locked=0..1 max-pause=0..7", false, never},

	// Jobs under a lease of 9s that is renewed every 3s. A paused job does not advance.
	// Chubby's session may be 3s old at the grant. It must expire, and the job must outlast the lock-delay.
	{"chubby", "renewal=checked lease=9s renew=3s own-lease=8s job-time=1s", "pause=1", "", "locked=3..4 job-time=1..2 max-pause=4..10", false,
		func(s seconds) bool { return 3+s["max-pause"]+s["job-time"] >= 9+s["locked"] }},
	{"chubby", "renewal=checked lease=9s renew=3s own-lease=8s locked=3s job-time=1s", "pause=1", "", "job-time=3..5 max-pause=4..7", false,
		func(s seconds) bool { return 3+s["max-pause"] >= 9 }},
	{"chubby", "renewal=checked lease=9s renew=3s own-lease=8s job-time=1s", "pause=2", "", "locked=4..4 job-time=1..2 max-pause=2..6", false,
		func(s seconds) bool { return 3+2*s["max-pause"]+s["job-time"] >= 9+s["locked"] }},
	{"chubby", "renewal=checked lease=9s renew=3s own-lease=8s guard=reject-lower token=lock-index job-time=1s", "pause=1", "", "locked=4..4 job-time=2..2 max-pause=6..9", false,
		func(s seconds) bool { return 3+s["max-pause"]+s["job-time"] >= 9+s["locked"] }},
	{"chubby", "renewal=checked lease=9s renew=3s own-lease=8s jeopardy=stops job-time=1s", "pause=1", "", "locked=3..3 job-time=1..2 max-pause=7..10", false,
		func(s seconds) bool { return 3+s["max-pause"] >= 9+s["locked"] }},
	{"chubby", "renewal=checked lease=9s renew=3s own-lease=8s health-check=serf detection=2s job-time=1s", "pause=1", "", "locked=4..4 job-time=1..2 max-pause=1..6", false,
		func(s seconds) bool { return s["max-pause"]+s["job-time"] >= 2+s["locked"] }},
	// A session that missed its renewals during the wait can expire right after the grant.
	{"chubby", "renewal=checked lease=9s renew=3s own-lease=8s job-time=1s", "renewal-stops=1", "", "locked=3..4 job-time=1..5", false,
		func(s seconds) bool { return s["job-time"] >= s["locked"] }},
	// Hazelcast's session ages in the queue, but each tryLock renews it.
	{"fenced-lock", "session-ttl=9s heartbeat-interval=3s job-time=1s", "pause=1", "", "job-time=1..2 max-pause=4..9", false,
		func(s seconds) bool { return 3+s["max-pause"] >= 9 }},
	{"fenced-lock", "session-ttl=9s heartbeat-interval=3s wait=polls job-time=1s", "pause=1", "", "job-time=1..2 max-pause=4..9", false,
		func(s seconds) bool { return s["job-time"]+s["max-pause"] >= 9 }},
	// ZooKeeper's session also ages while the client reconnects or its ping is delayed.
	{"zkqueue", "session-timeout=9s renew=3s wake-up=reconnects reconnect=2s job-time=1s", "pause=1", "", "job-time=1..6 max-pause=2..9", false,
		func(s seconds) bool { return 3+2+s["max-pause"] >= 9 }},
	{"zkqueue", "session-timeout=9s renew=3s job-time=1s", "pause=1,delay=1", "", "max-delay=2..2 job-time=4..6 max-pause=2..7", false,
		func(s seconds) bool { return 3+s["max-delay"]+s["max-pause"] >= 9 }},
	// A late grant postpones the first renewal.
	{"object-store", "takeover=expired lease-duration=9s renew=3s job-time=1s", "delay=1", "", "job-time=1..2 max-delay=5..9", false,
		func(s seconds) bool { return s["max-delay"]+s["job-time"] >= 9 }},
}
