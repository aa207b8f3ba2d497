package views

import "slices"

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
		return &Unsupported{What: "more than 62 different tokens in a few clients"}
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
