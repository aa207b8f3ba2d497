package options

import (
	"slices"
	"strings"
	"testing"

	"lockcheck/checker/report"
	"lockcheck/specs"
)

const (
	leaseOnly = "--! duration TTL 30s \"a\" role lease\n"
	renewable = leaseOnly + "--! duration RENEW TTL/3 \"a\"\n"
)

func (s scenario) withModel(text string) scenario {
	s.files[modelFile] = text
	return s
}

func TestRenewalIntervalIsNeverDroppedSilently(t *testing.T) {
	settings := func(text, want string) scenario { return redisPy("LOCK_TIMEOUT = 10\n"+text, want) }
	yaml := func(text, want string) scenario { return one("symfony", "a.yml", "lock: {ttl: 10}\n"+text, want) }
	for _, s := range []scenario{ // want has the places in the warning
		settings("LOCK_REFRESH_INTERVAL = 5", "a.py:2: LOCK_REFRESH_INTERVAL"),
		settings("LOCK_EXTEND_EVERY = LOCK_TIMEOUT / 2", "a.py:2: LOCK_EXTEND_EVERY"),
		settings("HEARTBEAT_SECONDS = 5\nKEEP_ALIVE_PERIOD = 5", "a.py:2: HEARTBEAT_SECONDS and a.py:3: KEEP_ALIVE_PERIOD"),
		settings("LEASE_RENEWAL_MS = os.getenv('R', 500)", "a.py:2: LEASE_RENEWAL_MS"),
		yaml("locks: {renewal: {interval: 5s}}", "a.yml:2: locks.renewal.interval"),
		yaml("lock_refresh: ${T}", "a.yml:2: lock_refresh"),
		settings("LOCK_RENEWAL = 5; LOCK_RENEWAL = 6", "a.py:2: LOCK_RENEWAL"),
		yaml("refresh: 5s", "a.yml:2: refresh"),
		one("patroni", "a.yml", "db: {loop_wait: 5, renewInterval: 5s, dnsRefresh: 5s}", "a.yml:1: db.renewInterval"),
		one("symfony", "a.yml#a.ttl", "a: {ttl: 10}\nb: {jobRenewal: 5s}", "a.yml:2: b.jobRenewal").with("a.yml#b.jobRenewal"),
		one("bullmq", "a.js", "f({lockDuration: 9000, heartbeatInterval: 5000})", "a.js:1: f.heartbeatInterval"),
		one("", "a.yml", "ttl: 10s\nrefreshInterval: 5s", "a.yml:2: refreshInterval"),
		settings("LOCK_REFRESH_INTERVAL = 5", "a.py:2: LOCK_REFRESH_INTERVAL").pinned("read LOCK_TIMEOUT"),

		// The check has the interval, or cannot take one.
		settings("LOCK_REFRESH_INTERVAL = 5", "").with("--renew=5s"),
		settings("LOCK_REFRESH_INTERVAL = 5", "").withModel(leaseOnly),
		one("bullmq", "a.js", "const LOCK_RENEWAL = 5000\nf({lockDuration: 9000, lockRenewTime: LOCK_RENEWAL})", ""),
		one("etcdctl", "a.sh", "etcdctl lock --ttl=10 --keepalive-time=2s", ""),

		// These are other settings.
		settings("TOKEN_REFRESH_INTERVAL = 5\nLOCK_RENEW_RETRIES = 3\nLOCK_RENEW_TIMEOUT = 3", ""),
		settings("LOCK_AUTO_RENEWAL = True\nLOCK_RENEW_INTERVAL = 0\nlock_renew_time = now()", ""),
		settings("lock.extend(30)\nlock.renew()", ""),
		yaml("cache: {refreshInterval: 5s}", ""),
		one("symfony", "a.yml#a", "a: {ttl: 10}\nb: {lockRenewal: 5s}", ""),
	} {
		if s.files[modelFile] == "" {
			s.withModel(renewable)
		}
		read, err := s.read(strings.Fields(s.args))
		got := ""
		if i := slices.IndexFunc(read.Caveats, func(c specs.Caveat) bool { return strings.Contains(c.Fix, "--renew") }); i >= 0 {
			got, _, _ = strings.Cut(read.Caveats[i].Text, " may be")
			if _, err := report.ParseFailOn(read.Caveats[i].Kind); err == nil {
				t.Errorf("--fail-on can reject %+v", read.Caveats[i])
			}
		}
		if err != nil || got != s.want {
			t.Errorf("%s of %q: got %q, %v, want %q", s.args, s.files[strings.Fields(s.args)[0]], got, err, s.want)
		}
	}
}
