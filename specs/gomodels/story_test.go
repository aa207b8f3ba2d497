package gomodels_test

import (
	"flag"
	"strings"
	"testing"

	"lockcheck/checker/locktest"
	"lockcheck/checker/report"
	"lockcheck/checker/request"
	"lockcheck/checker/verify"
	"lockcheck/model/effort"
	"lockcheck/out"
	"lockcheck/specs/gomodels"
)

var update = flag.Bool("update", false, "rewrite the stored table")

func TestTable(t *testing.T) {
	effort.SkipBelow(t, effort.Standard)
	if *update {
		t.Setenv("LOCKCHECK_UPDATE", "1")
	}
	locktest.Baseline(t, "testdata/table.json", []locktest.Lock{
		locktest.Model("TTL", gomodels.TTL()),
		locktest.Model("TTLFencing", gomodels.TTLFencing()),
		locktest.Model("Redlock", gomodels.Redlock()),
		locktest.Model("ZooKeeperQueue", gomodels.ZooKeeperQueue()),
	})
}

// story returns the brief verdict and its steps on one line.
func story(t *testing.T, r *report.Report) string {
	var text strings.Builder
	noError(t, out.TextVerdict(&text, r, out.TextOptions{Brief: true}))
	t.Logf("\n%s", &text)
	return strings.Join(strings.Fields(text.String()), " ")
}

func wantStory(t *testing.T, r *report.Report, parts ...string) {
	t.Helper()
	text := story(t, r)
	for _, part := range parts {
		if !strings.Contains(text, part) {
			t.Errorf("%s: the result lacks %q", r.Model.Name, part)
		}
	}
}

func TestDefaultResultsTellTheLibrarysStory(t *testing.T) {
	effort.SkipBelow(t, effort.Standard)
	const headline = "UNSAFE an old holder can overwrite a newer holder's data "
	for protocol, inGo := range map[string]*report.Report{
		"ttl":     locktest.UnsafeModel(t, gomodels.TTL()),
		"redlock": locktest.UnsafeModel(t, gomodels.Redlock()),
		"zkqueue": locktest.UnsafeModel(t, gomodels.ZooKeeperQueue()),
	} {
		wantStory(t, inGo, headline+"All it takes is a client pause.", "A pauses", "storage accepts B's write", "storage accepts A's write [VIOLATION]")
		wantStory(t, locktest.Unsafe(t, protocol, verify.Faults("pause"), func(r *request.Request) { r.Headline = true }), headline+"The counterexample has a client pause.")
	}
}

func TestFencingSurvivesAPauseButNotAFailover(t *testing.T) {
	wantStory(t, locktest.UnsafeModel(t, gomodels.TTLFencing(), verify.Faults("pause")),
		"two clients can act as holder at once", "Even so, an old holder never overwrites a newer holder's data")
	wantStory(t, locktest.UnsafeModel(t, gomodels.TTLFencing()),
		"[fault: failover]", "B acquires the lock with token 1", "storage accepts A's write with token 1 [VIOLATION]")
}

func TestStepsOfDisabledFaultsGiveNoWarning(t *testing.T) {
	r := locktest.SafeModel(t, gomodels.TTL(), verify.Faults("crash"))
	if r.CaveatList != nil || r.Qualifier.Mark != "" {
		t.Errorf("caveats %v, mark %v", r.CaveatList, r.Qualifier)
	}
}
