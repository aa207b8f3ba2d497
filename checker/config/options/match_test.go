package options

import (
	"fmt"
	"strings"
	"testing"
)

func TestNamesAndUnits(t *testing.T) {
	const k8s, none = "k8s-lease", "a.yml: no option found"
	symfony := func(text, want string) scenario { return one("symfony", "a.yml", text, want) }
	checkAll(t,
		one(k8s, "a.yml", "leaseDurationInMinutes: 2", "--lease-duration 2m"),
		one(k8s, "a.yml", "leaseDurationMs: 2_000", "--lease-duration 2000ms"),
		one(k8s, "a.yml", "leaseDurationMs: 2s", "--lease-duration 2s"),
		one(k8s, "a.yml", "seconds: 2", none),
		one(k8s, "a.yml", "maxLeaseDuration: 9s", none),
		one(k8s, "a.yml", "max: {leaseDuration: 9s}", "--lease-duration 9s"),
		one(k8s, "a.yml", "leaseDuration: 9s\nleaderElectSeconds: false", "--lease-duration 9s"),
		one(k8s, "a.yml", "args: [--lease-duration=9s, --disable-leader-election]", "a.yml:1: disable-leader-election: must be true"),
		one(k8s, "a.yml", "args: [--lease-duration=9s, --no-leader-elect=false]", "--lease-duration 9s"),
		one(k8s, "a.yml", "no: {leaseDuration: 9s, leaderElect: true}", "--lease-duration 9s"),
		one("azure-blob-lease", "a.yml", "leaseDurationSeconds: -1", "--takeover never"),

		// A common name counts at the top level, or after a mention of a lock.
		symfony("ttl: 9", "--ttl 9s"),
		symfony("default_ttl: 9", "--ttl 9s"),
		symfony("app: {lock: {ttl: 9}}", "--ttl 9s"),
		symfony("lock_ttl: 9", "--ttl 9s"),
		symfony("cache: {ttl: 9}", none),
		symfony("clock: {ttl: 9}", none),
		symfony("lock_cache_ttl: 9", "a.yml:1: lock_cache_ttl resembles"),
		symfony("lock: {read: {ttl: 9}}", none),
		one("curator", "a.yml", "zk_pool_session_timeout: 9000", "--session-timeout 9s"),
		one("curator", "a.yml", "zk: {kafka_session_timeout: 9000}", "a.yml:1: kafka_session_timeout resembles"),
		one("curator", "A.java", "zk.setPoolSessionTimeout(9000);", "--session-timeout 9s"),
		one("curator", "A.java", "web.setPoolSessionTimeout(9000);", "A.java: no option found"),
		one("sqs", "a.yml", "db: {function_timeout: 9}", "--work 9s"),
		one("sqs", "a.yml", "functions: {f: {db: {timeout: 9}}}", none),
		one("sqs", "a.yml", "Resources: {F: {Type: 'AWS::Lambda::Function', Properties: {Timeout: 9}}}", "--work 9s | of the job F"),
		one("sqs", "a.yml", "Resources: {F: {Type: 'AWS::EC2::Instance', Properties: {Timeout: 9}}}", none),
		one("curator", "a.yml", "zookeeper: {physics: {tickTime: 500}}", "--max-session-timeout 10s --min-session-timeout 1s --tick 500ms"),

		// A getter, or the name of a flag, sets nothing.
		one("shedlock-jdbc", "A.java", "f(lockAtMostFor = \"9s\", c.lockAtLeastFor(), c.isUsingDbTime());", "--lock-at-most-for 9s"),
		one("patroni", "a.py", "f(loop_wait=5, a=c.watchdog.mode())", "--loop-wait 5s"),
		one(k8s, "a.go", "c := C{RetryPeriod: time.Second, LeaseDuration: \"the lease-duration\"}", "a.go:1: LeaseDuration: want a duration"),
		one(k8s, "a.yml", "leaseDuration: 9s\nnote: try leaseDuration=9s leaderElect=1 retryPeriod=more", "--lease-duration 9s | !mentions"),
	)
}

// A key that may be meant as an option is refused, since the default would be checked in its place.
func TestLookalikes(t *testing.T) {
	const k8s, resembles = "k8s-lease", "a.yml:2: | resembles"
	lease := func(text, want string) scenario { return one(k8s, "a.yml", "retryPeriod: 1s\n"+text, want) }
	session := func(text, want string) scenario {
		return one("curator", "a.yml", "maxSessionTimeout: 9000\n"+text, want)
	}
	const leaseUnset, sessionUnset = "--retry-period 1s", "--max-session-timeout 9s"
	checkAll(t,
		lease("leaseDurationOverride: 9s", resembles),
		lease("leaseDurationOverride: ${T}", resembles),
		lease("leaseDurationOverride: yes", leaseUnset),
		lease("leaseDuratoin: 9s", resembles),
		lease("leaseDurationnn: 9s", resembles),
		lease("leaseDurxxxon: 9s", leaseUnset),
		lease("peaseDuration: 9s", leaseUnset),
		lease("leaseDuratoin: 9s", "--lease-duration 5s --retry-period 1s").with("--lease-duration=5s"),
		lease("election: {leaseTime: 9s}", resembles),
		lease("dhcp: {leaseTime: 9s}", leaseUnset),
		lease("dhcp: {leaderLeaseTime: 9s}", resembles),
		lease("election: {dhcpLeaseTime: 9s}", leaseUnset),
		lease("renewDeadlin: 9s\nleaseDuratoin: 9s", "a.yml:2: renewDeadlin"),
		lease("\nrenewDeadlin: 9s", "a.yml:3: renewDeadlin").and("b.yml", "leaseDuratoin: 9s"),
		session("zookeeper: {timeout: 9000}", resembles),
		session("sessionPool: {timeout: 9000}", resembles),
		session("lock: {sessionPool: {timeout: 9000}}", resembles),
		session("server: {servlet: {sessionPool: {timeout: 9000}}}", sessionUnset),
		session("http: {timeout: 9000}", sessionUnset),
		session("timeout: 9000", sessionUnset),
		one("symfony", "a.yml", "\nlock: {expiry: 9}", resembles),
		one("symfony", "a.yml", "lock: {retries: 9, default: 9}", "a.yml: no option found"),
		one("redis-py", "a.py", "r.lock('a', 9)\nLOCK_TTL = 5", "--ttl 9s"),
		one("redis-py", "a.py", "LOCK_TTL = 5", "a.py:1: LOCK_TTL resembles"),
		one("redis-py", "a.py", "CACHE_TTL = 5", "a.py: no option found"),
		lease("leaseDuratoin: 9s\nrenewDeadlin: 9s", "a.yml:2: leaseDuratoin"),
		one("symfony", "a.yml", "lock: {ttl: {a: 1}}", "a.yml: no option found"),
		one(k8s, "a.yml", "retryPeriod: 1s\n"+service("environment: [LEASE_DURATION_OVERRIDE]"), "a.yml:4: | resembles"),
		one(k8s, "a.yml", service("environment: [RETRY_PERIOD=1s]\n  db: {environment: [LEASE_DURATION_OVERRIDE]}"), "a.yml:4: LEASE_DURATION_OVERRIDE resembles | --config 'a.yml#not:services.db'"),
		one(k8s, "a.yml", service("environment: [RETRY_PERIOD=1s]\nx: {a: {LEASE_DURATION_OVERRIDE: '${LEASE_DURATION_OVERRIDE}'}}"), "a.yml:4: | resembles"),
		one(k8s, "a.yml", service("environment: [LEASE_DURATION_OVERRIDE]"), "a.yml:3: | resembles"),
	)
}

// The files may set options to at most 100 different values.
func TestLimitOfValues(t *testing.T) {
	lines := func(format string, n int) string {
		var text strings.Builder
		for i := range n {
			fmt.Fprintf(&text, format+"\n", i+1)
		}
		return text.String()
	}
	const flag = "--lease-duration=9s"
	checkAll(t,
		one("k8s-lease", "a.env", lines("LEASE_DURATION=%ds", 100), "--lease-duration 9s").with(flag),
		one("k8s-lease", "a.env", lines("LEASE_DURATION=%ds", 101), "a.env:101: the options have more than 100 different values").with(flag),
		one("k8s-lease", "a.env", lines("LEASE_DURATION=${T%d}", 100), "--lease-duration 9s").with(flag),
		one("k8s-lease", "a.env", lines("LEASE_DURATION=${T%d}", 101), "a.env:101: the options have more than 100 different variables").with(flag),
		one("redisson", "a.yml", "lockWatchdogTimeout: 9000\n"+lines("---\nspring.profiles: p%d", 99), "--ttl 9s"),
		one("redisson", "a.yml", "lockWatchdogTimeout: 9000\n"+lines("---\nspring.profiles: p%d", 100), "a.yml: more than 100 profiles"),
		one("redisson", "a.yml", "lockWatchdogTimeout: 9000\nspring.profiles.include:\n"+lines("- p%d", 100), "--ttl 9s"),
		one("redisson", "a.yml", "lockWatchdogTimeout: 9000\nspring.profiles.include:\n"+lines("- p%d", 102), "a.yml: more than 100 profiles are active"),
		one("redisson", "a.yml#x", lines("---\nspring.profiles: p%d", 12), "a.yml#x: no key | p12 and 1 more"),
		one("k8s-lease", "a.yml#x", lines("c%d: {leaseDuration: 9s}", 13), "a.yml#x: no key | c12 | !c13"),
		one("k8s-lease", "a.yml", lines("c%d: {leaseDuration: %[1]ds}", 13), "--lease-duration 1s / --lease-duration 2s / --lease-duration 3s / --lease-duration 4s / --lease-duration 5s / --lease-duration 6s / --lease-duration 7s / --lease-duration 8s / --lease-duration 9s / --lease-duration 10s / --lease-duration 11s / --lease-duration 12s / --lease-duration 13s"),
	)
}
