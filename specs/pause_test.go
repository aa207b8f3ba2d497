package specs

import (
	"fmt"
	"io/fs"
	"maps"
	"path"
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	"lockcheck/model/murphi"
	"lockcheck/model/murphi/syntax"
)

// pauseExceptions are the timers whose conditions may test for a pause. None of them times the
// client's own work. Those of ZooKeeper start when the client resumes, also from a second pause.
var pauseExceptions = map[string]string{
	"zkqueue.murphi Reconnect": "the client starts to sleep when it resumes and finds its connection gone",
	"zkqueue.murphi LearnEnd":  "the client hears of the expiry only after it has resumed and reconnected",
	"zkqueue.murphi Recreate":  "as LearnEnd",
}

// A step takes its time plus the pause. For that, the pause must block the step but leave its timer
// running. If the timer restarts, the work is done twice, which gives a wrong UNSAFE. If the step
// can fire in the pause, the pause adds nothing, which gives a wrong SAFE.
func TestPauseSuspendsWork(t *testing.T) {
	names, err := fs.Glob(Files(), "*.murphi")
	if err != nil {
		t.Fatal(err)
	}

	unused := maps.Clone(pauseExceptions)
	for _, name := range names {
		for rule, problem := range pauseProblems(t, Files(), name) {
			delete(unused, rule)
			if pauseExceptions[rule] == "" {
				t.Errorf("%s: %s", rule, problem)
			}
		}
	}
	for rule := range unused {
		t.Errorf("%s needs no exception", rule)
	}
}

func TestPauseMistakesAreDetected(t *testing.T) {
	for _, c := range []struct{ spec, old, mistake string }{
		{"ttl.murphi", "[0, WORK] while generates_next(c)", "[0, WORK]"},
		{"ttl.murphi", "return work_is_bounded() & works(c)", "return work_is_bounded() & running(c) & works(c)"},
		{"ttl.murphi", "running(c) & has_token(c) & may_write(c)", "has_token(c) & may_write(c)"},
		{"redlock.murphi", "[0, WORK] while at[c].phase = written", "[0, WORK]"},
		{"sqs.murphi", "[0, WORK] while HOLD = fits & believes(c)", "[0, WORK]"},
	} {
		files := fstest.MapFS{}
		for _, source := range loadSpec(t, Files(), c.spec).Sources {
			files[source.Name] = &fstest.MapFile{Data: []byte(strings.ReplaceAll(source.Text, c.old, c.mistake))}
		}
		if len(pauseProblems(t, files, c.spec)) == 0 {
			t.Errorf("%s: %q instead of %q goes unnoticed", c.spec, c.mistake, c.old)
		}
	}
}

// pauseProblems returns the rules of a spec whose deadlines a pause affects wrongly, by file and
// name. It reads the source, so it includes the rules that the default parameters disable.
func pauseProblems(t *testing.T, files fs.FS, name string) map[string]string {
	t.Helper()
	m := loadSpec(t, files, name)
	params := map[string]string{}
	for _, d := range m.Head.Durations {
		if d.Optional() { // without a value, its rules are omitted
			params[d.Flag()] = "1s"
		}
	}
	_, diags := murphi.Configure(m, murphi.Config{Params: params})
	if err := append(diags, murphi.Check(m, murphi.CheckOptions{})...).Err(); err != nil {
		t.Fatal(err)
	}

	problems := map[string]string{}
	for _, r := range m.Rules {
		delay := r.Ann.Delay
		if delay == nil || delay.Latest == nil || r.HasRole("resume") {
			continue
		}
		condition := delay.While
		if condition == nil {
			condition = r.Guard
		}

		var durations []string
		delay.Latest.Leaves(func(leaf *syntax.Bound) { durations = append(durations, leaf.Name()) })
		takesTime := slices.ContainsFunc(durations, func(name string) bool { return name != "" })
		isWork := slices.ContainsFunc(durations, func(name string) bool {
			return name == "WORK" || name == "MAX_HOLD" || name == "JOB_TIME"
		})

		rule := fmt.Sprint(path.Base(r.Start.File), " ", r.Name)
		switch {
		case takesTime && testsPause(condition):
			problems[rule] = "a pause restarts its timer; give it a `while` that stays true in a pause"
		case isWork && !testsPause(r.Guard):
			problems[rule] = "it can fire while its client is paused"
		}
	}
	return problems
}

// testsPause reports whether an expression, or a function that it calls, names a pause. The specs
// have either a variable `paused`, or a state that is `paused` instead of `well` or `shaken`.
func testsPause(e syntax.Expr) (found bool) {
	var visit func(syntax.Node)
	visit = func(n syntax.Node) {
		if id, isName := n.(*syntax.Ident); isName {
			found = found || slices.Contains([]string{"paused", "well", "shaken"}, id.Name)
		}
		if callee, _ := syntax.Callee(n); callee != nil && !found {
			syntax.Inspect(callee.Body, visit)
		}
	}

	syntax.InspectExpr(e, func(x syntax.Expr) bool {
		visit(x)
		return !isTrueIfTimed(x)
	})
	return found
}

// isTrueIfTimed recognises `TIMED | ...`, of which a timed check evaluates no more.
func isTrueIfTimed(e syntax.Expr) bool {
	if either, isBinary := e.(*syntax.Binary); isBinary {
		return either.Op == syntax.Or && isTrueIfTimed(either.X)
	}
	id, isName := e.(*syntax.Ident)
	return isName && id.Name == "TIMED"
}
