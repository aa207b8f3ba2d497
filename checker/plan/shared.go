package plan

import (
	"sync/atomic"

	"lockcheck/checker/plan/internal/recent"
)

// shared holds the type-checked models, programs and small results of the whole process. Each is a function of
// its key alone, and is never modified. So what the cache holds changes only how long a check takes.
var shared = recent.New(sharedBytes)

// sharedBytes is enough for the models and programs of a table's row, with its advice.
const sharedBytes = 40 << 20

// An owner identifies a family or a program in the keys of what is derived from it. A pointer would keep it
// in memory after its eviction.
type owner uint64

var owners atomic.Uint64

func newOwner() owner { return owner(owners.Add(1)) }

// A sharedKey is the key of one thing that belongs to an owner.
type sharedKey struct {
	owner   owner
	kind    string
	details string
}
