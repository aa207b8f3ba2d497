// Package branch finds the code of a checked model that its constants, such as its parameters,
// switch off. It is no part of the Go API.
package branch

import "lockcheck/model/murphi/syntax"

// Bodies is [syntax.Bodies] without those that the constants rule out.
func Bodies(s syntax.Stmt) (bodies [][]syntax.Stmt) {
	switch s := s.(type) {
	case *syntax.SwitchStmt:
		return possibleCases(s)
	case *syntax.IfStmt:
		for _, clause := range s.Clauses {
			alwaysTaken, fixed := Decided(clause.Cond)
			if alwaysTaken || !fixed {
				bodies = append(bodies, clause.Body)
			}
			if alwaysTaken {
				break
			}
		}
		return bodies
	}
	return syntax.Bodies(s)
}

// possibleCases returns the bodies that a switch can run. If it switches on a constant, such as a
// parameter, that leaves out the cases for other constants and all after the one that matches.
func possibleCases(s *syntax.SwitchStmt) (bodies [][]syntax.Stmt) {
	value, fixed := syntax.ConstValue(s.X)
	for _, c := range s.Cases {
		possible := !fixed || c.Labels == nil
		for _, label := range c.Labels {
			v, known := syntax.ConstValue(label)
			if fixed && known && v == value {
				return append(bodies, c.Body)
			}
			possible = possible || !known
		}
		if possible {
			bodies = append(bodies, c.Body)
		}
	}
	return bodies
}

// Decided returns the value of a condition that the constants decide, such as FENCED & x if FENCED
// is false. For any other condition, both results are false.
func Decided(e syntax.Expr) (value, fixed bool) {
	switch e := e.(type) {
	case nil:
		return false, false
	case *syntax.Unary:
		if e.Op == syntax.Not {
			value, fixed = Decided(e.X)
			return fixed && !value, fixed
		}
	case *syntax.Binary:
		if e.Op == syntax.And || e.Op == syntax.Or {
			return decidedAndOr(e)
		}
	}
	v, fixed := syntax.ConstValue(e)
	return fixed && v != 0, fixed
}

// decidedAndOr is [Decided] for x & y, which one false operand decides, and for x | y, which one
// true operand decides.
func decidedAndOr(e *syntax.Binary) (value, fixed bool) {
	deciding := e.Op == syntax.Or
	x, fixedX := Decided(e.X)
	y, fixedY := Decided(e.Y)
	switch {
	case fixedX && x == deciding, fixedY && y == deciding:
		return deciding, true
	case fixedX && fixedY:
		return !deciding, true
	}
	return false, false
}
