package cli

import (
	"io"
	"regexp"
	"strings"
	"unicode/utf8"
)

// usualRows is the height of a terminal that does not tell its size.
const usualRows = 24

// A screen writes to stdout, and can tell whether a terminal still shows all of that.
type screen struct {
	w       io.Writer
	size    func() (columns, rows int) // nil for a pipe or file
	written strings.Builder
}

func (a *app) newScreen() *screen {
	s := &screen{w: a.env.Out}
	if a.env.OutTerminal {
		s.size = a.env.OutSize
	}
	return s
}

func (s *screen) Write(p []byte) (int, error) {
	if s.size != nil {
		s.written.Write(p)
	}
	return s.w.Write(p)
}

// colourCode matches a control sequence that takes no room.
var colourCode = regexp.MustCompile("\x1b\\[[0-9;]*m")

// hasScrolled reports whether the first line will be out of sight once the shell has printed its prompt.
func (s *screen) hasScrolled() bool {
	if s.size == nil {
		return false
	}
	columns, rows := s.size() // only now, because the user may resize the window during a search
	if columns <= 0 || rows <= 0 {
		columns, rows = terminalWidth, usualRows
	}

	used := 1 // by the prompt
	for line := range strings.Lines(colourCode.ReplaceAllString(s.written.String(), "")) {
		width := utf8.RuneCountInString(strings.TrimSuffix(line, "\n"))
		used += max(1, (width+columns-1)/columns) // the terminal wraps a long line
	}
	return used > rows
}
