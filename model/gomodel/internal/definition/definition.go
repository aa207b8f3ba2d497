// Package definition holds what a Go model has declared. It is internal so that
// it can change without breaking users' models.
package definition

// Model lists the declarations of a model, in their order. They may be invalid.
type Model[S any] struct {
	Label
	Starts      []S
	Steps       []Step[S]
	Sentences   []Sentence[S]
	Optionals   []Optional
	Conditions  []Condition[S]
	Clients     []Client[S]
	Assumptions []string

	// AfterStep points to a function that follows every effect, or to nil. Package observe sets it
	// through a copy of the definition.
	AfterStep *func(*S)
	// Observed is never nil. Package observe fills it in the same way.
	Observed *Observed[S]
}

// Observed is what only a model with an observer has.
type Observed[S any] struct {
	// Busy returns a bit for each client that waits or is in a job. It may be nil.
	Busy func(S) uint8
	// Stopped returns a bit for each client that has stopped for good. It is set if Busy is.
	Stopped func(S) uint8
	// OnRequest are invariants that a check includes only if it selects them.
	OnRequest []Condition[S]
}

// EffectOf returns all that a step does to a state.
func (m Model[S]) EffectOf(step Step[S]) func(*S) {
	after := *m.AfterStep
	if after == nil {
		return step.Effect
	}
	return func(s *S) {
		step.Effect(s)
		after(s)
	}
}

// Label is the name of a declaration and its position in the user's source.
type Label struct {
	Name, File string
	Line       int
}

// Step is a step or a fault. Its name is its sentence.
type Step[S any] struct {
	Label
	Party  string
	Fault  bool
	Kind   string // of a fault
	Guard  func(S) bool
	Effect func(*S)

	Conditions int // how many were declared before it; 0 for a fault
}

// Sentence describes a step by the states before and after it.
type Sentence[S any] struct {
	Label
	Step int // an index of Steps, or -1 if no step was declared before it
	Text func(before, after S) string
}

// Optional marks a step that no goal may rely on.
type Optional struct {
	Label
	Step       int // an index of Steps, or -1 if no step was declared before it
	Conditions int // how many were declared before it
}

// Condition is an invariant, a goal that must stay within reach, or else a condition
// that some state must satisfy.
type Condition[S any] struct {
	Label
	Invariant   bool
	Recoverable bool
	Holds       func(S) bool
}

// Client describes a party's relation to the lock.
type Client[S any] struct {
	Label
	Believes, Holds func(S) bool
}
