package options

import (
	"strings"
	"testing"

	"lockcheck/checker/report/phrase"
	"lockcheck/specs"
)

func TestFlagsOfRequest(t *testing.T) {
	const (
		ttl     = "--! duration TTL 30s \"a\" role lease\n"
		lease   = "--! duration LEASE_DURATION 30s \"a\" role lease\n--! duration DRIFT 1% \"a\"\n"
		work    = "--! duration BUSY 1s \"a\" role work\n"
		delayed = "const LOCK_DELAY: false; --! param lock-delay \"a\"\n"
	)
	for _, c := range []struct{ product, model, flags, want string }{ // want is the flags and the echo, or the error
		{"redisson", ttl, "lock_watchdog_timeout=9000", "--ttl 9s; --lock_watchdog_timeout 9000 is --ttl 9s"},
		{"redisson", ttl, "leaseTime=9s", "--renewal off --ttl 9s; --leaseTime 9s is --ttl 9s --renewal off"},
		{"redisson", ttl, "leaseTime=9s renewal=checked", "--renewal checked --ttl 9s; --leaseTime 9s is --ttl 9s"},
		{"redisson", ttl, "leaseTime=0s", "; "},
		{"redisson", ttl, "leaseTime=soon", "--leaseTime soon: want a duration with its unit, such as 30s or PT30S"},
		{"redisson", ttl, "ttl=9s", "--ttl 9s; "},
		{"redisson", ttl, "ttl=PT9S", "--ttl 9s; --ttl PT9S is --ttl 9s"},
		{"redisson", ttl, "ttl=2*RENEW", "--ttl '2*RENEW'; "},
		{"redisson", ttl, "lockWatchdogTimeout=9000 ttl=9000ms", "--ttl 9000ms; --lockWatchdogTimeout 9000 is --ttl 9s"},
		{"redisson", ttl, "lockWatchdogTimeout=9000 ttl=5s", "--ttl 5s conflicts with --lockWatchdogTimeout 9000"},
		{"redisson", ttl, "retryAttempts=many", "--retryAttempts many: want a whole number of at most 65535"},
		{"redisson", ttl, "unknown=1", "--unknown 1; "},
		{"spring-redis", ttl, "redisLockType=fast", "--redisLockType fast: want pub_sub_lock or spin_lock"},
		{"patroni", ttl, "etcd-addresses=0", "--etcd-addresses 0: want a whole number from 1 to 65535"},
		{"patroni", ttl, "etcd-addresses=2.5", "--etcd-addresses 2.5: want a whole number from 1 to 65535"},
		{"curator", ttl, "tickTime=200000h", "--tickTime 200000h: the duration is invalid or too long"},
		{"consul", ttl + delayed, "lock-delay=true", "--lock-delay true; "},
		{"consul", ttl + delayed, "LockDelay=5s", "--locked 5s; --LockDelay 5s is --locked 5s"},

		// --ttl is every lock's lease, and yields to the lock's own name for it.
		{"", lease, "ttl=9s", "--lease-duration 9s; --ttl 9s is --lease-duration 9s"},
		{"", lease, "ttl=9s drift=2%", "--drift 2% --lease-duration 9s; --ttl 9s is --lease-duration 9s"},
		{"", lease, "ttl=9s lease-duration=5s", "--lease-duration 5s; --ttl 9s is not used, because --lease-duration sets the lease"},
		{"", lease, "ttl=soon lease-duration=5s", "--ttl soon: want a duration with its unit, such as 30s or PT30S"},
		{"", lease, "leaseDuration=5s", "--lease-duration 5s; --leaseDuration 5s is --lease-duration 5s"},
		{"", lease + `--! duration TTL 1s "of a cache"`, "ttl=9s lease-duration=5s", "--lease-duration 5s --ttl 9s; "},
		{"", lease + `const TTL: false; --! param ttl "a"`, "ttl=0 lease-duration=5s", "--lease-duration 5s --ttl 0; "},
		{"", work, "ttl=PT9S", "--ttl PT9S; "},

		// Only a user's model needs a duration for the work.
		{"", work, "job-time=PT9S", "--job-time 9s; --job-time PT9S is --job-time 9s"},
		{"", ttl, "job-time=PT9S", "--job-time PT9S; "},
		{"redisson", ttl, "job-time=PT9S", "--job-time 9s; --job-time PT9S is --job-time 9s"},
		{"redisson", delayed, "job-time=PT9S", "--job-time PT9S; "},
	} {
		params := map[string]string{}
		for flag := range strings.FieldsSeq(c.flags) {
			name, value, _ := strings.Cut(flag, "=")
			params[name] = value
		}
		var got string
		if s, err := Of(parseModel(c.model), specs.Entry{Name: c.product}).Translate(params); err != nil {
			got = err.Error()
		} else {
			got = phrase.Flags(s.Flags()) + "; " + strings.Join(s.Echo, "; ")
		}
		if got != c.want {
			t.Errorf("%s %q with %s:\ngot  %s\nwant %s", c.product, c.model, c.flags, got, c.want)
		}
	}
}

func TestRespell(t *testing.T) {
	options := specs.Entry{Name: "k8s-lease"}.Options()
	for key, want := range map[string]string{
		"LEADER_LEASE_DURATION": "LEADER_RENEW_DEADLINE", "a.leaseDurationSeconds": "a.renewDeadlineSeconds", "LeaseDuration": "RenewDeadline",
		"leader-elect-lease-duration": "leader-elect-renew-deadline", "lease_duration": "renew_deadline", "leaseduration": "renewDeadline", "LIMIT": "",
	} {
		if got, ok := Respell(key, options[0], options[1]); got != want || ok != (want != "") {
			t.Errorf("%s: got %q, %t, want %q", key, got, ok, want)
		}
	}
}
