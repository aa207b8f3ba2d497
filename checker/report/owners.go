package report

import (
	"cmp"
	"strings"

	"lockcheck/checker/trace"
	"lockcheck/model/murphi"
)

// Knower is the party whose state a variable represents.
type Knower uint8

// The parties. Unknown is for variables without an owner annotation.
const (
	Unknown Knower = iota
	Service
	Client
	Storage
	Network
	Environment
	History
	Node // one of several servers, named by the variable's first index
)

var knowers = map[murphi.Owner]Knower{
	murphi.OwnerService: Service, murphi.OwnerNode: Node, murphi.OwnerClient: Client,
	murphi.OwnerStorage: Storage, murphi.OwnerNetwork: Network, murphi.OwnerEnvironment: Environment,
}

// Owners maps a variable's path without indices, such as "at.phase", to its party.
type Owners map[string]Knower

// OwnersOf collects the owner and history annotations of a model's state
// variables. A field without one inherits that of its record.
func OwnersOf(m *murphi.Model) Owners {
	o := Owners{}
	for _, item := range m.Items {
		if v, ok := item.(*murphi.VarDecl); ok {
			o.add(v, "", Unknown)
		}
	}
	return o
}

func (o Owners) add(v *murphi.VarDecl, prefix string, inherited Knower) {
	k := cmp.Or(knowers[v.Owner], inherited)
	if v.History {
		k = History
	}
	o[prefix+v.Name] = k
	for _, f := range fieldsOf(v.TypeExpr) {
		o.add(f, prefix+v.Name+".", k)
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

// Of returns the party of a variable, given its path with indices.
func (o Owners) Of(path string) Knower {
	bare := trace.ParseRef(path).Bare()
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
