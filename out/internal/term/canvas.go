package term

import "strings"

// Canvas is a grid of styled characters that grows as it is written to.
type Canvas struct{ rows [][]glyph }

type glyph struct {
	r rune
	s Style
}

// Put writes text at column x of row y.
func (c *Canvas) Put(x, y int, text string, s Style) {
	for len(c.rows) <= y {
		c.rows = append(c.rows, nil)
	}
	for _, r := range text {
		for len(c.rows[y]) <= x {
			c.rows[y] = append(c.rows[y], glyph{' ', Plain})
		}
		c.rows[y][x] = glyph{r, s}
		x++
	}
}

// At returns the character at column x of row y.
func (c *Canvas) At(x, y int) rune {
	if y >= len(c.rows) || x >= len(c.rows[y]) {
		return ' '
	}
	return c.rows[y][x].r
}

// Lines returns the rows without trailing spaces.
func (c *Canvas) Lines(colour bool) []string {
	lines := make([]string, 0, len(c.rows))
	for _, row := range c.rows {
		end := len(row)
		for end > 0 && row[end-1].r == ' ' {
			end--
		}
		var b strings.Builder
		now := Plain
		for _, g := range row[:end] {
			if colour && g.s != now {
				if now != Plain {
					b.WriteString(escapes[Plain])
				}
				if g.s != Plain {
					b.WriteString(escapes[g.s])
				}
				now = g.s
			}
			b.WriteRune(g.r)
		}
		if now != Plain {
			b.WriteString(escapes[Plain])
		}
		lines = append(lines, b.String())
	}
	return lines
}
