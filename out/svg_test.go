package out

import (
	"bytes"
	"cmp"
	"encoding/xml"
	"html"
	"image"
	"math"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"lockcheck/checker"
	"lockcheck/checker/report"
	"lockcheck/checker/verify"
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
				picture := svg.Draw(q.spec, scene.New(r, r.Violation()), svg.Options{Embedded: embedded})
				checkSVG(t, picture)
				all.WriteString(picture)
			}
		})
	}
	for _, class := range []string{"life holds", "life stale", "life stopped", "life key", "box fault", "box violation", "arrow prompt", "arrow harmful", "origin prompt"} {
		if !strings.Contains(all.String(), `class="`+class+`"`) {
			t.Errorf("no picture uses the symbol %q", class)
		}
	}
}

func TestSVGOfTimedTraces(t *testing.T) {
	for name, option := range map[string]verify.Option{"redisson": verify.Pause(45 * time.Second), "k8s": verify.Outage(time.Minute)} {
		r, err := verify.Check(t.Context(), name, option)
		if err != nil {
			t.Fatal(err)
		}
		drawn, dot := render(t, "svg", r, TextOptions{}), html.UnescapeString(render(t, "dot-lanes", r, TextOptions{}))
		checkSVG(t, drawn)
		wantAll(t, drawn, `class="box lease"`, `class="box overdue"`, `class="box fault"`, `class="box violation"`)
		for _, m := range regexp.MustCompile(`<text [^>]*>([^<]*)`).FindAllStringSubmatch(drawn, -1) {
			if text := html.UnescapeString(m[1]); !strings.Contains(dot, text) {
				t.Errorf("%s: Graphviz lacks %q", name, text)
			}
		}
	}
}

// svgElement is any element of a picture.
type svgElement struct {
	XMLName xml.Name
	X       float64 `xml:"x,attr"`
	Y       float64 `xml:"y,attr"`
	Width   float64 `xml:"width,attr"`
	Height  float64 `xml:"height,attr"`
	Points  string  `xml:"points,attr"`
	Class   string  `xml:"class,attr"`
	Text    string  `xml:",chardata"`
}

func (e svgElement) is(class string) bool { return slices.Contains(strings.Fields(e.Class), class) }

// bounds returns the area of a rectangle, or an estimate for a text in Arial.
func (e svgElement) bounds() image.Rectangle {
	if e.XMLName.Local == "rect" {
		return image.Rect(int(e.X), int(e.Y), int(e.X+e.Width), int(e.Y+e.Height))
	}
	size := 14.0
	if e.is("title") {
		size = 18
	}
	w := 0.48 * size * float64(prose.Columns(e.Text))
	if e.is("middle") {
		e.X -= w / 2
	} else if e.is("end") {
		e.X -= w
	}
	return image.Rect(int(e.X), int(e.Y-0.8*size), int(e.X+w), int(e.Y+0.2*size))
}

// touches reports whether a polyline enters an area.
func (e svgElement) touches(area image.Rectangle) bool {
	var xy []float64
	for field := range strings.FieldsSeq(e.Points) {
		v, _ := strconv.ParseFloat(field, 64)
		xy = append(xy, v)
	}
	for ; len(xy) >= 4; xy = xy[2:] {
		dx, dy := xy[2]-xy[0], xy[3]-xy[1]
		for at, length := 0.0, math.Hypot(dx, dy); at < length; at += 2 {
			if image.Pt(int(xy[0]+dx*at/length), int(xy[1]+dy*at/length)).In(area) {
				return true
			}
		}
	}
	return false
}

// checkSVG checks that a picture is well-formed and small, that no texts or boxes
// overlap or leave it, that no arrow enters a box or a text, and that a lifeline
// meets a text only behind an opaque box.
func checkSVG(t *testing.T, picture string) {
	t.Helper()
	var doc struct {
		Width    int          `xml:"width,attr"`
		Height   int          `xml:"height,attr"`
		Elements []svgElement `xml:",any"`
	}
	picture = strings.Replace(picture, ` width="100%" height="100%"`, "", 1)
	if err := xml.Unmarshal([]byte(picture), &doc); err != nil || len(picture) > 40_000 || !strings.Contains(picture, "<text") {
		t.Fatalf("%d bytes, error %v", len(picture), err)
	}
	for i, a := range doc.Elements {
		isText := a.XMLName.Local == "text"
		if !isText && !a.is("box") && !a.is("caption") {
			continue
		}
		area, name := a.bounds(), cmp.Or(a.Text, a.Class)
		if !area.In(image.Rect(0, 0, doc.Width, doc.Height)) {
			t.Errorf("%q leaves the picture", name)
		}
		for j, b := range doc.Elements {
			switch {
			case j < i && b.XMLName == a.XMLName && !b.is("row") && !b.is("instant") && area.Overlaps(b.bounds()):
				t.Errorf("%q overlaps %q", name, cmp.Or(b.Text, b.Class))
			case b.is("arrow") && b.touches(area.Inset(2)):
				t.Errorf("the arrow %s crosses %q", b.Points, name)
			case isText && b.is("life") && b.touches(area) && (j > i || !slices.ContainsFunc(doc.Elements[j:i], func(c svgElement) bool {
				return c.is("box") && area.In(c.bounds())
			})):
				t.Errorf("a lifeline crosses %q", name)
			}
		}
	}
}

// Both pictures have the same lines of text and the same colours, and no rule's name.
func TestPicturesLookAlike(t *testing.T) {
	colour, markup := regexp.MustCompile(`#[0-9a-f]{6}\b`), regexp.MustCompile(`<text [^>]*>([^<]*)`)
	for _, q := range pictured {
		r := q.report(t)
		drawn, dot := render(t, "svg", r, TextOptions{}), html.UnescapeString(render(t, "dot-lanes", r, TextOptions{}))
		if strings.Contains(dot, "most important steps") {
			continue
		}
		for _, m := range markup.FindAllStringSubmatch(drawn, -1) {
			text := html.UnescapeString(m[1])
			if !strings.Contains(dot, text) {
				t.Errorf("%v: Graphviz lacks %q", q, text)
			}
			for _, step := range r.Violation().Trace.Steps {
				if slices.Contains(strings.Fields(text), step.Rule) {
					t.Errorf("%v: %q names a rule", q, text)
				}
			}
		}
		colours := func(picture string) []string {
			return slices.Compact(slices.Sorted(slices.Values(colour.FindAllString(picture, -1))))
		}
		if a, b := colours(drawn), colours(dot); !slices.Equal(a, b) {
			t.Errorf("%v: the SVG has the colours %v, Graphviz %v", q, a, b)
		}
		if n := strings.Count(drawn, `class="legend"`) - strings.Count(drawn, ">node has "); n > 3 {
			t.Errorf("%v: the legend has %d items", q, n)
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
	for _, bad := range []string{"VIOLATION", "violation", "harmful"} {
		if bytes.Contains(b.Bytes(), []byte(bad)) {
			t.Errorf("the picture contains %q", bad)
		}
	}
	if !bytes.Contains(b.Bytes(), []byte(">1. ")) {
		t.Error("the picture does not show the run")
	}
}
