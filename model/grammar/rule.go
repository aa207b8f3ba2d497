package grammar

import (
	"fmt"
	"slices"
	"strings"
)

// item returns a rule or property, possibly inside rulesets and aliases.
func (g *generator) item(inner func() string) string {
	defer g.restore(g.context)
	g.fuel = pick(g, 2, 4, 6, 10)
	g.pure = true
	g.property = true
	var heads []string
	if g.chance(70) {
		heads = append(heads, g.ruleset(client))
	}
	for len(heads) < 3 && g.chance(35) {
		if g.chance(65) {
			heads = append(heads, "alias "+g.aliases()+" do\n")
		} else {
			heads = append(heads, g.ruleset(pick(g, client, small, boolean, colour, wide)))
		}
	}
	g.fuel = max(g.fuel, 2)
	return strings.Join(heads, "") + inner() + strings.Repeat(" end;", len(heads))
}

func (g *generator) ruleset(t *typ) string {
	domain := ": " + t.name
	if t == wide && g.Portable {
		domain = ": small"
	} else if t == wide {
		domain = pick(g, " := 0 to 2 by 2", " := 1 to 0 by -1")
	}
	return "ruleset " + g.bind("c", variable{typ: t, readOnly: t == wide || g.Portable || g.chance(70)}) + domain + " do\n"
}

func (g *generator) rule() string {
	if g.chooses && !g.Portable && !g.Timed && g.chance(30) {
		if g.Varied && g.chance(50) {
			return g.ruleset(token) + g.ruleset(token) + g.simpleRule() + " end; end;"
		}
		return g.ruleset(token) + g.simpleRule() + " end;"
	}
	return g.simpleRule()
}

func (g *generator) simpleRule() string {
	head := fmt.Sprintf("rule %q", g.name("R"))
	if g.Timed {
		if head += g.delay(); g.chance(40) {
			head += " while " + g.condition()
		}
	} else if g.chance(12) {
		head += fmt.Sprintf(` --! say "{%s}"`, g.expr(g.simpleType()))
	}
	if g.Timed && g.chance(30) {
		name := g.name("Tick")
		head += fmt.Sprintf(" restarts %q(%s)", name, g.constant())
		x := g.newGlobal(boolean).name
		g.items = append(g.items, fmt.Sprintf("ruleset k: %s do rule %q%s\n %s ==> begin %[4]s := false; end; end;", pick(g, "0..0", "0..1", "1..1"), name, g.delay(), x))
	}
	head += g.optional(head)
	g.property = false
	guard := "true"
	if g.chance(50) {
		guard = g.condition()
	}
	outside := g.context
	g.pure, g.fuel = false, max(g.fuel, 3)
	locals, first := g.locals()
	body := fmt.Sprintf(" ==> %sbegin %s%s end;", locals, first, g.block())
	g.context = outside
	return g.rewritten(head+"\n  ", guard, body)
}

func (g *generator) delay() string {
	return " --! delay " + pick(g, "[0, 1s]", "[1s, 1s]", "[1s, 2s]", "[2s, 2s]", "[2s, inf)")
}

func (g *generator) topProperty() string {
	kind := pick(g, "invariant", "invariant", "invariant", "cover", "liveness", "liveness", "assume")
	if g.Portable || g.Timed && kind == "liveness" {
		kind = "invariant"
	}
	head := fmt.Sprintf("%s %q ", kind, g.name("P"))
	if kind == "invariant" && g.chance(20) {
		head = "--! when " + pick(g, "true", "!false", "N > 2", "N > 2", "(true ? true : false)") + "\n" + head
	}
	g.property = kind != "assume"
	condition := g.condition()
	switch {
	case kind == "assume", g.chance(15): // mostly true at the start
		condition = "(" + g.designator(small) + " != 2 | " + condition + ")"
	case g.Portable && g.chance(80):
		condition = "(" + condition + " | issued = 0)"
	}
	return g.rewritten(head, condition, ";")
}

func (g *generator) leadsTo() string {
	defer g.restore(g.context)
	g.fuel = 4
	g.pure = true
	g.property = true
	aliases := g.aliases()
	trigger := g.condition()
	goal := g.condition()
	return fmt.Sprintf("alias %s do\n--! leads-to %s\ncover \"leads\" %s;\ninvariant \"goal\" %[2]s; invariant \"trigger\" %[3]s; end;", aliases, goal, trigger)
}

// startState sets most variables. Arbitrary code or a return may come in between.
func (g *generator) startState() string {
	defer g.restore(g.context)
	g.fuel, g.property = 3, true
	g.scope = []variable{{name: "first", typ: client, readOnly: true}}
	var code string
	switch {
	case g.chance(15):
		code = g.statement()
	case !g.Careful && g.chance(15): // perhaps before the source is set
		v := g.global(g.anyType())
		code = v.name + " := " + g.newGlobal(v.typ).name + ";"
	case !g.Careful && !g.Portable && g.chance(25):
		code = "return;"
		for range 1 + g.random.IntN(2) {
			code = fmt.Sprintf(pick(g, "if first = first then %s end;", "switch 0 case 0: %s end;", "while true do %s end;", "for i: small do %s end;", "alias a: 0 do %s end;"), code)
		}
	}
	var list []string
	for _, v := range g.globals {
		if g.Careful || g.chance(70) {
			list = append(list, g.initialise(v.name, v.typ))
		}
	}
	at := len(list)
	if !g.Careful {
		at = g.random.IntN(at + 1)
	}
	head := "ruleset first: client do startstate begin "
	if g.Varied {
		head = "ruleset first: client; other: node do startstate begin home := other; leader := first; "
	}
	return head + "issued := 0; seen := false; " + strings.Join(slices.Insert(list, at, code), " ") + " end; end;"
}

func (g *generator) initialise(x string, t *typ) (text string) {
	switch {
	case t == client:
		return x + " := first;"
	case !t.has(client) && !t.has(node) && g.chance(60):
		return "clear " + x + ";"
	case t.simple():
		return x + " := " + pick(g, t.literals...) + ";"
	case t.index != nil:
		i := g.name("i")
		return fmt.Sprintf("for %s: %s do %s end;", i, t.index.name, g.initialise(x+"["+i+"]", t.parts[0].typ))
	}
	for _, p := range t.parts {
		text += g.initialise(x+"."+p.field, p.typ)
	}
	return text
}

// mover usually returns a plain rule that changes a part of v.
func (g *generator) mover(v variable) string {
	if g.chance(15) {
		return "" // the compiler may find that v is constant
	}
	x := v.name
	t := v.typ
	params := []string{}
	parameter := func(t *typ) string {
		name := g.name("m")
		params = append(params, name+": "+t.name)
		return name
	}
	for !t.simple() {
		p := pick(g, t.parts...)
		if t.index == nil {
			x += "." + p.field
		} else {
			x += "[" + parameter(t.index) + "]"
		}
		t = p.typ
	}
	guard := "true"
	body := ""
	annotation := ""
	switch {
	case t == token && !g.chooses:
		guard, body = "issued < TOP", "issued := issued + 1; "+x+" := issued"
	case t == token, t == client, t == node, g.chance(50):
		body = x + " := " + parameter(t)
	case g.Varied && t != boolean && t != colour: // a counter makes runs long
		guard, body = x+" < "+t.literals[len(t.literals)-1], x+" := "+x+" + 1"
	default:
		body = x + " := " + t.literals[len(t.literals)-1]
	}
	if g.Varied && g.chance(40) {
		guard += " & (" + g.plainCondition(1) + pick(g, " | ", " -> ") + g.plainCondition(1) + ")"
	}
	if g.Varied && g.chance(25) {
		annotation = " --! fault " + pick(g, "pause", "crash")
	}
	if g.Timed && len(params) == 0 {
		annotation = " --! delay [2s, inf)"
	}
	annotation += g.optional(annotation)
	rule := fmt.Sprintf("rule %q%s\n  %s ==> begin %s; end;", g.name("M"), annotation, guard, body)
	if !g.Careful && g.chance(35) {
		rule += fmt.Sprintf("\nrule %q begin undefine %s; end;", g.name("U"), x)
	}
	if len(params) > 0 {
		rule = "ruleset " + strings.Join(params, "; ") + " do " + rule + " end;"
	}
	return rule
}
