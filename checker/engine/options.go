package engine

import (
	"cmp"
	"runtime"

	"lockcheck/checker"
	"lockcheck/checker/bfs"
	"lockcheck/checker/bfs/liveness"
	"lockcheck/checker/visited"
	"lockcheck/model"
	"lockcheck/model/murphi/syntax"
)

// Options say how to check. The zero value asks for a complete search with
// every core. Which properties are checked is up to the System: it is compiled
// with those that were asked for.
type Options struct {
	// Tree is the checked tree that the system was compiled from. Names come
	// from it, and traces are replayed on it. Without it traces hold rule
	// instances and names only.
	Tree *syntax.Model
	// Ranks says that ordinals stand for their order only (see package model);
	// for the replay.
	Ranks bool

	// First stops the search at the end of the first level with a violation.
	First bool
	// ViolationBudget stops the search at the end of the first level at which a
	// violation is known and more than this many states have been visited. The
	// result is Unsafe with a [LimitBudget], and the remaining properties are
	// Undecided. It never stops a search without a violation. 0 means no budget.
	ViolationBudget int64
	// Awaited names properties that must all be violated before ViolationBudget applies.
	Awaited  []string
	Deadlock checker.Deadlock
	// Decisive names a property whose violation ends an untimed search as First
	// does, because no other violation would be shown in its place. With NoTraces
	// it also ends a timed search.
	Decisive string
	// Strict makes a result without violation incomplete when a cover was
	// never reached.
	Strict bool
	// SliceAfter is the number of states beyond which an untimed search may finish
	// without the variables that no undecided property depends on. That changes the
	// counts, but no decision or trace. It has no effect if it is 0, or with Run,
	// Cluster or DeadlockStuttering.
	SliceAfter int64
	// SliceEarly tries the slice once long before SliceAfter, if the search grows fast. That
	// slice ends the search only if it exceeds SliceAfter itself, so smaller searches keep their counts.
	SliceEarly bool
	// Enough, if set, is asked before each level of a local, untimed search that has found no
	// violation. It gets the result that the search has if it ends there, with a [LimitBudget], and
	// returns true to end it. It may use spare bytes for a search of its own; 0 means no limit.
	// searched is the system that the search runs on by then, which may be a slice.
	Enough func(soFar *checker.Result, searched model.System, spare int64) bool

	// NoTraces leaves out the counterexamples, which can cost more than a small search.
	NoTraces bool
	// NaturalOrder reorders the steps of each counterexample for a reader: see
	// [lockcheck/model/retell.Reorder].
	NaturalOrder bool
	// AllShortest asks how many shortest counterexamples every violated property
	// has.
	AllShortest bool
	// Next asks for another counterexample than the first: of the shortest
	// ones, up to names, the one that comes so many places later in the order in
	// which the first is the first. A property that has none so late shows its
	// first one. It also asks how many there are.
	Next int

	// MaxStates stops the search at the end of the level in which it is
	// passed. 0 means no limit.
	MaxStates int64
	// MaxZonesOfState stops a timed search as MaxStates does, once a single state has more zones. It needs
	// MaxStates too. 0 means no limit.
	MaxZonesOfState int
	// MaxDepth is the last level that is visited; nil means no limit.
	MaxDepth *int
	// Memory is a working limit in bytes on visited states and levels. 0
	// means no limit. Beyond it the search goes on in files, if there are any,
	// and else it ends.
	Memory int64
	// Spill, if set, opens a directory for the files of the search. It is
	// called once, when Memory runs short.
	Spill func() (visited.Directory, error)
	// Cache, if set, keeps decoded blocks for look-ups of single states. The
	// result does not depend on it.
	Cache visited.Cache
	// Run, if set, keeps the search in a directory. Spill is not used then.
	Run *visited.RunDir
	// Cluster, if set, runs the search; Run must be nil. Liveness and
	// counterexamples are still computed locally.
	Cluster bfs.Cluster

	// Workers is the number of goroutines; 0 means one per core. The result
	// does not depend on it.
	Workers int
	// Progress, if set, is called now and then during the search, from the
	// goroutine that called Check.
	Progress func(checker.Progress)

	// Overrides for tests.
	tuning   *visited.Tuning
	liveness *liveness.Limits
}

func (o *Options) workers() int {
	if o.Workers > 0 {
		return o.Workers
	}
	return runtime.GOMAXPROCS(0)
}

// livenessLimits gives the liveness analysis its shares of the memory.
func (o *Options) livenessLimits() liveness.Limits {
	if o.liveness != nil {
		return *o.liveness
	}
	const assumed = 2 << 30 // without a limit, the machine's memory is unknown
	memory := cmp.Or(o.Memory, assumed)
	return liveness.Limits{IndexBytes: memory / 3, CacheBytes: memory / 8}
}
