package subject

import (
	"io/fs"
	"slices"
	"sync"

	"go.yaml.in/yaml/v3"

	"lockcheck/checker/request"
	"lockcheck/model/murphi/syntax"
	"lockcheck/specs"
)

// The properties of the requirements. A model of the client's loop decides them, and not the lock's own.
const (
	KeepsLock = "keeps-lock" // the holder keeps the lock through the --outage
	FailsOver = "fails-over" // a waiter takes over within --max-failover
)

// IsRequirement reports whether a property is that of the request's --outage or --max-failover.
func IsRequirement(r *request.Request, property string) bool {
	return property == KeepsLock && r.Outage != "" || property == FailsOver && r.MaxFailover != ""
}

// RequirementFlag returns the flag, outage or max-failover, that makes a check decide a property, or "".
func RequirementFlag(property string) string {
	switch property {
	case KeepsLock:
		return "outage"
	case FailsOver:
		return "max-failover"
	}
	return ""
}

// DeclaresTakeover reports whether a lock states its takeover time, in the catalogue or with `--! takeover`.
// That is enough to decide --max-failover without a model of its loops.
func DeclaresTakeover(e specs.Entry, m *syntax.Model) bool {
	return len(e.Takeover.Waits) > 0 || len(m.Head.Takeovers) > 0
}

// HasLoops reports whether the renewal and retry loops of a library entry are modelled, which
// --outage needs.
func HasLoops(entry string) bool { return slices.Contains(entriesWithLoops(), entry) }

// entriesWithLoops reads only the names from the file whose other keys package availability reads.
var entriesWithLoops = sync.OnceValue(func() (entries []string) {
	text, _ := fs.ReadFile(specs.Loops(), "loop/products.yaml") // embedded
	var groups []struct{ Entries []string }
	if err := yaml.Unmarshal(text, &groups); err != nil {
		panic(err) // any test finds this
	}
	for _, g := range groups {
		entries = append(entries, g.Entries...)
	}
	return entries
})
