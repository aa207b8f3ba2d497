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
		{faultSetsSentence(&report.FaultSets{Kinds: kinds, Minimal: []report.FaultSet{{Budgets: report.Budgets{1}, Proved: true}}}), "One smallest set of faults breaks it; all others that do contain it."},
		{faultSetsSentence(&report.FaultSets{Kinds: kinds, Minimal: []report.FaultSet{{Budgets: report.Budgets{1}}}}), "1 set of faults was found that breaks it; not everything is decided."},
		{repairsSentence(&report.Repairs{}), "The model declares no repairs to try."},
		{repairsSentence(&report.Repairs{Changes: make([]report.Change, 1), Most: 3}), "The one change that might help does not."},
		{repairsSentence(&report.Repairs{Changes: make([]report.Change, 5), Most: 3}), "Of 5 changes that might help none does, nor do 3 of them together."},
		{repairsSentence(&report.Repairs{Changes: make([]report.Change, 5), Most: 3, Limit: limit}), "Of 5 changes that might help none did, but not everything is decided."},
		{repairsSentence(&report.Repairs{Changes: make([]report.Change, 2), Sets: []report.RepairSet{one}}), "Of 2 changes that might help 1 is enough alone."},
		{repairsSentence(&report.Repairs{Changes: make([]report.Change, 2), Sets: []report.RepairSet{two}}), "Of 2 changes that might help none is enough alone; 1 set of them is."},
		{repairsSentence(&report.Repairs{Changes: make([]report.Change, 3), Sets: []report.RepairSet{one, two, two}}), "Of 3 changes that might help 1 is enough alone, and so are 2 sets of others."},
	} {
		if c.got != c.want {
			t.Errorf("got  %s\nwant %s", c.got, c.want)
		}
	}
}
