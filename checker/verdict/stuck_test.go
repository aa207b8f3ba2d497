package verdict_test

import (
	"strings"
	"testing"

	"lockcheck/checker"
	"lockcheck/checker/report"
	"lockcheck/checker/verify/plantest"
)

// overdue gets stuck if its lease expires before the job ends. A counter
// makes the search in time as large as a test wants.
const overdue = `
--! duration TTL 30s "lease"
--! duration JOB 10s "job"
var
  phase: enum { held, released, expired };
  rounds: 0..ROUNDS;
startstate begin phase := held; rounds := 0; end;
--! delay [0, JOB]
rule "Release" phase = held ==> begin phase := released; end;
--! delay [TTL, TTL]
rule "Expire" phase = held ==> begin phase := expired; end;
--! delay [0, inf)
rule "Count" phase = released & rounds < ROUNDS ==> begin rounds := rounds + 1; end;
invariant "counted" rounds <= ROUNDS & (phase = released | rounds = 0);
liveness "recoverable" phase = released;
`

func TestStuckRunThatIsNotRuledOutKeepsACheckOpen(t *testing.T) {
	for _, c := range []struct{ rounds, words, want string }{
		{"3", "job=10s", "safe."},
		{"3", "job=1m", "unsafe with --timing any"},
		{"9000", "job=1m", "unsafe with --timing any"},
		{"9000", "job=10s", "stuck: the lock gets stuck if its steps may take any time"},
		{"9000", "job=10s property=counted", "safe."},
	} {
		p := plantest.Plan(plantest.Text(strings.ReplaceAll(overdue, "ROUNDS", c.rounds)), "timed "+c.words)
		r := plantest.Must(plantest.Verdict(t.Context(), p))
		if got := plantest.Outcome(r.Result); !strings.HasPrefix(got, c.want) {
			t.Errorf("%+v: got %q", c, got)
		}
		if !r.Result.HasGap() {
			continue
		}

		if fix := r.Result.Gaps[0].Fix; !strings.Contains(fix, "--property recoverable`") || r.Result.SoughtStuckLock {
			t.Errorf("the gap says %q", fix)
		}
		for expect, isOpen := range map[string]bool{"": true, checker.Safe.String(): true, report.AnyResult: false} {
			if got := report.Judge(&report.Compared{Report: r, Wanted: report.WantedBy(expect, nil, false)}).Open(); got != isOpen {
				t.Errorf("expecting %q, it is open: %t", expect, got)
			}
		}
	}
}
