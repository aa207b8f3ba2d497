package librarycheck

import (
	"math/rand/v2"
	"slices"
	"testing"
	"time"

	"lockcheck/checker/verdict/describe"

	"lockcheck/checker"
	"lockcheck/checker/advice"
	"lockcheck/checker/plan"
	"lockcheck/checker/report"
	"lockcheck/checker/request"
	"lockcheck/checker/verdict"
	"lockcheck/checker/verify/plantest"
	"lockcheck/model/effort"
	"lockcheck/specs"
)

func searchJump(t *testing.T, lock string, req request.Request) (*plan.Plan, *report.Report) {
	t.Helper()
	target, _ := plan.Library(lock)
	p, err := verdict.Plan(target, req)
	if err != nil {
		return nil, nil
	}
	r, err := plantest.TryOnly(t.Context(), p)
	if err != nil {
		t.Fatal(err)
	}
	return p, r
}

func TestVerdictFlipsAtTheNamedJump(t *testing.T) {
	for seed := range uint64(effort.Size(2, 6, 10, 30)) {
		random := rand.New(rand.NewPCG(134, seed))
		job := time.Duration(1+random.IntN(10)) * time.Second
		lease := job + time.Duration(5+random.IntN(40))*time.Second
		lock := "redis"
		req := request.Request{ClockJump: "1s", Params: map[string]string{"ttl": lease.String(), "job-time": job.String()}}
		if seed%2 == 1 {
			lock = "redlock"
			req.Params["nodes"] = "3"
		}

		p, r := searchJump(t, lock, req)
		if err := advice.AddMargin(t.Context(), p, r); err != nil || r.Margin == nil {
			t.Fatalf("%s has no limit: %v", r.Command, err)
		}
		limit, _ := time.ParseDuration(r.Margin.Below)
		for jump, want := range map[time.Duration]checker.Verdict{limit - time.Millisecond: checker.Safe, limit + limit/100: checker.Unsafe} {
			req.ClockJump = jump.String()
			if _, r := searchJump(t, lock, req); r.Result.Verdict != want {
				t.Errorf("%s is %s, although the limit is %s", r.Command, r.Result.Verdict, limit)
			}
		}
	}
}

func TestClockJumpAgreesWithItsLongForm(t *testing.T) {
	effort.SkipBelow(t, effort.Extended)
	entries, _ := specs.Entries()
	limits := request.Limits{First: true, MaxStates: 3000}
	spec := func(e specs.Entry) string { return e.Spec }
	for _, entry := range effort.EveryNth(t, 12, entries, spec) {
		for _, size := range []string{"100ms", "10h"} {
			long := request.Request{Faults: "clock-jump=1", Timed: true, Limits: limits}
			p, want := searchJump(t, entry.Name, long)
			_, got := searchJump(t, entry.Name, request.Request{ClockJump: size, Limits: limits})
			if want == nil || got == nil {
				if want != got {
					t.Errorf("%s refuses only one form", entry.Name)
				}
				continue
			}

			applied := ""
			for _, role := range []string{"max-jump", "max-skew"} {
				sized := long
				sized.Params = map[string]string{p.Target.FlagOf(role): size}
				q, r := searchJump(t, entry.Name, sized)
				if r != nil && describe.Result(t.Context(), q, r.Result).CaveatList.Of(report.CaveatIgnored).Texts() == nil {
					want, applied = r, size
				}
			}
			namesOtherSize := slices.ContainsFunc(got.Config.Faults, func(f report.Fault) bool { return f.Length != applied })
			if got.Result.Verdict != want.Result.Verdict || got.Result.States != want.Result.States || namesOtherSize {
				t.Errorf("%s is %s with %+v, but %s is %s", got.Command, got.Result.Verdict, got.Config.Faults, want.Command, want.Result.Verdict)
			}
		}
	}
}
