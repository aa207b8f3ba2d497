//go:build !ci && !exhaustive

package cli

// How much of the catalogue the tests cover under these build tags.
const (
	largestCatalogueRow = 3_000 // states
	everything          = false // whether sweeps run in full
)
