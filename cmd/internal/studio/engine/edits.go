package engine

import (
	"maps"
	"slices"

	"lockcheck/model/murphi"
	"lockcheck/model/murphi/syntax"
)

// editsFor returns the edits that make a repair's values the defaults of a playground's text. It returns nil
// if the text does not have a value for each, as with a parameter of a library part.
func (e *Engine) editsFor(req *CheckRequest, repair map[string]string) (edits []Edit) {
	repaired := *req
	repaired.Setup.Params = map[string]string{}
	maps.Copy(repaired.Setup.Params, req.Setup.Params)
	maps.Copy(repaired.Setup.Params, repair)
	p, err := e.plan(&repaired)
	if err != nil {
		return nil
	}

	// A flag may turn on a feature, but a default does not.
	flags := slices.Sorted(maps.Keys(repair))
	for _, feature := range p.ImpliedFeatures() {
		flags = append(flags, feature.Flag)
	}

	declared := map[string]replacement{}
	for _, param := range murphi.Params(p.Model) { // the plan has set each constant, as the language spells it
		declared[param.Flag] = replacement{param.Const.Value.Place(), syntax.PrintExpr(param.Const.Value)}
	}
	for _, duration := range murphi.Durations(p.Target.Peek()) {
		// A formula states how durations relate, and only a flag can set an optional one.
		if value := duration.Ann.Default; syntax.IsBoundLiteral(value.String()) {
			declared[duration.Flag] = replacement{value.Place(), repair[duration.Flag]}
		}
	}

	text := req.Setup.Source
	for _, flag := range flags {
		value := declared[flag]
		if value.at.Start.File != sourceName {
			return nil
		}
		from, to := offset(text, value.at.Start), offset(text, value.at.End)
		edits = append(edits, Edit{From: utf16Len(text[:from]), To: utf16Len(text[:to]), Insert: value.text})
	}
	return edits
}

// replacement is a new value for a place in a model.
type replacement struct {
	at   syntax.Span
	text string
}
