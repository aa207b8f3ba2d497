package exposure_test

import (
	"strings"
	"testing"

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
