package views

import (
	"bytes"
	"slices"
)

// extension is one client of a canonical state, relative to the rest: its base.
type extension struct {
	row    []byte
	tokens []tokenSplit // by ordinal type
	active bool         // it can take a step that may change a view that it is not in
}

// tokenSplit divides the tokens of a state into those that its base has too,
// and those that only the extension has.
type tokenSplit struct{ base, private tokenSet }

// split returns the canonical form of s without client c, and c as its extension.
func (sh *shape) split(s state, c int) (state, extension) {
	base := sh.without(nil, s, c)
	e := extension{row: slices.Clone(sh.rowOf(s, c)), tokens: make([]tokenSplit, len(sh.ordinals))}
	for t := range e.tokens {
		set := sh.tokens(base, t)
		e.tokens[t] = tokenSplit{set, sh.tokens(s, t) &^ set}
	}
	sh.rank(base)
	return base, e
}

// joinable is an expanded state, with the clients that may be added to it.
type joinable struct {
	position   int         // in the queue
	last       extension   // its last client
	others     []extension // of the same base, from the states up to this one
	needsActor bool
}

// addParts adds the parts of s, which are the states with one client less, and
// prepares its joins.
func (w *worker) addParts(position int, s state) {
	width, named := w.width(s), w.named(s)
	var bases []string
	var extensions []extension
	for c := named; c < w.clients(s); c++ {
		if c > named && bytes.Equal(w.rowOf(s, c), w.rowOf(s, c-1)) {
			continue
		}
		base, e := w.split(s, c)
		e.active = slices.Contains(w.actors, c)
		w.add(base, w.queue[position].rule)
		bases, extensions = append(bases, string(base)), append(extensions, e)
	}
	if width < w.stats.Width || width >= w.stats.Width+w.bounds.extra {
		return
	}
	j := joinable{position: position, needsActor: w.bounds.solo && len(w.actors) == 0}
	w.later(func() {
		for i, base := range bases {
			j.last, j.others = extensions[i], append(w.extensions[base], extensions[i])
			w.extensions[base] = j.others
			w.stats.Memory += int64(w.row + 16*len(w.ordinals) + entryBytes)
		}
		w.joinable = append(w.joinable, j)
	})
}

// combine visits each state with one client more whose last part in the queue is from.
func (w *worker) combine(from joinable) error {
	s, rule := state(w.queue[from.position].state), w.queue[from.position].rule
	named, clients := w.named(s), w.clients(s)
	j := join{shape: w.shape, from: s, left: from.last, codes: make([][2]renumbering, len(w.ordinals))}
	j.visit = func(wider state) error {
		if err := w.charge(); err != nil {
			return err
		}
		for c := named; c < clients-1; c++ { // the join itself accounts for the last two
			w.part = w.without(w.part, wider, c)
			w.ordered = w.sorted(w.ordered, w.part)
			w.rank(w.ordered)
			if position, known := w.index[string(w.ordered)]; !known || position > from.position {
				return nil
			}
		}
		if clients-named+1 == w.stats.Width+w.bounds.extra {
			return w.expand(wider)
		}
		w.add(w.sorted(w.ordered, wider), rule)
		return nil
	}
	for _, j.right = range from.others {
		if from.needsActor && !j.right.active {
			continue
		}
		if err := j.run(0); err != nil {
			return err
		}
	}
	return nil
}

// join adds a client to a state. Both extend the same base, which leaves open
// only how their private tokens compare. It tries every possibility.
type join struct {
	*shape
	from        state
	left, right extension         // the last client of from, and the new one
	visit       func(state) error // receives ranked states, with the new client last

	codes  [][2]renumbering // by ordinal type, for left and right
	result state
}

// run chooses the orders of ordinal type t and the later ones.
func (j *join) run(t int) error {
	if t < len(j.ordinals) {
		return j.merge(t, firstToken, firstToken, firstToken)
	}
	j.result = append(append(j.result[:0], j.from...), j.right.row...)
	for t := range j.ordinals {
		if j.right.tokens[t].private != 0 {
			j.renumber(j.result[:len(j.from)], t, &j.codes[t][0])
		}
		j.codes[t][1].apply(j.result[len(j.from):], j.ordinals[t].row)
	}
	return j.visit(j.result)
}

// merge gives the next code to the left token l, the right token r, or both.
func (j *join) merge(t int, l, r, code byte) error {
	left, right := j.left.tokens[t], j.right.tokens[t]
	privateL, privateR := left.private>>l&1 != 0, right.private>>r&1 != 0
	if !privateL && !privateR && left.base>>l == 0 {
		return j.run(t + 1)
	}
	if code > lastToken {
		return errTokens
	}
	// A side that does not advance has its entry overwritten, so set both each time.
	advance := func(dl, dr byte) error {
		j.codes[t][0][l], j.codes[t][1][r] = code, code
		return j.merge(t, l+dl, r+dr, code+1)
	}
	var err error
	if privateL {
		err = advance(1, 0)
	}
	if privateR && err == nil {
		err = advance(0, 1)
	}
	if privateL == privateR && err == nil {
		err = advance(1, 1)
	}
	return err
}
