package jsonout

import (
	"math/big"
	"testing"
)

func TestMilliseconds(t *testing.T) {
	if ms := milliseconds(big.NewRat(3_000_000_000_000, 101)); *ms != [2]int64{29702, 29703} {
		t.Error(*ms)
	}
	if ms := milliseconds(big.NewRat(30e9, 1)); *ms != [2]int64{30000, 30000} {
		t.Error(*ms)
	}
}
