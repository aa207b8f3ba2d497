package views

import (
	"bytes"
	"context"
	"encoding/binary"
	"errors"
	"slices"

	"lockcheck/model/murphi/syntax"
)

// An effect is a step as a bystander sees it: its view of width 1 before and after,
// with the tokens of both ranked together. The actor is left out, so many steps
// have the same effect.
//
// If steps depend on their actor alone, two effects give the successor of a view of
// two bystanders. That is far cheaper than joining the view with every actor. It is
// coarser too, since the two effects may come from different actors.
type effect struct {
	rule   *syntax.Rule
	index  int // among the effects on its bystander
	header int // identifies the rule and its change to the globals and named clients
	after  state
	idle   bool           // nothing changes
	tokens []effectTokens // by ordinal type
}

type effectTokens struct{ all, before, header tokenSet }

// bystander has the effects on one view of width 1.
type bystander struct {
	effects  []*effect
	byHeader map[int][]*effect
}

// pair is a view of width 2.
type pair struct {
	view    string
	sides   [2]*bystander
	applied [2]int // the number of each side's effects that are done
}

type effectTable struct {
	known      map[string]bool
	headers    map[string]int
	bystanders map[string]*bystander
	pairs      []pair
}

func newEffectTable() *effectTable {
	return &effectTable{known: map[string]bool{}, headers: map[string]int{}, bystanders: map[string]*bystander{}}
}

func (t *effectTable) bystander(view state) *bystander {
	b := t.bystanders[string(view)]
	if b == nil {
		b = &bystander{byHeader: map[int][]*effect{}}
		t.bystanders[string(view)] = b
	}
	return b
}

// errRenumbered ends an attempt with effects: they need tokens to keep their codes.
var errRenumbered = errors.New("a step chose a token between two others")

// effectKey writes a rule and two sorted states to dst, ranked together. It also
// returns the states' places in the key.
func (sh *shape) effectKey(dst []byte, rule *syntax.Rule, s, t state) (key []byte, before, after state) {
	key = binary.AppendUvarint(append(append(dst[:0], s...), t...), uint64(rule.Index))
	before, after = key[:len(s)], key[len(s):len(s)+len(t)]
	sh.rank(before, after)
	return key, before, after
}

// addEffect records the step from s, a view of width 2, as its other unnamed client sees it.
func (w *worker) addEffect(s, next state, actor int, rule *syntax.Rule) {
	other := 2*w.named(s) + 1 - actor
	w.part = w.without(w.part, s, actor)
	w.ordered = w.sorted(w.ordered, next)
	w.ordered = append(w.ordered[:w.size(w.named(w.ordered))], w.rowOf(next, other)...)
	var before, after state
	w.key, before, after = w.effectKey(w.key, rule, w.part, w.ordered)
	table := w.effects
	if table.known[string(w.key)] {
		return
	}
	e := &effect{rule: rule, after: slices.Clone(after), idle: bytes.Equal(before, after)}
	from, to := before[:len(before)-w.row], after[:len(after)-w.row]
	for t := range w.ordinals {
		old := w.tokens(before, t)
		e.tokens = append(e.tokens, effectTokens{old | w.tokens(after, t), old, w.tokens(from, t) | w.tokens(to, t)})
	}
	header, _, _ := w.effectKey(nil, rule, from, to)
	key, view := string(w.key), slices.Clone(before)
	w.rank(view)
	w.later(func() {
		if table.known[key] {
			return
		}
		table.known[key] = true
		e.header = table.headers[string(header)]
		if e.header == 0 {
			e.header = len(table.headers) + 1
			table.headers[string(header)] = e.header
		}
		b := table.bystander(view)
		e.index = len(b.effects)
		b.effects, b.byHeader[e.header] = append(b.effects, e), append(b.byHeader[e.header], e)
		w.stats.Memory += int64(2*len(key) + 24*len(e.tokens) + 2*entryBytes)
	})
}

// addPair adds the parts of a view, and subjects it to effects if its width is 2.
func (w *worker) addPair(q queued, s state) {
	var parts [2]state
	for i := range w.width(s) {
		parts[i] = w.without(nil, s, w.clients(s)-1-i)
		w.rank(parts[i])
		w.add(parts[i], q.rule)
	}
	if t := w.effects; w.width(s) == 2 {
		w.later(func() {
			t.pairs = append(t.pairs, pair{view: q.state, sides: [2]*bystander{t.bystander(parts[0]), t.bystander(parts[1])}})
			w.stats.Memory += entryBytes
		})
	}
}

func (v *pair) available() [2]int { return [2]int{len(v.sides[0].effects), len(v.sides[1].effects)} }

// applyEffects adds the successors of all pairs under the effects that are new to them.
func (p *prover) applyEffects(ctx context.Context) error {
	var due []*pair
	for i := range p.effects.pairs {
		if v := &p.effects.pairs[i]; v.applied != v.available() {
			due = append(due, v)
		}
	}
	return p.parallel(ctx, len(due), func(w *worker, i int) error { return w.apply(due[i]) })
}

func (w *worker) apply(v *pair) error {
	s, done := state(v.view), v.applied
	v.applied = v.available()
	o := &w.overlap
	w.part = w.without(w.part, s, w.named(s))
	for t := range w.ordinals {
		first, second := w.tokens(s[:len(s)-w.row], t), w.tokens(w.part, t)
		o.chains[t][2] = chain{first | second, second, first}
	}
	for side, b := range v.sides {
		for _, e := range b.effects[done[side]:] {
			for _, f := range v.sides[1-side].byHeader[e.header] {
				bothIdle := e.idle && f.idle
				appliedBySide0 := side == 1 && f.index >= done[0] // both effects are new
				if bothIdle || appliedBySide0 {
					continue
				}
				o.effects[side], o.effects[1-side] = e, f
				if err := w.order(0); err != nil {
					return err
				}
			}
		}
	}
	return nil
}

// overlap is a pair with an effect on each side. Each of the three orders its own
// tokens, and shares some with each of the other two.
type overlap struct {
	effects [2]*effect
	chains  [][3]chain       // by ordinal type: the two effects, then the pair
	codes   [][2]renumbering // by ordinal type, for the effects
}

// chain has the tokens of one of three parties in a ring, and those that it shares
// with the previous and the next.
type chain struct{ all, previous, next tokenSet }

// order adds a successor for each order of the tokens of ordinal type t and the later ones.
func (w *worker) order(t int) error {
	o := &w.overlap
	e, f := o.effects[0], o.effects[1]
	if t < len(w.ordinals) {
		o.chains[t][0] = chain{e.tokens[t].all, e.tokens[t].before, e.tokens[t].header}
		o.chains[t][1] = chain{f.tokens[t].all, f.tokens[t].header, f.tokens[t].before}
		return w.interleave(t, [3]byte{firstToken, firstToken, firstToken}, firstToken)
	}
	w.part = append(append(w.part[:0], e.after...), f.after[len(f.after)-w.row:]...)
	for t := range w.ordinals {
		w.renumber(w.part[:len(e.after)], t, &o.codes[t][0])
		o.codes[t][1].apply(w.part[len(e.after):], w.ordinals[t].row)
	}
	w.addViews(w.part, e.rule)
	return w.charge()
}

// interleave gives code to the current token of some of the chains. A shared token
// must get it in both of its chains, or in neither.
func (w *worker) interleave(t int, at [3]byte, code byte) error {
	var open, previous, next byte // a bit for each chain
	for i := range at {
		c := &w.overlap.chains[t][i]
		open |= byte(c.all>>at[i]&1) << i
		previous |= byte(c.previous>>at[i]&1) << i
		next |= byte(c.next>>at[i]&1) << i
	}
	if open == 0 {
		return w.order(t + 1)
	}
	if code > lastToken {
		return errTokens
	}
	codes := &w.overlap.codes[t]
	for set := open; set != 0; set = (set - 1) & open {
		if shared := set & next; (shared<<1|shared>>2)&7 != set&previous {
			continue
		}
		codes[0][at[0]], codes[1][at[1]] = code, code // overwritten later unless the chain advances
		if err := w.interleave(t, [3]byte{at[0] + set&1, at[1] + set>>1&1, at[2] + set>>2}, code+1); err != nil {
			return err
		}
	}
	return nil
}
