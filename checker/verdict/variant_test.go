package verdict_test

import (
	"strings"
	"testing"

	"lockcheck/checker"
	"lockcheck/checker/report"
	"lockcheck/checker/verdict"
	"lockcheck/checker/verify/plantest"
)

// waitingRoom is a lock whose third waiter, or whose job that reads, takes a step that a test fills in.
const waitingRoom = `
--! protocol room "A waiting room"
type
  guard_t: enum { none, fencing };
  workload_t: enum { write, rmw };
  reads_t: enum { plain, fenced };
const
  N: 2;             --! param clients 1..4 "clients"
  GUARD: fencing;   --! param guard "what storage checks"
  WORKLOAD: write;  --! param workload "the job"
  READS: plain;     --! param reads "whether storage checks a read"
type client: scalarset(N);
var
  waits: array [client] of boolean;
  stale, twice, jammed: boolean;
  small: 0..1;
startstate begin clear waits; stale := false; twice := false; jammed := false; small := 0; end;
function waiting(): 0..4; var n: 0..4;
begin n := 0; for c: client do if waits[c] then n := n + 1; end; end; return n; end;
ruleset c: client do
  rule "Wait" !waits[c] & !jammed ==> begin waits[c] := true; end;
  rule "Quit" waits[c] & !jammed ==> begin waits[c] := false; end;
end;
rule "Crowd" waiting() = 3 & GUARD = fencing ==> begin THIRD end;
rule "Read" WORKLOAD = rmw & READS = fenced & waiting() = 1 ==> begin READING end;
invariant "no-stale-write" !stale;
invariant "no-lost-update" !stale;  --! when WORKLOAD = rmw
invariant "grant-exclusion" !twice;
liveness "recoverable" waiting() = 0;
`

func TestEveryViolationBehindADefaultCounts(t *testing.T) {
	const (
		withoutLock = `assert "no-write-without-lock" false;`
		lesser      = `assert "release-frees" false;`
		own         = `assert "balance" false;`
	)
	for _, c := range []struct{ step, words, want string }{
		{"stale := true;", "", "no-stale-write"},
		{"twice := true;", "", "grant-exclusion"},
		{"jammed := true;", "", "recoverable"},
		{withoutLock, "", "no-write-without-lock"},
		{lesser, "", "release-frees"},
		{own, "", "balance"},
		{"if twice then " + withoutLock + " end; twice := true;", "", "no-write-without-lock"},
		{"if twice then " + own + " end; twice := true;", "", "balance"},
		{"if jammed then " + lesser + " end; jammed := true;", "", "release-frees"},
		{"twice := true;", "property=no-stale-write", ""},
		{withoutLock, "property=no-stale-write", "no-write-without-lock"},
	} {
		for flags, lock := range map[string][]string{
			"--clients 3":                   {"THIRD", c.step, "READING", ""},
			"--reads fenced --workload rmw": {"THIRD", "", "READING", c.step},
		} {
			want := c.want
			if want == "no-stale-write" && flags != "--clients 3" {
				want = "no-lost-update"
			}

			res := plantest.Must(plantest.Verdict(t.Context(), plantest.Plan(plantest.Text(waitingRoom, lock...), c.words))).Result
			if got := strings.Join(res.Violated(), ","); got != want || want != "" && res.Varied.Flags != flags {
				t.Errorf("%s %s with %s: got %q, %s", c.step, c.words, flags, got, plantest.Outcome(res))
			}
		}
	}
}

func TestLesserHarmDoesNotHideLostDataBehindADefault(t *testing.T) {
	twoGrants := []string{"waits[c] := true;", "waits[c] := true; twice := true;", "READING", ""}
	for step, want := range map[string]string{
		"stale := true;":                        "no-stale-write",
		`assert "no-write-without-lock" false;`: "no-write-without-lock",
		`assert "balance" false;`:               "balance",
		"jammed := true;":                       "grant-exclusion",
	} {
		p := plantest.Plan(plantest.Text(waitingRoom, append(twoGrants, "THIRD", step)...), "")
		if got := strings.Join(plantest.Must(plantest.Verdict(t.Context(), p)).Result.Violated(), ","); got != want {
			t.Errorf("%s: got %s", step, got)
		}
	}

	p := plantest.Plan(plantest.Text(waitingRoom, append(twoGrants, "THIRD", "jammed := true;")...), "")
	p.Request.MustRecover = true
	if res := plantest.Must(plantest.Verdict(t.Context(), p)).Result; !res.Violates("recoverable") {
		t.Errorf("a gate on a stuck lock gets only %v", res.Violated())
	}
}

func TestRunTimeErrorBehindADefaultIsOnlyNamed(t *testing.T) {
	const overflows = "small := small + 1;"
	for tried, lock := range map[string][]string{
		"3 clients":               {"THIRD", overflows, "READING", ""},
		"a job with fenced reads": {"THIRD", "", "READING", overflows},
	} {
		for _, ends := range []string{"waits[c] & !jammed", "waits[c] & !jammed & small = 0"} { // with the second, the error leaves it stuck
			target := plantest.Text(waitingRoom, append(lock, `"Quit" waits[c] & !jammed`, `"Quit" `+ends)...)
			res := plantest.Must(plantest.Verdict(t.Context(), plantest.Plan(target, ""))).Result
			if res.SearchedVerdict() != checker.Safe || len(res.Shortfalls) != 1 {
				t.Fatalf("%s: got %s with %+v", tried, plantest.Outcome(res), res.Shortfalls)
			}
			got := report.ShortfallText(res.Shortfalls[0])
			if !strings.HasPrefix(got, tried+" only up to a run-time error (") || !strings.Contains(got, "2 is outside range 0..1") {
				t.Errorf("got %s", got)
			}
		}
	}
}

func TestQuestionWithoutJobTimeKeepsTheOtherSearches(t *testing.T) {
	for _, c := range []struct{ lock, flags, want string }{
		{"redis", "--ttl 30s --pause 25s", "safe."},
		{"redis", "--ttl 30s --pause 25s --max-failover 1m", "safe."},
		{"ttl", "--clients 1", "vacuous"},
		{"zkqueue-no-recheck", "--faults crash", "unsafe with --clients 3"},
		{"liquibase", "--faults crash --pause 5s", "unsafe with --timing any"},
	} {
		final := plantest.Must(verdict.Check(t.Context(), plantest.PlanWith(c.lock, plantest.Flags(c.flags)), verdict.Question{WithoutJobTime: true}))
		if got := plantest.Outcome(final.Report().Result); !strings.HasPrefix(got, c.want) {
			t.Errorf("%s %s: got %q", c.lock, c.flags, got)
		}
	}
}
