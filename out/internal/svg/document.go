package svg

import (
	"fmt"
	"html"
	"strconv"
	"strings"

	"lockcheck/out/internal/prose"
)

// document collects SVG elements in painting order.
type document struct{ b strings.Builder }

// Character sizes in pixels. Labels are monospaced, so their width is known
// without a font; the width of captions is a generous estimate.
const (
	monoWidth  = 7.25 // at 12px
	proseWidth = 6.6  // at 12px
	headWidth  = 7.8  // the same in bold
	lineHeight = 15
)

// finish wraps the elements in an svg element. See [Options] for id.
func (d *document) finish(id string, w, h float64, title, desc string) string {
	shared := ""
	if id == "" {
		id, shared = "lanes", Shared()
	}
	return fmt.Sprintf(`<svg xmlns="http://www.w3.org/2000/svg" width="%[1]s" height="%[2]s" viewBox="0 0 %[1]s %[2]s" role="img" aria-labelledby="%[3]s-title %[3]s-desc" class="lanes">
<title id="%[3]s-title">%[4]s</title>
<desc id="%[3]s-desc">%[5]s</desc>
%[6]s<rect class="ground" width="100%%" height="100%%"/>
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

// group opens a group and returns the function that closes it.
func (d *document) group(attrs ...any) func() {
	d.b.WriteString("<g" + attributes(attrs) + ">\n")
	return func() { d.b.WriteString("</g>\n") }
}

// text writes one line of text with its baseline at y.
func (d *document) text(x, y float64, text, class string) {
	if text == "" {
		return
	}
	d.b.WriteString("<text" + attributes([]any{"class", class, "x", x, "y", y}) + ">" + escape(text) + "</text>\n")
}

func (d *document) line(x1, y1, x2, y2 float64, class string, more ...any) {
	d.add("line", append([]any{"class", class, "x1", x1, "y1", y1, "x2", x2, "y2", y2}, more...)...)
}

func (d *document) rect(x, y, w, h float64, class string, more ...any) {
	d.add("rect", append([]any{"class", class, "x", x, "y", y, "width", w, "height", h}, more...)...)
}

// path draws a path from commands and coordinates.
func (d *document) path(class string, parts ...any) {
	var data []string
	for _, part := range parts {
		data = append(data, value(part))
	}
	d.add("path", "class", class, "d", strings.Join(data, " "))
}
