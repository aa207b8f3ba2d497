package options

import (
	"os"
	"strings"
	"testing"

	"lockcheck/checker/report/phrase"
	"lockcheck/specs"
)

func TestReadFile(t *testing.T) {
	t.Chdir(t.TempDir())
	type params = map[string]string
	for _, c := range []struct {
		product, text string
		params        params
		want          string
	}{
		// A generic name counts beside another option.
		{"redis-semaphore", "jobs: {refreshInterval: 9000, lockTimeout: 10000}", nil, "--renew 9s --ttl 10s\n"},
		{"patroni", "db: {ttl: 20, loop_wait: 5}\ndns: {ttl: 60}", nil, "--loop-wait 5s --ttl 20s\n"},
		{"dynamodb-lock", "app: {leaseDuration: 20000, timeUnit: MILLISECONDS}", nil, "c:1: timeUnit: want seconds"},
		{"redis-py", "redis: {lock_timeout: 30, timeout: 5}", nil, "--ttl 30s\n"},

		// Other settings end in the same words.
		{"redis-py", "LOCK_BLOCKING_TIMEOUT=600", nil, "c: no option found"},
		{"kazoo", "zk.connection.timeout=600\nzk.session.timeout=6", nil, "--session-timeout 6s\n"},
		{"mysql", "INNODB_LOCK_WAIT_TIMEOUT=50\nMYSQL_WAIT_TIMEOUT=6", nil, "--wait-timeout 6s\n"},
		{"etcdctl", "command: [etcdctl, lock, --ttl=6]", nil, "--ttl 6s\n"},

		// A flag replaces the value, and not what the option implies.
		{"redisson", "leaseTime: ${T}", params{"ttl": "5s"}, "--renewal off --ttl 5s\n"},
		{"pg-advisory", "idle_session_timeout=${T}", params{"wait-timeout": "5s"}, "--idle-session ends --wait-timeout 5s\n"},
		{"redisson", "leaseTime: 5s", params{"renewal": "checked"}, "--renewal checked --ttl 5s\nchecks the lock at c:1\nc:1: leaseTime 5s is --ttl 5s\n"},
		{"k8s-lease", "args:\n- --leader-elect=$(E)\n- --lease-duration=20s", params{"leader-elect": "true"}, "--lease-duration 20s\n"},
	} {
		if err := os.WriteFile("c", []byte(c.text), 0o600); err != nil {
			t.Fatal(err)
		}
		s, invalid := Vocabulary{Options: specs.Entry{Name: c.product}.Options(), product: c.product}.Translate(c.params)
		if invalid != nil {
			t.Fatal(invalid)
		}
		err := s.ReadFiles([]File{{Name: "c"}})
		got := phrase.Flags(s.Flags()) + "\n" + strings.Join(s.Echo, "\n") + "\n"
		if err != nil {
			got = err.Error()
		}
		if !strings.HasPrefix(got, c.want) {
			t.Errorf("%s, %q:\ngot  %q\nwant %q", c.product, c.text, got, c.want)
		}
	}
}
