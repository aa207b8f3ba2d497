package timed

import (
	"errors"
	"strings"
	"testing"

	"lockcheck/checker"
)

// TestTimelock enters a zero-delay cycle after 1 to 2 seconds, and varies the way out.
func TestTimelock(t *testing.T) {
	const cycle = `
var x: 0..4;
startstate begin x := 0; end;
--! delay [1s, 2s]
rule "Begin" x = 0 ==> begin x := 1; end;
--! delay [0s, 0s]
rule "Enter" x = 1 ==> begin x := 2; end;
--! delay [0s, 0s]
rule "Spin" x = 2 | x = 3 ==> begin x := 5 - x; end;
`
	const exit = "\nrule \"Exit\" x = 3 ==> begin x := 4; end;"
	for _, c := range []struct {
		name, rest string
		locked     bool
	}{
		{"no exit", "", true},
		{"exit at any time", exit, false},
		{"exit by a fault only", "--! fault crash" + exit, true},
		{"exit that needs time", "--! delay [1s, inf)" + exit, true},
		{"exit that is always ready", "--! delay [1s, inf) while x < 4" + exit, false},
		{"exit that is sometimes ready", "--! delay [1500ms, inf) while x < 4" + exit, true},
		{"exit whose timer is reset on the way", "--! delay [1s, inf) while x != 2" + exit, true},
	} {
		p := loadText(t, cycle+c.rest)
		g := NewGraph(p, checker.Options{Tree: p.Tree})
		_, checkErr := g.Check(t.Context(), p.Settings.Delay)
		_, _, unsafeErr := g.Unsafe(t.Context(), p.Settings.Delay)
		for _, err := range []error{checkErr, unsafeErr} {
			if (err != nil) != c.locked || c.locked && !(isTimelock(err) && strings.Contains(err.Error(), `"Spin"`)) {
				t.Errorf("%s: got %v", c.name, err)
			}
		}
	}

	// A violation before the timelock is real, but nothing else is proved.
	p := loadText(t, cycle+`invariant "early" x != 1; invariant "late" x != 4;`)
	r, err := NewGraph(p, checker.Options{Tree: p.Tree}).Check(t.Context(), p.Settings.Delay)
	if err != nil || r.Properties[0].Decision != checker.Violated || r.Properties[1].Decision != checker.Undecided {
		t.Errorf("got %+v, %v", r, err)
	}
}

func isTimelock(err error) bool {
	var spec *checker.SpecError
	return errors.As(err, &spec) && strings.Contains(spec.Failure.Detail, "stops time")
}
