package typecheck

import (
	"strings"

	"lockcheck/model/murphi/syntax"
)

// The word `undefined` may be assigned or passed as an argument. This file turns both uses into
// constructs that the language has anyway, so that no analysis needs a case for them.

// isUndefinedValue reports whether e is the word `undefined`, and the model does not declare that
// name. Like a keyword, it ignores case.
func (c *checker) isUndefinedValue(e syntax.Expr) bool {
	id, isName := e.(*syntax.Ident)
	return isName && strings.EqualFold(id.Name, "undefined") && c.lookup(id.Name) == nil && c.declaredLater(id.Name) == nil
}

// lowerUndefined returns `undefine x` for `x := undefined`, and any other statement as it is.
func (c *checker) lowerUndefined(s syntax.Stmt) syntax.Stmt {
	if assign, isAssign := s.(*syntax.Assign); isAssign && c.isUndefinedValue(assign.Src) {
		return &syntax.UndefineStmt{Span: assign.Span, X: assign.Dst}
	}
	return s
}

// undefinedArgument resolves the argument `undefined` to a local variable that nothing assigns.
func (c *checker) undefinedArgument(word *syntax.Ident, p *syntax.Param, callee string) {
	if p.Var {
		c.Errorf(word, "type", "pass a variable", "%s may change its parameter %s, but this is not a variable", callee, p.Name)
	}
	unset := &syntax.VarDecl{Span: word.Span, Name: word.Name, Type: p.Type, Local: true, Unset: true}
	c.model.AssignNumber(unset)
	word.Decl = unset
	word.SetType(p.Type)
}
