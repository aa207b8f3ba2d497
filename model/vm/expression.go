package vm

import (
	"math"

	"lockcheck/model/murphi"
	"lockcheck/model/murphi/syntax"
)

// expr compiles an expression of a simple type and returns its value.
func (c *compiler) expr(e syntax.Expr) operand {
	if k, ok := c.fold(e); ok {
		return constant(k)
	}
	switch e := e.(type) {
	case *syntax.Ident, *syntax.FieldExpr, *syntax.IndexExpr:
		return c.load(c.place(e), e)
	case *syntax.Unary:
		if e.Op == syntax.Not {
			return c.boolean(e)
		}
		return c.unary(e)
	case *syntax.Binary:
		if e.Op <= syntax.Gt {
			return c.boolean(e)
		}
		return c.binary(e)
	case *syntax.Cond:
		return c.conditional(e)
	case *syntax.Quant, *syntax.IsUndefined:
		return c.boolean(e)
	case *syntax.Call:
		return c.call(e.Func, e.Args, e)
	}
	c.fail("%T is no expression of a simple type", e)
	return constant(0)
}

// boolean turns a condition into a value.
func (c *compiler) boolean(e syntax.Expr) operand {
	r := c.reg(1)
	no, end := c.newLabel(), c.newLabel()
	c.branch(e, false, no)
	c.emit(instr{op: opSet, a: r, x: 1})
	c.goTo(end)
	c.here(no)
	c.emit(instr{op: opSet, a: r, x: 0})
	c.here(end)
	return inReg(r, 0, 1)
}

// conditional compiles C ? X : Y.
func (c *compiler) conditional(e *syntax.Cond) operand {
	if k, ok := c.fold(e.C); ok {
		if k != 0 {
			return c.expr(e.X)
		}
		return c.expr(e.Y)
	}
	r := c.reg(1)
	no, end := c.newLabel(), c.newLabel()
	c.branch(e.C, false, no)
	x := c.expr(e.X)
	c.into(r, x)
	c.goTo(end)
	c.here(no)
	y := c.expr(e.Y)
	c.into(r, y)
	c.here(end)
	return inReg(r, min(x.lo, y.lo), max(x.hi, y.hi))
}

func (c *compiler) unary(e *syntax.Unary) operand {
	x := c.expr(e.X)
	r := c.reg(1)
	if e.Op == syntax.BitNot {
		c.emit(instr{op: opBitNot, a: r, b: c.register(x)})
		return inReg(r, ^x.hi, ^x.lo)
	}
	c.emitTrap(instr{op: opNeg, a: r, b: c.register(x)}, murphi.Overflow, e)
	if x.lo == math.MinInt64 {
		return inReg(r, math.MinInt64, math.MaxInt64)
	}
	return inReg(r, -x.hi, -x.lo)
}

var arithmetic = map[syntax.Op]opcode{
	syntax.Add: opAdd, syntax.Sub: opSub, syntax.Mul: opMul, syntax.Div: opDiv, syntax.Mod: opMod,
	syntax.Shl: opShl, syntax.Shr: opShr,
	syntax.BitOr: opBitOr, syntax.BitAnd: opBitAnd, syntax.BitXor: opBitXor,
}

func (c *compiler) binary(e *syntax.Binary) operand {
	if e.Op == syntax.Add && e.Of().Ordinal {
		return c.mint(e)
	}
	x := c.expr(e.X)
	y := c.expr(e.Y)
	r := c.reg(1)
	lo, hi := arithmeticBounds(e.Op, x, y)
	in := instr{op: arithmetic[e.Op], a: r}
	exact := lo > math.MinInt64 && hi < math.MaxInt64
	switch {
	case exact && y.constant && (e.Op == syntax.Add || e.Op == syntax.Sub):
		in.op, in.b, in.x = opAddK, x.reg, y.k
		if e.Op == syntax.Sub {
			in.x = -y.k
		}
		c.emit(in)
		return inReg(r, lo, hi)
	case exact && e.Op == syntax.Add:
		in.op = opAddFast
	}
	in.b, in.c = c.register(x), c.register(y)
	c.emitTrap(in, murphi.Overflow, e)
	return inReg(r, lo, hi)
}

// arithmeticBounds returns bounds of a sum or difference; where they might
// overflow, and for all other operators, those of int64.
func arithmeticBounds(o syntax.Op, x, y operand) (lo, hi int64) {
	var ok1, ok2 bool
	switch o {
	case syntax.Add:
		lo, ok1 = addInt(x.lo, y.lo)
		hi, ok2 = addInt(x.hi, y.hi)
	case syntax.Sub:
		lo, ok1 = subInt(x.lo, y.hi)
		hi, ok2 = subInt(x.hi, y.lo)
	}
	if ok1 && ok2 {
		return lo, hi
	}
	return math.MinInt64, math.MaxInt64
}

// mint compiles v + 1 of an ordinal type.
func (c *compiler) mint(e *syntax.Binary) operand {
	v := c.register(c.expr(e.X))
	r := c.reg(1)
	typ := e.Of()
	c.emitTrap(instr{op: opMint, a: r, b: v, t: int32(c.ordinal[typ]), x: c.liveList()}, murphi.MintBelowLive, e)
	lo, hi := c.bounds(typ)
	return inReg(r, lo, hi+1)
}

// liveList notes the variables in scope that may hold ordinals and returns
// the number of the list.
func (c *compiler) liveList() int64 {
	if len(c.scoped) == 0 {
		return 0
	}
	c.lives = append(c.lives, append([]live(nil), c.scoped...))
	return int64(len(c.lives) - 1)
}

// fold returns the value of an expression that is known and cannot fail.
func (c *compiler) fold(e syntax.Expr) (int64, bool) {
	switch e := e.(type) {
	case *syntax.Int:
		return e.Value, true
	case *syntax.Ident:
		switch d := e.Decl.(type) {
		case *syntax.ConstDecl:
			return d.Val, true
		case *syntax.EnumMember:
			return d.Index, true
		}
		if b := c.boundTo(e.Decl); b.constant {
			return b.k, true
		}
		return c.constantLeaf(e)
	case *syntax.FieldExpr, *syntax.IndexExpr:
		return c.constantLeaf(e)
	case *syntax.Unary:
		if x, ok := c.fold(e.X); ok {
			return foldUnary(e.Op, x)
		}
	case *syntax.Binary:
		return c.foldBinary(e)
	case *syntax.Cond:
		if k, ok := c.fold(e.C); ok && k != 0 {
			return c.fold(e.X)
		} else if ok {
			return c.fold(e.Y)
		}
	}
	return 0, false
}

// constantLeaf returns the value of a leaf that always has the same.
func (c *compiler) constantLeaf(e syntax.Expr) (int64, bool) {
	n, ok := c.knownLeaf(e)
	if !ok {
		return 0, false
	}
	f := &c.layout.fields[n]
	return f.bias, f.mask == 0 && !f.undef
}

func (c *compiler) foldBinary(e *syntax.Binary) (int64, bool) {
	x, ok := c.fold(e.X)
	if !ok {
		return 0, false
	}
	switch {
	case e.Op == syntax.And && x == 0:
		return 0, true
	case e.Op == syntax.Or && x != 0, e.Op == syntax.Implies && x == 0:
		return 1, true
	}
	y, ok := c.fold(e.Y)
	if !ok || e.Op == syntax.Add && e.Of().Ordinal {
		return 0, false
	}
	if e.Op <= syntax.Gt {
		return truth(compare(e.Op, x, y)), true
	}
	v, kind := calculate(e.Op, x, y)
	return v, kind == 0
}

func foldUnary(o syntax.Op, x int64) (int64, bool) {
	switch o {
	case syntax.Not:
		return 1 - x, true
	case syntax.BitNot:
		return ^x, true
	}
	return -x, x != math.MinInt64
}
