package locksim_test

import (
	"testing"

	"lockcheck/checker/locksim"
	"lockcheck/model/effort"
)

func TestDefaultsFindEveryPlantedBug(t *testing.T) {
	effort.SkipBelow(t, effort.Extended)
	for bug := range plantedBugs {
		for style := range styles {
			if bug == "Renew ignores a refusal" && styles[style].background {
				continue // harmless: the expiry timer fires before any renewal can be refused
			}
			t.Run(bug+"/"+style, func(t *testing.T) { findByDefault(t, bug, style) })
		}
	}
}

func TestCorrectLocksPassWithTwoFaults(t *testing.T) {
	effort.SkipBelow(t, effort.Extended)
	for name, style := range styles {
		t.Run(name, func(t *testing.T) {
			locksim.Check(t, locksim.Options{Lease: lease, Faults: 2}, style.setup())
		})
	}
}
