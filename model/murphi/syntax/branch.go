package syntax

import "slices"

// Bodies is [Bodies] without those that the constants rule out.
func PossibleBodies(s Stmt) (bodies [][]Stmt) {
	switch s := s.(type) {
	case *SwitchStmt:
		return possibleCases(s)
	case *IfStmt:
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
	return Bodies(s)
}

// possibleCases returns the bodies that a switch can run. If it switches on a constant, such as a
// parameter, that leaves out the cases for other constants and all after the one that matches.
func possibleCases(s *SwitchStmt) (bodies [][]Stmt) {
	value, fixed := ConstValue(s.X)
	for _, c := range s.Cases {
		possible := !fixed || c.Labels == nil
		for _, label := range c.Labels {
			v, known := ConstValue(label)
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

// Unlisted returns the members of a checked switch's enum that no constant label names.
func (s *SwitchStmt) Unlisted() []*EnumMember {
	listed := map[int64]bool{}
	for _, c := range s.Cases {
		for _, label := range c.Labels {
			if v, known := ConstValue(label); known {
				listed[v] = true
			}
		}
	}
	return slices.DeleteFunc(slices.Clone(s.X.Of().Members), func(m *EnumMember) bool { return listed[m.Index] })
}

// Total reports whether a checked switch always runs one of its cases: it has an else, or
// lists every member of its enum.
func (s *SwitchStmt) Total() bool {
	hasElse := slices.ContainsFunc(s.Cases, func(c *SwitchCase) bool { return len(c.Labels) == 0 })
	return hasElse || s.X.Of().Kind == Enum && len(s.Unlisted()) == 0
}

// Decided returns the value of a condition that the constants decide, such as FENCED & x if FENCED
// is false. For any other condition, both results are false.
func Decided(e Expr) (value, fixed bool) {
	switch e := e.(type) {
	case nil:
		return false, false
	case *Unary:
		if e.Op == Not {
			value, fixed = Decided(e.X)
			return fixed && !value, fixed
		}
	case *Binary:
		if e.Op == And || e.Op == Or {
			return decidedAndOr(e)
		}
	}
	v, fixed := ConstValue(e)
	return fixed && v != 0, fixed
}

// decidedAndOr is [Decided] for x & y, which one false operand decides, and for x | y, which one
// true operand decides.
func decidedAndOr(e *Binary) (value, fixed bool) {
	deciding := e.Op == Or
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
