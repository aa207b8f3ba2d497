package checker

import "slices"

// Proof describes an attempt to decide safety for any number of clients. Unless the
// verdict is Unsafe or Asked is set, the result's states are views: see docs/reference/proofs.md.
type Proof struct {
	Type string // the scalarset of clients; "" if the model has none
	// Clients is the number of clients in the counterexample. Without one, every
	// number up to it was searched completely, from 1 or from Default.
	Clients int
	// Width is the number of clients in a view, besides those that global
	// variables name. It is 0 if no views were computed.
	Width int
	// Model is the library file that restates the spec for the abstraction, or "" if
	// the spec was used as it is.
	Model string

	// Asked is "any" or a number, if the proof follows a check with the Default number of clients.
	// The result's counts are then those of an exact search. Views counts the states of the proof,
	// if one succeeded.
	Asked   string `json:",omitempty"`
	Default int    `json:",omitempty"`
	Views   int64  `json:",omitempty"`
	// LivenessClients is, if Asked is set, the most clients with which liveness and deadlocks were decided.
	LivenessClients int `json:",omitempty"`
}

// AwaitsProof reports whether some property is [PropertyResult.Unproved].
func (r *Result) AwaitsProof() bool {
	return slices.ContainsFunc(r.Properties, func(p PropertyResult) bool { return p.Unproved })
}

// The kinds of Limit that leave a proof undecided. Its Value gives the details.
const (
	LimitUnsupported = "unsupported" // the model is outside the supported fragment
	LimitAbstraction = "abstraction" // a violation in the abstraction was not confirmed
)
