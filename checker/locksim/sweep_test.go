package locksim_test

import (
	"maps"
	"slices"
	"testing"

	"lockcheck/checker/locksim"
	"lockcheck/model/effort"
)

func TestDefaultsFindEveryPlantedBug(t *testing.T) {
	effort.SkipBelow(t, effort.Extended)
	for i, bug := range slices.Sorted(maps.Keys(plantedBugs)) {
		harmed := slices.Sorted(maps.Keys(styles))
		if bug == "Renew ignores a refusal" { // harmless if the expiry timer fires before any renewal can be refused
			harmed = slices.DeleteFunc(harmed, func(style string) bool { return styles[style].background })
		}
		inTurn := []string{harmed[i%len(harmed)]}
		for _, style := range effort.LargeRows(t, inTurn, harmed) {
			t.Run(bug+"/"+style, func(t *testing.T) { findByDefault(t, bug, style) })
		}
	}
}

func TestCorrectLocksPassWithTwoFaults(t *testing.T) {
	effort.SkipBelow(t, effort.Extended)
	for name, style := range styles {
		t.Run(name, func(t *testing.T) {
			options := locksim.Options{Lease: lease, Faults: 2}
			if style.background && !effort.Includes(t, effort.Exhaustive) { // its renewals multiply the schedules
				options.Kinds = []locksim.Fault{locksim.Loss, locksim.Partition}
			}
			locksim.Check(t, options, style.setup())
		})
	}
}
