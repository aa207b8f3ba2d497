package main

// storedFiles has a row for each release, with the commands that its samples must still pass.
var storedFiles = map[string][]storedCommands{
	"0.1.0": {
		exits(0, "compare suite.yaml", "compare suite.yaml --baseline baseline.json").printing("6 checks"),
		exits(1, "replay race.json", "replay race.itf.json").printing("no-stale-write is violated after 13 steps"),
		unsafe("replay race-in-time.json"),
		exits(0, "replay steps.json", "replay steps.itf.json").printing("2 steps"),
		exits(1, "check own.murphi", "replay own.json own.murphi").printing("one-holder is violated after 2 steps"),
	},

	// The my-* models include library parts, so they depend on the names in those.
	"0.2.0": {
		replays("curator-timed.json", "etcd-fair.json", "invariant.itf.json", "k8s-lease.json", "my-row-lease.json my-row-lease.murphi",
			"redisson.json", "redlock.json", "terraform.json", "ttl.json", "zkqueue.json"),
		unsafeModels("my-row-lease.murphi", "my-ttl.murphi", "my-zkqueue.murphi", "starter.murphi"),
	},

	"0.3.0": {
		suitePasses("suite.yaml", "suite.yaml --baseline baseline.json"),
		replays("consul-short-lease.json", "curator-pause.json", "k8s-pause.itf.json", "liquibase.json", "mongodb.json",
			"patroni-pause.json", "redlock-clock-jump.json", "sqs.json", "ttl.json", "zkqueue.json"),
	},

	"0.4.0": {
		exits(3, "compare suite.yaml", "compare suite.yaml --baseline baseline.json").printing("a pause never comes"), // in my-ttl.murphi
		replays("consul-failover.json", "dynamodb-outage.itf.json", "etcd-outage.json", "k8s-outage-v2.json", "patroni-outage.json",
			"redlock-clock-jump.json", "ttl-v2.json"),
		unsafeModels("my-redlock.murphi", "my-ttl.murphi", "my-zkqueue.murphi"),
	},

	"0.5.0": {
		suitePasses("lockcheck.yaml --baseline baseline.json"),
		replays("chubby-two-writes.json", "k8s-silent-v2.json", "lost-update.json", "my-heartbeat.json my-heartbeat.murphi",
			"pg-advisory.itf.json", "ttl-failover.json"),
		unsafeModels("my-etcd.murphi", "my-heartbeat.murphi", "my-redlock.murphi", "my-ttl.murphi", "my-zkqueue.murphi"),
	},

	"0.6.0": {
		suitePasses("lockcheck.yaml --baseline baseline.json"),
		replays("herd.itf.json", "pg-lost-update.json", "redlock-jump.json", "redlock-timed-v2.json"),
		unsafeModels("my-redisson.murphi", "my-redlock.murphi", "my-redsync.murphi"),
	},

	"0.7.0": {
		suitePasses("suite.yaml"),
		exits(0, "compare ttl,ttl-fencing,my-lock.murphi --faults pause,clock-jump,duplicate"+tableBaseline).printing("PASSED"),
		replays("redlock-token.json", "reverted-write-v2.json"),
		unsafeModels("my-lock.murphi", "my-redlock.murphi"),
	},

	// TestReleaseGoModelKeepsItsResults runs this release's Go program.
	"0.8.0": {
		exits(3, "compare suite.yaml").printing(asksForJob),
		suitePasses("suite.yaml", "suite.yaml --baseline suite-baseline.json").after(statesJob("waits for its write")),
		exits(0, "compare ttl,ttl-fencing,my-lock.murphi"+tableBaseline).printing("PASSED"),
		replays("curator-job-time.json", "etcd-stale-leader-v2.json", "write-timeout.json", "zkqueue-no-recheck.json"),
		unsafeModels("my-lock.murphi", "my-redis.murphi"),
		exits(0, "check --brief my-cas.murphi").printing("SAFE"),
	},

	"0.9.0": {
		exits(0, table9+" --fencing",
			"check my-zkqueue.murphi --fencing --recheck no --lost timer-keeps-node --faults partition=1 --property no-stale-write --quiet"),
		exits(1, table9, "check my-redlock.murphi --quiet", "replay no-lock-v2.json"),
		exits(0, "check redisson --ttl 30s --pause 15s"+asJSON).withKeysOf("safe-with-fix-v2.json"),
	},

	"0.10.0": {
		exits(0, table10, suiteGate, fencedTTL),
		exits(1, "check my-lock.murphi --quiet", "check my-heartbeat.murphi --quiet", "replay job-time-v2.json"),
		exits(0, fencedTTL).after(ownPart("guard")),
		exits(1, table10, suiteGate).after(ownPart("guard"), replace("own.murphi", `("newest-was-issued")[^;]*`, "$1 true")),
	},

	"0.11.0": {
		exits(0, own11, table11+" --fencing"),
		exits(3, suiteGate).printing(asksForJob),
		exits(0, suiteGate).after(replace("suite.yaml", `"off"}\n  durations: {`, "${0}job-time: 1s, ")),
		exits(1, table11, "replay implied-renewal-v2.json"),
		exits(1, "check my-lock.murphi --quiet", "check my-heartbeat.murphi --quiet", "check my-zkqueue.murphi --quiet"),
		// Both flags imply a breaker.
		exits(1, own11+" --break-after 10s", own11+" --notice logged"),
		exits(0, own11+" --break-after 10s --breaker off", own11+" --notice logged --breaker off"),
	},

	"0.12.0": {
		exits(0, fenced, fenced+" --workload rmw --reads fenced", table12+" --fencing", suiteGate),
		exits(3, jumps12+"2s").printing("job < 28s"),
		exits(0, jumps12+"2s --job-time 1s"),
		exits(1, fenced+" --index plain", fenced+" --workload rmw", table12, jumps12+"40s"),
		exits(1, "check my-heartbeat.murphi --quiet", "check my-ttl.murphi --quiet", "replay index-v2.json my-lock.murphi", "replay clock-jump.json"),
		exits(0, fenced).after(ownPart("observer")),
		exits(1, fenced).after(ownPart("observer"), replace("my-lock.murphi", `version := version \+ 1;`, "")),
	},

	"0.13.0": {
		exits(0, ownStuck, fenced, table13+" --fencing", suiteGate),
		exits(1, ownStuck+" --wake forgets", table13),
		exits(1, fenced+" --property no-cross-resource-stale-write", fenced+" --bug late-write", "check my-lock.murphi --fencing --faults crash --quiet"),
		exits(1, "check my-heartbeat.murphi --quiet", "check my-zkqueue.murphi --quiet"),
		exits(1, "replay findings-v2.json my-lock.murphi", "replay no-lock.itf.json my-lock.murphi", "replay deadlock.json own.murphi"),
		exits(0, fenced).after(ownPart("observer")),
		exits(1, ownStuck).after(replace("own.murphi", "--! final", "")),
		exits(0, ownStuck+" --wake forgets").after(replace("own.murphi", " optional", "")),
	},

	"0.14.0": {
		exits(3, suiteGate).printing(asksForJob),
		exits(0, suiteGate).after(statesJob("take.js")),
		exits(0, table14, redisson14+"15s --job-time 1s", fenced, ownStuck, ownStuck+" --clients 3", "check redis --config take.js#takeInvoice --max-failover 40s"),
		exits(3, redisson14+"15s"), // its lock with a lease is not renewed
		exits(1, redisson14+"25s", ownStuck+" --batch=false", "check my-heartbeat.murphi --quiet"),
		exits(3, "check redis --config take.js --max-failover 40s"), // its other SET NX fails
		exits(1, "replay failed-release-v2.json", "replay failed-unlock.json", "replay lost-update.json my-lock.murphi"),
		exits(3, suiteGate).after(replace("take.js", `"EX", 30`, `"EX", 3`)).printing("fails with set.EX 3"), // it may be a marker
		exits(1, suiteGate).after(replace("take.js", `new Redis\(\);`, `$0 redis.set("mail", token, "EX", 45, "NX");`)),
		exits(1, fenced).after(replace("my-lock.murphi", "note_leave_early", "note_leave")),
		exits(1, table14).after(replace("my-lock.murphi", `if READS = fenced then newest := token\[c\]; end;`, "")),
		exits(0, ownStuck).after(replace("own.murphi", "role deferred", "role optional")),
		exits(1, ownStuck).after(replace("own.murphi", "role deferred", "optional")),
		exits(1, fenced+" --workload rmw").after(ownPart("observer")),
		exits(0, fenced+" --workload rmw --reads fenced").after(ownPart("observer")),
	},

	"0.15.0": {
		exits(3, suiteGate).printing(asksForJob),
		exits(0, suiteGate).after(replace("suite.yaml", `(?m)^  pause: .*\n`, "${0}  durations: {job-time: 1s}\n")),
		exits(0, fenced, table15, takeover15+" --fixed true", "code curator --parent container"),
		exits(1, "check my-lock.murphi --faults pause --quiet", takeover15),
		replays("curator-sequence-v2.json", "local-copy-v2.json my-lock.murphi"),
		exits(1, fenced).after(replace("my-lock.murphi", `phase\[c\] := closing;`, "$0 note_end(c);")),
		exits(1, table15).after(replace("my-lock.murphi", `GUARD = none \| t >= newest`, "true")),
		exits(1, suiteGate).after(replace("Billing.java", `ofSeconds\(30\)`, "ofSeconds(3)")), // its other lock passes
		exits(1, suiteGate).after(replace("tasks.py", "timeout=30", "timeout=3")),
		exits(1, suiteGate).after(replace("rate.py", `ex=1\)`, "ex=2)")),

		exits(0, "threshold redis-py --config tasks.py"+asJSON).withKeysOf("threshold-v2.json"),
		exits(0, "check redis-py --config tasks.py --pause 5s --job-time 1s"+asJSON).printing(`"kind": "code"`),
		exits(3, "check node-redlock --config take.ts --max-failover 2m"+asJSON).printing(`"kind": "config"`, "retryDelay"),
		exits(0, "explain ttl-fencing --faults none"+asJSON, smallMap+asJSON).printing(`"conditions"`),
		exits(0, "compare ttl --faults none -o t.csv").writing("t.csv", "protocol,"),
		exits(0, "compare ttl --faults none -o t.xml").writing("t.xml", "<testsuite"),
		exits(0, smallMap+" -o m.svg").writing("m.svg", "<svg"),
		exits(0, "check ttl --faults none -o r.htm").writing("r.htm", "<html"),
		exits(0, "graph ttl -o race.dot").writing("race.dot", "digraph lockcheck"),
	},

	"0.16.0": {
		exits(3, suiteGate).printing("wrapped.py:9"), // its SETNX may be a lock
		exits(0, suiteGate+" --update-pins=ignored").after(statesJob("tasks.py")),
		exits(0, table16, takeover15, "check ttl --fencing --fail-on assumed --quiet"),
		exits(1, "check my-ttl.murphi --fencing --quiet", takeover15+" --split true"),
		replays("slow-takeover-v2.json"),
		// These keys are names in the generic model, whose run the model's own has replaced.
		exits(1, takeover16+" --split true"+asJSON).withKeysOf("slow-takeover-v2.json",
			".config.params.expires", ".config.timing.durations.wait", ".properties.trace.start.late", ".properties.trace.why.values.late"),
		exits(0, "check my-ttl.murphi --fencing --quiet").after(replace("my-ttl.murphi", "--! off-by-default ", "${0}storage-restart,")),
		exits(1, table16).after(replace("my-ttl.murphi", `!FENCED \| t >= highest`, "true")),
		exits(3, "compare my-ttl.murphi,redis --pause 5s --expect no-data-loss", "check ttl-fencing --faults crash --workload rmw --fail-on assumed --quiet"),
		exits(2, "init my-ttl.murphi,redis --pause 5s --force"),
		exits(0, takeover16).after(replace("my-heartbeat.murphi", `takeover TTL \+ SKEW`, "takeover TTL")).printing("at most 32s"),
		exits(3, takeover16).after(replace("my-heartbeat.murphi", `, TTL \+ SKEW\]`, ", inf)")).printing("for ever for Expire"),

		exits(1, suiteGate).after(replace("tasks.py", "timeout=30", "timeout=3")),
		exits(1, suiteGate).after(replace("wrapped.py", "ex=30", "ex=90")),
		exits(2, "check redis-py --config tasks.py --max-failover 1m").after(replace("tasks.py", ", timeout=30", "")),
		exits(3, "check node-redlock --config take.ts --max-failover 2m"+asJSON).printing("retryCount"),
		exits(0, "check ttl --faults crash"+asJSON).printing(`"advice"`),
	},

	"0.17.0": {
		replays("race.json", "redlock-v2.json", "redlock.itf.json", "stuck.json my-heartbeat.murphi"),
		suitePasses("lockcheck.yaml --baseline suite-baseline.json"),
		exits(0, "compare my-lock.murphi,zkqueue --fencing --faults pause,crash"+tableBaseline),
	},

	"0.18.0": {
		replays("redlock-renew.json", "redlock-renew.itf.json", "late-takeover.json my-heartbeat.murphi"),
		exits(0, table18+asJSON).withKeysOf("takeover-v2.json"),
		exits(0, table18+" --baseline takeover-baseline.json"),
		exits(0, "compare my-lock.murphi,zkqueue --expect no-data-loss --fencing --faults pause,crash"+tableBaseline).printing("baseline does not say whether"),
		suitePasses("gate/lockcheck.yaml --baseline gate/suite-baseline.json"),
	},

	"0.19.0": {
		replays("redlock-validity.json", "late-takeover.json my-heartbeat.murphi"),
		exits(0, table18+" --baseline choice-baseline.json",
			"compare my-lock.murphi,zkqueue --expect no-data-loss --fencing --faults pause,crash"+tableBaseline),
		suitePasses("gate/lockcheck.yaml --baseline gate/suite-baseline.json"),
	},
}

// The commands that the table repeats. A number names the release whose samples they fit.
const (
	asJSON        = " --format json"
	tableBaseline = " --baseline lockcheck-baseline.json"
	suiteGate     = "compare suite.yaml --baseline suite-baseline.json"
	fenced        = "check my-lock.murphi --fencing --faults pause --quiet"
	fencedTTL     = "check my-ttl.murphi --fencing --faults pause --quiet"
	ownStuck      = "check own.murphi --deadlock stuck --quiet"
	smallMap      = "map ttl --faults pause=1 --x ttl=10s..20s:2 --y max-pause=5s..15s:2"

	table9     = "compare zkqueue,my-lock.murphi --faults pause" + tableBaseline
	table10    = "compare my-lock.murphi,own.murphi --faults pause" + tableBaseline
	table11    = "compare my-lock.murphi" + tableBaseline
	own11      = "check own.murphi --faults pause --quiet"
	table12    = "compare my-lock.murphi --clients any --faults none,pause" + tableBaseline
	jumps12    = "compare redis,zkqueue --faults none --baseline clock-jump-baseline.json --clock-jump "
	table13    = "compare my-lock.murphi --faults pause,crash --clients 2" + tableBaseline
	table14    = "compare my-lock.murphi --fencing --faults pause --clients 2" + tableBaseline
	redisson14 = "check redisson --config Jobs.java --lockWatchdogTimeout 30s --quiet --pause "
	table15    = "compare my-lock.murphi,ttl-fencing --expect no-data-loss --fencing --faults pause" + tableBaseline
	takeover15 = "check my-heartbeat.murphi --fencing --max-failover 40s --quiet"
	table16    = "compare my-ttl.murphi,zkqueue --fencing --clients 2 --faults pause,storage-restart" + tableBaseline
	takeover16 = "check my-heartbeat.murphi --fencing --max-failover 40s"
	table18    = "compare redis etcd --ttl 40s --job-time 20s --pause 8s --max-failover 60s"
)
