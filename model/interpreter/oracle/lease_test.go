package oracle_test

import (
	"fmt"
	"testing"

	"lockcheck/model/interpreter/oracle"
	"lockcheck/model/interpreter/runtest"
)

// The numbers of the reference system LEASE(K,R) come from other checkers.
func TestLeaseHasTheKnownCounts(t *testing.T) {
	for _, row := range []struct {
		clients, rounds     int
		symmetry, ranks     bool
		states, transitions int
	}{
		{clients: 2, rounds: 1, states: 100, transitions: 264},
		{clients: 3, rounds: 1, states: 1_265, transitions: 4_971},
		{clients: 2, rounds: 0, ranks: true, states: 142},
		{clients: 2, rounds: 0, ranks: true, symmetry: true, states: 73},
		{clients: 3, rounds: 0, ranks: true, states: 1_519},
		{clients: 3, rounds: 0, ranks: true, symmetry: true, states: 268},
	} {
		t.Run(fmt.Sprintf("%+v", row), func(t *testing.T) {
			o := oracle.Check(runtest.Lease(t, "../../../specs", row.clients, row.rounds, "reject-lower"), oracle.Options{Symmetry: row.symmetry, Ranks: row.ranks})
			if o.States != row.states || row.transitions != 0 && o.Transitions != row.transitions {
				t.Errorf("got %d states and %d transitions, want %d and %d", o.States, o.Transitions, row.states, row.transitions)
			}
			if !o.Complete || o.TopBit {
				t.Errorf("complete: %v, limited by TOP: %v", o.Complete, o.TopBit)
			}
			for _, p := range o.Properties {
				if p.Decision != oracle.Holds {
					t.Errorf("%s does not hold: %+v", p.Name, p)
				}
			}
		})
	}
}
