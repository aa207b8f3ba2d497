package syntax

import (
	"path"
	"slices"
	"strings"
)

// NotModel is the [Diagnostic.Code] for a file that is not Murphi at all. It may be
// a configuration with passwords, so the diagnostic quotes nothing from it.
const NotModel = "not-a-model"

// rejectOtherFile replaces the results of parsing a file that is not a model.
func (p *parser) rejectOtherFile() {
	src := p.model.Sources[0]
	if p.looksLikeModel(src) {
		return
	}
	file := Pos{File: src.Name}
	p.lex.diags, p.diags = nil, Diagnostics{{Span: Span{file, file}, Code: NotModel, Message: "this is not a Murphi model"}}
	*p.model = Model{Sources: p.model.Sources}
}

// looksLikeModel reports whether a file has a model's name or an annotation, begins
// with a valid item, or contains a complete rule. Declarations and properties
// elsewhere do not count, because prose such as "assume role" parses as one.
func (p *parser) looksLikeModel(src *Source) bool {
	if slices.Contains([]string{".murphi", ".mur", ".m"}, strings.ToLower(path.Ext(src.Name))) ||
		strings.TrimSpace(p.lex.text) == "" ||
		slices.ContainsFunc(src.Comments, func(c *Comment) bool { return strings.HasPrefix(c.Text, "--!") }) {
		return true
	}
	items := p.model.Items
	if len(items) > 0 && !slices.ContainsFunc(p.diagnostics(), func(d Diagnostic) bool { return d.Span.Start.Before(items[0].Place().End) }) {
		return true
	}
	return slices.ContainsFunc(items, func(item Item) bool {
		r, ok := item.(*Rule)
		_, ruleset := item.(*Ruleset)
		return ruleset || ok && len(r.Body) > 0
	})
}
