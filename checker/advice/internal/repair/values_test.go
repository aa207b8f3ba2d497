package repair_test

import (
	"testing"

	"lockcheck/checker/verify/plantest"
	"lockcheck/model/effort"
)

func TestFixStatesTheDefaultsThatItReliesOn(t *testing.T) {
	effort.SkipBelow(t, effort.Standard)
	const watchdog = "a watchdog renews the holder's own lease"
	for _, c := range []struct{ lock, flags, want string }{
		{"redis", "ttl=8s job-time=3s clock-jump=5.3s", watchdog + ", with about 2.666s for the interval between renewals (--renew)"},
		{"redis", "ttl=9s job-time=4s clock-jump=5.3s", watchdog + ", with 3s for the interval between renewals (--renew)"},
		{"redis", "ttl=9s job-time=4s clock-jump=5.3s renewal=off renew=1s", watchdog},
		{"redisson", "leaseTime=10s job-time=8s pause=3s", "omit leaseTime, and give its value to lockWatchdogTimeout"},
		{"redlock", "nodes=3 ttl=10s faults=restart=1", "a restarted node stays down for longer than the longest TTL, with --away 10s in this check"},
		{"redis", "pause=1m", "storage rejects stale fencing tokens"},
	} {
		var titles []string
		found := false
		r := advise(t, plantest.Library(c.lock), c.flags)
		for _, remedy := range r.Remedies {
			titles = append(titles, remedy.Title)
			found = found || remedy.Title == c.want
		}
		if !found {
			t.Errorf("%s %s: no repair is %q in %q", c.lock, c.flags, c.want, titles)
		}
	}
}
