package cli

import (
	"slices"
	"strings"
	"testing"

	"lockcheck/checker"
	"lockcheck/checker/report"
	"lockcheck/checker/verify"
	"lockcheck/model/effort"
	"lockcheck/out"
	"lockcheck/specs"
)

// A fix must protect a job that reads and then writes, and its Verify command must show that.
// Otherwise the answer has to say that it does not.
func TestVerifyCommandsCoverAReadingJob(t *testing.T) {
	entries, err := specs.Entries()
	if err != nil {
		t.Fatal(err)
	}
	entries = slices.DeleteFunc(entries, func(e specs.Entry) bool { return e.Verdict == "safe" })
	for _, e := range effort.Rows(t, entries, func(e specs.Entry) string { return e.Name }, "row-lease") {
		t.Run(e.Name, func(t *testing.T) {
			t.Parallel()
			r, err := verify.Check(t.Context(), e.Name, func(r *verify.Request) { r.Quick = true })
			if err != nil {
				t.Fatal(err)
			}
			if r.Exposure == nil || r.Exposure.Fix == nil {
				t.Skip("it has no fix")
			}
			fix, answer := r.Exposure.Fix, out.AnswerOf(r)
			got := run(t, slices.Concat([]string{"check", "--format", "json"}, strings.Fields(fix.Command))...)
			works := slices.ContainsFunc(r.Remedies, func(m report.Remedy) bool { return m.Params != nil && m.Verdict == checker.Safe })
			if got.exit != ExitOK && (works || got.exit != ExitUnsafe) {
				t.Errorf("check %s exits %d:\n%s%s", fix.Command, got.exit, got.out, got.err)
			}
			switch job := fix.Reading; {
			case job == nil: // the lock protects no data
			case job.Outcome == report.Harmless:
				if !strings.Contains(fix.Command, "--workload rmw") || !strings.Contains(got.out, "no-lost-update") && got.exit == ExitOK {
					t.Errorf("check %s does not cover a reading job:\n%s", fix.Command, got.out)
				}
			case !strings.Contains(answer.Facts[0].Texts[0], "A job that reads"):
				t.Errorf("a reading job is %s, but the fix is %q", job.Outcome, answer.Facts[0].Texts)
			}
		})
	}
}
