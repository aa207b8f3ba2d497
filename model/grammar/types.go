package grammar

import (
	"fmt"
	"slices"
)

const typeDeclarations = ` TOP: 3; ONE: 1;
type client: scalarset(N); small: 0..2; colour: enum { red, green, blue };
  wide: -4000000000..4000000000;
  token: 0..TOP; --! ordinal
  pair: record n: small; b: boolean; end;
  row: array [client] of boolean;
  table: array [boolean] of small;
  list: array [small] of boolean;
  tokens: array [client] of token;
  peers: array [client] of client;
  pairs: array [client] of pair;
  matrix: array [client] of row;
  box: record p: pair; r: row; c: client; end;`

type typ struct {
	name     string
	literals []string
	index    *typ   // of an array
	parts    []part // the fields, or the element
}

type part struct {
	field string
	typ   *typ
}

func arrayOf(name string, index, elem *typ) *typ {
	return &typ{name: name, index: index, parts: []part{{"", elem}}}
}

var (
	boolean = &typ{name: "boolean", literals: []string{"false", "true"}}
	small   = &typ{name: "small", literals: []string{"0", "1", "2"}}
	wide    = &typ{name: "wide", literals: []string{"0", "1", "2", "3"}} // any number
	colour  = &typ{name: "colour", literals: []string{"red", "green", "blue"}}
	token   = &typ{name: "token", literals: []string{"0"}}
	client  = &typ{name: "client"}
	pair    = &typ{name: "pair", parts: []part{{"n", small}, {"b", boolean}}}
	row     = arrayOf("row", client, boolean)
	list    = arrayOf("list", small, boolean)

	types = []*typ{
		boolean, small, colour, token, client, pair, row,
		arrayOf("table", boolean, small), list, arrayOf("tokens", client, token),
		arrayOf("peers", client, client), arrayOf("pairs", client, pair), arrayOf("matrix", client, row),
		{name: "box", parts: []part{{"p", pair}, {"r", row}, {"c", client}}},
	}
)

func (t *typ) simple() bool { return t.parts == nil }

// has reports whether t or one of its parts can be read as a u.
func (t *typ) has(u *typ) bool {
	return t == u || t == small && u == wide || slices.ContainsFunc(t.parts, func(p part) bool { return p.typ.has(u) })
}

type variable struct {
	name     string
	typ      *typ
	readOnly bool
	shared   bool // writing it is a side effect
	computed bool // an alias of a value
}

func (v variable) parameter() string {
	if v.readOnly {
		return v.name + ": " + v.typ.name
	}
	return "var " + v.name + ": " + v.typ.name
}

// typeWith chooses a type that matches, mostly that of a variable in the state.
func (g *generator) typeWith(match func(*typ) bool) *typ {
	if len(g.globals) > 0 && g.chance(60) {
		t := pick(g, g.globals...).typ
		for !t.simple() && (!match(t) || g.chance(40)) {
			t = pick(g, t.parts...).typ
		}
		if match(t) {
			return t
		}
	}
	names := ""
	for _, t := range append([]*typ{boolean, small, row, row}, g.types...) {
		if match(t) && (!g.Portable || !t.has(token)) {
			names += " " + t.name
		}
	}
	name := g.choose(names)
	return g.types[slices.IndexFunc(g.types, func(t *typ) bool { return t.name == name })]
}

func (g *generator) anyType() *typ    { return g.typeWith(func(*typ) bool { return true }) }
func (g *generator) simpleType() *typ { return g.typeWith((*typ).simple) }

// unusedDeclarations puts inline types and constant expressions wherever they are legal.
func (g *generator) unusedDeclarations() string {
	declarations := func() string {
		return fmt.Sprintf("const %s: %s; type %s: %s; var %s: %s;", g.name("K"), g.constant(), g.name("t"), g.inlineType(6), g.name("u"), g.inlineType(6))
	}
	return fmt.Sprintf("function %s(p: %s): %s; %s begin end;\nrule false ==> %s begin for i: %s do end; end;",
		g.name("f"), g.inlineType(6), g.inlineType(6), declarations(), declarations(), g.inlineType(4))
}

// inlineType returns one of the first kinds of type expression. Four are simple.
func (g *generator) inlineType(kinds int) string {
	switch g.random.IntN(kinds) {
	case 0:
		return "small"
	case 1:
		return g.constant() + ".." + g.constant()
	case 2:
		return "enum { " + g.name("m") + " }"
	case 3:
		return "scalarset(" + g.constant() + ")"
	case 4:
		return "record x: " + g.inlineType(6) + "; end"
	}
	return "array [" + g.inlineType(4) + "] of " + g.inlineType(6)
}

// constant returns an expression for 1.
func (g *generator) constant() string {
	return pick(g, "1", "ONE", "(-(-1))", "(3 - 2)", "(true ? 1 : 0)")
}
