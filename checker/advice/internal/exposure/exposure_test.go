package exposure_test

import (
	"os"
	"path/filepath"
	"reflect"
	"testing"

	"lockcheck/checker/advice"
	"lockcheck/checker/advice/internal/exposure"
	"lockcheck/checker/plan"
	"lockcheck/checker/report"
	"lockcheck/checker/request"
	"lockcheck/checker/verdict"
	"lockcheck/checker/verify/plantest"
	"lockcheck/model/effort"
)

func planFor(t *testing.T, protocol string, req request.Request) *plan.Plan {
	t.Helper()
	target, err := plan.Open(protocol)
	if err != nil {
		t.Fatal(err)
	}
	p, err := verdict.Plan(target, req)
	if err != nil {
		t.Fatal(err)
	}
	return p
}

// check returns the report of a protocol, with its advice.
func check(t *testing.T, protocol string, req request.Request) *report.Report {
	t.Helper()
	p := planFor(t, protocol, req)
	r, err := plantest.Check(t.Context(), p)
	if err == nil {
		err = advice.Complete(t.Context(), p, r, advice.Details{Repairs: true})
	}
	if err != nil {
		t.Fatal(err)
	}
	return r
}

// explain returns the table of a protocol for some faults.
func explain(t *testing.T, protocol string, req request.Request) *report.Exposure {
	t.Helper()
	e, err := advice.Explain(t.Context(), planFor(t, protocol, req))
	if err != nil {
		t.Fatal(err)
	}
	return e.Report.Exposure
}

// A repair can open a hole of its own, so it is also tried under the faults that the lock withstands.
func TestRepairIsTriedUnderEveryFault(t *testing.T) {
	e := explain(t, "ttl", request.Request{})
	if e.Fix == nil || !e.Fix.Fencing {
		t.Fatalf("want fencing, got %+v", e)
	}
	for kind, want := range map[string][2]report.Outcome{
		"crash":   {report.Harmless, report.Harmless},
		"pause":   {report.Breaks, report.Harmless},
		"restart": {report.Breaks, report.Breaks},
	} {
		if got := [2]report.Outcome{report.EffectOf(e.Faults, kind).Outcome, report.EffectOf(e.Fix.Faults, kind).Outcome}; got != want {
			t.Errorf("%s, as the lock is and with fencing: got %v, want %v", kind, got, want)
		}
	}
}

// A paused client keeps its session lock, so only the other faults let two jobs read the same value.
func TestReadingJobIsTriedUnderEachFaultOfASafe(t *testing.T) {
	for faults, want := range map[string]report.Outcome{"pause": report.Harmless, "pause,restart": report.Breaks} {
		r := check(t, "pg-advisory", request.Request{Faults: faults, Fencing: true})
		if got := r.Exposure.Reading; r.Violation() != nil || got == nil || got.Outcome != want {
			t.Errorf("--faults %s: the verdict is %v and the job that reads %+v, want SAFE and %v", faults, r.Result.Verdict, got, want)
		}
	}
}

// A restart repeats a token, which fenced reads do not repair, so the advice shows whether it was tried.
func TestFencedReadsAreTriedUnderEachFaultThatIsNotCovered(t *testing.T) {
	for covered, want := range map[string]string{"crash": "", "restart": "--reads fenced"} {
		p := planFor(t, "ttl-fencing", request.Request{Faults: "pause"})
		e, err := new(advice.Advisor).Advise(t.Context(), p, []string{"crash", "restart"}, []string{covered}, nil)
		if err != nil {
			t.Fatal(err)
		}
		if got := e.Reading; got == nil || got.Outcome != report.Breaks || got.Flags != want {
			t.Errorf("%s is covered: the job that reads is %+v, want a lost update and the repair %q", covered, got, want)
		}
	}
}

func TestTableDoesNotDependOnWorkers(t *testing.T) {
	effort.SkipBelow(t, effort.Standard)
	with := func(workers int64) *report.Exposure {
		req := request.Request{Faults: "pause,delay"}
		req.Workers = workers
		return explain(t, "ttl", req)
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

func TestShortAdviceOmitsOnlyTheReadingJobOfTheFix(t *testing.T) {
	effort.SkipBelow(t, effort.Standard)
	got, want := check(t, "ttl", request.Request{ShortAdvice: true}).Exposure, check(t, "ttl", request.Request{}).Exposure
	if job := want.Fix.Reading; job == nil || job.Outcome != report.Harmless || job.Flags != "--reads fenced" {
		t.Fatalf("the job that reads is %+v", job)
	}
	if want.Fix.Reading = nil; !reflect.DeepEqual(got, want) {
		t.Errorf("got %+v, want %+v", got, want)
	}
}

// A check shows the violation that a flag causes, although the lock's own race is more severe.
func TestRepairAnswersTheViolationThatACheckShows(t *testing.T) {
	effort.SkipBelow(t, effort.Standard)
	req := request.Request{Faults: "pause", Params: map[string]string{"release": "two-step"}}
	r := check(t, "ttl", req)
	if r.Violation().CausedBy == "" {
		t.Fatal("no flag is blamed")
	}
	if got, want := explain(t, "ttl", req).Fix, r.Exposure.Fix; got.Flags != want.Flags || got.Title != want.Title {
		t.Errorf("explain gives %+v, and check %+v", got, want)
	}
}

// A call's own lease overrides that of Spring's registry, so raising expireAfter would not help.
func TestLongerLeaseNamesWhatTheFileSets(t *testing.T) {
	for code, want := range map[string]string{
		`registry.obtain("job").lock(Duration.ofMinutes(10));`:           "lock.ttl",
		`new RedisLockRegistry(redis, "locks", Duration.ofMinutes(10));`: "expireAfter",
	} {
		file := filepath.Join(t.TempDir(), "Job.java")
		if err := os.WriteFile(file, []byte("RedisLockRegistry registry;\n"+code), 0o600); err != nil {
			t.Fatal(err)
		}
		p := planFor(t, "spring-redis", request.Request{Config: file, Faults: "none", Params: map[string]string{"job-time": "20m"}})
		if lease := plantest.Must(exposure.LongerLease(t.Context(), p)); lease == nil || lease.Option != want {
			t.Errorf("%s: got %+v, want %s", code, lease, want)
		}
	}

	// Elsewhere the option keeps the name that released JSON has.
	file := filepath.Join(t.TempDir(), "job.py")
	if err := os.WriteFile(file, []byte("import redis\nr.set('job', t, nx=True, ex=30)"), 0o600); err != nil {
		t.Fatal(err)
	}
	p := planFor(t, "redis", request.Request{Config: file, Faults: "none", Params: map[string]string{"job-time": "20m"}})
	if lease := plantest.Must(exposure.LongerLease(t.Context(), p)); lease == nil || lease.Option != "PX" {
		t.Errorf("for Redis: got %+v", lease)
	}
}
