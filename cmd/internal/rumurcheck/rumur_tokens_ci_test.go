//go:build ci

package rumurcheck

import (
	"testing"

	"lockcheck/cmd/internal/cli/clitest"
)

// Running out of tokens is no violation in Rumur either, and a real one remains.
func TestRumurAgreesWhenTokensRunOut(t *testing.T) {
	tickets := clitest.WriteModel(t, clitest.TicketModel)
	for faults, violated := range map[string]bool{"none": false, "crash": true} {
		if got := Run(t, Export(t, []string{tickets, "--faults", faults})); got.Violated != violated {
			t.Errorf("--faults %s: %+v", faults, got)
		}
	}
}
