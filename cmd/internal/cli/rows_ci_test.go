//go:build ci && !exhaustive

package cli

// How much of the catalogue the tests cover under these build tags.
const (
	largestCatalogueRow = 30_000 // states
	catalogueStride     = 1      // one row in so many
	everything          = false  // whether sweeps run in full
)
