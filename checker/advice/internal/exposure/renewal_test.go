package exposure_test

import (
	"fmt"
	"strings"
	"testing"

	"lockcheck/checker/advice/internal/exposure"
	"lockcheck/checker/report"
	"lockcheck/checker/report/phrase"
	"lockcheck/checker/request"
	"lockcheck/checker/verify/plantest"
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

func TestLongerLeaseNamesTheRenewalInAFile(t *testing.T) {
	const code = "import redis\nlock = r.lock('job', timeout=10)\nlock.extend(10)"
	file := request.ConfigFile{Name: "job.py", Text: []byte(code)}
	p := planFor(t, "redis-py", request.Request{ConfigFiles: []request.ConfigFile{file}, Faults: "none", Params: map[string]string{"job-time": "1m"}})
	plantest.Equal(t, "the place", plantest.Must(exposure.LongerLease(t.Context(), p)).RenewedAt, "job.py:3")
}

// Only the user's own figure says that a job outlasts the lease.
func TestLongerLeaseIsNotOfferedForADefaultJob(t *testing.T) {
	for words, want := range map[string]bool{"ttl=5s": false, "ttl=5s work=6s": true} {
		p := plantest.Plan(plantest.Model("lease"), "timed faults=none "+words)
		if got := plantest.Must(exposure.LongerLease(t.Context(), p)) != nil; got != want {
			t.Errorf("%s: got %t", words, got)
		}
	}
}

func TestLongerLeaseSaysWhatTheRequestStillViolates(t *testing.T) {
	for faults, want := range map[string]string{
		"none":       "19m0s leaves  []",
		"clock-jump": "19m0s leaves no-stale-write [clock-jump]",
	} {
		p := plantest.Plan(plantest.Library("shedlock-jdbc"), "lock-at-most-for=10m job-time=15m faults="+faults)
		var e report.Exposure
		if err := exposure.AddLongerLease(t.Context(), p, report.Requirements{}, &e); err != nil || e.Lease.Undecided {
			t.Fatalf("%s: got %+v and %v", faults, e.Lease, err)
		}
		plantest.Equal(t, faults, fmt.Sprintf("%s leaves %s %v", e.Lease.Value, e.Lease.Leaves, e.Lease.Faults), want)
	}
}
