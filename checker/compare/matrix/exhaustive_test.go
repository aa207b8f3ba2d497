package matrix

import (
	"testing"

	"lockcheck/model/effort"
	"lockcheck/specs"
)

func TestLibraryIsDecided(t *testing.T) {
	effort.SkipBelow(t, effort.Exhaustive)
	matchCatalogue(t, decide(t, Request{}))
}

func TestFencedReadsOfTheLibrary(t *testing.T) {
	effort.SkipBelow(t, effort.Exhaustive)
	matchFencedReads(t, specs.Names()...)
}
