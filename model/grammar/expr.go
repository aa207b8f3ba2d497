package grammar

import (
	"fmt"
	"slices"
	"strings"
)

// variable returns a usable variable that has a t, preferring the innermost. It
// declares a state variable if necessary.
func (g *generator) variable(t *typ, usable func(variable) bool) variable {
	for _, v := range slices.Backward(g.scope) {
		if v.typ.has(t) && usable(v) && (g.chance(65) || t == client && g.chance(60)) {
			return v
		}
	}
	found := slices.DeleteFunc(slices.Clone(g.globals), func(v variable) bool { return !v.typ.has(t) })
	if len(found) > 0 && (len(g.globals) > 2 || g.chance(85)) {
		return pick(g, found...)
	}
	if t == client && (g.fuel == 0 || g.chance(80)) || t != wide && g.chance(40) {
		return g.newGlobal(t)
	}
	return g.newGlobal(g.typeWith(func(u *typ) bool { return u.has(t) }))
}

func (g *generator) newGlobal(t *typ) variable {
	v := variable{name: g.name("v"), typ: t, shared: true}
	g.globals = append(g.globals, v)
	return v
}

// maxOpenIndices bounds the nesting in a[a[...]][a[...]], which costs no fuel and may never end.
const maxOpenIndices = 8

// partOf returns a designator of type t within v.
func (g *generator) partOf(v variable, t *typ) string {
	text := v.name
	for at := v.typ; at != t && !at.simple(); {
		p := pick(g, at.parts...)
		switch {
		case !p.typ.has(t):
			continue
		case at.index == nil:
			text += "." + p.field
		case at.index == client && !g.spend(15):
			text += "[" + g.plainClient() + "]"
		case at.index.literals != nil && g.openIndices >= maxOpenIndices:
			text += "[" + pick(g, at.index.literals...) + "]"
		default:
			g.openIndices++
			text += "[" + g.expr(at.index) + "]"
			g.openIndices--
		}
		at = p.typ
	}
	return text
}

// plainClient returns the name of a variable that is a client.
func (g *generator) plainClient() string {
	var name string
	for _, v := range slices.Concat(g.globals, g.scope) {
		if v.typ == client && (name == "" || g.chance(85)) {
			name = v.name
		}
	}
	if name == "" {
		return g.newGlobal(client).name
	}
	return name
}

func anyVariable(variable) bool { return true }

func (g *generator) designator(t *typ) string { return g.partOf(g.variable(t, anyVariable), t) }

// stored returns a designator that isundefined accepts.
func (g *generator) stored(t *typ) string {
	return g.partOf(g.variable(t, func(v variable) bool { return !v.computed }), t)
}

// writable returns a designator that may be passed by reference.
func (g *generator) writable(t *typ) string {
	return g.partOf(g.variable(t, func(v variable) bool { return !v.readOnly && (t != client || g.chance(30)) }), t)
}

func (g *generator) expr(t *typ) string {
	switch {
	case g.spend(55):
		return g.compound(t)
	case t.literals != nil && g.chance(20):
		return pick(g, t.literals...)
	}
	return g.designator(t)
}

// compound returns an expression that is not a designator.
func (g *generator) compound(t *typ) string {
	kinds := "call conditional"
	switch {
	case g.Portable && g.pure && !t.simple(): // Rumur generates invalid C for such a call in a condition
		kinds = "conditional"
	case t == boolean:
		kinds += " not logic equality order quantifier quantifier isundefined tested"
	case t == small, t == wide:
		kinds += " negation arithmetic"
	case t == token && !g.pure && !g.Careful:
		kinds += " mint"
	}
	switch g.choose(kinds) {
	case "call":
		return g.call(t, g.pure || g.Portable || g.choose("pure impure") == "pure")
	case "conditional":
		if t == token { // two literals would make it a number
			return fmt.Sprintf("(%s ? %s : %s)", g.expr(boolean), g.designator(t), g.expr(t))
		}
		return fmt.Sprintf("(%s ? %s : %s)", g.expr(boolean), g.expr(t), g.expr(t))
	case "not":
		return "(!" + g.expr(boolean) + ")"
	case "logic":
		return g.binary(boolean, "& & | | -> && ||")
	case "equality":
		return g.binary(g.anyType(), "= !=")
	case "order":
		if !g.Portable && g.choose("small token") == "token" {
			return g.binary(token, "< <= > >=")
		}
		return g.binary(wide, "< <= > >= = !=")
	case "quantifier":
		defer g.restore(g.context)
		return fmt.Sprintf("(%s %s do %s end)", pick(g, "forall", "exists"), g.quantifier(), g.expr(boolean))
	case "isundefined":
		return "isundefined(" + g.stored(g.simpleType()) + ")"
	case "tested":
		x := g.stored(boolean)
		return fmt.Sprintf("(!isundefined(%s) & (%s & %s))", x, g.expr(boolean), g.search(x))
	case "mint":
		return "(" + g.designator(token) + " + 1)"
	case "negation":
		if g.Portable {
			return g.fit(t, "(-"+g.expr(wide)+")")
		}
		return g.fit(t, "("+pick(g, "-", "~")+g.expr(wide)+")")
	}
	operators := "+ + - - *"
	if !g.Careful {
		operators += " / %"
	}
	if !g.Portable {
		operators += " & | ^ << >>"
	}
	return g.fit(t, g.binary(wide, operators))
}

// search returns a quantifier that reads the boolean x for some clients only. It is
// symmetric only if x is defined.
func (g *generator) search(x string) string {
	return fmt.Sprintf("(exists s: client do %s[s] | %s end)", g.designator(row), x)
}

func (g *generator) binary(t *typ, operators string) string {
	return fmt.Sprintf("(%s %s %s)", g.expr(t), pick(g, strings.Fields(operators)...), g.expr(t))
}

// fit usually brings a number into the range of t.
func (g *generator) fit(t *typ, number string) string {
	if t == wide || !g.Careful && !g.Portable && g.chance(40) {
		return number
	}
	return "((" + number + " % 3 + 3) % 3)"
}

// quantifier returns the head of a loop or quantifier, and binds its variable.
func (g *generator) quantifier() string {
	t := client
	switch g.choose("clients clients clients values range") {
	case "values":
		t = pick(g, boolean, small, colour)
	case "range":
		bounds := pick(g, "0 to 2", "0 to 2 by 2", "2 to 1 by -1")
		if !g.Portable && g.chance(80) {
			if bounds = g.expr(small) + " to " + g.expr(small); !g.Careful && g.chance(50) {
				bounds += " by " + g.expr(small)
			}
		}
		return g.bind("i", variable{typ: wide, readOnly: true}) + " := " + bounds
	}
	return g.bind("i", variable{typ: t, readOnly: g.Portable || g.chance(70)}) + ": " + t.name
}

// alias returns the declaration of an alias, and binds it.
func (g *generator) alias() string {
	t := pick(g, g.anyType(), g.anyType(), boolean, row, list)
	v, value := variable{readOnly: true, computed: true}, ""
	switch {
	case g.choose("reference value value") == "reference":
		v = g.variable(t, anyVariable)
		value = g.partOf(v, t)
	case t == boolean && g.chance(50):
		u := pick(g, small, colour)
		value = g.inspect(g.designator(u), u)
	case !t.simple() && !g.Portable && g.chance(50):
		value = g.helper("p: "+t.name, t, "return p;") + "(" + g.designator(t) + ")"
	case t == small && g.chance(20):
		value = pick(g, t.literals...)
	default:
		value = g.compound(t)
	}
	v.typ = t
	if v.computed && t == small && !g.Careful {
		v.typ = wide
	}
	return g.bind("a", v) + ": " + value
}

// condition returns a boolean expression without side effects.
func (g *generator) condition() string {
	defer g.restore(g.context)
	g.pure = true
	if g.chance(35) {
		return g.inspectLatest()
	}
	return g.expr(boolean)
}
