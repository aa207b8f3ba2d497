//go:build exhaustive

package verify_test

func init() { recommendationDraws, adviceSeeds = 40, 24 }
