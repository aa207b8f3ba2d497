package batch

import (
	"cmp"
	"context"
	"slices"

	"lockcheck/checker"
	"lockcheck/checker/report"
	"lockcheck/checker/verify"
	"lockcheck/cmd/internal/suite"
)

// Diagnose follows [Batch.Run]. It traces each check that should be SAFE and is not to a line of
// its config files, and finds values that pass. It changes no verdict and no difference.
func (b *Batch) Diagnose(ctx context.Context) {
	var all []verify.Checked
	var indexes []int // of all, among the checks
	failures := 0
	for i := range b.checks {
		c, k := &b.checks[i], &b.Comparison.Checks[i]
		fails := b.jobOf[i].badFiles || k.Verdict() == checker.Unsafe.String() && shouldBeSafe(k)
		if c.Request.ConfigFiles == nil || !fails && (k.Verdict() != checker.Safe.String() || slices.ContainsFunc(k.Differences, failsOnResult)) {
			continue
		}
		t, err := b.planner.target(c)
		if err != nil {
			continue
		}
		checked := verify.Checked{Name: c.Name, Target: t, Request: c.Request, Places: places(c), Report: k.Report}
		checked.Request.Workers, checked.Request.Memory = int64(b.opt.Workers), b.opt.Memory
		if len(k.Rejected()) == 0 { // otherwise no edit is to blame for that
			checked.FailOn = k.FailOn
		}
		all, indexes = append(all, checked), append(indexes, i)
		if fails {
			failures++
		}
	}
	if failures == 0 {
		return
	}
	for i, d := range verify.Diagnose(ctx, all...) {
		b.Comparison.Checks[indexes[i]].Diagnosis = d
		if d == nil {
			continue
		}
		for n := range d.Problems {
			d.Problems[n].Reason += selections(&b.checks[indexes[i]], cmp.Or(d.Problems[n].Related, &report.Related{}).Choices)
		}
	}
}

func failsOnResult(d report.Difference) bool { return d.Severity == report.Error && d.Kind != "pin" }

// shouldBeSafe reports whether the suite or the baseline wants a SAFE that the check did not get.
func shouldBeSafe(k *report.Compared) bool {
	wantsViolation := k.Wanted.Verdict != "" && k.Wanted.Verdict != checker.Safe.String() ||
		slices.ContainsFunc(k.Wanted.Properties, func(p report.WantedProperty) bool { return p.Decision != checker.Holds.String() })
	return !wantsViolation && slices.ContainsFunc(k.Differences, func(d report.Difference) bool {
		return d.Kind == "verdict" && d.Want == checker.Safe.String() || d.Kind == "property" && d.From == "suite"
	})
}

// places returns where the suite gives each parameter and duration of a check.
func places(c *suite.Check) map[string]report.Place {
	all := map[string]report.Place{}
	for _, s := range c.Settings {
		if s.Section != "" {
			all[s.Name] = s.At
		}
	}
	return all
}
