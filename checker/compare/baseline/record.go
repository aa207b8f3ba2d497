package baseline

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"lockcheck/checker/report"
	"lockcheck/checker/report/words"
)

// A record is a decoded [Check]. The file spells the check of a suite, the cell of a Murphi
// model and that of a Go model differently, but their records are compared alike.
type record struct {
	outcome outcome
	facts   []fact // sorted
	// exhaustive are the kinds of which the record has every fact, so that a new one is a change.
	exhaustive []factKind
	// realInvariants says that each upheld invariant is known to have been able to fail.
	realInvariants bool
}

// An outcome is what a table shows of a check. In a suite it is only the verdict.
type outcome struct {
	verdict  string      // of its searches; see [Check.SearchedVerdict]
	harm     string      // the violated property of an UNSAFE
	mark     report.Mark // of a SAFE
	vacuous  bool
	jobUnder string // see [Check.JobUnder]
}

// A fact is one thing that a check has found.
type fact struct {
	kind factKind
	name string
}

type factKind uint8

// The kinds, in the order in which messages list them.
const (
	leavesIdle factKind = iota // a step of a Go model
	reachesCover
	reachesHazard
	reachesFairly // a goal of a Go model, on every fair run
	upholds
	violates
	isConstant  // no rule can violate the invariant
	unknownFact // a finding that this release never makes, so it cannot be confirmed
)

func compareFacts(a, b fact) int {
	return cmp.Or(cmp.Compare(a.kind, b.kind), strings.Compare(a.name, b.name))
}

func (r *record) add(kind factKind, names ...string) {
	for _, name := range names {
		r.facts = append(r.facts, fact{kind, name})
	}
	slices.SortFunc(r.facts, compareFacts)
	r.facts = slices.Compact(r.facts)
}

func (r *record) has(kind factKind, name string) bool {
	return slices.Contains(r.facts, fact{kind, name})
}

func (r *record) names(kind factKind) (names []string) {
	for _, f := range r.facts {
		if f.kind == kind {
			names = append(names, f.name)
		}
	}
	return names
}

// decode returns the record of a stored check. known are today's properties; see [splitNames].
func (c Check) decode(known []string) *record {
	r := &record{outcome: parseOutcome(c.Verdict, strings.TrimSuffix(c.Cell, jobClause(c.JobUnder)))}
	if c.Gaps != "" {
		r.outcome.verdict = words.Safe
		r.outcome.jobUnder = c.JobUnder
	}
	for _, f := range parseFindings(c.Findings) {
		r.add(f.kind, f.name)
	}
	if c.Findings != "" {
		r.exhaustive = []factKind{leavesIdle, reachesCover, upholds, violates}
	}
	if c.Counts != nil {
		r.add(violates, slices.Collect(maps.Keys(c.Counts.Traces))...)
		r.exhaustive = append(r.exhaustive, violates)
	}

	known = slices.Concat(known, r.names(upholds))
	r.add(upholds, splitNames(c.Holds, known)...)
	r.add(reachesHazard, splitLines(c.Reaches)...)
	if c.Constant != nil {
		r.add(isConstant, splitNames(*c.Constant, known)...)
	}
	r.realInvariants = c.hasRealInvariants(r.outcome)
	return r
}

func splitLines(text string) []string {
	return strings.FieldsFunc(text, func(r rune) bool { return r == '\n' })
}

// splitNames splits a list of properties at its commas. The file does not escape a comma within a
// name. So one that is followed by a space, or is part of a known name, does not split.
func splitNames(list string, known []string) (names []string) {
	for list != "" {
		endsName := func(i int) bool {
			return i == len(list) || list[i] == ',' && !strings.HasPrefix(list[i:], ", ")
		}
		end := 0
		for !endsName(end) {
			end++
		}
		for _, name := range known {
			if strings.HasPrefix(list, name) && endsName(len(name)) {
				end = max(end, len(name))
			}
		}
		names = append(names, list[:end])
		list = strings.TrimPrefix(list[end:], ",")
	}
	return names
}

const vacuousMark = "vacuous"

// text returns the outcome as [Check.Cell] has it, such as "SAFE (partial, vacuous)". verdict is
// the one that the table shows.
func (o outcome) text(verdict string) string {
	detail := o.harm + string(o.mark)
	if o.vacuous {
		detail = strings.TrimPrefix(detail+", "+vacuousMark, ", ")
	}
	if detail != "" {
		detail = " (" + detail + ")"
	}
	return strings.ToUpper(verdict) + detail + jobClause(o.jobUnder)
}

// jobClause ends the text of a cell that has a bound on its job.
func jobClause(bound string) string {
	if bound == "" {
		return ""
	}
	return ", safe for a job under " + bound
}

// plainHarm returns the violated property of an UNSAFE that is not vacuous, or "".
func (o outcome) plainHarm() string {
	if o.vacuous {
		return ""
	}
	return o.harm
}

// parseOutcome reverses [outcome.text]. The check of a suite has a verdict, but no cell.
func parseOutcome(verdict, cell string) outcome {
	word, detail, _ := strings.Cut(cell, " (")
	detail = strings.TrimSuffix(detail, ")")
	o := outcome{verdict: cmp.Or(strings.ToLower(word), verdict)}
	if o.verdict != words.Unsafe && detail == vacuousMark {
		o.vacuous = true
		return o
	}

	detail, o.vacuous = strings.CutSuffix(detail, ", "+vacuousMark)
	if o.verdict == words.Unsafe {
		o.harm = detail
	} else {
		o.mark = report.Mark(detail)
	}
	return o
}
