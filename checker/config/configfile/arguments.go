package configfile

import (
	"slices"
	"strings"
)

// An argument is one of a call, or an item of a list or object among those.
type argument struct {
	name  string // its keyword or key, or ""
	value span
}

// An argumentList is what a call passes.
type argumentList struct {
	direct     []argument // as the call writes them
	positional []span     // those of them without a keyword, up to the first spread
	spread     bool       // one of them stands for any number, as *args does
}

// argumentsAt returns the arguments of the call whose bracket is at open.
func (c *source) argumentsAt(open int) (list argumentList) {
	items := c.items(open)
	if last := len(items) - 1; last >= 0 && c.spreadSlice(items[last]) > 0 {
		items = append(items[:last], c.items(c.spreadSlice(items[last]))...)
	}
	for _, item := range items {
		arg := c.argument(item)
		list.direct = append(list.direct, arg)
		_, isSpread := c.spreadValue(item)
		list.spread = list.spread || isSpread
		if arg.name == "" && !list.spread {
			list.positional = append(list.positional, item)
		}
	}
	return list
}

// spreadSlice returns the bracket of the literal that Go's "options..." passes, or 0 if it may pass more.
func (c *source) spreadSlice(item span) int {
	if c.language != golang || c.join(item.start+1, item.end) != "..." {
		return 0
	}
	d := c.lookUp(span{item.start, item.start + 1})
	if d == nil || !c.at(d.value.start).is("[") {
		return 0
	}
	for i := d.value.start; i < d.value.end; i++ {
		if c.at(i).is("{") && c.closers[i]-i <= maxCollection {
			return i
		}
	}
	return 0
}

// at returns the argument at a position, which counts from 1, or from the end if it is negative.
func (list argumentList) at(position int) (span, bool) {
	if position < 0 && !list.spread {
		position += len(list.positional) + 1
	}
	if position < 1 || position > len(list.positional) {
		return span{}, false
	}
	return list.positional[position-1], true
}

// items splits the content of a bracket at its commas.
func (c *source) items(open int) []span {
	items := c.split(span{open + 1, c.closers[open]}, ",")
	return slices.DeleteFunc(items, func(s span) bool { return s.start >= s.end })
}

func (c *source) argument(item span) argument {
	first := c.at(item.start)
	hasName := (first.isName() || first.isString()) && c.at(item.start+1).is("=", ":")
	if hasName {
		return argument{first.unquoted(), span{item.start + 2, item.end}}
	}
	return argument{value: item}
}

// maxOptionDepth is the number of levels of lists and objects in which options are looked for.
const maxOptionDepth = 2

// flatten replaces each list and object among some arguments by its items.
func (c *source) flatten(args []argument, depth int) (flat []argument) {
	for _, arg := range args {
		open, _ := c.collection(arg.value)
		if open < 0 || depth == maxOptionDepth {
			flat = append(flat, arg)
			continue
		}

		var inner []argument
		for _, item := range c.items(open) {
			inner = append(inner, c.member(open, item))
		}
		flat = append(flat, c.flatten(inner, depth+1)...)
	}
	return flat
}

// collection returns the bracket of the list or object that an expression is or names, or -1.
func (c *source) collection(s span) (open int, isVariable bool) {
	if s.end-s.start == 1 && c.at(s.start).isName() {
		if d := c.lookUp(s); d != nil {
			s, isVariable = d.value, true
		}
	}
	open = c.afterTypeName(s)
	isLiteral := c.at(open).is("{") || c.at(open).is("[") && open == s.start
	if open >= s.end || !isLiteral || c.closers[open] != s.end-1 || c.closers[open]-open > maxCollection {
		return -1, false
	}
	return open, isVariable
}

// afterTypeName returns the first token of an expression, or that after the type with which a literal of Go begins.
func (c *source) afterTypeName(s span) int {
	i := s.start
	for c.language == golang && i < s.end && (c.at(i).isName() || c.at(i).is(".", "&")) {
		i++
	}
	return i
}

// maxCollection is the number of tokens beyond which a list or object is data, and holds no options.
const maxCollection = 200

// isWord reports whether an expression is a string with that word, in upper or lower case.
func (c *source) isWord(s span, word string) bool {
	return s.end-s.start == 1 && c.at(s.start).isString() && strings.EqualFold(c.at(s.start).content, word)
}

// hasWord reports whether the arguments have a word, as in "NX", or an option of that name that may be true.
func (c *source) hasWord(args []argument, word string) bool {
	return slices.ContainsFunc(args, func(arg argument) bool {
		first := c.at(arg.value.start)
		isFalse := arg.value.end-arg.value.start == 1 && (first.is("false", "False", "0") || first.is(nullWords...))
		return c.isWord(arg.value, word) || !isFalse && strings.EqualFold(arg.name, word)
	})
}

// valueNamed returns the last value that has a name: ex=5, {EX: 5}, "EX", 5 or WithExpiry(5).
// A string names the next value only if byWord is set.
func (c *source) valueNamed(args []argument, name string, byWord bool) (value span, found bool) {
	for i, arg := range args {
		open := c.calledAt(arg.value)
		switch {
		case strings.EqualFold(arg.name, name):
			value, found = arg.value, true
		case byWord && c.isWord(arg.value, name) && i+1 < len(args):
			value, found = args[i+1].value, true
		case byWord && open >= 0 && c.at(open-1).is(name):
			value, found = span{open + 1, arg.value.end - 1}, true
		}
	}
	return value, found
}

// calledAt returns the bracket of the call that an expression ends in, or -1.
func (c *source) calledAt(s span) int {
	last := s.end - 1
	if last <= s.start || !c.at(last).is(")") || c.parents[last] <= s.start {
		return -1
	}
	return c.parents[last]
}

// setterValue returns the argument of the last method of that name in the chain of calls that follows
// the bracket at open, as in (new Lock(key))->expireAfter(5).
func (c *source) setterValue(open int, name string) (value span, found bool) {
	brackets, _ := c.methodsAfter(open)
	for _, bracket := range brackets {
		if items := c.items(bracket); c.at(bracket-1).is(name) && len(items) == 1 {
			value = c.argument(items[0]).value
			found = value.start < value.end
		}
	}
	return value, found
}

// methodsAfter returns the brackets of the methods that are called on the result of the call at open,
// and the index after them.
func (c *source) methodsAfter(open int) (brackets []int, end int) {
	end = c.chainStart(open)
	for len(brackets) < maxChain && c.at(end).is(".") && c.at(end+1).isName() && c.at(end+2).is("(") {
		brackets = append(brackets, end+2)
		end = c.closers[end+2] + 1
	}
	return brackets, end
}

// chainStart returns the index after the call whose bracket is at open, and after the brackets that group it.
func (c *source) chainStart(open int) int {
	end := c.closers[open] + 1
	if !c.at(end).is(")") {
		return end
	}
	before := c.at(c.parents[end] - 1)
	if isGroup := !before.isName() || before.is("return"); isGroup {
		return end + 1
	}
	return end
}
