package locktest_test

import (
	"io"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"testing"
	"time"

	"lockcheck/checker"
	"lockcheck/checker/locktest"
	"lockcheck/checker/report"
	"lockcheck/checker/request"
	"lockcheck/checker/verify"
	"lockcheck/model/effort"
	"lockcheck/model/gomodel"
	"lockcheck/out"
	"lockcheck/specs/gomodels"
)

// failureOf returns the message with which a test fails, on one line, or "".
func failureOf(t *testing.T, test func(testing.TB)) string {
	r := &recorder{TB: t}
	var wg sync.WaitGroup
	wg.Go(func() { test(r) })
	wg.Wait()
	t.Log(r.failure)
	return strings.Join(strings.Fields(r.failure), " ")
}

func wantParts(t *testing.T, text string, parts ...string) {
	t.Helper()
	for _, part := range parts {
		if !strings.Contains(text, part) {
			t.Errorf("no %q in:\n%s", part, text)
		}
	}
}

func noError(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

type attempts struct{ Retries int }

func always(attempts) bool { return true }

func endless() *gomodel.Model[attempts] {
	m := gomodel.New("endless", attempts{})
	m.Fault("loss", "A", "A retries", always, func(s *attempts) { s.Retries++ })
	m.Invariant("not-negative", func(s attempts) bool { return s.Retries >= 0 })
	return m
}

func mine[S any](m *gomodel.Model[S]) []locktest.Lock {
	return []locktest.Lock{locktest.Model("mine", m)}
}

func TestCompareMixesLanguages(t *testing.T) {
	effort.SkipBelow(t, effort.Standard)
	locks := []locktest.Lock{
		locktest.Model("fenced", gomodels.TTLFencing()), locktest.Protocol("ttl"), locktest.Model("queue", gomodels.ZooKeeperQueue()),
	}
	var texts []string
	for _, workers := range []int64{1, 3} {
		table, err := locktest.Compare(t.Context(), locks, verify.Faults("pause,clock-jump"), func(r *request.Request) { r.Workers = workers })
		noError(t, err)
		var text strings.Builder
		noError(t, out.MatrixText(&text, table.Matrix, out.TextOptions{}))
		noError(t, out.MatrixCSV(&text, table.Matrix))
		texts = append(texts, text.String())
	}

	t.Log(texts[0])
	wantParts(t, texts[0], "fenced,,pause,unsafe,3,mutual-exclusion,", "ttl,,pause,unsafe,13,no-stale-write,ttl --faults pause",
		"queue,,pause,unsafe,10,no-stale-write,", "not modelled, so nothing is known", "if 2 clients make at most 3 attempts")
	if texts[0] != texts[1] {
		t.Errorf("three workers give:\n%s", texts[1])
	}
}

func TestEveryFormatOfATable(t *testing.T) {
	table, err := locktest.Compare(t.Context(), mine(gomodels.TTL()))
	noError(t, err)
	table.Checks.Checks[1].Wanted.Verdict = "safe" // the formats for CI describe only failures
	table.Checks.Checks[1].Judge()

	var text strings.Builder
	inspect := func(err error) {
		t.Helper()
		noError(t, err)
		wantParts(t, text.String(), "mine", "pause")
		if strings.Contains(text.String(), "lockcheck check") {
			t.Errorf("a command for a Go model in:\n%s", &text)
		}
		text.Reset()
	}
	inspect(out.MatrixText(&text, table.Matrix, out.TextOptions{}))
	for _, write := range []func(io.Writer, *report.Matrix) error{out.MatrixMarkdown, out.MatrixHTML, out.MatrixJSON, out.MatrixCSV} {
		inspect(write(&text, table.Matrix))
	}
	for _, write := range []func(io.Writer, *report.Comparison) error{out.JUnit, out.SARIF, out.Events, out.Annotations} {
		inspect(write(&text, table.Checks))
	}
}

func TestInvalidTables(t *testing.T) {
	ttl := locktest.Model("ttl", gomodels.TTL())
	none := verify.Faults("none")
	for want, c := range map[string]struct {
		locks  []locktest.Lock
		option verify.Option
	}{
		"has no Go model":          {nil, none},
		"needs a name":             {[]locktest.Lock{{}}, none},
		"two locks":                {[]locktest.Lock{ttl, ttl}, none},
		`are named "ttl"`:          {[]locktest.Lock{ttl, locktest.Protocol("TTL")}, none},
		"unknown protocol":         {[]locktest.Lock{ttl, locktest.Protocol("nonesuch")}, none},
		"mine: the model has no":   {mine[attempts](nil), none},
		"Params needs a Murphi":    {[]locktest.Lock{locktest.Protocol("zkqueue"), ttl}, verify.Param("clients", 3)},
		`unknown fault "paws"`:     {[]locktest.Lock{ttl}, verify.Faults("paws")},
		`unknown property "stale"`: {[]locktest.Lock{ttl}, verify.Properties("stale")},
	} {
		_, err := locktest.Compare(t.Context(), c.locks, c.option)
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("got error %v, want %s", err, want)
		}
	}
}

func TestCellThatMissesAReachableIsMarked(t *testing.T) {
	m := endless()
	m.Reachable("a retry", func(s attempts) bool { return s.Retries == 1 })
	table, err := locktest.Compare(t.Context(), mine(m), verify.Faults("none,loss=1"))
	noError(t, err)
	row := table.Matrix.Rows[0]
	if row.Cell("none").Qualifier.Mark != report.Partial || row.Cell("loss=1").Qualifier.Mark != "" {
		t.Errorf("the cells are %+v", row.Cells)
	}
}

func TestRowWithTheMostFaultsMustReachAReachable(t *testing.T) {
	m := gomodel.New("idle", attempts{})
	m.Fault("loss", "A", "A retries", always, func(s *attempts) { s.Retries = 1 })
	m.Fault("crash", "A", "A crashes", always, func(s *attempts) { s.Retries = 0 })
	m.Invariant("true", always)
	m.Reachable("a second retry", func(s attempts) bool { return s.Retries == 2 })

	for faults, widest := range map[string]string{"": "all", "all,none": "all", "none": "none", "none,loss": "loss", "loss,crash": "loss,crash"} {
		table, err := locktest.Compare(t.Context(), mine(m), verify.Faults(faults))
		noError(t, err)
		for _, cell := range table.Matrix.Rows[0].Cells {
			if (cell.Verdict == "incomplete") != (cell.Faults == widest) {
				t.Errorf("with the faults %q, the cell %s is %s", faults, cell.Faults, cell.Verdict)
			}
		}
	}
}

// An edit changes the model of [overlapping].
type edit struct{ getsStuck, neverWrites, neverPauses, noReachable, newProperty bool }

type holder struct{ Paused, Written, Lost bool }

// overlapping is granted twice after a pause. It has a step that never fires.
func overlapping(e edit) *gomodel.Model[holder] {
	paused := func(s holder) bool { return s.Paused }
	m := gomodel.New("overlapping", holder{})
	m.Step("A", "A gives up", func(s holder) bool { return s.Lost }, func(s *holder) { s.Lost = false })
	m.Step("A", "A writes", func(s holder) bool { return !e.neverWrites && !s.Paused }, func(s *holder) { s.Written = true })
	m.Step("A", "A retries", paused, func(s *holder) { s.Paused = e.getsStuck })
	m.Fault("pause", "A", "A pauses", func(holder) bool { return !e.neverPauses }, func(s *holder) { s.Paused = true })
	m.Fault("crash", "A", "A crashes", func(holder) bool { return !e.neverPauses }, func(s *holder) { s.Written = false })

	m.Invariant("no-stale-write", func(s holder) bool { return !s.Lost })
	m.Invariant("after a pause, one believer", func(s holder) bool { return !s.Paused })
	m.Recoverable("after a pause, idle", func(s holder) bool { return !s.Paused })
	if !e.noReachable {
		m.Reachable("a write", func(s holder) bool { return s.Written })
	}
	if e.newProperty {
		m.Invariant("writes first", func(s holder) bool { return !s.Paused || s.Written })
	}
	return m
}

func TestCellHidesNoFurtherFinding(t *testing.T) {
	for _, c := range []struct {
		faults string
		edit   edit
		want   []string
	}{
		{"pause", edit{}, nil},
		{"crash", edit{}, nil},
		{"pause", edit{getsStuck: true}, []string{"and violates after a pause, idle", "out of reach", "2. A retries [STILL STUCK]"}},
		{"pause", edit{newProperty: true}, []string{"and violates writes first"}},
		{"pause", edit{noReachable: true}, []string{"no longer reaches 'a write'"}},
		{"pause", edit{neverWrites: true}, []string{"not decided", `"a write" is never reached`}},
		{"crash", edit{neverPauses: true}, []string{"now INCOMPLETE (partial)", "the fault crash never occurs"}},
		{"pause", edit{neverWrites: true, noReachable: true}, []string{"leaves 'A writes' untested"}},
	} {
		file := filepath.Join(t.TempDir(), "locks.json")
		t.Setenv("LOCKCHECK_UPDATE", "1")
		locktest.Baseline(t, file, mine(overlapping(edit{})), verify.Faults(c.faults))

		t.Setenv("LOCKCHECK_UPDATE", "")
		failure := failureOf(t, func(t testing.TB) { locktest.Baseline(t, file, mine(overlapping(c.edit)), verify.Faults(c.faults)) })
		wantParts(t, failure, c.want...)
		if c.want == nil && failure != "" {
			t.Errorf("the unchanged model fails under %s", c.faults)
		}
	}
}

// orphaning leaves its lock behind after a lost response. The fix never needs the step that cleans up.
func orphaning(fixed bool) *gomodel.Model[holder] {
	m := gomodel.New("orphaning", holder{})
	m.Fault("loss", "A", "A's response is lost", func(s holder) bool { return !s.Paused }, func(s *holder) { s.Paused = true })
	m.Step("A", "A retries", func(s holder) bool { return s.Paused }, func(s *holder) { s.Paused, s.Lost = false, !fixed })
	m.Step("A", "A logs the orphan", func(s holder) bool { return s.Lost }, func(s *holder) { s.Written = true })
	m.Invariant("mutual-exclusion", func(s holder) bool { return s.Lost || !s.Written })
	m.Recoverable("free", func(s holder) bool { return !s.Lost && !s.Paused })
	return m
}

func TestFixWithAnIdleStepRanksAboveItsBug(t *testing.T) {
	locks := []locktest.Lock{locktest.Model("bug", orphaning(false)), locktest.Model("fix", orphaning(true))}
	table, err := locktest.Compare(t.Context(), locks)
	noError(t, err)
	var text strings.Builder
	noError(t, out.MatrixText(&text, table.Matrix, out.TextOptions{}))
	_, summary, _ := strings.Cut(text.String(), "\n\n") // after the line on the exit status
	if !strings.HasPrefix(summary, "fix is SAFE") || strings.Contains(text.String(), "partial") {
		t.Errorf("the table is:\n%s", &text)
	}
	wantParts(t, text.String(), `"A logs the orphan" never fired`)

	// Release 0.9.0 stored these cells as partial.
	file := filepath.Join(t.TempDir(), "locks.json")
	t.Setenv("LOCKCHECK_UPDATE", "1")
	locktest.Baseline(t, file, locks[1:])
	stored, err := os.ReadFile(file)
	noError(t, err)
	noError(t, os.WriteFile(file, []byte(strings.ReplaceAll(string(stored), `"SAFE"`, `"SAFE (partial)"`)), 0o644))
	t.Setenv("LOCKCHECK_UPDATE", "")
	locktest.Baseline(t, file, locks[1:])
}

// leaderless gives its properties names that say what is wanted, not what goes wrong.
func leaderless(fixed bool) *gomodel.Model[holder] {
	m := gomodel.New("leaderless", holder{})
	always := func(holder) bool { return true }
	m.Step("A", "A resumes", func(s holder) bool { return s.Paused }, func(s *holder) { s.Paused = false })
	m.Fault("pause", "A", "A pauses", always, func(s *holder) { s.Paused = true })
	m.Fault("failover", "A", "A steps down", always, func(s *holder) { s.Paused, s.Lost = true, !fixed })
	m.Fault("restart", "A", "A logs an error", always, func(s *holder) { s.Paused, s.Written = true, !fixed })
	m.Invariant("mutual-exclusion", always)
	m.Recoverable("has-leader", func(s holder) bool { return !s.Lost })
	m.Invariant("quiet", func(s holder) bool { return !s.Written })
	return m
}

func tableText(t *testing.T, locks []locktest.Lock, options ...verify.Option) string {
	t.Helper()
	table, err := locktest.Compare(t.Context(), locks, options...)
	noError(t, err)
	var text strings.Builder
	noError(t, out.MatrixText(&text, table.Matrix, out.TextOptions{}))
	return strings.Join(strings.Fields(text.String()), " ")
}

func TestTableExplainsTheUsersOwnProperties(t *testing.T) {
	const stuck = `a run can get stuck, with the goal "has-leader" out of reach`
	text := tableText(t, []locktest.Lock{locktest.Model("bug", leaderless(false)), locktest.Model("fix", leaderless(true))})
	wantParts(t, text, "(failover) stuck SAFE has-leader", "(all) stuck, quiet SAFE", "stuck unsafe: "+stuck,
		"bug is not usable as it is: "+stuck, "quiet unsafe: quiet is violated")
}

func TestTableMentionsOptionalOnceForSafeGoals(t *testing.T) {
	both := []locktest.Lock{locktest.Model("a", leaderless(true)), locktest.Model("b", leaderless(true))}
	for text, want := range map[string]int{
		tableText(t, both): 1,
		tableText(t, mine(leaderless(false)), verify.Faults("failover")): 0,
		tableText(t, mine(leaderless(true)), verify.Properties("quiet")): 0,
	} {
		if strings.Count(text, "m.Optional()") != want {
			t.Errorf("want %d notes on Optional in:\n%s", want, text)
		}
	}
}

func TestGateOfOneCell(t *testing.T) {
	file := filepath.Join(t.TempDir(), "locks.json")
	t.Setenv("LOCKCHECK_UPDATE", "1")
	locktest.Baseline(t, file, mine(leaderless(true)), verify.Faults("failover"))
	t.Setenv("LOCKCHECK_UPDATE", "")
	failure := failureOf(t, func(t testing.TB) { locktest.Baseline(t, file, mine(leaderless(false)), verify.Faults("failover")) })
	wantParts(t, failure, "FAILED: the only cell differs from the baseline.")
}

func TestLesserViolationDoesNotVouchForAModelThatDoesNothing(t *testing.T) {
	failure := failureOf(t, func(t testing.TB) { locktest.SafeModel(t, overlapping(edit{neverWrites: true})) })
	wantParts(t, failure, `"a write" is never reached`, `"A writes" never fired`)
	if strings.Contains(failure, "Even so") {
		t.Errorf("the result vouches for the data: %s", failure)
	}

	table, err := locktest.Compare(t.Context(), mine(overlapping(edit{neverWrites: true})), verify.Faults("pause"))
	noError(t, err)
	if worst := table.Matrix.Rows[0].Cell("pause").Worst; worst != checker.Undecided {
		t.Errorf("in the table, no-stale-write is %s", worst)
	}
}

func TestBaseline(t *testing.T) {
	file := filepath.Join(t.TempDir(), "testdata", "locks.json")
	run := func(update string, locks []locktest.Lock, options ...verify.Option) string {
		t.Setenv("LOCKCHECK_UPDATE", update)
		return failureOf(t, func(t testing.TB) { locktest.Baseline(t, file, locks, options...) })
	}
	fenced := mine(gomodels.TTLFencing())

	wantParts(t, run("1", mine(endless()), verify.MaxStates(9)), "was not updated", "mine: The field Retries keeps growing")
	wantParts(t, run("", fenced), "there is no baseline", "LOCKCHECK_UPDATE=1")
	if failure := run("1", fenced) + run("", fenced); failure != "" {
		t.Fatal(failure)
	}

	wantParts(t, run("", mine(gomodels.TTL())), "3 of 9 cells differ", "mine under pause, delay and clock-jump",
		"storage accepts A's write [VIOLATION]", "run the test with LOCKCHECK_UPDATE=1", "table.html")
	wantParts(t, run("", fenced, verify.Faults("pause")), "8 of 9 cells differ")
	wantParts(t, run("", fenced, verify.MaxStates(1)), "9 of 9 cells are not decided")

	noError(t, os.WriteFile(file, []byte("package mine"), 0o644))
	wantParts(t, run("1", fenced), "will not replace")
}

func TestFailureSavesItsPicture(t *testing.T) {
	wantParts(t, failureOf(t, func(t testing.TB) { locktest.SafeModel(t, gomodels.TTL()) }), "trace.svg")
	picture, err := os.ReadFile(filepath.Join(t.ArtifactDir(), "trace.svg"))
	noError(t, err)
	wantParts(t, string(picture), "<svg", "A pauses")
}

// overdue is a test whose time is up.
type overdue struct{ testing.TB }

func (overdue) Deadline() (time.Time, bool) { return time.Unix(0, 0), true }

func TestSearchEndsAtTheDeadlineOfTheTest(t *testing.T) {
	failure := failureOf(t, func(t testing.TB) { locktest.SafeModel(overdue{t}, endless(), verify.MaxStates(1000)) })
	wantParts(t, failure, "endless is INCOMPLETE", "The field Retries keeps growing", "the -timeout of go test")
}
