package advice_test

import (
	"cmp"
	"fmt"
	"strings"
	"testing"

	"lockcheck/checker/report"
	"lockcheck/checker/verdict/availability"
	"lockcheck/checker/verify"
	"lockcheck/checker/verify/plantest"
	"lockcheck/model/effort"
)

// The expected figures are derived by hand from each loop: the outages in which calls fail, hang,
// are never answered and lose their response, and then the failover. L is the lease, and R the
// time between renewals.
func TestAvailabilityFigures(t *testing.T) {
	effort.SkipBelow(t, effort.Extended)
	for _, c := range []struct{ settings, want string }{
		// The last retry before the deadline; the deadline; L - R; L + 4.4R.
		{"k8s", "8s 10s 0s 8s, 13s 23.8s"},
		{"k8s lease-duration=60s renew-deadline=40s retry-period=10s", "30s 40s 0s 30s, 50s 1m44s"},
		{"k8s lease-duration=137s renew-deadline=107s retry-period=26s", "1m44s 1m47s 0s 1m44s, 1m51s 4m11.4s"},
		// A call that begins just before the end waits for its timeout, and the next for R.
		{"k8s lease-duration=90s renew-deadline=60s rest.Config.Timeout=5s", "58s 58s 53s 58s, 1m28s 1m38.8s"},
		{"k8s rest.Config.Timeout=5s", "8s 10s 0s 8s, 13s 23.8s"},
		// The lease, rounded down, ends before the deadline.
		{"k8s lease-duration=15.9s renew-deadline=15s", "12s 13s 0s 12s, 13s 23.8s"},
		// The sixth attempt can fail at 21.236s, and the seventh come after L - R.
		{"etcd-go", "21.236s 39.5s 0s 21.236s, 39.5s 1m0.5s"},
		// The ping after 20s of silence times out at 50s. A new connection in the outage waits for 20s.
		{"etcd-go DialKeepAliveTime=10s", "21.236s 39.5s 20s 21.236s, 39.5s 1m0.5s"},
		// A new connection in a silent outage waits for the rest of the session.
		{"curator", "24.566s 26.666s 13.333s 24.566s, 26.666s 42s"},
		{"curator session-timeout=60s", "24.566s 26.666s 13.333s 24.566s, 26.666s 42s"},
		{"curator suspended=stops", "0s 13.333s 0s 0s, 26.666s 42s"},
		// 2.8 times the outage, plus the first wait, reaches L - R.
		{"kazoo", "2.331s 6.666s 2.933s 2.331s, 6.666s 12s"},
		// The session lasts for two ticks, and ends within a third.
		{"kazoo tickTime=10000", "4.712s 13.333s 6.267s 4.712s, 13.333s 30s"},
		// Detection + lock-delay; 2L + lock-delay + one retry.
		{"consul-go", "0s 5s 0s 0s, 20s 50s"},
		{"consul-go LockDelay=0ms", "0s 5s 0s 0s, 20s 50s"},
		{"consul-go health-check=off", "0s 7.5s 0s 0s, 37.5s 50s"},
		{"consul-go health-check=off MonitorRetries=3", "6s 7.5s 0s 6s, 37.5s 50s"},
		// Attempts to reconnect come at 10.078s and 18.181s. A failover takes up to three checks.
		{"bullmq", "10.078s 15s 0s 10.078s, 15s 1m30s"},
		{"bullmq stalledInterval=5s", "10.078s 15s 0s 10.078s, 15s 35s"},
		{"bullmq stalledInterval=50ms", "10.078s 15s 0s 10.078s, 15s 30.05s"},
		// A retry can fail for the last time 17s after the first attempt, and reconnecting takes up to 10.1s.
		{"redisson", "6.9s 19.9s 0s 6.9s, 19.9s 30s"},
		// The third member is tried after two thirds of retry_timeout.
		{"patroni", "7.2s 9s 6.668s 7.2s, 20s 40.5s"},
		{"patroni ttl=10s", "6.2s 8s 6s 6.2s, 19s 21.5s"},
		// The watchdog fires 15s after the last renewal, which may be 10s old.
		{"patroni watchdog=on safety_margin=-1", "3.2s 5s 3.334s 3.2s, 20s 40.5s"},
		{"dynamodb", "9.999s 14.999s 0s 0s, 15s 22s"},
		// The SDK sends a heartbeat again after 30s.
		{"dynamodb leaseDuration=71", "1m0.999s 30s 30.999s 0s, 1m6s 1m13s"},

		{"redis", "the lock never renews"},
		{"redisson renewal=off", "the lock never renews"},
		{"mongodb", "not modelled for mongodb"},
		{"k8s retry-period=500ms", "not modelled with --retry-period below 1s"},
		{"redisson retryAttempts=3", "not modelled with --retryAttempts 3"},
		{"patroni dcs=consul", "not modelled with --dcs consul"},
		{"dynamodb on-unavailable=keeps-lock", "not modelled with --on-unavailable keeps-lock"},
	} {
		words := strings.Fields(c.settings)
		options := []verify.Option{verify.Timed()}
		for _, setting := range words[1:] {
			name, value, _ := strings.Cut(setting, "=")
			options = append(options, verify.Param(name, value))
		}
		var found report.Tolerances
		if err := availability.AddFigures(t.Context(), plantest.PlanWith(words[0], options...), &found); err != nil || found.Limit != nil {
			t.Fatalf("%s: %v %v", c.settings, found.Limit, err)
		}
		a := found.Availability
		figures := fmt.Sprintf("%s %s %s %s, %s %s", a.Failing.FirstUnsafe, a.Hanging.FirstUnsafe, a.Silent.FirstUnsafe, a.LostResponse.FirstUnsafe, a.Shortest, a.Longest)
		if got := cmp.Or(a.Gap, figures); got != c.want {
			t.Errorf("%s: got %s, want %s", c.settings, got, c.want)
		}
	}
}
