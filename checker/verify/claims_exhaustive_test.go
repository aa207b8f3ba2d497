//go:build exhaustive

package verify

func init() { adviceSeeds = 24 }
