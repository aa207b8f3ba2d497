package text

import (
	"slices"
	"strconv"
	"strings"

	"lockcheck/out/internal/prose"
	"lockcheck/out/internal/scene"
	"lockcheck/out/internal/term"
)

// draw paints the diagram. outcome marks the last step.
func (p *diagram) draw(outcome string) *term.Canvas {
	c := &term.Canvas{}
	c.Put(2, 0, "#", term.Bold)
	if p.times != nil {
		c.Put(p.left()-2-len("time"), 0, "time", term.Bold)
	}
	for _, l := range p.lanes {
		c.Put(l.x, 0, prose.Truncate(l.name, l.w), term.Bold)
	}
	y := 1
	for i := range p.rows {
		y = p.drawRow(c, y, &p.rows[i], outcome, outcome != "" && i == len(p.rows)-1)
	}
	return c
}

// drawRow paints a row starting at line y, and returns the line after it.
func (p *diagram) drawRow(c *term.Canvas, y int, r *row, outcome string, final bool) int {
	if r.fold > 0 {
		c.Put(p.left(), y, scene.IdleText(r.fold, r.index), term.Dim)
		return y + 1
	}
	if r.loop {
		c.Put(0, y, scene.LoopHeading, term.Bad)
		y++
	}
	s := term.Plain
	switch {
	case final:
		s = term.Bad
	case scene.External(r.step):
		s = term.Caution
	}
	index := strconv.Itoa(r.index)
	c.Put(3-len(index), y, index, s)
	if p.times != nil {
		text := p.times[r.index-1]
		c.Put(p.left()-2-prose.Columns(text), y, text, s)
	}

	height, at := 1, y // at: the line on which the arrow and the other lanes' cells begin
	for _, l := range p.lanes {
		if l.name != r.own {
			continue
		}
		head := prose.Wrap(r.head, l.w)
		for i, line := range head {
			c.Put(l.x, y+i, line, s)
		}
		at = y + len(head) - 1
		lines := wrapChanges(r.cells[l.name], l.w)
		for i, line := range lines {
			c.Put(l.x, at+1+i, line, term.Plain)
		}
		height = len(head) + len(lines)
		if final {
			for _, line := range prose.Wrap("^ "+outcome, l.w) {
				c.Put(l.x, y+height, line, term.Bad)
				height++
			}
		}
	}
	for _, l := range p.lanes {
		if l.name == r.own || r.cells[l.name] == nil {
			continue
		}
		lines := wrapChanges(r.cells[l.name], l.w)
		for i, line := range lines {
			c.Put(l.x, at+i, line, term.Plain)
		}
		height = max(height, at-y+len(lines))
	}
	p.drawMarks(c, y, height, r.index)
	p.drawArrow(c, at, r)
	return y + height
}

// drawMarks paints each client's relation to the lock beside its lane.
func (p *diagram) drawMarks(c *term.Canvas, y, height, index int) {
	for _, l := range p.lanes {
		if !l.client {
			continue
		}
		mark := p.belief.Mark(l.name, index)
		s := term.Dim
		if mark == scene.Stale {
			s = term.Bad
		}
		for i := 0; i < height; i++ {
			if mark != scene.NoClaim {
				c.Put(l.x-2, y+i, mark, s)
			}
		}
	}
}

// drawArrow points from the lane of a step to the nearest lane that it changed.
func (p *diagram) drawArrow(c *term.Canvas, y int, r *row) {
	own, to := -1, -1
	for i, l := range p.lanes {
		if l.name == r.own {
			own = i
		}
	}
	for i, l := range p.lanes {
		if i != own && r.cells[l.name] != nil && (to < 0 || abs(i-own) < abs(to-own)) {
			to = i
		}
	}
	if own < 0 || to < 0 {
		return
	}
	from, target := p.lanes[own], p.lanes[to]
	if own < to {
		start, end := p.endOfText(c, from, y)+1, target.x-2
		if target.client {
			end -= 2
		}
		p.dashes(c, start, end, y)
		if end-start >= 1 {
			c.Put(end, y, ">", term.Dim)
		}
		return
	}
	start, end := p.endOfText(c, target, y)+1, from.x-2
	if from.client {
		end -= 2
	}
	p.dashes(c, start, end, y)
	if end-start >= 1 {
		c.Put(start, y, "<", term.Dim)
	}
}

// endOfText returns the column after a lane's text on line y.
func (p *diagram) endOfText(c *term.Canvas, l lane, y int) int {
	end := l.x + l.w
	for end > l.x && c.At(end-1, y) == ' ' {
		end--
	}
	return end
}

func (p *diagram) dashes(c *term.Canvas, start, end, y int) {
	if end-start < 1 {
		return
	}
	for x := start; x <= end; x++ {
		if c.At(x, y) == ' ' {
			c.Put(x, y, "-", term.Dim)
		}
	}
}

func abs(n int) int { return max(n, -n) }

// wrapChanges packs cells into lines of width w, keeping each whole if it can.
func wrapChanges(cells []cell, w int) []string {
	if cells == nil {
		return nil
	}
	var lines []string
	line := ""
	for _, c := range cells {
		change := c.long
		if prose.Columns(change) > w {
			change = c.short
		}
		switch {
		case line != "" && prose.Columns(line)+2+prose.Columns(change) <= w:
			line += ", " + change
			continue
		case line != "":
			lines = append(lines, line)
		}
		line = change
		if prose.Columns(change) > w {
			parts := prose.Wrap(change, w-1)
			for i, part := range parts[:len(parts)-1] {
				lines = append(lines, indentIf(i > 0, part))
			}
			line = indentIf(len(parts) > 1, parts[len(parts)-1])
		}
	}
	return append(lines, line)
}

func indentIf(yes bool, s string) string {
	if yes {
		return " " + s
	}
	return s
}

// legend explains the symbols that the diagram uses.
func (p *diagram) legend() string {
	seen := map[string]bool{}
	for _, r := range p.rows {
		if r.step.Fault != "" {
			seen["!"] = true
		} else if r.step.Line == "" {
			seen["*"] = true
		}
		for _, l := range p.lanes {
			if l.client {
				seen[p.belief.Mark(l.name, r.index)] = true
			}
		}
		for _, cells := range r.cells {
			if slices.ContainsFunc(cells, func(c cell) bool { return c.network }) {
				seen["~"] = true
			}
		}
	}
	var parts []string
	for _, s := range [][2]string{
		{scene.Holds, scene.MarkText[scene.Holds]}, {scene.Stale, scene.MarkText[scene.Stale]},
		{scene.Owns, scene.MarkText[scene.Owns]}, {"!", "fault"}, {"*", "environment"}, {"~", "in the network"},
	} {
		if seen[s[0]] {
			parts = append(parts, s[0]+" "+s[1])
		}
	}
	return strings.Join(parts, "; ")
}
