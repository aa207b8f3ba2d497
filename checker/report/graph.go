package report

import "lockcheck/checker"

// StateGraph is a whole transition system that is small enough to draw.
type StateGraph struct {
	States []GraphState // in discovery order
	Edges  []GraphEdge  // by source state, then in the order of the rules
}

// GraphState is a state of a StateGraph.
type GraphState struct {
	State    checker.State
	Depth    int
	Start    bool
	Violates []string // names of the properties that are false here
}

// GraphEdge is a transition of a StateGraph.
type GraphEdge struct {
	From, To int
	Step     checker.Step // Rule, Args, Actor, Fault and Line
}

// Fold is a transition system whose states are grouped into classes. Every state
// is counted in one class and every transition in one edge.
type Fold struct {
	By           string // what the states of a class have in common: "phases"
	States       int
	Transitions  int64
	Depth        int
	Classes      []FoldClass // in discovery order
	Edges        []FoldEdge  // by source, then by target
	Dropped      int64       // transitions that an assume drops
	FailedStarts int         // start states that fail
	Bounded      bool        // the bound on tokens cut the search short
}

// FoldClass is a group of states.
type FoldClass struct {
	Lines    []string // what they have in common
	Alarming []string // what they have in common that is dangerous
	States   int
	Note     string    // follows the count: ", from depth 3"
	Start    bool      // a start state is among them
	Violates []Tallied // the number of violating states, by property
}

// FoldEdge is all transitions from one class to another, or all that fail.
type FoldEdge struct {
	From, To int       // To is -1 for steps that fail
	Fails    string    // what they violate, if they fail
	Back     bool      // it stands for the transitions to this and earlier classes
	Rules    []Tallied // in the order of the model
	Faults   bool      // all of them are faults
}

// Tallied is a name with a count.
type Tallied struct {
	Name  string
	Count int
}
