package engine

import (
	"slices"

	"lockcheck/checker/report/phrase"
	"lockcheck/checker/report/words"
	"lockcheck/cmd/internal/recipe"
	"lockcheck/out/code"
)

// code renders the lock and the guard of a setup, and adds its recipe.
func (e *Engine) code(r *CodeRequest) (*Code, error) {
	if r.Setup.Source != "" {
		return nil, refuse("setup.source", "code is generated only for library protocols")
	}
	req := &CheckRequest{Setup: r.Setup, Timing: "bounded"}
	p, err := e.plan(req)
	if err != nil {
		return nil, err
	}
	q := code.Ask(p.Model, p.Settings)
	q.Name, q.Product, q.Backend = p.Target.Name, p.Target.Entry.Base != "", p.Target.Entry.Backend
	q.Check = "lockcheck check " + req.arguments()
	files, notes, err := code.Render(q)
	a := &Code{Files: []File{}, Notes: append([]string{}, notes...)}
	entry := p.Target.Entry
	choice, found := recipe.ForLock(p, "")
	switch {
	case err != nil && !found:
		return nil, &refusal{"setup", err}
	case err != nil:
		a.Notes = []string{"No client is generated for " + q.Name + ": " + err.Error() + "."}
	}
	if found {
		a.Recipe = &Recipe{File: choice.File.Name, For: choice.Name}
		at := len(files)
		if entry.Recipe == entry.Name || entry.Base != "" { // a product's own client serves its users best
			at = 0
		}
		files = slices.Insert(files, at, choice.File)
	}
	if choice.Warning != "" {
		a.Notes = append(a.Notes, "In "+choice.File.Name+", "+choice.Warning+".")
	}
	var fatal []string
	for _, kind := range entry.Replacement.Faults {
		if !entry.Exempt(kind, p.Settings.Params) {
			fatal = append(fatal, words.FaultOf(entry.Backend, kind).Name)
		}
	}
	if fatal != nil {
		a.Warning = "Even with fencing, " + phrase.Or(fatal) + " can lose data. Where that matters, " + entry.Replacement.Title + "."
	}
	for _, f := range files {
		a.Files = append(a.Files, File{Name: f.Name, Type: f.Media, Text: f.Text})
	}
	return a, nil
}
