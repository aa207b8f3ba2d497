package regression_test

import (
	"slices"
	"strings"
	"testing"

	"lockcheck/checker"
	"lockcheck/checker/plan"
	"lockcheck/checker/request"
	"lockcheck/checker/verdict"
	"lockcheck/checker/verify/plantest"
	"lockcheck/model/murphi"
)

// The outcomes of a check, apart from the name of the most severe property that it violates.
const (
	isSafe    = "safe"
	isRefused = "refused"
)

// A guardRow is the outcome of a pause on ttl for every combination of its values.
type guardRow struct {
	guards, workloads, reads string // lists of words
	want                     string
	because                  string
}

const (
	markGuards    = "reject-lower reject-lower-or-equal token-owner token-sequence"
	storeGuards   = "in-store in-store-sequence"
	compareGuards = "compare-version compare-owner"
	anyWorkload   = "write rmw two-resources"
	anyReads      = "plain fenced"
)

var guardRows = []guardRow{
	{"none", anyWorkload, anyReads, "no-stale-write", "storage checks neither writes nor reads"},
	{markGuards, "write", anyReads, isSafe, "the new holder's write raises the mark above the old holder's token"},
	{markGuards, "rmw", "plain", "no-lost-update", "the old holder can write between the new holder's read and its write"},
	{markGuards, "rmw", "fenced", isSafe, "the new holder's read already raises the mark"},
	{markGuards, "two-resources", anyReads, "no-cross-resource-stale-write", "the second resource has not seen the new token"},
	{"seal", anyWorkload, anyReads, isSafe, "every resource has the new token before the job begins"},
	{storeGuards, anyWorkload, anyReads, isSafe, "a write needs the grant under which the job has read"},
	{"refuse-all", anyWorkload, anyReads, "no-wrong-refusal", "it rejects the current holder too"},
	{compareGuards, "rmw", anyReads, isSafe, "a write fails if the record has changed since its read"},
	{compareGuards, "write two-resources", anyReads, isRefused, "a job that does not read has nothing to compare"},
}

func (r guardRow) covers(guard, workload, reads string) bool {
	lists := func(words, word string) bool { return slices.Contains(strings.Fields(words), word) }
	return lists(r.guards, guard) && lists(r.workloads, workload) && lists(r.reads, reads)
}

// The values come from the model, so a new guard fails here until it has its rows.
func TestEveryGuardWithEveryJob(t *testing.T) {
	target := libraryTarget(t, "ttl")
	values := map[string][]string{}
	for _, p := range murphi.Params(target.Peek()) {
		values[p.Flag] = p.Values
	}

	for _, guard := range values["guard"] {
		for _, workload := range values["workload"] {
			for _, reads := range values["reads"] {
				t.Run(guard+","+workload+","+reads, func(t *testing.T) {
					i := slices.IndexFunc(guardRows, func(r guardRow) bool { return r.covers(guard, workload, reads) })
					if i < 0 {
						t.Fatal("guardRows has no row for it")
					}
					got := outcomeOfPause(t, target, map[string]string{"guard": guard, "workload": workload, "reads": reads})
					if row := guardRows[i]; got != row.want {
						t.Errorf("got %s, want %s, because %s", got, row.want, row.because)
					}
				})
			}
		}
	}
}

// outcomeOfPause checks the default properties under one pause.
func outcomeOfPause(t *testing.T, target *plan.Target, params map[string]string) string {
	t.Helper()
	plan, err := verdict.Plan(target, request.Request{Params: params, Faults: "pause=1", Limits: request.Limits{Workers: 1}})
	if err != nil && strings.Contains(err.Error(), "use --workload rmw") {
		return isRefused
	}
	if err != nil {
		t.Fatal(err)
	}

	r, err := plantest.TryOnly(t.Context(), plan)
	if err != nil {
		t.Fatal(err)
	}
	if r.Result.Verdict != checker.Unsafe {
		return r.Result.Verdict.String()
	}
	return r.Violation().Name
}
