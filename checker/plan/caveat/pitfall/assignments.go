package pitfall

import (
	"lockcheck/model/murphi/syntax"
)

// assignedValue is the one literal that some code assigns to a variable, if there is only one.
type assignedValue struct {
	isLiteral bool
	value     int64
}

// assignments holds what some rules assign under any parameters, in the functions that they call too.
type assignments struct {
	values map[*syntax.VarDecl]assignedValue
	// decidedBy holds the right side and the nearest enclosing condition of each assignment.
	decidedBy map[*syntax.VarDecl][]syntax.Expr
	// undefinedIsUsed holds the variables that the rules may read while undefined, without an error.
	undefinedIsUsed variables
	visited         map[*syntax.Func]bool
}

func assignmentsOf(rules []*syntax.Rule) assignments {
	a := assignments{
		values:          map[*syntax.VarDecl]assignedValue{},
		decidedBy:       map[*syntax.VarDecl][]syntax.Expr{},
		undefinedIsUsed: variables{},
		visited:         map[*syntax.Func]bool{},
	}
	for _, r := range rules {
		if enabled, known := literal(r.Guard); known && enabled == 0 {
			continue
		}
		a.visitExpr(r.Guard)
		a.visitExpr(r.Expr)
		a.visit(r.Body, nil)
	}
	return a
}

// add records an assignment. A variable keeps a literal value only while all its assignments agree.
func (a assignments) add(designator syntax.Expr, value assignedValue, decidedBy ...syntax.Expr) {
	v := stateVariable(designator)
	if v == nil {
		return
	}

	earlier, seen := a.values[v]
	if seen && earlier != value {
		value = assignedValue{}
	}
	a.values[v] = value
	a.decidedBy[v] = append(a.decidedBy[v], decidedBy...)
}

// visit records the assignments of some statements, and of the functions that they call. condition
// is that of the nearest enclosing if, or nil.
func (a assignments) visit(body []syntax.Stmt, condition syntax.Expr) {
	for _, s := range body {
		a.visitCall(s, condition)
		for _, e := range syntax.StmtExprs(s) {
			a.visitExpr(e)
		}

		switch s := s.(type) {
		case *syntax.Assign:
			assignsItself := syntax.PrintExpr(s.Dst) == syntax.PrintExpr(s.Src)
			if !assignsItself {
				value, known := literal(s.Src)
				a.add(s.Dst, assignedValue{known, value}, s.Src, condition)
			}
		case *syntax.ClearStmt:
			a.add(s.X, clearedValue(s.X.Of()))
		case *syntax.UndefineStmt:
			a.add(s.X, assignedValue{})
		case *syntax.IfStmt:
			a.visitIf(s)
		default:
			for _, nested := range syntax.Bodies(s) {
				a.visit(nested, condition)
			}
		}
	}
}

// clearedValue returns what `clear` assigns, which is the lowest value of a range or an enum.
func clearedValue(t *syntax.Type) assignedValue {
	t = elementType(t)
	if t.Kind != syntax.Range && t.Kind != syntax.Enum {
		return assignedValue{}
	}
	lowest, _ := t.Bounds()
	return assignedValue{isLiteral: true, value: lowest}
}

// visitIf visits the clauses of an if statement, except those that a condition such as `false` rules out.
func (a assignments) visitIf(s *syntax.IfStmt) {
	var condition syntax.Expr
	for _, clause := range s.Clauses {
		if clause.Cond != nil { // the previous condition decides an else
			condition = clause.Cond
		}

		value, known := literal(clause.Cond)
		alwaysTaken := known && value != 0
		if alwaysTaken || !known {
			a.visit(clause.Body, condition)
		}
		if alwaysTaken {
			return
		}
	}
}

// visitExpr visits the calls in an expression, which may be nil, and notes where it accepts an
// undefined value: in isundefined, and in a comparison of whole arrays or records.
func (a assignments) visitExpr(e syntax.Expr) {
	syntax.InspectExpr(e, func(e syntax.Expr) bool {
		a.visitCall(e, nil)
		switch e := e.(type) {
		case *syntax.IsUndefined:
			a.allowUndefined(e.X)
		case *syntax.Binary:
			if !e.X.Of().Simple() {
				a.allowUndefined(e.X, e.Y)
			}
		}
		return true
	})
}

// allowUndefined records that the code accepts an undefined value in the variables of some operands.
// Such a variable may change even if it is only ever assigned its initial value.
func (a assignments) allowUndefined(operands ...syntax.Expr) {
	for _, e := range operands {
		if v := stateVariable(e); v != nil {
			a.undefinedIsUsed[v] = true
		}
	}
}

// visitCall records the assignments of the function that n calls, if n is a call. An argument that
// is passed by reference may get any value.
func (a assignments) visitCall(n syntax.Node, condition syntax.Expr) {
	f, args := syntax.Callee(n)
	if f == nil {
		return
	}

	a.allowUndefined(args...)
	for i, p := range f.Params {
		if p.Var {
			a.add(args[i], assignedValue{})
		}
	}
	if !a.visited[f] {
		a.visited[f] = true
		a.visit(f.Body, condition)
	}
}
