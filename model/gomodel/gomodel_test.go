package gomodel_test

import (
	"errors"
	"math/rand/v2"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/santhosh-tekuri/jsonschema/v6"

	"lockcheck/checker"
	"lockcheck/checker/locktest"
	"lockcheck/checker/report"
	"lockcheck/checker/request"
	"lockcheck/checker/verify"
	"lockcheck/model/gomodel"
	"lockcheck/out"
)

func always[S any](S) bool { return true }

func workers(n int64) verify.Option { return func(r *request.Request) { r.Workers = n } }

func noError(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func wantError(t *testing.T, err error, pattern string) {
	t.Helper()
	if err == nil || !regexp.MustCompile(pattern).MatchString(err.Error()) {
		t.Errorf("got error %v, want %s", err, pattern)
	}
}

func check[S any](t *testing.T, m *gomodel.Model[S], options ...verify.Option) *report.Report {
	t.Helper()
	r, err := verify.CheckModel(t.Context(), m, options...)
	noError(t, err)
	return r
}

func errorOf[S any](t *testing.T, m *gomodel.Model[S], options ...verify.Option) error {
	_, err := verify.CheckModel(t.Context(), m, options...)
	return err
}

// wantText ignores how the text is wrapped.
func wantText(t *testing.T, r *report.Report, opt out.TextOptions, parts ...string) {
	t.Helper()
	var text strings.Builder
	noError(t, out.Text(&text, r, opt))
	for _, part := range parts {
		if !strings.Contains(strings.Join(strings.Fields(text.String()), " "), part) {
			t.Errorf("no %q in:\n%s", part, &text)
		}
	}
}

type count struct{ N int }

// counter is a safe model whose last states are beyond the sample that is tested before the search.
func counter() *gomodel.Model[count] {
	m := gomodel.New("counter", count{})
	m.Step("A", "A counts", func(s count) bool { return s.N < 100 }, func(s *count) { s.N++ })
	m.Invariant("bounded", func(s count) bool { return s.N <= 100 })
	return m
}

func at(n int) func(count) bool { return func(s count) bool { return s.N == n } }

func reset(s *count) { s.N = 0 }

// Each type of state compiles the search again, so the tests of package gosystem have the other types.
func TestInvalidStates(t *testing.T) {
	err := errorOf(t, gomodel.New("m", struct{ Client [2]struct{ f *int } }{}))
	wantError(t, err, `^gomodel_test.go:\d+: "m": the state's field Client\[0\]\.f has type \*int; use booleans`)
}

func TestIncompleteModels(t *testing.T) {
	wantError(t, errorOf[count](t, nil), "gomodel.New")
	wantError(t, errorOf(t, &gomodel.Model[count]{}), "gomodel.New")
	m := gomodel.New("m", count{})
	wantError(t, errorOf(t, m), "has no step")
	m.Step("A", "resets", always, reset)
	m.Reachable("start", always)
	wantError(t, errorOf(t, m), "has no invariant")
}

func TestMistakesAreErrors(t *testing.T) {
	type model = *gomodel.Model[count]
	divide := func(s count) bool { return 1/(s.N-90) < 5 }
	random := rand.New(rand.NewPCG(1, 1))
	outside := func(n int) func(model) {
		done := false
		return func(m model) {
			m.Step("A", "x", func(count) bool { return !done }, reset)
			m.Step("A", "y", at(n), func(*count) { done = true })
		}
	}
	for name, c := range map[string]struct {
		add  func(model)
		want string
	}{
		"no guard":         {func(m model) { m.Step("A", "x", nil, reset) }, "needs a guard"},
		"no party":         {func(m model) { m.Step("", "x", always, reset) }, "needs a party"},
		"no kind":          {func(m model) { m.Fault("", "A", "x", always, reset) }, "invalid fault kind"},
		"reserved kind":    {func(m model) { m.Fault("none", "A", "x", always, reset) }, "invalid fault kind"},
		"swapped kind":     {func(m model) { m.Fault("A", "pause", "x", always, reset) }, "invalid fault kind"},
		"no belief":        {func(m model) { m.Client("x", nil, always) }, "both functions"},
		"same name":        {func(m model) { m.Invariant("x", always); m.Reachable("x", always) }, "already in use"},
		"early panic":      {func(m model) { m.Step("A", "x", at(1), func(*count) { panic("boom") }) }, "panic: boom, in state {N:1}"},
		"late panic":       {func(m model) { m.Step("A", "x", at(90), func(*count) { panic([]int{7}) }) }, `panic: \[7\], in state {N:90}`},
		"guard panics":     {func(m model) { m.Step("A", "x", divide, reset) }, "divide by zero, in state {N:90}"},
		"invariant panics": {func(m model) { m.Invariant("x", divide) }, "divide by zero"},
		"reachable panics": {func(m model) { m.Reachable("x", divide) }, "divide by zero"},
		"belief panics": {func(m model) {
			m.Client("x", divide, always)
			m.Invariant("small", func(s count) bool { return s.N < 95 })
		}, "divide by zero"},
		"random effect":        {func(m model) { m.Step("A", "x", at(3), func(s *count) { s.N = random.IntN(3) }) }, "different results for the same state {N:3}"},
		"random invariant":     {func(m model) { m.Invariant("x", func(count) bool { return random.IntN(100) > 0 }) }, "different results"},
		"outer variable":       {outside(1), "different results"},
		"outer variable, late": {outside(90), "different results"},
	} {
		t.Run(name, func(t *testing.T) {
			m := counter()
			c.add(m)
			wantError(t, errorOf(t, m, workers(1)), `^gomodel_test.go:\d+: "x": .*`+c.want)
		})
	}
}

func TestInvalidRequests(t *testing.T) {
	for want, option := range map[string]verify.Option{
		"Timed needs a Murphi model":      verify.Timed(),
		"Params needs a Murphi model":     verify.Param("clients", 3),
		"Invariants needs a Murphi model": verify.Invariant("true"),
		"Prove needs a Murphi model":      func(r *request.Request) { r.Prove = true },
		"Fencing needs a Murphi model":    func(r *request.Request) { r.Fencing = true },
		"RunDir needs a Murphi model":     func(r *request.Request) { r.RunDir = t.TempDir() },
		`unknown fault "crash"`:           verify.Faults("pause,crash"),
		`unknown property "stale"`:        verify.Properties("stale"),
		"must not be negative":            verify.MaxStates(-1),
	} {
		err := errorOf(t, lease(true), option)
		wantError(t, err, want)
		if _, ok := errors.AsType[*request.RequestError](err); !ok {
			t.Errorf("%s: got a %T", want, err)
		}
	}
}

func TestSafeSaysWhatItLeftOut(t *testing.T) {
	m := counter()
	m.Assumes("at most 100")
	m.Step("A", "A overflows", at(101), reset)
	m.Step("A", "A idles", always, func(*count) {})
	m.Fault("crash", "A", "A crashes", always, reset)
	m.Invariant("zero", at(0))
	r := locktest.SafeModel(t, m, verify.Faults("none"), verify.Properties("bounded"))
	for _, brief := range []bool{false, true} {
		wantText(t, r, out.TextOptions{Brief: brief}, "SAFE when nothing fails, but 1 step never fired",
			`"A overflows" never fired`, `"A idles" never changed the state`, "Assumes at most 100")
	}
	wantText(t, r, out.TextOptions{}, "off: crash", "Skipped zero")
}

func TestUnreachedConditionIsNotSafe(t *testing.T) {
	m := counter()
	m.Reachable("an overflow", at(101))
	wantText(t, check(t, m), out.TextOptions{Brief: true}, "INCOMPLETE no violation, but a required situation never occurs", "never reached: an overflow")
}

func TestDeadlock(t *testing.T) {
	r := locktest.UnsafeModel(t, counter(), func(r *request.Request) { r.Deadlock = new(checker.DeadlockStuck) })
	wantText(t, r, out.TextOptions{}, "no-deadlock is violated after 100 steps")
}

func TestTraceShowsChangesAndBeliefs(t *testing.T) {
	wantText(t, check(t, lease(false)), out.TextOptions{Full: true},
		"A acquires the lock Issued: 0 -> 1 Owner: 0 -> 1 Token[0]: 0 -> 1 Grants: 0 -> 1 Turn[0]: 0 -> 1 2 ! pause: A pauses past its lease Owner: 1 -> 0 3",
		"Believed to hold: A after steps 1-5, B after steps 3-5", "Real owner: A after step 1, nobody after step 2, B after steps 3-5")
}

func TestStepsAppearAtTheirParty(t *testing.T) {
	type week struct{ day time.Weekday }
	m := gomodel.New("week", week{})
	for i, party := range []string{"A", gomodel.Service, "B", gomodel.Storage} {
		m.Fault("restart", party, "bang", func(s week) bool { return int(s.day) == i }, func(s *week) { s.day++ })
	}
	m.Client("A", always, always)
	m.Invariant("early", func(s week) bool { return s.day < time.Thursday })
	r := check(t, m)
	wantText(t, r, out.TextOptions{Lanes: true}, "# A lock service B storage 1")
	wantText(t, r, out.TextOptions{Full: true}, "day: Sunday -> Monday")
}

func TestEveryFormatShowsTheRace(t *testing.T) {
	schema, err := jsonschema.NewCompiler().Compile("../../out/schema/result.v2.json")
	noError(t, err)
	r := check(t, lease(false))
	for _, format := range out.Formats() {
		var text strings.Builder
		noError(t, format.Write(&text, r, out.TextOptions{}))
		if !strings.Contains(text.String(), "B writes") {
			t.Errorf("%s lacks a step:\n%s", format.Name, &text)
		}
		if format.Name == "json" {
			value, err := jsonschema.UnmarshalJSON(strings.NewReader(text.String()))
			noError(t, err)
			noError(t, schema.Validate(value))
		}
	}
}

func TestStoppedSearchIsNotCalledComplete(t *testing.T) {
	m := counter()
	m.Invariant("zero", at(0))
	wantText(t, check(t, m), out.TextOptions{}, "Search complete")
	wantText(t, check(t, m, func(r *request.Request) { r.First = true }), out.TextOptions{}, "Search stopped at a violation")
}

func TestResultsSuggestNoCommandLine(t *testing.T) {
	idle, broken := counter(), counter()
	for _, name := range strings.Split("ABCDEFGHIJKL", "") {
		idle.Step(name, name+" resets", at(101), reset)
		broken.Invariant(name, func(s count) bool { return s.N < 50 })
	}
	undecided := lease(true)
	undecided.Invariant("unused", func(s state) bool { return s.Issued == 0 })
	limited := check(t, counter(), verify.MaxStates(10))
	wantText(t, limited, out.TextOptions{Brief: true}, "raise verify.MaxStates")
	commandLine := regexp.MustCompile(`\s--[a-z]+|lockcheck (check|graph) \S+`)
	for i, r := range []*report.Report{
		limited, check(t, idle), check(t, broken), check(t, lease(false)), check(t, lease(false), verify.Faults("none")),
		check(t, broken, verify.Properties("bounded")), check(t, undecided, func(r *request.Request) { r.First = true }),
		check(t, counter(), func(r *request.Request) { r.Deadlock = new(checker.DeadlockStuck) }),
	} {
		var text strings.Builder
		noError(t, out.Text(&text, r, out.TextOptions{Brief: true}))
		noError(t, out.DotLanes(&text, r, nil))
		for _, format := range out.Formats() {
			if r.Violation() != nil || format.Name == "text" { // some formats need a trace
				noError(t, format.Write(&text, r, out.TextOptions{}))
			}
		}
		withoutCSS := regexp.MustCompile(`(?s)<style.*?</style>`).ReplaceAllString(text.String(), "")
		if hints := commandLine.FindAllString(withoutCSS, -1); hints != nil {
			t.Errorf("result %d suggests %q", i, hints)
		}
	}
}
