package typecheck

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"lockcheck/model/murphi/syntax"
)

// delayAnnotations checks that only reliable rules have a deadline and that, if any rule has
// a delay, every reliable client rule has one.
func (c *checker) delayAnnotations() {
	timed := false
	for _, r := range c.model.Rules {
		d := r.Ann.Delay
		timed = timed || d != nil
		if d != nil && d.Latest != nil && r.Ann.Fault != nil {
			c.Errorf(d, "duration", "write `inf)` for its latest delay", "%s is a fault, and a fault is never forced to happen", r.Describe())
		}
		if d != nil && d.Latest != nil && r.Ann.Optional {
			c.Errorf(d, "duration", "write `inf)` for its latest delay", "%s is optional, so it is never forced to happen", r.Describe())
		}
		if d != nil && d.While != nil && whileSeesOrdinal(r) {
			c.Errorf(d.While, "duration", "do not use that value in the `while` or around the rule",
				"%s chooses a value of an ordinal type, and all its values share one clock", r.Describe())
		}
	}
	if !timed {
		return
	}
	for _, r := range c.model.Rules {
		if r.Ann.Delay == nil && r.Reliable() && clientLine(r.Ann.Line) {
			c.Errorf(r, "duration", "other rules have delays; write delay [0, inf) if it may take any time",
				"%s is a client step but has no delay", r.Describe())
		}
	}
}

// whileSeesOrdinal reports whether evaluating a rule's `while` needs the value of an ordinal
// parameter. The enclosing aliases and ranges are evaluated with it.
func whileSeesOrdinal(r *syntax.Rule) (sees bool) {
	evaluated := []syntax.Expr{r.Ann.Delay.While}
	for _, d := range r.Scope {
		switch d := d.(type) {
		case *syntax.AliasDecl:
			evaluated = append(evaluated, d.Value)
		case *syntax.Quantifier:
			evaluated = append(evaluated, d.RangeExprs()...)
		}
	}

	for _, e := range evaluated {
		syntax.InspectExpr(e, func(x syntax.Expr) bool {
			if id, isName := x.(*syntax.Ident); isName {
				q, isQuantifier := id.Decl.(*syntax.Quantifier)
				sees = sees || isQuantifier && q.Type.Ordinal && slices.Contains(r.Params, q)
			}
			return true
		})
	}
	return sees
}

// restartAnnotation checks a `restarts` annotation of the rule by.
func (c *checker) restartAnnotation(by *syntax.Rule, re *syntax.RestartAnn) {
	r := c.ruleNamed(re, re.Rule)
	if r == nil {
		return
	}
	if len(re.Args) != len(r.Params) {
		c.Errorf(re, "annotation", "write `restarts "+restartOf(r, by)+"`", "rule %s has %s, not %d", r.Title, plural(len(r.Params), "parameter"), len(re.Args))
		return
	}
	for i, q := range r.Params {
		if !namesInstance(by, re.Args[i]) {
			c.Errorf(re.Args[i], "annotation", "", "an argument of restarts is a parameter of %s or a constant, so that the instance is known before the step", by.Describe())
		}
		if t := re.Args[i].Of(); !c.assignable(re.Args[i], q.Type, t) {
			c.Errorf(re.Args[i], "annotation", "", "parameter %s of rule %s is a %s; this is a %s", q.Name, r.Title, q.Type, t)
		}
	}
	if r.Ann.Delay == nil {
		c.Errorf(re, "annotation", "", "rule %s has no delay, so there is no clock to restart", r.Title)
	}
}

// restartOf returns the arguments of `restarts` with which the rule by could name r.
func restartOf(r, by *syntax.Rule) string {
	var args []string
	for _, q := range r.Params {
		args = append(args, cmp.Or(renewedParam(by, q), q).Name)
	}
	if args == nil {
		return strconv.Quote(r.Name)
	}
	return fmt.Sprintf("%q(%s)", r.Name, strings.Join(args, ", "))
}

// namesInstance reports whether the argument is the same in every state.
func namesInstance(by *syntax.Rule, arg syntax.Expr) bool {
	if id, ok := arg.(*syntax.Ident); ok {
		if q, ok := id.Decl.(*syntax.Quantifier); ok {
			return slices.Contains(by.Params, q)
		}
	}
	_, constant := syntax.ConstValue(arg)
	return constant
}
