package html

import (
	"encoding/json"
	"strings"

	"lockcheck/checker/report"
	"lockcheck/out/internal/prose"
	"lockcheck/out/internal/scene"
	"lockcheck/out/internal/svg"
	"lockcheck/out/internal/timeline"
)

// Shown is a trace prepared for a page that lays it out itself, such as the studio.
type Shown struct {
	View  json.RawMessage // the start state, the steps, the parties and their beliefs
	SVG   string          // the lanes, with a band for each step
	Story string          // the turning points
	Bars  []timeline.Bar  // the intervals of a trace that takes time
}

// Show prepares the trace of a report. It returns nil if there is none.
func Show(r *report.Report) (*Shown, error) {
	q := scene.Shown(r)
	if q == nil {
		return nil, nil
	}
	s := scene.New(r, q)
	view, err := json.Marshal(viewOf(r, s))
	if err != nil {
		return nil, err
	}
	return &Shown{View: view, SVG: svg.Draw(r.Model.Name, s, svg.Options{Embedded: true}), Story: scene.Story(q.Trace), Bars: timeline.Bars(r, s)}, nil
}

// view is the JSON that a page's script steps through.
type view struct {
	First     int              `json:"first"`     // the number of the first state
	Violation int              `json:"violation"` // the step that violates the property, -1 if none does
	Start     []variable       `json:"start"`
	Steps     []viewStep       `json:"steps"`
	Clients   []string         `json:"clients"`
	Known     known            `json:"known"`
	Belief    [][]belief       `json:"belief"` // by state and client
	Parties   []scene.Party    `json:"parties"`
	Messages  []scene.Message  `json:"messages"`
	Pauses    []scene.Interval `json:"pauses"`
}

type variable struct {
	Path  string `json:"path"`
	Owner string `json:"owner"`
	Value string `json:"value"`
}

type viewStep struct {
	Number  int         `json:"number"`
	Name    string      `json:"name"`
	Where   string      `json:"where"`
	Lane    int         `json:"lane"`
	Token   string      `json:"token,omitempty"`
	Fault   string      `json:"fault,omitempty"`
	Time    string      `json:"time,omitempty"`
	Say     string      `json:"say"`
	Cause   bool        `json:"cause,omitempty"`
	Changes [][3]string `json:"changes"` // path, before, after

	Last  bool   `json:"-"`
	Class string `json:"-"`
}

type known struct {
	Believes bool `json:"believes"`
	Holds    bool `json:"holds"`
}

type belief struct {
	Believes bool   `json:"believes"`
	Holds    bool   `json:"holds"`
	Token    string `json:"token"`
}

// ownerTitles are the groups in which a page lists variables, in order.
var ownerTitles = []struct {
	who     report.Knower
	heading string
}{
	{report.Service, "lock service"}, {report.Node, "nodes"}, {report.Client, "clients"}, {report.Storage, "storage"}, {report.Network, "network"},
	{report.Environment, "environment"}, {report.History, "history (only observes)"}, {report.Unknown, ""},
}

func viewOf(r *report.Report, s *scene.Scene) *view {
	d := &view{First: s.Offset, Violation: -1, Start: []variable{}, Steps: []viewStep{}, Clients: []string{}}
	for _, o := range ownerTitles {
		for _, v := range s.Trace.Start.Vars {
			if r.Owners.Of(v.Path) == o.who {
				d.Start = append(d.Start, variable{prose.Printable(v.Path), o.heading, prose.Printable(v.Val().String())})
			}
		}
	}
	times := scene.Times(s.Trace, scene.Nanoseconds)
	for i := range s.Steps {
		d.Steps = append(d.Steps, stepOf(s, i, times))
	}
	if violates(s) {
		d.Violation = s.Offset + len(s.Steps)
	}
	d.Known = known{s.Belief.Known.Believes, s.Belief.Known.Holds}
	if d.Known.Believes || d.Known.Holds {
		d.Clients = append(d.Clients, s.Belief.Clients...)
	}
	for i := range s.Belief.Believes {
		all := []belief{}
		for _, c := range d.Clients {
			all = append(all, belief{s.Belief.Believes[i][c], s.Belief.Holds[i][c], s.Belief.Tokens[i][c]})
		}
		d.Belief = append(d.Belief, all)
	}
	d.addLanes(s)
	return d
}

// addLanes adds what a page needs to draw a sequence diagram.
func (d *view) addLanes(s *scene.Scene) {
	d.Parties, d.Messages, d.Pauses = append([]scene.Party{}, s.Parties...), []scene.Message{}, []scene.Interval{}
	for _, m := range s.Messages {
		m.From, m.To = m.From+s.Offset, m.To+s.Offset
		d.Messages = append(d.Messages, m)
	}
	for _, p := range s.Pauses {
		p.From, p.To = p.From+s.Offset, p.To+s.Offset
		d.Pauses = append(d.Pauses, p)
	}
}

func stepOf(s *scene.Scene, i int, times []string) viewStep {
	step, clean := &s.Steps[i], prose.Printable
	v := viewStep{
		Number: s.Offset + step.Index, Name: clean(scene.Signature(step.Rule, step.Args)), Say: clean(strings.TrimSpace(scene.Narration(step.Step) + step.Aside())),
		Where: s.Heading(s.Parties[step.Lane]), Lane: step.Lane, Token: step.Token,
		Fault: step.Fault, Cause: step.Cause, Last: step.Final && violates(s), Changes: [][3]string{},
	}
	if times != nil {
		v.Time = times[i]
	}
	switch {
	case v.Last:
		v.Class = "last"
	case step.Idle:
		v.Class = "idle"
	}
	for _, c := range step.Changes {
		v.Changes = append(v.Changes, [3]string{clean(c.Path), clean(c.Old().String()), clean(c.New().String())})
	}
	return v
}

// violates reports whether the run is a counterexample.
func violates(s *scene.Scene) bool {
	return s.Outcome != "" && s.Outcome != scene.Survived && s.Outcome != scene.Reached
}
