package configfile

import "slices"

// In {ttl: 30, ...more}, the spread replaces each earlier member that it has too.

// markSpreads records the line of such a spread at each assignment, unless the file shows that it leaves that alone.
func (c *source) markSpreads() {
	for open := range c.tokens {
		// Python rejects a keyword that a spread repeats, but Ruby takes the later one.
		mergesArguments := c.at(open).is("(") && (c.language == ruby || c.join(open-3, open) == "Object.assign")
		opensMapping := c.at(open).is("{") || c.at(open).is("[") && c.language == php
		if mergesArguments || opensMapping {
			c.markSpreadsIn(open)
		}
	}
}

func (c *source) markSpreadsIn(open int) {
	later := content{isShown: true}
	line := 0
	for _, item := range slices.Backward(c.items(open)) {
		value, isSpread := c.spreadValue(item)
		isSpread = isSpread && c.language != golang || c.at(open-1).is("assign")
		own := content{members: []argument{c.member(open, item)}}
		if isSpread {
			own = c.contentOf(value, 0)
		}

		for _, member := range own.members {
			if line > 0 && c.mayReplace(later, member) {
				c.markMember(member, line)
			}
		}
		if isSpread {
			later.add(own)
			line = c.at(item.start).line
		}
	}
}

func (c *source) mayReplace(later content, member argument) bool {
	isDefaultOfPattern := c.at(member.value.start - 1).is("=") // as in const {ttl = 5, ...rest} = options
	if member.name == "" || isDefaultOfPattern && c.at(c.parents[member.value.start]).is("{") {
		return false
	}
	differs := func(other argument) bool {
		return other.name == member.name && c.join(other.value.start, other.value.end) != c.join(member.value.start, member.value.end)
	}
	return !later.isShown || slices.ContainsFunc(later.members, differs)
}

// markMember marks the assignment of a member, and those inside its value.
func (c *source) markMember(member argument, line int) {
	first := member.value.start
	if c.at(first-1).is(":", "=") {
		first -= 2
	}
	for i := first; i < member.value.end; i++ {
		if a := c.byToken[i]; a != nil {
			a.spread = line
		}
	}
}
