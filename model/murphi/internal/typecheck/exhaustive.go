package typecheck

import "lockcheck/model/murphi/syntax"

// requireExhaustive requires that each switch in a function lists every member of its enum once. A
// member that is added later is then an error in the file, and gets no default.
func (c *checker) requireExhaustive(f *syntax.Func) {
	hasSwitch := false
	syntax.Inspect(f.Body, func(n syntax.Node) {
		if s, isSwitch := n.(*syntax.SwitchStmt); isSwitch {
			hasSwitch = true
			c.requireEveryMember(s, f)
		}
	})
	if !hasSwitch {
		c.Errorf(f, "annotation", "", "%s is marked exhaustive, but has no switch", f.Name)
	}
}

func (c *checker) requireEveryMember(s *syntax.SwitchStmt, f *syntax.Func) {
	t := s.X.Of()
	if t == invalid {
		return
	}
	if t.Kind != syntax.Enum {
		c.Errorf(s.X, "annotation", "", "%s is marked exhaustive, so its switch needs an enum, not a %s", f.Name, t)
		return
	}

	listed := map[int64]bool{}
	for _, cs := range s.Cases {
		if len(cs.Labels) == 0 {
			c.Errorf(cs, "annotation", "list each member in a case", "%s is marked exhaustive, so its switch cannot have an else", f.Name)
		}
		for _, label := range cs.Labels {
			if label.Of() != t { // that has its own error, and may be the member that seems to be missing
				return
			}
			member, isConstant := syntax.ConstValue(label)
			if isConstant && listed[member] {
				c.Errorf(label, "annotation", "keep it in one case", "%s lists %s twice", f.Name, syntax.PrintExpr(label))
			}
			listed[member] = listed[member] || isConstant
		}
	}
	for _, member := range s.Unlisted() {
		c.Errorf(s.X, "annotation", "add it to one of the cases", "%s is in %s, but the function %s does not list it", member.Name, t, f.Name)
	}
}
