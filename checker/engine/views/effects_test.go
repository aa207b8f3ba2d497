package views

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"reflect"
	"slices"
	"testing"

	"lockcheck/model/effort"
)

// attempt computes views of width 2 by one method. It returns nil if effects do not
// apply to the model.
func attempt(t *testing.T, text string, effects *effectTable, workers int) (*prover, error) {
	problem := problemOf(t, text)
	problem.Workers = workers
	sh, b, err := prepare(problem)
	if err != nil || !b.solo || b.width > 2 {
		return nil, err
	}
	p := newProver(problem, sh, b, 2)
	p.effects = effects
	return p, p.run(t.Context())
}

const issue = `ruleset c: client do rule at[c] = 0 ==> top := top + 1; held[c] := top; at[c] := 1; end; end;`

// handOut gives bystanders a token that no global has.
const handOut = `ruleset c: client do rule at[c] = 1 ==> var t: token; begin
	t := held[c]; for d: client do if at[d] = 2 then held[d] := t; end; end; at[c] := 2; end; end;`

func TestEffectsCoverJoins(t *testing.T) {
	compared := uint64(0)
	randomModels := effort.Size[uint64](150, 150, 150, 3000)
	for seed := range randomModels {
		text := randomModel(seed)
		if seed%12 == 2 {
			text += issue + handOut
		}
		coarse, err := attempt(t, text, newEffectTable(), 1)
		if coarse == nil || err != nil {
			continue
		}
		exact, err := attempt(t, text, nil, 1)
		if err != nil && !errors.Is(err, ErrStates) {
			t.Fatalf("seed %d: only joins report %v\n%s", seed, err, text)
		}
		for view := range exact.index {
			if _, ok := coarse.index[view]; !ok {
				t.Fatalf("seed %d: effects miss the view %v\n%s", seed, state(view), text)
			}
		}
		compared++
	}
	if t.Logf("compared %d", compared); compared < randomModels/5 {
		t.Error("effects proved too few models")
	}
}

func TestJoinsTakeOverFromEffects(t *testing.T) {
	for name, c := range map[string]struct {
		rules string
		joins bool
	}{
		"broadcast token": {handOut, false},
		"chosen token":    {`ruleset c: client; t: token do rule t < held[c] ==> mark := t; end; end;`, true},
		"reissued token":  {`rule true ==> for d: client do held[d] := 0; end; top := 0; top := top + 1; end;`, true},
	} {
		p, err := solve(t.Context(), problemOf(t, declarations+issue+c.rules))
		if err == nil {
			err = confirm(t, p, 4, 0)
		}
		if err != nil {
			t.Errorf("%s: %v", name, err)
		} else if joins := p.effects == nil; joins != c.joins {
			t.Errorf("%s: proved by joins: %v, want %v", name, joins, c.joins)
		}
	}
}

func TestWorkersDoNotChangeTheResult(t *testing.T) {
	const count = `ruleset c: client do rule at[c] = 2 & g < 5 ==> g := g + 1; mark := held[c]; at[c] := 0; end; end;`
	for _, claim := range []string{"", "invariant g < 5;"} {
		for _, method := range []func() *effectTable{newEffectTable, func() *effectTable { return nil }} {
			text := declarations + issue + handOut + count + claim
			p, err1 := attempt(t, text, method(), 1)
			q, err2 := attempt(t, text, method(), 5)
			if len(p.queue) < 5*chunkSize {
				t.Errorf("%d states are too few to share", len(p.queue))
			}
			sameOrder := slices.EqualFunc(p.queue, q.queue, func(a, b queued) bool { return a.state == b.state })
			if !sameOrder || !reflect.DeepEqual(p.stats, q.stats) || fmt.Sprint(err1) != fmt.Sprint(err2) {
				t.Errorf("one worker: %+v, %v; five: %+v, %v; same order: %v", p.stats, err1, q.stats, err2, sameOrder)
			}
		}
	}
}

// TestEffectsCoverOneStep starts from the views of one random state. In a fixed
// point, a missed successor is usually hidden by another path to the same view.
func TestEffectsCoverOneStep(t *testing.T) {
	problem := problemOf(t, declarations+issue+`ruleset c: client do
		rule at[c] = 1 ==> var t: token; begin t := held[c]; for d: client do if at[d] = 2 then held[d] := t; end; end; end;
		rule true ==> mark := held[c]; end;
		rule true ==> owner := c; end;
		rule true ==> undefine owner; for d: client do if held[d] < mark then at[d] := 0; end; end; end;
	end;`)
	must := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	sh, b, err := prepare(problem)
	must(err)
	r, programs := rand.New(rand.NewPCG(1, 2)), map[machineKey]*compiled{}
	code := func(n int) byte { return byte(1 + r.IntN(n)) }
	for range 500 {
		s := state{1, 1, code(2) - 1, 7, code(7)} // g, bad, owner, top, mark
		for sh.width(s) < 3 {
			s = append(s, code(3), code(7)) // at, held
		}
		sh.rank(s)
		p := newProver(problem, sh, b, 2)
		p.effects, p.programs = newEffectTable(), programs
		once := func(task func(w *worker) error) {
			must(p.parallel(t.Context(), 1, func(w *worker, _ int) error { return task(w) }))
		}
		once(func(w *worker) error { w.addViews(s, nil); return nil })
		for _, i := range r.Perm(len(p.queue)) {
			once(func(w *worker) error { return w.visit(i) })
			must(p.applyEffects(t.Context()))
		}
		known := len(p.queue)
		once(func(w *worker) error {
			m, err := w.machine(machineKey{clients: sh.clients(s)})
			if err == nil {
				err = m.run(s)
			}
			for i := 0; err == nil && i < len(m.out.Instances); i++ {
				var next state
				if next, err = m.successor(i); err == nil {
					w.addViews(next, nil)
				}
			}
			return err
		})
		if len(p.queue) > known {
			t.Fatalf("effects miss %v, a view of a successor of %v", state(p.queue[known].state), s)
		}
	}
}
