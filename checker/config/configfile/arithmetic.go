package configfile

import (
	"math/big"
	"slices"
)

// A lease is often written as a period less a margin, as in (10 * 60 - 5) * 1000. This file computes
// such numbers. It is only for lock calls, because the pins of other settings depend on whether
// their values are known.

// A calculation is the evaluation of one expression.
type calculation struct {
	*source
	uses  []*Key
	steps int
}

// maxExact is the largest number that every language with a lock call holds exactly.
var maxExact = big.NewRat(1<<53, 1)

// calculate makes a computed setting a literal if its expression has only +, - and * between
// constant numbers without a unit.
func (c *source) calculate(s *Setting, value span) {
	calc := calculation{source: c}
	number, ok := calc.sum(value)
	if !ok || number.Sign() <= 0 {
		return
	}
	digits, _ := number.FloatPrec()
	first, last := c.at(value.start), c.at(value.end-1)
	s.Kind = Literal
	s.Value = number.FloatString(digits)
	s.Variable = ""
	s.Expression = &Expression{Text: c.text[first.start:last.end], Line: first.line, Offset: first.start, Count: number, Uses: calc.uses}
}

func (c *calculation) sum(s span) (*big.Rat, bool) {
	if s.end-s.start >= maxExpression-1 { // it may have been cut off
		return nil, false
	}
	total := new(big.Rat)
	for _, group := range c.split(s, "+") {
		for i, term := range c.split(group, "-") {
			number, ok := c.term(term)
			if !ok {
				return nil, false
			}
			if i == 0 {
				total.Add(total, number)
			} else {
				total.Sub(total, number)
			}
		}
	}
	return total, true
}

func (c *calculation) term(s span) (*big.Rat, bool) {
	product := big.NewRat(1, 1)
	for _, factor := range c.split(s, "*") {
		number, ok := c.factor(factor)
		if !ok || product.Mul(product, number).Cmp(maxExact) > 0 {
			return nil, false
		}
	}
	return product, true
}

func (c *calculation) factor(s span) (*big.Rat, bool) {
	c.steps++
	if c.steps > maxExpression || s.start >= s.end { // constants may refer to each other
		return nil, false
	}
	if c.at(s.start).is("(") && c.closers[s.start] == s.end-1 {
		return c.sum(span{s.start + 1, s.end - 1})
	}
	if v, ok := c.literal(s.start); ok && s.end-s.start == 1 {
		return v.number, v.number != nil && v.unit == ""
	}
	d := c.lookUp(s)
	if d == nil || !d.constant || d.flag {
		return nil, false
	}
	if !slices.Contains(c.uses, d.key) {
		c.uses = append(c.uses, d.key)
	}
	return c.sum(d.value)
}
