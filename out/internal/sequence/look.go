package sequence

import (
	"slices"
	"strings"

	"lockcheck/out/internal/scene"
)

// Font has the same metrics in Graphviz and in browsers on all common systems.
const Font = "Arial,Helvetica,sans-serif"

// FontSize is that of all text but the title, in pixels.
const FontSize = 14.0

// TextWidth estimates the width of a text at FontSize. The viewer chooses the
// font, so it allows for a wide one, DejaVu Sans.
func TextWidth(text string, bold bool) float64 {
	ems := 0.0
	for _, r := range text {
		switch {
		case strings.ContainsRune(" ',.:;|ijlI", r):
			ems += 0.32
		case strings.ContainsRune("()[]-/!frt", r):
			ems += 0.41
		case strings.ContainsRune("mMW@%", r), r > 0x2000:
			ems += 1
		case strings.ContainsRune("w=<>+&#~^", r):
			ems += 0.84
		case r >= 'A' && r <= 'Z':
			ems += 0.74
		default:
			ems += 0.63
		}
	}
	if bold {
		ems *= 1.14
	}
	return ems * FontSize
}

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

// The looks of the bars on a time axis, and of text without a frame.
var (
	LeaseTone   = Tone{"lease", Ink, blue, "#dbeafe", 1}
	TimerTone   = Tone{"timer", Ink, Muted, "#f1f5f9", 1}
	OverdueTone = Tone{"overdue", Red, Red, "#ffffff", 1}
	FaultTone   = Tone{"fault", amber, amber, "#fef3c7", 1}
	InkTone     = Tone{Name: "plain", Text: Ink}
	MutedTone   = Tone{Name: "note", Text: Muted}
)

// The looks of states and steps in a graph of states.
var (
	HeadingTone   = heading
	StateTone     = plain
	PathTone      = Tone{"path", Ink, blue, "#eff6ff", 2}
	ViolationTone = violation

	PathStroke  = Stroke{"path", blue, 2.5, false}
	OtherStroke = Stroke{"other", "#94a3b8", 1, false}
	TreeStroke  = Stroke{"tree", faint, 0.5, false}
	HarmStroke  = Stroke{"harmful", Red, 2.5, false}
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
	owns    = Stroke{"owns", "#93c5fd", 6, false}
	stale   = Stroke{"stale", Red, 9, false}
	stopped = Stroke{"stopped", "#f59e0b", 4, true}
)

// AxisStroke is the look of a time axis.
var AxisStroke = Stroke{"axis", Muted, 2, false}

// LoopStroke is the look of the arrow that closes a lasso.
var LoopStroke = Stroke{"harmful", Red, 2, false}

// Meaning is an item of the legend.
type Meaning struct {
	Stroke
	Text string
}

// ToneOf returns the look of a step.
func ToneOf(s *scene.Scene, step *scene.Step) Tone {
	switch {
	case step.Final && s.Outcome == scene.Violation:
		return violation
	case step.Outcome == scene.Survived:
		return survived
	case step.Fault != "", step.Outcome == scene.Overlap:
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

func keyStroke(s *scene.Scene, client string) Stroke {
	return Stroke{"key", keyTone(s, client).Fill, 6, false}
}

// Lifeline returns the look of a lane after a step.
func Lifeline(s *scene.Scene, lane, after int) Stroke {
	switch owner, mark := scene.NoteAfter(s.Keys, lane, after), scene.NoteAfter(s.Beliefs, lane, after); {
	case owner != "":
		return keyStroke(s, owner)
	case scene.NoteAfter(s.Pauses, lane, after) != "":
		return stopped
	case mark == scene.Holds:
		return holds
	case mark == scene.Stale:
		return stale
	case mark == scene.Owns && s.GoModel: // in Murphi, this is mostly a grant or release whose arrow is drawn
		return owns
	}
	return idle
}

// FinalLifelines returns the look of each lane after the last step, or nil if all are idle.
func FinalLifelines(s *scene.Scene) (strokes []Stroke) {
	for lane := range s.Parties {
		strokes = append(strokes, Lifeline(s, lane, len(s.Steps)))
	}
	if !slices.ContainsFunc(strokes, func(stroke Stroke) bool { return stroke != idle }) {
		return nil
	}
	return strokes
}

// Legend explains the lifelines that are drawn.
func Legend(s *scene.Scene, drawn []Stroke) []Meaning {
	var stops []string
	for _, p := range s.Pauses {
		if !slices.Contains(stops, p.Note) {
			stops = append(stops, p.Note)
		}
	}
	all := []Meaning{
		{holds, scene.MarkText[scene.Holds]}, {owns, scene.MarkText[scene.Owns]},
		{stopped, strings.Join(stops, " or ")}, {stale, scene.MarkText[scene.Stale]},
	}
	for _, c := range s.Belief.Clients {
		all = append(all, Meaning{keyStroke(s, c), "node has " + s.ShortName(c, 12) + "'s key"})
	}
	return slices.DeleteFunc(all, func(m Meaning) bool { return !slices.Contains(drawn, m.Stroke) })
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
