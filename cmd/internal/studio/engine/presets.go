package engine

// presets are the setups with a button. The first is what the page opens with.
var presets = []Preset{
	{
		ID: "race", Title: "Stale write",
		Text:   "A pauses for longer than its lease. B acquires the lock and writes. A resumes, and its stale write is accepted.",
		Setup:  Setup{Protocol: "ttl", Params: map[string]string{"guard": "none", "ttl": "10s", "max-pause": "15s"}, Faults: "pause=1"},
		Script: Script{Stop: "pause", For: "15s"},
	},
	{
		ID: "fenced", Title: "Fenced",
		Text:   "The same schedule. Storage remembers the highest token that it has seen, and rejects A's, which is lower.",
		Setup:  Setup{Protocol: "ttl", Params: map[string]string{"guard": "reject-lower", "ttl": "10s", "max-pause": "15s"}, Faults: "pause=1"},
		Script: Script{Stop: "pause", For: "15s"},
	},
	{
		ID: "safe", Title: "Short pause",
		Text:   "A pauses for less than its lease, so it writes and releases before B can acquire.",
		Setup:  Setup{Protocol: "ttl", Params: map[string]string{"guard": "none", "ttl": "10s", "max-pause": "5s", "job-time": "1s"}, Faults: "pause=1"},
		Script: Script{Stop: "pause", For: "5s"},
	},
	{
		ID: "zkqueue", Title: "ZooKeeper",
		Text:   "A's session expires while A is paused. Its znode is deleted, and B's is the lowest.",
		Setup:  Setup{Protocol: "zkqueue", Params: map[string]string{"guard": "none", "session-timeout": "10s", "max-pause": "15s"}, Faults: "pause=1"},
		Script: Script{Stop: "pause", For: "15s"},
	},
	{
		ID: "redlock-jump", Title: "Redlock clock jump",
		Text:   "A client has its key on three of five nodes. One node's clock jumps ahead and expires that key, so a second client gets a majority too.",
		Setup:  Setup{Protocol: "redlock", Params: map[string]string{"ttl": "10s", "max-jump": "15s"}, Faults: "clock-jump=1"},
		Script: Script{Stop: "none", Jump: "15s", Nodes: 1},
		// The script gives the client every node, so it survives one jump, and the page shows the
		// check's counterexample instead. A timed check would exaggerate the jump.
		Timing: "any",
	},
}
