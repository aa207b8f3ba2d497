//go:build ci

package cli

const everyProduct = true
