package svg

import (
	"fmt"
	"html"
	"math"
	"strconv"
	"strings"

	"lockcheck/out/internal/prose"
	"lockcheck/out/internal/sequence"
)

// document collects SVG elements in painting order.
type document struct {
	b             strings.Builder
	width, height float64          // once it is finished
	heights       sequence.Heights // shared with the pictures beside it
}

// finish wraps the elements in an svg element. See [Options] for id.
func (d *document) finish(id string, w, h float64, title, desc string) string {
	d.width, d.height = w, h
	shared := ""
	if id == "" {
		id, shared = "lanes", Shared()
	}
	return fmt.Sprintf(`<svg xmlns="http://www.w3.org/2000/svg" width="%[1]s" height="%[2]s" viewBox="0 0 %[1]s %[2]s" role="img" aria-labelledby="%[3]s-title %[3]s-desc" class="lanes">
<title id="%[3]s-title">%[4]s</title>
<desc id="%[3]s-desc">%[5]s</desc>
%[6]s<rect class="ground" width="100%%" height="100%%" fill="#ffffff"/>
%[7]s</svg>
`, num(w), num(h), id, escape(title), escape(desc), shared, d.b.String())
}

// num formats a coordinate with at most one decimal.
func num(v float64) string {
	text := strconv.FormatFloat(v, 'f', 1, 64)
	return strings.TrimSuffix(text, ".0")
}

// escape makes text safe for XML content and attributes.
func escape(s string) string { return html.EscapeString(prose.Printable(s)) }

// printf writes a line of markup.
func (d *document) printf(format string, args ...any) { fmt.Fprintf(&d.b, format+"\n", args...) }

// add writes an empty element. attrs alternates names and values.
func (d *document) add(name string, attrs ...any) {
	d.b.WriteString("<" + name + attributes(attrs) + "/>\n")
}

func attributes(attrs []any) string {
	var b strings.Builder
	for i := 0; i < len(attrs); i += 2 {
		fmt.Fprintf(&b, ` %s="%s"`, attrs[i], value(attrs[i+1]))
	}
	return b.String()
}

func value(v any) string {
	if f, ok := v.(float64); ok {
		return num(f)
	}
	return escape(fmt.Sprint(v))
}

// text writes one line of text with its baseline at y.
func (d *document) text(x, y float64, text, class, colour string) {
	d.b.WriteString("<text" + attributes([]any{"class", class, "x", x, "y", y, "fill", colour}) + ">" + escape(text) + "</text>\n")
}

func (d *document) rect(f frame, class string, more ...any) {
	d.add("rect", append([]any{"class", class, "x", f.edge(-1), "y", f.y - f.h/2, "width", f.w, "height", f.h}, more...)...)
}

// points formats alternating x and y coordinates.
func points(xy ...float64) string {
	var all []string
	for _, v := range xy {
		all = append(all, num(v))
	}
	return strings.Join(all, " ")
}

// stroke draws a line through points.
func (d *document) stroke(class string, s sequence.Stroke, xy ...float64) {
	attrs := []any{"class", class + " " + s.Name, "points", points(xy...), "stroke", s.Colour, "stroke-width", s.Width}
	if s.Dashed {
		attrs = append(attrs, "stroke-dasharray", "6 4")
	}
	d.add("polyline", attrs...)
}

// arrow draws a line through points with a head at its end, or a bar if it is lost.
func (d *document) arrow(s sequence.Stroke, lost bool, xy ...float64) {
	const length, width = 9, 4
	n := len(xy)
	x, y := xy[n-2], xy[n-1]
	sin, cos := math.Sincos(math.Atan2(y-xy[n-3], x-xy[n-4]))
	xy[n-2], xy[n-1] = x-length*cos, y-length*sin
	d.stroke("arrow", s, xy...)
	dx, dy := width*sin, -width*cos
	if lost {
		s.Width, s.Dashed = 3, false
		d.stroke("arrow", s, xy[n-2]+2*dx, xy[n-1]+2*dy, xy[n-2]-2*dx, xy[n-1]-2*dy)
		return
	}
	d.add("polygon", "class", "tip "+s.Name, "points", points(x, y, xy[n-2]+dx, xy[n-1]+dy, xy[n-2]-dx, xy[n-1]-dy), "fill", s.Colour)
}
