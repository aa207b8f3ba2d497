package verdict

import (
	"strings"
	"testing"

	"lockcheck/checker"
	"lockcheck/checker/report"
	"lockcheck/checker/report/words"
)

// confirm runs the last searches of some cells, which get the answers in turn. It returns the faults of each search.
func confirm(t *testing.T, cells []*Cell, answers ...*report.Compared) string {
	t.Helper()
	for _, c := range cells {
		c.recordOpenQuestions()
	}
	var searched []string
	err := ConfirmPass(cells, func(searches []FollowUp) error {
		for _, search := range searches {
			search.Record(answers[len(searched)])
			searched = append(searched, search.Cell.Faults)
		}
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
	return strings.Join(searched, " ")
}

func TestRunTimeErrorIsSoughtBehindARace(t *testing.T) {
	with := func(decide func(string) checker.PropertyResult) *report.Compared {
		return resultOf(violated(staleWrite), ofKind("run-time", decide(report.RunTimeError)))
	}
	for name, c := range map[string]struct {
		own, all, pause                 *report.Compared
		searched                        string
		fails, isUndecided, keepsItOpen bool
	}{
		"the own search has ruled it out": {own: with(holds)},
		"the own search has found it":     {own: with(violated), fails: true},
		"all faults rule it out":          {own: with(undecided), all: with(holds), searched: "all"},
		"all faults have it":              {own: with(undecided), all: with(violated), pause: with(holds), searched: "all pause", fails: true},
		"the search runs out":             {own: with(undecided), all: with(undecided), pause: with(holds), searched: "all pause", isUndecided: true},
		"a signal ends it":                {own: with(undecided), all: interrupted(with(undecided)), pause: with(holds), searched: "all pause", keepsItOpen: true},
		"it does not start":               {own: with(undecided), all: noResult(), pause: with(holds), searched: "all pause", keepsItOpen: true},
	} {
		pause := cellOf("pause", new(*c.own))
		all := cellOf("all", c.own, pause)
		searched := confirm(t, []*Cell{pause, all}, c.all, c.pause)
		if searched != c.searched || all.HasRunTimeError() != c.fails || all.ErrorUndecided != c.isUndecided || (all.Result.Pending != "") != c.keepsItOpen {
			t.Errorf("%s: searched %q, and got %+v with %q", name, searched, all, all.Result.Pending)
		}
	}

	ofLibrary := with(undecided)
	ofLibrary.Report.Library = true
	if searched := confirm(t, []*Cell{cellOf("pause", ofLibrary)}); searched != "" {
		t.Errorf("a library lock is searched under %s", searched)
	}
}

func TestStuckLockIsSoughtBehindALesserHarm(t *testing.T) {
	with := func(decide func(string) checker.PropertyResult) *report.Compared {
		return resultOf(holds(staleWrite), violated(twoGrants), ofKind("liveness", decide(words.Recoverable)))
	}
	unresolved := inZones(lesserHarm())
	unresolved.Report.Result.Gaps = []checker.Gap{{Kind: checker.GapStuck}}
	for name, c := range map[string]struct {
		own, answer        *report.Compared
		isStuck, isPending bool
	}{
		"it recovers":             {own: with(undecided), answer: with(holds)},
		"it gets stuck":           {own: with(undecided), answer: with(violated), isStuck: true},
		"only with three clients": {own: with(holds), answer: with(violated), isStuck: true},
		"the search runs out":     {own: with(undecided), answer: with(undecided), isPending: true},
		"it does not start":       {own: with(undecided), answer: noResult(), isPending: true},
		"in time":                 {own: inZones(lesserHarm()), answer: with(violated), isStuck: true},
		"not in time":             {own: inZones(lesserHarm()), answer: inZones(lesserHarm())},
		"perhaps in time":         {own: inZones(lesserHarm()), answer: unresolved, isPending: true},
		"a signal in time":        {own: inZones(lesserHarm()), answer: interrupted(inZones(lesserHarm())), isPending: true},
		"the cell shows it":       {own: with(violated)},
		"the cell loses data":     {own: inZones(lostData())},
	} {
		for _, byDefault := range []bool{true, false} {
			cell := cellOf("crash", new(*c.own))
			cell.Result.Wanted.ByDefault = byDefault
			isSearched := confirm(t, []*Cell{cell}, c.answer) != ""
			if isSearched != (byDefault && c.answer != nil) || (cell.AlsoStuck != "") != (byDefault && c.isStuck) || (cell.Result.Pending != "") != (byDefault && c.isPending) {
				t.Errorf("%s, by default %t: searched is %t, stuck %q, pending %q", name, byDefault, isSearched, cell.AlsoStuck, cell.Result.Pending)
			}
		}
	}
}
