package svg

import (
	"slices"

	"lockcheck/out/internal/scene"
)

// legendItem is a symbol and its meaning.
type legendItem struct {
	on    bool // the picture uses it
	words string
	draw  func(x, y float64) // centred on x, y
}

// legend paints the symbols in use and returns the y at which it ends.
func (p *diagram) legend(y float64) float64 {
	const column, swatch = 250.0, 26.0
	perRow := max(1, int((p.width-2*margin)/column))
	y += 16
	n := 0
	for _, k := range p.legendItems() {
		if !k.on {
			continue
		}
		x, at := margin+column*float64(n%perRow), y+20*float64(n/perRow)
		k.draw(x+swatch/2, at-4)
		p.d.text(x+swatch+6, at, k.words, "prose faint")
		n++
	}
	return y + 20*float64((n+perRow-1)/perRow) - 8
}

func (p *diagram) legendItems() []legendItem {
	bar := func(class string) func(x, y float64) {
		return func(x, y float64) { p.d.rect(x-barWidth/2, y-7, barWidth, 14, class) }
	}
	arrow := func(class string) func(x, y float64) {
		return func(x, y float64) { p.d.line(x-13, y-4, x+13, y+4, class) }
	}
	mark := func(s *scene.Step) func(x, y float64) { return func(x, y float64) { p.mark(x, y, s) } }
	belief := func(note string) bool { return hasNote(p.Beliefs, note) }
	travels := func(is func(scene.Message) bool) bool { return slices.ContainsFunc(p.Messages, is) }
	sign := func(of func(s *scene.Step) bool) (bool, *scene.Step) {
		for i := range p.Steps {
			if of(&p.Steps[i]) {
				s := p.Steps[i]
				s.Final = false
				return true, &s
			}
		}
		return false, nil
	}
	fault, aFault := sign(func(s *scene.Step) bool { return s.Fault != "" })
	outside, anOutside := sign(func(s *scene.Step) bool { return s.Fault == "" && s.Line == "" })
	return []legendItem{
		{belief(scene.Holds), scene.MarkText[scene.Holds], bar("holds")},
		{belief(scene.Stale), scene.MarkText[scene.Stale], bar("false")},
		{belief(scene.Owns), scene.MarkText[scene.Owns], bar("owes")},
		{hasOther(p.Leases, scene.Orphaned), "holder according to the service", func(x, y float64) {
			p.d.path("lease", "M", x-6, y-7, "h", 12, "l", -12, 14, "Z")
		}},
		{hasNote(p.Leases, scene.Orphaned), "not free, though nobody holds it", func(x, y float64) {
			p.d.rect(x-takenWidth/2, y-7, takenWidth, 14, "taken")
		}},
		{len(p.Pauses) > 0, "paused, frozen or crashed", func(x, y float64) { p.d.rect(x-13, y-7, 26, 14, "band") }},
		{fault, "fault", mark(aFault)},
		{outside, "environment", mark(anOutside)},
		{travels(func(m scene.Message) bool { return !m.Late && !m.Lost }), "message", arrow("message")},
		{travels(func(m scene.Message) bool { return m.Late }), "delayed message", arrow("message late")},
		{travels(func(m scene.Message) bool { return m.Lost }), "lost message", func(x, y float64) {
			p.d.line(x-13, y-4, x+9, y+3, "message lost")
			p.d.path("cross", "M", x+4, y-2, "l", 10, 10, "m", 0, -10, "l", -10, 10)
		}},
		{len(p.Cause.Flows) > 0, "causal chain", func(x, y float64) { p.d.line(x-13, y, x+13, y, "cause") }},
	}
}

func hasOther(list []scene.Interval, note string) bool {
	return slices.ContainsFunc(list, func(s scene.Interval) bool { return s.Note != note })
}

func hasNote(list []scene.Interval, note string) bool {
	return slices.ContainsFunc(list, func(s scene.Interval) bool { return s.Note == note })
}
