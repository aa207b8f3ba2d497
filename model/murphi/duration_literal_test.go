package murphi

import (
	"math/big"
	"testing"
	"time"
)

func TestLiteralsAgreeWithGo(t *testing.T) {
	for _, number := range []string{"0", "7", "007", "1023", "1024", "1.5"} {
		for _, unit := range []string{"us", "ms", "s", "m", "h", "m30s"} {
			text := number + unit
			want, _ := time.ParseDuration(text)
			if got, err := literalValue(text); err != nil || got.Cmp(big.NewRat(int64(want), 1)) != 0 {
				t.Errorf("%s: got %v and the error %v", text, got, err)
			}
		}
	}
	for text, want := range map[string]*big.Rat{"12": big.NewRat(12, 1), "5%": big.NewRat(1, 20)} {
		if got, err := literalValue(text); err != nil || got.Cmp(want) != 0 {
			t.Errorf("%s: got %v and the error %v", text, got, err)
		}
	}
}
