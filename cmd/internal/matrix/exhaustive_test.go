//go:build exhaustive

package matrix

import "testing"

func TestLibraryIsDecided(t *testing.T) { matchCatalogue(t, decide(t, Request{})) }
