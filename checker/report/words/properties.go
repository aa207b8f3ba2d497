package words

import (
	"fmt"
	"slices"
)

// A Property says what one of the library's properties means for the user, in clauses.
type Property struct {
	Holds, Fails string
	Harm         string // completes "this fault can still ..."
	// Remedy says what helps where no flag of the lock does, as a sentence, or is empty.
	Remedy string
}

// A token fetched apart from the grant does not order the holders (see ttl-second-command),
// so the advice is to move both.
const consensusToken = "Take the lock and its fencing token from etcd or ZooKeeper."

// Idempotent is the remedy where two holders can both do the work.
const Idempotent = "Make the work idempotent: record it under a unique key, in the same transaction as its effect."

// properties are by name, or by the spec's file and the name where a spec has its own meaning.
var properties = map[string]Property{
	"no-stale-write": {"an old holder never overwrites a newer holder's data", "an old holder can overwrite a newer holder's data", "overwrite data", consensusToken},
	"no-lost-update": {"no update overwrites another that it did not read", "an update can be lost", "lose an update", ""},
	"no-cross-resource-stale-write": {
		"an old holder never writes one resource after a newer holder wrote the other",
		"an old holder can write one resource after a newer holder wrote the other", "cause such a write", "",
	},
	"no-reverted-write":          {"a holder's later write is never undone", "a copy of a holder's earlier write can overwrite its later one", "overwrite data", ""},
	"grant-exclusion":            {"the lock is never granted to two clients at once", "the lock can be granted to two clients at once", "grant the lock twice", ""},
	"tokens-increase":            {"each fencing token is higher than all earlier ones", "a fencing token can repeat or go back", "make a token repeat", ""},
	"no-wrong-refusal":           {"storage never rejects the current holder", "storage can reject the current holder", "lock the holder out", ""},
	"applied-in-order":           {"a holder's writes are applied once and in order", "a holder's own write can be applied twice or out of order", "repeat a write", ""},
	"applied-once":               {"each update is applied at most once", "an update can be applied twice", "repeat an update", ""},
	"no-false-start":             {"a client starts work only if it has the lock", "a client can start work without the lock", "let a client start without the lock", ""},
	"no-wrong-release":           {"a client never releases or renews another's lock", "a client can release or renew another's lock", "release another's lock", ""},
	"recoverable":                {"the lock never gets stuck", "the lock can get stuck for good", "leave the lock stuck", ""},
	"mutual-exclusion":           {"two clients never act as holder at once", "two clients can act as holder at once", "give two holders", Idempotent},
	"no-write-after-newer-grant": {"no write lands after the lock has moved on", "a write can land after the lock has moved on", "let such a write land", ""},
	"no-lost-write":              {"a committed write is never lost", "a committed write can be lost", "lose a committed write", "Use synchronous replication."},
	"no-orphan-key":              {"a release leaves no key behind", "a node can keep a key that no release deletes", "leave a key behind", ""},
	"fifo":                       {"waiters get the lock in the order in which they asked", "a waiter can overtake an earlier one", "let a waiter overtake", ""},
	"no-herd":                    {"a release wakes only the next waiter", "a release can wake several waiters", "wake several waiters", ""},
	"starvation-freedom":         {"every client keeps getting the lock", "a client can wait for the lock forever", "starve a client", ""},

	"cron-lock.murphi runs-once":        {"the job never runs twice for one scheduled time", "the job can run twice for one scheduled time", "run the job twice", Idempotent},
	"sqs.murphi runs-once":              {"a message is never processed twice", "a message can be processed twice", "process a message twice", Idempotent},
	"sqs.murphi recoverable":            {"no message gets stuck", "a message can get stuck for good", "leave a message stuck", ""},
	"patroni.murphi no-stale-write":     {"an old primary never commits after a new one has", "an old primary can commit after a new one has", "let an old primary commit", ""},
	"patroni.murphi mutual-exclusion":   {"two servers are never primary at once", "two servers can be primary at once", "give two primaries", ""},
	"patroni.murphi recoverable":        {"the cluster can always get a primary", "the cluster can be left without a primary", "leave no primary", ""},
	"rwlock.murphi mutual-exclusion":    {"a writer never works beside another holder", "a writer can work beside another holder", "let a writer overlap a holder", ""},
	"semaphore.murphi mutual-exclusion": {"no more clients work than there are permits", "more clients can work than there are permits", "exceed the permits", ""},
	"semaphore.murphi recoverable":      {"no permit is lost", "a permit can be lost for good", "lose a permit for good", ""},
	"cron-lock.murphi mutual-exclusion": {"two nodes never run the job at once", "two nodes can run the job at once", "overlap two runs", ""},
	"sqs.murphi mutual-exclusion":       {"two consumers never process a message at once", "two consumers can process a message at once", "overlap two consumers", ""},
	"cas.murphi mutual-exclusion":       {"two clients never compute an update at once", "two clients can compute an update at once", "overlap two updates", ""},
}

// PropertyOf describes a property of one of the library's specs.
func PropertyOf(spec, name string) (Property, bool) {
	property, ok := properties[spec+" "+name]
	if !ok {
		property, ok = properties[name]
	}

	// Do not tell the users of etcd or ZooKeeper to move their lock there.
	usesConsensus := spec == "etcd.murphi" || spec == "zkqueue.murphi"
	if usesConsensus && property.NeedsToken() {
		property.Remedy = ""
	}
	return property, ok
}

// WhyOnlySmallTokens says, as a clause, why a model that breaks the rules of its token's type is not decided.
// lowered is the counter that a search has seen go back, or empty. Without it the tokens may well rise.
func WhyOnlySmallTokens(lowered string) string {
	if lowered != "" {
		return "tokens can repeat or go back"
	}
	return "only small tokens could be tried"
}

// MissesGoal says that a goal of a Go model fails under fairness, whether a run loops or gets stuck.
func MissesGoal(name string) string { return fmt.Sprintf("a run may never reach the goal %q", name) }

// Severe returns those of a check's properties, the most severe first, whose violation breaks
// the lock: the first, and every other that stands for lost data.
func Severe(properties []string) (severe []string) {
	for i, name := range properties {
		if i == 0 || LosesData(name) {
			severe = append(severe, name)
		}
	}
	return severe
}

// LosesData reports whether the violation of a property means that data is lost.
func LosesData(property string) bool {
	return slices.Contains([]string{"no-stale-write", "no-lost-update", "no-lost-write", "no-reverted-write", "no-cross-resource-stale-write"}, property)
}

// NeedsToken reports whether the remedy is to take the fencing token from a consensus store. Advice
// then points out if the lock has no token at all.
func (p Property) NeedsToken() bool { return p.Remedy == consensusToken }

// MutualExclusion is the property that two clients never act as holder. Any model with `believes` has it on request.
const MutualExclusion = "mutual-exclusion"

// TwoBelievers names the cover in which two clients act as holder. A SAFE that reaches it warns of that.
const TwoBelievers = "two believers"

// Recoverable is the property that a stuck lock violates.
const Recoverable = "recoverable"
