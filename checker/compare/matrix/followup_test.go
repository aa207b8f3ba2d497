package matrix

import (
	"reflect"
	"testing"

	"lockcheck/checker"
	"lockcheck/checker/compare/batch"
	"lockcheck/checker/plan"
	"lockcheck/checker/report"
	"lockcheck/checker/request"
	"lockcheck/checker/verdict"
	"lockcheck/model/effort"
	"lockcheck/specs"
)

// conclude returns the row of one protocol, with all that its conclusion rests on.
func conclude(t *testing.T, name string, req request.Request) *report.MatrixRow {
	t.Helper()
	table := decide(t, Request{Protocols: []string{name}, Request: req})
	b := batch.New(&table.Suite, batch.Options{})
	if err := table.AddAdvice(t.Context(), b); err != nil {
		t.Fatal(err)
	}
	return &table.Rows[0]
}

func TestTableSearchesForARepairWhereAPauseBreaksTheLock(t *testing.T) {
	effort.SkipBelow(t, effort.Extended)
	table := decide(t, Request{Protocols: []string{"ttl", "zkqueue-fencing"}})
	if err := table.AddAdvice(t.Context(), batch.New(&table.Suite, batch.Options{})); err != nil {
		t.Fatal(err)
	}
	if table.Rows[0].Advice == nil || table.Rows[1].Reading == nil {
		t.Errorf("repair of ttl: %v; reading job of zkqueue-fencing: %v", table.Rows[0].Advice, table.Rows[1].Reading)
	}
	if table.Rows[0].Reading != nil {
		t.Error("a job that reads was tried for ttl, which a pause breaks anyway")
	}
}

// matchFencedReads checks directly, for a job that reads, each fault that a conclusion calls harmless
// with fencing.
func matchFencedReads(t *testing.T, protocols ...string) {
	t.Helper()
	compared := 0
	for _, name := range protocols {
		target, err := plan.Library(name)
		if err != nil {
			t.Fatal(err)
		}
		reading := request.Request{Fencing: true, Params: map[string]string{"workload": "rmw", "reads": "fenced"}}
		if _, err := verdict.Plan(target, reading); err != nil {
			t.Logf("%s has no job with fenced reads: %v", name, err)
			continue
		}
		writes := conclude(t, name, request.Request{})
		if writes.Advice == nil || writes.Advice.Fix == nil || writes.Advice.Fix.Flags != "--fencing" {
			continue
		}
		reads := conclude(t, name, reading)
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
	effort.SkipBelow(t, effort.Extended)
	matchFencedReads(t, effort.LargeRows(t, []string{"ttl", "etcd"}, specs.Names())...)
}

func TestAdviceIsTheSameOnTheModelsOfTheCells(t *testing.T) {
	effort.SkipBelow(t, effort.Standard)
	table := layOut(t, Request{Protocols: []string{"ttl"}})
	b := batch.New(&table.Suite, batch.Options{})
	if err := table.Run(t.Context(), b, func(int) {}); err != nil {
		t.Fatal(err)
	}
	if err := table.AddAdvice(t.Context(), b); err != nil {
		t.Fatal(err)
	}
	if got, want := table.Rows[0].Advice, conclude(t, "ttl", request.Request{}).Advice; got.Fix == nil || !reflect.DeepEqual(got, want) {
		t.Errorf("got %+v, but with new models %+v", got, want)
	}
}
