package describe_test

import (
	"slices"
	"strings"
	"testing"

	"lockcheck/checker"
	"lockcheck/checker/report"
	"lockcheck/checker/request"
	"lockcheck/checker/verify"
	"lockcheck/checker/verify/plantest"
	"lockcheck/model/effort"
)

func TestQualifiers(t *testing.T) {
	effort.SkipBelow(t, effort.Standard)
	for _, c := range []struct {
		name, faults string
		timed        bool
		want         report.Mark
	}{
		{"etcd", "clock-jump", false, report.NotApplicable},
		{"ttl-fencing", "pause,renewal-stops", false, ""},
		{"etcd-recheck", "pause", false, report.Restricted},
		{"etcd-recheck", "pause=1", true, report.Restricted},
	} {
		r := plantest.CheckWith(t, c.name, verify.Faults(c.faults), func(r *request.Request) { r.Timed = c.timed })
		if shown := strings.Join(slices.Concat(r.Caveats, r.Notes), " "); r.Qualifier.Mark != c.want || !strings.Contains(shown, r.Qualifier.Why) {
			t.Errorf("%+v: got %q with %q", c, r.Qualifier, shown)
		}
	}
}

func TestVacuous(t *testing.T) {
	if r := plantest.CheckWith(t, "ttl-watchdog", verify.Timed(), verify.Faults("pause=1"), verify.Param("max-pause", "12s")); r.Result.Verdict != checker.Safe || r.Vacuous != "" {
		t.Errorf("a lease that outlasts the pause: %s, vacuous %q", r.Result.Verdict, r.Vacuous)
	}
	for i, option := range []verify.Option{verify.Faults("pause=1"), verify.Faults("pause=0"), verify.Param("clients", 1)} {
		if r := plantest.CheckWith(t, "ttl-fencing", option); r.Result.HasGap() != (i > 0) || (r.Vacuous != "") != (i > 0) {
			t.Errorf("case %d: %s, vacuous %q", i, r.Result.Verdict, r.Vacuous)
		}
	}
}
