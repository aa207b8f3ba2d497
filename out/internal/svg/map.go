package svg

import (
	"fmt"
	"io"
	"strings"

	"lockcheck/checker/report"
	"lockcheck/out/internal/describe"
	"lockcheck/out/internal/prose"
	"lockcheck/out/internal/text"
)

// Sizes of the map in pixels.
const (
	mapSide   = 480 // of the square grid
	mapLeft   = 96
	mapTop    = 64
	mapRight  = 32
	mapBottom = 60
	mapLine   = 18 // of text below the grid
)

// fills are the patterns of the verdicts. They differ in black and white too.
var fills = map[string]string{
	"safe":      `<rect width="8" height="8" fill="#eef4f8"/>`,
	"unsafe":    `<rect width="8" height="8" fill="#e8935a"/><path d="M-2 2 2 -2M0 8 8 0M6 10 10 6" stroke="#3a1a00" stroke-width="1.4"/>`,
	"refused":   `<rect width="8" height="8" fill="#d4d4d4"/><circle cx="4" cy="4" r="1.1" fill="#555"/>`,
	"undecided": `<rect width="8" height="8" fill="#fff"/><path d="M0 4 8 4" stroke="#777" stroke-width="1"/>`,
}

// Map draws the verdicts over two durations.
func Map(w io.Writer, m *report.Map) error {
	d := &document{}
	notes := text.Facts(describe.MapFacts(m))

	width := mapLeft + mapSide + mapRight
	height := mapTop + mapSide + mapBottom + mapLine*2 + len(notes)*13 + 16
	title := mapTitle(m)
	d.printf(`<svg xmlns="http://www.w3.org/2000/svg" width="%d" height="%d" viewBox="0 0 %d %d" font-family="sans-serif" font-size="13" role="img" aria-labelledby="title desc">`, width, height, width, height)
	d.printf(`<title id="title">%s</title>`, escape(title))
	d.printf(`<desc id="desc">%s</desc>`, escape(mapDescription(m)))
	d.printf(`<defs>`)
	for _, a := range describe.MapAnswers {
		d.printf(`<pattern id="%s" width="8" height="8" patternUnits="userSpaceOnUse">%s</pattern>`, a.Answer, fills[a.Answer])
	}
	d.printf(`</defs>`)
	d.printf(`<rect width="%d" height="%d" fill="#fff"/>`, width, height)
	for i, line := range prose.Wrap(title, 80) {
		d.printf(`<text x="%d" y="%d" font-size="15" font-weight="bold">%s</text>`, 16, 24+i*19, escape(line))
	}
	d.cells(m)
	d.axes(m)
	y := mapTop + mapSide + mapBottom
	x := mapLeft
	for _, a := range describe.MapAnswers {
		if !describe.MapHas(m, a.Answer) {
			continue
		}
		d.printf(`<rect x="%d" y="%d" width="24" height="14" fill="url(#%s)" stroke="#333"/>`, x, y, a.Answer)
		d.printf(`<text x="%d" y="%d">%s</text>`, x+30, y+12, a.Answer)
		x += 120
	}
	y += mapLine*2 + 8
	for i, line := range notes {
		d.printf(`<text x="16" y="%d" font-family="monospace" font-size="11" xml:space="preserve">%s</text>`, y+i*13, escape(line))
	}
	d.printf(`</svg>`)
	_, err := io.WriteString(w, d.b.String())
	return err
}

func mapTitle(m *report.Map) string {
	return fmt.Sprintf("%s: safe and unsafe %s and %s", m.Question.Model.Name, m.X.Flag, m.Y.Flag)
}

// mapDescription is the alternative text of the picture.
func mapDescription(m *report.Map) string {
	n := map[string]int{}
	for _, row := range m.Cells {
		for _, c := range row {
			n[c.Answer]++
		}
	}
	var parts []string
	for _, a := range describe.MapAnswers {
		if n[a.Answer] > 0 {
			parts = append(parts, fmt.Sprintf("%s %s", report.Number(int64(n[a.Answer])), a.Answer))
		}
	}
	xs, ys := m.X.Values, m.Y.Values
	return fmt.Sprintf("%s from %s to %s to the right, %s from %s to %s upwards; of %s cells: %s.",
		m.X.Flag, xs[0], xs[len(xs)-1], m.Y.Flag, ys[0], ys[len(ys)-1], report.Number(int64(len(xs)*len(ys))), strings.Join(parts, ", "))
}

// cellOffset returns where the i-th of n cells starts.
func cellOffset(i, n int) float64 { return float64(i) * mapSide / float64(n) }

// cells draws the grid, merging neighbours in a row that have the same verdict.
func (d *document) cells(m *report.Map) {
	nx, ny := len(m.X.Values), len(m.Y.Values)
	d.printf(`<g shape-rendering="crispEdges">`)
	for y := range ny {
		top := mapTop + cellOffset(ny-1-y, ny)
		for x := 0; x < nx; {
			answer, n := m.Cells[y][x].Answer, 1
			for x+n < nx && m.Cells[y][x+n].Answer == answer {
				n++
			}
			span := prose.Range(m.X.Values[x], m.X.Values[x+n-1])
			d.printf(`<rect x="%.2f" y="%.2f" width="%.2f" height="%.2f" fill="url(#%s)"><title>%s</title></rect>`,
				mapLeft+cellOffset(x, nx), top, cellOffset(n, nx), cellOffset(1, ny), answer,
				escape(fmt.Sprintf("%s %s, %s %s: %s", m.X.Flag, span, m.Y.Flag, m.Y.Values[y], answer)))
			x += n
		}
	}
	d.printf(`</g>`)
	d.printf(`<rect x="%d" y="%d" width="%d" height="%d" fill="none" stroke="#333"/>`, mapLeft, mapTop, mapSide, mapSide)
}

// axes draws the ticks, values and titles of both axes.
func (d *document) axes(m *report.Map) {
	nx, ny := len(m.X.Values), len(m.Y.Values)
	for _, i := range describe.Ticks(nx, max(1, (nx+5)/6)) {
		x := mapLeft + cellOffset(i, nx) + cellOffset(1, nx)/2
		d.printf(`<path d="M%.2f %dv6" stroke="#333"/>`, x, mapTop+mapSide)
		d.printf(`<text x="%.2f" y="%d" text-anchor="middle">%s</text>`, x, mapTop+mapSide+20, escape(m.X.Values[i]))
	}
	for _, i := range describe.Ticks(ny, max(1, (ny+5)/6)) {
		y := mapTop + cellOffset(ny-1-i, ny) + cellOffset(1, ny)/2
		d.printf(`<path d="M%d %.2fh-6" stroke="#333"/>`, mapLeft, y)
		d.printf(`<text x="%d" y="%.2f" text-anchor="end">%s</text>`, mapLeft-10, y+4, escape(m.Y.Values[i]))
	}
	d.printf(`<text x="%d" y="%d" text-anchor="middle" font-weight="bold">%s</text>`, mapLeft+mapSide/2, mapTop+mapSide+42, escape(axisLabel(&m.X)))
	d.printf(`<text transform="translate(22 %d) rotate(-90)" text-anchor="middle" font-weight="bold">%s</text>`, mapTop+mapSide/2, escape(axisLabel(&m.Y)))
}

func axisLabel(a *report.Axis) string {
	if a.Help == "" {
		return a.Flag
	}
	return a.Flag + ": " + a.Help
}
