//go:build exhaustive

package checker

func Effort(_, _, exhaustive int) int { return exhaustive }
