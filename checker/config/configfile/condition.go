package configfile

import (
	"slices"
	"strings"
)

// Conditions returns, by line, the conditions and loops of code or a template that enclose it.
// It does not evaluate them, and it leaves out their strings.
func (d *Document) Conditions(text string) map[int][]string {
	if d.language != nil {
		return codeConditions(tokenize(text, d.language), text, d.language)
	}
	byLine, ends := map[int][]string{}, indexLines(text)
	var open []string
	line := 1
	for _, m := range blockAction().FindAllStringSubmatchIndex(text, -1) {
		for end := ends.line(m[0]); line <= end; line++ {
			byLine[line] = open
		}
		action := strings.Join(strings.Fields(WithoutStrings(text[m[2]:m[3]])), " ")
		switch last := max(0, len(open)-1); {
		case strings.HasPrefix(action, "end"):
			open = open[:last]
			continue
		case strings.HasPrefix(action, "el") && len(open) > 0:
			open = append(slices.Clip(open[:last]), clipped(open[last]+" "+action))
		case len(open) < maxDepth:
			open = append(slices.Clip(open), clipped(action))
		}
		byLine[line-1] = open
	}
	return byLine
}

var blockAction = pattern(`\{[{%]-?\s*((?:if|with|range|define|block|for|else|elif|end(?:if|for|block|with)?)\b(?s:.*?))-?[}%]\}`)

// clipped keeps a condition short enough to read.
func clipped(text string) string {
	const most = 80
	if len(text) <= most {
		return text
	}
	return strings.ToValidUTF8(text[:most-20], "") + "... " + Digest(text)
}

var (
	opensBranch = strings.Fields("if unless for foreach while switch catch except rescue")
	nextBranch  = strings.Fields("else elif elsif elseif case when")
)

// codeConditions goes by indentation, as [source.label] does.
func codeConditions(tokens []token, text string, l *language) map[int][]string {
	type level struct {
		indent     int
		conditions []string
		chain      string // the conditions that a following else or case continues
	}
	byLine, open := map[int][]string{}, []level{{indent: -1}}
	for start, end := 0, 0; start < len(tokens); start = end {
		first := tokens[start]
		for end < len(tokens) && tokens[end].line == first.line {
			end++
		}
		own, continues := branch(tokens, start, end, l)
		if own != "" || !first.is("{", "}", ")") {
			indent, chain := first.start-strings.LastIndexByte(text[:first.start], '\n')-1, ""
			for last := len(open) - 1; open[last].indent >= indent; last-- {
				if open[last].indent == indent && continues {
					chain = open[last].chain
				}
				open = open[:last]
			}
			next := level{indent, open[len(open)-1].conditions, clipped(strings.TrimSpace(chain + " " + own))}
			if own != "" {
				next.conditions = append(slices.Clip(next.conditions), next.chain)
			}
			if first.is("case", "when") { // the other cases do not matter
				next.chain = chain
			}
			open = append(open, next)
		}
		byLine[first.line] = open[len(open)-1].conditions
	}
	return byLine
}

// branch returns the first condition on a line, and whether it continues an earlier one.
func branch(tokens []token, start, end int, l *language) (condition string, continues bool) {
	for i := start; i < end; i++ {
		t := tokens[i]
		if t.is("?", "&") && i+1 < len(tokens) && tokens[i+1].is("{") { // as in ...(slow ? {ttl: 5} : {})
			from := i
			for from > start && !tokens[from-1].is("(", ",", "=", ":") {
				from--
			}
			return spell(tokens[from : i+1]), false
		}
		isKeyword := t.is(opensBranch...) || t.is(nextBranch...)
		isMember := i > start && tokens[i-1].is(".")
		if !isKeyword || isMember {
			continue
		}
		stop := i + 1
		for depth := 0; stop < len(tokens); stop++ {
			previous, next := tokens[stop-1], tokens[stop]
			opensBody := next.is("{", ":", "then", "do")
			closesCondition := previous.is(")") && !l.tuples
			endsLine := next.line > previous.line && !previous.is(operators...)
			isPlainElse := previous.is("else") && !next.is("if")
			endsCondition := opensBody || closesCondition || endsLine || isPlainElse
			if depth == 0 && endsCondition {
				break
			}
			if next.is("(", "[") {
				depth++
			} else if next.is(")", "]") {
				depth--
			}
			if depth < 0 || stop > i+maxKeyLength {
				break
			}
		}
		return spell(tokens[i:stop]), t.is(nextBranch...)
	}
	return "", false
}

// spell writes tokens in the same way however they are spaced.
func spell(tokens []token) string {
	var text strings.Builder
	for i, t := range tokens {
		followsName := i > 0 && tokens[i-1].isName()
		if followsName && (i == 1 || t.isName()) {
			text.WriteByte(' ')
		}
		if t.isString() {
			t.text = "***"
		}
		text.WriteString(t.text)
	}
	return text.String()
}
