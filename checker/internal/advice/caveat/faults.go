package caveat

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"lockcheck/checker"
	"lockcheck/checker/internal/advice/probe"
	"lockcheck/checker/report"
	"lockcheck/checker/report/phrase"
	"lockcheck/model/murphi"
	"lockcheck/model/murphi/roles"
	"lockcheck/model/murphi/syntax"
)

// qualifyFaults marks a SAFE report whose faults did not all fire, and returns those
// that could have affected the lock.
func (c check) qualifyFaults(r *report.Report) (untested []string) {
	idle := slices.DeleteFunc(c.faultKinds(), func(kind string) bool { return probe.Of(c.Model, r.Result).Fired(kind) })
	fired := len(idle) < len(c.Settings.Faults)
	var reasons []string
	actsAs := ""
	for _, kind := range append(idle, c.Immune...) {
		if x := c.Entry.NotApplicable[kind]; c.Entry.Exempt(kind, c.Settings.Params) {
			reasons, r.Notes = append(reasons, x.Reason), append(r.Notes, kind+" does not apply: "+x.Reason)
			actsAs = cmp.Or(actsAs, x.ActsAs)
		} else {
			untested = append(untested, kind)
		}
	}
	switch why := strings.Join(untested, ", ") + " never fired"; {
	case untested != nil && fired:
		r.Qualifier = report.Qualifier{Mark: report.Partial, Why: why}
	case untested != nil:
		r.Qualifier = report.Qualifier{Mark: report.Untested, Why: why}
	case reasons != nil && !fired:
		r.Qualifier = report.Qualifier{Mark: report.NotApplicable, ActsAs: actsAs, Why: strings.Join(slices.Compact(reasons), "; ")}
	}
	r.IdleFaults = slices.DeleteFunc(slices.Clone(untested), c.waits)
	return untested
}

// waits reports whether a fault takes effect only after a delay. If it never does, the durations
// have made it harmless, as with a clock jump that is too small to end a lease.
func (c check) waits(kind string) bool {
	return c.Asked.Timed && slices.ContainsFunc(c.Model.Rules, func(r *syntax.Rule) bool {
		return r.Ann.Fault != nil && r.Ann.Fault.Kind == kind && r.Ann.Delay != nil && c.Settings.Delay(r).Earliest.Sign() > 0
	})
}

func neverFired(kinds []string) report.CaveatList {
	if len(kinds) == 0 {
		return nil
	}
	return labelled(report.CaveatUntested, strings.Join(kinds, ", ")+" never fired with these parameters")
}

// NotModelled is the caveat for fault kinds that were asked about and have no rule.
func NotModelled(kinds []string) report.Caveat {
	return report.Labelled(report.CaveatUntested, "the model has no "+phrase.Or(kinds)+" fault.")
}

// omissions returns what the model leaves out of the enabled faults. A text that
// concerns nothing in particular may concern any check.
func (c check) omissions() report.CaveatList {
	var texts []string
	for _, text := range c.Model.Head.LeavesOut {
		if kinds := Concerns(c.Model, text); kinds == nil || c.enables(kinds) {
			texts = append(texts, text)
		}
	}
	if texts == nil {
		return nil
	}
	return list(report.CaveatUntested, "The model leaves out "+strings.Join(texts, "; ")+".")
}

// faultWords are the words for a fault kind that do not contain its name.
var faultWords = map[string][]string{"loss": {"lost", "loses"}, "freeze": {"frozen"}, "clock-jump": {"clock jump"}}

// Concerns returns the fault kinds, or "fencing", that a leaves-out text is about. Models
// that predate the keyword concerns only mention them.
func Concerns(m *murphi.Model, text string) (kinds []string) {
	if declared := m.Head.ConcernsOf(text); declared != nil {
		return declared
	}
	for _, kind := range slices.Concat(murphi.FaultKinds, m.FaultKinds(), []string{"fencing"}) {
		if slices.ContainsFunc(append([]string{kind}, faultWords[kind]...), func(word string) bool { return strings.Contains(" "+strings.ToLower(text), " "+word) }) {
			kinds = append(kinds, kind)
		}
	}
	return kinds
}

// vacuity says why a SAFE result means little, or returns "". That is so if storage accepts
// no write, if there is one client, or if the search reached none of the model's hazards. It is not
// expected to reach one under --faults none, or if the protocol itself prevents them.
func (c check) vacuity(res *checker.Result, unwritten bool) string {
	accepting := roles.Rules(c.Model, "accept")
	taken := func(r *syntax.Rule) bool {
		return res.Proof != nil || r.Index >= len(res.Rules) || res.Rules[r.Index].Taken > 0
	}
	if c.Model.Annotated() && accepting != nil && !slices.ContainsFunc(accepting, taken) || unwritten {
		return report.NoWrite
	} else if c.clients() == 1 {
		return report.OneClient
	} else if c.wantsNoFault() {
		return ""
	}
	var missed []string
	for _, h := range murphi.Hazards(c.Model, c.Settings) {
		if h.Vacuous {
			continue
		}
		if slices.ContainsFunc(res.Covers, func(c checker.CoverResult) bool { return c.Name == h.Name && c.Reached }) {
			return ""
		}
		missed = append(missed, strconv.Quote(h.Name))
	}
	if len(missed) == 0 || c.challenged(res) {
		return ""
	}
	return "the search never reached " + phrase.Or(missed)
}

// wantsNoFault reports whether the request leaves out every fault on purpose. One that lists a
// fault with a budget of 0, as a script may, still looks like a test of that fault.
func (c check) wantsNoFault() bool {
	asked, _ := murphi.ParseFaultsFor(c.Model, c.Asked.Faults) // fails only if empty
	_, off := c.Faults()
	return len(c.Settings.Faults) == 0 && len(off) > 0 && len(asked.List) == 0
}

// missedCovers names the user's own covers that the search never reached. Those of the
// library are for all configurations, and most checks miss some.
func (c check) missedCovers(res *checker.Result) report.CaveatList {
	var names []string
	for _, r := range c.Model.Properties {
		applies, conditional := syntax.ConstValue(r.Ann.When)
		missed := slices.ContainsFunc(res.Covers, func(q checker.CoverResult) bool { return q.Name == r.Title && !q.Reached })
		if missed && !r.Ann.Hazard && (applies != 0 || !conditional) && !c.inLibrary(r.Start) {
			names = append(names, r.Title)
		}
	}
	if names == nil {
		return nil
	}
	return list(report.CaveatVacuous, "But never exercised: "+strings.Join(names, "; "))
}

// challenged reports whether a fault occurred.
func (c check) challenged(res *checker.Result) bool {
	for i, count := range res.Rules {
		if count.Taken > 0 && c.Model.Rules[i].Ann.Fault != nil {
			return true
		}
	}
	return false
}

// approximations says why a counterexample, which may be nil, could be a false alarm.
func (c check) approximations(q *checker.PropertyResult) report.CaveatList {
	if q == nil {
		return nil
	}
	kinds := slices.DeleteFunc([]string{"freeze", "clock-jump"}, func(kind string) bool {
		return !slices.ContainsFunc(q.Trace.Steps, func(s checker.Step) bool { return s.Fault == kind })
	})
	if c.Asked.Timed && len(kinds) > 0 {
		rest := strings.Join(kinds, " and ") + ", so this may be a false alarm."
		return report.CaveatList{{Kind: report.CaveatApproximate, Text: "The model over-approximates " + rest, Brief: "The model exaggerates " + rest}}
	}
	// Only the built-in starvation freedom counts a client that stops waiting.
	if q.Trace.Loop == nil || slices.ContainsFunc(c.Model.Properties, func(r *murphi.Rule) bool { return r.Ann.LeadsTo != nil && r.Title == q.Name }) {
		return nil
	}
	for _, step := range q.Trace.Instances[*q.Trace.Loop:] {
		if rule := c.Model.Rules[step.Rule]; rule.HasRole("optional") {
			return list(report.CaveatApproximate, "The loop has the optional step "+rule.Title+". A client that always gives up waiting counts as starved, even if the lock is fair.")
		}
	}
	return nil
}
