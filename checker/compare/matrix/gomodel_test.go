package matrix

import (
	"context"
	"errors"
	"strings"
	"testing"

	"lockcheck/checker"
	"lockcheck/checker/compare/suite"
	"lockcheck/checker/report"
	"lockcheck/checker/request"
)

// goTable returns a table of a Go model named "go", which has these faults and is safe.
func goTable(faults string, kinds ...string) Request {
	check := func(context.Context, request.Request) (*report.Report, error) {
		r := safeResult().Report
		r.GoModel = true
		r.Model.File = "lock_test.go"
		for _, kind := range kinds {
			r.Config.Faults = append(r.Config.Faults, report.Fault{Kind: kind})
		}
		return r, nil
	}
	req := tableOf(faults, "go")
	req.GoModels = map[string]suite.GoModel{"go": check}
	return req
}

func TestOnlyTheWidestCellOfAGoModelMustReachEverything(t *testing.T) {
	t.Chdir(t.TempDir())
	req := goTable("", "pause", "crash")
	req.Protocols = append(req.Protocols, modelFile(t, "m", "", "pause"))
	var got []string
	for _, check := range layOut(t, req).Suite.Checks {
		if check.Request.Strict {
			got = append(got, check.Name)
		}
	}
	if strings.Join(got, "; ") != "go --faults all" {
		t.Errorf("got %q", got)
	}
}

func TestGoModelWithoutACellCannotBeGated(t *testing.T) {
	req := goTable("pause", "crash")
	req.Protocols = append(req.Protocols, "ttl")
	if checks := layOut(t, req).uncheckedModels(); len(checks) != 1 || checks[0].At.File != "lock_test.go" {
		t.Errorf("got %+v", checks)
	}
}

func TestGoModelThatCannotBeAColumn(t *testing.T) {
	invalid := goTable("")
	invalid.GoModels["go"] = func(context.Context, request.Request) (*report.Report, error) {
		return nil, errors.New("no start state")
	}
	clash := tableOf("", "ttl", "TTL")
	clash.GoModels = map[string]suite.GoModel{"ttl": goTable("").GoModels["go"]}
	for want, req := range map[string]Request{"go: no start state": invalid, `two locks are named "ttl"`: clash} {
		if _, err := New(req); errorText(err) != want {
			t.Errorf("got the error %v, want %s", err, want)
		}
	}
}

func TestLesserHarmDoesNotVouchForAGoModelThatDoesTooLittle(t *testing.T) {
	for name, tt := range map[string]struct {
		result                *report.Compared
		inGo, widest, reached bool
		open                  bool
	}{
		"too little":         {lesserHarm(), true, true, false, true},
		"all is reached":     {lesserHarm(), true, true, true, false},
		"fewer faults":       {lesserHarm(), true, false, false, false},
		"it upholds nothing": {lostData(), true, true, false, false},
		"no violation":       {safeResult(), true, true, false, false},
		"a Murphi model":     {lesserHarm(), false, true, false, false},
	} {
		c := cellOf("all", tt.result)
		c.result.Report.GoModel = tt.inGo
		c.result.Report.Result.Covers = []checker.CoverResult{{Name: "handover", Reached: tt.reached}}
		c.request.Request.Strict = tt.widest
		c.recordGoFindings()
		if c.missesReachable != tt.open || (c.result.Pending != "") != tt.open || (c.Findings != "") != tt.inGo {
			t.Errorf("%s: got %q and the findings %q", name, c.result.Pending, c.Findings)
		}
	}
}

func TestNotesOnGoModels(t *testing.T) {
	goal := ofKind("liveness", holds("free"))
	grows := func() *report.Compared {
		result := incompleteResult()
		result.Report.Notes = []string{"Count keeps growing."}
		return result
	}
	for name, c := range map[string]struct {
		inGo   bool
		result *report.Compared
		want   string
	}{
		"a field grows":        {true, grows(), "m: Count keeps growing."},
		"a safe goal":          {true, resultOf(goal), "A goal may rely on any step"},
		"a goal beside a harm": {true, resultOf(violated(staleWrite), goal), ""},
		"no goal":              {true, safeResult(), ""},
		"a note of Murphi":     {false, grows(), ""},
		"a goal of Murphi":     {false, resultOf(goal), ""},
	} {
		r := rowOf("m", cellOf("pause", c.result), cellOf("crash", noResult()))
		r.GoModel = c.inGo
		table := namedTable(Request{}, r)
		table.noteGrowth()
		table.noteSafeGoals()
		if got := strings.Join(table.Notes, "\n"); !matches(got, c.want) {
			t.Errorf("%s: got %q", name, got)
		}
	}
}
