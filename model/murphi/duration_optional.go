package murphi

import (
	"slices"

	"lockcheck/model/murphi/syntax"
)

// unsetDurations are the names of the optional durations that a check does not set.
type unsetDurations []string

// in reports whether one of them occurs in some bounds, which may be nil.
func (u unsetDurations) in(bounds ...*syntax.Bound) bool {
	return len(u) > 0 && slices.ContainsFunc(bounds, func(b *syntax.Bound) bool {
		return b != nil && (slices.Contains(u, b.Name()) || u.in(b.X, b.Y))
	})
}

// prune removes the rules below item whose delays use an unset duration, and reports whether
// item itself must be removed.
func (u unsetDurations) prune(item syntax.Item) bool {
	switch item := item.(type) {
	case *syntax.Rule:
		return item.Ann.Delay != nil && u.in(item.Ann.Delay.Earliest, item.Ann.Delay.Latest)
	case *syntax.Ruleset:
		item.Items = slices.DeleteFunc(item.Items, u.prune)
	case *syntax.AliasRule:
		item.Items = slices.DeleteFunc(item.Items, u.prune)
	}
	return false
}

// rejectOptional reports the optional durations in a bound that must always have a value.
func (t *timing) rejectOptional(b *syntax.Bound) {
	b.Leaves(func(leaf *syntax.Bound) {
		if d := t.decls[leaf.Name()]; d != nil && d.Optional() {
			t.report(&boundError{at: leaf.Span, message: d.Name + " may be never, so only a delay or a requirement can use it"})
		}
	})
}

// removeUnset removes the unset durations from the model, with their rules and requirements.
func (c *configurer) removeUnset(params map[string]string) {
	m := c.model
	var unset unsetDurations
	m.Head.Durations = slices.DeleteFunc(m.Head.Durations, func(d *syntax.DurationAnn) bool {
		if value, given := params[d.Flag()]; !d.Optional() || given && value != syntax.Never {
			return false
		}
		unset, m.Head.Unset = append(unset, d.Name), append(m.Head.Unset, d)
		return true
	})
	m.Head.Requires = slices.DeleteFunc(m.Head.Requires, func(r *syntax.RequiresAnn) bool { return unset.in(r.X, r.Y) })
	for i, item := range slices.Backward(m.Items) {
		if !unset.prune(item) {
			continue
		}
		m.Items = slices.Delete(m.Items, i, i+1)
		for _, in := range m.Head.Includes {
			if in.From > i {
				in.From--
			}
			if in.To > i {
				in.To--
			}
		}
	}
}
