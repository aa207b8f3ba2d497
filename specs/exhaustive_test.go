//go:build exhaustive

package specs

const exhaustive = true
