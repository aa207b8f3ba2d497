package exposure

import (
	"context"
	"slices"
	"time"

	"lockcheck/checker"
	"lockcheck/checker/internal/advice/caveat"
	"lockcheck/checker/internal/advice/limits"
	"lockcheck/checker/internal/advice/probe"
	"lockcheck/checker/internal/advice/subject"
	"lockcheck/checker/report"
)

// leaseStates bounds the searches of longerLease, which have at most one pause and one delay.
const leaseStates = 20_000

// longerLease returns a lease that covers the work with headroom, if the work outlasts the present
// one and that alone breaks the lock. Otherwise it returns nil.
func longerLease(ctx context.Context, p subject.Check) (*report.LongerLease, error) {
	work, hasWork := p.Duration("work")
	lease, hasLease := p.Duration("lease")
	if job, ok := p.DurationOf(subject.JobTimeFlag); ok { // it has no role if the job may overrun
		work, hasWork = job, true
	} else if total := p.JobTime(); total != nil && total.Cmp(work.Value) > 0 {
		work.Value, work.Text = total, work.Dimension.Text(total)
	}
	if !hasWork || !hasLease || !p.Given(work.Flag) || work.Value.Cmp(lease.Value) < 0 {
		return nil, nil
	}
	if r := caveat.Renewal(p.Config); r != nil && r.Every != "" { // a job may outlast a lease that is renewed
		return nil, nil
	}
	ns, _ := work.Value.Float64()
	needed := time.Duration(ns)
	change := subject.Change{Timed: true, Safety: true, Faults: "none"}
	if p.Single() != nil {
		change = subject.Change{}
	}
	for _, f := range p.Single() {
		length, _ := time.ParseDuration(f.Length)
		needed += length
	}
	values := subject.RoundValues()
	i, _ := slices.BinarySearch(values, subject.WithHeadroom(needed))
	if i == len(values) {
		return nil, nil
	}
	var claim report.Claim
	for _, step := range []struct {
		lease string
		want  checker.Verdict
	}{{lease.Text, checker.Unsafe}, {values[i].String(), checker.Safe}} {
		change.Durations = map[string]string{lease.Flag: step.lease}
		q, err := p.With(change)
		if err != nil { // the product refuses such a lease
			return nil, probe.Bug(err)
		}
		if a, err := probe.Decide(ctx, q, subject.Effort{States: leaseStates, First: true}); err != nil || a.Verdict != step.want {
			return nil, probe.Bug(err)
		}
		claim = q.Claim("", false, nil)
	}
	option := limits.OptionFor(p, lease.Flag)
	return &report.LongerLease{Option: option.Name, Value: values[i].String(), Work: work.Text, StopsRenewal: option.Sets["renewal"] == "off", Claim: claim}, nil
}
