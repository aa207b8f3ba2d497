package plan_test

import (
	"context"
	"slices"
	"strings"
	"testing"
	"time"

	"lockcheck/checker/advice"
	"lockcheck/checker/plan"
	"lockcheck/checker/plan/subject"
	"lockcheck/checker/request"
	"lockcheck/checker/verdict"
	"lockcheck/checker/verify/plantest"
	"lockcheck/specs"
)

// edited returns a model in which each of some texts is replaced once by the text after it.
func edited(model string, pairs ...string) string {
	for pair := range slices.Chunk(pairs, 2) {
		if !strings.Contains(model, pair[0]) {
			panic("the model lacks " + pair[0])
		}
		model = strings.Replace(model, pair[0], pair[1], 1)
	}
	return model
}

// withRules adds rules for each client to a variant of the heartbeat starter.
func withRules(model, rules string) string {
	return edited(model, `  rule "Work"`, rules+"\n  rule \"Work\"")
}

func withDuration(model, declaration string) string {
	return edited(model, "--! duration MAX_PAUSE", "--! duration "+declaration+"\n--! duration MAX_PAUSE")
}

// retrying is the heartbeat starter, whose idle clients retry while the row is taken.
func retrying() string {
	return withRules(withDuration(specs.HeartbeatStarter, `POLL 1s "time between attempts"`), `
  rule "Retry"  --! delay [POLL, POLL] while phase[c] = idle
    runs(c, idle) & !isundefined(holder) ==> begin end;`)
}

// standingBy is the heartbeat starter, whose clients get the row only at a poll. They begin to
// wait after the given delay.
func standingBy(delay string) string {
	model := edited(withDuration(specs.HeartbeatStarter, `POLL 1s "time between attempts"`),
		"enum { idle,", "enum { idle, polling,",
		"case idle:", "case idle, polling:",
		`delay [0, inf) restarts "Expire"(c)`, `delay [POLL, POLL] while phase[c] = polling restarts "Expire"(c)`,
		"runs(c, idle) & isundefined(holder)", "runs(c, polling) & isundefined(holder)")
	return withRules(model, `
  rule "Join"  --! delay `+delay+`
    runs(c, idle) ==> begin phase[c] := polling; note_request(c); end;
  rule "Miss"  --! delay [POLL, POLL] while phase[c] = polling restarts "Acquire"(c)
    runs(c, polling) & !isundefined(holder) ==> begin end;`)
}

// swept is a variant in which an expired row stays taken until a periodic job deletes it.
func swept(model string) string {
	return edited(withDuration(model, `CLEANUP 2s "interval of the job that deletes expired rows"`),
		"\nvar\n", "\nvar\n  outdated: boolean;\n",
		"clear paused;", "clear paused; outdated := false;",
		"if holds(c) then undefine holder;", "if holds(c) then undefine holder; outdated := false;",
		"holds(c) & (TIMED", "holds(c) & !outdated & (TIMED",
		"begin undefine holder; note_expiry(c); end;\nend;", `begin outdated := true; note_expiry(c); end;
end;
rule "Clean"  --! delay [CLEANUP, CLEANUP]
  true ==> begin if outdated then undefine holder; end; outdated := false; end;`,
		"takeover TTL + SKEW", "takeover TTL + SKEW + CLEANUP")
}

// BenchmarkPolling reports how many times longer a whole answer takes with a poll of 100ms than with
// one of 5s. It compares the medians of alternating runs, and the target is at most 3.
func BenchmarkPolling(b *testing.B) {
	type params = map[string]string
	check := func(ctx context.Context, p *plan.Plan) error {
		r, err := plantest.Check(ctx, p)
		if err != nil {
			return err
		}
		return advice.Complete(ctx, p, r, advice.Details{Repairs: true, Brief: true})
	}
	threshold := func(ctx context.Context, p *plan.Plan) error {
		_, err := advice.AdvisedTolerances(ctx, p)
		return err
	}
	standby := standingBy("[0, 0]")
	for _, c := range []struct {
		name, model string
		answer      func(context.Context, *plan.Plan) error
		req         request.Request
	}{
		{"standby", standby, check, request.Request{Pause: "17s"}},
		{"long lease", standby, check, request.Request{Pause: "4m", Params: params{"ttl": "5m"}}},
		{"three clients", standby, check, request.Request{Pause: "17s", Params: params{"clients": "3"}}},
		{"unsafe", standby, check, request.Request{Pause: "30s"}},
		{"unsafe long lease", standby, check, request.Request{Pause: "6m", Params: params{"ttl": "5m"}}},
		{"threshold", retrying(), threshold, request.Request{Timed: true}},
		{"threshold with a cleanup", swept(standingBy("[0, inf)")), threshold, request.Request{Timed: true}},
	} {
		b.Run(c.name, func(b *testing.B) {
			times := map[string][]time.Duration{}
			for b.Loop() {
				for _, poll := range []string{"5s", "100ms"} {
					req := c.req
					req.Workers, req.Quick = 1, true
					req.Params = subject.Merged(req.Params, params{"poll": poll})
					start := time.Now()
					if err := c.answer(b.Context(), plantest.Must(verdict.Plan(plan.FromText("mine.murphi", c.model), req))); err != nil {
						b.Fatal(err)
					}
					times[poll] = append(times[poll], time.Since(start))
				}
			}
			median := func(poll string) float64 {
				slices.Sort(times[poll])
				return times[poll][len(times[poll])/2].Seconds()
			}
			b.ReportMetric(median("100ms"), "s/100ms")
			b.ReportMetric(median("100ms")/median("5s"), "ratio")
		})
	}
}
