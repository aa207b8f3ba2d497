package plan

import (
	"io/fs"
	"slices"
	"strings"

	"lockcheck/checker/request"
	"lockcheck/model/murphi"
	"lockcheck/model/murphi/syntax"
)

// OverlayOf returns the file that restates a library spec for proofs, or "".
//
// It preserves the runs and properties of that spec only. So it does not apply to
// a user's copy, nor with added invariants, which may read what it changes.
func OverlayOf(p *Plan) string {
	if !p.Library || len(p.Request.Invariants) > 0 {
		return ""
	}
	// The restated queues assume that a holder has checked an entry of its own.
	if params := p.Settings.Params; params["recheck"] == "no" || params["session"] == "shared-by-all" {
		return ""
	}
	name := "proof/" + strings.TrimSuffix(p.File, ".murphi") + "-unbounded.murphi"
	if _, err := fs.Stat(p.Fsys, name); err != nil {
		return ""
	}
	return name
}

// applyOverlay merges the overlay, if there is one, into an unchecked model.
// Functions and properties replace their namesakes in place, preceded by any new
// declarations before them. Rules replace theirs at the end of the model.
func applyOverlay(c *Plan, m *syntax.Model) error {
	name := OverlayOf(c)
	if name == "" {
		return nil
	}
	overlay, diags := murphi.Load(c.Fsys, name)
	if diags.HasErrors() {
		return &request.ModelError{Diagnostics: diags, Sources: overlay.Sources}
	}
	m.Sources = append(m.Sources, overlay.Sources...)

	var pending []syntax.Item // the overlay's items since the last replacement
	for _, item := range overlay.Items {
		pending = append(pending, item)
		at := slices.IndexFunc(m.Items, func(old syntax.Item) bool { return sameName(old, item) })
		if at < 0 {
			continue
		}
		if r, ok := item.(*syntax.Rule); ok {
			r.Ann = m.Items[at].(*syntax.Rule).Ann
		}
		m.Items = slices.Replace(m.Items, at, at+1, pending...)
		pending = nil
	}

	syntax.InspectRules(pending, nil, func(r *syntax.Rule, _ []*syntax.Quantifier) {
		m.Items = withoutRule(m.Items, r)
	})
	m.Items = append(m.Items, pending...)
	return nil
}

// sameName reports whether two items declare the same function, rule or property.
func sameName(a, b syntax.Item) bool {
	switch a := a.(type) {
	case *syntax.Func:
		b, ok := b.(*syntax.Func)
		return ok && a.Name == b.Name
	case *syntax.Rule:
		b, ok := b.(*syntax.Rule)
		return ok && a.Kind == b.Kind && a.Name == b.Name
	}
	return false
}

// withoutRule removes the namesakes of r from items, and from the rulesets among them.
func withoutRule(items []syntax.Item, r *syntax.Rule) []syntax.Item {
	for _, item := range items {
		if set, ok := item.(*syntax.Ruleset); ok {
			set.Items = withoutRule(set.Items, r)
		}
	}
	return slices.DeleteFunc(items, func(item syntax.Item) bool { return sameName(item, r) })
}
