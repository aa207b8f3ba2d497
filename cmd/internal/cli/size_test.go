//go:build !ci

package cli

// everyProduct makes sweeps cover the whole catalogue instead of a few named entries.
const everyProduct = false
