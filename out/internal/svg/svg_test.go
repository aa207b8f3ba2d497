package svg_test

import (
	"encoding/xml"
	"fmt"
	"math/big"
	"slices"
	"strings"
	"testing"

	"lockcheck/checker"
	"lockcheck/checker/report"
	"lockcheck/out/internal/svg"
)

// violation returns a counterexample whose steps have the given sentences.
func violation(sentences ...string) *report.Report {
	q := checker.PropertyResult{Name: "small", Kind: "invariant", Decision: checker.Violated, Trace: &checker.Trace{}}
	for _, say := range sentences {
		q.Trace.Steps = append(q.Trace.Steps, checker.Step{Rule: "Up", Actor: "A", Line: "C1", Say: say})
	}
	return &report.Report{Model: report.Model{Name: "a&b"}, Result: &checker.Result{Verdict: checker.Unsafe, Properties: []checker.PropertyResult{q}}}
}

type text struct {
	X     float64 `xml:"x,attr"`
	Y     float64 `xml:"y,attr"`
	Words string  `xml:",chardata"`
}

type picture struct {
	Width  float64 `xml:"width,attr"`
	Height float64 `xml:"height,attr"`
	Label  string  `xml:"aria-labelledby,attr"`
	Texts  []text  `xml:"text"`
	Sides  []struct {
		Transform string  `xml:"transform,attr"`
		Picture   picture `xml:"svg"`
	} `xml:"g"`
}

func parse(t *testing.T, source *strings.Builder, err error) (p picture) {
	t.Helper()
	if err == nil {
		err = xml.Unmarshal([]byte(source.String()), &p)
	}
	if err != nil {
		t.Fatal(err)
	}
	return p
}

func draw(t *testing.T, r *report.Report) picture {
	var b strings.Builder
	return parse(t, &b, svg.Picture(&b, r, nil))
}

func (p picture) find(t *testing.T, words string) text {
	t.Helper()
	i := slices.IndexFunc(p.Texts, func(x text) bool { return x.Words == words })
	if i < 0 {
		t.Fatalf("no %q in %v", words, p.Texts)
	}
	return p.Texts[i]
}

func TestTextStaysText(t *testing.T) {
	draw(t, violation(`a&b <i>"c"`)).find(t, `1. a&b <i>"c"`)
}

func TestLoopReturnsToTheFirstStepThatRepeats(t *testing.T) {
	r := violation("enters", "waits", "retries")
	r.Violation().Trace.Loop = new(1)
	p := draw(t, r)
	if loop, step := p.find(t, "repeats forever"), p.find(t, "2. waits"); loop.Y != step.Y {
		t.Errorf("%v is not beside %v", loop, step)
	}
}

func TestStepsAreToScale(t *testing.T) {
	r := violation("enters", "waits", "fails")
	r.Violation().Trace.Times = []*big.Rat{new(big.Rat), big.NewRat(1e9, 1), big.NewRat(4e9, 1)}
	r.Timers = func(*checker.Trace) []report.Timer { return []report.Timer{} }
	p := draw(t, r)
	if a, b, c := p.find(t, "1. enters").X, p.find(t, "2. waits").X, p.find(t, "3. fails").X; b <= a || c-a != 4*(b-a) || b != p.find(t, "1s").X {
		t.Errorf("0s, 1s and 4s are at %v, %v and %v", a, b, c)
	}
}

func TestSidesDoNotOverlap(t *testing.T) {
	var b strings.Builder
	p := parse(t, &b, svg.SideBySide(&b, []report.Drawn{{Report: violation("left")}, {Report: violation("right", "longer")}}))
	left, right := p.Sides[0].Picture, p.Sides[1].Picture
	left.find(t, "1. left")
	right.find(t, "1. right")
	var x float64
	if _, err := fmt.Sscanf(p.Sides[1].Transform, "translate(%g)", &x); err != nil {
		t.Fatal(err)
	}
	if x < left.Width || x+right.Width > p.Width || right.Height > p.Height || left.Label == right.Label {
		t.Errorf("the sides overlap, are cut off or share IDs: %+v", p)
	}
}
