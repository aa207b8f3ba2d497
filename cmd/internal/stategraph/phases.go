package stategraph

import (
	"fmt"
	"slices"
	"strings"

	"lockcheck/checker/engine"
	"lockcheck/checker/plan"
	"lockcheck/cmd/internal/replay"
	"lockcheck/model/murphi/syntax"
	"lockcheck/model/vm"
)

// leaf is a scalar variable of a model.
type leaf struct {
	name    string // without indices: "at.phase"
	typ     *syntax.Type
	history bool
	role    string
	index   []element
}

// element is an array index.
type element struct {
	typ *syntax.Type
	n   int64
}

// leavesOf lists the scalar variables in the order of a decoded state.
func leavesOf(m *syntax.Model) []leaf {
	var all []leaf
	var add func(l leaf, t *syntax.Type)
	add = func(l leaf, t *syntax.Type) {
		switch t.Kind {
		case syntax.Record:
			for _, f := range t.Fields {
				add(leaf{l.name + "." + f.Name, nil, l.history || f.History, f.Role, l.index}, f.Type)
			}
		case syntax.Array:
			lo, hi := t.Index.Bounds()
			for n := lo; n <= hi; n++ {
				add(leaf{l.name, nil, l.history, l.role, append(slices.Clone(l.index), element{t.Index, n})}, t.Elem)
			}
		default:
			l.typ = t
			all = append(all, l)
		}
	}
	for _, v := range m.Vars {
		add(leaf{name: v.Name, history: v.History, role: v.Role}, v.Type)
	}
	return all
}

// clientType returns the argument type of believes, or else the type of the
// rules' actors, or nil.
func clientType(m *syntax.Model) *syntax.Type {
	for _, f := range m.Funcs {
		if f.Observe && f.Name == "believes" && len(f.Params) > 0 {
			return f.Params[0].Type
		}
	}
	for _, r := range m.Rules {
		if i := r.ActorParam(); i >= 0 {
			return r.Params[i].Type
		}
	}
	return nil
}

// client returns the variable's index of type t, if it has one.
func (l *leaf) client(t *syntax.Type) (int64, bool) {
	for _, e := range l.index {
		if e.typ == t {
			return e.n, true
		}
	}
	return 0, false
}

// phasesOf selects the per-client enums with the role "phase". Without that role
// it falls back on those named "phase", as 0.1.0 did, and then on all of them.
// History variables do not count.
func phasesOf(leaves []leaf, client *syntax.Type) []int {
	var phases, named, others []int
	for i := range leaves {
		l := &leaves[i]
		if _, ok := l.client(client); !ok || l.typ.Kind != syntax.Enum || l.typ == syntax.Boolean || l.history {
			continue
		}
		others = append(others, i)
		if l.role == "phase" {
			phases = append(phases, i)
		} else if strings.HasSuffix("."+l.name, ".phase") {
			named = append(named, i)
		}
	}
	if phases != nil {
		return phases
	}
	if named != nil {
		return named
	}
	return others
}

// byPhases labels a state by the phase of each client.
func byPhases(p *plan.Plan, program *vm.Program) (labeller, error) {
	leaves, client := leavesOf(p.Model), clientType(p.Model)
	chosen := phasesOf(leaves, client)
	if client == nil || len(chosen) == 0 {
		return nil, fmt.Errorf("%s has no variables of enum types for each client; --what depth draws any model", p.Target.Name)
	}
	plain := true // one variable for each client, which need not be named
	for _, i := range chosen {
		plain = plain && leaves[i].name == leaves[chosen[0]].name && len(leaves[i].index) == 1
	}
	symmetric, observer := slices.Contains(program.PermTypes(), client), replay.NewObserver(p)
	return func(s *engine.Space, i int) label {
		values := program.Decode(s.State(i))
		phases := map[int64][]string{}
		for _, at := range chosen {
			l, text := &leaves[at], "undefined"
			if v := values[at]; v.Defined {
				text = l.typ.Members[v.N].Name
			}
			if !plain {
				text = l.without(observer, client) + " " + text
			}
			c, _ := l.client(client)
			phases[c] = append(phases[c], text)
		}
		return label{lines: phaseLines(observer, client, phases, symmetric)}
	}, nil
}

// without returns the variable's path without its client index.
func (l *leaf) without(o *replay.Observer, client *syntax.Type) string {
	text := l.name
	for _, e := range l.index {
		if e.typ != client {
			text += "[" + o.Name(e.typ, e.n) + "]"
		}
	}
	return text
}

// phaseLines lists each client's phase, or counts the clients in each phase if
// they are symmetric.
func phaseLines(o *replay.Observer, client *syntax.Type, phases map[int64][]string, symmetric bool) []string {
	lo, hi := client.Bounds()
	var lines []string
	for c := lo; c <= hi; c++ {
		text := strings.Join(phases[c], ", ")
		if !symmetric {
			text = o.Name(client, c) + ": " + text
		}
		lines = append(lines, text)
	}
	if !symmetric {
		return lines
	}
	slices.Sort(lines)
	var tallied []string
	for len(lines) > 0 {
		n := 1
		for n < len(lines) && lines[n] == lines[0] {
			n++
		}
		tallied = append(tallied, clientCount(n)+": "+lines[0])
		lines = lines[n:]
	}
	return tallied
}
