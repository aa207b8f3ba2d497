package report

import (
	"cmp"
	"slices"
	"strings"

	"lockcheck/checker/report/phrase"
)

// A Caveat is a condition or a gap that the reader of a verdict has to know.
type Caveat struct {
	Kind CaveatKind `json:"kind"`
	Text string     `json:"text"` // one or more sentences
	// Brief is the same as a clause without flags' values, if Text does not read as one.
	Brief string `json:"-"`
	// Gist and Defaults are as in [Condition].
	Gist     string    `json:"-"`
	Defaults *Defaults `json:"-"`
	// Condition is what an assumption requires, as a clause that can follow "if".
	Condition string `json:"-"`
	// More holds the sentences that follow a Condition.
	More string `json:"-"`
	// Advice is the end of Text, if that says what would lift the caveat.
	Advice string `json:"-"`
	// Problem is the part of Text before Advice.
	Problem string `json:"-"`
	// Unfinished says that the search for caveats ended early, so that some may be missing.
	Unfinished bool `json:"-"`
	// About identifies the caveats that can keep a gate from passing, or that a result states elsewhere.
	About Topic `json:"-"`
	// ID is unique among a result's caveats, if this one can also be a gap. Otherwise it is empty.
	ID string `json:"-"`

	// A caveat about one rule of a user's model also has these parts of Text by themselves.
	Step string `json:"step,omitempty"` // the rule's name
	File string `json:"file,omitempty"`
	Line int    `json:"line,omitempty"`
	Fix  string `json:"fix,omitempty"` // what to change, in one or more sentences
}

// A Topic is what a caveat is about. Most caveats have the zero value.
type Topic uint8

// The topics.
const (
	AboutConstantInvariant Topic = iota + 1 // no rule can violate the invariant that Step names
	AboutNoWrite                            // storage never accepts a write
	AboutTableFaults                        // the model lacks some faults of its table
	AboutTableSetting                       // a setting of the table does not apply to the model
	AboutRestriction                        // an assumption that says in other words what the [CaveatRestricted] of its lock does
	AboutToken                              // where the fencing token comes from
	AboutOmissions                          // it lists [Report.Omissions]
	AboutUntimedDuration                    // a duration that only a timed check would use
	AboutDefaultDurations                   // the durations that nobody gave
	AboutWorkInLease                        // the work finishes within the lease
	AboutAdjustment                         // the product uses another value than the given one, and so does the check
	AboutUnusedFlag                         // a flag that the check cannot use, whether or not it is timed
	AboutUncheckedSafety                    // the request has only an outage or a failover time
	AboutStoreInTakeover                    // what the store must do while a client takes over
)

// Assumption returns the caveat that a SAFE assumes a condition. more holds further sentences.
func Assumption(kind CaveatKind, condition, more string) Caveat {
	c := Caveat{Kind: kind, Text: "SAFE assumes that " + condition + ".", Brief: condition, Condition: condition, More: more}
	if more != "" {
		c.Text += " " + more
		c.Brief += ". " + more
	}
	return c
}

// Labelled returns the caveat whose text is its kind, a colon and some sentences.
func Labelled(kind CaveatKind, text string) Caveat {
	return Caveat{Kind: kind, Text: strings.ToUpper(string(kind[:1])) + string(kind[1:]) + ": " + text, Brief: text}
}

// String returns the kind and the text, without repeating the kind of a [Labelled] caveat.
func (c Caveat) String() string {
	if c.Kind != "" && c.Text == Labelled(c.Kind, c.Brief).Text {
		return string(c.Kind) + ": " + c.Brief
	}
	return string(c.Kind) + ": " + c.Text
}

// Mistake returns the first sentence of a warning, and any others that precede its Fix.
func (c Caveat) Mistake() (first, more string) {
	problem := strings.TrimSuffix(cmp.Or(c.Brief, c.Text), " "+c.Fix)
	first, more, _ = strings.Cut(problem, ". ")
	return first, more
}

// RunTimeError is the Step of the warning that a step failed in a check behind some figures.
const RunTimeError = "no-run-time-error"

// AmbiguousTimeout is [checker.Gap.Caveat] for the gap that takes the place of a [Report.Ambiguity].
const AmbiguousTimeout = "--timeout"

// NoWrite is [Report.Vacuous] for a lock that is safe only because it gets no work done.
const NoWrite = "storage never accepts a write"

// Unjudged is [Report.Vacuous] for a model whose reads or writes never reach its observer.
const Unjudged = "a read or write is never judged"

// OneClient is [Report.Vacuous] for a lock that is safe only because nobody competes for it.
const OneClient = "one client cannot race"

// IsWarning reports whether the caveat is about a likely mistake in a user's model, or a gap in
// their files. Only those have a Fix.
func (c Caveat) IsWarning() bool { return c.Fix != "" }

// CaveatKind classifies a caveat.
type CaveatKind string

// The kinds, as JSON and --fail-on spell them.
const (
	CaveatVacuous      CaveatKind = "vacuous"      // the search never reached the dangerous situation
	CaveatUntested     CaveatKind = "untested"     // a fault never fired or is not modelled, or a model's mistake hides runs
	CaveatRestricted   CaveatKind = "restricted"   // the parameters weaken the faults
	CaveatIgnored      CaveatKind = "ignored"      // a setting was given and had no effect
	CaveatAssumed      CaveatKind = "assumed"      // the verdict depends on a value that nobody gave
	CaveatPrecondition CaveatKind = "precondition" // the real system must ensure something that no flag checks
	CaveatSliced       CaveatKind = "sliced"       // the counts omit variables
	CaveatConfig       CaveatKind = "config"       // the program may get other settings than those that were read
	CaveatCode         CaveatKind = "code"         // only settings were read, and not what the program does with them
	CaveatApproximate  CaveatKind = "approximate"  // a counterexample may be a false alarm
)

// FailOnKinds returns the kinds of caveat that "all" stands for. A SAFE verdict can also have
// [CaveatConfig], which fails only if it is named, and [CaveatCode], which never does.
func FailOnKinds() []CaveatKind {
	return []CaveatKind{CaveatVacuous, CaveatUntested, CaveatRestricted, CaveatIgnored, CaveatAssumed, CaveatPrecondition, CaveatSliced}
}

// ParseFailOn reads a comma-separated list of kinds, "all" or "none".
func ParseFailOn(list string) ([]CaveatKind, error) {
	valid := []string{"all", "none"}
	for _, kind := range append(FailOnKinds(), CaveatConfig) {
		valid = append(valid, string(kind))
	}

	kinds := []CaveatKind{}
	for name := range strings.SplitSeq(strings.ToLower(list), ",") {
		name = strings.TrimSpace(name)
		switch {
		case !slices.Contains(valid, name):
			return nil, phrase.Unknown("caveat kind", name, valid)
		case name == "all":
			kinds = append(kinds, FailOnKinds()...)
		case name != "none":
			kinds = append(kinds, CaveatKind(name))
		}
	}
	return kinds, nil
}

// CaveatList is the caveats of one result, the most serious first.
type CaveatList []Caveat

// Of returns the caveats that have one of the kinds.
func (l CaveatList) Of(kinds ...CaveatKind) CaveatList {
	return l.filter(func(c Caveat) bool { return slices.Contains(kinds, c.Kind) })
}

func (l CaveatList) filter(keep func(Caveat) bool) CaveatList {
	return slices.DeleteFunc(slices.Clone(l), func(c Caveat) bool { return !keep(c) })
}

// Rejected returns the caveats that --fail-on does not accept. An unfinished search for caveats
// may have missed one of any kind.
func (l CaveatList) Rejected(failOn []CaveatKind) CaveatList {
	if len(failOn) == 0 {
		return nil
	}
	return l.filter(func(c Caveat) bool { return c.Unfinished || slices.Contains(failOn, c.Kind) })
}

// unfinished reports whether the search for caveats ended early, so that the list may lack some.
func (l CaveatList) unfinished() bool {
	return slices.ContainsFunc(l, func(c Caveat) bool { return c.Unfinished })
}

// Warnings returns the caveats about likely mistakes in a user's model. Every format shows
// these, whatever the verdict.
func (l CaveatList) Warnings() CaveatList { return l.filter(Caveat.IsWarning) }

// HidesRuns reports whether a warning says that a user's model may miss a violation. A SAFE
// then supports no claim beyond what was asked.
func (l CaveatList) HidesRuns() bool {
	return slices.ContainsFunc(l.Of(CaveatUntested, CaveatVacuous), func(c Caveat) bool { return c.Step != "" || c.Unfinished })
}

// Texts returns the text of each caveat.
func (l CaveatList) Texts() (texts []string) {
	for _, c := range l {
		texts = append(texts, c.Text)
	}
	return texts
}
