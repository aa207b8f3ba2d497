//go:build !ci && !exhaustive

package librarycheck

// How much of the catalogue the tests cover under these build tags.
const largestCatalogueRow = 3_000 // states
