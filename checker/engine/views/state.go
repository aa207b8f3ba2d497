package views

import (
	"bytes"
	"math/bits"
	"slices"

	"lockcheck/model/murphi/syntax"
)

// A state has one byte for each simple value: first the globals, then a row for
// each client. A byte is 0 for undefined, or else counts from 1 in its type.
//
// A state is sorted if the clients that globals name come first, in order of
// mention, and the other rows ascend. It is canonical if its tokens are also
// numbered without gaps. Rows do not refer to each other, so this form is unique.
type state = []byte

// The codes of tokens, which are the ordinal values other than 0.
const firstToken, lastToken = 2, 63

var errTokens = &Unsupported{What: "more than 62 different tokens in a few clients"}

// tokenSet has a bit for each code of one ordinal type.
type tokenSet = uint64

// shape describes the states of a model for any number of clients.
type shape struct {
	globals, row int      // sizes
	pointers     []int    // the globals that name a client
	ordinals     []places // by ordinal type
}

// places are offsets in the globals and in a row.
type places struct{ globals, row []int }

// leaf is a simple variable of a model with a given number of clients.
type leaf struct {
	offset int   // in a state
	bias   int64 // value minus code
	limit  int64 // the highest code that a state can hold
	in     *syntax.VarDecl
}

// layOut returns the shape of m, and its leaves in order of declaration.
func layOut(m *syntax.Model, client *syntax.Type) (*shape, []leaf) {
	const global = -1
	sh := &shape{ordinals: make([]places, len(m.Ordinals))}
	var leaves []leaf
	var owners []int
	sizes := map[int]int{}
	var add func(v *syntax.VarDecl, t *syntax.Type, owner int)
	add = func(v *syntax.VarDecl, t *syntax.Type, owner int) {
		switch t.Kind {
		case syntax.Record:
			for _, f := range t.Fields {
				add(v, f.Type, owner)
			}
		case syntax.Array:
			for i := range int(t.Index.Count()) {
				if t.Index == client {
					owner = i
				}
				add(v, t.Elem, owner)
			}
		default:
			lo, _ := t.Bounds()
			l := leaf{offset: sizes[owner], bias: lo - 1, limit: 255, in: v}
			if t == client {
				sh.pointers = append(sh.pointers, l.offset)
			}
			if t.Ordinal {
				l.limit = lastToken
				switch p := &sh.ordinals[slices.Index(m.Ordinals, t)]; owner {
				case global:
					p.globals = append(p.globals, l.offset)
				case 0:
					p.row = append(p.row, l.offset)
				}
			}
			sizes[owner]++
			leaves, owners = append(leaves, l), append(owners, owner)
		}
	}
	for _, v := range m.Vars {
		add(v, v.Type, global)
	}
	sh.globals, sh.row = sizes[global], max(sizes[0], 1) // clients without data still count
	for i, owner := range owners {
		if owner != global {
			leaves[i].offset += sh.size(owner)
		}
	}
	return sh, leaves
}

func (sh *shape) size(clients int) int { return sh.globals + clients*sh.row }

func (sh *shape) clients(s state) int { return (len(s) - sh.globals) / sh.row }

func (sh *shape) rowOf(s state, c int) []byte { return s[sh.size(c):sh.size(c+1)] }

// named returns the number of clients that the globals of a sorted state name.
func (sh *shape) named(s state) int {
	n := 0
	for _, at := range sh.pointers {
		n = max(n, int(s[at]))
	}
	return n
}

// width returns the number of the other clients.
func (sh *shape) width(s state) int { return sh.clients(s) - sh.named(s) }

// sorted copies s to dst with its clients in order.
func (sh *shape) sorted(dst, s state) state {
	dst = append(dst[:0], s[:sh.globals]...)
	order := make([]int, 0, 16)
	for _, at := range sh.pointers {
		if c := int(s[at]) - 1; c >= 0 {
			if !slices.Contains(order, c) {
				order = append(order, c)
			}
			dst[at] = byte(slices.Index(order, c) + 1)
		}
	}
	named := len(order)
	for c := range sh.clients(s) {
		if !slices.Contains(order[:named], c) {
			order = append(order, c)
		}
	}
	slices.SortFunc(order[named:], func(c, d int) int { return bytes.Compare(sh.rowOf(s, c), sh.rowOf(s, d)) })
	for _, c := range order {
		dst = append(dst, sh.rowOf(s, c)...)
	}
	return dst
}

// without copies s to dst, except for an unnamed client that follows all named ones.
func (sh *shape) without(dst, s state, c int) state {
	return append(append(dst[:0], s[:sh.size(c)]...), s[sh.size(c+1):]...)
}

// tokens returns the tokens of ordinal type t in s.
func (sh *shape) tokens(s state, t int) (set tokenSet) {
	p := &sh.ordinals[t]
	for _, at := range p.globals {
		set |= 1 << (s[at] & lastToken)
	}
	for row := sh.globals; row < len(s); row += sh.row {
		for _, at := range p.row {
			set |= 1 << (s[row+at] & lastToken)
		}
	}
	return set >> firstToken << firstToken
}

// renumbering maps the codes of an ordinal type to new ones.
type renumbering [lastToken + 1]byte

func (r *renumbering) apply(values []byte, offsets []int) {
	for _, at := range offsets {
		if v := values[at]; v >= firstToken {
			values[at] = r[v]
		}
	}
}

func (sh *shape) renumber(s state, t int, r *renumbering) {
	r.apply(s, sh.ordinals[t].globals)
	for row := sh.globals; row < len(s); row += sh.row {
		r.apply(s[row:], sh.ordinals[t].row)
	}
}

// rank closes the gaps between the tokens of states that share a numbering.
// A sorted state stays sorted.
func (sh *shape) rank(states ...state) {
	for t := range sh.ordinals {
		var set tokenSet
		for _, s := range states {
			set |= sh.tokens(s, t)
		}
		if set&(set+1<<firstToken) == 0 {
			continue
		}
		var r renumbering
		for code := byte(firstToken); set != 0; code, set = code+1, set&(set-1) {
			r[bits.TrailingZeros64(set)] = code
		}
		for _, s := range states {
			sh.renumber(s, t, &r)
		}
	}
}
