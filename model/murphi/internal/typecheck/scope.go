package typecheck

import (
	"fmt"
	"slices"
	"strings"

	"lockcheck/model/murphi/internal/diag"
	"lockcheck/model/murphi/syntax"
)

// scope maps names to what they were declared as: a Decl, a *TypeDecl or a
// *Func.
type scope map[string]syntax.Node

// push opens a scope, which needs a map only if something is declared in it.
func (c *checker) push() { c.scopes = append(c.scopes, nil) }
func (c *checker) pop()  { c.scopes = c.scopes[:len(c.scopes)-1] }

func (c *checker) declareBuiltins() {
	c.scopes[0] = make(scope, len(c.model.Items)+8) // about as many names
	c.scopes[0]["boolean"] = syntax.Boolean.Decl
	for _, m := range syntax.Boolean.Members {
		c.scopes[0][m.Name] = m
	}
}

// declare adds name to the innermost scope. It may shadow an outer declaration.
func (c *checker) declare(name string, n syntax.Node) {
	c.model.AssignNumber(n)
	top := c.scopes[len(c.scopes)-1]
	if top == nil {
		top = scope{}
		c.scopes[len(c.scopes)-1] = top
	}
	old, ok := top[name]
	switch {
	case !ok:
		if (name == "true" || name == "false" || name == "boolean") && len(c.scopes) > 1 {
			c.Errorf(n, "name", "", "%s is built in and cannot be declared", name)
		}
		top[name] = n
	case old.Place().Start.Line == 0:
		c.Errorf(n, "name", "", "%s is built in and cannot be declared", name)
	default:
		c.Errorf(n, "name", "", "%s is already declared: it is %s", name, c.describe(old))
	}
}

// lookup finds the innermost declaration of name.
func (c *checker) lookup(name string) syntax.Node {
	for i := len(c.scopes) - 1; i >= 0; i-- {
		if n, ok := c.scopes[i][name]; ok {
			return n
		}
	}
	return nil
}

// describe says what a declaration declares and where.
func (c *checker) describe(n syntax.Node) string {
	what := "a name"
	switch n := n.(type) {
	case *syntax.ConstDecl:
		what = "a constant"
	case *syntax.EnumMember:
		what = "a member of " + n.Type.String()
	case *syntax.VarDecl:
		what = "a variable"
	case *syntax.Param:
		what = "a parameter"
	case *syntax.Quantifier:
		what = "a loop variable"
		if c.isRulesetParam(n) {
			what = "a parameter of the ruleset"
		}
	case *syntax.AliasDecl:
		what = "an alias"
	case *syntax.TypeDecl:
		what = "a type"
	case *syntax.Func:
		what = "a function"
		if n.Result == nil {
			what = "a procedure"
		}
	}
	if p := n.Place().Start; p.Line > 0 {
		what += fmt.Sprintf(" (line %d)", p.Line)
	}
	return what
}

func (c *checker) isRulesetParam(q *syntax.Quantifier) bool {
	if c.rule != nil {
		for _, p := range c.rule.Params {
			if p == q {
				return true
			}
		}
	}
	return false
}

// unknown reports a use of a name that is not declared, or not as what is
// wanted ("value", "type" or "function").
func (c *checker) unknown(at syntax.Node, name, wanted string) {
	defer c.noteMissing(at, name, wanted)
	if n := c.lookup(name); n != nil {
		c.Errorf(at, "name", "", "%s is %s, not a %s", name, c.describe(n), wanted)
		return
	}
	if later := c.declaredLater(name); later != nil {
		c.Errorf(at, "name", "move its declaration up", "%s is not declared yet; its declaration comes later, in line %d",
			name, later.Place().Start.Line)
		return
	}
	if slices.ContainsFunc(c.model.Head.Durations, func(d *syntax.DurationAnn) bool { return d.Name == name }) {
		c.Errorf(at, "name", fmt.Sprintf("a rule with `--! delay [%s, %[1]s]` fires that long after it became enabled", name),
			"%s is a duration, which only annotations can use", name)
		return
	}
	var names []string
	for _, s := range c.scopes {
		for known, n := range s {
			if kindOfName(n) == wanted {
				names = append(names, known)
			}
		}
	}
	hint := diag.DidYouMean(name, names)
	if foreign := foreignHint(name, wanted); foreign != "" && !slices.ContainsFunc(names, func(n string) bool { return strings.EqualFold(n, name) }) {
		hint = foreign
	}
	c.Errorf(at, "name", hint, "unknown %s %s", wanted, name)
}

func kindOfName(n syntax.Node) string {
	switch n.(type) {
	case *syntax.TypeDecl:
		return "type"
	case *syntax.Func:
		return "function"
	}
	return "value"
}

// declaredLater finds a top-level declaration of name anywhere in the file.
func (c *checker) declaredLater(name string) syntax.Node {
	for _, it := range c.model.Items {
		switch it := it.(type) {
		case *syntax.ConstDecl:
			if it.Name == name {
				return it
			}
		case *syntax.TypeDecl:
			if it.Name == name {
				return it
			}
			if e, ok := it.Expr.(*syntax.EnumExpr); ok {
				for _, m := range e.Members {
					if m.Name == name {
						return m
					}
				}
			}
		case *syntax.VarDecl:
			if it.Name == name {
				return it
			}
		case *syntax.Func:
			if it.Name == name {
				return it
			}
		}
	}
	return nil
}

func (c *checker) globalNames() []string {
	var names []string
	for _, d := range c.model.Consts {
		names = append(names, d.Name)
	}
	return names
}

// foreignHint gives the Murphi equivalent of a name from another language, or "".
func foreignHint(name, wanted string) string {
	switch wanted + " " + strings.ToLower(name) {
	case "value undefined":
		return name + " can only be assigned, or passed as an argument; test for it with `isundefined(x)`"
	case "value null", "value nil":
		return "Murphi has no " + name + " value: write `undefine x` to unset x and `isundefined(x)` to test it"
	case "value now", "value time", "value clock", "function now", "function time", "type clock", "type time", "type duration", "type timestamp":
		return "a model cannot read the time: write a rule for the moment at which it is up, with `--! delay [TTL, TTL]`"
	case "type int", "type integer":
		return "write a range, such as `0..9`"
	case "type bool":
		return "did you mean boolean?"
	case "type string":
		return "Murphi has no strings: use an enum"
	}
	return ""
}
