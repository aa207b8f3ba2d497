//go:build exhaustive

package verify_test

func init() { recommendationDraws = 40 }
