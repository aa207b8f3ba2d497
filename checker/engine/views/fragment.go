package views

import (
	"fmt"
	"path"
	"slices"

	"lockcheck/model"
	"lockcheck/model/murphi/syntax"
)

// maxWidth is the most clients that one step or property may depend on.
const maxWidth = 4

// Unsupported is a construct that the soundness argument does not cover.
type Unsupported struct {
	At   syntax.Node // or nil
	What string
}

func (u *Unsupported) Error() string {
	if u.At == nil || u.At.Place().Start.Line == 0 {
		return u.What
	}
	at := u.At.Place().Start
	return fmt.Sprintf("%s (%s:%d:%d)", u.What, path.Base(at.File), at.Line, at.Col)
}

// bounds says how many unnamed clients the parts of a model depend on.
type bounds struct {
	width  int   // every violation and failure shows in a view this wide
	starts int   // clients outside a view that a start state depends on
	rules  []int // the same for each rule
	extra  int   // the maximum of rules
	// solo says that the only outside client that a rule ever depends on is its single
	// client parameter: the actor.
	solo bool
}

// analyze returns the bounds of a model, or an [*Unsupported] error.
func analyze(m *syntax.Model, client *syntax.Type, properties []string) (*bounds, error) {
	a := &analyzer{client: client, calls: map[callKey]demand{}, active: map[*syntax.Func]bool{}}
	for _, v := range m.Vars {
		if a.relatesClients(v.Type) {
			return nil, &Unsupported{v, relation(v.Name)}
		}
	}
	for _, r := range m.Properties {
		if r.Prop != syntax.Assume {
			continue
		}
		if d, params := a.rule(r); params > 0 || d.yes.or(d.fail).n > 0 {
			return nil, &Unsupported{r, "a top-level assume that ranges over clients"}
		}
	}
	b := &bounds{width: 1, solo: true, rules: make([]int, len(m.Rules))}
	for _, r := range slices.Concat(m.Starts, m.Rules, model.Evaluated(m, properties)) {
		if r.Off {
			continue
		}
		d, params := a.rule(r)
		d = d.after(count{n: params})
		bad := d.fail
		if r.Kind == syntax.Property && r.Prop == syntax.Invariant {
			bad = bad.or(d.no)
		}
		if most := bad.or(d.next); most.why != nil {
			return nil, most.why
		} else if most.n > maxWidth {
			return nil, &Unsupported{r, fmt.Sprintf("%q, which depends on more than %d clients at once", r.Title, maxWidth)}
		}
		b.width = max(b.width, bad.n)
		switch n := d.next.n; r.Kind {
		case syntax.StartState:
			b.starts = max(b.starts, n)
		case syntax.SimpleRule:
			if d.shared == nil { // it changes only views that contain a parameter
				n--
			}
			b.rules[r.Index], b.extra = max(n, 0), max(b.extra, n)
			b.solo = b.solo && (n <= 0 || params == 1 && d.next == one)
		}
	}
	return b, nil
}
