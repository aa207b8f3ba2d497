package gomodel_test

import (
	"fmt"
	"strings"
	"testing"

	"lockcheck/model/gomodel"
	"lockcheck/out"
)

// chain violates its invariant after so many steps, of which any may be the bug.
func chain(steps int) *gomodel.Model[count] {
	m := counter()
	m.Says(func(_, after count) string { return fmt.Sprint("A counts to ", after.N) })
	m.Invariant("short", func(s count) bool { return s.N < steps })
	return m
}

func TestBriefResultOmitsNothingFromAShortRun(t *testing.T) {
	brief := out.TextOptions{Brief: true}
	r := check(t, chain(30))
	for n := 1; n <= 30; n++ {
		wantText(t, r, brief, fmt.Sprintf(" %d. A counts to %d ", n, n))
	}
	wantNoText(t, r, "key steps")

	wantText(t, check(t, chain(31)), brief, "The key steps:")
}

func TestPictureShowsAnOwnerThatHasGivenUp(t *testing.T) {
	const legend = "owns the lock but is not using it"
	orphaned := retriedAcquire(false, true)
	orphaned.Client("A", func(s lostResponse) bool { return s.Holds }, func(s lostResponse) bool { return s.Granted })

	var svg, dot, withoutOrphan strings.Builder
	noError(t, out.SVG(&svg, check(t, orphaned), nil))
	noError(t, out.DotLanes(&dot, check(t, orphaned), nil))
	noError(t, out.SVG(&withoutOrphan, check(t, lease(false)), nil))

	// The legend lists only the lines that are drawn.
	if !strings.Contains(svg.String(), legend) || !strings.Contains(dot.String(), legend) {
		t.Errorf("no bar for the owner in:\n%s\n%s", &svg, &dot)
	}
	if strings.Contains(withoutOrphan.String(), legend) {
		t.Error("a bar for an owner that uses the lock")
	}
}
