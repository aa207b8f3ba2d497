package gostarter

import (
	"fmt"
	"testing"

	"lockcheck/checker/locktest"
	"lockcheck/checker/request"
	"lockcheck/checker/verify"
	"lockcheck/model/effort"
)

// init does not copy this file.

func TestBothStartersLoseDataWhereTTLDoes(t *testing.T) {
	effort.SkipBelow(t, effort.Standard)
	const murphiStarter = "../../../../specs/starter/starter.murphi"
	for _, fault := range []string{"none", "pause", "delay", "crash"} {
		for _, fenced := range []bool{false, true} {
			t.Run(fmt.Sprint(fault, " fenced=", fenced), func(t *testing.T) {
				expect, expectModel := locktest.Safe, locktest.SafeModel[lockState]
				if !fenced && (fault == "pause" || fault == "delay") {
					expect, expectModel = locktest.Unsafe, locktest.UnsafeModel[lockState]
				}
				faults, data := verify.Faults(fault), verify.Properties("no-stale-write")
				fencing := func(r *request.Request) { r.Fencing = fenced }

				expect(t, "ttl", faults, data, fencing)
				expect(t, murphiStarter, faults, data, fencing)
				expectModel(t, lockModel(2, fenced), faults, data)
			})
		}
	}
}

func TestStarterHasNoLivelock(t *testing.T) {
	locktest.SafeModel(t, lockModel(2, true), verify.Fair(), verify.Faults("pause,delay=2,crash"))
}
