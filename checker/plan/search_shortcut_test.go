package plan_test

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"os"
	"reflect"
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	"lockcheck/checker"
	"lockcheck/checker/plan"
	"lockcheck/checker/report"
	"lockcheck/checker/request"
	"lockcheck/checker/verdict"
	"lockcheck/checker/verify/plantest"
	"lockcheck/model/effort"
	"lockcheck/model/murphi"
)

// smallLateModel returns testdata/late.murphi with 16 states for each of 40 steps, a loss at step 20,
// and further pairs of an old and a new text.
func smallLateModel(t *testing.T, edits ...string) *plan.Target {
	t.Helper()
	text, err := os.ReadFile("testdata/late.murphi")
	if err != nil {
		t.Fatal(err)
	}
	edits = append(edits, "STEPS: 300", "STEPS: 40", "LOSS_AT: 290", "LOSS_AT: 20", "0..11", "0..3")
	edited := strings.NewReplacer(edits...).Replace(string(text))
	return plan.FromFS(fstest.MapFS{"late.murphi": {Data: []byte(edited)}}, "late.murphi")
}

// lateRequest tries the shortcut beyond 200 states.
func lateRequest() request.Request {
	return request.Request{Properties: []string{"no-stale-write"}, Shortcuts: true, Limits: request.Limits{SliceAfter: 100}}
}

func reportFor(t *testing.T, target *plan.Target, req request.Request) *report.Report {
	t.Helper()
	p, err := verdict.Plan(target, req)
	if err != nil {
		t.Fatal(err)
	}
	r, err := plantest.Check(t.Context(), p)
	if err != nil {
		t.Fatal(err)
	}
	return r
}

// checkBothWays compares a check with the same one without shortcuts, and reports whether it took one.
func checkBothWays(t *testing.T, target *plan.Target, req request.Request) bool {
	t.Helper()
	req.Workers = 1
	got := reportFor(t, target, req)
	req.Workers = 3
	if parallel := reportFor(t, target, req); got.Result.States != parallel.Result.States {
		t.Errorf("%s: %d states, but %d with more workers", got.Command, got.Result.States, parallel.Result.States)
	}
	req.Shortcuts = false
	want := reportFor(t, target, req)

	findings := func(r *report.Report) []any {
		caveats := slices.DeleteFunc(slices.Clone(r.CaveatList), func(c report.Caveat) bool { return c.Kind == report.CaveatSliced })
		res := r.Result
		all := []any{res.Verdict, res.Limit, res.Covers, caveats.Texts(), r.Qualifier, r.Notes, r.Vacuous}
		for _, q := range res.Properties {
			all = append(all, q.Name, q.Decision, q.Depth)
		}
		if !got.Result.WithoutStalls {
			all = append(all, res.States, res.Rules)
		}
		return all
	}
	if !reflect.DeepEqual(findings(got), findings(want)) || want.Result.WithoutStalls {
		t.Errorf("%s:\n got %v\nwant %v", got.Command, findings(got), findings(want))
	}
	return got.Result.WithoutStalls
}

func TestShortcutChangesOnlyCounts(t *testing.T) {
	const invariant = `invariant "no-stale-write" !stale;`
	adding := func(text string) []string { return []string{invariant, invariant + "\n" + text} }
	// The first worker is then the only one that never pauses, which a search without stalls cannot tell.
	neverPaused := func(edits ...string) []string {
		return append(edits, `"Pause" !paused[w]`, `"Pause" w > 0 & !paused[w]`)
	}
	for name, c := range map[string]struct {
		edits  []string
		change func(*request.Request)
		takes  bool
	}{
		"fewer stalls":               {edits: neverPaused(), takes: true},
		"a late fault":               {takes: true},
		"a late cover":               {edits: adding(`cover "late" step = 30;`), takes: true},
		"a late write":               {edits: adding("--! role accept\nrule \"Accept\" step = 30 ==> begin step := 0; end;"), takes: true},
		"a fault that never fires":   {edits: []string{"LOSS_AT: 290", "LOSS_AT: 99"}},
		"a fault that stalls hide":   {edits: neverPaused("step = LOSS_AT", "paused[0]")},
		"a cover that is missed":     {edits: neverPaused(adding(`cover "never" paused[0];`)...)},
		"a late stale write":         {edits: []string{"BUG: false", "BUG: true"}},
		"a write that needs a stall": {edits: []string{"stale := BUG", "stale := paused[2]"}},
		"a false alarm":              {edits: neverPaused(adding(`rule "Never" step = 39 & paused[0] ==> begin stale := true; end;`)...)},
		"a late failure":             {edits: []string{"stale := BUG", `assert !paused[1] "paused"`}},
		"a goal of that name":        {edits: []string{invariant, `liveness "no-stale-write" !stale;`, "stale := BUG", "stale := true"}},
		"too few stalls":             {edits: []string{"0..11", "0..0"}, change: func(r *request.Request) { r.SliceAfter = 10 }},
		"a lesser property":          {edits: adding(`invariant "other" step < 99;`), change: func(r *request.Request) { r.Properties = append(r.Properties, "other") }},
		"no property is named":       {change: func(r *request.Request) { r.Properties = nil }},
		"deadlocks":                  {change: func(r *request.Request) { r.Deadlock = new(checker.DeadlockStuck) }},
		"a small search":             {change: func(r *request.Request) { r.SliceAfter = 1000 }},
		"--strict":                   {change: func(r *request.Request) { r.Strict = true }},
		"--max-states":               {change: func(r *request.Request) { r.MaxStates = 500 }},
		"--max-depth":                {change: func(r *request.Request) { r.MaxDepth = new(35) }},
	} {
		t.Run(name, func(t *testing.T) {
			req := lateRequest()
			if c.change != nil {
				c.change(&req)
			}
			if took := checkBothWays(t, smallLateModel(t, c.edits...), req); took != c.takes {
				t.Errorf("it takes the shortcut: %t", took)
			}
		})
	}
}

// The tokens change so late that the exact search finds no slice worth taking.
func TestShortcutMissesNoBrokenTokens(t *testing.T) {
	withTokens := func(rules string) *plan.Target {
		return smallLateModel(t,
			"type\n", "  TOP: 3;\ntype\n  token: 0..TOP;  --! ordinal\n",
			"var\n", "var\n  counter: token;\n  seen: token;\n",
			"clear paused;", "clear paused; counter := 0; seen := 0;",
			`rule "Work"`, `rule "Grant" step = STEPS & counter < TOP ==> begin counter := counter + 1; seen := counter; end;`+rules+`rule "Work"`)
	}
	req := lateRequest()
	req.SliceAfter = 250 // gives the attempt a budget for the states with tokens

	const reset = `rule "Reset" step = STEPS ==> begin counter := 0; end;`
	for name, rules := range map[string]string{
		"unread":                  reset,
		"only compared with zero": reset + `rule "Use" seen != 0 ==> begin step := 0; end;`,
	} {
		_, err := plantest.Check(t.Context(), plantest.Must(verdict.Plan(withTokens(rules), req)))
		if !errors.As(err, new(*plan.BrokenTokensError)) {
			t.Errorf("%s: got %v, want broken tokens", name, err)
		}
	}

	if !checkBothWays(t, withTokens(""), req) {
		t.Error("tokens that only rise prevent the shortcut")
	}
}

func TestExactSearchGoesOnAfterACutShortcut(t *testing.T) {
	for _, isSignal := range []bool{false, true} {
		root, interrupt := context.WithCancel(t.Context())
		searches := 0
		ctx := request.WithSearchHook(root, func(ctx context.Context) context.Context {
			if searches++; searches != 2 {
				return ctx
			}
			if isSignal {
				interrupt()
			}
			ended, cancel := context.WithCancel(ctx)
			cancel()
			return ended
		})
		req := lateRequest()
		r, err := plantest.TryOnly(ctx, plantest.Must(verdict.Plan(smallLateModel(t), req)))
		interrupt()
		if err != nil {
			t.Fatal(err)
		}
		res := r.Result

		const lossAt, allStates = 20, 41 * 16
		switch {
		case searches != 2:
			t.Errorf("%d searches", searches)
		case isSignal && (res.Verdict != checker.Incomplete || res.Limit.Kind != checker.LimitInterrupt || res.Limit.Depth < lossAt):
			t.Errorf("after a signal: %v at %+v", res.Verdict, res.Limit)
		case !isSignal && (res.Verdict != checker.Safe || res.States != allStates):
			t.Errorf("after a limit: %v with %d states", res.Verdict, res.States)
		}
	}
}

func TestShortcutBudget(t *testing.T) {
	if growing, ending := plan.ShortcutBudget(1000, 100), plan.ShortcutBudget(1000, 99); growing != 10_000 || ending != 250 {
		t.Errorf("got %d and %d", growing, ending)
	}
}

func TestLibraryRequestsWithShortcuts(t *testing.T) {
	effort.SkipBelow(t, effort.Standard)
	taken := 0
	for seed := range uint64(effort.Size(0, 4, 12, 60)) {
		random := rand.New(rand.NewPCG(183, seed))
		pick := func(values ...string) string { return values[random.IntN(len(values))] }
		target, _ := plan.Library([]string{"zkqueue", "etcd", "ttl"}[seed%3])
		req := request.Request{Properties: []string{"no-stale-write"}, Shortcuts: true, Limits: request.Limits{SliceAfter: 500}}
		req.Faults = "pause,delay," + pick("partition", "crash", "freeze", "failover", "clock-jump")
		req.Params = map[string]string{"guard": "reject-lower"}
		params := murphi.Params(target.Peek())
		if param := params[random.IntN(len(params))]; param.Values != nil {
			req.Params[param.Flag] = pick(param.Values...)
		}
		if _, err := verdict.Plan(target, req); err != nil {
			continue
		}
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			if checkBothWays(t, target, req) {
				taken++
			}
		})
	}
	t.Logf("%d took the shortcut", taken)
	if taken == 0 {
		t.Error("no request took the shortcut")
	}
}
