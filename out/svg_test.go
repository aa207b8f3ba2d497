package out

import (
	"bytes"
	"encoding/xml"
	"slices"
	"strings"
	"testing"

	"lockcheck/checker"
	"lockcheck/checker/report"
	"lockcheck/out/internal/prose"
	"lockcheck/out/internal/scene"
	"lockcheck/out/internal/svg"
)

func TestSVGOfLibraryTraces(t *testing.T) {
	var all strings.Builder
	for _, q := range pictured {
		t.Run(q.String(), func(t *testing.T) {
			r := q.report(t)
			for _, embedded := range []bool{false, true} {
				picture := svg.Draw(q.spec, scene.New(r, r.Violation()), svg.Options{Embedded: embedded, Repaired: halfway(r)})
				checkSVG(t, picture)
				all.WriteString(picture)
			}
		})
	}
	for _, class := range []string{"holds", "false", "owes", "lease", "taken", "band", "bolt", "outside", "message", "message late", "message lost", "cause"} {
		if !strings.Contains(all.String(), `class="`+class+`"`) {
			t.Errorf("no picture uses the symbol %q", class)
		}
	}
}

type svgLabel struct {
	X     float64 `xml:"x,attr"`
	Y     float64 `xml:"y,attr"`
	Class string  `xml:"class,attr"`
	Text  string  `xml:",chardata"`
}

// bounds estimates the box of a label.
func (l svgLabel) bounds() (left, top, right, bottom float64) {
	is := func(class string) bool { return strings.Contains(l.Class, class) }
	w, h := 7.25, 12.0
	switch {
	case is("small"):
		w, h = 5.5, 9
	case is("prose bold"):
		w = 7.8
	case is("prose"):
		w = 6.6
	}
	w *= float64(prose.Columns(l.Text))
	switch {
	case is("middle"):
		l.X -= w / 2
	case is("end"):
		l.X -= w
	}
	return l.X, l.Y - h, l.X + w, l.Y
}

// checkSVG checks that a picture is well-formed and small, and that its labels
// neither overlap nor leave it.
func checkSVG(t *testing.T, picture string) {
	t.Helper()
	var doc struct {
		Width   float64    `xml:"width,attr"`
		Labels  []svgLabel `xml:"text"`
		Grouped []svgLabel `xml:"g>text"`
	}
	if err := xml.Unmarshal([]byte(picture), &doc); err != nil || len(doc.Labels) == 0 || len(picture) > 40_000 {
		t.Fatalf("%d bytes, %d labels, error %v", len(picture), len(doc.Labels), err)
	}
	labels := slices.Concat(doc.Labels, doc.Grouped)
	for i, a := range labels {
		left, top, right, bottom := a.bounds()
		if left < 0 || right > doc.Width {
			t.Errorf("%q leaves the picture", a.Text)
		}
		for _, b := range labels[:i] {
			if x0, y0, x1, y1 := b.bounds(); left < x1 && x0 < right && top < y1 && y0 < bottom {
				t.Errorf("%q overlaps %q", a.Text, b.Text)
			}
		}
	}
}

func TestSVGFoldsIrrelevantSteps(t *testing.T) {
	r := unsafe()
	r.Violation().Trace.Idle = []int{5, 6, 7, 9}
	picture := svg.Draw("ttl", scene.New(r, r.Violation()), svg.Options{Embedded: true})
	checkSVG(t, picture)
	wantAll(t, picture, `data-from="5" data-to="7"`, `data-from="8" data-to="8"`, "1 irrelevant step (9)")
}

// halfway is a schedule that diverges in the middle.
func halfway(r *report.Report) *report.Counterfactual {
	c := &report.Counterfactual{Flags: "--guard reject-lower", Title: "storage refuses a token lower than one it has seen"}
	steps := r.Violation().Trace.Steps
	for i := range steps {
		a := report.Altered{Step: &steps[i], Otherwise: i == len(steps)/2, Reason: "a is false: a = 1"}
		if i == len(steps)/2+1 {
			a.Step = nil
		}
		c.Steps = append(c.Steps, a)
	}
	return c
}

func TestWordsThatXMLWouldMisread(t *testing.T) {
	r := unsafe()
	r.Model.Name = `a<b & "c" ]]> 'd'`
	steps := r.Violation().Trace.Steps
	steps[0].Rule, steps[0].Say = "<script>", "x\x00y\x1b[31m <!-- -- -->"
	var b bytes.Buffer
	if err := SVG(&b, r, nil); err != nil {
		t.Fatal(err)
	}
	checkSVG(t, b.String())
	for _, bad := range []string{"<script", "<!--", "\x00", "\x1b"} {
		if bytes.Contains(b.Bytes(), []byte(bad)) {
			t.Errorf("the picture contains %q", bad)
		}
	}
}

func TestAVerdictWithoutACounterexampleIsAPictureOfWords(t *testing.T) {
	for _, r := range []*report.Report{safe(), incomplete(), {Model: report.Model{Name: "x"}, Result: &checker.Result{Verdict: checker.Safe}}} {
		var b bytes.Buffer
		if err := SVG(&b, r, nil); err != nil {
			t.Fatal(err)
		}
		checkSVG(t, b.String())
	}
}

func TestARunThatViolatesNothingIsDrawnWithoutAVerdict(t *testing.T) {
	r := incomplete()
	r.Run = race()
	var b bytes.Buffer
	if err := SVG(&b, r, nil); err != nil {
		t.Fatal(err)
	}
	checkSVG(t, b.String())
	for _, bad := range []string{"VIOLATION", `class="ring"`, "causal chain", `class="cause"`} {
		if bytes.Contains(b.Bytes(), []byte(bad)) {
			t.Errorf("the picture contains %q", bad)
		}
	}
	if !bytes.Contains(b.Bytes(), []byte("Acquire")) {
		t.Error("the picture does not show the run")
	}
}
