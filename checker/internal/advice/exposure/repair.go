package exposure

import (
	"maps"
	"slices"
	"strconv"

	"lockcheck/checker"
	"lockcheck/checker/internal/advice"
	"lockcheck/checker/internal/advice/probe"
	"lockcheck/checker/internal/advice/subject"
	"lockcheck/checker/report"
	"lockcheck/checker/report/phrase"
	"lockcheck/checker/report/words"
)

// This file chooses the best repair of a check.

// A choice is a repair, with what is known of the check that has it.
type choice struct {
	advice.Candidate
	after  *choice      // another repair that it needs, or nil
	size   params       // a smaller cluster on which it was decided, or nil
	answer probe.Answer // under the check's own faults; not set beside a SAFE
}

// params returns all that the check of a choice changes.
func (c *choice) params() params {
	all := subject.Merged(c.size, c.Params)
	if c.after != nil {
		all = subject.Merged(c.after.params(), all)
	}
	return all
}

func (c *choice) works() bool { return c.answer.Result == nil || c.answer.Verdict == checker.Safe }

// repair sets the repairs of e to those that [Add] finds for the table's check.
func (t *table) repair(e *report.Exposure) {
	own, err := t.p.With(subject.Change{Task: "repairs"}) // the caller may be searching t.p
	if err != nil {
		return
	}
	blames := advice.Suspects(own.Config) != nil // then a less severe violation may be the one shown
	a, err := probe.Decide(t.ctx, own, subject.Effort{States: advice.BestRepairStates, Headline: !blames, Quick: blames})
	t.note(err)
	res := &checker.Result{Properties: slices.Clone(a.Properties)}
	t.note(advice.Attribute(t.ctx, own, res))
	var shown *checker.PropertyResult
	for i, q := range res.Properties {
		if q.Decision == checker.Violated && (shown == nil || q.CausedBy != "") {
			shown = &res.Properties[i]
		}
	}
	if shown != nil {
		t.repairViolation(e, shown)
	} else {
		t.repairFaults(e)
	}
}

// repairFaults finds the first declared repair that stops one of the faults that break the lock,
// and preferably one that does so alone. The catalogue lists first the repair that most users can make.
func (t *table) repairFaults(e *report.Exposure) {
	broken := report.WithOutcome(t.effects(nil, t.kinds), report.Breaks)
	if len(broken) == 0 {
		return
	}
	e.FencingFails = e.Fenced
	c := t.firstThatStops(e, slices.DeleteFunc(slices.Clone(broken), func(f report.FaultEffect) bool { return f.Combined }))
	if c == nil {
		c = t.firstThatStops(e, broken)
	}
	if c != nil {
		e.FixUndecided, e.FencingFails = false, false
	}
	t.offer(e, c, "", broken)
}

func (t *table) firstThatStops(e *report.Exposure, broken []report.FaultEffect) *choice {
	for _, remedy := range t.declared() {
		if _, err := advice.WithRepair(t.p, t.forJob(remedy.Params)); len(broken) == 0 || err != nil || !t.possible(remedy.Params) {
			continue
		}
		effects := subject.Map(t.p.Config, broken, func(f report.FaultEffect) report.FaultEffect {
			if slices.Contains(remedy.NotFor, f.Kind) {
				return f
			}
			return t.effect(scenario{fault: f.Kind, beside: f.Combined, repair: t.forJob(remedy.Params)})
		})
		switch {
		case spared(effects) != nil:
			return &choice{Candidate: advice.Candidate{Remedy: remedy}}
		case len(report.WithOutcome(effects, report.NotDecided)) > 0:
			e.FixUndecided = true
		default:
			e.FencingFails = e.FencingFails || t.p.Fenced(remedy.Params)
		}
	}
	return nil
}

// declared returns the declared repairs. A protocol that shows one bug declares only the repair
// of that, so fencing is added. A product's users may be unable to add it.
func (t *table) declared() []report.Remedy {
	p := t.p
	all, guard := advice.Candidates(p), p.FencingGuard()
	declared := slices.ContainsFunc(all, func(m report.Remedy) bool { return p.Fenced(m.Params) })
	if !p.Library || p.Entry.Base != "" || guard == "" || declared || p.Fenced(p.Settings.Params) {
		return all
	}
	fencing := params{p.FlagOf("guard"): guard}
	return append(all, report.Remedy{Flags: phrase.Flags(fencing), Params: fencing, Title: "storage rejects stale fencing tokens"})
}

// repairViolation finds the first repair that makes the check SAFE. Failing that, it takes the
// first that stops the violation, with a second one if the two are SAFE together.
func (t *table) repairViolation(e *report.Exposure, violation *checker.PropertyResult) {
	var tried []*choice
	var best *choice
	candidates := advice.CandidatesFor(t.p, violation)
	if reads := t.fencedReads(nil); reads != nil && violation.Name == lostUpdate { // every other repair would need it too
		remedy := report.Remedy{Flags: phrase.Flags(reads), Params: reads, Title: "let storage check the token on reads too"}
		candidates = slices.Insert(candidates, 0, advice.Candidate{Remedy: remedy, Speculative: true})
	}
	for _, candidate := range candidates {
		c := &choice{Candidate: candidate}
		if t.p.Asked.Prove || !t.possible(c.Params) || !t.try(c, violation.Name) {
			continue
		}
		if tried = append(tried, c); c.works() {
			best = c
			break
		}
	}
	if best == nil {
		best = t.partial(tried, violation)
	}
	if best == nil {
		e.FencingFails = e.Fenced || slices.ContainsFunc(tried, func(c *choice) bool { return c.answer.Violates(violation.Name) && t.p.Fenced(c.Params) })
		e.FixUndecided = slices.ContainsFunc(tried, func(c *choice) bool { return !c.Speculative && c.answer.Decision(violation.Name) == checker.Undecided })
	}
	t.offer(e, best, violation.Name, []report.FaultEffect{{Kind: ownFaults, Outcome: report.Breaks, Property: violation.Name}})
}

func (t *table) partial(tried []*choice, violation *checker.PropertyResult) *choice {
	i := slices.IndexFunc(tried, func(c *choice) bool {
		c.NeedsFault = c.Undoes && c.answer.Violates(violation.Name) && t.needsFault(c, violation.Name)
		return c.NeedsFault || c.answer.Holds(violation.Name)
	})
	if i < 0 {
		return nil
	}
	first := tried[i]
	for _, other := range tried {
		both := &choice{Candidate: other.Candidate, after: first}
		compatible := maps.Equal(subject.Merged(first.Params, other.Params), subject.Merged(other.Params, first.Params))
		if other != first && compatible && t.possible(both.params()) && t.try(both, violation.Name) && both.works() {
			return both
		}
	}
	return first
}

// needsFault reports whether a property is violated without any fault, unless the check has a repair.
func (t *table) needsFault(c *choice, property string) bool {
	q, err := advice.WithRepair(t.p, c.params())
	if err != nil {
		return false
	}
	now, err := advice.HoldsWithoutFaults(t.ctx, t.p, property)
	t.note(err)
	then, err := advice.HoldsWithoutFaults(t.ctx, q, property)
	t.note(err)
	return !now && then
}

// try sets the answer of a choice, and reports whether the model accepts it. If the search is too
// large, it uses a smaller cluster on which the violation happens too.
func (t *table) try(c *choice, property string) bool {
	decide := func(repair params) (probe.Answer, error) {
		q, err := advice.WithRepair(t.p, repair)
		if err != nil {
			return probe.Answer{}, err
		}
		a, err := probe.DecideFor(t.ctx, q, advice.BestRepairStates, property)
		t.note(err)
		return a, err
	}
	var err error
	if c.answer, err = decide(t.forJob(c.params())); err != nil {
		return false
	}
	if small := t.smallCluster(); small != nil && c.answer.Decision(property) == checker.Undecided {
		if now, err := decide(small); err == nil && now.Violates(property) {
			c.size = small
			c.answer, err = decide(t.forJob(c.params()))
			return err == nil
		}
	}
	return true
}

// forJob returns a repair with fenced reads, if the check's job needs them.
func (t *table) forJob(repair params) params {
	if t.p.Reads() {
		return subject.Merged(repair, t.fencedReads(repair))
	}
	return repair
}

// smallCluster returns the parameters of three nodes if the library's default is more, or nil.
func (t *table) smallCluster() params {
	const nodes = 3
	flag := t.p.FlagOf("nodes")
	_, fixed := t.p.Entry.Fixed(flag)
	if n, _ := strconv.Atoi(t.p.Settings.Params[flag]); !t.p.Library || fixed || t.p.Given(flag) || n <= nodes {
		return nil
	}
	return params{flag: strconv.Itoa(nodes)}
}

// possible reports whether users can make a repair. They cannot change their job or their product's
// code, nor meet a restriction on the faults, such as that a holder never pauses after some step.
func (t *table) possible(repair params) bool {
	for flag, value := range repair {
		if flag == t.p.FlagOf("workload") || slices.Contains(t.p.Entry.CannotChange, flag) && value != t.p.DefaultOf(flag) {
			return false
		}
	}
	return len(t.restrictions(nil)) > 0 || len(t.restrictions(repair)) == 0
}

// restrictions returns the parameters that weaken the faults of the check with a repair.
func (t *table) restrictions(repair params) (all []params) {
	values := subject.Merged(t.p.Settings.Params, repair)
	for _, r := range t.p.Entry.RestrictedBy {
		if maps.Equal(subject.Merged(values, r.Params), values) && (!r.Untimed || !t.p.Asked.Timed) {
			all = append(all, r.Params)
		}
	}
	return all
}

// unrestricted returns a repair without the protocol's restrictions on faults, so that what the
// repair leaves is true of a real deployment.
func (t *table) unrestricted(repair params) params {
	lifted := params{}
	for _, r := range t.restrictions(repair) {
		for flag := range r {
			lifted[flag] = t.p.Defaults[flag]
		}
	}
	return subject.Merged(lifted, repair)
}

// losesData reports whether an effect is a stale write or a lost update, which a token or a
// version check can prevent.
func (t *table) losesData(e report.FaultEffect) bool {
	property := e.Property
	if property == "" {
		property = words.Severe(t.p.Properties)[0]
	}
	return e.Outcome == report.Breaks && (property == staleWrite || property == lostUpdate)
}
