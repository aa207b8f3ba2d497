package batch

import (
	"context"
	"slices"

	"lockcheck/checker"
	"lockcheck/checker/advice"
	"lockcheck/checker/compare/suite"
	"lockcheck/checker/report"
)

// Diagnose traces each check that should be SAFE and is not to a line of its config files, and
// finds values that pass. Call it after [Batch.Run]. It changes no verdict and no difference.
func (b *Batch) Diagnose(ctx context.Context) {
	var inputs []advice.Checked
	var checkOf []int // for each input, the index of its check
	anyFailed := false
	for i := range b.checks {
		if b.checks[i].Request.ConfigFiles == nil {
			continue
		}

		// The checks that passed are included, so that no suggested edit breaks one of them.
		result := &b.Comparison.Checks[i]
		failed := b.jobOf[i].badFiles || unexpectedlyUnsafe(result)
		if !failed && !safeAsExpected(result) {
			continue
		}
		input, err := b.diagnosisInput(&b.checks[i], result)
		if err != nil { // the check has reported it
			continue
		}
		inputs = append(inputs, input)
		checkOf = append(checkOf, i)
		anyFailed = anyFailed || failed
	}
	if !anyFailed {
		return
	}

	for n, diagnosis := range advice.Diagnose(ctx, inputs...) {
		i := checkOf[n]
		b.Comparison.Checks[i].Diagnosis = diagnosis
		if diagnosis != nil {
			offerSelections(&b.checks[i], diagnosis)
		}
	}
}

// diagnosisInput describes a finished check for [advice.Diagnose].
func (b *Batch) diagnosisInput(check *suite.Check, result *report.Compared) (advice.Checked, error) {
	target, err := b.planner.target(check)
	if err != nil {
		return advice.Checked{}, err
	}

	input := advice.Checked{Name: check.Name, Target: target, Request: check.Request, Places: places(check), Report: result.Report}
	input.Request.Workers = int64(b.opt.Workers)
	input.Request.Memory = b.opt.Memory

	// An edit must not introduce a caveat that fails the gate, but is not to blame for an existing one.
	if len(result.Rejected()) == 0 {
		input.FailOn = result.FailOn
	}
	return input, nil
}

// offerSelections extends the reason of each problem that another choice of config files would solve.
func offerSelections(check *suite.Check, diagnosis *report.Diagnosis) {
	for i := range diagnosis.Problems {
		problem := &diagnosis.Problems[i]
		problem.Reason += selections(check, problem.Choices)
	}
}

// safeAsExpected reports whether a result is SAFE and agrees with the suite and the baseline. A
// changed pin does not count, because it is about the files and not about the result.
func safeAsExpected(result *report.Compared) bool {
	contradictsResult := func(d report.Difference) bool { return d.Severity == report.Error && d.Kind != "pin" }
	return result.Verdict() == checker.Safe.String() && !slices.ContainsFunc(result.Differences, contradictsResult)
}

// unexpectedlyUnsafe reports whether a result is UNSAFE although the suite or the baseline wants a SAFE.
func unexpectedlyUnsafe(result *report.Compared) bool {
	if result.Verdict() != checker.Unsafe.String() || rulesOutSafe(result.Wanted) {
		return false
	}
	return slices.ContainsFunc(result.Differences, func(d report.Difference) bool {
		wantedSafe := d.Kind == "verdict" && d.Want == checker.Safe.String()
		wantedPropertyToHold := d.Kind == "property" && d.From == "suite"
		return wantedSafe || wantedPropertyToHold
	})
}

// rulesOutSafe reports whether a SAFE would contradict an expectation, such as that of a known
// violation. Such a check gets no diagnosis, since no edit that makes it SAFE would pass.
func rulesOutSafe(wanted report.Wanted) bool {
	if wanted.Verdict != "" && wanted.Verdict != checker.Safe.String() {
		return true
	}
	return slices.ContainsFunc(wanted.Properties, func(p report.WantedProperty) bool { return p.Decision != checker.Holds.String() })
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
