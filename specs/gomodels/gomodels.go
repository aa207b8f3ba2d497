// Package gomodels has the core lock protocols as Go models. They are examples: copy
// this file and a protocol's, and change the step in which your client differs.
// Their states and steps may change in any release.
//
// The models have no clock. Instead they assume that work fits in the lease, so a
// lease can expire only once a fault has made its holder late, or the holder is gone.
// Likewise a write reaches storage at once, unless a fault delays it.
//
// Among equally short counterexamples, a result prefers the steps that were declared
// first. So each model declares the pause, its most common fault, before the others.
package gomodels

import "fmt"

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
	writing    // its write is delayed on the way to storage
	unanswered // it waits for the response to a lost write
	releasing
)

func (p phase) String() string {
	return [...]string{"idle", "acquiring", "waiting", "working", "writing", "unanswered", "releasing"}[p]
}

func (p phase) usesLock() bool { return p == working || p == writing || p == unanswered }

// A write carries its acquisition, because its client may have a later one when it arrives.
type write struct{ Token, Acquisition uint8 }

// history lets an invariant see a stale write. No party reads it. It numbers the acquisitions
// in their true order, because a broken lock's tokens may repeat or go back.
type history struct {
	Acquisitions uint8
	Newest       uint8 // the latest acquisition that has written
	Stale        bool  // an earlier one wrote after it
}

// acquire returns the next number. Call it in every step that lets a client start work.
func (h *history) acquire() uint8 {
	h.Acquisitions++
	return h.Acquisitions
}

func (h *history) write(acquisition uint8) {
	if acquisition == 0 {
		panic("a step that lets a client start work must call History.acquire")
	}
	h.Stale = h.Stale || acquisition < h.Newest
	h.Newest = max(h.Newest, acquisition)
}
