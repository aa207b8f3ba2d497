package configfile

import (
	"slices"

	"lockcheck/specs"
)

// Options often reach a call in an object, which a variable holds or another object spreads. This file
// lists what such an object has, and says whether the file shows all of that.

// A content is the members of an object, or the items of a list.
type content struct {
	members []argument
	isShown bool // there are no others
}

// maxNesting is the number of variables and spreads through which an object is followed.
const maxNesting = 4

// contentOf returns what an expression may hold. That includes both branches of a condition.
func (c *source) contentOf(s span, depth int) content {
	s = c.bare(s)
	if depth > maxNesting || s.start >= s.end {
		return content{}
	}
	if c.isNull(s) {
		return content{isShown: true}
	}
	if branches := c.branchesOf(s); branches != nil {
		all := content{isShown: true}
		for _, branch := range branches {
			all.add(c.contentOf(branch, depth+1))
		}
		return all
	}
	if d := c.lookUpIn(c.names.objects, s); d != nil {
		return c.contentOfVariable(d, depth)
	}

	open, _ := c.collection(s)
	if open < 0 {
		return content{}
	}
	all := content{isShown: true}
	for _, item := range c.items(open) {
		if spread, isSpread := c.spreadValue(item); isSpread {
			all.add(c.contentOf(spread, depth+1))
			continue
		}
		member := c.member(open, item)
		hasComputedKey := member.name == "" && len(c.split(item, ":")) > 1 && c.at(open).is("{")
		all.add(content{[]argument{member}, !hasComputedKey})
	}
	return all
}

func (all *content) add(more content) {
	fits := len(all.members)+len(more.members) <= maxCollection
	if fits {
		all.members = append(slices.Clip(all.members), more.members...)
	}
	all.isShown = all.isShown && more.isShown && fits
}

// bare returns an expression without its brackets, the & of Go, and TypeScript's "as" or "satisfies".
func (c *source) bare(s span) span {
	if c.at(s.start).is("(") && c.closers[s.start] == s.end-1 {
		s = span{s.start + 1, s.end - 1}
	}
	if c.language == golang && c.at(s.start).is("&") {
		s.start++
	}
	return c.split(c.split(s, "as")[0], "satisfies")[0]
}

func (c *source) isNull(s span) bool { return s.end-s.start == 1 && c.at(s.start).is(nullWords...) }

// branchesOf returns the values of "a ? b : c" or "a && b", or nil for any other expression.
func (c *source) branchesOf(s span) []span {
	if halves := c.split(s, ":"); len(halves) == 2 {
		parts := c.split(halves[0], "?")
		return []span{parts[len(parts)-1], halves[1]}
	}
	parts := c.split(s, "&")
	if len(parts) > 2 && len(c.split(s, ":")) == 1 && len(c.split(s, "|")) == 1 {
		return parts[len(parts)-1:]
	}
	return nil
}

// member returns an item of the list or object whose bracket is at open.
func (c *source) member(open int, item span) argument {
	member := c.argument(item)
	isShorthand := c.at(open).is("{") && item.end-item.start == 1 && c.at(item.start).isName() // {PX} is {PX: PX}
	if isShorthand {
		member.name = c.at(item.start).text
	}
	return member
}

// contentOfVariable adds to a variable's literal what the file assigns to its fields.
func (c *source) contentOfVariable(d *definition, depth int) content {
	if d.content != nil {
		return *d.content
	}
	d.content = &content{} // ends a cycle

	all := c.contentOf(c.wholeLiteral(d.value), depth+1)
	for _, i := range c.tokensByName()[c.at(d.token).text] {
		if i != d.token {
			all.add(c.changeAt(i))
		}
	}
	d.content = &all
	return all
}

// wholeLiteral extends a value that [maxExpression] has cut off to the end of the literal that it begins with.
func (c *source) wholeLiteral(s span) span {
	open := c.afterTypeName(s)
	if !c.at(open).is("{", "[") || c.closers[open] < s.end {
		return s
	}
	end := c.closers[open] + 1
	if c.beginsLine(end) && !c.at(end).is(operators...) {
		return span{s.start, end}
	}
	return span{s.start, c.end(end, true)}
}

// changeAt returns what the use of a variable at i may add to its object.
func (c *source) changeAt(i int) content {
	field, operator := c.at(i+2), i+3
	switch {
	case c.at(i + 1).is("["):
		operator = c.closers[i+1] + 1
	case !c.at(i + 1).is("."), !field.isName():
		return content{isShown: !c.isHandedOver(i)}
	}

	hasName := operator == i+3 || operator == i+4 && field.isString()
	switch next := c.at(operator); {
	case next.is("=") && hasName:
		return content{[]argument{{field.unquoted(), span{operator + 1, c.end(operator+1, true)}}}, true}
	case next.is("=", "("), next.updates():
		return content{}
	}
	return content{isShown: true}
}

// isHandedOver reports whether the variable at i is an argument of a function that may change its object.
// Those of a lock library, a constructor and a message do not.
func (c *source) isHandedOver(i int) bool {
	open := c.parents[i]
	beginsItem := c.at(i-1).is("(", ",") || c.isAddressPassed(i)
	isArgument := c.at(open).is("(") && beginsItem && c.at(i+1).is(",", ")")
	if !isArgument || c.isLogged(i) || c.creations[open] != nil {
		return false
	}
	callee := c.at(open - 1)
	renews := func(call *specs.Call) bool { return callee.is(call.RenewedBy...) }
	return knownCalls()[callee.text] == nil && !slices.ContainsFunc(specs.Calls(), renews)
}

// spreadValue returns the expression in "...a", "**a", "*a" or Go's "a...".
func (c *source) spreadValue(item span) (value span, isSpread bool) {
	marks := []string{".", "*"}
	switch c.language {
	case golang: // where * follows a pointer
		return span{item.start, item.end - len("...")}, c.at(item.end - 1).is(".")
	case php: // whose dots are spelled as plus signs
		marks = []string{"+"}
	}
	value = item
	for value.start < value.end && c.at(value.start).is(marks...) {
		value.start++
	}
	return value, value != item
}
