//go:build ci

package cli

import (
	"strings"
	"testing"
)

// This search fits its limit only if a slice drops the order of the grants.
func TestRedlockIsDecidedUnderAllFaults(t *testing.T) {
	v := verdictOf(t, strings.Fields("redlock --nodes 3 --faults all --max-states 2000000")...)
	lengths := map[string]int{"no-stale-write": 15, "grant-exclusion": 7, "applied-in-order": 9}
	for _, p := range v.Properties {
		want := "holds"
		if lengths[p.Name] > 0 {
			want = "violated"
		}
		if p.Verdict != want || p.Depth != lengths[p.Name] {
			t.Errorf("%s: %s at depth %d, want %s at %d", p.Name, p.Verdict, p.Depth, want, lengths[p.Name])
		}
	}
}
