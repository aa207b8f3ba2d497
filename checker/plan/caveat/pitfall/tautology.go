package pitfall

import (
	"lockcheck/model/murphi/syntax"
)

// maxConditions bounds the truth table of [isTautology].
const maxConditions = 12

// isTautology reports whether an invariant is true whatever its conditions are, as `true | stale`
// and `!stale | stale` are. It knows no arithmetic, so it misses `n < 1 | n > 0`.
func isTautology(e syntax.Expr) bool {
	if value, known := literal(e); known {
		return value != 0
	}
	if q, ok := e.(*syntax.Quant); ok && q.Var.TypeExpr != nil { // a type is never empty
		return isTautology(q.Body)
	}

	// The first row finds all conditions.
	table := truthTable{columns: map[string]int{}}
	for ; table.row < 1<<len(table.columns); table.row++ {
		if !table.holds(e) || len(table.columns) > maxConditions {
			return false
		}
	}
	return true
}

// A truthTable gives a value to each condition of an expression.
type truthTable struct {
	columns map[string]int // by the condition's text
	row     int            // its bits are the values
}

// holds returns the value of e in the current row.
func (t *truthTable) holds(e syntax.Expr) bool {
	if value, known := literal(e); known {
		return value != 0
	}
	if not, ok := e.(*syntax.Unary); ok && not.Op == syntax.Not {
		return !t.holds(not.X)
	}
	b, ok := e.(*syntax.Binary)
	if !ok {
		return t.valueOf(e)
	}

	switch b.Op {
	case syntax.And:
		x, y := t.holds(b.X), t.holds(b.Y) // both, so that no condition is skipped
		return x && y
	case syntax.Or:
		x, y := t.holds(b.X), t.holds(b.Y)
		return x || y
	case syntax.Implies:
		return t.holds(join(syntax.Or, negation(b.X), b.Y))
	case syntax.Ne:
		return !t.holds(join(syntax.Eq, b.X, b.Y))
	case syntax.Eq:
		return syntax.PrintExpr(b.X) == syntax.PrintExpr(b.Y) || t.valueOf(e)
	}
	return t.valueOf(e)
}

// valueOf returns the value of a condition, and adds a column for a new one.
func (t *truthTable) valueOf(condition syntax.Expr) bool {
	text := syntax.PrintExpr(condition)
	if _, known := t.columns[text]; !known {
		t.columns[text] = len(t.columns)
	}
	return t.row>>t.columns[text]&1 == 1
}
