package matrix

import (
	"testing"

	"lockcheck/checker/compare/batch"
	"lockcheck/checker/verify"
)

// The cell with all faults needs no search if fewer faults lose data, unless a flag is to blame.
func TestCellInheritsLostDataUnlessAFlagCausesAViolation(t *testing.T) {
	for _, tt := range []struct {
		flag, value string
		cause       string
	}{
		{"workload", "rmw", ""},
		{"release", "blind", "--release blind"},
	} {
		req := verify.Request{Faults: "pause,crash", Params: map[string]string{tt.flag: tt.value}}
		table := layOut(t, Request{Protocols: []string{"ttl"}, Request: req})
		if err := table.Run(t.Context(), batch.New(&table.Suite, batch.Options{Infer: true}), func(int) {}); err != nil {
			t.Fatal(err)
		}

		cells := table.Rows[0].Cells
		together := cells[len(cells)-1]
		searched := together.Check.Seconds > 0
		if together.Harm != "no-stale-write" || searched != (tt.cause != "") {
			t.Errorf("--%s %s: searched %t, got %+v", tt.flag, tt.value, searched, together)
		}
		if cause := together.Check.Report.Violation().CausedBy; cause != tt.cause {
			t.Errorf("--%s %s: the cause is %q, want %q", tt.flag, tt.value, cause, tt.cause)
		}
	}
}
