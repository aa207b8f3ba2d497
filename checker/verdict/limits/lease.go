package limits

import (
	"fmt"
	"math/big"
	"slices"
	"strings"
	"time"

	"lockcheck/checker/config/options"
	"lockcheck/checker/plan"
	"lockcheck/checker/plan/subject"
	"lockcheck/checker/report"
	"lockcheck/checker/verdict/sweep"
	"lockcheck/model/murphi"
	"lockcheck/specs"
)

// addLeases finds the shortest lease that survives the requested pause, delay and work. If the
// lock survives a partition, but then needs another lease for them, it adds that one too.
func (s *toleranceSurvey) addLeases() error {
	demands := s.describeDemands()
	if demands == "" || !s.HasLease {
		return nil
	}

	lease, err := s.leaseFor(demands, false)
	if err != nil {
		return err
	}
	s.Leases = append(s.Leases, lease)

	if slices.Contains(s.Survived, "partition") {
		inPartition, err := s.leaseFor(demands, true)
		if err != nil {
			return err
		}
		if inPartition.Value != lease.Value {
			s.Leases = append(s.Leases, inPartition)
		}
	}

	if option := subject.OptionFor(&s.check.Config, s.check.FlagOf("lease")); option.Note != "" {
		note := option.Name + ": " + option.Note
		s.Request.Notes = append(s.Request.Notes, note)
		s.Notes = append(s.Notes, note)
	}
	return nil
}

// describeDemands says what --pause and --delay ask a lease to survive, as in "2 pauses of 8s and a
// delay of 1s", or returns "". The work time counts only without those, and only if the settings are unsafe.
func (s *toleranceSurvey) describeDemands() string {
	var parts []string
	budgets := s.check.Settings.Faults
	for _, f := range s.check.SingleFaults() {
		i := slices.IndexFunc(budgets, func(b murphi.FaultBudget) bool { return b.Kind == f.Kind })
		noun := strings.ReplaceAll(f.Kind, "-", " ")
		if i >= 0 && budgets[i].Max > 1 {
			parts = append(parts, fmt.Sprintf("%d %ss of %s", budgets[i].Max, noun, f.Length))
		} else {
			parts = append(parts, "a "+noun+" of "+f.Length)
		}
	}
	if parts != nil {
		return strings.Join(parts, " and ")
	}

	work, ok := s.check.Duration("work")
	if ok && s.Unsafe && s.check.Given(work.Flag) {
		return "work that takes " + s.check.AsGiven(work)
	}
	return ""
}

// leaseFor finds the shortest lease under the requested faults, which demands describes, and under
// a partition too if that is set.
func (s *toleranceSurvey) leaseFor(demands string, partition bool) (report.Lease, error) {
	key, change := s.withRequestedFaults(partition)

	// A cap such as ZooKeeper's maxSessionTimeout would hide all longer leases, so it follows the lease.
	if limit, capped := LeaseCap(s.check); capped {
		key += " uncapped"
		change.Durations = map[string]string{limit.Flag: s.check.FlagOf("lease")}
	}
	o, err := s.cached(key, change)
	if err != nil {
		return report.Lease{}, err
	}

	lease := o.shortestLease()
	lease.Faults = demands
	lease.Partition = partition
	raiseCap(s.check, &lease)
	return lease, nil
}

// shortestLease bisects for the shortest safe lease, in whole units of the product's option. Other
// durations follow the lease, so the verdict need not be monotone in it. But the lease that is
// returned was itself checked.
func (o *Oracle) shortestLease() report.Lease {
	d, _ := o.Duration("lease")
	option := subject.OptionFor(&o.Config, d.Flag)
	unit, _ := time.ParseDuration("1" + option.Unit) // 0 if the option takes a duration
	step := max(unit, time.Millisecond)
	l := &line{Oracle: o, flag: d.Flag, first: new(big.Rat), step: big.NewRat(int64(step), 1)}
	last, _ := l.index(defaultEnd[d.Dimension])

	// Start at the current lease. Under the longest one, renewals make a deep search.
	near, _ := l.index(d.Value)
	near = max(near, 1)
	if !l.valid(near) { // it was rounded down to the option's unit
		near++
	}
	found := l.find(sweep.NearInStrides, 1, near, max(last, near), false, false)
	if found.Open || !found.HasSafe {
		return report.Lease{Undecided: found.Open, Longest: d.Dimension.Text(l.value(found.hi))}
	}

	value := time.Duration(found.Safe) * step
	lease := report.Lease{Any: !found.HasUnsafe, Value: value.String()}
	lease.Claim = o.Claim("", false, map[string]string{d.Flag: lease.Value})
	if unit > 0 {
		lease.Option = fmt.Sprintf("--%s %d", option.Name, value/unit)
	} else {
		lease.Option = fmt.Sprintf("--%s %v", option.Name, value)
	}
	return lease
}

// checkLongerLease checks whether a lease that is [report.LeaseFactor] times as long, or else the
// longest valid one, makes the lock safe. It also returns that lease, and the flags of its last check.
func (o *Oracle) checkLongerLease() (verdict sweep.Answer, length, flags string) {
	lease, _ := o.Duration("lease")
	l := &line{Oracle: o, flag: lease.Flag, first: lease.Value, step: defaultStep[lease.Dimension]}
	wanted, _ := l.index(new(big.Rat).Mul(lease.Value, big.NewRat(report.LeaseFactor, 1)))
	_, longest := sweep.Ends(0, wanted, 0, l.valid)

	values := l.at(longest)
	length = lease.Dimension.Text(l.value(longest))
	flags = "--" + lease.Flag + " " + length
	if limit, capped := LeaseCap(o.Plan); capped {
		values[limit.Flag] = values[lease.Flag]
		flags += " --" + limit.Flag + " " + length
	}
	verdict = o.At(values)
	if verdict == sweep.Safe {
		return verdict, length, flags
	}

	// A default such as a renewal every TTL/3 has grown with the lease, which may cancel the gain.
	// Try again with such durations as they are now, where a user can set them.
	triedValues := len(values)
	for _, d := range o.Settings.Durations {
		followsLease := !d.Given && d.Follows(lease.Ann.Name)
		if !followsLease || !adjustable(o.Plan, d.Flag) {
			continue
		}
		current := report.Rounded(d)
		if value, err := d.Parse(current); err == nil {
			values[d.Flag] = value
			flags += " --" + d.Flag + " " + current
		}
	}
	if len(values) > triedValues {
		verdict = o.At(values)
	}
	return verdict, length, flags
}

// adjustable reports whether a user can set a duration: it is false if the product's
// options are known, and none sets it. Advice must not depend on changing such a duration.
func adjustable(p *plan.Plan, flag string) bool {
	known := p.Entry.Options()
	return len(known) == 0 || slices.ContainsFunc(known, func(o specs.Option) bool { return o.Flag == flag && o.Counts == nil })
}

// LeaseCap returns the option that caps the lease, such as a server's maximum.
func LeaseCap(p *plan.Plan) (specs.Option, bool) {
	return options.Of(p.Model, p.Entry).Find(subject.OptionFor(&p.Config, p.FlagOf("lease")).LimitedBy)
}

// raiseCap appends a higher cap to lease.Option, if the server's present cap would shorten that lease.
func raiseCap(p *plan.Plan, lease *report.Lease) {
	option, capped := LeaseCap(p)
	if !capped {
		return
	}

	needed, _ := time.ParseDuration(lease.Value)
	present, ok := p.DurationOf(option.Flag)
	if ok && present.Value.Cmp(big.NewRat(int64(needed), 1)) < 0 {
		unit, _ := time.ParseDuration("1" + option.Unit)
		lease.Option += fmt.Sprintf(" --%s %d", option.Name, needed/unit)
	}
}
