package suite

import (
	"cmp"
	"slices"

	"go.yaml.in/yaml/v3"

	"lockcheck/checker/report"
)

func place(file string, n *yaml.Node) report.Place {
	return report.Place{File: file, Line: n.Line, Column: n.Column}
}

// check reads an entry of the list of checks and appends what it stands for.
func (l *loader) check(r *reader, n *yaml.Node, defaults *entry) {
	before := len(l.errs)
	e := &entry{r: r}
	if !r.object(n, "a check", e.checkFields()) {
		return
	}
	if !e.named {
		r.fail(n, "the check has no name")
	}
	e.twice()
	c := e.over(defaults)
	c.At = r.at(n)
	inMatrix := slices.ContainsFunc(e.matrix, func(a axis) bool { return a.key == "protocol" })
	if len(l.errs) == before && c.Protocol.Text == "" && !inMatrix {
		r.beyond(n, "check %s names no protocol, and the defaults name none", quoted(e.name.Text))
	}
	if len(l.errs) > before {
		return
	}
	l.expand(r, n, e, c)
}

// twice refuses a matrix for what the check itself chooses.
func (e *entry) twice() {
	for _, a := range e.matrix {
		own := map[string]Value{"protocol": e.protocol, "variant": e.variant, "faults": e.faults, "timing": e.timing}[a.key]
		name := a.key
		if a.flag != "" {
			name = a.flag
			all := e.params
			if a.key == "durations" {
				all = e.durations
			}
			if i := slices.IndexFunc(all, func(s Setting) bool { return s.Name == a.flag }); i >= 0 {
				own = all[i].Value
			}
		}
		if own.Text != "" {
			e.r.beyond(a.keyAt, "matrix: %s is already set in line %d", quoted(name), own.At.Line)
		}
	}
}

// over returns the check that an entry is with the defaults of its file.
func (e *entry) over(d *entry) Check {
	or := func(v, w Value) Value {
		if v.Text != "" {
			return v
		}
		return w
	}
	is := func(flags ...*bool) bool {
		b := cmp.Or(flags...)
		return b != nil && *b
	}
	c := Check{
		Name: e.name.Text, Protocol: or(e.protocol, d.protocol), Variant: or(e.variant, d.variant),
		Params: d.params, Durations: d.durations, Faults: or(e.faults, d.faults), Timing: or(e.timing, d.timing),
		Symmetry: or(e.symmetry, d.symmetry), Ranks: or(e.ranks, d.ranks), Deadlock: or(e.deadlock, d.deadlock),
		Properties: e.properties, Strict: is(e.strict, d.strict), Prove: is(e.prove, d.prove), Fair: is(e.fair, d.fair),
		Outage: or(e.outage, d.outage), MaxFailover: or(e.maxFailover, d.maxFailover),
		Config: or(e.config, d.config), Pause: or(e.pause, d.pause), Delay: or(e.delay, d.delay), Fencing: is(e.fencing, d.fencing),
		Limits: Limits{States: cmp.Or(e.states, d.states), Depth: cmp.Or(e.depth, d.depth), Timeout: cmp.Or(e.timeout, d.timeout), First: is(e.first, d.first)},
		Expect: e.expect, ExpectProperties: e.expectProperties,
	}
	for _, s := range e.params {
		c.Params = with(c.Params, s)
	}
	for _, s := range e.durations {
		c.Durations = with(c.Durations, s)
	}
	if c.FailOn = e.failOn; c.FailOn == nil {
		c.FailOn = d.failOn
	}
	if c.Properties == nil {
		c.Properties = d.properties
	}
	if c.Expect.Text == "" && c.ExpectProperties == nil {
		c.Expect, c.ExpectProperties = d.expect, d.expectProperties
	}
	return c
}

// expand appends a check for every choice of one value from each list; the
// last list varies fastest.
func (l *loader) expand(r *reader, n *yaml.Node, e *entry, c Check) {
	total := 1
	for _, a := range e.matrix {
		if total *= len(a.values); total > MaxChecks {
			break
		}
	}
	if len(l.checks)+total > MaxChecks {
		if !l.crowded {
			r.beyond(n, "check %s: the suite would exceed the limit of %d checks", quoted(c.Name), MaxChecks)
		}
		l.crowded = true
		return
	}
	chosen := make([]int, len(e.matrix))
	for range total {
		one := c
		for i := range e.matrix {
			a := &e.matrix[i]
			v := a.values[chosen[i]]
			one.set(a, v)
			one.Name += " " + cmp.Or(a.flag, a.key) + "=" + v.Text
		}
		if at, taken := l.names[one.Name]; taken {
			r.beyond(n, "the check %s is already defined at %s", quoted(one.Name), at.String())
			return
		}
		l.names[one.Name] = one.At
		l.checks = append(l.checks, one)
		for i := len(chosen) - 1; i >= 0; i-- {
			if chosen[i]++; chosen[i] < len(e.matrix[i].values) {
				break
			}
			chosen[i] = 0
		}
	}
}
