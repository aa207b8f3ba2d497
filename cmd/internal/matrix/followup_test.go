package matrix

import (
	"testing"

	"lockcheck/checker"
	"lockcheck/checker/report"
	"lockcheck/checker/verify"
	"lockcheck/cmd/internal/batch"
	"lockcheck/model/effort"
)

// conclude returns the row of one protocol, with all that its conclusion rests on.
func conclude(t *testing.T, name string, req verify.Request) *report.MatrixRow {
	t.Helper()
	table := decide(t, Request{Protocols: []string{name}, Request: req})
	followUp := table.FollowUp()
	b := batch.New(&followUp.Suite, batch.Options{})
	if err := b.Run(t.Context(), nil); err != nil {
		t.Fatal(err)
	}
	followUp.Fill(b.Comparison)
	if err := table.AddReadingJobs(t.Context()); err != nil {
		t.Fatal(err)
	}
	return &table.Rows[0]
}

// matchFencedReads tests the single faults that a conclusion calls harmless "with --fencing
// --reads fenced", since compare itself tries a reading job only against a pause.
func matchFencedReads(t *testing.T, protocols ...string) {
	t.Helper()
	compared := 0
	for _, name := range protocols {
		writes := conclude(t, name, verify.Request{})
		if writes.Reading == nil || writes.Reading.Flags == "" {
			continue
		}
		reads := conclude(t, name, verify.Request{Fencing: true, Params: map[string]string{"workload": "rmw", "reads": "fenced"}})
		for _, c := range writes.Cells {
			if c.Faults == "all" || c.Worst != checker.Holds && writes.Fencing[c.Faults] != checker.Holds {
				continue
			}
			compared++
			if got := reads.Cell(c.Faults); got.Worst != checker.Holds {
				t.Errorf("%s --faults %s, for a reading job: %v %s", name, c.Faults, got.Worst, got.Harm)
			}
		}
	}
	if compared < 10 {
		t.Errorf("only %d cells were compared", compared)
	}
}

func TestFencedReadsWithstandWhatFencedWritesDo(t *testing.T) {
	effort.Slow(t)
	matchFencedReads(t, "ttl", "redisson")
}
