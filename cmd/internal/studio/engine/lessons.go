package engine

// lessons explain, and say nothing that the page cannot check: a test makes every
// check, and asks for just what its claim says.
var lessons = []Lesson{
	{
		ID: "longer-ttl", Title: "Why a longer TTL is not a fix",
		Text: []string{
			"A lease expires at the lock service, and its holder is not told. A client that pauses for longer than the rest of its lease resumes as if nothing had happened. Garbage collection, a VM migration or a sleeping laptop can cause that, and a delayed packet has the same effect.",
			"A longer TTL only moves the threshold: the pause and the work together must fit into the lease, and nothing bounds a pause. It also makes every client wait longer after a holder crashes.",
			"Checking the clock before the write does not help: the pause can come between the check and the write.",
		},
		Claims: []Claim{
			{ID: "ttl-10-9", Text: "TTL 10 s, one pause of at most 9 s: no stale write, if the work takes no time.", Setup: ttl("10s", "9s", "none"), Timing: "bounded", Verdict: "safe"},
			{ID: "ttl-10-15", Text: "TTL 10 s, one pause of at most 15 s: a stale write is accepted.", Setup: ttl("10s", "15s", "none"), Timing: "bounded", Verdict: "unsafe", Violated: []string{"no-stale-write"}},
			{ID: "ttl-60-15", Text: "TTL 60 s, one pause of at most 15 s: no stale write, if the work takes no time.", Setup: ttl("60s", "15s", "none"), Timing: "bounded", Verdict: "safe"},
			{ID: "ttl-60-61", Text: "TTL 60 s, one pause of at most 61 s: a stale write is accepted.", Setup: ttl("60s", "61s", "none"), Timing: "bounded", Verdict: "unsafe", Violated: []string{"no-stale-write"}},
			{ID: "ttl-watchdog", Text: "A watchdog that renews the lease does not help either: it pauses with its client.", Setup: Setup{Protocol: "ttl-watchdog", Faults: "pause=1"}, Timing: "any", Verdict: "unsafe", Violated: []string{"no-stale-write"}},
		},
	},
	{
		ID: "fencing", Title: "Why fencing closes the hole",
		Text: []string{
			"The lock service gives each grant a number that is higher than all earlier ones. The client sends this fencing token with every write, and storage keeps the highest that it has seen. A write with a lower token comes from a client that has lost the lock, and is rejected.",
			"This needs no clock and no bound on pauses. It needs storage that compares and writes atomically.",
			"There are two published rules. One rejects a token lower than the highest seen: a holder can write many times, but a duplicated message is applied twice. The other also rejects an equal token, so each token is good for one write.",
		},
		Claims: []Claim{
			{ID: "fenced-any", Text: "With fencing, any number of pauses, delays and crashes: no stale write, at any speed.", Setup: Setup{Protocol: "ttl-fencing"}, Timing: "any", Verdict: "safe"},
			{ID: "fenced-hour", Text: "TTL 1 s, pauses of up to an hour: still none.", Setup: ttl("1s", "1h", "reject-lower"), Timing: "bounded", Verdict: "safe"},
			{ID: "lower-copies", Text: "\"Lower is rejected\" applies a duplicated write twice.", Setup: Setup{Protocol: "ttl-fencing", Faults: "duplicate"}, Timing: "any", Properties: []string{"applied-in-order"}, Verdict: "unsafe", Violated: []string{"applied-in-order"}},
			{ID: "equal-copies", Text: "\"Lower or equal is rejected\" does not.", Setup: Setup{Protocol: "ttl-fencing-strict", Faults: "duplicate"}, Timing: "any", Properties: []string{"applied-in-order"}, Verdict: "safe"},
			{ID: "equal-second", Text: "But it rejects the second write of the current holder.", Setup: Setup{Protocol: "ttl-fencing-strict", Params: map[string]string{"writes": "2"}, Faults: "none"}, Timing: "any", Properties: []string{"no-wrong-refusal"}, Verdict: "unsafe", Violated: []string{"no-wrong-refusal"}},
		},
	},
	{
		ID: "limits", Title: "Where fencing does not help",
		Text: []string{
			"Reads. A token on a write says nothing about the value that the write was computed from. The read must carry the token too, so that storage rejects older writers from then on.",
			"Several resources. Each tracks its own highest token, so a stale write can reach one resource before the new holder does.",
			"Equal tokens. Storage cannot tell two grants with the same token apart. A replica that takes over without the last grant issues its token again.",
			"Tokens out of order. A counter can reset on restart, time-based IDs follow their clocks, and a token fetched by a second command can go to a client that has already lost the lock.",
		},
		Claims: []Claim{
			{ID: "reads-plain", Text: "Reads without a token: an update is lost.", Setup: Setup{Protocol: "ttl-fencing", Params: map[string]string{"workload": "rmw", "reads": "plain"}, Faults: "pause"}, Timing: "any", Properties: []string{"no-lost-update"}, Verdict: "unsafe", Violated: []string{"no-lost-update"}},
			{ID: "reads-fenced", Text: "Reads with a token: none is.", Setup: Setup{Protocol: "ttl-fencing", Params: map[string]string{"workload": "rmw", "reads": "fenced"}, Faults: "pause"}, Timing: "any", Properties: []string{"no-lost-update"}, Verdict: "safe"},
			{ID: "two-resources", Text: "Two resources that each track their highest token: an older grant writes to one after a newer one has written to the other.", Setup: Setup{Protocol: "ttl-two-resources"}, Timing: "any", Verdict: "unsafe", Violated: []string{"no-cross-resource-stale-write"}},
			{ID: "equal-tokens", Text: "A replica repeats a token: a stale write with an equal token is accepted.", Setup: Setup{Protocol: "ttl-fencing-failover"}, Timing: "any", Verdict: "unsafe", Violated: []string{"no-stale-write"}},
			{ID: "back", Text: "A counter that a restart resets: tokens no longer increase.", Setup: Setup{Protocol: "ttl-fencing-restart"}, Timing: "any", Verdict: "unsafe", Violated: []string{"tokens-increase"}},
			{ID: "second-command", Text: "A token fetched by a second command can be newer than that of a later grant.", Setup: Setup{Protocol: "ttl-second-command"}, Timing: "any", Verdict: "unsafe", Violated: []string{"no-stale-write"}},
		},
	},
	{
		ID: "queue", Title: "What a queue solves, and what it does not",
		Text: []string{
			"In ZooKeeper and etcd, each client adds a numbered entry to a queue, and the lowest holds the lock. A waiting client does not poll: it sets a watch, and the service wakes it.",
			"If all waiters watch the lock's node, every release wakes them all: a thundering herd. So each watches only the entry before its own. That entry may belong to a waiter that crashed, so a client that is woken must list the entries again.",
			"The queue orders the clients, but an entry expires with its session, as a lease does. A paused holder still needs fencing.",
		},
		Claims: []Claim{
			{ID: "queue-order", Text: "Each waiter watches its predecessor, and a client may crash: clients acquire in queue order, and are woken one at a time.", Setup: zkqueue("watch", "before", "crash=1"), Timing: "any", Properties: []string{"fifo", "no-herd"}, Verdict: "safe"},
			{ID: "queue-herd", Text: "All watch the lock's node: one release wakes several clients.", Setup: zkqueue("watch", "parent", "none"), Timing: "any", Properties: []string{"no-herd"}, Verdict: "unsafe", Violated: []string{"no-herd"}},
			{ID: "queue-recheck", Text: "A woken client does not list again: after a waiter crashes, it acquires out of turn.", Setup: zkqueue("recheck", "no", "crash=1"), Timing: "any", Properties: []string{"fifo"}, Verdict: "unsafe", Violated: []string{"fifo"}},
			{ID: "queue-pause", Text: "The holder pauses until its session expires: a stale write is accepted.", Setup: zkqueue("guard", "none", "pause=1"), Timing: "any", Verdict: "unsafe", Violated: []string{"no-stale-write"}},
			{ID: "queue-fenced", Text: "With fencing, the same pause causes no stale write.", Setup: zkqueue("guard", "reject-lower", "pause=1"), Timing: "any", Verdict: "safe"},
		},
	},
	{
		ID: "redlock", Title: "When Redlock is good enough, and when not",
		Text: []string{
			"A lock for efficiency only avoids duplicate work, so it may fail occasionally. Redlock is good enough for that, and so is a single Redis.",
			"A lock for correctness needs more. Redlock assumes that clocks do not jump, that nodes keep their keys, and that nothing delays a client or its write after the validity check. It issues no token that storage could compare.",
		},
		Claims: []Claim{
			{ID: "redlock-loss", Text: "Messages may be lost, no client pauses and no clock jumps: nothing goes wrong.", Setup: redlock("loss"), Timing: "any", Verdict: "safe"},
			{ID: "redlock-jump", Text: "One clock jumps: two clients have a majority.", Setup: redlock("clock-jump=1"), Timing: "any", Verdict: "unsafe"},
			{ID: "redlock-pause", Text: "The holder pauses after it has checked the time: a stale write is accepted.", Setup: redlock("pause=1"), Timing: "any", Verdict: "unsafe", Violated: []string{"no-stale-write"}},
			{ID: "redlock-delay", Text: "The write is delayed: the same.", Setup: redlock("delay=1"), Timing: "any", Verdict: "unsafe", Violated: []string{"no-stale-write"}},
			{ID: "redlock-restart", Text: "A node restarts without its keys, and responds at once: two clients have a majority.", Setup: redlock("restart=1"), Timing: "any", Verdict: "unsafe"},
		},
	},
	{
		ID: "products", Title: "What each product gives as a token",
		Text: []string{
			"Redis has none: increment a counter in the script that acquires the lock. Redlock has none.",
			"ZooKeeper: the czxid of the client's znode. The sequence number in the znode's name works only while the parent exists: under a container node it restarts.",
			"etcd: the create revision of the client's key, not the revision in a response header. Or use no token, and write in a transaction that compares the create revision.",
			"Chubby: its sequencer. Consul: LockIndex counts the acquisitions of one key, and restarts when the key is deleted with its session.",
		},
		Claims: []Claim{
			{ID: "czxid", Text: "ZooKeeper, czxid: no stale write.", Setup: Setup{Protocol: "zkqueue", Params: map[string]string{"guard": "reject-lower"}}, Timing: "any", Verdict: "safe"},
			{ID: "suffix", Text: "ZooKeeper, number in the name, container as parent: a stale write is accepted.", Setup: Setup{Protocol: "zkqueue", Params: map[string]string{"guard": "reject-lower", "token": "sequence", "parent": "container"}, Faults: "pause"}, Timing: "any", Verdict: "unsafe", Violated: []string{"no-stale-write"}},
			{ID: "create-revision", Text: "etcd, create revision: no stale write.", Setup: Setup{Protocol: "etcd", Params: map[string]string{"guard": "reject-lower"}, Faults: "pause,crash"}, Timing: "any", Verdict: "safe"},
			{ID: "sequencer", Text: "Chubby, sequencer: no stale write.", Setup: Setup{Protocol: "chubby-sequencer"}, Timing: "any", Verdict: "safe"},
			{ID: "lock-index", Text: "Consul, LockIndex of a key that is deleted: tokens repeat.", Setup: Setup{Protocol: "consul-lock-index"}, Timing: "any", Verdict: "unsafe"},
		},
	},
	{
		ID: "time-ids", Title: "Snowflake ids and ULIDs as tokens",
		Text: []string{
			"A Snowflake id or a ULID begins with a timestamp, so it looks like a rising number. But a token must rise in the order of the grants.",
			"Within one millisecond, ULIDs and the ids of different Snowflake generators come in any order. A clock that jumps back gives lower ids too.",
			"An id works if the lock service issues it with the grant, from one generator whose ids never decrease.",
		},
		Claims: []Claim{
			{ID: "snowflake", Text: "Snowflake ids from two generators: a later grant can get a lower token.", Setup: timeID("snowflake", "2", "with-grant"), Timing: "any", Verdict: "unsafe", Violated: []string{"tokens-increase"}},
			{ID: "ulid", Text: "ULIDs, even from one generator: the same.", Setup: timeID("ulid", "1", "with-grant"), Timing: "any", Verdict: "unsafe", Violated: []string{"tokens-increase"}},
			{ID: "late-id", Text: "A client pauses before it generates its id: a stale write is accepted.", Setup: timeID("snowflake", "1", "later"), Timing: "any", Verdict: "unsafe", Violated: []string{"no-stale-write"}},
			{ID: "one-generator", Text: "Snowflake ids from one generator with a steady clock, issued with the grant: no stale write.", Setup: timeID("snowflake", "1", "with-grant"), Timing: "any", Verdict: "safe"},
		},
	},
}

// timeID is a fenced lease with one pause, whose tokens are time-based ids.
func timeID(token, generators, taken string) Setup {
	params := map[string]string{"guard": "reject-lower", "token": token, "generators": generators, "taken": taken}
	return Setup{Protocol: "ttl", Params: params, Faults: "pause=1"}
}

// ttl is a lease with one pause.
func ttl(lease, pause, guard string) Setup {
	return Setup{Protocol: "ttl", Params: map[string]string{"ttl": lease, "max-pause": pause, "job-time": "0s", "guard": guard}, Faults: "pause=1"}
}

// zkqueue has three clients, the fewest that make a herd.
func zkqueue(flag, value, faults string) Setup {
	return Setup{Protocol: "zkqueue", Params: map[string]string{"clients": "3", flag: value}, Faults: faults}
}

// redlock is Redlock with three nodes: five say the same, and take longer.
func redlock(faults string) Setup {
	return Setup{Protocol: "redlock", Params: map[string]string{"nodes": "3"}, Faults: faults}
}
