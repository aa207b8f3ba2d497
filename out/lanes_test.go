package out_test

import (
	"regexp"
	"strings"
	"testing"

	"lockcheck/checker/verify"
	"lockcheck/model/gomodel"
	"lockcheck/out"
)

// drawDoubleGrant draws a lock that two clients can both take. The last step makes the second holder.
func drawDoubleGrant(t *testing.T, clients [2]string) (svg, dot string) {
	t.Helper()
	type state struct{ Inside [2]bool }
	m := gomodel.New("open-door", state{})
	for i, client := range clients {
		inside := func(s state) bool { return s.Inside[i] }
		outside := func(s state) bool { return !s.Inside[i] }
		m.Client(client, inside, inside)
		m.Step(client, client+" enters", outside, func(s *state) { s.Inside[i] = true })
	}
	m.Invariant("exclusive", func(s state) bool { return s.Inside != [2]bool{true, true} })
	r, err := verify.CheckModel(t.Context(), m)
	if err != nil {
		t.Fatal(err)
	}

	var svgText, dotText strings.Builder
	if err := out.SVG(&svgText, r, nil); err != nil {
		t.Fatal(err)
	}
	if err := out.DotLanes(&dotText, r, nil); err != nil {
		t.Fatal(err)
	}
	return svgText.String(), dotText.String()
}

func TestLanesShowBothFinalHolders(t *testing.T) {
	svg, dot := drawDoubleGrant(t, [2]string{"A", "B"})

	// A has a bar between the two steps, and both have one below the last. The SVG's legend has one too.
	if bars := strings.Count(dot, `class="holds"`); bars != 3 {
		t.Errorf("the DOT has %d holders' bars, want 3", bars)
	}
	if bars := strings.Count(svg, `class="life holds"`); bars != 4 {
		t.Errorf("the SVG has %d holders' bars, want 4", bars)
	}
}

func TestLanesHaveDistinctHeadings(t *testing.T) {
	long := strings.Repeat("x", 30)
	heading := regexp.MustCompile(`>client [^<]{1,20}<`)
	for _, clients := range [][2]string{
		{"billing-worker-1", "billing-worker-2"},
		{"a" + long, "b" + long},
		{long + "a", long + "b"},
		{long + "a" + long, long + "b" + long},
	} {
		svg, dot := drawDoubleGrant(t, clients)
		for _, picture := range []string{svg, dot} {
			if got := heading.FindAllString(picture, -1); len(got) != 2 || got[0] == got[1] {
				t.Errorf("%q have the headings %q", clients, got)
			}
		}
	}
}
