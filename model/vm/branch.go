package vm

import "lockcheck/model/murphi/syntax"

// branch compiles a condition for its effect on control: it jumps to l if e
// has the value want, and goes on otherwise. Operands are evaluated from left
// to right, and only as far as needed.
func (c *compiler) branch(e syntax.Expr, want bool, l *label) { c.branchGuessing(e, noGuess, want, l) }

// branchGuessing is branch with a guess for e. It passes that on to each operand in which e is
// monotone, and the opposite guess to a negated one. Any other operand gets no guess.
func (c *compiler) branchGuessing(e syntax.Expr, g guess, want bool, l *label) {
	if k, ok := c.fold(e); ok {
		if (k != 0) == want {
			c.goTo(l)
		}
		return
	}
	if g != noGuess && c.branchOnStall(e, g, want, l) {
		return
	}
	switch e := e.(type) {
	case *syntax.Unary:
		if e.Op == syntax.Not {
			c.branchGuessing(e.X, -g, !want, l)
			return
		}
	case *syntax.Binary:
		if e.Op <= syntax.Gt {
			c.branchBinary(e, g, want, l)
			return
		}
	case *syntax.Cond:
		c.branchCond(e, g, want, l)
		return
	case *syntax.Quant:
		c.branchQuant(e, g, want, l)
		return
	case *syntax.Call:
		c.branchCall(e, g, want, l)
		return
	case *syntax.IsUndefined:
		c.branchUndefined(e, want, l)
		return
	}
	c.scratch(func() { c.branchValue(e, 1, want, l) })
}

func (c *compiler) branchBinary(e *syntax.Binary, g guess, want bool, l *label) {
	switch e.Op {
	case syntax.And:
		c.both(e.X, true, e.Y, true, g, want, l)
	case syntax.Or:
		c.both(e.X, false, e.Y, false, -g, !want, l)
	case syntax.Implies:
		c.both(e.X, true, e.Y, false, -g, !want, l)
	default:
		c.scratch(func() { c.branchCompare(e, want, l) })
	}
}

// both jumps to l if "x is vx, and then y is vy" has the value want.
func (c *compiler) both(x syntax.Expr, vx bool, y syntax.Expr, vy bool, g guess, want bool, l *label) {
	gx, gy := g.ifEquals(vx), g.ifEquals(vy)
	if !want {
		c.branchGuessing(x, gx, !vx, l)
		c.branchGuessing(y, gy, !vy, l)
		return
	}
	skip := c.newLabel()
	c.branchGuessing(x, gx, !vx, skip)
	c.branchGuessing(y, gy, vy, l)
	c.here(skip)
}

func (c *compiler) branchCond(e *syntax.Cond, g guess, want bool, l *label) {
	no, end := c.newLabel(), c.newLabel()
	c.branch(e.C, false, no)
	c.branchGuessing(e.X, g, want, l)
	c.goTo(end)
	c.here(no)
	c.branchGuessing(e.Y, g, want, l)
	c.here(end)
}

// branchCompare compiles a comparison.
func (c *compiler) branchCompare(e *syntax.Binary, want bool, l *label) {
	if !e.X.Of().Simple() {
		c.branchSame(e, (e.Op == syntax.Eq) == want, l)
		return
	}
	op := e.Op
	if !want {
		op = negated[op]
	}
	if k, ok := c.fold(e.Y); ok {
		c.branchConstant(e.X, op, k, l)
		return
	}
	if k, ok := c.fold(e.X); ok {
		c.branchConstant(e.Y, mirrored[op], k, l)
		return
	}
	x := c.register(c.expr(e.X))
	y := c.register(c.expr(e.Y))
	in := instr{a: x, b: y}
	if op == syntax.Gt || op == syntax.Ge {
		op, in.a, in.b = mirrored[op], y, x
	}
	in.op = map[syntax.Op]opcode{syntax.Eq: opJumpEq, syntax.Ne: opJumpNe, syntax.Lt: opJumpLt, syntax.Le: opJumpLe}[op]
	c.jump(in, l)
}

var (
	negated = map[syntax.Op]syntax.Op{
		syntax.Lt: syntax.Ge, syntax.Ge: syntax.Lt, syntax.Le: syntax.Gt, syntax.Gt: syntax.Le,
		syntax.Eq: syntax.Ne, syntax.Ne: syntax.Eq,
	}
	mirrored = map[syntax.Op]syntax.Op{
		syntax.Lt: syntax.Gt, syntax.Gt: syntax.Lt, syntax.Le: syntax.Ge, syntax.Ge: syntax.Le,
		syntax.Eq: syntax.Eq, syntax.Ne: syntax.Ne,
	}
)

// branchConstant jumps to l if "e op k".
func (c *compiler) branchConstant(e syntax.Expr, op syntax.Op, k int64, l *label) {
	switch op {
	case syntax.Eq, syntax.Ne:
		c.branchValue(e, k, op == syntax.Eq, l)
		return
	}
	x := c.expr(e)
	r := c.register(x)
	// x <= k is x < k+1 unless k is the greatest number, which only makes the
	// comparison always true; likewise x >= k.
	switch op {
	case syntax.Lt:
		c.jump(instr{op: opJumpLtK, a: r, x: k}, l)
	case syntax.Gt:
		c.jump(instr{op: opJumpGtK, a: r, x: k}, l)
	case syntax.Le:
		if k >= x.hi {
			c.goTo(l)
			return
		}
		c.jump(instr{op: opJumpLtK, a: r, x: k + 1}, l)
	case syntax.Ge:
		if k <= x.lo {
			c.goTo(l)
			return
		}
		c.jump(instr{op: opJumpGtK, a: r, x: k - 1}, l)
	}
}

// branchValue jumps to l if e has the value k (or has not, if want is false).
// A leaf at a known place that is never undefined is compared as it is packed.
func (c *compiler) branchValue(e syntax.Expr, k int64, want bool, l *label) {
	var x operand
	if n, ok := c.knownLeaf(e); ok && !c.layout.fields[n].undef {
		f := &c.layout.fields[n]
		lo, hi := c.bounds(c.layout.leaves[n].typ)
		if k < lo || k > hi || c.layout.neverHas(n, k) {
			if !want {
				c.goTo(l)
			}
			return
		}
		if f.merges(k) {
			c.branchMerged(n, k, noGuess, want, l)
			return
		}
		c.branchBits(f, f.code(k), want, l)
		return
	}
	x = c.expr(e)
	in := instr{op: opJumpNeK, a: c.register(x), x: k}
	if want {
		in.op = opJumpEqK
	}
	c.jump(in, l)
}

func (c *compiler) branchBits(f *field, code uint64, want bool, l *label) {
	in := instr{op: opJumpIsnt, w: f.word, x: int64(f.mask << f.shift), y: int64(code << f.shift)}
	if want {
		in.op = opJumpIs
	}
	c.jump(in, l)
}

// knownLeaf returns the leaf that a designator means, if all its indices are
// known and within range.
func (c *compiler) knownLeaf(e syntax.Expr) (int, bool) {
	p, ok := c.knownPlace(e)
	return p.n, ok && p.kind == inState && p.typ.Simple()
}

func (c *compiler) knownPlace(e syntax.Expr) (place, bool) {
	switch e := e.(type) {
	case *syntax.Ident:
		b := c.boundTo(e.Decl)
		return b.place, !b.constant && b.place.typ != nil && b.place.kind != byReference
	case *syntax.FieldExpr:
		p, ok := c.knownPlace(e.X)
		if !ok {
			return p, false
		}
		return c.step(p, c.layout.sizes.fieldOffset(p.typ, e.Field), p.typ.Fields[e.Field].Type), true
	case *syntax.IndexExpr:
		p, ok := c.knownPlace(e.X)
		i, known := c.fold(e.Index)
		if !ok || !known {
			return p, false
		}
		lo, hi := p.typ.Index.Bounds()
		if i < lo || i > hi {
			return p, false
		}
		return c.step(p, int(i-lo)*c.layout.sizes.of(p.typ.Elem), p.typ.Elem), true
	}
	return place{}, false
}

func (c *compiler) branchUndefined(e *syntax.IsUndefined, want bool, l *label) {
	if n, ok := c.knownLeaf(e.X); ok {
		f := &c.layout.fields[n]
		if f.undef && f.mask == 0 {
			if want {
				c.goTo(l)
			}
		} else if f.undef {
			c.branchBits(f, 0, want, l)
		} else if !want {
			c.goTo(l)
		}
		return
	}
	c.scratch(func() {
		if _, ok := c.fold(e.X); ok {
			if !want {
				c.goTo(l)
			}
			return
		}
		p := c.place(e.X)
		r := uint16(p.n)
		if p.kind != inRegister {
			r = c.reg(1)
			c.emit(instr{op: opGetAny, a: r, b: c.reference(p), t: c.slots(p)})
		}
		in := instr{op: opJumpNeK, a: r, x: Undefined}
		if want {
			in.op = opJumpEqK
		}
		c.jump(in, l)
	})
}

// branchSame compares records or arrays leaf by leaf.
func (c *compiler) branchSame(e *syntax.Binary, want bool, l *label) {
	left := c.place(e.X)
	if hasSideEffect(e.Y) {
		saved := c.temporary(left.typ)
		c.copy(saved, left)
		left = saved
	}
	x := c.reference(left)
	y := c.reference(c.place(e.Y))
	r := c.reg(1)
	c.emit(instr{op: opSame, a: r, b: x, c: y, x: int64(c.layout.sizes.of(e.X.Of()))})
	in := instr{op: opJumpEqK, a: r, x: truth(want)}
	c.jump(in, l)
}
