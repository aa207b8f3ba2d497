//go:build exhaustive

package cli

// How much of the catalogue the tests cover under these build tags.
const (
	largestCatalogueRow = 1 << 40 // states
	everything          = true    // whether sweeps run in full
)
