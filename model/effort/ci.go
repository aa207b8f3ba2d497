//go:build ci && !exhaustive

package effort

const tagged, exhaustive = true, false
