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
type syntax func() *regexp.Regexp

const tokenSyntax = `"""(?s:.*?)(?:"""|\z)|'''(?s:.*?)(?:'''|\z)|"(?:[^"\\\n]|\\.)*"?|'(?:[^'\\\n]|\\.)*'?|` +
	"`[^`]*`?" + `|\d[\w.]*|\w+|=>|->|[=!<>]=+|[-+*/:|&?]+=|(?s:.)`

var (
	slashComments syntax = pattern(`^(?:(\s+|//.*|/\*(?s:.*?)(?:\*/|\z))|` + tokenSyntax + `)`)
	hashComments  syntax = pattern(`^(?:(\s+|#.*|\\\n)|` + tokenSyntax + `)`)
)

func tokenize(text string, s syntax) (tokens []token) {
	for line, spaced := 1, false; text != ""; {
		match := s().FindStringSubmatchIndex(text)
		next := text[:match[1]]
		if match[2] < 0 {
			tokens = append(tokens, token{next, line, spaced})
		}
		text, line, spaced = text[len(next):], line+strings.Count(next, "\n"), match[2] >= 0
	}
	return tokens
}
