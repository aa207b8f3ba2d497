package sweep

import (
	"testing"
)

func TestEveryStrategyFindsEveryLimit(t *testing.T) {
	const last = 3210
	for _, s := range []Strategy{EndFirst, NearFirst, RoundFirst, NearInStrides} {
		for _, near := range []int{0, 1, 1500, last} {
			for limit := range last + 2 {
				f := s.Search(0, last, near, true, func(i int) Answer {
					if i < limit {
						return Safe
					}
					return Unsafe
				})
				if f.Open || f.HasSafe != (limit > 0) || f.HasUnsafe != (limit <= last) || f.HasSafe && f.Safe != limit-1 || f.HasUnsafe && f.Unsafe != limit {
					t.Fatalf("strategy %d from %d: got %+v for the limit %d", s, near, f, limit)
				}
			}
		}
	}
}

func TestARoundLimitTakesFewAnswers(t *testing.T) {
	const day = 86_400_000
	for _, c := range []struct {
		name        string
		strategy    Strategy
		near, limit int
		grows       bool
		most        int
	}{
		{"a pause below 40s", EndFirst, 8000, 40_000, true, 12},
		{"a pause below 24.5s", EndFirst, 8000, 24_500, true, 16},
		{"a job below 20s", RoundFirst, 3000, 20_000, true, 11},
		{"a lease above 28s", NearInStrides, 8000, 28_000, false, 14},
	} {
		answers := 0
		f := c.strategy.Search(0, day, c.near, c.grows, func(i int) Answer {
			answers++
			if c.grows && i < c.limit || !c.grows && i > c.limit {
				return Safe
			}
			return Unsafe
		})
		if f.Unsafe != c.limit || answers > c.most {
			t.Errorf("%s: got %+v after %d answers, want at most %d", c.name, f, answers, c.most)
		}
	}
}
