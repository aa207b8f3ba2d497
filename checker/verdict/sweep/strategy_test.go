package sweep

import (
	"testing"
)

func TestEveryStrategyFindsEveryLimit(t *testing.T) {
	const last = 3210
	for _, s := range []Strategy{EndFirst, NearFirst, RoundFirst} {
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
