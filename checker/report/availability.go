package report

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"time"

	"lockcheck/checker"
	"lockcheck/checker/report/phrase"
)

// OutageKind is what happens to calls during an outage of the store.
type OutageKind string

// The kinds, as --outage-kind and JSON spell them.
const (
	OutageFail         OutageKind = "fail"          // calls fail at once
	OutageHang         OutageKind = "hang"          // calls are served when the outage ends
	OutageSilent       OutageKind = "silent"        // calls are never answered, and open connections stay dead
	OutageLostResponse OutageKind = "lost-response" // calls are applied, and then their connection breaks
)

// OutageKinds returns all kinds. The first two are those of --outage alone.
func OutageKinds() []OutageKind {
	return []OutageKind{OutageFail, OutageHang, OutageSilent, OutageLostResponse}
}

// Clause describes the kind: "calls fail".
func (k OutageKind) Clause() string {
	return map[OutageKind]string{
		OutageFail: "calls fail", OutageHang: "calls hang", OutageSilent: "calls are never answered", OutageLostResponse: "responses are lost",
	}[k]
}

// Availability says how long an outage of the store the holder survives, and how long a
// takeover from a dead holder takes. It makes no claim about safety.
type Availability struct {
	// Gap says why there are no figures for outages, as a clause: "not modelled for redlock". It is
	// empty if there are. The takeover time may be known either way.
	Gap string
	// NeverRenews says that the lock is not renewed, so that no outage shortens it.
	NeverRenews bool

	// Failing and Hanging are the limits for an outage in which calls fail at once, and
	// for one in which they hang until it ends.
	Failing, Hanging FaultLimit
	// Silent and LostResponse are those for [OutageSilent] and [OutageLostResponse].
	Silent, LostResponse FaultLimit
	// Remedies says for each kind what raises its limit.
	Remedies map[OutageKind]OutageRemedy

	// Shortest and Longest bound the time from the holder's death to the takeover. They
	// are empty if it has no known bound, and Shortest is unless a model of the loops gives it.
	Shortest, Longest string
	// Claim is that of Longest, if a model of the loops gives it. Otherwise Longest is a product's fact.
	Claim Claim
	// Waits covers each way for the holder to stop once, in the order of [Stops].
	Waits []Wait
	// OwnRetry says that the application retries, so its interval adds to each of Waits.
	OwnRetry bool
	// AssumesNoStepBack says that a clock can jump by no given size, so that Waits leave that out.
	AssumesNoStepBack bool
	// OutvotesStepBack says that the nodes whose clocks do not step back are a majority, if all are up.
	OutvotesStepBack bool
	// Shortenings lists the settings that shorten some of Waits.
	Shortenings []Shortening
	// RenewedBy names what renews the dead holder's lease and so prolongs the takeover:
	// "an election or restart of etcd". It is empty if nothing does.
	RenewedBy string
	// TakeoverUndecided says that Waits are unknown because a limit has ended their search, or the model
	// lacks something for it.
	TakeoverUndecided bool

	Assumptions []string
}

// Stop is a way for a holder to stop.
type Stop string

// The ways, as declarations and JSON spell them.
const (
	StopExit    Stop = "exit"    // it shuts down as its library intends
	StopKill    Stop = "kill"    // its process ends at once, and the kernel closes its connections
	StopMachine Stop = "machine" // its machine dies, and sends nothing more
)

// Stops returns all ways.
func Stops() []Stop { return []Stop{StopExit, StopKill, StopMachine} }

// Wait is how long a lock is blocked after its holder stops. It has one of Longest, Never and Unknown.
type Wait struct {
	After             []Stop
	Shortest, Longest string // Shortest is empty unless a model of the loops gives it
	Plus              string // what adds to Longest and has no known length: "a query's remaining time"
	Never             bool   // until someone deletes the lock
	Unknown           string // why, as a clause
	Setback           string // the part of Longest that a clock adds by stepping back, or empty

	Steps        StepsBack // those that add Setback
	JumpsForward bool      // Shortest is that after a jump forward

	// If a run of a user's model exceeds its declared wait, one of these is set.
	AtMost  bool   // Longest comes from a search, and no run exceeds it
	Exceeds string // the time after which the others can still be blocked; Unknown says so too

	OfOtherClient bool // in the run that shows Exceeds, the client that dies does not hold the lock
}

// StepsBack are the steps of clocks that together delay a takeover.
type StepsBack struct {
	Clocks int    // how many nodes' clocks step back
	Timers int    // how many timers in a row, such as a lease and a lock-delay, each get a step
	When   string // what else it takes, as a clause, or empty
}

// String describes the steps as a noun phrase: "a clock that steps back".
func (s StepsBack) String() string {
	text := "a clock that steps back"
	if s.Clocks > 1 {
		text = strconv.Itoa(s.Clocks) + " nodes whose clocks step back"
	}
	if s.Timers > 1 {
		text += " " + strconv.Itoa(s.Timers) + " times, once per timer"
	}
	if s.When != "" {
		text += " when " + s.When
	}
	return text
}

// SetbackText returns the clause that follows Longest if a step back is part of it, or "".
func (w Wait) SetbackText() string {
	if w.Setback == "" {
		return ""
	}
	setback := w.Setback + " for " + w.Steps.String()
	if w.JumpsForward {
		return "; " + w.Shortest + " needs a jump forward, and " + w.Longest + " includes " + setback
	}
	return ", including " + setback
}

// Shortening is a setting that shortens the wait after some stops.
type Shortening struct {
	After  []Stop
	Option string   // in the product's terms
	Lowers []string // the options that Option names, if it lowers any
	To     string   // the wait with it, or empty
	// Price says what it costs, as a clause. It is empty if Option is the lease, which has to
	// cover the work, or the pauses of a holder that renews it.
	Price string
}

// WorstWait returns the longest of Waits. A wait of unknown length counts only if all are unknown.
func (a *Availability) WorstWait() (worst Wait) {
	const noneKnown = time.Duration(-1)
	longest := noneKnown
	for _, wait := range a.Waits {
		if wait.Never || wait.Exceeds != "" {
			return wait
		}

		length, err := time.ParseDuration(wait.Longest)
		switch {
		case err == nil && length >= longest:
			worst = wait
			longest = length
		case longest == noneKnown:
			worst = wait
		}
	}
	return worst
}

// OutageRemedy says how a holder can survive longer outages of some kind.
type OutageRemedy struct {
	Option string // the product's option that helps; empty if none does
	// Advice gives the cause and what to do, in sentences. It is empty if Option only has to be longer.
	Advice string
}

// OutageRisk is a kind of outage that was not asked about, and can cost the lock.
type OutageRisk struct {
	Kind OutageKind
	From string // the shortest such outage that can; "0s" is any
	OutageRemedy
}

// String describes the risk and its remedy, in sentences.
func (r OutageRisk) String() string { return r.Text(r.condition()) }

// condition describes the kind of outage with the flag that checks it: "calls hang (--outage-kind hang)".
func (r OutageRisk) condition() string {
	return r.Kind.Clause() + " (--outage-kind " + string(r.Kind) + ")"
}

// Caveat returns the risk as the caveat of a requirement that is met.
func (r OutageRisk) Caveat() Caveat {
	return Caveat{Kind: CaveatUntested, Text: r.String(), Problem: r.problem(r.condition()), Advice: r.Advice}
}

// AlikeRisks groups the risks that differ only in their kind, so that one sentence can state each group.
func AlikeRisks(risks []OutageRisk) (groups [][]OutageRisk) {
	for _, risk := range risks {
		isAlike := func(group []OutageRisk) bool {
			return group[0].From == risk.From && group[0].OutageRemedy == risk.OutageRemedy
		}
		if i := slices.IndexFunc(groups, isAlike); i >= 0 {
			groups[i] = append(groups[i], risk)
		} else {
			groups = append(groups, []OutageRisk{risk})
		}
	}
	return groups
}

// RiskCaveats returns one [OutageRisk.Caveat] for each group of [AlikeRisks], which names all its kinds.
func RiskCaveats(risks []OutageRisk) (all CaveatList) {
	for _, group := range AlikeRisks(risks) {
		var conditions []string
		for _, risk := range group {
			conditions = append(conditions, risk.condition())
		}
		first, kinds := group[0], phrase.Or(conditions)
		caveat := first.Caveat()
		caveat.Text, caveat.Problem = first.Text(kinds), first.problem(kinds)
		all = append(all, caveat)
	}
	return all
}

// Text is like String, but the caller describes the kind of outage. One clause can then cover
// several kinds that have the same limit and remedy.
func (r OutageRisk) Text(kind string) string {
	if r.Advice == "" {
		return r.problem(kind) + " A longer " + r.Option + " helps."
	}
	return r.problem(kind) + " " + r.Advice
}

// problem states the risk without its remedy. kind is a clause such as "calls hang".
func (r OutageRisk) problem(kind string) string {
	outage := "An outage of " + r.From + " or more"
	if r.From == "0s" {
		outage = "Any outage"
	}
	return outage + " can still cost the lock if " + kind + "."
}

// Outage returns the length from which a kind of outage can cost the lock.
func (a *Availability) Outage(kind OutageKind) FaultLimit {
	return map[OutageKind]FaultLimit{
		OutageFail:         a.Failing,
		OutageHang:         a.Hanging,
		OutageSilent:       a.Silent,
		OutageLostResponse: a.LostResponse,
	}[kind]
}

// Requirement is the result for a requested outage or failover time.
type Requirement struct {
	Flag, Value string // "outage" or "max-failover", as requested
	Property    string
	Verdict     checker.Verdict // Safe if it is met
	Figure      string          // the lock's own limit, as a clause

	Availability *Availability // the lock's figures
	Outage       *OutageScope  // nil for a failover time
}

// OutageScope says which kinds of outage a requirement covers.
type OutageScope struct {
	Kinds []OutageKind // those that were checked
	Risks []OutageRisk // if it is met, the other kinds that can cost the lock
}

// String says whether the requirement is met, as a sentence.
func (q Requirement) String() string {
	text := "--" + q.Flag + " " + q.Value
	switch q.Verdict {
	case checker.Safe:
		return text + " is met: " + q.Figure + "."
	case checker.Unsafe:
		return text + " is missed: " + q.Figure + "."
	}
	return text + " is undecided."
}

// OutageText says, as a clause, which outages the holder survives if calls fail or hang.
func (a *Availability) OutageText() string {
	failing, hanging := a.Failing.FirstUnsafe, a.Hanging.FirstUnsafe
	switch {
	case a.NeverRenews:
		return "the lock never renews, so it lasts for its lease with or without an outage"
	case a.Gap != "":
		return a.Gap
	case a.Failing.Undecided || a.Hanging.Undecided:
		return "the longest outage is undecided"
	case a.Failing.LastSafe == "":
		return "the holder can lose the lock in any outage in which calls fail (from " + hanging + " if they hang)"
	}
	return "the holder keeps the lock if the store is down for less than " + failing + " and calls fail, or less than " + hanging + " and they hang"
}

// OutageTextOf says, as a clause, which outages of some kinds the holder survives.
func (a *Availability) OutageTextOf(kinds ...OutageKind) string {
	var limits []string
	for _, kind := range kinds {
		limit := a.Outage(kind)
		switch {
		case limit.Undecided:
			return "the longest outage is undecided"
		case limit.LastSafe == "":
			limits = append(limits, "in any outage if "+kind.Clause())
		default:
			limits = append(limits, "from "+limit.FirstUnsafe+" if "+kind.Clause())
		}
	}
	return "the holder can lose the lock " + strings.Join(limits, ", ")
}

// ProlongedText says, as a sentence, what prolongs a takeover beyond Longest, or returns "".
func (a *Availability) ProlongedText() string {
	if a.RenewedBy == "" {
		return ""
	}
	return strings.ToUpper(a.RenewedBy[:1]) + a.RenewedBy[1:] + " renews every lease, the dead holder's too, so the wait for a takeover starts again."
}

// FailoverText says, as a clause, how long a takeover needs.
func (a *Availability) FailoverText() string {
	if a.AssumesNoStepBack && !a.WorstWait().Never {
		return a.waitText() + ", which assumes that no clock steps back (give its size with --clock-jump)"
	}
	if a.OutvotesStepBack && !a.WorstWait().Never {
		return a.waitText() + ", which assumes that every node is up, so that a majority is left if a clock steps back"
	}
	return a.TakeoverText()
}

// TakeoverText is [Availability.FailoverText] for a result that lists its conditions.
func (a *Availability) TakeoverText() string {
	return a.waitText() + a.WorstWait().SetbackText()
}

func (a *Availability) waitText() string {
	if a.Shortest != "" {
		return "a waiting client takes over " + a.Shortest + " to " + a.Longest + " after the holder dies"
	}

	wait := a.WorstWait()
	switch {
	case wait.OfOtherClient:
		return "after a client other than the holder dies, the lock can be blocked for more than " + wait.Exceeds
	case wait.Never:
		return "after the holder dies, the lock stays blocked until someone deletes it"
	case wait.Exceeds != "":
		return "after the holder dies, the lock can be blocked for more than " + wait.Exceeds
	case wait.AtMost:
		return "after the holder dies, the lock is blocked for at most " + wait.Longest
	case wait.Longest == "":
		return "the failover time is unknown: " + cmp.Or(wait.Unknown, a.Gap)
	case wait.Plus != "":
		return "after the holder dies, the lock can be blocked for " + wait.Longest + " plus " + wait.Plus
	}
	return "after the holder dies, the lock can be blocked for " + wait.Longest
}
