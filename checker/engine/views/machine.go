package views

import (
	"bytes"
	"cmp"
	"fmt"
	"maps"
	"math/bits"
	"slices"

	"lockcheck/checker/engine/crosscheck"
	"lockcheck/model"
	"lockcheck/model/murphi"
	"lockcheck/model/murphi/syntax"
	"lockcheck/model/vm"
)

// compiled is the model for one number of clients. Workers share it.
type compiled struct {
	sizedTree
	source     programKey // of the program that initial restricts
	initial    *vm.Program
	properties []model.PropertyInfo

	offered int
	sample  [][]int64 // some of the states that it has run on
}

// machine runs a compiled model on states.
type machine struct {
	*compiled
	prover    *prover
	program   *vm.Program // initial, or a copy with room for more tokens
	key       programKey  // of the program that this restricts
	vm        model.Machine
	instances map[uint32]instance

	out model.Successors
	ev  model.Evaluation

	// The state that the machine runs on, in three forms. An empty current means that none is loaded.
	current state
	values  []int64 // the leaves, then the pins; see addPins
	packed  []uint64

	differ  func(dst []vm.Change, from, to []uint64) []vm.Change
	changes []vm.Change // from current to result
	result  state
}

type instance struct {
	rule  *syntax.Rule
	actor int
}

// machineKey is a number of clients, and how many of them exceed a view.
type machineKey struct{ clients, extra int }

func (w *worker) machine(key machineKey) (*machine, error) {
	if m := w.machines[key]; m != nil {
		return m, nil
	}
	c, err := w.compile(key)
	if err != nil {
		return nil, err
	}
	m := &machine{compiled: c, key: c.source, prover: w.prover, result: make(state, w.size(key.clients))}
	m.use(c.initial)
	pins := 0
	if w.effects != nil {
		pins = len(w.ordinals)
	}
	m.values = make([]int64, len(c.leaves)+pins)
	m.out.CoverStmts = make([]bool, c.initial.CoverStmts())
	w.machines[key] = m
	return m, nil
}

// compile returns a model that has only the rules that need the extra clients.
func (p *prover) compile(key machineKey) (*compiled, error) {
	p.compiling.Lock()
	defer p.compiling.Unlock()
	if c := p.programs[key]; c != nil {
		return c, nil
	}
	tree, err := p.tree(key.clients)
	if err != nil {
		return nil, err
	}
	c := &compiled{sizedTree: *tree, source: programKey{clients: key.clients, pins: p.effects != nil}}
	if p.WithoutStalls {
		c.source.form = coarse
	}
	whole, err := p.program(c.source)
	if err != nil {
		return nil, err
	}
	isNeedless := func(r *syntax.Rule) bool {
		// A step that depends on its actor alone is also taken in a view, which comes first.
		unused := p.bounds.solo && key.extra > 0 && p.stats.Taken[r.Index] == 0
		return unused || p.bounds.rules[r.Index] < key.extra
	}
	c.initial = whole.RestrictTo(withRulesOff(withRulesOff(whole.Tree, p.Off), isNeedless))
	c.properties, p.programs[key] = c.initial.Properties(), c
	return c, nil
}

// addPins adds a variable of each ordinal type, which holds the highest token from
// before a step. It reveals the two cases in which a code would stand for different
// tokens before and after: reissuing a dropped token's code now fails, and making
// room for a chosen token moves the pin.
func addPins(m *syntax.Model) {
	for i, t := range m.Ordinals {
		pin := &syntax.VarDecl{Name: fmt.Sprint("pin ", i), Type: t, Slot: len(m.Vars)}
		m.AssignNumber(pin)
		m.Vars = append(slices.Clip(m.Vars), pin)
	}
}

// renumbered reports whether a pin has moved in the last successor.
func (m *machine) renumbered() bool { return slices.ContainsFunc(m.changes, m.movesPin) }

func (m *machine) movesPin(c vm.Change) bool { return c.Position >= len(m.leaves) }

// took counts steps, and discards the machines that omitted their rule as unused.
func (p *prover) took(rule int, steps uint64) {
	isFirstUse := steps > 0 && p.stats.Taken[rule] == 0
	if isFirstUse && p.bounds.solo && p.bounds.rules[rule] > 0 {
		maps.DeleteFunc(p.programs, func(key machineKey, _ *compiled) bool { return key.extra > 0 })
		for _, w := range p.workers {
			maps.DeleteFunc(w.machines, func(key machineKey, _ *machine) bool { return key.extra > 0 })
		}
	}
	p.stats.Taken[rule] += steps
}

func (m *machine) use(p *vm.Program) {
	m.program = p
	m.vm = p.NewMachine()
	m.packed = make([]uint64, p.Words())
	m.instances = map[uint32]instance{}
	m.differ = p.Differ()
	m.current = nil
}

// makeRoom switches to a program with room for more tokens.
func (m *machine) makeRoom() error {
	key := m.key
	key.room++
	whole, err := m.prover.program(key)
	if err != nil {
		return err
	}
	m.key = key
	m.use(whole.RestrictTo(m.program.Tree))
	return nil
}

// run sets m.out to the successors of s, or to the start states if s is nil.
func (m *machine) run(s state) error {
	m.out.Reset()
	if s == nil {
		m.current = nil
		m.vm.Starts(&m.out)
	} else {
		if err := m.pack(s); err != nil {
			return err
		}
		m.vm.Expand(m.packed, &m.out)
	}
	if m.out.NeedRoom {
		m.out.NeedRoom = false
		if err := m.makeRoom(); err != nil {
			return err
		}
		return m.run(s)
	}
	if len(m.out.Failures) == 0 {
		return nil
	}
	f := m.out.Failures[0]
	alarm := &Alarm{Effect: m.describe(f.Failure)}
	if s != nil {
		alarm.Rule, _ = m.instance(f.Instance)
	}
	return alarm
}

// instance returns the rule of an instance, and its first client argument or -1.
func (m *machine) instance(id uint32) (r *syntax.Rule, actor int) {
	if in, ok := m.instances[id]; ok {
		return in.rule, in.actor
	}
	in := m.program.Instance(id)
	r, actor = m.program.Tree.Rules[in.Rule], -1
	if i := slices.IndexFunc(r.Params, func(q *syntax.Quantifier) bool { return q.Type == m.client }); i >= 0 {
		actor = int(in.Args[i])
	}
	m.instances[id] = instance{r, actor}
	return r, actor
}

func (m *machine) describe(f murphi.Failure) string {
	if property, ok := m.traps[f.At.Start]; ok {
		return "violate " + property
	}
	return (&Unsupported{f.At, "cause a failed assertion or a run-time error"}).Error()
}

// violation says what is wrong in the current state, as an [Alarm.Effect], or returns "".
func (m *machine) violation() string {
	m.vm.Evaluate(m.packed, &m.ev)
	if len(m.ev.Failures) > 0 {
		return m.describe(m.ev.Failures[0])
	}
	values := m.ev.Values
	for _, p := range m.properties {
		if p.Kind == syntax.Invariant && slices.Contains(values[:p.Instances], false) {
			return "violate " + p.Name
		}
		values = values[p.Instances:]
	}
	return ""
}

var errUndefined = &Unsupported{What: "an undefined value in a variable that seemed to be always defined"}

// pack makes s the current state.
func (m *machine) pack(s state) error {
	if bytes.Equal(s, m.current) { // a view is checked, and then expanded
		return nil
	}
	m.current = append(m.current[:0], s...)
	for i := range m.leaves {
		l := &m.leaves[i]
		m.values[i] = vm.Undefined
		if code := s[l.offset]; code != 0 {
			m.values[i] = int64(code) + l.bias
		}
	}
	pins := m.values[len(m.leaves):]
	for t := range pins {
		pins[t] = int64(bits.OnesCount64(m.prover.tokens(s, t)))
	}
	if !m.program.Pack(m.values, m.packed) { // its tokens are ranked, so those fit
		m.current = nil
		return errUndefined
	}
	return nil
}

// successor returns state i of m.out. It is valid until the next call.
func (m *machine) successor(i int) (state, error) {
	words := len(m.packed)
	m.findChanges(m.out.States[i*words : (i+1)*words])
	copy(m.result, m.current)
	for _, c := range m.changes {
		if m.movesPin(c) {
			continue
		}
		l := &m.leaves[c.Position]
		code := c.N - l.bias
		if c.N == vm.Undefined {
			code = 0
		} else if code < 1 || code > l.limit {
			return nil, &Unsupported{l.in, fmt.Sprintf("%s, which goes beyond the first %d values of its type", l.in.Name, l.limit)}
		}
		m.result[l.offset] = byte(code)
	}
	return m.result, nil
}

// findChanges sets m.changes for a packed successor. In a start state, every value is new.
func (m *machine) findChanges(next []uint64) {
	m.changes = m.changes[:0]
	if len(m.current) > 0 {
		m.changes = m.differ(m.changes, m.packed, next)
		return
	}
	m.program.Unpack(next, m.values)
	for position, n := range m.values {
		m.changes = append(m.changes, vm.Change{Position: position, N: n})
	}
}

// sample keeps ever fewer of the states that m has just run on, for the cross-check.
func (w *worker) sample(m *machine) {
	w.out.runs++
	if w.out.runs&(w.out.runs-1) != 0 {
		return
	}
	values := slices.Clone(m.values)
	w.later(func() {
		m.offered++
		if m.offered < 8 || m.offered&(m.offered-1) == 0 {
			m.sample = append(m.sample, values)
		}
	})
}

// crossCheck compares the machines with the interpreter on some of the states that
// they expanded, the latest first.
func (p *prover) crossCheck() error {
	keys := slices.SortedFunc(maps.Keys(p.programs), func(a, b machineKey) int { return cmp.Or(a.clients-b.clients, a.extra-b.extra) })
	budget := crosscheck.Budget(p.stats.States*int64(len(p.stats.Taken))) / len(keys)
	for _, key := range keys {
		m := p.programs[key]
		slices.Reverse(m.sample)
		whole := m.initial
		if p.WithoutStalls { // the interpreter has stalls, so it is compared with the program that m simulates
			var err error
			whole, err = p.checkSimulation(m)
			if err != nil {
				return err
			}
		}
		if _, err := crosscheck.States(whole, true, budget, m.sample); err != nil {
			return err
		}
	}
	return nil
}
