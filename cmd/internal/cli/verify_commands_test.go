package cli

import (
	"slices"
	"strings"
	"sync/atomic"
	"testing"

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
	var confirmed atomic.Int64
	t.Cleanup(func() {
		if confirmed.Load() == 0 {
			t.Error("no protocol has a repair")
		}
	})
	for _, e := range effort.Rows(t, entries, func(e specs.Entry) string { return e.Name }, "row-lease") {
		t.Run(e.Name, func(t *testing.T) {
			t.Parallel()
			r, err := verify.Check(t.Context(), e.Name, func(r *verify.Request) { r.Quick = true })
			if err != nil {
				t.Fatal(err)
			}
			fix, answer := r.Exposure.Best(), out.AnswerOf(r)
			if fix == nil || fix.Unverified {
				if i := slices.IndexFunc(answer.Facts, func(f out.AnswerFact) bool { return f.Label == "Verify" }); i >= 0 {
					t.Errorf("no repair is confirmed, but the answer has %v", answer.Facts[i])
				}
				return
			}
			confirmed.Add(1)
			got := run(t, slices.Concat([]string{"check", "--format", "json"}, strings.Fields(fix.Command))...)
			if got.exit != ExitOK {
				t.Errorf("check %s exits %d:\n%s%s", fix.Command, got.exit, got.out, got.err)
			}
			switch job := fix.Reading; {
			case job == nil: // the lock protects no data
			case job.Outcome == report.Harmless:
				reads := strings.Contains(fix.Command, "--workload rmw") || fix.Command == "cas" // its job always reads
				if fix.Leaves == "" && !fix.NeedsFault && (!reads || !strings.Contains(got.out, "no-lost-update")) {
					t.Errorf("check %s does not cover a reading job:\n%s", fix.Command, got.out)
				}
			case !strings.Contains(answer.Facts[0].Texts[0], "A job that reads"):
				t.Errorf("a reading job is %s, but the fix is %q", job.Outcome, answer.Facts[0].Texts)
			}
		})
	}
}
