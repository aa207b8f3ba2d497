package report

import (
	"strings"

	"lockcheck/model/murphi"
)

// Knower is whose knowledge a variable is.
type Knower uint8

// The knowers. Unknown is for variables whose declaration does not say.
const (
	Unknown Knower = iota
	Service
	Client
	Storage
	Network
	Environment
	History
	Node // one of several services, which its first index names
)

var knowers = map[string]Knower{
	"server": Service, "service": Service, "node": Node, "cell": Service,
	"client": Client, "storage": Storage, "network": Network, "fault": Environment,
	"history": History,
}

// Owners maps a variable's path without its indices, as in "at.phase", to
// whose knowledge it is.
type Owners map[string]Knower

// OwnersOf reads whose knowledge each state variable is from the annotation
// history and from the comment on the line of its declaration, whose first
// word says it: "-- server: whom it takes for the holder".
func OwnersOf(m *murphi.Model) Owners {
	words := map[string]map[int]Knower{}
	for _, src := range m.Sources {
		lines := map[int]Knower{}
		for _, c := range src.Comments {
			text := strings.TrimSpace(strings.TrimPrefix(c.Text, "--"))
			word, _, found := strings.Cut(text, ":")
			if k, ok := knowers[strings.TrimSpace(word)]; found && ok {
				lines[c.Start.Line] = k
			}
		}
		words[src.Name] = lines
	}
	o := Owners{}
	for _, item := range m.Items {
		if v, ok := item.(*murphi.VarDecl); ok {
			o.add(words, v, "", Unknown)
		}
	}
	return o
}

func (o Owners) add(words map[string]map[int]Knower, v *murphi.VarDecl, prefix string, above Knower) {
	k := words[v.Start.File][v.Start.Line]
	if k == Unknown {
		k = above
	}
	if v.History {
		k = History
	}
	path := prefix + v.Name
	o[path] = k
	for _, f := range fieldsOf(v.TypeExpr) {
		o.add(words, f, path+".", k)
	}
}

// fieldsOf returns the fields of a record written in place, also inside
// arrays and behind type names.
func fieldsOf(t murphi.TypeExpr) []*murphi.VarDecl {
	switch t := t.(type) {
	case *murphi.RecordExpr:
		return t.Fields
	case *murphi.ArrayExpr:
		return fieldsOf(t.Elem)
	case *murphi.TypeName:
		if t.Decl != nil {
			return fieldsOf(t.Decl.Expr)
		}
	}
	return nil
}

// Of returns whose knowledge a variable is, given its path with indices.
func (o Owners) Of(path string) Knower {
	bare := bareOf(path)
	for {
		if k, ok := o[bare]; ok {
			return k
		}
		i := strings.LastIndexByte(bare, '.')
		if i < 0 {
			return Unknown
		}
		bare = bare[:i]
	}
}

// bareOf removes the indices: "at[c1].phase" becomes "at.phase".
func bareOf(path string) string {
	var b strings.Builder
	depth := 0
	for _, r := range path {
		switch {
		case r == '[':
			depth++
		case r == ']':
			depth--
		case depth == 0:
			b.WriteRune(r)
		}
	}
	return b.String()
}
