package exposure_test

import (
	"fmt"
	"strings"
	"testing"

	"lockcheck/checker/advice/internal/exposure"
	"lockcheck/checker/internal/plantest"
	"lockcheck/checker/report/phrase"
	"lockcheck/checker/request"
)

// Without its watchdog, the check would pass only by assuming a short job.
func TestTheFixOfARenewedLockKeepsItsWatchdog(t *testing.T) {
	params := map[string]string{"nodes": "1", "renew": "2s", "renew-from": "request", "retries": "unlimited"}
	fix := check(t, "node-redlock", request.Request{Params: params, Faults: "none", Timed: true}).Exposure.Fix
	if fix == nil || phrase.Flags(fix.Params) != "--retries limited" || !strings.Contains(fix.Title, "signal.aborted") {
		t.Errorf("got the fix %+v", fix)
	}
}

func TestLongerLeaseIsOnlyForALockThatIsNotRenewed(t *testing.T) {
	for _, c := range []struct{ lock, words, want string }{
		{"redisson", "job-time=1m", "none"},
		{"redisson", "leaseTime=10s job-time=1m", "leaseTime, which stops the renewal: true"},
		{"ttl", "job-time=1m", "ttl, which stops the renewal: false"},
	} {
		got := "none"
		p := plantest.Plan(plantest.Library(c.lock), "faults=none "+c.words)
		if lease := plantest.Must(exposure.LongerLease(t.Context(), p)); lease != nil {
			got = fmt.Sprint(lease.Option, ", which stops the renewal: ", lease.StopsRenewal)
		}
		plantest.Equal(t, c.lock+" "+c.words, got, c.want)
	}
}
