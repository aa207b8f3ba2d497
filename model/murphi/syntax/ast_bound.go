package syntax

import "strings"

// Bound is an expression over durations: a bound of a delay, the default of a
// duration, or one side of a requirement. A leaf has no operands; its Text is
// a literal as written ("1h30m", "1%", "2") or the name of a duration. Op of
// any other is Add, Sub, Mul, Div or, with X alone, Neg. Parentheses leave no
// node. A call has no Op: its Text is min, max or floor, and X and Y are the
// arguments.
type Bound struct {
	Span
	Op   Op
	Text string
	X, Y *Bound
}

// Name returns the name of the duration that a leaf stands for, or "".
func (b *Bound) Name() string {
	if b.X == nil && !isDigit(b.Text[0]) && b.Text != Never {
		return b.Text
	}
	return ""
}

// IsCall reports whether b calls the function named by Text.
func (b *Bound) IsCall() bool { return b.X != nil && b.Text != "" }

// String returns the expression with only the parentheses it needs.
func (b *Bound) String() string {
	var w strings.Builder
	b.write(&w)
	return w.String()
}

// height returns the precedence of b's operator.
func (b *Bound) height() int {
	switch {
	case b.X == nil || b.IsCall() || b.Op == Neg:
		return 2
	case b.Op == Mul || b.Op == Div:
		return 1
	}
	return 0
}

func (b *Bound) write(w *strings.Builder) {
	side := func(x *Bound, least int) {
		if x.height() >= least {
			x.write(w)
			return
		}
		w.WriteByte('(')
		x.write(w)
		w.WriteByte(')')
	}
	switch {
	case b.X == nil:
		w.WriteString(b.Text)
	case b.IsCall():
		w.WriteString(b.Text + "(" + b.X.String() + ", " + b.Y.String() + ")")
	case b.Op == Neg:
		w.WriteByte('-')
		side(b.X, 2)
	case b.Op == Mul || b.Op == Div:
		side(b.X, 1)
		w.WriteString(b.Op.String())
		side(b.Y, 2)
	default:
		side(b.X, 0)
		w.WriteString(" " + b.Op.String() + " ")
		side(b.Y, 1)
	}
}

// Leaves visits the leaves from left to right.
func (b *Bound) Leaves(visit func(*Bound)) {
	if b.X == nil {
		visit(b)
		return
	}
	b.X.Leaves(visit)
	if b.Y != nil {
		b.Y.Leaves(visit)
	}
}

// Substitute returns b with some durations replaced, by name. It does not modify b, which
// may be nil.
func (b *Bound) Substitute(by map[string]*Bound) *Bound {
	switch {
	case b == nil:
		return nil
	case b.X != nil:
		return &Bound{Span: b.Span, Op: b.Op, Text: b.Text, X: b.X.Substitute(by), Y: b.Y.Substitute(by)}
	case by[b.Name()] != nil:
		return by[b.Name()]
	}
	return b
}
