package caveat

import (
	"testing"

	"lockcheck/checker"
	"lockcheck/checker/plan/caveat/pitfall"
	"lockcheck/checker/report"
	"lockcheck/model/murphi/syntax"
)

func TestInvariantThatCannotFailIsAGapIfTheLockReliesOnIt(t *testing.T) {
	unchanged := newFake(t, nil, "").Model.Vars[0]
	constant := pitfall.Inert{}
	ofVariable := pitfall.Inert{Variable: unchanged}
	ofProcedure := pitfall.Inert{Uncalled: &syntax.Func{Name: "note"}}

	for _, c := range []struct {
		title, flags string
		inert        pitfall.Inert
		hidesNothing bool
	}{
		{"todo", "", constant, true},
		{"todo", "guard=fencing", constant, true},
		{"todo", "", ofVariable, false},
		{"todo", "", ofProcedure, false},
		{"no-stale-write", "", constant, false},
		{"tokens-increase", "", ofVariable, true},
		{"tokens-increase", "guard=fencing", ofVariable, false},
	} {
		f := newFake(t, nil, c.flags)
		c.inert.Property = new(*f.Model.Properties[0])
		c.inert.Property.Title = c.title
		if got := f.hidesNothing(c.inert); got != c.hidesNothing {
			t.Errorf("%+v: got %t", c, got)
		}
		if gaps := f.mistakeGap(pitfall.Findings{Inert: []pitfall.Inert{c.inert}}); (gaps == nil) != c.hidesNothing {
			t.Errorf("%+v: got the gaps %v", c, gaps)
		}
	}
}

func TestOnlyAMistakeThatHidesRunsIsAGap(t *testing.T) {
	f := newFake(t, nil, "")
	apply := f.Model.Rules[2]
	for name, c := range map[string]struct {
		found pitfall.Findings
		want  string
	}{
		"none":                 {pitfall.Findings{}, ""},
		"an atomic check":      {pitfall.Findings{CheckedWrites: []pitfall.CheckedWrite{{Check: apply}}}, "model"},
		"a precondition":       {pitfall.Findings{CheckedWrites: []pitfall.CheckedWrite{{Check: apply, InStorage: true}}}, ""},
		"one with its own gap": {pitfall.Findings{Unwritten: apply}, ""},
		"an unfinished search": {pitfall.Findings{Interrupted: true}, ""},
	} {
		if got := gapKinds(f.mistakeGap(c.found)); got != c.want {
			t.Errorf("%s: got %q, want %q", name, got, c.want)
		}
	}
}

func TestHazardThatNoFaultReachesIsAGap(t *testing.T) {
	gaps := func(f fake) string { return gapKinds(ModelGap(t.Context(), f.Config, f.res)) }
	table[string]{gapTraits, "examined hazard faults=all", gaps, map[string]string{
		"":                           "",
		"misses:danger":              "model",
		"misses:danger library":      "",
		"misses:danger copy":         "",
		"misses:danger faults=crash": "",
	}}.run(t)
}

func TestMistakeInAUsersModelVoidsASafeAndFigures(t *testing.T) {
	gaps := func(f fake) [2]string {
		var figures *checker.Result
		return [2]string{gapKinds(ModelGap(t.Context(), f.Config, f.res)), gapKinds(ModelGap(t.Context(), f.Config, figures))}
	}
	table[[2]string]{gapTraits, "faults=all", gaps, map[string][2]string{
		"examined":         {},
		"constant":         {"model", "model"},
		"constant library": {},
	}}.run(t)
}

func TestMissedHazardIsInDoubtIfFurtherFaultsMayReachIt(t *testing.T) {
	inDoubt := func(f fake) string { return joined(HazardsInDoubt(f.Config, f.res)) }
	table[string]{gapTraits, "hazard misses:danger", inDoubt, map[string]string{
		"faults=crash":         "danger",
		"faults=all":           "",
		"faults=crash implied": "",
		"faults=crash copy":    "",
	}}.run(t)

	f := newFake(t, gapTraits, "hazard")
	if gap := GapOfHazard(f.Config, "danger"); gap.Kind != checker.GapModel || !mentions(gap.Why, `"danger"`) {
		t.Errorf("got %+v", gap)
	}
}

func TestOnlyAUsersLockCanHaveAGapInItsModel(t *testing.T) {
	f := newFake(t, nil, "")
	ofUser := f.mayHaveModelGap()
	f.Library = true
	ofLibrary := f.mayHaveModelGap()
	f.Library = false
	f.Model, _ = syntax.Parse(&syntax.Source{Name: "plain.m", Text: "var x: boolean; startstate begin x := true; end;"})
	if plain := f.mayHaveModelGap(); !ofUser || ofLibrary || plain {
		t.Errorf("a user's lock: %t, the library's: %t, plain Murphi: %t", ofUser, ofLibrary, plain)
	}
}

func TestGapNamesTheWarningThatItReplaces(t *testing.T) {
	f := newFake(t, nil, "")
	apply := f.Model.Rules[2]
	twice := pitfall.Findings{CheckedWrites: []pitfall.CheckedWrite{{Check: apply}, {Check: apply, Delivery: apply}}}
	warnings := f.warnings(twice, true)

	open := report.WithGaps(f.res, f.mistakeGap(twice)...)
	if got := warnings.Beside(open); len(got) != 1 || got[0] != warnings[1] {
		t.Errorf("beside %v: got %q", open.Gaps, got.Texts())
	}
}

func TestUnusedFlagIsNotAlsoIgnored(t *testing.T) {
	ignored := func(f fake) string {
		open := report.WithGaps(f.res, RequestGaps(f.Config)...)
		return kindsSaying("--max-pause", f.ignored().Beside(open))
	}
	table[string]{gapTraits, "library timed pauses resumes faults=crash max-pause=5s", ignored, map[string]string{
		"":       "",
		"shared": "ignored",
	}}.run(t)
}
