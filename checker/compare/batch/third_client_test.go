package batch

import (
	"testing"

	"lockcheck/checker"
)

func TestCacheDoesNotHideTheLossOfAThirdClient(t *testing.T) {
	s := load(t, `protocol: zkqueue, faults: crash=1, params: {recheck: "no"}, expect: no-data-loss`)
	dir := t.TempDir()
	for _, state := range []string{"cold", "warm"} {
		third := run(t, s, Options{Cache: OpenCache(dir, "build")}).Checks[0].ThirdClient
		if third == nil || third.Result.Verdict != checker.Unsafe {
			t.Errorf("with a %s cache, a third client loses no data", state)
		}
	}
}
