package analysis

import (
	"maps"

	"lockcheck/model/murphi/syntax"
)

// A local variable starts undefined, but that matters only for the parts that code may use before it
// assigns them. A message that is copied with `w := sent[c]` is as defined as the original.

// assigned is the set of locations that have surely been assigned at some point of the code.
type assigned map[location]bool

// localStmts follows statements in order, and taints what they may use too early. It adds to set
// what they surely assign.
func (d *definedness) localStmts(list []syntax.Stmt, set assigned) {
	for _, s := range list {
		d.localStmt(s, set)
	}
}

func (d *definedness) localStmt(s syntax.Stmt, set assigned) {
	switch s := s.(type) {
	case *syntax.Assign:
		d.localUse(s.Src, set)
		d.localAssignment(s.Dst, set)
		return
	case *syntax.ClearStmt:
		d.localAssignment(s.X, set)
		return
	}

	for _, e := range syntax.StmtExprs(s) {
		d.localUse(e, set)
	}
	switch s := s.(type) {
	case *syntax.IfStmt:
		d.localBranches(s, set)
	case *syntax.AliasStmt:
		d.localStmts(s.Body, set)
	case *syntax.ForStmt: // a loop may not run at all
		d.localStmts(s.Body, maps.Clone(set))
	case *syntax.WhileStmt:
		d.localStmts(s.Body, maps.Clone(set))
	case *syntax.SwitchStmt:
		for _, c := range s.Cases {
			d.localStmts(c.Body, maps.Clone(set))
		}
	}
}

// localBranches adds to set what every branch assigns, if one of them must be taken.
func (d *definedness) localBranches(s *syntax.IfStmt, set assigned) {
	var common assigned
	hasElse := false
	for i, clause := range s.Clauses {
		branch := maps.Clone(set)
		d.localStmts(clause.Body, branch)
		if i == 0 {
			common = branch
		}
		maps.DeleteFunc(common, func(p location, _ bool) bool { return !branch[p] })
		hasElse = hasElse || clause.Cond == nil
	}
	if hasElse {
		maps.Copy(set, common)
	}
}

// localAssignment records the assignment of a local variable or of one of its fields. That of an
// element counts as a use, because the other elements stay undefined.
func (d *definedness) localAssignment(dst syntax.Expr, set assigned) {
	if p, ok := localPart(dst); ok {
		p.eachLeaf(dst.Of(), func(leaf location) { set[leaf] = true })
		return
	}
	d.localUse(dst, set)
}

// localUse taints the parts of local variables that e mentions, unless they have been assigned.
func (d *definedness) localUse(e syntax.Expr, set assigned) {
	syntax.InspectExpr(e, func(e syntax.Expr) bool {
		p, ok := localPart(e)
		if !ok {
			return true
		}
		p.eachLeaf(e.Of(), func(leaf location) {
			if !set[leaf] {
				d.taintLeaf(leaf, &origin{e, syntax.PrintExpr(e) + " may be used here before it is assigned"})
			}
		})
		return false
	})
}

// localPart returns the location of e if that is a local variable, or a field of one at any depth.
func localPart(e syntax.Expr) (p location, ok bool) {
	switch x := e.(type) {
	case *syntax.Ident:
		v, isVariable := x.Decl.(*syntax.VarDecl)
		return location{root: v}, isVariable && v.Local
	case *syntax.FieldExpr:
		p, ok = localPart(x.X)
		p.path += "." + x.Name
	}
	return p, ok
}
