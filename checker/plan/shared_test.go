package plan_test

import (
	"cmp"
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"lockcheck/checker/advice"
	"lockcheck/checker/plan"
	"lockcheck/checker/plan/budget"
	"lockcheck/checker/request"
	"lockcheck/checker/verdict"
	"lockcheck/checker/verify"
	"lockcheck/checker/verify/plantest"
	"lockcheck/model/effort"
	"lockcheck/out"
)

// answerOf returns the whole result of a library lock under some flags, with its advice, or else the error.
func answerOf(t *testing.T, arguments string) string {
	lock, flags, _ := strings.Cut(arguments, " ")
	p, err := verdict.Plan(plantest.Library(lock), verify.NewRequest(plantest.Flags(flags)))
	if err != nil {
		return err.Error()
	}
	r, err := plantest.Check(t.Context(), p)
	if err != nil {
		return err.Error()
	}
	var text strings.Builder
	if err := cmp.Or(advice.Complete(t.Context(), p, r, advice.Details{Repairs: true}), out.JSON(&text, r)); err != nil {
		t.Fatal(err)
	}
	return text.String()
}

func TestWhatTheCacheHoldsChangesNoResult(t *testing.T) {
	random := rand.New(rand.NewPCG(3, 4))
	oneOf := func(values ...string) string { return values[random.IntN(len(values))] }
	var requests []string
	for range effort.Size(4, 12, 12, 150) {
		requests = append(requests, strings.Join([]string{
			oneOf("ttl", "ttl-fencing", "redis", "ttl-watchdog"),
			oneOf("--faults none", "--faults pause", "--faults crash,delay=1", "--faults loss=1", "--pause 5s", "--pause 40s", "--delay 1s"),
			oneOf("", "", "--ttl 10s", "--ttl 0s", "--job-time 8s", "--job-time 8s --work 2s", "--work 2*ttl"),
			oneOf("", "", "--guard reject-lower", "--workload rmw", "--property grant-exclusion", "--max-states 300"),
		}, " "))
	}

	alone := map[string]string{}
	for _, arguments := range requests {
		plan.UseEmptyCache(t, plan.SharedBytes)
		alone[arguments] = answerOf(t, arguments)
	}
	const forOneModel, forAll = 2 << 20, 256 << 20
	for _, bytes := range []int64{forOneModel, forAll} {
		plan.UseEmptyCache(t, bytes)
		for _, i := range random.Perm(len(requests)) {
			if got, want := answerOf(t, requests[i]), alone[requests[i]]; got != want {
				t.Errorf("%s, after others in %d bytes:\n%s\nalone:\n%s", requests[i], bytes, got, want)
			}
		}
	}
}

func TestRequestsShareOnlyEqualModelsAndPrograms(t *testing.T) {
	plan.UseEmptyCache(t, plan.SharedBytes)
	compiled := func(target *plan.Target, flags string) *plan.Plan {
		p := plantest.Must(target.Plan(verify.NewRequest(plantest.Flags(flags))))
		if err := p.Compile(); err != nil {
			t.Fatal(err)
		}
		return p
	}
	shares := func(p, q *plan.Plan) string { return fmt.Sprint(p.SharesFamily(q), p.SharesProgram(q)) }

	first := compiled(plantest.Library("ttl-fencing"), "--faults pause")
	for flags, want := range map[string]string{
		"--faults pause --guard reject-lower":                            "true true",
		"--faults pause --guard reject-lower --ttl 5s":                   "true true",
		"--faults crash --guard reject-lower":                            "true false",
		"--faults pause --guard reject-lower --property grant-exclusion": "true false",
		"--faults pause=1 --guard reject-lower":                          "false false",
		"--faults pause --guard reject-lower --work 2*ttl":               "false false",
		"--faults pause": "false false",
	} {
		plantest.Equal(t, flags, shares(first, compiled(plantest.Library("ttl"), flags)), want)
	}

	own := compiled(plantest.Text(tinyLock), "")
	plantest.Equal(t, "the same text", shares(own, compiled(plantest.Text(tinyLock), "")), "true true")
	plantest.Equal(t, "an edited text", shares(own, compiled(plantest.Text(tinyLock, "stale := LEAK", "stale := true"), "")), "false false")
	plantest.Equal(t, "the timed rules", shares(own, compiled(plantest.Text(tinyLock).WithTimedRules(), "")), "false false")
}

func TestValidRequestDoesNotHideTheErrorOfAnother(t *testing.T) {
	for _, c := range []struct{ lock, valid, invalid string }{
		{"ttl", "--timed 1 --job-time 8s", "--timed 1 --job-time 8s --work 2s"},
		{"ttl", "--ttl 10s", "--ttl 0s"},
		{"ttl", "--faults pause", "--faults paws"},
	} {
		plan.UseEmptyCache(t, plan.SharedBytes)
		errorOf := func(flags string) string {
			_, err := plantest.Library(c.lock).Plan(verify.NewRequest(plantest.Flags(flags)))
			return fmt.Sprint(err)
		}
		alone := errorOf(c.invalid)
		if valid, after := errorOf(c.valid), errorOf(c.invalid); valid != "<nil>" || alone == "<nil>" || after != alone {
			t.Errorf("%s gives %q, then %s gives %q, and then the first %q", c.invalid, alone, c.valid, valid, after)
		}
	}
}

func TestRoleOfTheJobTimeDoesNotDependOnAnEarlierRequest(t *testing.T) {
	const model = plantest.Header + `--! duration TTL 30s "lease" role lease
--! duration JOB_TIME never "longest job"
--! duration BASE 1s "base"
--! duration STEP BASE "longest step"
var done, expired: boolean;
startstate begin done := false; expired := false; end;
rule "Work"  --! delay [0, STEP]
  !done ==> begin done := true; end;
rule "Expire"  --! delay [TTL, TTL]
  !expired ==> begin expired := true; end;
invariant "in-time" expired -> done;
`
	workFlag := func(flags string) string {
		req := verify.NewRequest(plantest.Flags("--timed 1 --base job-time --job-time 10s " + flags))
		return plantest.Must(plantest.Text(model).Plan(req)).FlagOf("work")
	}
	plan.UseEmptyCache(t, plan.SharedBytes)
	plantest.Equal(t, "a step that is given", workFlag("--step 2s"), "")
	plantest.Equal(t, "a step that follows the job", workFlag(""), "job-time")
}

func TestAdviceTakesAKnownSafeOnlyWithinItsBudget(t *testing.T) {
	plan.UseEmptyCache(t, plan.SharedBytes)
	p := plantest.Must(plantest.Library("ttl-fencing").Plan(request.Request{Faults: "crash"}))
	try := func(faults string, states int64) plan.Answer {
		return p.Try(t.Context(), plan.WithFaults(&p.Config, faults), plan.Effort{Budget: budget.Of(states), NoTraces: true})
	}

	whole := try("pause", 100_000)
	if again := try("pause", 50_000); again.Outcome() != plan.Clear || again.States != whole.States {
		t.Errorf("the second search is %v with %d states, for %d", again.Verdict, again.States, whole.States)
	}
	if cut := try("pause", whole.States/4); cut.Outcome() != plan.TooLarge {
		t.Errorf("a search with too small a budget is %v", cut.Verdict)
	}
	if other := try("restart", 100_000); other.Outcome() != plan.Found {
		t.Errorf("a search with another fault is %v", other.Verdict)
	}
}

func TestModelIsCheckedAgainForSymmetry(t *testing.T) {
	const asymmetric = `type id: scalarset(2); var first: id; done: boolean;
		startstate begin undefine first; done := false; end;
		rule !done ==> begin for c: id do first := c; end; done := true; end;`
	target := plan.FromText("m.murphi", asymmetric)
	plantest.Must(target.Plan(request.Request{NoSymmetry: true}))
	if p, err := target.Plan(request.Request{}); err == nil && p.Warnings == nil {
		t.Error("the model counts as symmetric")
	}
}

func TestWarningsNameTheFileOfTheirOwnRequest(t *testing.T) {
	const asymmetric = `type id: scalarset(2); var first: id;
		startstate begin for c: id do first := c; end; end;
		rule begin for c: id do first := c; end; end;`
	for _, name := range []string{"a.murphi", "b.murphi"} {
		p := plantest.Must(plan.FromText(name, asymmetric).Plan(request.Request{}))
		if got := p.Warnings.Diagnostics[0].Span.Start.File; got != name {
			t.Errorf("a warning of %s names %s", name, got)
		}
	}
}
