package verdict_test

import (
	"os"
	"slices"
	"strings"
	"testing"

	"lockcheck/checker"
	"lockcheck/checker/advice"
	"lockcheck/checker/plan"
	"lockcheck/checker/report"
	"lockcheck/checker/request"
	"lockcheck/checker/verdict"
	"lockcheck/checker/verify"
	"lockcheck/checker/verify/plantest"
	"lockcheck/model/effort"
	"lockcheck/specs"
)

func TestPassAnswersTheQuestion(t *testing.T) {
	type row struct{ lock, flags, want string }
	rows := []row{
		{"ttl", "--clients 1", "vacuous: one client cannot race; use --clients 2"},
		{"ttl", "--faults pause=0", "vacuous: no fault occurs"},
		{"ttl", "--faults none", "safe."},
		{"zkqueue", "--faults clock-jump --clients 2", "safe."},

		{"redlock-extend", "--pause 60s --ttl 8s --job-time 4s --nodes 1", "weakened: the check weakens your faults: no pause after the extension; add --pauses anywhere"},
		{"redlock-extend", "--pause 60s --ttl 8s --job-time 4s --nodes 1 --pauses after-check", "safe."},
		{"redlock-extend", "--faults crash --nodes 1", "safe."},
		{"redlock-extend", "--nodes 1", "safe."},
		{"etcd-recheck", "--faults pause --clients 2", "weakened: the check weakens your faults: faults never hit a holder"},
		{"etcd-recheck", "--faults default --clients 2", "safe."},

		{"redis", "--ttl 30s --job-time 1s --pause 5s --max-delay 60s", "unused: --max-delay 60s is not used, because the check has no delay; use --delay 60s in its place"},
		{"redis", "--ttl 30s --job-time 1s --faults crash --max-pause 5s", "unused: --max-pause 5s is not used"},
		{"redis", "--ttl 30s --job-time 1s --pause 5s --max-jump 5s", "unused: --max-jump 5s is not used"},
		{"ttl-fencing", "--reads fenced", "unused: --reads fenced is not used, because the job has no read; add --workload rmw"},
		{"ttl-fencing", "--reads fenced --faults crash --workload rmw", "safe."},
		{"ttl-fencing", "--reads fenced --faults crash --workload write", "safe."},
		{"ttl-fencing", "--reads plain --faults crash", "safe."},
		{"ttl-fencing", "--faults pause --max-pause 5s", "safe."},

		{"redis", "--ttl 30s --pause 25s", "job-time: safe only if the job takes under 5s; add --job-time"},
		{"redis", "--ttl 30s --pause 25s --job-time 1s", "safe."},
		{"redis", "--ttl 30s --pause 25s --work 0s", "safe."},
		{"redis", "--ttl 30s --pause 25s --job-time 6s", "unsafe."},
		{"redis", "--ttl 3h --pause 1h", "job-time: safe only if the job takes under 2h"},
		{"redis", "--ttl 30s --pause 25s --max-failover 1m", "job-time: safe only if the job takes under 5s"},
		{"redis", "--ttl 30s --max-failover 1m", "safe."},
		{"redlock", "--clock-jump 3s", "job-time: safe only if the job takes under 4.6s"},
		{"ttl-fencing", "--pause 25s", "safe."},
		{"redisson", "--pause 5s", "safe."},
		{"mysql", "--pause 30s", "safe."},
		{"kazoo", "--outage 2s", "safe."},

		{"zkqueue-no-recheck", "--faults crash", "unsafe with --clients 3"},
		{"zkqueue-no-recheck", "--faults crash --clients 2", "safe."},
		{"kazoo", "--pause 2s --job-time 1m", "safe."},
		{"liquibase", "--faults crash --pause 5s", "unsafe with --timing any"},
		{"liquibase", "--faults crash --pause 5s --property no-stale-write", "safe."},
		{"liquibase", "--pause 5s", "safe."},
		{"redis", "--faults crash --pause 5s --job-time 1s", "safe."},
		{"redisson-fenced", "--faults loss=1 --pause 5s", "unsafe with --timing any"},
		{"zkqueue-orphan", "--timed true", "unsafe with --timing any"},

		{"redis", "--ttl 1s --faults crash", "job-time: safe only if the job takes under 1s"},
		{"redis", "--faults crash", "safe."},
	}
	for _, c := range rows {
		res := plantest.Must(plantest.Verdict(t.Context(), plantest.PlanWith(c.lock, plantest.Flags(c.flags)))).Result
		if got := plantest.Outcome(res); !strings.HasPrefix(got, c.want) {
			t.Errorf("%s %s: got %q, want %q", c.lock, c.flags, got, c.want)
		}
	}
}

func TestDefaultsOfAUsersModel(t *testing.T) {
	starter := string(plantest.Must(os.ReadFile("../../specs/starter/starter.murphi")))
	forgetsReads := plantest.Text(starter, "if READS = fenced then newest := token[c]; end;", "")
	onlyExclusion := plantest.Text(specs.Starter, "t >= newest", "true", "severity 1", "severity 1 on-request")
	keepsFirstHolder := plantest.Heartbeat(
		"  newest: token_t; ", "  first: client;\n  newest: token_t; ",
		"undefine holder; version := 0;", "undefine holder; undefine first; version := 0;",
		"& isundefined(holder) &", "& isundefined(holder) & (isundefined(first) | first = c) &",
		"    holder := c;", "    holder := c; first := c;",
	)
	const fenced = "guard=fencing clients=2 "
	for i, c := range []struct {
		lock        *plan.Target
		words, want string
	}{
		{plantest.Text(starter), "faults=pause", "safe."},
		{forgetsReads, "faults=pause", "unsafe with --reads fenced --workload rmw"},
		{forgetsReads, "faults=pause workload=write", "safe."},
		{forgetsReads, "faults=pause property=grant-exclusion", "safe."},
		{onlyExclusion, "faults=pause", "unsafe with --reads fenced --workload rmw"},
		{plantest.Heartbeat(), "pause=5s faults=crash", "safe."},
		{keepsFirstHolder, "pause=5s", "unsafe with --timing any"},
		{keepsFirstHolder, "pause=5s property=no-stale-write", "safe."},
		{plantest.Heartbeat(plantest.ExpirySetLater()...), "pause=5s faults=crash", "unsafe with --timing any"},
	} {
		p := plantest.Plan(c.lock, fenced+c.words)
		if got := plantest.Outcome(plantest.Must(plantest.Verdict(t.Context(), p)).Result); got != c.want {
			t.Errorf("row %d, %s: got %q, want %q", i, c.words, got, c.want)
		}
	}
}

// With --timing bounded, the first of these would be INCOMPLETE.
func TestNoteOnDurationsNamesOurJob(t *testing.T) {
	for flags, want := range map[string]string{
		"--travel 1ms --faults crash":            "it is also SAFE with your durations and a job of 0s; give yours with --job-time",
		"--ttl 30s --faults crash --job-time 5s": "it is also SAFE with your durations (--timing bounded)",
	} {
		if notes := plantest.CheckWith(t, "redis", plantest.Flags(flags)).Notes; !slices.Contains(notes, want) {
			t.Errorf("%s: the notes are %q", flags, notes)
		}
	}
	if r := plantest.CheckWith(t, "redis", plantest.Flags("--ttl 30s --faults crash")); strings.Contains(strings.Join(r.Notes, " "), "SAFE") {
		t.Errorf("%s has the notes %q", r.Result.Verdict, r.Notes)
	}
}

func TestNamedFaultMustOccur(t *testing.T) {
	model := plantest.Header + plantest.Counter + "--! fault pause\nrule x = 0 ==> begin x := 1; end;\n--! fault crash\nrule x > 2 ==> begin x := 0; end;\ninvariant x + x != 3;"
	implied := func(r *request.Request) { r.ImpliedFaults = true }
	for _, c := range []struct {
		options []verify.Option
		want    string
	}{
		{[]verify.Option{verify.Faults("pause,crash")}, "untested: the fault crash never occurs"},
		{[]verify.Option{verify.Faults("pause,crash"), implied}, "safe."},
		{[]verify.Option{verify.Faults("all")}, "safe."},
		{[]verify.Option{verify.Faults("pause")}, "safe."},
	} {
		if got := plantest.Outcome(plantest.CheckWith(t, model, c.options...).Result); !strings.HasPrefix(got, c.want) {
			t.Errorf("%+v: got %q, want %q", verify.NewRequest(c.options...), got, c.want)
		}
	}
}

func TestGapOfTheRequestReachesEveryResult(t *testing.T) {
	doubted := func(r *request.Request) {
		r.Gaps = []checker.Gap{{Kind: checker.GapConfig, Why: "a doubt", Fix: "settle it"}}
	}
	for _, flags := range []string{"--pause 2s", "--outage 2s"} {
		if res := plantest.CheckWith(t, "redisson", plantest.Flags(flags), doubted).Result; !res.HasGap() {
			t.Errorf("%s: %s", flags, res.Verdict)
		}
	}
	if limit := plantest.Must(advice.Threshold(t.Context(), plantest.PlanWith("ttl", verify.Timed(), verify.Faults("pause=1"), doubted), advice.Range{Flag: "max-pause"})).Limit; limit == nil {
		t.Error("the threshold is complete")
	}
}

func TestFiguresIgnoreDefaultsButNotVacuity(t *testing.T) {
	for clients, isVacuous := range map[int]bool{1: true, 2: false} {
		options := []verify.Option{verify.Timed(), verify.Faults("pause=1"), verify.Param("clients", clients)}
		threshold := plantest.Must(advice.Threshold(t.Context(), plantest.PlanWith("ttl", options...), advice.Range{Flag: "max-pause"}))
		grid := plantest.Must(advice.Map(t.Context(), plantest.PlanWith("ttl", options...), advice.Grid{X: "ttl=10s..20s:2", Y: "max-pause=1s..2s:2"}))
		if (threshold.Limit != nil) != isVacuous || (grid.Limit != nil) != isVacuous {
			t.Errorf("%d clients: the limits are %v and %v", clients, threshold.Limit, grid.Limit)
		}
		if effort.Includes(t, effort.Standard) {
			tolerances := plantest.Must(advice.Tolerances(t.Context(), plantest.PlanWith("ttl-fencing", options...)))
			explained := plantest.Must(advice.Explain(t.Context(), plantest.PlanWith("ttl", options...))).Report.Result
			if (tolerances.Limit != nil) != isVacuous || explained.HasGap() != isVacuous {
				t.Errorf("%d clients: the limit is %v, and the explanation is %s", clients, tolerances.Limit, explained.Verdict)
			}
		}
	}
}

// The cache keeps only the rule numbers of a trace, so its plan must be found again.
func TestHiddenViolationIsRestored(t *testing.T) {
	for lock, flags := range map[string]string{"zkqueue-no-recheck": "--faults crash", "liquibase": "--faults crash --pause 5s"} {
		final := plantest.Must(verdict.Check(t.Context(), plantest.PlanWith(lock, plantest.Flags(flags)), verdict.Question{}))
		found := final.Report()
		again := plantest.Must(final.Record(nil).Restore(plantest.PlanWith(lock, plantest.Flags(flags)))).Report()
		if again.Command != found.Command || again.Violation().Name != found.Violation().Name || again.Notes[0] != report.VariationNote(found.Result.Varied) {
			t.Errorf("%s: restored as %q with the notes %q", found.Command, again.Command, again.Notes)
		}
	}
}
