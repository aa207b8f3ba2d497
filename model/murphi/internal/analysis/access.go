package analysis

import (
	"slices"

	"lockcheck/model/murphi/syntax"
)

// access is a read or write of a variable or a part of one. Accesses are compared
// statically, so an index is known only if it is a plain variable.
type access struct {
	root  syntax.Decl // *VarDecl, *Param or *Quantifier
	path  []selector
	at    syntax.Node
	write writeKind
	value int64     // writeConstant: what is written
	op    syntax.Op // writeAccumulate
}

// selector picks a field of a record or an element of an array.
type selector struct {
	field *syntax.VarDecl // nil for an element
	index syntax.Decl     // the element's index if it is a variable, else nil
	typ   *syntax.Type    // the index type of the array
}

type writeKind uint8

const (
	noWrite         writeKind = iota
	writePlain                // any value
	writeConstant             // a constant; undefined counts as one
	writeAccumulate           // x := x op e with a commutative op
)

// accessOf returns the access that e denotes, following aliases; ok is false if e
// is not a designator.
func accessOf(e syntax.Expr) (a access, ok bool) { return accessBefore(e, 0) }

// accessBefore is accessOf with capacity for more selectors.
func accessBefore(e syntax.Expr, more int) (a access, ok bool) {
	switch x := e.(type) {
	case *syntax.Ident:
		switch d := x.Decl.(type) {
		case *syntax.AliasDecl:
			a, ok = accessBefore(d.Value, more)
			a.at = e
			return a, ok
		case *syntax.VarDecl, *syntax.Param, *syntax.Quantifier:
			a = access{root: d, at: e}
			if more > 0 {
				a.path = make([]selector, 0, more)
			}
			return a, true
		}
	case *syntax.FieldExpr:
		if a, ok = accessBefore(x.X, more+1); !ok || x.X.Of().Kind != syntax.Record {
			return a, false
		}
		a.path = append(a.path, selector{field: x.X.Of().Fields[x.Field]})
		a.at = e
		return a, true
	case *syntax.IndexExpr:
		if a, ok = accessBefore(x.X, more+1); !ok || x.X.Of().Kind != syntax.Array {
			return a, false
		}
		a.path = append(a.path, selector{index: variableOf(x.Index), typ: x.X.Of().Index})
		a.at = e
		return a, true
	}
	return access{}, false
}

// isDesignator reports whether e is a designator, as accessOf does.
func isDesignator(e syntax.Expr) bool {
	switch x := e.(type) {
	case *syntax.Ident:
		switch d := x.Decl.(type) {
		case *syntax.AliasDecl:
			return isDesignator(d.Value)
		case *syntax.VarDecl, *syntax.Param, *syntax.Quantifier:
			return true
		}
	case *syntax.FieldExpr:
		return isDesignator(x.X) && x.X.Of().Kind == syntax.Record
	case *syntax.IndexExpr:
		return isDesignator(x.X) && x.X.Of().Kind == syntax.Array
	}
	return false
}

// variableOf returns the declaration of e if e is a plain variable, or nil.
func variableOf(e syntax.Expr) syntax.Decl {
	if x, ok := e.(*syntax.Ident); ok {
		switch d := x.Decl.(type) {
		case *syntax.AliasDecl:
			return variableOf(d.Value)
		case *syntax.VarDecl, *syntax.Param, *syntax.Quantifier:
			return d
		}
	}
	return nil
}

// disjoint reports whether a and b cannot overlap when they run in different
// iterations of a loop over v. If v is nil, indexes are ignored.
func (a access) disjoint(b access, v *syntax.Quantifier) bool {
	if a.root != b.root {
		return !byReference(a.root) && !byReference(b.root)
	}
	for i := range min(len(a.path), len(b.path)) {
		s, t := a.path[i], b.path[i]
		if s.field != t.field {
			return true
		}
		if s.field == nil && s.index == syntax.Decl(v) && t.index == syntax.Decl(v) {
			return true
		}
	}
	return false
}

// byReference reports whether d may alias any variable.
func byReference(d syntax.Decl) bool {
	p, ok := d.(*syntax.Param)
	return ok && p.Var
}

// effect is what code may do: its reads and writes, and whatever else makes the
// order of loop iterations observable.
type effect struct {
	accesses []access
	seen     map[accessKey][]int // into accesses
	// The first of each kind, or nil.
	mints, puts, errors, returns syntax.Node
	aborts                       map[string]syntax.Node // ways to end early: "assume", "cover" or an assert
	requested                    bool                   // read while being computed: the function is recursive
}

// accessKey is a hash key for accesses. Equal keys still need their paths
// compared.
type accessKey struct {
	root  syntax.Decl
	path  int
	last  selector
	write writeKind
	value int64
	op    syntax.Op
}

func newEffect() *effect {
	return &effect{seen: map[accessKey][]int{}, aborts: map[string]syntax.Node{}}
}

// add records an access unless an equal one is already recorded.
func (x *effect) add(a access) {
	k := accessKey{root: a.root, path: len(a.path), write: a.write, value: a.value, op: a.op}
	if k.path > 0 {
		k.last = a.path[k.path-1]
	}
	for _, i := range x.seen[k] {
		if slices.Equal(x.accesses[i].path, a.path) {
			return
		}
	}
	x.seen[k] = append(x.seen[k], len(x.accesses))
	x.accesses = append(x.accesses, a)
}

// keepFirst stores n in *old unless that is already set.
func keepFirst(old *syntax.Node, n syntax.Node) {
	if *old == nil {
		*old = n
	}
}
