package interpreter

import (
	"iter"
	"math"
	"slices"

	"lockcheck/model/murphi"
	"lockcheck/model/murphi/syntax"
)

// Values is a state as one number for each simple variable, in order of declaration.
// The lowest int64 means undefined. Under ranks, tokens count from 1.
type Values = []int64

// Probe evaluates a model in single states, for comparison with its compiled form.
type Probe struct {
	machine       *Machine
	look          *Look
	forward, back Renaming
	instances     map[*syntax.Rule][][]int64 // of the rules that choose no token
}

// Attempt is the outcome of one instance of a rule or start state.
type Attempt struct {
	Step
	Enabled bool
	Next    Values          // nil if the step is disabled, fails or is discarded
	Failure *murphi.Failure // in the guard, unless the step is enabled
}

// setupWork is the cost of starting an evaluation, a call or an iteration.
const setupWork = 8

// NewProbe returns a probe in the state where every variable is undefined.
func NewProbe(m *syntax.Model, ranks bool) *Probe {
	x := NewMachine(m, ranks)
	return &Probe{machine: x, look: x.Look(x.Undefined()), instances: map[*syntax.Rule][][]int64{}}
}

// Work measures the effort so far, in units of about one evaluated expression.
func (p *Probe) Work() int { return p.look.work }

// Enter moves to a state. The probe evaluates its image under the renaming and
// translates all results back, so a symmetric model gives the same for any renaming.
func (p *Probe) Enter(state Values, r Renaming) {
	p.forward, p.back = r, Renaming{}
	for t, image := range r {
		p.back[t] = make([]int64, len(image))
		for from, to := range image {
			p.back[t][to] = int64(from)
		}
	}
	p.look = &Look{State: p.cellsOf(state, r), Covered: map[int]bool{}, work: p.look.work}
}

// Rename returns the image of a state, with its tokens ranked.
func (p *Probe) Rename(state Values, r Renaming) Values { return p.valuesOf(p.cellsOf(state, r)) }

func (p *Probe) cellsOf(state Values, r Renaming) []Cell {
	cells := make([]Cell, len(state))
	for i, n := range state {
		if n != math.MinInt64 {
			cells[i] = Cell{n, true}
		}
	}
	return p.normalize(cells, r)
}

func (p *Probe) normalize(cells []Cell, r Renaming) []Cell {
	p.look.work += setupWork + len(cells)
	p.machine.Reduce(cells)
	if len(r) == 0 {
		return cells
	}
	return p.machine.Renamed(cells, r)
}

func (p *Probe) valuesOf(cells []Cell) Values {
	state := make(Values, len(cells))
	for i, c := range cells {
		state[i] = c.n
		if !c.defined {
			state[i] = math.MinInt64
		}
	}
	for _, places := range p.machine.places {
		for _, i := range places {
			if p.machine.Ranks && cells[i].defined {
				state[i] /= stride
			}
		}
	}
	return state
}

// Instances returns the arguments of each instance of a rule or property, in order.
func (p *Probe) Instances(r *syntax.Rule) [][]int64 {
	if all, ok := p.instances[r]; ok {
		return all
	}
	all := p.machine.Instances(r, p.look.State)
	if !slices.ContainsFunc(r.Params, p.machine.chooses) {
		p.instances[r] = all
	}
	p.look.work += setupWork * (1 + 2*len(all))
	return all
}

// arguments returns the values of an instance's parameters in the renamed state.
func (p *Probe) arguments(r *syntax.Rule, args []int64) []int64 {
	args = slices.Clone(args)
	for i, q := range r.Params {
		if image := p.forward[q.Type]; image != nil {
			args[i] = image[args[i]]
		}
	}
	if slices.ContainsFunc(r.Params, p.machine.chooses) {
		args, _ = p.machine.Resolve(r, args, p.look.State)
	}
	return args
}

// Attempts tries every instance of some rules or start states, in order.
func (p *Probe) Attempts(rules []*syntax.Rule) iter.Seq[Attempt] {
	return func(yield func(Attempt) bool) {
		for _, r := range rules {
			if r.Off {
				continue
			}
			for _, args := range p.Instances(r) {
				if !yield(p.attempt(r, args)) {
					return
				}
			}
		}
	}
}

func (p *Probe) attempt(r *syntax.Rule, args []int64) Attempt {
	a, values := Attempt{Step: Step{r.Index, args}}, p.arguments(r, args)
	p.look.Failure = nil
	a.Enabled = r.Kind == syntax.StartState || p.machine.Enabled(r, values, p.look)
	if !a.Enabled {
		a.Failure = p.look.Failure
		return a
	}
	switch next, early := p.machine.Fire(r, values, p.look); {
	case early == nil:
		a.Next = p.valuesOf(p.normalize(next, p.back))
	case early.Failure == nil && r.Kind == syntax.StartState:
		a.Failure = AssumeFailedAtStart(early.Assume)
	default:
		a.Failure = early.Failure
	}
	return a
}

// Evaluate returns the value of a condition in the scope of an instance. If the
// evaluation ends early, the value is otherwise.
func (p *Probe) Evaluate(e syntax.Expr, r *syntax.Rule, args []int64, otherwise bool) (bool, *murphi.Failure) {
	holds, early := p.machine.Property(&syntax.Rule{Scope: r.Scope, Expr: e}, p.arguments(r, args), p.look.State, p.look)
	if early != nil {
		return otherwise, early.Failure
	}
	return holds, nil
}
