// Package gomodels has the core lock protocols as Go models. They are examples: copy
// this file and a protocol's, and change the step in which your client differs.
// Their states and steps may change in any release.
//
// The models have no clock. Instead they assume that work fits in the lease, so a
// lease can expire only once a fault has made its holder late, or the holder is gone.
// Likewise a write reaches storage within the lease, unless a fault holds it up. Sending it is a step
// of its own, so that a pause fits between a check of the lock and the write.
//
// An [observe.Observer] finds the stale writes. The models declare their own properties instead of
// calling [observe.Judge], because stored baselines list them.
//
// Among equally short counterexamples, a result prefers the steps that were declared
// first. So each model declares the pause, its most common fault, before the others.
package gomodels

import (
	"fmt"
	"slices"

	"lockcheck/model/gomodel/observe"
)

// maxClients is the most clients that a model may have. Each takes their number as an argument.
const maxClients = 3

// maxAttempts bounds the attempts to acquire the lock, so that the states are finite.
const maxAttempts = 3

func bounds(clients, attempts int) string {
	return fmt.Sprintf("%d clients make at most %d attempts in all, and write once per acquisition", clients, attempts)
}

func clientName(c int) string { return string(rune('A' + c)) }

// phase is where a client is in its code.
type phase uint8

const (
	idle phase = iota
	acquiring
	waiting
	working
	writing    // its write is on the way to storage
	unanswered // it waits for the response to a lost write
	releasing
)

func (p phase) String() string {
	return [...]string{"idle", "acquiring", "waiting", "working", "writing", "unanswered", "releasing"}[p]
}

func (p phase) usesLock() bool { return p == working || p == writing || p == unanswered }

// data is the number of the one resource that the locks protect.
const data = 0

// A write carries its stamp, because its client may have acquired the lock again when it arrives.
type write struct {
	Token   uint8
	Stamp   observe.Stamp
	Attempt uint8 // in which its client sent it; 0 if there is no write
}

// hasWrite reports whether a write of an attempt is on its way. If its client has crashed, it still
// arrives within the lease.
func hasWrite(sent [maxClients]write, attempt uint8) bool {
	return slices.ContainsFunc(sent[:], func(w write) bool { return w.Attempt == attempt })
}

// count returns how many clients match.
func count[C any](clients [maxClients]C, matches func(C) bool) (n int) {
	for _, c := range clients {
		if matches(c) {
			n++
		}
	}
	return n
}
