package verify

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"
	"time"

	"lockcheck/checker"
	"lockcheck/checker/report"
	"lockcheck/model/murphi"
	"lockcheck/model/murphi/syntax"
)

// Request says what to check about a target. The zero value requests the
// target's default faults and properties, arbitrary timing and no limits.
type Request struct {
	Variant    string            // a named set of parameters that the model declares
	Params     map[string]string // parameters and durations, by flag name
	Faults     string            // "default", "none", "all" or KIND[=N],...
	Properties []string          // checked instead of the defaults; or just "all"
	Invariants []string          // Murphi expressions, checked in addition
	Cover      string            // search for a trace to this cover instead of a violation
	Timed      bool              // use the durations (--timing bounded)
	Prove      bool              // decide safety for any number of clients
	Fair       bool              // also decide leads-to properties, under weak fairness
	NoRanks    bool              // keep token values, not only their order
	NoSymmetry bool              // keep states that differ only in client names

	// Config names a deployed file with the product's options. Params override it, and
	// may use the product's names and units too.
	Config string
	// ConfigFiles are further such files. All are read as one.
	ConfigFiles []ConfigFile
	// Origins says how [Target.Resolve] read each such value. Results show it.
	Origins []string
	// Caveats holds what Resolve found of such values, such as that one has no effect.
	Caveats report.CaveatList

	// Pause, such as "15s", makes the check timed, with one pause of at most that
	// length per hold. Delay does the same for one message. They add to Faults, which
	// then means none if it is empty.
	Pause, Delay string
	// Outage requires that the holder keeps the lock through an outage of the store of
	// that length, and MaxFailover that a waiting client takes over from a dead holder
	// within it. With either, safety is checked only if the request is timed or names
	// faults or properties.
	Outage, MaxFailover string
	// LoopOptions holds the product's options that only those two depend on.
	// [Target.Resolve] moves them here from Params.
	LoopOptions map[string]string
	// Fencing selects the protocol's fencing guard.
	Fencing bool

	// Deadlock says which states are deadlocks. If nil, a protocol has none and a
	// plain Murphi model has those that Rumur reports.
	Deadlock *checker.Deadlock

	Limits

	// Progress, if set, is called periodically during every search.
	Progress func(Progress) `json:"-"`
}

// Limits say how far a search goes and which resources it may use.
type Limits struct {
	MaxStates int64         // stop after the level that exceeds this; 0 is unlimited
	MaxDepth  *int          // the last level to visit; nil is unlimited
	Timeout   time.Duration // 0 is unlimited

	First bool // stop after the first level with a violation
	// Quick stops a search that has found a violation once it exceeds a fixed
	// number of states. The verdict is the same, but other properties may be left
	// undecided.
	Quick bool
	// Selected stops a search as Quick does, but only once every selected property
	// is violated. It leaves undecided only what the request does not name:
	// assertions, run-time errors, deadlocks and covers. It has no effect on a
	// request for "all" properties.
	Selected bool
	// Headline stops a search as soon as [report.Report.Violation] is known.
	Headline bool
	// SliceAfter is the number of states beyond which a search may drop the variables
	// that no undecided property depends on. It changes only counts. 0 is 500,000.
	SliceAfter int64
	Strict     bool // report INCOMPLETE instead of SAFE if a cover is never reached

	AllShortest bool  // count the shortest counterexamples
	Next        int64 // return the counterexample this many places after the first

	Workers  int64  // 0 is one per core, as far as Memory allows; the result does not depend on it
	Memory   int64  // bytes for states; 0 is [DefaultMemory]
	InMemory bool   // stop at Memory instead of continuing in temporary files
	RunDir   string // checkpoint the search in this directory
	Resume   bool   // continue from the checkpoint in RunDir, if there is one

	cluster checker.Cluster // set during [Plan.CheckOn]

	CacheStats io.Writer // if set, receives the hit rate of the block cache
}

// Progress reports how far a search has come.
type Progress struct {
	checker.Progress
	Task string // names a secondary search: "margin", "--faults pause"
}

// validate rejects invalid limits and combinations, whatever the model.
func (r *Request) validate() error {
	invalid := func(flag, message string) error { return &RequestError{Flag: flag, Err: errors.New(message)} }
	switch {
	case min(r.MaxStates, r.Workers, r.Memory, int64(r.Timeout)) < 0 || r.MaxDepth != nil && *r.MaxDepth < 0:
		return invalid("", "a limit must not be negative")
	case r.Next < 0 || r.Next > checker.MostNext:
		return invalid("next", fmt.Sprintf("--next must be from 0 to %d", checker.MostNext))
	case r.Timed && r.Deadlock != nil && *r.Deadlock != checker.DeadlockOff:
		return invalid("deadlock", fmt.Sprintf("--deadlock %s: deadlock detection needs --timing any", r.Deadlock))
	case r.Timed && (r.RunDir != "" || r.Resume):
		return invalid("run-dir", "--run-dir and --resume are for --timing any: a timed search stays in memory")
	case r.Timed && (r.AllShortest || r.Next > 0):
		return invalid("all-shortest", "--all-shortest and --next are for --timing any: a timed trace has infinitely many timings")
	case r.HasRequirements() && (r.Cover != "" || r.Prove || r.RunDir != "" || r.AllShortest || r.Next > 0):
		return r.refuseRequirements("--cover, --prove, --run-dir, --all-shortest or --next")
	case r.Resume && r.RunDir == "":
		return invalid("resume", "--resume needs --run-dir, the directory of the search")
	}
	return cmp.Or(r.validateProof(), r.validateFair())
}

// normalize respells the variant and parameter values as the model does, also those in
// its own variants and repairs.
func (r *Request) normalize(m *murphi.Model) {
	var variants []string
	var presets [][]syntax.ParamValue
	for _, repair := range m.Head.Repairs {
		presets = append(presets, repair.Params)
	}
	for _, v := range m.Head.Variants {
		variants, presets = append(variants, v.Name), append(presets, v.Params)
	}
	r.Variant = respell(r.Variant, variants)
	r.Params = maps.Clone(r.Params)
	for _, info := range murphi.Params(m) {
		if value, ok := r.Params[info.Flag]; ok {
			r.Params[info.Flag] = respell(strings.TrimSpace(value), info.Values)
		}
		for _, preset := range presets {
			for i, p := range preset {
				if p.Flag == info.Flag {
					preset[i].Value = respell(p.Value, info.Values)
				}
			}
		}
	}
}

// respell returns the known name that differs from name only in case and word
// separators, or name itself.
func respell(name string, known []string) string {
	if slices.Contains(known, name) {
		return name
	}
	folded := fold(name)
	for _, k := range known {
		if fold(k) == folded {
			return k
		}
	}
	return name
}

// fold turns " TTL fencing" and "ttl_fencing" into "ttl-fencing".
func fold(name string) string {
	return strings.Join(strings.Fields(strings.ReplaceAll(strings.ToLower(name), "_", " ")), "-")
}
