package limits

import (
	"context"
	"slices"
	"strings"

	"lockcheck/checker"
	"lockcheck/checker/plan"
	"lockcheck/checker/plan/budget"
	"lockcheck/checker/plan/subject"
	"lockcheck/checker/report"
	"lockcheck/checker/report/words"
	"lockcheck/model/murphi"
)

// addOtherCause sets m.BrokenBy if no size of the margin's fault is safe, and the check's other faults
// break the lock without it. The margin would otherwise blame a fault that may be harmless.
func addOtherCause(ctx context.Context, p *plan.Plan, m *report.Margin) error {
	others := slices.DeleteFunc(slices.Clone(p.Settings.Faults), func(f murphi.FaultBudget) bool { return f.Kind == m.Fault })
	if !hasNoSafeSize(m) || len(others) == 0 {
		return nil
	}

	change := plan.WithFaults(&p.Config, murphi.FaultList(others))
	change.Task = "the other faults"
	change.Safety = true
	change.Advisory = true
	answer := p.Try(ctx, change, plan.Effort{Budget: budget.HarmOfSettings, First: true})
	if answer.Outcome() != plan.Found {
		return checker.Bug(answer.Err)
	}

	for _, q := range answer.Result.Properties {
		if q.Decision != checker.Violated || q.Trace == nil {
			continue
		}
		var kinds []string
		for _, step := range q.Trace.Steps {
			if step.Fault != "" && !slices.Contains(kinds, step.Fault) {
				kinds = append(kinds, step.Fault)
			}
		}
		m.BrokenBy = strings.Join(kinds, ",")
		break
	}
	return nil
}

// addSpared sets r.Margin.Spares if no size of the fault is safe, although the smallest does not do the
// result's own harm. The margin would otherwise seem to say that no limit prevents that.
func addSpared(ctx context.Context, p *plan.Plan, r *report.Report) error {
	m, shown := r.Margin, r.Violation()
	showsLostData := shown != nil && words.LosesData(shown.Name)
	hasOtherProperties := len(p.Properties) > 1
	if !hasNoSafeSize(m) || !showsLostData || !hasOtherProperties {
		return nil
	}
	change := plan.Change{Task: "the smallest fault", Safety: true, Advisory: true, Properties: []string{shown.Name}}
	change = change.Under(&p.Config, murphi.FaultList(p.Settings.Faults))
	change.Durations = subject.Merged(change.Durations, map[string]string{m.Flag: m.FirstUnsafe})
	answer := p.Try(ctx, change, plan.Effort{Budget: budget.HarmOfSettings, First: true})
	if answer.Holds(shown.Name) {
		m.Spares = shown.Name
	}
	return checker.Bug(answer.Err)
}

func hasNoSafeSize(m *report.Margin) bool { return m.LastSafe == "" && m.FirstUnsafe != "" }
