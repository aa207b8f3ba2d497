package syntax

import (
	"strings"
	"testing"
)

func TestTemplateDetails(t *testing.T) {
	client, number := &Ident{}, &Int{}
	name := func(e Expr) string { return map[Expr]string{client: "a client"}[e] }
	for _, c := range []struct{ pieces, generic, label string }{
		{"{c}| writes with token |{n}", "a client writes", " with token "},
		{"{c}| writes with token 1", "a client writes with token 1", ""},
		{"{c}| gives up with |{n}| nodes", "a client gives up", ""},
		{"node |{n}| answers: |{c}| has |{n}", "node N answers", ""},
		{"storage agrees with |{c}", "storage agrees with a client", ""},
	} {
		template := &Template{}
		for text := range strings.SplitSeq(c.pieces, "|") {
			piece := TemplatePiece{Expr: map[string]Expr{"{c}": client, "{n}": number}[text]}
			if piece.Expr == nil {
				piece.Text = text
			}
			template.Pieces = append(template.Pieces, piece)
		}
		if generic, label := template.Generic(name), template.FinalLabel(); generic != c.generic || label != c.label {
			t.Errorf("%s: got %q and %q, want %q and %q", c.pieces, generic, label, c.generic, c.label)
		}
	}
}
