package grammar

import (
	"fmt"
	"slices"
	"strings"
)

// Independent random choices rarely read what was just bound, or change what was just
// read. The constructs in this file do that on purpose.

// inspect returns a condition that depends on a part of x.
func (g *generator) inspect(x string, t *typ) string {
	if t.simple() {
		switch {
		case g.chance(12):
			return g.helper("p: "+t.name, boolean, "return isundefined(p);") + "(" + x + ")"
		case t == boolean:
			return pick(g, x, "(!"+x+")")
		case t == client:
			return "(" + x + " = " + g.plainClient() + ")"
		}
		return "(" + x + pick(g, " = ", " != ") + pick(g, t.literals...) + ")"
	}
	p := pick(g, t.parts...)
	switch {
	case t.index == nil:
		return g.inspect(x+"."+p.field, p.typ)
	case t.index == client:
		i := g.name("i")
		return fmt.Sprintf("(%s %s: client do %s end)", pick(g, "forall", "exists"), i, g.inspect(x+"["+i+"]", p.typ))
	case t.index != small && t.index != boolean, g.chance(30):
		return g.inspect(x+"["+g.expr(t.index)+"]", p.typ)
	}
	index := g.search(g.disturbance("", boolean))
	if t.index == small {
		index = "(" + index + " ? 1 : 0)"
	}
	return g.inspect(x+"["+index+"]", p.typ)
}

// inspectLatest inspects the name that was bound last, or else a state variable.
func (g *generator) inspectLatest() string {
	if n := len(g.scope); n > 0 && g.scope[n-1].typ != client {
		return g.inspect(g.scope[n-1].name, g.scope[n-1].typ)
	}
	v := g.global(g.anyType())
	return g.inspect(v.name, v.typ)
}

// observe returns a statement that makes the value of a condition visible.
func (g *generator) observe(condition string) string {
	if g.pure {
		return "if " + condition + " then " + g.returnStmt() + " end;"
	}
	return "seen := " + condition + ";"
}

func (g *generator) global(t *typ) variable {
	return g.variable(t, func(variable) bool { return false })
}

// helper declares a function and returns its name.
func (g *generator) helper(params string, result *typ, body string) string {
	name := g.name("f")
	g.declared = append(g.declared, fmt.Sprintf("function %s(%s): %s; begin %s end;", name, params, result.name, body))
	return name
}

// change returns a statement that usually gives x another value.
func (g *generator) change(x string, t *typ) string {
	switch {
	case !g.Careful && g.chance(35):
		return "undefine " + x + ";"
	case t == boolean:
		return x + " := !" + x + ";"
	case t == small:
		return fmt.Sprintf("%s := (%[1]s + 1) %% 3;", x)
	case t.simple():
		return x + " := " + g.expr(t) + ";"
	}
	p, i := pick(g, t.parts...), g.name("i")
	if t.index == nil {
		return g.change(x+"."+p.field, p.typ)
	}
	return fmt.Sprintf("for %s: %s do %s end;", i, t.index.name, g.change(x+"["+i+"]", p.typ))
}

// disturbance returns an expression that, where side effects are allowed, changes a
// state variable: if possible, one that the code mentions.
func (g *generator) disturbance(code string, result *typ) string {
	if g.pure || g.Portable {
		return g.expr(result)
	}
	defer g.restore(g.context)
	g.scope = nil
	mentioned := slices.DeleteFunc(slices.Clone(g.globals), func(v variable) bool { return !strings.Contains(code, v.name) })
	if len(mentioned) == 0 {
		mentioned = []variable{g.global(small)}
	}
	v := pick(g, mentioned...)
	change := g.change(v.name, v.typ)
	if result == boolean {
		return g.helper("", result, change+" return "+pick(g, result.literals...)+";") + "()"
	}
	return g.helper("", result, change+" return "+g.designator(result)+";") + "()"
}

// race returns a condition whose second operand or argument changes the first.
func (g *generator) race() string {
	v := g.global(g.anyType())
	if g.chance(40) {
		return fmt.Sprintf("(%s = %s)", v.name, g.disturbance(v.name, v.typ))
	}
	reader := g.helper("p: "+v.typ.name+"; q: boolean", boolean, "return p = "+v.name+";")
	return fmt.Sprintf("%s(%s, %s)", reader, v.name, g.disturbance(v.name, boolean))
}

// staleTest tests that a variable is defined, perhaps invalidates that, and relies on it.
func (g *generator) staleTest() string {
	x := g.stored(boolean)
	if g.chance(50) {
		x = g.stored(list) + "[" + g.designator(small) + "]"
	}
	name, between := g.name("a"), g.disturbance(x, boolean)
	test, use := "!isundefined("+pick(g, x, name)+")", g.observe(g.search(pick(g, x, name)))
	form := pick(g, "if %s & %s then %s end;", "if %s then if %s then %s end; end;", "if %s then if %s then end; %s end;", "if %[2]s then end; if %[1]s then %[3]s end;")
	return "alias " + name + ": " + x + " do " + fmt.Sprintf(form, test, between, use) + " end;"
}

// fold returns a loop that combines a value of each client.
func (g *generator) fold() string {
	if g.pure {
		return g.returnStmt()
	}
	form := pick(g, "@ := @ | #;", "@ := # | @;", "@ := @ & #;", "@ := # & @;", "if # then @ := true; end;", "@ := #;")
	return "for s: client do " + strings.NewReplacer("@", g.newGlobal(boolean).name, "#", g.designator(row)+"[s]").Replace(form) + " end;"
}
