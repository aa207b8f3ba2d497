package views

import (
	"cmp"
	"math"

	"lockcheck/model/murphi/syntax"
)

// count bounds a number of witnesses: clients that must stay in a state, besides
// those that variables name, for code to have the same outcome without the rest.
type count struct {
	n   int
	why *Unsupported // set if n is unbounded
}

const unbounded = math.MaxInt32 / 2

var (
	never = count{n: -1} // the outcome is impossible
	zero  = count{}
	one   = count{n: 1}
)

func (a count) plus(b count) count {
	if a == never || b == never {
		return never
	}
	return count{min(a.n+b.n, unbounded), cmp.Or(a.why, b.why)}
}

func (a count) or(b count) count {
	if b.n > a.n {
		return b
	}
	return a
}

// repeated bounds the witnesses of up to n iterations of the construct at.
func (a count) repeated(n int64, at syntax.Node) count {
	switch {
	case a.n <= 0:
		return zero
	case a.n == unbounded:
		return a
	case n > maxWidth:
		return count{unbounded, &Unsupported{at, "a loop or quantifier that may depend on a different client in each iteration"}}
	}
	return count{n: int(min(n*int64(a.n), unbounded))}
}

// demand has a count for each outcome of an expression or statement.
type demand struct {
	// yes and no are for yielding or returning true and false. Any other value
	// counts as both.
	yes, no count
	next    count // control reaches the next statement
	fail    count // a run-time error or a failed assertion
	// shared is an effect that is not confined to the scope's own data, or nil.
	shared syntax.Node
}

var (
	impossible = demand{yes: never, no: never, next: never, fail: never}
	skip       = demand{yes: never, no: never, fail: never}
	failure    = demand{yes: never, no: never, next: never}
	anyValue   = demand{next: never} // or a failure
)

func unsupported(at syntax.Node, what string) demand {
	c := count{unbounded, &Unsupported{at, what}}
	return demand{yes: c, no: c, next: c, fail: c}
}

// or is the demand of either d or e.
func (d demand) or(e demand) demand {
	return demand{d.yes.or(e.yes), d.no.or(e.no), d.next.or(e.next), d.fail.or(e.fail), cmp.Or(d.shared, e.shared)}
}

// after is the demand of d if it takes c witnesses to get there.
func (d demand) after(c count) demand {
	if c == never {
		return impossible
	}
	return demand{c.plus(d.yes), c.plus(d.no), c.plus(d.next), c.plus(d.fail), d.shared}
}

// then is the demand of statement d followed by e.
func (d demand) then(e demand) demand {
	e = e.after(d.next)
	d.next = never
	return d.or(e)
}

// branch is the demand of condition d followed by one of two continuations.
func (d demand) branch(yes, no demand) demand {
	rest := yes.after(d.yes).or(no.after(d.no))
	d.yes, d.no = never, never
	return d.or(rest)
}

// done turns an expression, or a body that may return, into a statement.
func (d demand) done() demand { return d.branch(skip, skip) }

func (d demand) not() demand {
	d.yes, d.no = d.no, d.yes
	return d
}

func constant(value bool) demand {
	d := demand{no: never, next: never, fail: never}
	if value {
		return d
	}
	return d.not()
}
