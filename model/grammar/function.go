package grammar

import (
	"fmt"
	"slices"
	"strings"
)

type function struct {
	name      string
	recursive bool // it has a first parameter that counts down
	context        // of its body; the scope has the parameters
}

// call returns a call with the given result, or of a procedure if that is nil.
func (g *generator) call(result *typ, pure bool) string {
	if result == wide {
		result = small
	}
	want := context{result: result, pure: pure, property: g.property}
	i := slices.IndexFunc(g.functions, func(f *function) bool {
		return f.result == result && (f.pure || !pure) && (f.property || !g.property) && g.chance(40)
	})
	if i < 0 {
		g.declare(want)
		i = len(g.functions) - 1
	}
	f := g.functions[i]
	var args []string
	if f.recursive {
		args = append(args, pick(g, "0", "1", "40"))
	}
	for _, p := range f.scope {
		if p.readOnly {
			args = append(args, g.argument(p.typ))
		} else {
			args = append(args, g.writable(p.typ))
		}
	}
	return f.name + "(" + strings.Join(args, ", ") + ")"
}

// argument returns an argument for a parameter by value.
func (g *generator) argument(t *typ) string {
	value := g.expr(t)
	if g.saysUndefined(12) {
		return "undefined"
	}
	return value
}

// declare adds a function. It leaves half of the fuel to the arguments.
func (g *generator) declare(c context) {
	defer g.restore(g.context)
	g.context = c
	saved := g.fuel - g.fuel/2
	g.fuel -= saved
	f := &function{name: g.name("f"), recursive: g.choose("flat flat flat recursive") == "recursive"}
	var params, args []string
	if f.recursive {
		params, args = []string{"depth: 0..40"}, []string{"depth - 1"}
	}
	for i := range g.random.IntN(3) {
		t := g.anyType()
		if i == 0 && c.result != nil && g.chance(50) {
			t = g.typeWith(func(t *typ) bool { return t.has(c.result) })
		}
		args = append(args, g.bind("p", variable{typ: t, readOnly: g.chance(70), shared: true}))
		params = append(params, g.scope[i].parameter())
	}
	f.context = g.context
	head, again := f.name+"("+strings.Join(params, "; ")+")", f.name+"("+strings.Join(args, ", ")+");"
	if c.result == nil {
		head, again = "procedure "+head, again+" return;"
	} else {
		head, again = "function "+head+": "+c.result.name, "return "+again
	}
	locals, body := g.locals()
	if f.recursive {
		body += "if depth > 0 then " + again + " end; "
	}
	if !c.pure || g.chance(35) {
		body += g.block() + " "
	}
	if c.result != nil && (g.Careful || g.Portable || g.chance(97)) {
		body += g.sometimesInSwitch(g.returnStmt())
	}
	g.declared = append(g.declared, fmt.Sprintf("%s; %sbegin %s end;", head, locals, body))
	g.functions = append(g.functions, f)
	g.fuel += saved
}

// sometimesInSwitch may put a function's last statement in each case of a switch without else. The
// function then always returns only if the switch lists every value.
func (g *generator) sometimesInSwitch(last string) string {
	i := slices.IndexFunc(g.scope, func(v variable) bool { return v.typ == boolean })
	if i < 0 || g.spellings.IntN(3) > 0 {
		return last
	}
	cases := "case true: " + last
	if g.Careful || g.Portable || g.spellings.IntN(4) > 0 {
		cases += " case false: " + last
	}
	return "switch " + g.scope[i].name + " " + cases + " end;"
}

// locals may bind a local variable. It returns the declaration and first statement.
func (g *generator) locals() (declaration, statement string) {
	if g.chance(75) {
		return "", ""
	}
	t := g.anyType()
	value := g.expr(t)
	name := g.bind("l", variable{typ: t})
	if g.Careful || g.chance(70) {
		statement = name + " := " + value + "; "
	}
	return "var " + name + ": " + t.name + "; ", statement
}
