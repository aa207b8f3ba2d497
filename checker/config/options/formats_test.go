package options

import (
	"strings"
	"testing"

	"lockcheck/model/effort"
	"lockcheck/specs"
)

// readText returns the flags and the caveats that files mean, or the error.
func readText(product string, files ...File) string {
	s, _ := Vocabulary{Options: specs.Entry{Name: product}.Options(), product: product}.Translate(nil)
	if err := s.ReadFiles(files); err != nil {
		return err.Error()
	}
	got := describeReadings(s) + ";"
	for _, c := range s.Caveats {
		if !isAssumption(c) {
			got += " " + c.Text
		}
	}
	for _, d := range s.Doubts {
		got += " " + d.Why + "; " + d.Fix()
	}
	return got
}

func TestFilesAsPeopleWriteThem(t *testing.T) {
	const k8s = "--lease-duration 60s --renew-deadline 40s --retry-period 5s;"
	for _, c := range []struct{ product, name, text, want string }{
		{"k8s-lease", "a.yaml", "l2: {leaseDuration: 60s, leaseRenewDeadline: 40s, leaseRetryPeriod: 5s}", k8s + " ReleaseOnCancel is taken to be off"},
		{"k8s-lease", "a.yaml", "leaseDurationSeconds: 60", "--lease-duration 60s;"},
		{"k8s-lease", "a.go", "c := C{\nLeaseDuration: 60 * time.Second,\nReleaseOnCancel: true,\n}", "--lease-duration 60s --release after-stop;"},
		{"k8s-lease", "a.go", "leaseDuration := time.Minute\nc := C{LeaseDuration: &leaseDuration}", "--lease-duration 1m;"},
		{"sqs", "a.yml", "functions:\n  f: {timeout: 90, environment: {DB_TIMEOUT: 5}}\nq: {VisibilityTimeout: 60, timeout: 1}", "--visibility-timeout 1m --work 1m30s;"},
		{"sqs", "a.tf", "resource \"aws_sqs_queue\" \"q\" {\n  visibility_timeout_seconds = 60\n}\n", "--visibility-timeout 1m;"},
		{"patroni", "a.yml", "dcs: {ttl: 40, failsafe_mode: true, member_slots_ttl: 30min}", "--ttl 40s; The model does not cover failsafe_mode"},
		{"patroni", "a.yml", "patroni_ttl: 60\npatroni_loop_wait: 5\ncache_ttl: 1", "--loop-wait 5s --ttl 1m;"},
		{"curator", "a.yml", "a: {ZOO_MAX_SESSION_TIMEOUT: 9000}\nb: {ZK_SESSION_TIMEOUT: 50000}", "--max-session-timeout 9s --session-timeout 50s;"},
		{"mysql", "a.cnf", "[mysqld]\nwait_timeout = 60\nmysqlx_wait_timeout = 5", "--wait-timeout 1m;"},
		{"redisson", "a.ini", "[r]\nlockWatchdogTimeout = 9000 ; ms", "--ttl 9s;"},
		{"redisson", "a.yml", "profile: @env@\nlockWatchdogTimeout: 9000", "--ttl 9s;"},
		{"redisson", "A.java", "lock.tryLock(1, 9, TimeUnit.SECONDS);", "--renewal off --ttl 9s;"},
		{"shedlock-jdbc", "a.yml", "lock-at-most-for: ${LIMIT:PT2M}", "--lock-at-most-for 2m; a.yml:1: lock-at-most-for PT2M is only a default"},
		{"shedlock-jdbc", "a.yml", "lock-at-most-for: ${job.limit:PT2M}\njob: {limit: PT9S}", "--lock-at-most-for 9s;"},
		{"shedlock-jdbc", "A.java", `@SchedulerLock(name = "a", lockAtMostFor = "PT9S") void run() {}`, "--lock-at-most-for 9s;"},
		{"redis-py", "a.py", "get(url, timeout=1)\nwith r.lock('a', timeout=9, blocking_timeout=2): pass", "--ttl 9s;"},
		{"k8s-lease", "a.go", `fs.DurationVar(&leaseDuration, "d", time.Minute, "help"); c := C{LeaseDuration: &leaseDuration}`, "--lease-duration 1m; a.go:1: LeaseDuration 1m is only a default"},
		{"bullmq", "a.js", "const lockDuration = 9000\nnew Worker(q, f, {lockDuration})", "--ttl 9s;"},

		// Options that have only a position.
		{"curator", "A.java", `CuratorFrameworkFactory.newClient(hosts, 9000, 1000, retry);`, "--session-timeout 9s;"},
		{"zookeeper", "A.java", `new ZooKeeper(hosts, 9000, watcher);`, "--session-timeout 9s;"},
		{"kazoo", "a.py", "LOCK_TIMEOUT = 1\nKazooClient(hosts, 9)", "--session-timeout 9s;"},
		{"kazoo", "a.yml", "lock: {session_timeout: 9}", "--session-timeout 9s;"},
		{"redis-py", "a.py", "r.lock('a', 9)\nr.lock('a', blocking=False)", "--ttl 9s;"},
		{"spring-redis", "A.java", `new RedisLockRegistry(factory, "a", 9000L);`, "--ttl 9s;"},
		{"redisson", "A.java", "lock.tryLockAsync(1, 9, SECONDS, thread); lock.tryLock(2, SECONDS);", "--renewal off --ttl 9s;"},
		{"redisson", "A.java", "c.setLockWatchdogTimeout(9000);\nlock.lock(lease, unit);", "--ttl 9s; A.java:2: leaseTime is computed"},
		{"redisson", "A.java", "c.setLockWatchdogTimeout(9000);\nvoid f(TimeUnit u) { lock.lock(5, u); }", "--ttl 9s; A.java:2: leaseTime is computed"},
		{"redisson", "A.kt", "c.setLockWatchdogTimeout(9000)\nfun f(u: TimeUnit) { lock.tryLock(1, 5, u) }", "--ttl 9s; A.kt:2: leaseTime is computed"},
		{"redisson", "A.java", "c.setLockWatchdogTimeout(9000);\nvoid f(String id) { rows.lock(5, id); }", "--ttl 9s;"},

		// Text for people sets nothing, but may hold the value.
		{"k8s-lease", "a.yaml", "description: try leaseDuration=9s\nleaseDuration: 60s", "--lease-duration 60s; a.yaml:1: a string mentions another value"},
		{"k8s-lease", "a.go", "log.Print(\"try leaseDuration=9s\")\nretryPeriod := time.Second", "a.go:1: leaseDuration is only mentioned in a string"},

		{"bullmq", "a.js", "new Worker(q, f, {lockDuration, lockRenewTime: 1000})", "a.js:1: lockDuration is computed"},
		{"curator", "a.yml", "zookeeper: {tickTime: 3000, timeout: 5000}", "a.yml:1: timeout resembles sessionTimeoutMs"},
		{"consul-go", "a.go", `e := api.SessionEntry{TTL: "10s", LockDelay: time.Second}`, "a.go:1: TTL resembles SessionTTL"},
		{"curator", "a.yml", "tickTime: 500\n---\ntickTime: 3000", "--max-session-timeout 10s --min-session-timeout 1s --tick 500ms / --max-session-timeout 1m"},
		{"pg-advisory", "a.conf", "tcp_user_timeout = 9000\ntcp_user_timeout = 0", "--tcp-user-timeout 9s / default"},
		{"bullmq", "a.js", "new Worker(q, f, {\nlockDuration: 5 * minute })", "a.js:2: lockDuration is computed, not a plain literal; write a literal, or give the value with --lockDuration"},
		{"k8s-lease", "a.yaml", "x: {leaseDuration: 60s, renewInterval: 40s}", "a.yaml:1: renewInterval resembles leader-elect-renew-deadline"},
		{"k8s-lease", "a.yaml", "leaseDuraton: 60s", "a.yaml:1: leaseDuraton resembles"},
		{"k8s-lease", "a.yaml", "leaseDuration: [60s]", "a.yaml:1: leaseDuration resembles"},
		{"k8s-lease", "a.yaml", "leaseDuration: 60s\ncache: {ttl: 5s}\nhttp: {retryInterval: 1s}", "--lease-duration 60s;"},
		{"k8s-lease", "a.yaml", "leaderElection: {enabled: false, leaseDuration: 60s}", "a.yaml:1: leaderElection.enabled: must be true"},
	} {
		if got := readText(c.product, File{Name: c.name, Text: []byte(c.text)}); !strings.HasPrefix(got, c.want) {
			t.Errorf("%s, %.80q:\ngot  %q\nwant %q", c.product, c.text, got, c.want)
		}
	}
}

func TestLargeFiles(t *testing.T) {
	effort.SkipBelow(t, effort.Extended)
	checkAll(t,
		one("redisson", "a.yml", strings.Repeat("lockWatchdogTimeout: 9000\n", 2000), "--ttl 9s"),
		one("redisson", "a.yml", "x: &x |\n"+strings.Repeat("  k=v\n", 999)+"y: ["+strings.Repeat("*x,", 999)+"]", "a.yml: its aliases expand too far"),
	)
}
