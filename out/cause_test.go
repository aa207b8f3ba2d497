package out

import (
	"bytes"
	"strings"
	"testing"

	"lockcheck/out/internal/scene"
)

func TestCausesAreChainsOfTurningPoints(t *testing.T) {
	r := unsafe()
	wantAll(t, render(t, "text", r, TextOptions{}),
		"Cause: step 3 leads to step 11, through steps 4, 5 and 8 step 1 leads to step 4 Would")
	q := r.Violation()
	q.Trace.Flows, q.Trace.Decisive = nil, nil
	if got := scene.New(r, q).Chains(); got != nil {
		t.Errorf("chains %v of a trace without flows", got)
	}
}

func TestTextFoldsWhatCanBeSpared(t *testing.T) {
	r := unsafe()
	r.Violation().Trace.Idle = []int{2, 5, 6, 7, 9, 10}
	var b bytes.Buffer
	if err := Text(&b, r, TextOptions{Lanes: true}); err != nil {
		t.Fatal(err)
	}
	text := b.String()
	for _, want := range []string{"... 3 irrelevant steps (5-7)", "... 2 irrelevant steps (9-10)", "... 1 irrelevant step (2)"} {
		if !strings.Contains(text, want) {
			t.Errorf("no %q in:\n%s", want, text)
		}
	}
	if strings.Contains(text, "C1 Acquire c2") || strings.Contains(text, "Resume") {
		t.Errorf("a step that can be spared is shown:\n%s", text)
	}
	b.Reset()
	if err := Text(&b, r, TextOptions{Full: true}); err != nil {
		t.Fatal(err)
	}
	if !strings.Contains(b.String(), "Resume") {
		t.Errorf("--full leaves a step out:\n%s", b.String())
	}
}
