//go:build exhaustive

package effort

const tagged, exhaustive = true, true
