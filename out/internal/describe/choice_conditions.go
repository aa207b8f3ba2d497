package describe

import (
	"slices"
	"strings"

	"lockcheck/checker/report"
	"lockcheck/out/internal/prose"
)

// This file merges the conditions of all locks of a choice.

// A sharedCondition is one condition with the locks that have it.
type sharedCondition struct {
	id     report.ConditionID
	clause string
	locks  []string
}

// choiceAssumptions lists the conditions of every safe cell and limit: the job, the values that are zero, and
// then the others, grouped by the locks that share them.
func choiceAssumptions(f form, m *report.Matrix) (texts []string) {
	if slices.ContainsFunc(m.Choice.Locks, func(lock report.Candidate) bool { return len(lock.Cells) > 0 }) {
		texts = append(texts, jobAssumption(m))
	}
	zeros := commonZeros(m)
	texts = append(texts, zeros.String())

	var all []sharedCondition
	locks := 0 // that have any
	for i := range m.Rows {
		row := &m.Rows[i]
		conditions := assumptionsOf(row)
		for _, condition := range withEachDefault(conditions, zeros) {
			all = withCondition(all, row.Name(), f, condition)
		}
		locks += min(len(conditions), 1)
	}

	namesOf := func(c sharedCondition) string { return commaList(c.locks) }
	groups := groupBy(all, namesOf)
	slices.SortStableFunc(groups, func(a, b []sharedCondition) int { return len(b[0].locks) - len(a[0].locks) })
	for _, group := range groups {
		var clauses []string
		for _, condition := range group {
			clauses = append(clauses, condition.clause)
		}
		text := strings.Join(clauses, "; ")
		if len(group[0].locks) < locks {
			text = namesOf(group[0]) + ": " + text
		}
		texts = append(texts, text)
	}
	return texts
}

// withCondition records that a lock has a condition. The brief form keeps only the longest wording of each,
// which demands the most.
func withCondition(all []sharedCondition, lock string, f form, c report.Condition) []sharedCondition {
	clause := prose.Uncapitalize(f.clause(c))
	i := slices.IndexFunc(all, func(known sharedCondition) bool {
		return known.id == c.ID() && (f == brief || known.clause == clause)
	})
	if i < 0 {
		return append(all, sharedCondition{c.ID(), clause, []string{lock}})
	}
	all[i].locks = appendNew(all[i].locks, lock)
	if len(clause) > len(all[i].clause) {
		all[i].clause = clause
	}
	return all
}

// commonZeros returns the defaults that are zero in every lock that assumes their flag. DynamoDB, for
// example, assumes some latency where Redis assumes none.
func commonZeros(m *report.Matrix) (zeros report.Defaults) {
	var all report.Defaults
	for i := range m.Rows {
		for _, condition := range assumptionsOf(&m.Rows[i]) {
			if condition.Defaults != nil {
				all = appendNew(all, *condition.Defaults...)
			}
		}
	}
	for _, sameFlag := range groupBy(all, func(d report.Default) string { return d.Flag }) {
		if len(sameFlag) == 1 && sameFlag[0].IsAbsence() {
			zeros = append(zeros, sameFlag[0])
		}
	}
	return zeros
}

// withEachDefault replaces a list of defaults by a condition for each. It omits those that are stated, and
// the lease, which has a row.
func withEachDefault(conditions []report.Condition, stated report.Defaults) (all []report.Condition) {
	for _, condition := range conditions {
		if condition.Defaults == nil {
			all = append(all, condition)
			continue
		}
		for _, d := range *condition.Defaults {
			if !d.IsLease && !slices.Contains(stated, d) {
				all = append(all, report.Assumed(report.Defaults{d}.String(), ""))
			}
		}
	}
	return all
}

// assumptionsOf returns the conditions of a lock's cells, which may repeat. A warning has its own place.
func assumptionsOf(row *report.MatrixRow) (all []report.Condition) {
	for i := range row.Cells {
		c := &row.Cells[i]
		conditions := CellConditions(row, c)
		if conditions == nil && c.Check != nil && c.Check.Report != nil && c.Check.Report.HasSafeLimit() {
			conditions = c.Check.Conditions()
		}
		isInWarnings := func(condition report.Condition) bool { return condition.IsWarning && condition.Kind != "" } // only a caveat has a kind
		all = append(all, slices.DeleteFunc(slices.Clone(conditions), isInWarnings)...)

		if isDeclaredExemption(row, c) {
			all = append(all, report.Assumed(c.Qualifier.Why, ""))
		}
		for _, omission := range cellOmissions(c) {
			if !slices.Contains(commonOmissions(row), omission) {
				all = append(all, report.Assumed(omission, ""))
			}
		}
	}
	return all
}
