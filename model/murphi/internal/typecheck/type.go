package typecheck

import "lockcheck/model/murphi/syntax"

// invalid is the type of an expression whose error was already reported. It is
// compatible with every type, which avoids follow-up errors.
var invalid = &syntax.Type{Kind: syntax.Integer}

// typeExpr resolves a type as written. Names declared together share one
// TypeExpr and so one type.
func (c *checker) typeExpr(te syntax.TypeExpr) *syntax.Type {
	t, ok := c.info.Types[te]
	if !ok {
		t = c.resolveType(te)
		c.info.Types[te] = t
	}
	return t
}

func (c *checker) resolveType(te syntax.TypeExpr) *syntax.Type {
	switch te := te.(type) {
	case *syntax.TypeName:
		d, ok := c.lookup(te.Name).(*syntax.TypeDecl)
		if !ok {
			c.unknown(te, te.Name, "type")
			return invalid
		}
		if d != syntax.Boolean.Decl {
			te.Decl = d
		}
		return d.Type
	case *syntax.RangeExpr:
		return c.rangeExpr(te)
	case *syntax.EnumExpr:
		t := &syntax.Type{Kind: syntax.Enum, Members: te.Members}
		for i, m := range te.Members {
			m.Index, m.Type = int64(i), t
			c.declare(m.Name, m)
		}
		if len(te.Members) == 0 {
			c.Errorf(te, "type", "", "an enum needs at least one member")
		}
		return t
	case *syntax.RecordExpr:
		return c.recordExpr(te)
	case *syntax.ArrayExpr:
		t := &syntax.Type{Kind: syntax.Array, Index: c.typeExpr(te.Index), Elem: c.typeExpr(te.Elem)}
		if !t.Index.Simple() {
			c.Errorf(te.Index, "type", "use a range, an enum or a scalarset", "an array cannot be indexed by a %s", t.Index)
			return invalid
		}
		if t.Index == invalid || t.Elem == invalid {
			return invalid
		}
		return t
	case *syntax.ScalarsetExpr:
		return c.scalarsetExpr(te)
	}
	return invalid
}

func (c *checker) rangeExpr(te *syntax.RangeExpr) *syntax.Type {
	lo, ok1 := c.constant(te.Lo, "the lower bound of a range")
	hi, ok2 := c.constant(te.Hi, "the upper bound of a range")
	if !ok1 || !ok2 {
		return invalid
	}
	if hi < lo {
		c.Errorf(te, "type", "", "the range %d..%d is empty", lo, hi)
		return invalid
	}
	return &syntax.Type{Kind: syntax.Range, Lo: lo, Hi: hi}
}

func (c *checker) scalarsetExpr(te *syntax.ScalarsetExpr) *syntax.Type {
	n, ok := c.constant(te.Size, "the size of a scalarset")
	if !ok {
		return invalid
	}
	if n <= 0 {
		c.Errorf(te.Size, "type", "", "a scalarset needs at least one value, not %d", n)
		return invalid
	}
	t := &syntax.Type{Kind: syntax.Scalarset, Size: n}
	c.model.Scalarsets = append(c.model.Scalarsets, t)
	return t
}

func (c *checker) recordExpr(te *syntax.RecordExpr) *syntax.Type {
	t := &syntax.Type{Kind: syntax.Record, Fields: te.Fields}
	seen := map[string]bool{}
	for _, f := range te.Fields {
		if f.Type = c.typeExpr(f.TypeExpr); f.Type == invalid {
			t = invalid
		}
		if seen[f.Name] {
			c.Errorf(f, "name", "", "the record already has a field %s", f.Name)
		}
		seen[f.Name] = true
	}
	return t
}

// constant evaluates e, which must be a constant number.
func (c *checker) constant(e syntax.Expr, what string) (int64, bool) {
	c.expr(e)
	if e.Of() == invalid {
		return 0, false
	}
	if !e.Of().Numeric() {
		c.Errorf(e, "type", "", "%s must be a number; this is a %s", what, e.Of())
		return 0, false
	}
	v, err := syntax.Fold(e)
	if err != nil {
		c.foldError(err, what)
		return 0, false
	}
	return v, true
}

func (c *checker) scalarsetNames(d *syntax.TypeDecl) {
	t := d.Type
	if t == invalid {
		return
	}
	if _, ok := d.Expr.(*syntax.ScalarsetExpr); !ok {
		c.Errorf(d, "annotation", "", "annotation names belongs on a scalarset; %s is a %s", d.Name, t)
		return
	}
	if int64(len(d.Names)) < t.Size {
		c.Errorf(d, "annotation", "", "annotation names gives %d names for the %d values of %s", len(d.Names), t.Size, d.Name)
	}
	seen := map[string]bool{}
	for _, name := range d.Names {
		if seen[name] {
			c.Errorf(d, "annotation", "", "annotation names gives the name %s twice", name)
		}
		seen[name] = true
	}
}

// identical compares enums, ordinals and scalarsets by declaration and other
// types by structure. As in Rumur, a plain model may mix scalarsets of equal
// size; that is recorded in Info.Mixed.
func (c *checker) identical(at syntax.Node, a, b *syntax.Type) bool {
	if a == b || a == invalid || b == invalid {
		return true
	}
	if a.Kind != b.Kind {
		return false
	}
	switch a.Kind {
	case syntax.Range:
		return !a.Ordinal && !b.Ordinal && a.Lo == b.Lo && a.Hi == b.Hi
	case syntax.Scalarset:
		if a.Size != b.Size || c.model.Annotated() {
			return false
		}
		c.info.Mixed = append(c.info.Mixed, MixedUse{a, at}, MixedUse{b, at})
		return true
	case syntax.Array:
		return c.identical(at, a.Index, b.Index) && c.identical(at, a.Elem, b.Elem)
	case syntax.Record:
		if len(a.Fields) != len(b.Fields) {
			return false
		}
		for i, f := range a.Fields {
			if g := b.Fields[i]; f.Name != g.Name || !c.identical(at, f.Type, g.Type) {
				return false
			}
		}
		return true
	}
	return false
}

// assignable reports whether a src value may be used as a dst. All numeric types
// are compatible; package analysis restricts ordinals further.
func (c *checker) assignable(at syntax.Node, dst, src *syntax.Type) bool {
	return dst.Numeric() && src.Numeric() || c.identical(at, dst, src)
}

func (c *checker) foldError(err error, what string) {
	e := err.(*syntax.FoldError)
	if e.Problem == "" {
		c.Errorf(e.At, "const", "only numbers, constants and enum members", "%s must be constant", what)
		return
	}
	c.Errorf(e.At, "const", "", "%s: %s", what, e.Problem)
}
