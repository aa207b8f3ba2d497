package pitfall

import "lockcheck/model/murphi/syntax"

func conjuncts(e syntax.Expr) []syntax.Expr { return operands(syntax.And, e) }

// operands splits a chain such as a & b & c. A nil expression has none.
func operands(op syntax.Op, e syntax.Expr) []syntax.Expr {
	if b, ok := e.(*syntax.Binary); ok && b.Op == op {
		return append(operands(op, b.X), operands(op, b.Y)...)
	} else if e == nil {
		return nil
	}
	return []syntax.Expr{e}
}

// join is the opposite of operands. Its result is only for printing.
func join(op syntax.Op, parts ...syntax.Expr) (e syntax.Expr) {
	for _, part := range parts {
		if e == nil {
			e = part
		} else {
			e = &syntax.Binary{Op: op, X: e, Y: part}
		}
	}
	return e
}

func negation(e syntax.Expr) syntax.Expr {
	if not, ok := e.(*syntax.Unary); ok && not.Op == syntax.Not {
		return not.X
	}
	return &syntax.Unary{Op: syntax.Not, X: e}
}
