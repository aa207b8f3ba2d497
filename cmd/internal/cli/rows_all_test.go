//go:build exhaustive

package cli

// How much of the catalogue the tests cover under these build tags.
const (
	largestCatalogueRow = 1 << 40 // states
	catalogueStride     = 1       // one row in so many
	everything          = true    // whether sweeps run in full
)
