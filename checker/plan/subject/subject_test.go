package subject_test

import (
	"context"
	"fmt"
	"slices"
	"testing"
	"testing/fstest"
	"time"

	"lockcheck/checker"
	"lockcheck/checker/plan"
	"lockcheck/checker/plan/subject"
	"lockcheck/checker/request"
	"lockcheck/model/murphi"
	"lockcheck/model/murphi/roles"
	"lockcheck/model/murphi/syntax"
	"lockcheck/specs"
)

const lock = `
--! protocol lock "A lock"
--! default-faults pause,crash
--! repair guard=reject-lower "fence"
--! duration TTL 30s "named after its role"
--! duration STEP 2s "has a role" role work
--! duration MAX_PAUSE 1s "bounds a pause"
--! duration MAX_DELAY 1s "bounds a fault that the model lacks"
type client: scalarset(2); guard_t: enum { none, seal, reject_lower }; job_t: enum { blind, rmw };
const
  GUARD: none;  --! param guard "storage's check"
  JOB: blind;   --! param workload "the job"
  STEPS: JOB = rmw ? 3 : 1;  --! role job-steps
  ODD: GUARD = seal & JOB = rmw;  --! refuses "a seal has no reads"
  SEALED: GUARD = seal;  --! selects safe "storage seals"
var up: array [client] of boolean;
function believes(c: client): boolean;  --! observe
begin return up[c]; end;
startstate begin clear up; end;
ruleset c: client do
  rule "Acquire"  --! delay [TTL, TTL + STEP + MAX_PAUSE + MAX_DELAY]
    true ==> begin up[c] := true; end;
  rule "Pause"  --! fault pause per c until "Acquire"
    true ==> begin up[c] := false; end;
  rule "Crash"  --! fault crash
    true ==> begin up[c] := false; end;
  rule "Restart"  --! fault restart
    true ==> begin up[c] := false; end;
end;
invariant "safe" true;
`

func faults(t *testing.T, list string) murphi.FaultSet {
	t.Helper()
	set, err := murphi.ParseFaults(list)
	if err != nil {
		t.Fatal(err)
	}
	return set
}

func config(t *testing.T, text string, req request.Request) *subject.Config {
	t.Helper()
	m, diags := murphi.Load(fstest.MapFS{"m.murphi": {Data: []byte(text)}}, "m.murphi")
	if diags.HasErrors() {
		t.Fatal(diags)
	}
	cfg := murphi.Config{Params: req.Params, Bounded: req.Timed}
	if req.Faults != "" {
		cfg.Faults = faults(t, req.Faults)
	}
	settings, diags := murphi.Configure(m, cfg)
	if diags = append(diags, murphi.Check(m, murphi.CheckOptions{})...); diags.HasErrors() {
		t.Fatal(diags)
	}
	return &subject.Config{Model: m, Entry: subject.Describe(m, specs.Entry{}), Settings: settings, Request: req, Defaults: map[string]string{"guard": "none", "workload": "blind"}}
}

func equal(t *testing.T, what string, got any, want string) {
	t.Helper()
	if fmt.Sprint(got) != want {
		t.Errorf("%s:\n got %v\nwant %s", what, got, want)
	}
}

func TestHeadroomRoundsUp(t *testing.T) {
	const ms = time.Millisecond
	for d, want := range map[time.Duration]time.Duration{0: 0, time.Microsecond: ms, ms: 2 * ms, 5 * ms: 6 * ms, 6 * ms: 8 * ms, 100000 * time.Hour: 120000 * time.Hour} {
		if got := subject.WithHeadroom(d); got != want {
			t.Errorf("%v with headroom is %v, want %v", d, got, want)
		}
	}
}

func TestSuggestedValues(t *testing.T) {
	round, fine := subject.RoundValues(), subject.FineValues()
	for _, values := range [][]time.Duration{round, fine} {
		if !slices.IsSorted(values) || values[0] != time.Second || values[len(values)-1] != 30*24*time.Hour {
			t.Errorf("values from %v to %v, sorted %t", values[0], values[len(values)-1], slices.IsSorted(values))
		}
	}
	var steps []string // where the step changes
	for i := 1; i+1 < len(round); i++ {
		if step := round[i+1] - round[i]; step != round[i]-round[i-1] {
			steps = append(steps, fmt.Sprint(round[i], "+", step))
		}
		if _, found := slices.BinarySearch(fine, round[i]); !found {
			t.Errorf("%v is round, but not among the fine values", round[i])
		}
	}
	equal(t, "steps", steps, "[20s+5s 2m0s+10s 5m0s+30s 10m0s+1m0s 1h0m0s+10m0s 6h0m0s+1h0m0s]")
}

func TestFlagOfARole(t *testing.T) {
	c := config(t, lock, request.Request{})
	equal(t, "flags", []string{c.FlagOf("lease"), c.FlagOf("work"), c.FlagOf("guard"), c.FlagOf("drift")}, "[ttl step guard ]")
	equal(t, "bounds", []string{c.BoundFlag("pause"), c.BoundFlag("delay"), c.BoundFlag("crash")}, "[max-pause  ]")
	for declarations, want := range map[string]string{
		"--! duration WORK 1s \"a\"\n--! duration OWN 1s \"b\" role work\n":           "own",
		"--! duration OWN 1s \"b\" role work\n--! duration WORK 1s \"a\"\n":           "own",
		"--! duration OWN 1s \"b\" role work\n--! duration WORK 1s \"a\" role work\n": "own",
		"--! duration WORK 1s \"a\" role work\n--! duration OWN 1s \"b\" role work\n": "own",
		"--! duration WORK 1s \"a\" role work\n":                                      "work",
	} {
		m, _ := syntax.Parse(&syntax.Source{Name: "m", Text: declarations + "var x: boolean;"})
		equal(t, declarations, roles.Flag(m, "work"), want)
	}
}

func TestWithOneAddsAFaultAndKeepsTheRest(t *testing.T) {
	m := config(t, lock, request.Request{}).Model
	for _, c := range [][3]string{
		{"none", "pause", "pause=1"},
		{"pause=0", "pause", "pause=1"},
		{"pause=2", "pause", "pause=2"},
		{"pause", "pause", "pause=1"},
		{"crash", "pause", "crash,pause=1"},
		{"default", "restart", "pause,crash,restart=1"},
		{"all", "crash", "pause,crash=1,restart"},
	} {
		equal(t, c[0]+" with "+c[1], subject.WithOne(m, faults(t, c[0]), c[1]), c[2])
	}
}

func TestFaults(t *testing.T) {
	for timed, length := range map[bool]string{false: "", true: "1s"} {
		c := config(t, lock, request.Request{Faults: "pause=2,restart", Timed: timed})
		on, off := c.Faults()
		if len(on) != 2 || on[0].Budget == nil || on[1].Budget != nil {
			t.Fatalf("enabled: %+v", on)
		}
		equal(t, "pause", []any{*on[0].Budget, on[0].Per, on[0].Rules, on[0].Length}, "[2 client [Pause] "+length+"]")
		equal(t, "restart", []any{on[1].Per, on[1].Rules, on[1].Length, off}, "[ [Restart]  [crash]]")
		for flag, want := range map[string]string{"max-pause": "pause true", "max-delay": " false", "ttl": " false"} {
			f, ok := c.BoundedFault(flag)
			equal(t, flag, fmt.Sprintf("%s %t", f.Kind, ok), want)
		}
	}
	entry := specs.Entry{NotApplicable: map[string]specs.Exemption{"drift": {Reason: "no clock"}, "crash": {Reason: "no state"}}, NotModelled: []string{"restart"}}
	equal(t, "kinds", subject.FaultKinds(config(t, lock, request.Request{}).Model, entry, nil), "[pause crash drift]")
}

func TestWhatTheRequestGives(t *testing.T) {
	c := config(t, lock, request.Request{Pause: "5s", Timed: true, Params: map[string]string{"step": "ttl/3", "ttl": "60s"}})
	equal(t, "given", []bool{c.Given("ttl"), c.Given("max-pause"), c.Given("max-delay"), c.Given("guard")}, "[true true false false]")
	var texts []string
	for _, d := range c.Settings.Durations[:3] {
		texts = append(texts, c.AsGiven(d))
	}
	equal(t, "as given", texts, "[60s ttl/3 1s]")
	change := plan.WithFaults(c, "crash")
	equal(t, "change", []any{change.Faults, change.Timed, change.Durations}, "[crash true map[max-pause:5s]]")
	equal(t, "merged", subject.Merged(map[string]string{"a": "1", "b": "1"}, map[string]string{"b": "2"}), "map[a:1 b:2]")
}

func TestParameters(t *testing.T) {
	for _, c := range []struct{ guard, workload, want string }{ // fenced, reads, job time, refusal, selects
		{"none", "blind", "[false false 2000000000/1  false]"},
		{"reject-lower", "rmw", "[true true 6000000000/1  false]"},
		{"seal", "rmw", "[true true 6000000000/1 a seal has no reads true]"},
	} {
		p := config(t, lock, request.Request{Params: map[string]string{"guard": c.guard, "workload": c.workload}})
		equal(t, c.guard, []any{p.Fenced(p.Settings.Params), p.Reads(), p.JobTime(), subject.Refusal(p.Model), subject.Selection(p.Model) != nil}, c.want)
	}
	if endless := config(t, lock+"const ENDLESS: 0;  --! role job-steps\n", request.Request{}); endless.JobTime() != nil {
		t.Errorf("a job without a bound takes %v", endless.JobTime())
	}
}

func TestRepairs(t *testing.T) {
	c := config(t, lock, request.Request{Params: map[string]string{"guard": "seal"}})
	equal(t, "is a repair", []bool{c.IsRepair("guard", "reject-lower"), c.IsRepair("guard", subject.VersionGuard), c.IsRepair("guard", "seal"), c.IsRepair("workload", "")},
		"[true true false false]")
	equal(t, "offers", []bool{c.Offers("guard", "seal"), c.Offers("workload", "seal"), c.Offers("guard", "rmw")}, "[true false false]")
	titles := func() (all []string) {
		for _, r := range c.Repairs() {
			all = append(all, r.Title)
		}
		return append(all, c.FencingGuard(), c.TokenGuard())
	}
	equal(t, "the model's", titles(), "[fence reject-lower reject-lower]")
	c.Entry.Repairs = []specs.Repair{{Title: "tune"}, {Title: "replace", Params: map[string]string{"guard": "none"}}}
	equal(t, "the entry's", titles(), "[tune replace reject-lower reject-lower]")
	c.Entry.NoToken = true
	equal(t, "without a real token", titles(), "[replace  reject-lower]")
}

func TestLeadsTo(t *testing.T) {
	const own = lock + "--! leads-to true when JOB = rmw\ncover \"served\" true;\ncover \"plain\" true;\n"
	equal(t, "does not apply", subject.LeadsToNames(config(t, own, request.Request{}).Model), "[starvation-freedom]")
	equal(t, "applies", subject.LeadsToNames(config(t, own, request.Request{Params: map[string]string{"workload": "rmw"}}).Model), "[served]")
	m, _ := syntax.Parse(&syntax.Source{Name: "m", Text: "--! leads-to false\ncover \"a\" true; cover \"b\" true;"})
	equal(t, "items with goals", len(subject.WithGoals(m.Items)), "3")
}

func TestInterruption(t *testing.T) {
	c := &subject.Config{}
	late, cancel := context.WithTimeout(t.Context(), 0)
	defer cancel()
	for timeout, value := range map[time.Duration]string{0: "", time.Minute: "1m0s"} {
		if c.Request.Timeout = timeout; *c.Interruption(late) != (checker.Limit{Kind: checker.LimitTime, Value: value, Depth: -1}) {
			t.Errorf("after a timeout of %v: %v", timeout, c.Interruption(late))
		}
	}
	if got := c.Interruption(t.Context()); *got != (checker.Limit{Kind: checker.LimitInterrupt, Depth: -1}) {
		t.Errorf("without a deadline: %v", got)
	}
}

func TestMap(t *testing.T) {
	c := &subject.Config{}
	c.Request.Workers = 3
	for n, want := range []string{"[]", "[1]", "[1 4]", "[1 4 9]", "[1 4 9 16]"} {
		equal(t, "squares", subject.Map(c, []int{1, 2, 3, 4}[:n], func(i int) int { return i * i }), want)
	}
	meeting := make(chan bool) // blocks unless both tasks run at once
	subject.Together(c, func() { meeting <- true }, func() { <-meeting })

	defer func() { equal(t, "the caller recovers", recover(), "failed") }()
	subject.Together(c, func() { meeting <- true; panic("failed") }, func() { <-meeting; panic("failed") })
}

func TestBelievesMustBeObserved(t *testing.T) {
	for header, want := range map[string]bool{
		"believes(c: client): boolean;  --! observe": true,
		"believes(c: client): boolean;":              false,
		"holds(c: client): boolean;  --! observe":    false,
	} {
		m := config(t, "type client: scalarset(2); var x: boolean;\nfunction "+header+"\nbegin return x; end;\nstartstate x := false; end;", request.Request{}).Model
		equal(t, header, subject.Believes(m) != nil, fmt.Sprint(want))
	}
}
