package vm

import (
	"fmt"
	"math"

	"lockcheck/model/murphi/syntax"
)

// param is a parameter of a rule or property: the values from, from + by, ...
type param struct {
	q        *syntax.Quantifier
	from, by int64
	n        int64
	chosen   bool // ordinal under ranks: the values are positions
	offset   int  // where its type begins in a permutation, or -1
}

func (p *param) value(i int64) int64 { return p.from + i*p.by }

// table numbers the instances of a rule, start state or property: from first
// on, count of them, the last parameter varying fastest.
type table struct {
	rule         *syntax.Rule
	index        int // among those compiled
	params       []param
	first, count uint32
	conjuncts    []syntax.Expr // of the guard, once it was compiled
}

// args writes the arguments of the i-th instance.
func (t *table) args(i uint32, args []int64) {
	rest := int64(i)
	for j := len(t.params) - 1; j >= 0; j-- {
		p := &t.params[j]
		args[j] = p.value(rest % p.n)
		rest /= p.n
	}
}

// number is the number, from 0, of the instance with the given arguments.
func (t *table) number(args []int64) uint32 {
	n := int64(0)
	for j := range t.params {
		p := &t.params[j]
		n = n*p.n + (args[j]-p.from)/p.by
	}
	return uint32(n)
}

// has reports whether there is an instance with the given arguments.
func (t *table) has(args []int64) bool {
	for j, p := range t.params {
		if i := (args[j] - p.from) / p.by; i < 0 || i >= p.n || p.value(i) != args[j] {
			return false
		}
	}
	return true
}

func (t *table) chooses() bool {
	for _, p := range t.params {
		if p.chosen {
			return true
		}
	}
	return false
}

// newTables numbers the instances of rules. Under ranks an ordinal parameter
// runs through positions: two for 0 and each live value, those chosen by
// earlier parameters included.
func newTables(rules []*syntax.Rule, slots func(*syntax.Type) int, offset func(*syntax.Type) int) ([]*table, error) {
	var tables []*table
	next := uint64(0)
	for i, r := range rules {
		t := &table{rule: r, index: i, first: uint32(next)}
		count := uint64(1)
		chosen := map[*syntax.Type]int{}
		for _, q := range r.Params {
			from, _, by, _ := q.Steps()
			p := param{q: q, from: from, by: by, n: q.Count(), offset: offset(q.Type)}
			if n := slots(q.Type); n >= 0 {
				p.chosen, p.n = true, int64(2*(n+chosen[q.Type]+1))
				chosen[q.Type]++
			}
			t.params = append(t.params, p)
			if count *= uint64(p.n); count > math.MaxUint32 {
				break
			}
		}
		if next += count; next > math.MaxUint32 {
			return nil, fmt.Errorf("the model has more than %d rule instances", uint32(math.MaxUint32))
		}
		t.count = uint32(count)
		tables = append(tables, t)
	}
	return tables, nil
}
