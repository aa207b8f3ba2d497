package baseline

import (
	"slices"
	"strconv"
	"strings"

	"lockcheck/checker/report"
	"lockcheck/checker/report/phrase"
	"lockcheck/checker/report/words"
)

// A recordDiff holds the facts that fail a gate, although the outcome is the stored one.
type recordDiff struct {
	was, now     *record
	gained, lost []fact
}

// diffRecords compares the facts of two records.
func diffRecords(was, now *record) recordDiff {
	d := recordDiff{was: was, now: now}
	for _, f := range now.facts {
		if !was.has(f.kind, f.name) && slices.Contains(was.exhaustive, f.kind) {
			d.gained = append(d.gained, f)
		}
	}
	for _, f := range was.facts {
		if !now.has(f.kind, f.name) && d.isLoss(f) {
			d.lost = append(d.lost, f)
		}
	}
	return d
}

// isLoss reports whether it matters that today's record lacks a stored fact.
func (d recordDiff) isLoss(f fact) bool {
	switch f.kind {
	case isConstant:
		return false
	case reachesHazard: // only a SAFE has visited every state
		return d.now.outcome.verdict == words.Safe
	case violates: // a search that a timeout has ended may not have come to it
		return slices.Contains(d.now.exhaustive, violates)
	case upholds:
		onlyMoved := unnamedKind(f.name) != "" && len(d.now.unnamedLike(f.name)) >= len(d.was.unnamedLike(f.name))
		mayHaveBeenConstant := d.now.has(isConstant, f.name) && !d.was.realInvariants
		return !onlyMoved && !mayHaveBeenConstant
	}
	return true
}

// clause continues the text of the outcome, as in "SAFE without checking no-stale-write". It is ""
// if nothing differs.
func (d recordDiff) clause() string {
	var dropped, constant, hazards []string
	for _, f := range d.lost {
		switch {
		case f.kind == reachesHazard:
			hazards = append(hazards, strconv.Quote(f.name))
		case f.kind == upholds && d.now.has(isConstant, f.name):
			constant = append(constant, f.name)
		case f.kind == upholds:
			dropped = append(dropped, f.name)
		}
	}

	switch {
	case slices.Contains(d.was.exhaustive, upholds):
		return d.everyChange()
	case dropped != nil && d.now.outcome.verdict == words.Safe:
		return " without checking " + phrase.And(dropped)
	case dropped != nil:
		return " and no longer upholds " + phrase.And(dropped)
	case constant != nil:
		return ", but no rule can violate " + phrase.Or(constant)
	case hazards != nil && d.newHazards() != nil:
		return " and reaches the hazard " + phrase.And(d.newHazards()) + " instead of " + phrase.And(hazards)
	case hazards != nil:
		return " without reaching the hazard " + phrase.Or(hazards)
	}
	return d.everyChange()
}

// newHazards returns the quoted hazards that only today's record reaches. One of them may be a lost
// hazard under a new name.
func (d recordDiff) newHazards() (names []string) {
	for _, name := range d.now.names(reachesHazard) {
		if !d.was.has(reachesHazard, name) {
			names = append(names, strconv.Quote(name))
		}
	}
	return names
}

// everyChange is a [recordDiff.clause] that lists the facts, as in " and violates recoverable".
func (d recordDiff) everyChange() string {
	var clauses []string
	if d.gained != nil {
		clauses = append(clauses, " and "+firstFacts(d.gained))
	}
	if d.lost != nil {
		clauses = append(clauses, " and no longer "+firstFacts(d.lost))
	}
	return strings.Join(clauses, ",")
}

func firstFacts(facts []fact) string {
	const maxNamed = 3
	var texts []string
	for _, f := range facts {
		texts = append(texts, f.String())
	}
	return phrase.First(texts, maxNamed)
}

// differences returns the errors of a suite's check, which has searched for the checked properties.
func (d recordDiff) differences(checked []string) (all []report.Difference) {
	add := func(name, want, got string) {
		all = append(all, report.Difference{Severity: report.Error, From: "baseline", Kind: "property", Name: name, Want: want, Got: got})
	}
	for _, f := range d.lost {
		switch {
		case f.kind == violates:
			add(f.name, "violated", "not violated")
		case f.kind == reachesHazard && d.newHazards() != nil:
			add("the reached hazard", strconv.Quote(f.name), phrase.And(d.newHazards()))
		case f.kind == reachesHazard:
			add("the hazard "+strconv.Quote(f.name), "reached", "not reached")
		case d.now.has(isConstant, f.name):
			add(f.name, "tested", "constant")
		case !slices.Contains(checked, f.name): // otherwise it is violated or undecided
			add(f.name, "tested", "not checked")
		}
	}
	for _, f := range d.gained { // a suite is exhaustive only about violations
		add(f.name, "not violated", "violated")
	}
	return all
}

// newViolation returns the first of some properties that is newly violated, or "".
func (d recordDiff) newViolation(properties []string) string {
	for _, name := range properties {
		if slices.Contains(d.gained, fact{violates, name}) {
			return name
		}
	}
	return ""
}
