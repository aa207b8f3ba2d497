//go:build exhaustive

package librarycheck

// How much of the catalogue the tests cover under these build tags.
const largestCatalogueRow = 1 << 40 // states
