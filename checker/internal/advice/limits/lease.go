package limits

import (
	"fmt"
	"maps"
	"math/big"
	"slices"
	"strings"
	"time"

	"lockcheck/checker/internal/advice/subject"
	"lockcheck/checker/internal/config/options"
	"lockcheck/checker/report"
	"lockcheck/checker/timed/sweep"
	"lockcheck/model/murphi"
	"lockcheck/specs"
)

// addLeases finds the shortest lease that survives the requested pause, delay and work.
func (s *toleranceSurvey) addLeases() error {
	var words []string
	for _, f := range s.p.Single() {
		i := slices.IndexFunc(s.p.Settings.Faults, func(b murphi.FaultBudget) bool { return b.Kind == f.Kind })
		if i >= 0 && s.p.Settings.Faults[i].Max > 1 {
			words = append(words, fmt.Sprintf("%d %ss of %s", s.p.Settings.Faults[i].Max, f.Kind, f.Length))
		} else {
			words = append(words, "a "+f.Kind+" of "+f.Length)
		}
	}
	if work, ok := s.p.Duration("work"); ok && words == nil && s.Unsafe && s.p.Given(work.Flag) {
		words = append(words, "work that takes "+s.p.AsGiven(work))
	}
	for _, partition := range []bool{false, true} {
		if words == nil || !s.HasLease || partition && !slices.Contains(s.Survived, "partition") {
			break
		}
		key, change := s.request(partition)
		if limit, capped := LeaseCap(s.p); capped {
			key, change.Durations = key+" uncapped", map[string]string{limit.Flag: s.p.FlagOf("lease")}
		}
		o, err := s.cached(key, change)
		if err != nil {
			return err
		}
		lease := o.shortestLease()
		raiseCap(s.p, &lease)
		lease.Faults, lease.Partition = strings.Join(words, " and "), partition
		if !partition || lease.Value != s.Leases[0].Value {
			s.Leases = append(s.Leases, lease)
		}
	}
	if option := OptionFor(s.p, s.p.FlagOf("lease")); s.Leases != nil && option.Note != "" {
		note := option.Name + ": " + option.Note
		s.Request.Notes, s.Notes = append(s.Request.Notes, note), append(s.Notes, note)
	}
	return nil
}

// shortestLease bisects although the verdict need not be monotone in the lease,
// which other durations follow. The lease that it returns was itself checked.
func (o *oracle) shortestLease() report.Lease {
	d, _ := o.Duration("lease")
	option := OptionFor(o.Check, d.Flag)
	unit, _ := time.ParseDuration("1" + option.Unit)
	step := max(unit, time.Millisecond)
	l := &line{oracle: o, flag: d.Flag, first: new(big.Rat), step: big.NewRat(int64(step), 1)}
	last, _ := l.index(defaultEnd[d.Dimension])
	near, _ := l.index(d.Value)
	if near = max(near, 1); !l.valid(near) { // rounded down to the option's unit
		near++
	}
	// Not the longest lease first, under which renewals make a deep search.
	f := l.find(sweep.NearFirst, 1, near, max(last, near), false, false)
	if f.Open || !f.HasSafe {
		return report.Lease{Undecided: f.Open, Longest: d.Dimension.Text(l.value(f.hi))}
	}
	value := time.Duration(f.Safe) * step
	lease := report.Lease{Any: !f.HasUnsafe, Value: value.String(), Option: fmt.Sprintf("--%s %v", option.Name, value)}
	if lease.Claim = o.Claim("", false, map[string]string{d.Flag: lease.Value}); unit > 0 {
		lease.Option = fmt.Sprintf("--%s %d", option.Name, value/unit)
	}
	return lease
}

// checkLongerLease lengthens the lease, first with the durations that follow it, such as the
// renewal interval, and then without those that a user can keep as they are. It returns the
// lease, and the flags of the last check.
func (o *oracle) checkLongerLease() (verdict sweep.Answer, length, flags string) {
	lease, _ := o.Duration("lease")
	l := &line{oracle: o, flag: lease.Flag, first: lease.Value, step: defaultStep[lease.Dimension]}
	last, _ := l.index(new(big.Rat).Mul(lease.Value, big.NewRat(report.LeaseFactor, 1)))
	_, last = sweep.Ends(0, last, 0, l.valid)
	values, length := l.at(last), lease.Dimension.Text(l.value(last))
	flags = "--" + lease.Flag + " " + length
	if limit, capped := LeaseCap(o.Check); capped {
		values[limit.Flag], flags = values[lease.Flag], flags+" --"+limit.Flag+" "+length
	}
	if verdict = o.At(values); verdict == sweep.Safe {
		return verdict, length, flags
	}
	changed := len(values)
	for _, d := range o.Settings.Durations {
		if !d.Given && d.Follows(lease.Ann.Name) && adjustable(o.Check, d.Flag) {
			text := report.Rounded(d)
			if v, err := d.Parse(text); err == nil {
				values[d.Flag], flags = v, flags+" --"+d.Flag+" "+text
			}
		}
	}
	if len(values) > changed {
		verdict = o.At(values)
	}
	return verdict, length, flags
}

// adjustable reports whether a user can set a duration: it is false if the product's
// options are known, and none sets it.
func adjustable(p subject.Check, flag string) bool {
	known := p.Entry.Options()
	return len(known) == 0 || slices.ContainsFunc(known, func(o specs.Option) bool { return o.Flag == flag && o.Counts == nil })
}

// OptionFor returns the product's option that sets a flag and changes nothing else
// in the plan. Of several, it takes the most specific.
func OptionFor(p subject.Check, flag string) specs.Option {
	best, most := specs.Option{Name: flag, Flag: flag}, -1
	current := subject.Merged(subject.Merged(p.Values(), p.Entry.Durations), p.Asked.Params) // with formulas as written
	for _, o := range p.Entry.Options() {
		if o.Flag == flag && len(o.Sets) > most && maps.Equal(subject.Merged(current, o.Sets), current) {
			best, most = o, len(o.Sets)
		}
	}
	return best
}

// LeaseCap returns the option that caps the lease, such as a server's maximum.
func LeaseCap(p subject.Check) (specs.Option, bool) {
	return options.Of(p.Model, p.Entry).Find(OptionFor(p, p.FlagOf("lease")).LimitedBy)
}

// raiseCap adds the cap to the options for a lease, if that exceeds it.
func raiseCap(p subject.Check, lease *report.Lease) {
	o, capped := LeaseCap(p)
	value, _ := time.ParseDuration(lease.Value)
	for _, d := range p.Settings.Durations {
		if capped && d.Flag == o.Flag && d.Value.Cmp(big.NewRat(int64(value), 1)) < 0 {
			unit, _ := time.ParseDuration("1" + o.Unit)
			lease.Option += fmt.Sprintf(" --%s %d", o.Name, value/unit)
		}
	}
}
