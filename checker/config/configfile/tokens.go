package configfile

import (
	"cmp"
	"slices"
	"strings"
)

// token is a word, number, string or operator of source code.
type token struct {
	text       string // an operator has the spelling of the C family
	content    string // of a string
	start, end int    // in the source
	line       int
	spaced     bool // white space comes before it
	quoted     bool
}

func isLetter(c byte) bool { return c == '_' || 'a' <= c|0x20 && c|0x20 <= 'z' }
func isDigit(c byte) bool  { return '0' <= c && c <= '9' }

func (t token) isName() bool { return t.text != "" && !t.quoted && isLetter(t.text[0]) }

func (t token) isNumber() bool { return t.text != "" && !t.quoted && isDigit(t.text[0]) }

func (t token) isString() bool { return t.quoted }

func (t token) is(texts ...string) bool { return slices.Contains(texts, t.text) }

// updates reports whether the token changes a variable, as += does.
func (t token) updates() bool {
	return !t.quoted && strings.HasSuffix(t.text, "=") && !t.is("=", ":=", "==", "===", "!=", "!==", "<=", ">=") && len(t.text) <= 4
}

func (t token) unquoted() string {
	if t.quoted {
		return t.content
	}
	return t.text
}

// A lexer splits code into tokens and drops its comments. An unterminated string or
// comment runs to the end of its line or of the file, so that no text is scanned twice.
type lexer struct {
	*language
	text      string
	pos, line int
	spaced    bool
	tokens    []token
	heredocs  []string // the end markers of the strings that begin on the next line
	brackets  int
}

var (
	operator      = pattern(`^(?:=>|->|::|\+\+|--|[=!<>]=+|[-+*/%^:|&?<>]{1,3}=|(?s:.))`)
	regexpLiteral = pattern(`^/(?:[^/\\\n[]|\\.|\[(?:[^]\\\n]|\\.)*\]?)*/?`)
	percentQuote  = pattern(`^%[qQwWirx]?([(\[{<|!/])`)
	closing       = map[string]string{"(": ")", "[": "]", "{": "}", "<": ">"}
)

func tokenize(text string, l *language) []token {
	x := lexer{language: l, text: text, line: 1}
	if l == ruby && strings.HasPrefix(text, "=begin") { // the pattern begins at a line end
		x.skip(max(0, len(l.comment().FindString("\n"+text))-1)) // "=beginning" is no comment
	} else if l == php {
		x.skip(max(0, strings.Index(text, "<?php")))
	}
	for x.pos < len(text) {
		x.next(text[x.pos:])
	}
	return x.tokens
}

func (x *lexer) next(rest string) {
	c := rest[0]
	if c == '\n' && len(x.heredocs) > 0 {
		x.heredocBody(rest)
		return
	}
	if n := x.commentLength(rest); n > 0 || c <= ' ' {
		x.skip(max(n, 1))
		return
	}
	if isLetter(c) || isDigit(c) {
		n := 1
		for n < len(rest) && (isLetter(rest[n]) || isDigit(rest[n]) || isDigit(c) && rest[n] == '.') {
			n++
		}
		x.emit(token{text: rest[:n]}, n)
		return
	}
	if q, ok := x.quoteAt(rest); ok {
		x.string(rest, q)
		return
	}
	x.operator(rest)
}

func (x *lexer) skip(n int) {
	x.line += strings.Count(x.text[x.pos:x.pos+n], "\n")
	x.pos, x.spaced = x.pos+n, true
}

func (x *lexer) emit(t token, n int) {
	t.start = x.pos
	t.end = x.pos + n
	t.line = x.line
	t.spaced = x.spaced
	x.tokens = append(x.tokens, t)
	x.skip(n)
	x.spaced = false
}

func (x *lexer) previous() token {
	if len(x.tokens) == 0 {
		return token{}
	}
	return x.tokens[len(x.tokens)-1]
}

// wantsValue reports whether an operand must come next, so that / and % cannot be operators.
func (x *lexer) wantsValue() bool {
	return x.previous().is("", "(", ",", "=", ":", "[", "{", "!", "&", "|", "?", "~", "=>", "return", "when")
}

func (x *lexer) commentLength(rest string) int {
	if x.blocks && strings.HasPrefix(rest, "/*") {
		depth := 1
		for i := 2; i+1 < len(rest); i++ {
			if rest[i:i+2] == "*/" {
				depth--
				if depth == 0 {
					return i + 2
				}
				i++
			} else if x.nested && rest[i:i+2] == "/*" {
				depth, i = depth+1, i+1
			}
		}
		return len(rest)
	}
	if !strings.Contains("/#?\\\n", rest[:1]) && x.language != foreign {
		return 0
	}
	return len(x.comment().FindString(rest))
}

func (x *lexer) quoteAt(rest string) (quote, bool) {
	for _, q := range x.quotes {
		if strings.HasPrefix(rest, q.open) {
			return q, true
		}
	}
	if x.language == ruby && rest[0] == '%' {
		if match := percentQuote().FindStringSubmatch(rest); match != nil && (len(match[0]) > 2 || x.wantsValue()) {
			return quote{open: match[0], close: cmp.Or(closing[match[1]], match[1]), multiline: true}, true
		}
	}
	return quote{}, false
}

func (x *lexer) string(rest string, q quote) {
	n := x.stringLength(rest, q, 0)
	// Python has no block comments, so people use a string that stands alone.
	before := x.previous()
	mayBeDocstring := x.language == python && x.brackets == 0 && q.multiline
	beginsStatement := before.line < x.line && !before.is("=", "+", "%")
	followsRawPrefix := before.is("r") && x.tokenBeginsLine(len(x.tokens)-1)
	if mayBeDocstring && (beginsStatement || followsRawPrefix) {
		x.skip(n)
		return
	}
	x.emit(token{text: rest[:n], content: strings.TrimSuffix(rest[len(q.open):n], q.close), quoted: true}, n)
}

func (x *lexer) tokenBeginsLine(i int) bool { return i == 0 || x.tokens[i-1].line < x.tokens[i].line }

// stringLength measures the string that text begins with, including the strings in its
// embedded code.
func (x *lexer) stringLength(text string, q quote, depth int) int {
	braces, pairs := 0, 0
	for i := len(q.open); i < len(text); {
		rest, step := text[i:], 1
		switch {
		case rest[0] == '\n' && !q.multiline:
			return i
		case braces > 0 && rest[0] == '{':
			braces++
		case braces > 0 && rest[0] == '}':
			braces--
		case braces > 0:
			if inner, ok := x.quoteAt(rest); ok && depth < maxDepth {
				step = x.stringLength(rest, inner, depth+1)
			}
		case rest[0] == '\\' && !q.raw, q.open[0] == '@' && strings.HasPrefix(rest, `""`), q.embeds == "{" && strings.HasPrefix(rest, "{{"):
			step = 2
		case q.embeds != "" && strings.HasPrefix(rest, q.embeds):
			braces, step = 1, len(q.embeds)
		case strings.HasPrefix(rest, q.close):
			pairs--
			if pairs < 0 {
				return i + len(q.close)
			}
		case q.open[0] == '%' && rest[0] == q.open[len(q.open)-1]: // %w(a (b))
			pairs++
		}
		i += step
	}
	return len(text)
}

// heredocBody reads from a line end to the end marker of the first open heredoc.
func (x *lexer) heredocBody(rest string) {
	marker, n := x.heredocs[0], 0
	x.heredocs = x.heredocs[1:]
	for line := range strings.Lines(rest) {
		after, found := strings.CutPrefix(strings.TrimLeft(line, " \t"), marker)
		endsLine := strings.TrimSpace(after) == ""
		endsWord := endsLine || !isLetter(after[0]) && !isDigit(after[0])
		isWholeMarker := endsLine || x.language == php && endsWord
		if found && isWholeMarker {
			x.emit(token{text: rest[:n], content: rest[:n], quoted: true}, n+len(line)-len(after))
			return
		}
		n += len(line)
	}
	x.emit(token{text: rest, content: rest, quoted: true}, n)
}

// synonyms gives the operators of PHP and Ruby the spelling of the C family.
var synonyms = map[*language]map[string]string{
	php:  {"->": ".", "::": ".", "=>": ":", ".": "+"},
	ruby: {"::": ".", "=>": ":"},
}

func (x *lexer) operator(rest string) {
	text := rest[:1]
	switch {
	case strings.Contains("([{", text):
		x.brackets++
	case strings.Contains(")]}", text):
		x.brackets = max(0, x.brackets-1)
	case text == "/" && x.regexps && x.wantsValue():
		text = regexpLiteral().FindString(rest)
	case text == "<" && x.heredoc != nil && x.heredoc().MatchString(rest):
		match := x.heredoc().FindStringSubmatch(rest)
		text, x.heredocs = match[0], append(x.heredocs, strings.Join(match[1:], ""))
	case x.isSigil(rest):
		x.pos++
		return
	case x.language == ruby && len(rest) > 1 && strings.Contains(`'"#`, rest[1:2]) && (text == "$" || text == "?" && x.wantsValue()):
		text = rest[:2] // the variable $' and the character ?#
	default:
		text = operator().FindString(rest)
	}
	x.emit(token{text: cmp.Or(synonyms[x.language][text], text)}, len(text))
}

// isSigil reports whether a character only marks a name: $ttl in PHP, :ttl and lock! in Ruby.
func (x *lexer) isSigil(rest string) bool {
	if len(rest) < 2 {
		return false
	}
	if x.language == ruby {
		return rest[0] == ':' && isLetter(rest[1]) && x.wantsValue() || rest[:2] == "!(" && x.previous().isName() && !x.spaced
	}
	return x.language == php && rest[0] == '$' && isLetter(rest[1])
}
