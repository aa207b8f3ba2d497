package exposure

import (
	"cmp"
	"context"
	"slices"
	"strings"
	"time"

	"lockcheck/checker"
	"lockcheck/checker/advice/internal/requirement"
	"lockcheck/checker/plan"
	"lockcheck/checker/plan/budget"
	"lockcheck/checker/plan/caveat"
	"lockcheck/checker/plan/subject"
	"lockcheck/checker/report"
	"lockcheck/checker/request"
	"lockcheck/checker/verdict/probe"
	"lockcheck/model/murphi"
	"lockcheck/specs"
)

// addLongerLease sets e.Lease to a [longerLease] that meets the requirements, or else e.LeaseConflict.
// It also finds what that lease leaves.
func addLongerLease(ctx context.Context, check *plan.Plan, required report.Requirements, e *report.Exposure) error {
	err := fitLongerLease(ctx, check, required, e)
	if err != nil || e.Lease == nil {
		return err
	}
	return addHarmWithLease(ctx, check, e.Lease)
}

// addHarmWithLease runs the user's own check with a longer lease, which was chosen without that check's faults.
func addHarmWithLease(ctx context.Context, check *plan.Plan, lease *report.LongerLease) error {
	change := plan.Change{Safety: true, Advisory: true, Durations: map[string]string{check.FlagOf("lease"): lease.Value}}
	// A shared budget is for the fix, which matters more.
	answer := probe.Trace(budget.Unshared(ctx), check, change, plan.Effort{Budget: budget.LongerLease, Headline: true})
	if answer.Outcome() != plan.Found {
		lease.Undecided = answer.Outcome() != plan.Clear
		return answer.Bug()
	}

	isViolated := func(q checker.PropertyResult) bool { return q.Decision == checker.Violated }
	worst := answer.Properties[slices.IndexFunc(answer.Properties, isViolated)]
	lease.Leaves = worst.Name
	for _, step := range cmp.Or(worst.Trace, &checker.Trace{}).Steps {
		if step.Fault != "" && !slices.Contains(lease.Faults, step.Fault) {
			lease.Faults = append(lease.Faults, step.Fault)
		}
	}
	return nil
}

// fitLongerLease is [addLongerLease] without what the lease leaves.
func fitLongerLease(ctx context.Context, check *plan.Plan, required report.Requirements, e *report.Exposure) error {
	lease, err := longerLease(ctx, check)
	if lease == nil || required.Flags() == nil {
		e.Lease = lease
		return err
	}

	longer, err := check.With(leaseChange(check, lease.Value))
	if err != nil {
		return checker.Bug(err)
	}
	whole := &report.Fix{Keeps: required}
	outcome, err := requirement.Fit(ctx, longer, whole)
	switch outcome {
	case requirement.Impossible:
		e.LeaseConflict = &report.LeaseConflict{Work: lease.Work, MaxFailover: required.MaxFailover}
	case requirement.Met:
		if whole.Settings != nil { // a shorter lease meets them, perhaps with less headroom
			lease.Value = whole.Settings.Settings[0].Duration.String()
		}
		lease.Claim.Command = requirement.Command(longer, whole)
		e.Lease = lease
	case requirement.Missed, requirement.Unknown:
	}
	return err
}

// longerLease returns a lease that covers the work with headroom, if the work outlasts the present
// one and that alone breaks the lock. Otherwise it returns nil.
func longerLease(ctx context.Context, check *plan.Plan) (*report.LongerLease, error) {
	work, givesWork := givenWork(check)
	lease, hasLease := check.Duration("lease")
	outlastsLease := givesWork && hasLease && work.Value.Cmp(lease.Value) >= 0
	if !outlastsLease {
		return nil, nil
	}
	renewal := caveat.Renewal(&check.Config)
	if renewal != nil && renewal.Every != "" { // a job may outlast a lease that is renewed
		return nil, nil
	}
	longer, found := leaseCovering(work, check.SingleFaults())
	if !found {
		return nil, nil
	}

	// The lease is to blame only if changing it changes the verdict.
	if before := tryLease(ctx, check, lease.Text); before.Outcome() != plan.Found {
		return nil, before.Bug()
	}
	after := tryLease(ctx, check, longer.String())
	if after.Outcome() != plan.Clear {
		return nil, after.Bug()
	}

	option := subject.OptionFor(&check.Config, lease.Flag)
	return &report.LongerLease{
		Option:       nameToRaise(check, option),
		Value:        longer.String(),
		Work:         work.Text,
		StopsRenewal: option.Sets["renewal"] == "off",
		RenewedAt:    renewalInFiles(check),
		Claim:        after.Plan.Claim("", false, nil),
	}, nil
}

// renewalInFiles returns the place at which the request's files renew the lock, if the model can too.
func renewalInFiles(check *plan.Plan) string {
	if _, canRenew := check.DurationOf("renew"); !canRenew {
		return ""
	}
	for _, source := range check.Request.Sources {
		if source.RenewedAt != "" {
			return source.RenewedAt
		}
	}
	return ""
}

// nameToRaise returns the name of an option, or that of the call's argument that overrides it in the
// request's files, as a lock's own lease does in Spring.
func nameToRaise(check *plan.Plan, option specs.Option) string {
	name := cmp.Or(option.Argument, option.Name)
	letters := func(word string) string { return strings.ReplaceAll(subject.Fold(word), "-", "") }
	for _, source := range check.Request.Sources {
		_, argument, isArgument := strings.Cut(source.Key, ".")
		hasOtherName := !strings.HasSuffix(letters(argument), letters(name))
		if source.Option == option.Name && isArgument && hasOtherName {
			return source.Key
		}
	}
	return name
}

// givenWork returns how long the whole job takes, and whether the request says so.
func givenWork(check *plan.Plan) (work murphi.DurationSetting, given bool) {
	// Look for the flag first, because it lacks the role if the job may overrun.
	if job, ok := check.DurationOf(request.JobTimeFlag); ok {
		return job, check.Given(job.Flag)
	}

	work, hasWork := check.Duration("work")
	total := check.JobTime()
	if total != nil && total.Cmp(work.Value) > 0 { // the job has several steps of that length
		work.Value = total
		work.Text = work.Dimension.Text(total)
	}
	return work, hasWork && check.Given(work.Flag)
}

// leaseCovering returns the least round duration that outlasts the work and the faults with headroom.
func leaseCovering(work murphi.DurationSetting, faults []subject.SingleFault) (lease time.Duration, found bool) {
	nanoseconds, _ := work.Value.Float64()
	needed := time.Duration(nanoseconds)
	for _, fault := range faults {
		length, _ := time.ParseDuration(fault.Length)
		needed += length
	}

	// A job that ends together with its lease is unsafe, so the lease must be longer, as in a recommendation.
	values := subject.RoundValues()
	i, _ := slices.BinarySearch(values, subject.WithHeadroom(needed)+1)
	if i == len(values) {
		return 0, false
	}
	return values[i], true
}

// tryLease runs the check of a [leaseChange]. The product may refuse that lease.
func tryLease(ctx context.Context, check *plan.Plan, lease string) plan.Answer {
	return probe.Try(ctx, check, leaseChange(check, lease), plan.Effort{Budget: budget.LongerLease, First: true})
}

// leaseChange makes a timed check with another lease. It keeps the faults of a request that
// has --pause or --delay, and otherwise has none.
func leaseChange(check *plan.Plan, lease string) plan.Change {
	var change plan.Change
	if check.SingleFaults() == nil {
		change = plan.Change{Timed: true, Safety: true, Faults: "none"}
	}
	change.Durations = map[string]string{check.FlagOf("lease"): lease}
	return change
}
