package text

import (
	"testing"

	"lockcheck/checker"
	"lockcheck/checker/report"
)

func TestExplainSentences(t *testing.T) {
	limit := &checker.Limit{Kind: "time"}
	kinds := []report.Fault{{Kind: "pause"}}
	one, two := report.RepairSet{Changes: []int{0}}, report.RepairSet{Changes: []int{0, 1}}
	for _, c := range []struct{ got, want string }{
		{faultSetsSentence(&report.FaultSets{Kinds: kinds, Safe: []report.Budgets{{report.AnyNumber}}}), "No set of faults breaks it."},
		{faultSetsSentence(&report.FaultSets{Kinds: kinds, Open: []report.Budgets{{report.AnyNumber}}}), "No set of faults was found that breaks it, but not everything is decided."},
		{faultSetsSentence(&report.FaultSets{Safe: []report.Budgets{{}}}), "No faults are enabled."},
		{faultSetsSentence(&report.FaultSets{Kinds: kinds, Minimal: []report.FaultSet{{Budgets: report.Budgets{0}, Proved: true}}}), "It breaks without any fault."},
		{faultSetsSentence(&report.FaultSets{Kinds: kinds, Minimal: []report.FaultSet{{Budgets: report.Budgets{1}, Proved: true}}}), "Exactly one minimal set of faults breaks it."},
		{faultSetsSentence(&report.FaultSets{Kinds: kinds, Minimal: []report.FaultSet{{Budgets: report.Budgets{1}}}}), "1 set of faults was found that breaks it; not everything is decided."},
		{repairsSentence(&report.Repairs{}), "The model declares no repairs to try."},
		{repairsSentence(&report.Repairs{Changes: make([]report.Change, 1), Most: 3}), "Tried 1 repair under this check's faults only: it does not work."},
		{repairsSentence(&report.Repairs{Changes: make([]report.Change, 5), Most: 3}), "Tried 5 repairs under this check's faults only: none works, alone or in combinations of up to 3."},
		{repairsSentence(&report.Repairs{Changes: make([]report.Change, 5), Most: 3, Limit: limit}), "Tried 5 repairs under this check's faults only: none is known to work, but some checks reached a limit."},
		{repairsSentence(&report.Repairs{Changes: make([]report.Change, 2), Sets: []report.RepairSet{one}}), "Tried 2 repairs under this check's faults only: 1 works alone."},
		{repairsSentence(&report.Repairs{Changes: make([]report.Change, 2), Sets: []report.RepairSet{two}}), "Tried 2 repairs under this check's faults only: 1 combination works."},
		{repairsSentence(&report.Repairs{Changes: make([]report.Change, 3), Sets: []report.RepairSet{one, two, two}}), "Tried 3 repairs under this check's faults only: 1 works alone, and 2 combinations work."},
	} {
		if c.got != c.want {
			t.Errorf("got  %s\nwant %s", c.got, c.want)
		}
	}
}
