package murphi

import (
	"fmt"
	"math/big"
	"slices"
	"strings"

	"lockcheck/model/murphi/syntax"
)

// maxDefaultDepth bounds a chain of defaults that refer to each other.
const maxDefaultDepth = 500

// DurationInfo describes a duration that a model declares.
type DurationInfo struct {
	Flag      string
	Ann       *syntax.DurationAnn
	Dimension Dimension // TimeSpan or Percentage
}

// Durations describes the durations that a model declares, in file order. It
// works on a model as loaded.
func Durations(m *syntax.Model) []DurationInfo {
	t := newTiming(m)
	var infos []DurationInfo
	for _, d := range m.Head.Durations {
		infos = append(infos, DurationInfo{d.Flag(), d, t.dims[d.Name]})
	}
	return infos
}

// Derived reports whether the default follows other durations.
func (d DurationInfo) Derived() bool { return hasNames(d.Ann.Default) }

// Follows reports whether the default names that duration.
func (d DurationInfo) Follows(name string) (yes bool) {
	d.Ann.Default.Leaves(func(b *syntax.Bound) { yes = yes || b.Name() == name })
	return yes
}

// hasNames reports whether an expression names a duration.
func hasNames(b *syntax.Bound) (yes bool) {
	b.Leaves(func(leaf *syntax.Bound) { yes = yes || leaf.Name() != "" })
	return yes
}

// timing is a model's durations and what rests on them.
type timing struct {
	model *syntax.Model
	decls map[string]*syntax.DurationAnn
	order []*syntax.DurationAnn // each after those that its default names
	dims  map[string]Dimension
	diags syntax.Diagnostics // what is wrong whatever the values
}

// newTiming orders the durations of a model and finds what they measure.
func newTiming(m *syntax.Model) *timing {
	t := &timing{model: m, decls: map[string]*syntax.DurationAnn{}, dims: map[string]Dimension{}}
	for _, d := range m.Head.Durations {
		if t.decls[d.Name] == nil {
			t.decls[d.Name] = d
		}
	}
	for _, d := range m.Head.Durations {
		t.visit(d, nil)
	}
	return t
}

func (t *timing) report(e *boundError) { t.diags = append(t.diags, e.diagnostic()) }

// visit puts d into the order, behind what its default rests on; chain holds
// those that rest on d.
func (t *timing) visit(d *syntax.DurationAnn, chain []string) {
	if _, done := t.dims[d.Name]; done {
		return
	}
	if i := slices.Index(chain, d.Name); i >= 0 {
		circle := append(slices.Clone(chain[i:]), d.Name)
		t.report(&boundError{at: d.Span, message: "the default of " + d.Name + " depends on itself: " + strings.Join(circle, " → ")})
		t.dims[d.Name] = TimeSpan
		return
	}
	if len(chain) > maxDefaultDepth {
		t.report(&boundError{at: d.Span, message: fmt.Sprintf("defaults depend on each other more than %d deep", maxDefaultDepth)})
		t.dims[d.Name] = TimeSpan
		return
	}
	if d.Optional() {
		t.order, t.dims[d.Name] = append(t.order, d), TimeSpan
		return
	}
	t.rejectOptional(d.Default)
	d.Default.Leaves(func(b *syntax.Bound) {
		if on := t.decls[b.Name()]; on != nil {
			t.visit(on, append(slices.Clip(chain), d.Name))
		}
	})
	t.order = append(t.order, d)
	dim, err := boundDimension(d.Default, t.dimensionOf)
	switch {
	case err != nil:
		t.report(err)
		dim = TimeSpan
	case dim != TimeSpan && dim != Percentage:
		t.report(&boundError{d.Default.Span, fmt.Sprintf("the default of %s, %s, has no unit", d.Name, d.Default), "write a time such as 30s, or a rate such as 1%"})
		dim = TimeSpan
	}
	t.dims[d.Name] = dim
}

// dimensionOf is the dimension of a name.
func (t *timing) dimensionOf(b *syntax.Bound) (Dimension, *boundError) {
	name := b.Name()
	if d, ok := t.dims[name]; ok {
		return d, nil
	}
	var names []string
	for _, d := range t.model.Head.Durations {
		names = append(names, d.Name)
	}
	hint := "declare it: --! duration " + name + " 1s \"help\""
	if s := syntax.Suggest(name, names); s != "" {
		hint = "did you mean " + s + "?"
	}
	if slices.ContainsFunc(t.model.Items, func(it syntax.Item) bool { d, ok := it.(*syntax.ConstDecl); return ok && d.Name == name }) {
		hint = name + " is a constant; a bound has only numbers, and names from `--! duration " + name + " 1s \"help\"`"
	}
	return TimeSpan, &boundError{b.Span, "no duration is named " + name, hint}
}

// checkDurations finds what is wrong with durations, delays and requirements
// as written, with every duration at its default.
func checkDurations(m *syntax.Model) syntax.Diagnostics {
	t := newTiming(m)
	for _, r := range m.Head.Requires {
		t.comparable(r)
	}
	for _, a := range m.Head.Takeovers {
		if a.Within != nil {
			t.isTime(a.Within, "the latest takeover")
			t.rejectOptional(a.Within)
		}
	}
	syntax.InspectRules(m.Items, nil, func(r *syntax.Rule, _ []*syntax.Quantifier) {
		if d := r.Ann.Delay; d != nil {
			t.isTime(d.Earliest, "the earliest delay")
			if d.Latest != nil {
				t.isTime(d.Latest, "the latest delay")
			}
		}
	})
	if len(t.diags) > 0 {
		return t.diags
	}
	if _, err := t.settle(nil); err != nil {
		t.report(&err.boundError)
	}
	return t.diags
}

func (t *timing) isTime(b *syntax.Bound, what string) {
	d, err := boundDimension(b, t.dimensionOf)
	switch {
	case err != nil:
		t.report(err)
	case d == Percentage:
		t.report(&boundError{at: b.Span, message: fmt.Sprintf("%s is a duration; %s is a percentage", what, b)})
	case d == PlainNumber:
		t.report(&boundError{b.Span, fmt.Sprintf("%s is a duration; %s is a number", what, b), "give it a unit, as in 30s"})
	}
}

func (t *timing) comparable(r *syntax.RequiresAnn) {
	x, err := boundDimension(r.X, t.dimensionOf)
	if err != nil {
		t.report(err)
		return
	}
	y, err := boundDimension(r.Y, t.dimensionOf)
	if err != nil {
		t.report(err)
		return
	}
	if _, ok := combined(syntax.Sub, x, y); !ok {
		t.report(&boundError{at: r.Span, message: fmt.Sprintf("%s, %s, cannot be compared with %s, %s", r.X, x, r.Y, y)})
	}
}

// settled are the values of a model's durations, and what follows from them.
type settled struct {
	values map[string]*big.Rat
	delays map[*syntax.DelayAnn]Delay
}

// Delay says when an instance of a rule may fire and when it must: its clock
// is at least Earliest, and time does not pass beyond Latest. Both are exact,
// in nanoseconds.
type Delay struct {
	Earliest *big.Rat
	Latest   *big.Rat // nil: never forced
}

// A DurationError says that the values of some durations do not fit together.
type DurationError struct {
	boundError
	Flags []string // of those durations, in the order in which the model's text names them
	Unmet *Unmet   // nil unless a `requires` is false
}

func (e *DurationError) Error() string { return e.message }

// Unmet is a `requires` that is false.
type Unmet struct {
	*syntax.RequiresAnn
	Left, Right string // the values of its sides; empty for a constant
}

// Rule returns the requirement and its reason, without the values.
func (u *Unmet) Rule() string { return fmt.Sprintf("%s: %s %s %s", u.Why, u.X, u.Op, u.Y) }

// about attributes an error to the durations in some expressions, which may be nil.
func (t *timing) about(err *boundError, bounds ...*syntax.Bound) *DurationError {
	e := &DurationError{boundError: *err}
	for _, b := range slices.DeleteFunc(bounds, func(b *syntax.Bound) bool { return b == nil }) {
		b.Leaves(func(leaf *syntax.Bound) {
			if d := t.decls[leaf.Name()]; d != nil && !slices.Contains(e.Flags, d.Flag()) {
				e.Flags = append(e.Flags, d.Flag())
			}
		})
	}
	return e
}

// settle gives every duration its value, those given instead of defaults, and
// checks what must hold of them. The model has no other faults.
func (t *timing) settle(given map[string]*big.Rat) (*settled, *DurationError) {
	s := &settled{map[string]*big.Rat{}, map[*syntax.DelayAnn]Delay{}}
	var unset unsetDurations
	for _, d := range t.order {
		if v := given[d.Name]; v != nil {
			s.values[d.Name] = v
			continue
		}
		if d.Optional() {
			unset = append(unset, d.Name)
			continue
		}
		v, err := evalBound(d.Default, s.values)
		if err != nil {
			return nil, t.about(err, d.Default)
		}
		if problem := outside(v, t.dims[d.Name]); problem != "" {
			err = &boundError{at: d.Span, message: fmt.Sprintf("%s is %s, which %s", d.Name, quantityText(v, t.dims[d.Name]), problem)}
			return nil, t.about(err, syntax.ParseBound(d.Name), d.Default)
		}
		s.values[d.Name] = v
	}
	for _, r := range t.model.Head.Requires {
		if unset.in(r.X, r.Y) {
			continue
		}
		if err := t.required(r, s.values); err != nil && !r.Soft {
			return nil, err
		}
	}
	var failure *DurationError
	syntax.InspectRules(t.model.Items, nil, func(r *syntax.Rule, _ []*syntax.Quantifier) {
		if d := r.Ann.Delay; d != nil && failure == nil && !unset.in(d.Earliest, d.Latest) {
			var err *boundError
			if s.delays[d], err = resolveDelay(d, r, s.values); err != nil {
				failure = t.about(err, d.Earliest, d.Latest)
			}
		}
	})
	return s, failure
}

// outside says what is wrong with the value of a duration, if anything.
func outside(v *big.Rat, d Dimension) string {
	switch {
	case v.Sign() < 0:
		return "is negative"
	case d == Percentage && v.Cmp(one) >= 0:
		return "is not below 100%"
	case d == TimeSpan && v.Cmp(maxTime) > 0:
		return "is longer than " + durationText(maxTime)
	}
	return ""
}

func (t *timing) required(r *syntax.RequiresAnn, values map[string]*big.Rat) *DurationError {
	x, err := evalBound(r.X, values)
	if err != nil {
		return t.about(err, r.X)
	}
	y, err := evalBound(r.Y, values)
	if err != nil {
		return t.about(err, r.Y)
	}
	c := x.Cmp(y)
	if map[syntax.Op]bool{syntax.Lt: c < 0, syntax.Le: c <= 0, syntax.Gt: c > 0, syntax.Ge: c >= 0}[r.Op] {
		return nil
	}
	dx, _ := boundDimension(r.X, t.dimensionOf)
	dy, _ := boundDimension(r.Y, t.dimensionOf)
	if dim, _ := combined(syntax.Sub, dx, dy); dim != nothing {
		dx, dy = dim, dim
	}
	u := &Unmet{RequiresAnn: r}
	var with []string // constants are read as they stand
	if hasNames(r.X) {
		u.Left = quantityText(x, dx)
		with = append(with, u.Left)
	}
	if hasNames(r.Y) {
		u.Right = quantityText(y, dy)
		with = append(with, u.Right)
	}
	e := t.about(&boundError{at: r.Span, message: u.Rule() + " is false with " + strings.Join(with, " and ")}, r.X, r.Y)
	e.Unmet = u
	return e
}

func resolveDelay(d *syntax.DelayAnn, r *syntax.Rule, values map[string]*big.Rat) (Delay, *boundError) {
	a, err := evalBound(d.Earliest, values)
	if err != nil {
		return Delay{}, err
	}
	fail := func(at syntax.Span, format string, args ...any) (Delay, *boundError) {
		of := "a rule without a name"
		if r.Name != "" {
			of = fmt.Sprintf("rule %q", r.Name)
		}
		return Delay{}, &boundError{at: at, message: of + ": " + fmt.Sprintf(format, args...)}
	}
	if a.Sign() < 0 { // what may happen before the clock starts may happen at once
		a = new(big.Rat)
	}
	if problem := outside(a, TimeSpan); problem != "" {
		return fail(d.Earliest.Span, "the earliest delay, %s, %s: %s", d.Earliest, problem, durationText(a))
	}
	if d.Latest == nil {
		return Delay{Earliest: a}, nil
	}
	b, err := evalBound(d.Latest, values)
	if err != nil {
		return Delay{}, err
	}
	if problem := outside(b, TimeSpan); problem != "" {
		return fail(d.Latest.Span, "the latest delay, %s, %s: %s", d.Latest, problem, durationText(b))
	}
	if a.Cmp(b) > 0 {
		return fail(d.Span, "the earliest delay, %s, is later than the latest, %s: %s and %s", d.Earliest, d.Latest, durationText(a), durationText(b))
	}
	return Delay{Earliest: a, Latest: b}, nil
}
