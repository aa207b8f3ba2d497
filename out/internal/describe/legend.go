package describe

import (
	"cmp"
	"slices"

	"lockcheck/checker/report"
	"lockcheck/checker/report/words"
	"lockcheck/out/internal/prose"
)

// A Term is a word in the cells of a table, with its meaning as a clause.
type Term struct{ Word, Meaning string }

const (
	notChecked       = "not checked"
	ifConditionsHold = " if the conditions hold"
)

// fixedTerms are the words that mean the same for every lock, in the order of a legend.
var fixedTerms = []Term{
	{"SAFE", long.noHarm() + ifConditionsHold},
	{"SAFE*", "SAFE, but the lock's settings weaken the fault"},
	{"partial*", "SAFE for those of the row's faults that were tested"},
	{"untested*", "the fault never occurred, or the model lacks a part of the question"},
	{"INCOMPLETE", "the check did not finish, or did not test what was asked"},
	{notChecked, "the check has no result, so nothing is known"},
	{"n/a", "the fault cannot affect this lock"},
	{"-", "not modelled, so nothing is known"},
}

// legend explains each word in the table once: the harms, the worst first, and then the others.
func (t *Table) legend() (terms []Term) {
	var severe, lesser, readingUnchecked []Term
	used := map[string]bool{}
	someAddStuck := false
	for _, gridRow := range t.Grid.Rows {
		for column, c := range gridRow.Cells {
			row := &t.matrix.Rows[column]
			someAddStuck = someAddStuck || addsStuck(c)
			switch {
			case c == nil && gridRow.Heading == report.ReadingWork:
				readingUnchecked = []Term{{notChecked, "only a Murphi model of your own is checked with a job that reads"}}
			case c != nil && jobBound(c) != "":
				lesser = appendNew(lesser, Term{t.Word(gridRow, c), "INCOMPLETE: safe only for so short a job. Give yours with --job-time"})
			case c == nil || c.Verdict != words.Unsafe:
				used[t.Word(gridRow, c)] = true
			case Lesser(c) || HarmOpen(c):
				lesser = appendNew(lesser, lesserTerm(row, c))
			default:
				severe = appendNew(severe, Term{"UNSAFE", rowWording(row, cmp.Or(c.Harm, c.Property)).Fails})
			}
		}
	}
	if someAddStuck {
		lesser = append(lesser, Term{"..., " + words.Stuck, "the lock can also get stuck for good"})
	}
	others := append(filter(fixedTerms, func(term Term) bool { return used[term.Word] }), readingUnchecked...)
	terms = slices.Concat(joinMeanings(severe), joinMeanings(lesser), joinMeanings(others))
	for i := range terms {
		if terms[i].Word == "SAFE" {
			terms[i].Meaning = t.form.noHarm() + ifConditionsHold
		}
		terms[i].Meaning = prose.OneLine(terms[i].Meaning)
	}
	return terms
}

// lesserTerm explains a cell that names its harm.
func lesserTerm(row *report.MatrixRow, c *report.MatrixCell) Term {
	harm := rowWording(row, c.Property).Fails
	worst := rowWording(row, row.Worst)
	switch {
	case !Lesser(c):
		return Term{openLabel(c), harm + "; whether it can also " + worst.Harm + " was not decided"}
	case words.LosesData(row.Worst):
		return Term{harmLabel(c), "unsafe, but no data is lost: " + harm}
	}
	return Term{harmLabel(c), "unsafe: " + harm + ", but " + cmp.Or(worst.Holds, row.Worst+" holds")}
}

// joinMeanings returns one term for each word, whose meanings become alternatives.
func joinMeanings(all []Term) (terms []Term) {
	for _, added := range all {
		if i := slices.IndexFunc(terms, func(term Term) bool { return term.Word == added.Word }); i >= 0 {
			terms[i].Meaning += "; or " + added.Meaning
		} else {
			terms = append(terms, added)
		}
	}
	return terms
}
