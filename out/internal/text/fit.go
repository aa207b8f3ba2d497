package text

import "lockcheck/out/internal/term"

// The brief forms of threshold and explain fit a screen. These are their limits, in rows.
const (
	briefRows      = term.Height - 1 // the next prompt takes one
	briefLimitRows = 21              // of threshold
	briefParagraph = 6
)

// hintWithin adds the line that names the long result, if the output then has at most maxRows.
func (p *printer) hintWithin(maxRows int) {
	if p.rows() < maxRows {
		p.field("More", moreHint)
	}
}
