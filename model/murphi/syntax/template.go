package syntax

import (
	"regexp"
	"strings"
	"sync"
)

// A say annotation may end in details, which a colon or "with" introduces:
// "{c} sends a write with token {t}". The sentence is complete without them.
var (
	detailsStart = regexp.MustCompile(`(:| with) `)
	valueLabel   = sync.OnceValue(func() *regexp.Regexp { return regexp.MustCompile(` with \pL+ $`) }) // too slow for every start
)

// Generic returns the sentence for any instance of the rule. name returns the words that
// stand for a value, or "" if there are none. Details with such a value are omitted, and
// elsewhere it is written as N.
func (t *Template) Generic(name func(Expr) string) string {
	var text strings.Builder
	details := -1 // their offset in text
	for _, piece := range t.Pieces {
		switch {
		case piece.Expr == nil:
			if at := detailsStart.FindStringIndex(piece.Text); at != nil && details < 0 {
				details = text.Len() + at[0]
			}
			text.WriteString(piece.Text)
		case name(piece.Expr) != "":
			text.WriteString(name(piece.Expr))
		case details >= 0:
			return text.String()[:details]
		default:
			text.WriteString("N")
		}
	}
	return text.String()
}

// FinalLabel returns " with token " for a template that ends in "with token {t}", or likewise
// with another word. It returns "" for any other template, and for nil.
func (t *Template) FinalLabel() string {
	if t == nil || len(t.Pieces) < 2 {
		return ""
	}
	last := len(t.Pieces) - 1
	if t.Pieces[last].Expr == nil {
		return ""
	}
	return valueLabel().FindString(t.Pieces[last-1].Text)
}
