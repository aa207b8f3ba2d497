//go:build ci && !exhaustive

package librarycheck

// How much of the catalogue the tests cover under these build tags.
const largestCatalogueRow = 30_000 // states
