package matrix

import (
	"maps"
	"slices"

	"lockcheck/checker/plan"
)

// This file notes where the settings of a lock come from.

// A Note is a remark on the settings of a table.
type Note struct {
	Text string
	id   originID // zero unless it says where a value comes from
}

// An originID is equal for notes on the same origin, whether they name a lock or one of its cells.
type originID struct{ lock, origin string }

// noteOrigin says where a value of a lock comes from. subject is the lock or one of its cells.
func (t *Table) noteOrigin(lock, subject, origin string) {
	text := subject + ": " + origin + "."
	t.Notes = append(t.Notes, text)
	t.origins = append(t.origins, Note{text, originID{lock, origin}})
}

// identifiedNotes returns the table's notes, each with its identity if it has one.
func (t *Table) identifiedNotes() (all []Note) {
	for _, text := range t.Notes {
		note := Note{Text: text}
		if i := slices.IndexFunc(t.origins, func(origin Note) bool { return origin.Text == text }); i >= 0 {
			note = t.origins[i]
		}
		all = append(all, note)
	}
	return all
}

// addSuiteOrigins gives the choice those that only the checks of its requirements have, such as which lock
// of a config file misses one. Their other notes are about the settings, which the table has too.
func (t *Table) addSuiteOrigins(notes []Note) {
	for _, note := range notes {
		isKnown := slices.ContainsFunc(t.origins, func(known Note) bool { return known.id == note.id })
		if note.id != (originID{}) && !isKnown {
			t.Choice.Notes = append(t.Choice.Notes, note.Text)
		}
	}
}

// originsOfPlan returns those that planning a row has added to the ones of [Table.resolveOptions]. p is the
// plan for params, which has read the options of the loops a second time.
func (t *Table) originsOfPlan(target *column, params map[string]string, p *plan.Plan) ([]string, error) {
	if len(target.resolved.LoopOptions) == 0 {
		return p.Request.Origins, nil
	}
	ofModel := maps.Clone(params)
	for name := range target.resolved.LoopOptions {
		delete(ofModel, name)
	}
	p, err := t.plan(target, t.cell(target, ofModel, "all"))
	if err != nil {
		return nil, err
	}
	return p.Request.Origins, nil
}
