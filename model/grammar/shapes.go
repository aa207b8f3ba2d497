package grammar

import (
	"fmt"
	"slices"
	"strings"
)

// variedMovers is how many variables of a varied model have a plain rule.
const variedMovers = 3

// node is a second scalarset. A variable stands in for its literals.
var node = &typ{name: "node", literals: []string{"home"}}

// shapes declares random types, and state variables with a few leaves in all. It
// returns the declarations of the types, and of two variables to compare with.
func (g *generator) shapes() string {
	lo := pick(g, -2, -1, 1, 5)
	offset := &typ{name: "offset"}
	for i := range pick(g, 1, 2, 3, 4) { // a single value takes no bits
		offset.literals = append(offset.literals, fmt.Sprintf("(%d)", lo+i))
	}
	text := fmt.Sprintf("\n  node: scalarset(2); offset: %d..%d;", lo, lo+len(offset.literals)-1)
	made := []*typ{offset, node}
	component := func() *typ {
		return pick(g, slices.DeleteFunc(append(slices.Clone(made), boolean, small, colour, token, token, client), func(t *typ) bool { return t.leaves() > 4 })...)
	}
	for range 1 + g.random.IntN(3) {
		t := arrayOf(g.name("shape"), pick(g, client, client, client, node, node, colour, offset, boolean), component())
		if first := t.parts[0].typ; g.chance(40) {
			t.index, t.parts = nil, []part{{"x", first}, {"y", component()}}
			text += fmt.Sprintf("\n  %s: record x: %s; y: %s; end;", t.name, first.name, t.parts[1].typ.name)
		} else {
			text += fmt.Sprintf("\n  %s: array [%s] of %s;", t.name, t.index.name, first.name)
		}
		made = append(made, t)
	}
	g.types = slices.Concat(g.types, made)
	room := 6
	for _, t := range slices.Backward(made) {
		if t.leaves() <= room && g.chance(75) {
			room -= t.leaves()
			g.newGlobal(t)
		}
	}
	return text + "\nvar home: node; leader: client;"
}

// leaves returns the most simple variables that t consists of.
func (t *typ) leaves() (n int) {
	for _, p := range t.parts {
		n += p.typ.leaves()
	}
	switch t.index {
	case nil:
		return max(n, 1)
	case client:
		return 3 * n
	}
	return max(len(t.index.literals), 2) * n
}

// plainCondition tests some of the variables that plain rules change. It declares
// nothing and has no side effects.
func (g *generator) plainCondition(terms int) string {
	var tests []string
	for range terms {
		v := pick(g, g.globals[:min(len(g.globals), variedMovers)]...)
		tests = append(tests, g.plainTest(v.name, v.typ))
	}
	return "(" + strings.Join(tests, " & ") + ")"
}

func (g *generator) plainTest(x string, t *typ) string {
	switch {
	case t == client:
		return x + pick(g, " = ", " != ") + "leader"
	case t == small && g.chance(25), t.name == "offset" && g.chance(25): // a value outside the range
		return x + pick(g, " = ", " != ") + pick(g, "(-3)", "9")
	case t.simple():
		return x + pick(g, " = ", " != ") + pick(g, t.literals...)
	}
	p, i := pick(g, t.parts...), g.name("i")
	if t.index == nil {
		return g.plainTest(x+"."+p.field, p.typ)
	}
	return fmt.Sprintf("(%s %s: %s do %s end)", pick(g, "forall", "exists"), i, t.index.name, g.plainTest(x+"["+i+"]", p.typ))
}
