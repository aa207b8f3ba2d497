package pretested

import (
	"testing"

	"lockcheck/specs"
)

var TriedOnce = triedOnce

// CoverNothing makes every check run its further searches, until the test ends.
func CoverNothing(t *testing.T) {
	entriesOf = func(string) []specs.Entry { return nil }
	t.Cleanup(func() { entriesOf = specs.Pretested })
}
