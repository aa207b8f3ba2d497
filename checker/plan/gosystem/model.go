package gosystem

import (
	"fmt"
	"reflect"
	"slices"

	"lockcheck/model"
	"lockcheck/model/gomodel"
	"lockcheck/model/murphi/syntax"
)

// Go compiles generic code again for each type of state, in every program or test that has a model.
// So only this file and validate.go know that type. The others see states as words.

// Model is a valid Go model whose functions take plain states.
type Model struct {
	label
	layout
	stateType   reflect.Type
	startStates [][]uint64 // without counters of faults
	startText   string     // the start states as Go prints them
	assumptions []string

	declaredSteps      []declaredStep
	declaredConditions []condition
	clients            []client
	typed              typedFunctions
	busy               func(state []uint64) uint8 // a bit for each client that waits or works; nil without an observer
	stopped            func(state []uint64) uint8 // likewise, for each that has stopped for good
}

type declaredStep struct {
	label
	party, fault string
	optional     bool
	guard        func(state []uint64) bool
	effect       func(state []uint64)
	says         func(before, after []uint64) string // or nil
	saysAt       label
}

type condition struct {
	label
	holds func(state []uint64) bool
	kind  syntax.PropKind
	index int // among the declared conditions

	onRequest bool // only a check that selects it has it
	byName    bool // likewise, but "all" does not select it
}

// isProperty reports whether a run can violate the condition. The others only have to be reached.
func (c *condition) isProperty() bool { return c.kind != syntax.Cover }

// mutualExclusion is the property that every model with clients has, unless it declares its own.
const mutualExclusion = "mutual-exclusion"

type client struct {
	label
	believes, holds func(state []uint64) bool
}

// Load validates a model.
func Load[S any](m *gomodel.Model[S]) (*Model, error) {
	if m == nil || m.Definition().Starts == nil {
		return nil, errNoStart
	}
	def := m.Definition()
	stateType := reflect.TypeFor[S]()
	layout, err := newLayout(stateType)
	if err != nil {
		return nil, label(def.Label).errorf("%w", err)
	}
	if err := validate(m); err != nil {
		return nil, err
	}

	typed := &functionsOf[S]{}
	loaded := &Model{
		label: label(def.Label), layout: layout, stateType: stateType,
		startText: fmt.Sprintf("%+v", def.Starts), assumptions: def.Assumptions, typed: typed,
	}
	for _, start := range def.Starts {
		state := make([]uint64, len(layout.mask))
		*view[S](state) = start
		layout.clearPadding(state)
		loaded.startStates = append(loaded.startStates, state)
	}

	for _, d := range def.Steps {
		effect := def.EffectOf(d)
		typed.steps = append(typed.steps, typedStep[S]{d.Guard, effect})
		loaded.declaredSteps = append(loaded.declaredSteps, declaredStep{
			label: label(d.Label), party: d.Party, fault: d.Kind,
			guard:  onWords(d.Guard),
			effect: func(state []uint64) { effect(view[S](state)) },
		})
	}
	for _, d := range def.Sentences {
		described := &loaded.declaredSteps[d.Step]
		described.says = func(before, after []uint64) string { return d.Text(*view[S](before), *view[S](after)) }
		described.saysAt = label(d.Label)
	}
	for _, d := range def.Optionals {
		loaded.declaredSteps[d.Step].optional = true
	}

	for i, d := range slices.Concat(def.Conditions, def.Observed.OnRequest) {
		c := condition{label: label(d.Label), holds: onWords(d.Holds), kind: syntax.Cover, index: i, onRequest: i >= len(def.Conditions)}
		if c.onRequest && slices.ContainsFunc(loaded.declaredConditions, func(own condition) bool { return own.Name == c.Name }) {
			break // the model has its own property of that name
		}
		switch {
		case d.Invariant:
			c.kind = syntax.Invariant
		case d.Recoverable:
			c.kind = syntax.Liveness
		}
		typed.conditions = append(typed.conditions, d.Holds)
		loaded.declaredConditions = append(loaded.declaredConditions, c)
	}
	isExclusion := func(c condition) bool { return c.Name == mutualExclusion }
	if len(def.Clients) > 0 && !slices.ContainsFunc(loaded.declaredConditions, isExclusion) {
		holds := func(state S) bool {
			believers := 0
			for _, client := range def.Clients {
				if client.Believes(state) {
					believers++
				}
			}
			return believers <= 1
		}
		c := condition{label: label(def.Clients[0].Label), holds: onWords(holds), kind: syntax.Invariant, index: len(typed.conditions), byName: true}
		c.Name = mutualExclusion
		typed.conditions = append(typed.conditions, holds)
		loaded.declaredConditions = append(loaded.declaredConditions, c)
	}
	for _, d := range def.Clients {
		loaded.clients = append(loaded.clients, client{label(d.Label), onWords(d.Believes), onWords(d.Holds)})
	}
	if busy := def.Observed.Busy; busy != nil {
		loaded.busy = func(state []uint64) uint8 { return busy(*view[S](state)) }
		loaded.stopped = func(state []uint64) uint8 { return def.Observed.Stopped(*view[S](state)) }
	}
	return loaded, nil
}

func onWords[S any](predicate func(S) bool) func([]uint64) bool {
	return func(state []uint64) bool { return predicate(*view[S](state)) }
}

// typedFunctions has what needs the type of a state. The search's loops are among them, because a
// wrapper around each of the user's functions would add a call and a copy of the state.
type typedFunctions interface {
	// runSteps fills m.successors and m.rules for a plain state, from the step first on, and counts them in m.taken.
	runSteps(m *machine, first int, state []uint64)
	// evaluate appends the value of each condition to ev.
	evaluate(conditions []condition, state []uint64, ev *model.Evaluation)
	// text returns a state as Go prints it.
	text(state []uint64) string
}

type functionsOf[S any] struct {
	steps      []typedStep[S]
	conditions []func(S) bool
}

type typedStep[S any] struct {
	guard  func(S) bool
	effect func(*S)
}

func (f *functionsOf[S]) runSteps(m *machine, first int, state []uint64) {
	// Go would copy *view(state) twice for each call, and the second copy would wait for the first.
	current := *view[S](state)
	steps := m.system.steps
	typed := f.steps[:len(steps)]
	for i := first; i < len(steps); i++ {
		st := steps[i]
		m.running = i
		isUnwanted := m.noFaults && (st.fault != "" || st.optional)
		if st.off || isUnwanted || !typed[i].guard(current) || st.spent(state) {
			continue
		}
		next := m.successors[m.taken*len(state):][:len(state)]
		*view[S](next) = *view[S](state)
		for counter := len(m.system.mask); counter < len(state); counter++ {
			next[counter] = state[counter]
		}
		typed[i].effect(view[S](next))
		st.count(next)
		m.rules[m.taken] = uint32(i)
		m.taken++
	}
}

func (f *functionsOf[S]) evaluate(conditions []condition, state []uint64, ev *model.Evaluation) {
	current := *view[S](state)
	for i := range conditions {
		c := &conditions[i]
		holds := f.conditions[c.index](current)
		ev.Values = append(ev.Values, holds)
		if holds != c.isProperty() { // a property is false, or a Reachable is true
			ev.Quiet = false
		}
	}
}

func (*functionsOf[S]) text(state []uint64) string { return fmt.Sprintf("%+v", *view[S](state)) }
