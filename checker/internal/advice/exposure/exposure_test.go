package exposure_test

import (
	"reflect"
	"testing"

	"lockcheck/checker/report"
	"lockcheck/checker/verify"
)

// explain returns the table of a protocol for some faults.
func explain(t *testing.T, protocol string, req verify.Request) *report.Exposure {
	t.Helper()
	target, err := verify.Open(protocol)
	if err != nil {
		t.Fatal(err)
	}
	p, err := target.Plan(req)
	if err != nil {
		t.Fatal(err)
	}
	e, err := p.Explain(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	return e.Report.Exposure
}

// A repair can open a hole of its own, so it is also tried under the faults that the lock withstands.
func TestRepairIsTriedUnderEveryFault(t *testing.T) {
	e := explain(t, "ttl", verify.Request{})
	if e.Fix == nil || e.Version == nil || !e.VersionFirst {
		t.Fatalf("want the version check and then fencing, got %+v", e)
	}
	for kind, want := range map[string][3]report.Outcome{
		"crash":   {report.Harmless, report.Harmless, report.Harmless},
		"pause":   {report.Breaks, report.Harmless, report.Harmless},
		"restart": {report.Breaks, report.Breaks, report.Harmless},
	} {
		got := [3]report.Outcome{report.EffectOf(e.Faults, kind).Outcome, report.EffectOf(e.Fix.Faults, kind).Outcome, report.EffectOf(e.Version.Faults, kind).Outcome}
		if got != want {
			t.Errorf("%s, as the lock is, with fencing and with a version check: got %v, want %v", kind, got, want)
		}
	}
}

func TestTableDoesNotDependOnWorkers(t *testing.T) {
	with := func(workers int64) *report.Exposure {
		req := verify.Request{Faults: "pause,failover"}
		req.Workers = workers
		return explain(t, "ttl-fencing", req)
	}
	want := with(1)
	if len(want.Faults) != 2 || want.Best() == nil {
		t.Fatalf("the table lacks a fault or the repair: %+v", want)
	}
	for _, workers := range []int64{2, 8} {
		if got := with(workers); !reflect.DeepEqual(got, want) {
			t.Errorf("%d workers: got %+v, want %+v", workers, got, want)
		}
	}
}
