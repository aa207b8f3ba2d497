package options

import (
	"strings"
	"testing"

	"lockcheck/checker/report/phrase"
	"lockcheck/specs"
)

// readText returns the flags and the caveats that files mean, or the error.
func readText(product string, files ...File) string {
	s, _ := Vocabulary{Options: specs.Entry{Name: product}.Options()}.Translate(nil)
	if err := s.ReadFiles(files); err != nil {
		return err.Error()
	}
	got := phrase.Flags(s.Flags()) + ";"
	for _, c := range s.Caveats {
		got += " " + c.Text
	}
	return got
}

func TestFilesAsPeopleWriteThem(t *testing.T) {
	const k8s = "--lease-duration 60s --renew-deadline 40s --retry-period 5s;"
	for _, c := range []struct{ product, name, text, want string }{
		{"k8s-lease", "a.yaml", "l2: {leaseDuration: 60s, leaseRenewDeadline: 40s, leaseRetryPeriod: 5s}", k8s + " This assumes that ReleaseOnCancel is off"},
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
		{"redisson", "a.yml", strings.Repeat("lockWatchdogTimeout: 9000\n", 2000), "--ttl 9s;"},
		{"shedlock-jdbc", "a.yml", "lock-at-most-for: ${LIMIT:PT2M}", "--lock-at-most-for 2m; a.yml:1: lockAtMostFor PT2M is only a default"},
		{"shedlock-jdbc", "a.yml", "lock-at-most-for: ${job.limit:PT2M}\njob: {limit: PT9S}", "--lock-at-most-for 9s;"},
		{"shedlock-jdbc", "A.java", `@SchedulerLock(name = "a", lockAtMostFor = "PT9S") void run() {}`, "--lock-at-most-for 9s;"},
		{"redis-py", "a.py", "get(url, timeout=1)\nwith r.lock('a', timeout=9, blocking_timeout=2): pass", "--ttl 9s;"},

		{"bullmq", "a.js", "new Worker(q, f, {\nlockDuration: 5 * minute })", "a.js:2: lockDuration is computed, not a plain literal; give the value with --lockDuration"},
		{"k8s-lease", "a.yaml", "x: {leaseDuration: 60s, renewInterval: 40s}", "a.yaml:1: renewInterval resembles leader-elect-renew-deadline"},
		{"k8s-lease", "a.yaml", "leaseDuraton: 60s", "a.yaml:1: leaseDuraton resembles"},
		{"k8s-lease", "a.yaml", "leaseDuration: [60s]", "a.yaml:1: leaseDuration resembles"},
		{"k8s-lease", "a.yaml", "leaseDuration: 60s\ncache: {ttl: 5s}\nhttp: {retryInterval: 1s}", "--lease-duration 60s;"},
		{"k8s-lease", "a.yaml", "leaderElection: {enabled: false, leaseDuration: 60s}", "a.yaml:1: leaderElection.enabled: want true"},
		{"redisson", "a.yml", "x: &x |\n" + strings.Repeat("  k=v\n", 999) + "y: [" + strings.Repeat("*x,", 999) + "]", "a.yml: its aliases expand too far"},
	} {
		if got := readText(c.product, File{c.name, []byte(c.text)}); !strings.HasPrefix(got, c.want) {
			t.Errorf("%s, %.80q:\ngot  %q\nwant %q", c.product, c.text, got, c.want)
		}
	}
}
