package sequence

import (
	"slices"
	"strings"

	"lockcheck/out/internal/scene"
)

// Font has the same metrics in Graphviz and in browsers on all common systems.
const Font = "Arial,Helvetica,sans-serif"

// Colours. Whatever a colour says, a word or a line style says too.
const (
	Ink   = "#1f2937"
	Muted = "#64748b"
	Red   = "#c81e1e"

	faint = "#cbd5e1"
	blue  = "#2563eb"
	amber = "#b45309"
	green = "#047857"
)

// keyColours tell the clients' keys apart.
var keyColours = []string{"#0f766e", "#7c3aed", "#be185d", "#4d7c0f"}

// Tone is the look of a box. Name identifies it in a style sheet.
type Tone struct {
	Name, Text, Border, Fill string
	Width                    float64 // of the border
}

var (
	heading   = Tone{"heading", "#ffffff", Ink, Ink, 1}
	plain     = Tone{"plain", Ink, faint, "#ffffff", 1}
	folded    = Tone{"folded", Muted, faint, "#ffffff", 1}
	turning   = Tone{"turning", Ink, blue, "#eff6ff", 1}
	fault     = Tone{"fault", amber, amber, "#fef3c7", 2}
	violation = Tone{"violation", Red, Red, "#fee2e2", 2}
	survived  = Tone{"survived", green, green, "#d1fae5", 2}
)

// Loop labels the arrow that closes a lasso.
var Loop = Box{Tone{"violation", Red, Red, "#ffffff", 1}, []Line{{"repeats forever", true}}}

// Stroke is the look of a lifeline or an arrow. Name identifies it in a style sheet.
type Stroke struct {
	Name, Colour string
	Width        float64
	Dashed       bool
}

var (
	idle    = Stroke{"idle", faint, 2, false}
	holds   = Stroke{"holds", blue, 6, false}
	stale   = Stroke{"stale", Red, 9, false}
	stopped = Stroke{"stopped", "#f59e0b", 4, true}
)

// LoopStroke is the look of the arrow that closes a lasso.
var LoopStroke = Stroke{"harmful", Red, 2, false}

// Meaning is an item of the legend.
type Meaning struct {
	Stroke
	Text string
}

func toneOf(s *scene.Scene, step *scene.Step) Tone {
	switch {
	case step.Final && s.Outcome == scene.Violation:
		return violation
	case step.Outcome == scene.Survived:
		return survived
	case step.Fault != "":
		return fault
	case step.Key:
		return turning
	}
	return plain
}

// keyTone is the look of a client's name beside its keys.
func keyTone(s *scene.Scene, client string) Tone {
	colour := keyColours[max(slices.Index(s.Belief.Clients, client), 0)%len(keyColours)]
	return Tone{"key", "#ffffff", colour, colour, 1}
}

// lifeline returns the look of a lane after a step.
func lifeline(s *scene.Scene, lane, after int) Stroke {
	switch owner, mark := scene.NoteAfter(s.Keys, lane, after), scene.NoteAfter(s.Beliefs, lane, after); {
	case owner != "":
		return Stroke{"key", keyTone(s, owner).Fill, 6, false}
	case scene.NoteAfter(s.Pauses, lane, after) != "":
		return stopped
	case mark == scene.Holds:
		return holds
	case mark == scene.Stale:
		return stale
	}
	return idle
}

// legend explains the clients' lifelines. A key needs no item: it starts at a
// box of its colour that names its owner.
func legend(s *scene.Scene, rows []Row) []Meaning {
	var stops []string
	for _, p := range s.Pauses {
		if !slices.Contains(stops, p.Note) {
			stops = append(stops, p.Note)
		}
	}
	all := []Meaning{{holds, scene.MarkText[scene.Holds]}, {stopped, strings.Join(stops, " or ")}, {stale, scene.MarkText[scene.Stale]}}
	return slices.DeleteFunc(all, func(m Meaning) bool {
		return !slices.ContainsFunc(rows, func(r Row) bool { return slices.Contains(r.Above, m.Stroke) })
	})
}

func arrowStroke(s *scene.Scene, m scene.Message) Stroke {
	troubled := m.Late || m.Lost
	switch {
	case s.Steps[m.To-1].Final && s.Outcome == scene.Violation:
		return Stroke{"harmful", Red, 2, troubled}
	case troubled:
		return Stroke{"late", amber, 1.2, true}
	}
	return Stroke{"prompt", Muted, 1.2, false}
}
