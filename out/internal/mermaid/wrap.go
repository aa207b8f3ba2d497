package mermaid

import (
	"strings"

	"lockcheck/out/internal/prose"
)

// Mermaid widens a lane to its longest label, and then shrinks the diagram to the page. These
// sizes keep it legible on a page of 900 pixels.
const (
	pageColumns   = 108
	bannerColumns = 72
	minColumns    = 14
	maxWideLanes  = 4 // by default, a lane takes at least 200 pixels
	narrowLanes   = `%%{init: {"sequence": {"width": 90, "actorMargin": 8, "diagramMarginX": 8}}}%%`
)

// label wraps and escapes a text that spans a number of lanes, in either direction.
func (m *diagram) label(text string, lanes int) string {
	columns := max(pageColumns/max(len(m.scene.Parties), 1), minColumns)
	return wrap(text, min(columns*max(lanes, -lanes, 1), bannerColumns))
}

// banner is the label of a note over all lanes, which Mermaid does not widen for it.
func (m *diagram) banner(text string) string {
	const laneColumns = 24
	return wrap(text, min(laneColumns*max(len(m.scene.Parties)-1, 1), bannerColumns))
}

func wrap(text string, columns int) string {
	lines := prose.Wrap(shorten(text), columns)
	for i, line := range lines {
		lines[i] = escape(line)
	}
	return strings.Join(lines, "<br/>")
}
