package vm

import (
	"fmt"
	"testing"
)

// A set of values has a bit for each of the first 64 codes. If it lost the next one, a variable that
// takes only that value would seem constant.
func TestValuesAroundTheLastCodeOfASet(t *testing.T) {
	for value := 61; value <= 66; value++ {
		agree(t, fmt.Sprintf(`var n: 0..100; seen: boolean;
startstate begin n := 0; seen := false; end;
rule "Set" n = 0 ==> n := %d; end;
rule "See" n = %[1]d ==> seen := true; end;
invariant "unseen" !seen;`, value))
	}
}
