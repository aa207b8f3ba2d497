package availability_test

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"lockcheck/checker"
	"lockcheck/checker/engine"
	"lockcheck/checker/plan"
	"lockcheck/checker/report"
	"lockcheck/checker/request"
	"lockcheck/checker/verdict"
	"lockcheck/checker/verify/plantest"
	"lockcheck/model/effort"
)

func checkTakeover(ctx context.Context, target *plan.Target, limit string) (*report.Report, error) {
	return plantest.Check(ctx, plantest.Plan(target, "max-failover="+limit))
}

func TestMissedTakeoverShowsTheModelsRun(t *testing.T) {
	expirySetLater := plantest.ExpirySetLater()
	for _, c := range []struct {
		name, limit string
		edits       []string
		want        string
	}{
		{"late", "40s", expirySetLater, "m.murphi [Acquire Crash TakeoverDeadline]"},
		{"stuck", "40s", slices.Concat(plantest.WaitersSteal(), expirySetLater), "m.murphi [Acquire Crash TakeoverDeadline]"},
		{"the declared time is too long", "20s", expirySetLater, "declared.murphi [Acquire Crash TimeUp]"},
	} {
		// An added invariant changes the checksum of the plan, but not that of the shown run.
		req := request.Request{MaxFailover: c.limit, Faults: "none", Invariants: []string{"newest <= version"}}
		plan := plantest.Must(verdict.Plan(plantest.Heartbeat(c.edits...), req))
		r := plantest.Must(plantest.Check(t.Context(), plan))
		violation := r.Violation()
		var rules []string
		for _, step := range violation.Trace.Steps {
			rules = append(rules, step.Rule)
		}
		plantest.Equal(t, c.name, fmt.Sprint(r.Model.File, " ", rules), c.want)
		plantest.Equal(t, c.name, violation.Name, "fails-over")
		plantest.Equal(t, c.name+": in the library", r.Library, fmt.Sprint(r.Model.File != "m.murphi"))

		plantest.Equal(t, c.name+": ignored settings", r.CaveatList.Of(report.CaveatIgnored), "[]")

		// Pictures and SARIF replay the run on the plan that the report names.
		shown := verdict.PlanOf(plan, r)
		if _, err := engine.Replay(violation.Trace, shown.Model, shown.Ranks); err != nil || shown == plan {
			t.Errorf("%s: the run is not one of its own plan: %v", c.name, err)
		}
	}
}

func TestTakeoverInTimeNamesTheHurriedSteps(t *testing.T) {
	r := plantest.Must(checkTakeover(t.Context(), plantest.Heartbeat(), "40s"))
	if caveats := strings.Join(r.Caveats, " "); !strings.Contains(caveats, "the steps Acquire and Release at once") {
		t.Error(caveats)
	}
}

// The row expires within 35s, although 32s are declared. A clock that steps back by 2s makes that 37s.
func TestSlowestRunLeavesTimeForAStepBack(t *testing.T) {
	target := plantest.Heartbeat(
		"[TTL - SKEW, TTL + SKEW]", "[TTL - SKEW, TTL + SKEW + 3s]",
		"--! duration SKEW", "--! duration MAX_JUMP 2s \"largest clock jump\" role max-jump\n--! duration SKEW",
		`  rule "Crash"`, `rule "Jump"  --! fault clock-jump role jump delay [TTL - SKEW - MAX_JUMP, inf)
			holds(c) ==> begin undefine holder; note_expiry(c); end;
			rule "Crash"`)
	for flags, want := range map[string]string{
		"max-failover=36.999s clock-jump=2s": "unsafe",
		"max-failover=37s clock-jump=2s":     "safe",
		"max-failover=34.999s":               "unsafe",
		"max-failover=35s":                   "safe",
	} {
		r := plantest.Must(plantest.Check(t.Context(), plantest.Plan(target, "guard=fencing "+flags)))
		plantest.Equal(t, flags, r.Requirements[0].Verdict, want)

		if want == "unsafe" {
			plantest.Equal(t, flags+": exceeds", r.Requirements[0].Availability.WorstWait().Exceeds, r.Requirements[0].Value)
		}

		// The run itself has no step back, so a note accounts for the difference.
		explainsStep := strings.Contains(strings.Join(r.Notes, " "), "a clock that steps back adds")
		plantest.Equal(t, flags+": has the note", explainsStep, fmt.Sprint(want == "unsafe" && strings.Contains(flags, "clock-jump")))
	}
}

// No row expires within the declared 10s. So the time of the search counts.
func TestLargerOfDeclaredAndSearchedTimeCounts(t *testing.T) {
	tooShort := []string{"takeover TTL + SKEW", "takeover 10s"}
	late := slices.Concat(tooShort, plantest.ExpirySetLater())
	for name, edits := range map[string][]string{"late": late, "stuck": slices.Concat(late, plantest.WaitersSteal())} {
		r := plantest.Must(checkTakeover(t.Context(), plantest.Heartbeat(edits...), "40s"))
		plantest.Equal(t, name, r.Result.Verdict, "unsafe")
	}
	for _, c := range []struct{ declaration, limit, want string }{
		{"--! takeover 10s", "40s", "safe 32s"},
		{"--! takeover 35s", "40s", "safe 35s"},
		{"--! takeover 45s", "40s", "unsafe 45s"},
		{"--", "32s", "safe 32s"},
		{"--", "31.999s", "unsafe "},
	} {
		r := plantest.Must(checkTakeover(t.Context(), plantest.Heartbeat("--! takeover TTL + SKEW", c.declaration), c.limit))
		plantest.Equal(t, c.declaration+" against "+c.limit, fmt.Sprint(r.Result.Verdict, " ", r.Requirements[0].Availability.Longest), c.want)
	}
}

// In each of these, `holds` is missing or ends in time, but the others stay blocked.
func TestSlowestRunOnlyAddsFailures(t *testing.T) {
	blockedBy := func(rules string) []string {
		return slices.Concat(plantest.WithRules(rules), []string{
			"  newest: token_t; ", "  closed: boolean;\n  newest: token_t; ",
			"clear paused;", "clear paused; closed := false;",
			"& isundefined(holder) &", "& isundefined(holder) & !closed &",
			"begin undefine holder; note_expiry(c);", "begin undefine holder; closed := true; note_expiry(c);",
		})
	}
	withoutHolds := slices.Concat([]string{"holds(c: client): boolean;  --! observe", "holds(c: client): boolean;"},
		plantest.WithRules("ruleset d: client do\n"+`--! delay [1s, 1s] restarts "Expire"(d)
			rule "Retry" runs(c, idle) & holds(d) ==> begin end; end;`))
	for name, edits := range map[string][]string{"a flag stays set": blockedBy(""), "retries prolong the lease": withoutHolds} {
		r := plantest.Must(checkTakeover(t.Context(), plantest.Heartbeat(edits...), "40s"))
		plantest.Equal(t, name, r.Result.Verdict, "unsafe")
	}

	lockDelay := blockedBy(`rule "Open"  --! delay [15s, 15s]` + "\nclosed ==> begin closed := false; end;")
	r := plantest.Must(checkTakeover(t.Context(), plantest.Heartbeat(lockDelay...), "40s"))
	plantest.Equal(t, "with a lock-delay", r.Result.Verdict, "unsafe")
}

// withCut returns a context in which the search of that number reaches a limit, and the count of searches.
func withCut(ctx context.Context, search int) (context.Context, *int) {
	count := new(int)
	return request.WithSearchHook(ctx, func(ctx context.Context) context.Context {
		*count++
		if *count != search {
			return ctx
		}
		expired, cancel := context.WithTimeout(ctx, 0)
		defer cancel()
		return expired
	}), count
}

func TestCutSearchOfATakeoverIsNeverSafe(t *testing.T) {
	stuck := slices.Concat(plantest.WaitersSteal(), plantest.ExpirySetLater())
	slow := []string{"delay [0, inf) restarts", "delay [0, 15s] restarts"}
	for name, edits := range map[string][]string{"in time": nil, "stuck": stuck, "slow": slow} {
		target := plantest.Heartbeat(edits...)
		ctx, searches := withCut(t.Context(), 0)
		whole := plantest.Must(checkTakeover(ctx, target, "40s")).Result.Verdict

		for search := 1; search <= *searches; search++ {
			ctx, _ := withCut(t.Context(), search)
			cut := plantest.Must(checkTakeover(ctx, target, "40s")).Result.Verdict
			provesInTime := search == 1
			if cut != checker.Incomplete && (cut != whole || provesInTime) {
				t.Errorf("%s: %v became %v without search %d", name, whole, cut, search)
			}
		}
	}
}

func TestStoredModelsKeepTheirTakeoverVerdicts(t *testing.T) {
	effort.SkipBelow(t, effort.Standard)
	models := map[string]string{}
	for _, file := range plantest.Must(filepath.Glob("../../../cmd/lockcheck/testdata/compat/*/my-heartbeat.murphi")) {
		models[file] = string(plantest.Must(os.ReadFile(file)))
	}
	if len(models) == 0 {
		t.Fatal("no release has stored a model")
	}

	// The models of 0.15.0 and 0.17.0 have bugs that block their locks.
	for name, text := range models {
		if !strings.Contains(text, "--! takeover") {
			continue
		}
		want := checker.Safe
		if strings.Contains(name, "0.15.0") || strings.Contains(name, "0.17.0") {
			want = checker.Unsafe
		}
		r := plantest.Must(checkTakeover(t.Context(), plantest.Text(text), "10m"))
		plantest.Equal(t, name, r.Result.Verdict, want.String())
	}
}
