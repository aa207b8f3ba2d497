package grammar

import (
	"fmt"
	"slices"
	"strings"
)

func (g *generator) block() string {
	text := g.statement()
	for g.spend(35) {
		text += " " + g.statement()
	}
	return text
}

func (g *generator) statement() string {
	defer g.restore(g.context)
	kinds := "assign assign observe inspect update clear return put claim"
	if !g.Careful {
		kinds += " undefine"
	}
	if g.spend(55) {
		kinds = "if switch for while alias alias procedure tested fold race"
	} else if !g.Careful && g.chance(3) {
		return `error "stop";`
	}
	switch kind := g.choose(kinds); kind {
	case "if":
		condition, rest := g.expr(boolean), " then "+g.block()
		if g.spend(25) {
			rest += " elsif " + g.expr(boolean) + " then " + g.block()
		}
		return g.rewritten("if ", condition, rest+g.otherwise())
	case "switch":
		return g.switchStmt()
	case "for":
		return "for " + g.quantifier() + " do " + g.block() + " end;"
	case "while":
		return g.whileStmt()
	case "alias":
		if g.chance(50) {
			return "alias " + g.aliases() + " do " + g.observe(g.inspectLatest()) + " end;"
		}
		return "alias " + g.aliases() + " do " + g.block() + " end;"
	case "procedure":
		return g.call(pick(g, nil, nil, g.anyType()), g.pure) + ";"
	case "tested":
		return g.staleTest()
	case "fold":
		return g.fold()
	case "race":
		return g.observe(g.race())
	case "observe":
		return g.observe(g.expr(boolean))
	case "inspect":
		return g.observe(g.inspectLatest())
	case "return":
		return g.returnStmt()
	case "put":
		if g.Portable || g.pure { // a guard may not print in a model with tokens
			return g.returnStmt()
		}
		return "put " + pick(g, g.expr(g.anyType()), `"text"`) + ";"
	case "claim":
		return g.claim()
	default:
		return g.write(kind)
	}
}

func (g *generator) aliases() string {
	text := g.alias()
	for !g.Portable && g.spend(25) {
		text += "; " + g.alias()
	}
	return text
}

func (g *generator) otherwise() string {
	if g.chance(35) {
		return " else " + g.block() + " end;"
	}
	return " end;"
}

func (g *generator) switchStmt() string {
	t := g.typeWith(func(t *typ) bool { return t.simple() && t != token })
	text := "switch " + g.expr(t)
	for more := true; more; more = g.spend(30) {
		if text += " case " + g.expr(t); g.chance(20) {
			text += ", " + g.expr(t)
		}
		text += ": " + g.block()
	}
	return text + g.otherwise()
}

// whileStmt returns a loop that ends soon. A loop variable serves as its counter.
func (g *generator) whileStmt() string {
	if g.Portable || g.chance(60) {
		return fmt.Sprintf("while %s do %s %s end;", g.expr(boolean), g.block(), g.returnStmt())
	}
	return fmt.Sprintf("for w: small do while w < 2 & %s do w := w + 1; %s end; end;", g.expr(boolean), g.block())
}

func (g *generator) returnStmt() string {
	if g.result == nil {
		return "return;"
	}
	return "return " + g.expr(g.result) + ";"
}

func (g *generator) claim() string {
	switch kind := pick(g, "assert", "assume", "cover"); {
	case kind == "assume" && !g.property && !g.Portable:
		return "assume " + g.expr(boolean) + ";"
	case kind == "assert" && !g.Careful:
		return fmt.Sprintf("assert %s %q;", g.condition(), g.name("claim"))
	case g.Portable: // Rumur reports a missed cover as an error
		return "assert " + g.condition() + " | issued = 0;"
	}
	return fmt.Sprintf("cover %s %q;", g.condition(), g.name("seen"))
}

// write returns a statement that changes a variable.
func (g *generator) write(kind string) string {
	var x string
	t := g.anyType()
	if !g.pure {
		x = g.writable(t)
	} else if i := slices.IndexFunc(g.scope, func(v variable) bool { return !v.readOnly && !v.shared }); i >= 0 {
		x, t = g.scope[i].name, g.scope[i].typ
	} else {
		return g.returnStmt()
	}
	form := "@ := #;"
	switch {
	case kind == "undefine" && g.saysUndefined(50):
		return x + " := undefined;"
	case kind == "undefine", kind == "clear" && (!t.has(client) || g.chance(20)):
		return kind + " " + x + ";"
	case kind != "update":
	case t == boolean: // these are allowed in loops over clients
		form = pick(g, "@ := @ | #;", "@ := # | @;", "@ := @ & #;", "@ := # & @;")
	case t == small && !g.Careful && g.chance(60):
		form = pick(g, "@ := @ + #;", "@ := @ - #;", "@ := # + @;")
	case t == small, t == token:
		form = pick(g, "if # > @ then @ := #; end;", "if # < @ then @ := #; end;")
	}
	value := g.expr(t)
	if value == x {
		value = g.expr(t)
	}
	return strings.NewReplacer("@", x, "#", value).Replace(form)
}
