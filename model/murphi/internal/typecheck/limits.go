package typecheck

import (
	"fmt"
	"math/bits"
	"sort"
	"strings"

	"lockcheck/model/murphi/syntax"
)

const (
	// MaxStateBits bounds a state; lock models need 20 to 300.
	MaxStateBits = 4096
	// maxCells bounds the single values in one type: a local array costs
	// memory too.
	maxCells = 1 << 16
	// maxInstances bounds the instances of one rule, start state or property.
	maxInstances = 1 << 20
)

// limits rejects what could not be checked in reasonable memory.
func (c *checker) limits() {
	seen := map[*syntax.Type]bool{}
	for _, it := range c.model.Items {
		c.cellLimit(it, seen)
	}
	for _, rules := range [][]*syntax.Rule{c.model.Starts, c.model.Rules, c.model.Properties} {
		for _, r := range rules {
			c.instanceLimit(r)
			for _, d := range r.Locals {
				c.cellLimit(d, seen)
			}
		}
	}
	for _, f := range c.model.Funcs {
		for _, p := range f.Params {
			c.cells(p, p.Type, seen)
		}
		for _, d := range f.Locals {
			c.cellLimit(d, seen)
		}
	}
	if !c.Failed() {
		c.stateLimit()
	}
}

func (c *checker) cellLimit(it syntax.Item, seen map[*syntax.Type]bool) {
	switch it := it.(type) {
	case *syntax.TypeDecl:
		c.cells(it, it.Type, seen)
	case *syntax.VarDecl:
		c.cells(it, it.Type, seen)
	}
}

func (c *checker) cells(at syntax.Node, t *syntax.Type, seen map[*syntax.Type]bool) {
	if seen[t] {
		return
	}
	seen[t] = true
	if n := cellCount(t); n > maxCells {
		c.Errorf(at, "limit", "make its index types smaller", "%s holds more than %d values", t, maxCells)
	}
}

// cellCount counts the single values of t, up to a little over maxCells. An
// array counts at least its elements, even if these are empty records.
func cellCount(t *syntax.Type) int64 {
	switch t.Kind {
	case syntax.Record:
		n := int64(1)
		for _, f := range t.Fields {
			if n += cellCount(f.Type); n > maxCells {
				return maxCells + 1
			}
		}
		return n
	case syntax.Array:
		n, each := t.Index.Count(), cellCount(t.Elem)
		if n > maxCells || n*each > maxCells {
			return maxCells + 1
		}
		return n * each
	}
	return 1
}

// stateBits counts the bits of a value of t, "undefined" included.
func stateBits(t *syntax.Type) int64 {
	switch t.Kind {
	case syntax.Record:
		n := int64(0)
		for _, f := range t.Fields {
			n += stateBits(f.Type)
		}
		return n
	case syntax.Array:
		return t.Index.Count() * stateBits(t.Elem)
	}
	return int64(bits.Len64(uint64(t.Count())))
}

func (c *checker) stateLimit() {
	type part struct {
		v    *syntax.VarDecl
		bits int64
	}
	var parts []part
	total := int64(0)
	for _, v := range c.model.Vars {
		p := part{v, stateBits(v.Type)}
		parts = append(parts, p)
		total += p.bits
	}
	if total <= MaxStateBits {
		return
	}
	sort.SliceStable(parts, func(i, j int) bool { return parts[i].bits > parts[j].bits })
	var most []string
	for _, p := range parts[:min(3, len(parts))] {
		most = append(most, fmt.Sprintf("%s takes %d", p.v.Name, p.bits))
	}
	c.Errorf(parts[0].v, "limit", strings.Join(most, ", "), "a state of this model takes %d bits; at most %d are supported", total, MaxStateBits)
}

func (c *checker) instanceLimit(r *syntax.Rule) {
	n := int64(1)
	for _, q := range r.Params {
		if k := q.Count(); k > maxInstances {
			n = maxInstances + 1
		} else {
			n *= k
		}
		if n > maxInstances {
			c.Errorf(r, "limit", "make the types of the ruleset's parameters smaller", "%s has more than %d instances", r.Title, maxInstances)
			return
		}
	}
}
