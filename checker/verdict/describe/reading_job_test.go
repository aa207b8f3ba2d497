package describe_test

import (
	"strings"
	"testing"

	"lockcheck/checker"
	"lockcheck/checker/verify/plantest"
)

// fencedRead has a read that raises the newest token without a write.
const fencedRead = plantest.Header + `type
  guard_t: enum { none, fencing };
  workload_t: enum { write, rmw };
  reads_t: enum { plain, fenced };
const
  N: 2;             --! param clients 1..3 "clients"
  GUARD: fencing;   --! param guard "what storage checks"
  WORKLOAD: write;  --! param workload "the job"
  READS: plain;     --! param reads "whether storage checks a read"
var stored, newest: boolean;
startstate begin stored := false; newest := false; end;
rule "Write" GUARD = fencing & N > 1 ==> begin stored := !stored; newest := stored; end;
rule "Read" WORKLOAD = rmw & READS = fenced ==> begin newest := true; STEP end;
invariant "no-stale-write" stored -> newest;
PROPERTY
`

func TestOwnPropertyThatOnlyAReadingJobViolatesGetsAnEditThatWorks(t *testing.T) {
	const (
		when, onlyIf = "--! when WORKLOAD = write", "if WORKLOAD = write"
		own          = `invariant "in-step" stored = newest;`
		asserted     = `assert "in-step" stored = newest;`
	)
	for _, c := range []struct {
		step, property string
		want           checker.Verdict
		edit           string
	}{
		{"", own, checker.Unsafe, when},
		{"", own + when, checker.Safe, ""},
		{asserted, "", checker.Unsafe, onlyIf},
		{onlyIf + " then " + asserted + " end;", "", checker.Safe, ""},

		// No edit may switch off a standard property, and none helps against a third client.
		{"", `invariant "no-wrong-refusal" stored = newest;`, checker.Unsafe, ""},
		{`assert "no-write-without-lock" stored;`, "", checker.Unsafe, ""},
		{`assert "release-frees" stored;`, "", checker.Unsafe, ""},
		{"", `invariant "in-step" stored -> N < 3;`, checker.Unsafe, ""},
	} {
		p := plantest.Plan(plantest.Text(fencedRead, "STEP", c.step, "PROPERTY", c.property), "")
		r := plantest.Must(plantest.Check(t.Context(), p))
		notes := strings.Join(r.Notes, "\n")
		if r.Result.Verdict != c.want || strings.Contains(notes, when) != (c.edit == when) || strings.Contains(notes, onlyIf) != (c.edit == onlyIf) {
			t.Errorf("%s%s: got %s with the notes %q", c.step, c.property, plantest.Outcome(r.Result), notes)
		}
	}
}
