package baseline

import (
	"slices"
	"strings"
	"testing"

	"lockcheck/checker"
	"lockcheck/checker/report"
)

// checkWith returns the check of a user's model. The first character of each fact says that an invariant
// holds (+), is violated (-), undecided (?) or constant (=), or that a hazard is reached (!).
func checkWith(facts string) report.Compared {
	r := &report.Report{Result: &checker.Result{Verdict: checker.Safe}}
	for fact := range strings.SplitSeq(facts, "; ") {
		property := checker.PropertyResult{Name: fact[1:], Kind: "invariant", Decision: checker.Holds}
		switch fact[0] {
		case '!':
			r.ReachedHazards = append(r.ReachedHazards, fact[1:])
			continue
		case '-':
			property.Decision = checker.Violated
			r.Result.Verdict = checker.Unsafe
		case '?':
			property.Decision = checker.Undecided
		case '=':
			r.CaveatList = append(r.CaveatList, report.Caveat{Kind: report.CaveatVacuous, About: report.AboutConstantInvariant, Step: fact[1:]})
		}
		r.Result.Properties = append(r.Result.Properties, property)
	}
	return report.Compared{Name: "m --faults pause", Report: r, Wanted: report.Wanted{Baseline: true}}
}

// A form is one of the three ways in which a baseline stores a check.
type form string

const suiteCheck, murphiCell, goCell form = "suite", "Murphi cell", "Go cell"

// run returns the results of one check. The table is nil for a suite.
func (f form) run(facts string) (*report.Matrix, *report.Comparison) {
	check := checkWith(facts)
	checks := &report.Comparison{Checks: []report.Compared{check}}
	if f == suiteCheck {
		return nil, checks
	}

	cell := report.MatrixCell{Faults: "pause", Verdict: check.Verdict()}
	for _, p := range slices.Backward(check.Report.Result.Properties) {
		switch p.Decision {
		case checker.Violated:
			cell.Property = p.Name
		case checker.Holds:
			cell.Upheld += p.Name + "\n"
		}
	}
	if f == goCell {
		check.Report.GoModel = true
		cell.Findings = Findings(check.Report)
	}
	return &report.Matrix{Rows: []report.MatrixRow{{Protocol: "m", Cells: []report.MatrixCell{cell}}}}, checks
}

func (f form) store(t *testing.T, facts string) *Baseline {
	t.Helper()
	table, checks := f.run(facts)
	b, err := OfSuite(checks)
	if table != nil {
		b, err = OfTable(table, checks)
	}
	if err != nil {
		t.Fatal(err)
	}
	return b
}

// gate returns why a run does not pass a baseline, or "".
func gate(b *Baseline, table *report.Matrix, checks *report.Comparison) string {
	if table == nil {
		b.Compare(checks, false)
	} else {
		b.CompareTable(table, checks)
	}

	var reasons []string
	for _, check := range checks.Checks {
		for _, d := range check.Differences {
			reasons = append(reasons, d.String())
		}
		if check.Untested != "" {
			reasons = append(reasons, "open: "+check.Untested)
		}
	}
	return strings.Join(reasons, "; ")
}

func TestWhatAnEditDoesToAGate(t *testing.T) {
	const safe, unsafe = "was SAFE, now SAFE", "was UNSAFE (x), now UNSAFE (x)"
	for _, c := range []struct {
		form           form
		was, now, want string
	}{
		{murphiCell, "+a; +b; !h", "+b; +a; !h", ""},
		{murphiCell, "+a", "+a; +b; !h", ""},
		{murphiCell, "+a; +ab", "+ab", safe + " without checking a"},
		{murphiCell, "+a; +b, c", "+a", safe + " without checking b, c"},
		{murphiCell, "+a,b; +c", "+a,b", safe + " without checking c"},
		{murphiCell, "-x; +a", "-x; -a", unsafe + " and no longer upholds a"},
		{murphiCell, "+a; +b", "+a; =b", safe + ", but no rule can violate b"},
		{murphiCell, "+a; =b", "+a", ""},
		{murphiCell, "+a; =b", "+a; +b", ""},
		{murphiCell, "+a; !g; !h", "+a; !g", safe + ` without reaching the hazard "h"`},
		{murphiCell, "+a; !f; !h", "+a; !f; !g", safe + ` and reaches the hazard "g" instead of "h"`},
		{murphiCell, "+a; !h", "+a; !g; !h", ""},
		{murphiCell, "-x; !h", "-x", ""},
		{murphiCell, "+invariant 1; +assert at m:3", "+invariant 2; +assert at d/m:9", ""},
		{murphiCell, "+invariant 1; +invariant 2", "+invariant 1; +liveness 2", safe + " without checking invariant 2"},
		{murphiCell, "-x; =no-lost-write", "-x; =no-lost-write", ""},
		{murphiCell, "-x; +no-lost-write", "-x; =no-lost-write", "open: no rule can violate no-lost-write"},
		{murphiCell, "+a; +no-lost-write", "+a; =no-lost-write", safe + " (vacuous); open: no rule can violate no-lost-write"},

		{goCell, "-x; +a, b", "-x; +a, b", ""},
		{goCell, "-x; +a", "-x; -a", unsafe + " and violates a, and no longer upholds a"},
		{goCell, "-x; -a", "-x", unsafe + " and no longer violates a"},
		{goCell, "+a", "+a; +b; +c; +d", safe + " and upholds b, upholds c and upholds d"},
		{goCell, "+a", "+a; +b; +c; +d; +e", safe + " and upholds b, upholds c, upholds d and 1 more"},

		{suiteCheck, "+a; =b", "+a; =b", ""},
		{suiteCheck, "+a; +ab", "+ab", "a: not checked, in the baseline tested"},
		{suiteCheck, "+a; +b", "+a; =b", "b: constant, in the baseline tested"},
		{suiteCheck, "+a; !h", "+a", `the hazard "h": not reached, in the baseline reached`},
		{suiteCheck, "+a; !f; !h", "+a; !f; !g", `the reached hazard: "g", in the baseline "h"`},
		{suiteCheck, "-x; +a", "-x; -a", "a: violated, in the baseline not violated"},
		{suiteCheck, "-x; -a", "-x; +a", "a: not violated, in the baseline violated"},
	} {
		table, checks := c.form.run(c.now)
		if got := gate(c.form.store(t, c.was), table, checks); got != c.want {
			t.Errorf("%s, from %q to %q:\n got %q\nwant %q", c.form, c.was, c.now, got, c.want)
		}
	}
}

func TestChangedCellBlamesTheNewViolation(t *testing.T) {
	table, checks := goCell.run("-x; -a")
	gate(goCell.store(t, "-x; +a"), table, checks)
	if got := checks.Checks[0].Differences[0].Name; got != "a" {
		t.Errorf("got %q", got)
	}

	// As many unnamed invariants hold as before, but the table knows that a stored one is violated.
	table, checks = murphiCell.run("-x; -invariant 1; +invariant 2")
	table.Rows[0].Cells[0].Broken = "invariant 1"
	if got := gate(murphiCell.store(t, "-x; +invariant 1"), table, checks); !strings.HasSuffix(got, "and no longer upholds invariant 1") {
		t.Errorf("got %q", got)
	}
}

func TestCellsOfOlderReleases(t *testing.T) {
	type cell = Check
	allFaults := func(c *report.MatrixCell, _ *report.Report) { c.Faults = "all" }
	idleStep := func(_ *report.MatrixCell, r *report.Report) { r.IdleSteps = []string{"step"} }
	causedByFlag := func(c *report.MatrixCell, r *report.Report) {
		c.Property = "no-lost-write"
		r.Result.Properties[0].Trace = &checker.Trace{}
		r.Result.Properties[0].CausedBy = "--flag"
	}
	marked := func(faults string, inTable, alone report.Mark) func(*report.MatrixCell, *report.Report) {
		return func(c *report.MatrixCell, r *report.Report) {
			c.Faults, c.Qualifier.Mark, r.Qualifier.Mark = faults, inTable, alone
		}
	}

	for name, c := range map[string]struct {
		stored cell
		now    string
		change func(*report.MatrixCell, *report.Report)
		passes bool
	}{
		"it may have been constant":      {cell{Cell: "SAFE", Holds: "a,b"}, "+a; =b", nil, true},
		"it was not":                     {cell{Cell: "SAFE", Holds: "a,b", Reaches: "h"}, "+a; =b; !h", nil, false},
		"it was":                         {cell{Cell: "SAFE (vacuous)", Holds: "a,b", Reaches: "h"}, "+a; =b; !h", nil, true},
		"a property named vacuous":       {cell{Cell: "UNSAFE (vacuous)"}, "-vacuous", nil, true},
		"no longer partial":              {cell{Cell: "SAFE (partial)"}, "+a", nil, false},
		"partial for another column":     {cell{Cell: "SAFE (partial, vacuous)"}, "+a", allFaults, true},
		"partial for an idle step":       {cell{Cell: "SAFE (partial)"}, "+a", idleStep, true},
		"untested beside an idle step":   {cell{Cell: "SAFE (untested)"}, "+a", idleStep, false},
		"a new column has a fault":       {cell{Cell: "SAFE"}, "+a", marked("all", report.Partial, ""), true},
		"newly partial":                  {cell{Cell: "SAFE"}, "+a", marked("pause", report.Partial, ""), false},
		"partial hid its own mark":       {cell{Cell: "SAFE (partial)"}, "+a", marked("all", report.Partial, report.Restricted), true},
		"newly restricted":               {cell{Cell: "SAFE (partial)"}, "+a", marked("all", report.Restricted, report.Restricted), false},
		"the harm that a flag causes":    {cell{Cell: "UNSAFE (x)"}, "-x", causedByFlag, true},
		"another harm":                   {cell{Cell: "UNSAFE (y)"}, "-x", causedByFlag, false},
		"that harm, and the data was ok": {cell{Cell: "UNSAFE (x)", Holds: "no-lost-write"}, "-x", causedByFlag, false},
	} {
		table, checks := murphiCell.run(c.now)
		if c.change != nil {
			c.change(&table.Rows[0].Cells[0], checks.Checks[0].Report)
		}
		c.stored.Name = checks.Checks[0].Name
		if got := gate(&Baseline{Checks: []cell{c.stored}}, table, checks); (got == "") != c.passes {
			t.Errorf("%s: got %q", name, got)
		}
	}
}

func TestSlowWorkIsComparedOnlyIfTheBaselineHasThatRow(t *testing.T) {
	run := func(facts string) (*report.Matrix, *report.Comparison) {
		table, checks := murphiCell.run(facts)
		table.Rows[0].Cells[0].Faults = report.SlowWork
		checks.Checks[0].Name = table.Rows[0].CheckName(report.SlowWork)
		return table, checks
	}
	withRow, err := OfTable(run("+a"))
	if err != nil {
		t.Fatal(err)
	}

	for b, want := range map[*Baseline]string{withRow: "was SAFE, now UNSAFE (a)", {}: ""} {
		table, checks := run("-a")
		if got := gate(b, table, checks); got != want {
			t.Errorf("%+v: got %q", b, got)
		}
	}
}

func TestCellsAreFoundFromAnotherFolder(t *testing.T) {
	for _, c := range []struct{ stored, today, want string }{
		{"locks/m", "./m", "locks/m"},
		{"a/m b/m", "x/b/m x/a/m", "b/m a/m"},
		{"m v2/m", "locks/v2/m locks/m", "v2/m m"},
		{"a/m b/m", "m", "a/m"},
		{"a/m", "b/m a/m", " a/m"},
		{"a/m", "a/other", ""},
	} {
		b := &Baseline{}
		for name := range strings.FieldsSeq(c.stored) {
			b.Checks = append(b.Checks, Check{Name: name + " --faults pause,crash"})
		}
		table := &report.Matrix{}
		for name := range strings.FieldsSeq(c.today) {
			table.Rows = append(table.Rows, report.MatrixRow{Protocol: name, Cells: []report.MatrixCell{{Faults: "crash,pause"}}})
		}

		var got []string
		for _, row := range table.Rows {
			protocol, _ := report.SplitCheckName(b.CellsOf(table)[&row.Cells[0]].Name)
			got = append(got, protocol)
		}
		if strings.Join(got, " ") != c.want {
			t.Errorf("%+v: got %q", c, got)
		}
	}
}

func TestUpdateListsWhatItAccepts(t *testing.T) {
	renamed := murphiCell.store(t, "-x")
	renamed.Checks[0].Name = "other"
	for _, c := range []struct {
		was, now *Baseline
		want     string
	}{
		{murphiCell.store(t, "+a"), murphiCell.store(t, "+a; +b"), ""},
		{murphiCell.store(t, "+a; +b"), murphiCell.store(t, "+a"), "m --faults pause: was SAFE, now SAFE without checking b"},
		{suiteCheck.store(t, "+a"), suiteCheck.store(t, "-b; -a"), "m --faults pause: was SAFE, now UNSAFE (a, b)"},
		{murphiCell.store(t, "+a"), renamed, "other: new, UNSAFE (x); m --faults pause: removed, was SAFE"},
	} {
		if got := strings.Join(c.now.Changes(c.was), "; "); got != c.want {
			t.Errorf("got %q, want %q", got, c.want)
		}
	}
}

func TestStoredPropertiesMatchByWholeName(t *testing.T) {
	stored := murphiCell.store(t, "-x; +no-lost-write; +one, or two; +invariant 1; +liveness 1").Checks[0]
	today := []string{"x", "lost", "no-lost-write", "no-lost-write-2", "one", "one, or two", "invariant 2", "liveness 1", "liveness 2"}
	those := func(is func(string, []string) bool) []string {
		return slices.DeleteFunc(slices.Clone(today), func(name string) bool { return !is(name, today) })
	}

	for want, got := range map[string][]string{
		"no-lost-write; one, or two; invariant 2; liveness 1":    stored.Watched(today),
		"x; no-lost-write; one, or two; invariant 2; liveness 1": those(stored.Mentions),
	} {
		if strings.Join(got, "; ") != want {
			t.Errorf("got %q, want %s", got, want)
		}
	}
}

func TestFindingsListCoverageOnlyOfACompleteSearch(t *testing.T) {
	for facts, want := range map[string]string{
		"-x; ?a": "violates x",
		"-x; +a": "leaves 'step' untested\nreaches 'there'\nupholds a\nviolates x",
	} {
		r := checkWith(facts).Report
		r.IdleSteps = []string{"step"}
		r.Result.Covers = []checker.CoverResult{{Name: "there", Reached: true}, {Name: "nowhere"}}
		if got := Findings(r); got != want {
			t.Errorf("%s: got %q", facts, got)
		}
	}
}
