package configfile

import (
	"regexp"
	"slices"
	"strings"
)

// token is a word, number, string or operator of source code.
type token struct {
	text   string
	line   int
	spaced bool // white space comes before it
}

func (t token) isName() bool {
	return t.text != "" && (t.text[0] == '_' || 'a' <= t.text[0]|0x20 && t.text[0]|0x20 <= 'z')
}

func (t token) isString() bool { return len(t.text) > 1 && strings.ContainsAny(t.text[:1], "\"'`") }

func (t token) is(texts ...string) bool { return slices.Contains(texts, t.text) }

func (t token) unquoted() string { return strings.Trim(t.text, "\"'`") }

// A syntax matches the next token, or a comment as its first group. An unterminated
// string or comment also matches, so that no text is scanned twice.
type syntax struct{ next func() *regexp.Regexp }

const tokenSyntax = `"""(?s:.*?)(?:"""|\z)|'''(?s:.*?)(?:'''|\z)|"(?:[^"\\\n]|\\.)*"?|'(?:[^'\\\n]|\\.)*'?|` +
	"`[^`]*`?" + `|\d[\w.]*|\w+|=>|->|[=!<>]=+|[-+*/:|&?]+=|(?s:.)`

var (
	cLike  = &syntax{pattern(`^(?:(\s+|//.*|/\*(?s:.*?)(?:\*/|\z))|` + tokenSyntax + `)`)}
	python = &syntax{pattern(`^(?:(\s+|#.*|\\\n)|` + tokenSyntax + `)`)}
	// JavaScript's /.../ may hold a quote or /*, which would hide the code after it.
	regexpLiteral = pattern(`^/(?:[^/\\\n[]|\\.|\[(?:[^]\\\n]|\\.)*\]?)*/?`)
)

func tokenize(text string, s *syntax) (tokens []token) {
	for line, spaced := 1, false; text != ""; {
		match := s.next().FindStringSubmatchIndex(text)
		next := text[:match[1]]
		if match[2] < 0 {
			if n := len(tokens); s == cLike && next[0] == '/' && n > 0 && tokens[n-1].is("(", ",", "=", ":", "[", "!", "&", "|", "?", "=>", "return") {
				next = regexpLiteral().FindString(text)
			}
			tokens = append(tokens, token{next, line, spaced})
		}
		text, line, spaced = text[len(next):], line+strings.Count(next, "\n"), match[2] >= 0
	}
	return tokens
}
