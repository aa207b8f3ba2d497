package cli

import (
	"errors"
	"fmt"
	"testing"

	"lockcheck/checker"
)

// TestExitTable holds every row of the table of exit statuses.
func TestExitTable(t *testing.T) {
	for _, c := range []struct {
		got, want Exit
	}{
		{ofVerdict(checker.Safe), 0},
		{ofError(nil), 0},
		{ofVerdict(checker.Unsafe), 1},
		{ofError(errors.New("what the user did")), 2},
		{ofError(&checker.SpecError{}), 2},
		{ofVerdict(checker.Incomplete), 3},
		{ofError(fmt.Errorf("wrapped: %w", &checker.InternalError{})), 70},
		{ofError(&panicError{}), 70},
		{ofError(errKilled), 130},
	} {
		if c.got != c.want {
			t.Errorf("got %d, want %d", c.got, c.want)
		}
	}
	seen := map[Exit]bool{}
	for _, e := range ExitTable {
		seen[e.Status] = true
	}
	for _, e := range []Exit{0, 1, 2, 3, 70, 130} {
		if !seen[e] {
			t.Errorf("status %d is not explained", e)
		}
	}
}
