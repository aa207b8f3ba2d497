package configfile

import (
	"slices"
	"strings"

	"lockcheck/specs"
)

// A reader recognizes a lock, or a marker that is none, by its key. This file finds the part of
// the key that the call writes out. It reads no other argument and no constant's value, since
// those may be secrets.

// maxShownKey is the number of characters of a key that a result shows.
const maxShownKey = 60

// keyOf returns a call's key, and its [source.keyPattern]. That is "" if all of it is computed.
func (f *lockFinder) keyOf(site callSite, known *knownCall) (value span, shown string) {
	if known.CreatedBy != nil {
		site = f.creatorOf(site, known)
	}
	value, found := f.keyArgument(site, known.Key)
	isInCall := found && site.open <= value.start && value.start <= f.closers[site.open] // otherwise it is part of a constant
	if !isInCall {
		return value, ""
	}
	key := stars().ReplaceAllString(withoutSecrets(f.keyPattern(value, 0)), "*")
	if characters := []rune(key); len(characters) > maxShownKey {
		key = string(characters[:maxShownKey]) + "*"
	}
	if key == "*" {
		return value, ""
	}
	return value, key
}

func (f *lockFinder) keyArgument(site callSite, where specs.KeyArgument) (span, bool) {
	if where.After != "" {
		args := f.flatten(site.args.direct, 0)
		i := slices.IndexFunc(args, func(arg argument) bool { return f.isWord(arg.value, where.After) })
		if i < 0 || i+1 == len(args) {
			return span{}, false
		}
		return args[i+1].value, true
	}
	if value, found := f.valueNamed(site.args.direct, where.Name, false); found && where.Name != "" {
		return value, true
	}
	return site.args.at(where.Position)
}

// maxKeyDepth is the number of lists and sums through which a key is followed.
const maxKeyDepth = 3

// keyPattern returns the text of an expression, with {NAME} for a constant, and * for each
// part that is computed.
func (c *source) keyPattern(s span, depth int) string {
	if s.end <= s.start || s.end-s.start > maxExpression || depth > maxKeyDepth {
		return "*"
	}
	if parts := c.split(s, "+"); len(parts) > 1 {
		var text strings.Builder
		for _, part := range parts {
			text.WriteString(c.keyPattern(part, depth+1))
		}
		return text.String()
	}

	open, isVariable := c.collection(s)
	if call := c.calledAt(s); call >= 0 && c.at(call-1).is("Sprintf", "sprintf") {
		open = call
	} else if isGoSlice := c.at(s.start).is("[") && c.at(s.end-1).is("}"); isGoSlice {
		open = c.parents[s.end-1]
	}
	if open >= 0 && !isVariable && c.closers[open] > open+1 {
		return c.keyPattern(span{open + 1, c.end(open+1, false)}, depth+1) // the first key, or the format
	}
	if d := c.lookUp(s); d != nil && !d.flag {
		return "{" + c.at(s.end-1).text + "}"
	}

	if c.language == python && c.at(s.start).is("f", "b") && s.end-s.start > 1 {
		s.start++
	}
	if !c.at(s.start).isString() {
		return "*"
	}
	return withoutInterpolations(c.at(s.start).content)
}

var (
	stars = pattern(`\*{2,}`)
	// plainInterpolation matches a variable in a string, or a verb of a format.
	plainInterpolation = pattern(`[$#]?\{[\w.$@>-]*\}|\$\w+(?:->\w+)?|%\w`)
	// otherInterpolation matches from the start of any other code, whose end would need a parser.
	otherInterpolation = pattern(`(?s)[$#]?[{$].*`)
)

func withoutInterpolations(text string) string {
	text = withoutSecrets(text) // before its end, which shows it to be an address, is cut off
	text = text[:min(len(text), maxKeyLength)]
	return otherInterpolation().ReplaceAllString(plainInterpolation().ReplaceAllString(text, "*"), "*")
}
