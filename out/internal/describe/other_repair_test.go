package describe

import (
	"fmt"
	"strings"
	"testing"

	"lockcheck/checker"
	"lockcheck/checker/report"
)

// overwritten returns the report of a stale write under some faults.
func overwritten(e report.Exposure, faults ...string) *report.Report {
	violated := checker.PropertyResult{Name: "no-stale-write", Decision: checker.Violated, Trace: &checker.Trace{}}
	e.Property = violated.Name
	r := &report.Report{Library: true, Exposure: &e, Result: &checker.Result{Verdict: checker.Unsafe, Properties: []checker.PropertyResult{violated}}}
	for _, kind := range faults {
		r.Config.Faults = append(r.Config.Faults, report.Fault{Kind: kind})
	}
	return r
}

func TestOtherRepairFollowsOnlyADeadEnd(t *testing.T) {
	version := &report.OtherRepair{Kind: report.VersionCheckRepair}
	inStore := &report.OtherRepair{Kind: report.InStoreRepair}
	losing := &report.Fix{Faults: []report.FaultEffect{{Kind: "failover", Outcome: report.Breaks}}}
	lesser := &report.Fix{Leaves: "grant-exclusion", Left: report.Claim{Property: "grant-exclusion"}}
	for name, c := range map[string]struct {
		exposure report.Exposure
		want     bool
	}{
		"another fault loses data":      {report.Exposure{Other: version, Fix: losing}, true},
		"the same faults lose data":     {report.Exposure{Other: version, Fix: &report.Fix{Left: report.Claim{Property: "no-lost-update"}}}, true},
		"the fix leaves a lesser harm":  {report.Exposure{Other: version, Fix: lesser}, false},
		"the store would lose data too": {report.Exposure{Other: inStore, Fix: losing}, false},
		"move to a consensus store":     {report.Exposure{Other: inStore}, true},
		"move to the catalogue's lock":  {report.Exposure{Other: version, Replacement: &report.Replacement{Title: "use x", Recipe: "x"}}, true},
		"advice that needs no server":   {report.Exposure{Other: version, Replacement: &report.Replacement{Title: "run one at a time"}}, false},
		"the product's own remedy":      {report.Exposure{Other: version, Remedies: map[string]string{"no-stale-write": "Do x."}}, false},
		"a repair may yet exist":        {report.Exposure{Other: version, FixUndecided: true}, false},
		"but not one with a token":      {report.Exposure{Other: version, FixUndecided: true, NoToken: true}, true},
	} {
		if got := OtherRepair(overwritten(c.exposure, "pause")) != nil; got != c.want {
			t.Errorf("%s: got %t", name, got)
		}
	}
}

func TestPersistenceLeavesASecondGrantOnlyIfTheLockIsLost(t *testing.T) {
	fix := &report.Fix{
		Params: map[string]string{"counter": "durable"}, Leaves: "grant-exclusion", Left: report.Claim{Property: "grant-exclusion"},
		Faults: []report.FaultEffect{{Kind: "pause", Outcome: report.Harmless}, {Kind: "clock-jump", Outcome: report.Minor}},
	}
	const always, conditional = "The lock can be granted", "If you persist only the counter, the lock can be granted"
	for faults, want := range map[string]string{"restart": conditional, "restart pause": conditional, "restart clock-jump": always} {
		if got := leftBy(overwritten(report.Exposure{Fix: fix}, strings.Fields(faults)...), false); !strings.HasPrefix(got, want) {
			t.Errorf("%s: got %q", faults, got)
		}
	}

	fix.Faults = fix.Faults[1:] // it may need no fault at all
	if got := leftBy(overwritten(report.Exposure{Fix: fix}, "restart"), false); !strings.HasPrefix(got, always) {
		t.Errorf("got %q", got)
	}
}

func TestTableAdvisesAnotherLockOnlyAgainstLostData(t *testing.T) {
	advice := &report.Exposure{Replacement: &report.Replacement{Title: "use etcd", Recipe: "etcd"}}
	for worst, want := range map[checker.Decision]int{checker.Violated: 1, checker.Holds: 0} {
		row := report.MatrixRow{Protocol: "x", Advice: advice, Cells: []report.MatrixCell{{Faults: "loss", Verdict: "UNSAFE", Worst: worst}}}
		if got := repairSentences(long, &report.Matrix{Rows: []report.MatrixRow{row}}); len(got) != want {
			t.Errorf("if data loss is %v: got %q", worst, got)
		}
	}
}

func TestJobOfTheTableIsNotCalledUntested(t *testing.T) {
	for workload, want := range map[string]string{"write": "A job that reads first is untested.", "rmw": ""} {
		row := &report.MatrixRow{Workload: workload, Reading: &report.ReadingJob{Outcome: report.NotDecided}}
		if got := forReadingJob(row); got != want {
			t.Errorf("%s: got %q", workload, got)
		}
	}
}

func TestOtherRepairHasACommandOnlyIfTheCheckHasOne(t *testing.T) {
	other := &report.OtherRepair{Kind: report.InStoreRepair, Title: "check the lock", Command: "ttl --guard in-store"}
	for command, want := range map[string]bool{"ttl": true, "": false} {
		r := overwritten(report.Exposure{Other: other}, "pause")
		r.Command = command
		facts := fmt.Sprint(otherRepairFacts(r))
		if !strings.Contains(facts, "Other fix") || strings.Contains(facts, other.Command) != want {
			t.Errorf("the check %q has the facts %s", command, facts)
		}
	}
}

func TestVersionCheckLeadsToItsRecipe(t *testing.T) {
	for _, c := range []struct {
		kind         report.RepairKind
		recipe, want string
	}{
		{report.VersionCheckRepair, "redisson", "lockcheck code redisson --part version-check"},
		{report.VersionCheckRepair, "", "lockcheck code ttl --part version-check"}, // a user's model
		{report.InStoreRepair, "redisson", ""},
	} {
		if got := OtherRepairRecipe(&report.Exposure{Recipe: c.recipe, Other: &report.OtherRepair{Kind: c.kind}}); got != c.want {
			t.Errorf("%s with the recipe %q: got %q", c.kind, c.recipe, got)
		}
	}
}

func TestThresholdAdvisesAnotherLockOnlyAgainstLostData(t *testing.T) {
	breaks := []report.FaultEffect{{Kind: "failover", Outcome: report.Breaks}}
	for _, c := range []struct {
		violated string
		faults   []report.FaultEffect
		want     bool
	}{
		{"no-stale-write", nil, true},
		{"grant-exclusion", breaks, true},
		{"grant-exclusion", nil, false},
	} {
		e := &report.Exposure{Faults: c.faults, Replacement: &report.Replacement{Title: "use etcd", Recipe: "etcd"}}
		facts := fmt.Sprint(toleranceFix(&report.Tolerances{Unsafe: true, Violated: c.violated, Exposure: e}))
		if strings.Contains(facts, "etcd") != c.want {
			t.Errorf("%s with the faults %v: got %s", c.violated, c.faults, facts)
		}
	}
}
