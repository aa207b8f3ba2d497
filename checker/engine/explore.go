package engine

import (
	"context"
	"math"
	"slices"

	"lockcheck/checker"
	"lockcheck/checker/bfs"
	"lockcheck/checker/bfs/property"
	"lockcheck/checker/visited"
	"lockcheck/model"
	"lockcheck/model/murphi"
	"lockcheck/model/symmetry"
)

// Space is a whole transition system that is small enough to be kept, with its
// steps: what a picture of all states is made of. Check finds the same states,
// and counts the same transitions.
type Space struct {
	System model.System // that the states are packed for
	Levels []int        // by state: after how many steps it is first reached
	Starts []bool       // by state
	Steps  []SpaceStep  // by the state they leave, then in order of instances
	// Transitions counts enabled instances. Those that an assume drops are not
	// among the steps.
	Transitions int64
	// TopBit says that with ranks off a bound on tokens alone kept a rule from
	// being enabled, so that there may be more.
	TopBit bool
	// FailedStarts counts start states that fail, and so are no states.
	FailedStarts int
	// Claims are the names of what can be violated in a state or by a step, and
	// Violated those that are false in a state: invariants, and run-time errors
	// of guards and properties.
	Claims   []string
	Violated [][]int
	// Partial says that [ExploreLevels] reached its limit of states before its depth.
	Partial bool

	states []uint64
	index  *visited.Index
}

// SpaceStep is a step of a Space. One that fails leads to no state: To is -1,
// and Claim is what it violates.
type SpaceStep struct {
	From, To, Claim int
	Rule            int
}

// State returns a packed state.
func (s *Space) State(i int) []uint64 {
	w := s.System.Words()
	return s.states[i*w : (i+1)*w]
}

// Explore visits all states of sys, up to a limit. It returns nil if there are
// more, or if ctx is finished first. Of the options the tree counts.
func Explore(ctx context.Context, sys model.System, opt Options, limit int) (s *Space, err error) {
	if s, err = ExploreLevels(ctx, sys, opt, limit, math.MaxInt); err != nil || s.Partial {
		return nil, err
	}
	return s, nil
}

// ExploreLevels is [Explore] for the states within depth steps. At the limit, or when ctx
// ends, it returns the levels that are complete.
func ExploreLevels(ctx context.Context, sys model.System, opt Options, limit, depth int) (s *Space, err error) {
	err = withRoom(sys, &opt, func(sys model.System, _ int) error {
		x := newExplorer(sys, &opt)
		s = x.space
		return x.run(ctx, limit, depth)
	})
	return s, err
}

// truncate drops the states below a level.
func (s *Space) truncate(level int) {
	n, _ := slices.BinarySearch(s.Levels, level+1)
	s.Levels, s.Starts, s.Violated, s.Partial = s.Levels[:n], s.Starts[:n], s.Violated[:n], true
	s.Steps = slices.DeleteFunc(s.Steps, func(step SpaceStep) bool { return step.To >= n })
}

// Follow returns the states of a trace, from its start until it ends, fails or leaves the space.
func (s *Space) Follow(t *checker.Trace) (path []int) {
	sys, out := s.System, model.Successors{WantPerms: true, CoverStmts: make([]bool, s.System.CoverStmts())}
	machine, words, size := sys.NewMachine(), sys.Words(), sys.PermSize()
	// frame renames the trace's state to the canonical one.
	frame, inverse := make([]uint8, size), make([]uint8, size)
	machine.Starts(&out)
	for i := slices.Index(out.Instances, t.StartInstance); i >= 0; {
		state, found := s.index.Lookup(out.States[i*words : (i+1)*words])
		if !found || state >= len(s.Levels) {
			break
		}
		if perm := out.Perms[i*size : (i+1)*size]; path == nil {
			copy(frame, perm)
		} else {
			symmetry.Compose(frame, frame, perm, sys.PermBlocks())
		}
		if path = append(path, state); len(path) > len(t.Instances) {
			break
		}
		symmetry.Invert(inverse, frame, sys.PermBlocks())
		out.Reset()
		machine.Expand(s.State(state), &out)
		i = slices.IndexFunc(out.Instances, func(id uint32) bool {
			if size > 0 {
				id = sys.MapInstance(id, inverse)
			}
			got, want := sys.Instance(id), t.Instances[len(path)-1]
			return got.Rule == want.Rule && slices.Equal(got.Args, want.Args)
		})
	}
	return path
}

// explorer makes a Space: the search of the package comment without all that
// makes it fast.
type explorer struct {
	space   *Space
	table   *property.Table
	machine model.Machine
	found   *visited.Index
	out     model.Successors
	ev      model.Evaluation
}

func newExplorer(sys model.System, opt *Options) *explorer {
	x := &explorer{
		space: &Space{System: sys}, table: property.NewTable(sys, opt.Tree, opt.Deadlock != checker.DeadlockOff), machine: sys.NewMachine(), found: visited.NewIndex(sys.Words()),
	}
	x.space.index = x.found
	rules := len(sys.Rules())
	x.out.Enabled, x.out.Taken = make([]uint64, rules), make([]uint64, rules)
	x.out.CoverStmts = make([]bool, sys.CoverStmts())
	for _, c := range x.table.Rows {
		x.space.Claims = append(x.space.Claims, c.Name)
	}
	return x
}

func (x *explorer) run(ctx context.Context, limit, depth int) error {
	s := x.space
	w := s.System.Words()
	x.machine.Starts(&x.out)
	for i := range x.out.Failures {
		if err := x.fails(-1, -1, &x.out.Failures[i].Failure); err != nil {
			return err
		}
	}
	for st := range slices.Chunk(x.out.States, w) {
		s.Starts[x.visit(st, 0)] = true
	}
	for from := 0; from < len(s.Levels) && s.Levels[from] < depth; from++ {
		if len(s.Levels) > limit || ctx.Err() != nil {
			s.truncate(s.Levels[from])
			break
		}
		x.out.Reset()
		x.machine.Expand(slices.Clone(s.State(from)), &x.out)
		if x.out.NeedRoom {
			return bfs.ErrNeedRoom
		}
		for i, id := range x.out.Instances {
			to := x.visit(x.out.States[i*w:(i+1)*w], s.Levels[from]+1)
			s.Steps = append(s.Steps, SpaceStep{from, to, -1, s.System.Instance(id).Rule})
		}
		for i := range x.out.Failures {
			f := &x.out.Failures[i]
			rule := s.System.Instance(f.Instance).Rule
			if f.InGuard {
				rule = -1
			}
			if err := x.fails(from, rule, &f.Failure); err != nil {
				return err
			}
		}
	}
	s.TopBit = x.out.TopBit
	for _, n := range x.out.Enabled {
		s.Transitions += int64(n)
	}
	return nil
}

// visit returns the number of a state; a new one is evaluated.
func (x *explorer) visit(st []uint64, level int) int {
	if i, ok := x.found.Lookup(st); ok {
		return i
	}
	s := x.space
	i := x.found.Add(st)
	s.states = append(s.states, st...)
	s.Levels, s.Starts, s.Violated = append(s.Levels, level), append(s.Starts, false), append(s.Violated, nil)
	x.ev.Failures = x.ev.Failures[:0]
	x.machine.Evaluate(s.State(i), &x.ev)
	x.table.MustMatch(&x.ev)
	for row := range x.table.Rows {
		c := &x.table.Rows[row]
		if c.Kind == property.Invariant && !c.Holds(&x.ev) {
			s.Violated[i] = append(s.Violated[i], row)
		}
	}
	for j := range x.ev.Failures {
		x.violated(i, x.table.FailureRow(&x.ev.Failures[j]))
	}
	return i
}

func (x *explorer) violated(i, row int) {
	if v := x.space.Violated[i]; !slices.Contains(v, row) {
		x.space.Violated[i] = append(v, row)
	}
}

// fails notes a failure: of a step, of a guard (rule is -1) or of a start state
// (from is -1, too).
func (x *explorer) fails(from, rule int, f *murphi.Failure) error {
	row := x.table.FailureRow(f)
	switch {
	case row == x.table.SpecRow:
		return &checker.SpecError{Failure: *f}
	case rule >= 0:
		x.space.Steps = append(x.space.Steps, SpaceStep{from, -1, row, rule})
	case from >= 0:
		x.violated(from, row)
	default:
		x.space.FailedStarts++
	}
	return nil
}
