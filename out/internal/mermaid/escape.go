package mermaid

import (
	"fmt"
	"strings"
	"unicode"
	"unicode/utf8"

	"lockcheck/out/internal/prose"
)

// escape replaces whatever Mermaid or its HTML would interpret by entity codes.
func escape(text string) string { return encode(text, " .,()_/!?'=-") }

// escapeName is escape for participants, whose names allow less punctuation.
func escapeName(text string) string { return encode(text, " _") }

// encode keeps letters, digits and the allowed characters. A hyphen is kept only
// inside a word, since elsewhere it may start an arrow.
func encode(text, allowed string) string {
	text = shorten(text)
	coded := endings(text)
	var b strings.Builder
	last := ' '
	for i, r := range text {
		plain := letterOrDigit(r) || r > unicode.MaxASCII || strings.ContainsRune(allowed, r)
		if r == '-' {
			next, _ := utf8.DecodeRuneInString(text[i+1:])
			plain = plain && letterOrDigit(last) && letterOrDigit(next)
		}
		if plain && !coded[i] {
			b.WriteRune(r)
		} else {
			fmt.Fprintf(&b, "#%d;", r)
		}
		last = r
	}
	return b.String()
}

// shorten makes a text one line of bounded length.
func shorten(text string) string {
	const longest = 300
	text = prose.OneLine(text)
	if r := []rune(text); len(r) > longest {
		return string(r[:longest]) + "..."
	}
	return text
}

// endings returns the offsets of the keyword "end".
func endings(text string) map[int]bool {
	const end = "end"
	found := map[int]bool{}
	for i := 0; i+len(end) <= len(text); i++ {
		after := i + len(end)
		if strings.EqualFold(text[i:after], end) && (i == 0 || !prose.IsWordByte(text[i-1])) && (after == len(text) || !prose.IsWordByte(text[after])) {
			found[i] = true
		}
	}
	return found
}

func letterOrDigit(r rune) bool { return unicode.IsLetter(r) || unicode.IsDigit(r) }
