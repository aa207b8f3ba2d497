//go:build exhaustive

package matrix

import (
	"testing"

	"lockcheck/specs"
)

func TestLibraryIsDecided(t *testing.T) { matchCatalogue(t, decide(t, Request{})) }

func TestFencedReadsOfTheLibrary(t *testing.T) { matchFencedReads(t, specs.Names()...) }
