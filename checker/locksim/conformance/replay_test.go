package conformance

import (
	"testing"
	"time"

	"lockcheck/checker/locksim"
)

// Release 0.3.0 (commit c026b1c) printed these strings.
func TestStoredReplayStrings(t *testing.T) {
	for _, c := range []struct {
		replay string
		lease  time.Duration
		setup  locksim.Setup
		want   locksim.Property
	}{
		{"1/8:cut:takeover@88102731", recipeLease, recipe{setNX, checkedRenew, getThenDel}.setup, locksim.NoWrongRelease},
		{"1/0:lose-response@e6d0502c", recipeLease, recipe{setNXThenExpire, checkedRenew, checkedRelease}.setup, locksim.Recoverable},
		{"1/4:cut:takeover@5194dee3", recipeLease, recipe{hashAcquire, expire, hashRelease}.setup, locksim.MutualExclusion},
		{"1/6:stall:takeover@230d17e2", redsyncLease, redsyncLock, locksim.NoStaleWrite},
		{"1/2:delay-response:takeover@3777aafd", clientGoLease, clientGoLock(false, 0), locksim.MutualExclusion},
	} {
		r := locksim.Explore(t, locksim.Options{Lease: c.lease, Replay: c.replay}, c.setup)
		if r.Violations[c.want] == nil || r.Incomplete != "" {
			t.Errorf("want a violation of %s, got:\n%s", c.want, r)
		}
	}
}
