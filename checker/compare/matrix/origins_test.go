package matrix

import (
	"slices"
	"strings"
	"testing"

	"lockcheck/checker/compare/batch"
	"lockcheck/checker/report"
	"lockcheck/checker/report/words"
	"lockcheck/checker/request"
)

func TestOptionOfALoopGetsOneNote(t *testing.T) {
	const option = "client-connection-check-interval"
	req := Request{Protocols: []string{"postgres", "k8s"}, Request: request.Request{MaxFailover: "60s", Pause: "12s", Params: params{option: "5s"}}}
	s, notes, err := Requirements(req)
	if err != nil {
		t.Fatal(err)
	}
	b := batch.New(s, batch.Options{})
	if err := b.Run(t.Context(), nil); err != nil {
		t.Fatal(err)
	}
	m, err := RequirementsTable(t.Context(), b, s, notes, req, false)
	if err != nil {
		t.Fatal(err)
	}

	var shown []string
	for _, note := range m.Choice.Notes {
		if strings.Contains(strings.ReplaceAll(note, "_", "-"), option) && !m.CheckedWith[note].InChoice {
			shown = append(shown, note)
		}
	}
	if len(shown) != 1 || !strings.HasPrefix(shown[0], "pg-advisory: --"+option+" 5s counts only for") {
		t.Errorf("the notes on the option are %q", shown)
	}

	// A cell has no requirement, so it cannot use the option. The topic lets the table leave that unsaid.
	unused := m.Rows[0].Caveats["pause=1"].Of(report.CaveatIgnored)
	if len(unused) != 1 || unused[0].About != report.AboutUnusedFlag {
		t.Errorf("the cell has the caveats %+v", unused)
	}
	if want := "postgres k8s --" + option + " 5s --pause 12s --max-failover 60s"; m.Command != want {
		t.Errorf("the command is %q, want %q", m.Command, want)
	}
}

func TestChoiceGetsOnlyTheOriginsThatItLacks(t *testing.T) {
	suite, table := &Table{}, &Table{}
	suite.Notes = []string{"Checked with --ttl 5s."}
	suite.noteOrigin("a", "a", "checks the first lock")
	suite.noteOrigin("b", "b", "checks the first lock")
	table.noteOrigin("a", "a under pause", "checks the first lock")
	table.Choice = &report.Choice{}
	table.addSuiteOrigins(suite.identifiedNotes())
	if want := []string{"b: checks the first lock."}; !slices.Equal(table.Choice.Notes, want) {
		t.Errorf("got %q, want %q", table.Choice.Notes, want)
	}
}

func TestCommandRepeatsTheTable(t *testing.T) {
	for want, req := range map[string]Request{
		"":                        {},
		"ttl 'my lock.murphi'":    {Protocols: []string{"ttl", "my lock.murphi"}},
		"ttl --faults default":    {Protocols: []string{"ttl"}, Request: request.Request{Faults: "default"}},
		"a b --full --expect any": {Protocols: []string{"a", "b"}, Full: true, Expect: report.AnyResult},
		"a --ttl 5s --fencing":    {Protocols: []string{"a"}, Request: request.Request{Params: params{"ttl": "5s"}, Fencing: true}},
	} {
		if got := req.command(); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

func TestCellSaysIfItAlsoGetsStuck(t *testing.T) {
	stuck := violated(words.Recoverable)
	for name, c := range map[string]struct {
		result *report.Compared
		want   bool
	}{
		"lost data":              {lostData(), false},
		"lost data and stuck":    {resultOf(violated(staleWrite), stuck), true},
		"a lesser harm and that": {resultOf(holds(staleWrite), violated(twoGrants), stuck), true},
		"only stuck":             {resultOf(holds(staleWrite), stuck), false},
	} {
		if got := cellOf("pause", c.result).AlsoStuck; got != c.want {
			t.Errorf("%s: got %t", name, got)
		}
	}

	table, _ := runTable(t, Request{Protocols: []string{lateFlaw(t, "twice", "jammed := true;")}, Request: request.Request{Faults: "pause"}})
	if !table.Rows[0].Cells[0].AlsoStuck {
		t.Error("the cell lacks what a further search has found")
	}
}
