package pitfall

import (
	"maps"
	"slices"

	"lockcheck/model/murphi/syntax"
)

// Inert is an invariant that cannot fail, because no rule sets a variable that records the
// run for it. Rewriting a rule easily drops such an assignment.
type Inert struct {
	Property *syntax.Rule
	Variable *syntax.VarDecl
}

func inert(m *syntax.Model, checked []string) (all []Inert) {
	rules := newAccess(map[*syntax.Func]*access{})
	assigned := variables{}
	for _, r := range m.Rules {
		rules.stmts(r.Body)
		collectAssigned(r.Body, assigned, map[*syntax.Func]bool{})
	}
	for _, p := range m.Properties {
		if p.Prop != syntax.Invariant || !slices.Contains(checked, p.Title) {
			continue
		}
		own := readBy(p.Expr).reads
		records := maps.Clone(own)
		for _, d := range rules.decisions {
			if d.writes.first(func(v *syntax.VarDecl) bool { return !v.History }) == nil && d.writes.overlaps(own) {
				maps.Copy(records, d.tests)
			}
		}
		unset := records.first(func(v *syntax.VarDecl) bool {
			return !assigned[v] && (!own.overlaps(assigned) || !own[v] && v.Owner == syntax.OwnerEnvironment)
		})
		if unset != nil {
			all = append(all, Inert{p, unset})
		}
	}
	return all
}

// collectAssigned adds the variables that some code assigns with any values of the constants.
func collectAssigned(body []syntax.Stmt, assigned variables, seen map[*syntax.Func]bool) {
	a := &access{writes: assigned}
	syntax.Inspect(body, func(n syntax.Node) {
		switch n := n.(type) {
		case *syntax.Assign:
			a.write(n.Dst)
		case *syntax.ClearStmt:
			a.write(n.X)
		case *syntax.UndefineStmt:
			a.write(n.X)
		}
		f, args := syntax.Callee(n)
		if f == nil {
			return
		}
		for i, p := range f.Params {
			if p.Var {
				a.write(args[i])
			}
		}
		if !seen[f] {
			seen[f] = true
			collectAssigned(f.Body, assigned, seen)
		}
	})
}
