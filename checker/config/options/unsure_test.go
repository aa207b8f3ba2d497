package options

import "testing"

// A SAFE must hold for each value that the program may get. An unknown one allows no SAFE.
func TestAlternativesOfDoubtfulValues(t *testing.T) {
	const k8s, none = "k8s-lease", " | alternatives: none."
	const patch = "- {op: remove, path: /spec/template/spec/containers/0/args}"
	base := deployment("a", "{name: m, args: [--lease-duration=70s]}")
	rust := func(text, want string) scenario {
		return one("bullmq", "a.rs", text, "?a.rs: lockcheck does not know Rust"+want)
	}
	checkAll(t,
		one(k8s, "a.yml", "api: {retryPeriod: 4s}\nweb: {leaseDuration: 70s, retryPeriod: 4s}", "--retry-period 4s / --lease-duration 70s --retry-period 4s"),
		one(k8s, "a.yml", "api: {retryPeriod: 4s}\nweb: {leaseDuration: 70s, retryPeriod: 4s}\ncron: {retryPeriod: 4s}", "--retry-period 4s / --lease-duration 70s --retry-period 4s"),
		one(k8s, "a.yml", "api: {retryPeriod: 4s}\nweb: {leaseDuration: 70s}", "--retry-period 4s / --lease-duration 70s / --lease-duration 70s --retry-period 4s"),
		one("pg-advisory", "a.yml", "a: {tcp_keepalives_idle: 5}\nb: {tcp_keepalives_idle: 5, idle_session_timeout: 9000}", "--tcp-keepalives-idle 5s / --idle-session ends --tcp-keepalives-idle 5s --wait-timeout 9s"),
		two(k8s, ".yml", base, patch, "?b.yml:1: | alternatives: unknown."),
		two(k8s, ".yml", base, patch, "--lease-duration 9s"+none).with("--lease-duration=9s"),
		two(k8s, ".yml", base, "patchesStrategicMerge:\n- |\n  spec: {template: {spec: {containers: [{name: m, args: []}]}}}\n", "?b.yml: | alternatives: unknown."),
		two(k8s, ".yml", "args: [--lease-duration=70s]", "- {op: remove, path: /args}", "--lease-duration 70s"+none),

		// In an unknown language, what follows the start of a comment may be part of it.
		rust("let lock_duration = 9000;", none),
		rust("let lock_duration = 9000;\nlet s = [[0]];", none),
		rust("let s = [[0]]; let lock_duration = 9000;", " | alternatives: default."),
		rust("let lock_renew_time = 100;\nlet s = [[0]];\nlet lock_duration = 9000;", " | alternatives: --renew 100ms."),
		rust("let s = [[0]];\nlet lock_renew_time = 100;\nlet lock_duration = 9000;", " | alternatives: --ttl 9s; default; --renew 100ms."),
		rust("let s = [[0]];\nlet lock_duration = 9000;", none).with("--ttl=9s"),
		one("bullmq", "a.rs#L2", "let s = [[0]];\nlet lock_duration = 9000;", "?a.rs:"+none),
		rust("let s = [[0]];", none).and("b.yml", "\nlockDuration: 9000"),
	)
}

// --ttl replaces the lease, but --lockWatchdogTimeout only the default.
func TestFlagsForSeveralLocks(t *testing.T) {
	const (
		none    = " | alternatives: none."
		mixed   = "RLock l;\nl.lock(600, SECONDS);\nl.lock();\n"
		watched = "--lockWatchdogTimeout=9000"
	)
	checkAll(t,
		redisPy("r.lock('a', 9)\napp_lock('b', timeout=2)", "a.py:1: | would replace both").with("--ttl=7s"),
		redisPy(pythonClient+"r.lock('a')", "?a.py:3: this lock never expires | --ttl 7s;"+none).with("--ttl=7s"),
		redisson(mixed, "--ttl 9s / --renewal off --ttl 600s").with(watched),
		redisson(mixed+"l.lock(f(), SECONDS);", "?A.java:5: this lock has a lease that lockcheck cannot compute | \n--ttl 9s / --renewal off --ttl 600s;").with(watched),
		redisson("RLock l;\nl.lock(600, SECONDS);", "?a lock without a lease gets --lockWatchdogTimeout 9000 | \n--renewal off --ttl 600s;").with(watched),
		redisson("RLock l;\nl.lock(-1, SECONDS);", "--ttl 9s | !caveat"+none).with(watched),
		redisson("RLock l;\nl.lock();\nwithLock(leaseTime = \"2s\");", "--renewal off --ttl 2s / --ttl 9s").with(watched),
	)
}
