package verify

import (
	"testing"

	"lockcheck/checker/request"
	"lockcheck/checker/verify/internal/source"
)

func TestChecksumCoversAddedInvariants(t *testing.T) {
	plain := plan(counter)
	added := must(plain.Target.Plan(request.Request{Invariants: []string{"x < 2"}}))
	if sum := plain.checksum(); sum != source.Checksum(plain.Model) || sum == added.checksum() {
		t.Errorf("got %s without the invariant and %s with it", sum, added.checksum())
	}
}
