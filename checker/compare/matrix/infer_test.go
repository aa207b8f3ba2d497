package matrix

import (
	"os"
	"testing"

	"lockcheck/checker/compare/batch"
	"lockcheck/checker/report"
	"lockcheck/checker/request"
)

// The cell with all faults needs no search if fewer faults lose data, unless a flag is to blame.
func TestCellInheritsLostDataUnlessAFlagCausesAViolation(t *testing.T) {
	for _, tt := range []struct {
		flag, value string
		cause       string
	}{
		{"workload", "rmw", ""},
		{"release", "blind", "--release blind"},
		{"renewal", "unchecked", "--renewal unchecked"}, // a duplicate loses data whatever the flag
	} {
		req := request.Request{Faults: "pause,duplicate", Params: map[string]string{tt.flag: tt.value}}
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

// A pause alone loses data. RETRY matters only to a crash after a pause, and UNUSED to nothing.
const needsTwoFaults = `--! protocol two "A setting for two faults"
const
  RETRY: false;   --! param retry "whether a paused client retries after a crash"
  UNUSED: false;  --! param unused "nothing"
var stale, paused, twice: boolean;
startstate begin stale := false; paused := false; twice := false; end;
--! fault pause
rule "Pause" !paused ==> begin paused := true; stale := true; end;
--! fault crash
rule "Crash" true ==> begin if paused & RETRY then twice := true; end; end;
--! severity 1
invariant "no-stale-write" !stale;
--! severity 2
invariant "grant-exclusion" !twice;
`

func TestSettingThatNeedsTwoFaultsIsNotCalledIgnored(t *testing.T) {
	t.Chdir(t.TempDir())
	if err := os.WriteFile("two.murphi", []byte(needsTwoFaults), 0o644); err != nil {
		t.Fatal(err)
	}

	for flag, matters := range map[string]bool{"retry": true, "unused": false} {
		req := request.Request{Faults: "pause,crash", Params: map[string]string{flag: "true"}}
		table := layOut(t, Request{Protocols: []string{"two.murphi"}, Request: req})
		if err := table.Run(t.Context(), batch.New(&table.Suite, batch.Options{Infer: true}), func(int) {}); err != nil {
			t.Fatal(err)
		}

		row := table.Rows[0]
		if ignored := row.Caveats["crash"].Of(report.CaveatIgnored); (len(ignored) == 0) != matters {
			t.Errorf("--%s: the caveats are %v", flag, ignored)
		}
		if searched := row.Cells[len(row.Cells)-1].Check.Seconds > 0; searched != matters {
			t.Errorf("--%s: searched %t", flag, searched)
		}
	}
}
