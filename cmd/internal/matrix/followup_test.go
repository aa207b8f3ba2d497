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
	b := batch.New(&table.Suite, batch.Options{})
	if err := table.AddAdvice(t.Context(), b); err != nil {
		t.Fatal(err)
	}
	return &table.Rows[0]
}

// matchFencedReads checks directly, for a job that reads, each fault that a conclusion calls harmless
// with fenced reads.
func matchFencedReads(t *testing.T, protocols ...string) {
	t.Helper()
	compared := 0
	for _, name := range protocols {
		writes := conclude(t, name, verify.Request{})
		if writes.Advice == nil || writes.Advice.Fix == nil || writes.Advice.Fix.Flags != "--fencing --reads fenced" {
			continue
		}
		reads := conclude(t, name, verify.Request{Fencing: true, Params: map[string]string{"workload": "rmw", "reads": "fenced"}})
		for _, e := range writes.Advice.Fix.Faults {
			if !e.Spares() {
				continue
			}
			compared++
			if got := reads.Cell(e.Kind); got.Worst != checker.Holds {
				t.Errorf("%s --faults %s, for a reading job: %v %s", name, e.Kind, got.Worst, got.Harm)
			}
		}
	}
	if compared < 10 {
		t.Errorf("only %d cells were compared", compared)
	}
}

func TestFencedReadsWithstandWhatFencedWritesDo(t *testing.T) {
	effort.Slow(t)
	matchFencedReads(t, "ttl", "etcd")
}
