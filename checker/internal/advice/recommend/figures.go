package recommend

import (
	"cmp"
	"math/big"
	"slices"

	"lockcheck/checker/internal/advice/availability"
	"lockcheck/checker/report"
)

// compare adds the figures of a choice to a recommendation, beside the present ones.
func compare(j *judge, c choice, r *report.Recommendation) (err error) {
	before, after := j.before, j.before
	if !r.Keep {
		if after, err = j.safety.Revised(before, j.trial(c).values); err != nil {
			return err
		}
		j.limit = cmp.Or(j.limit, after.Limit)
	}
	for _, l := range figuresOf(before, after) {
		d, _ := j.lock.DurationOf(l.Flag)
		zero := d.Dimension.Text(new(big.Rat))
		f := report.FigureChange{Figure: l.Fault, Partition: l.Partition, Before: firstUnsafe(before, l, zero), After: firstUnsafe(after, l, zero)}
		was, _ := d.Parse(f.Before)
		is, _ := d.Parse(f.After)
		f.Worse = f.After != "" && (f.Before == "" || is.Cmp(was) < 0)
		r.Figures = append(r.Figures, f)
	}
	for _, kind := range before.Survived {
		if !slices.Contains(after.Survived, kind) && !slices.ContainsFunc(after.Limits, func(l report.FaultLimit) bool { return l.Fault == kind }) {
			r.NoLongerSurvived = append(r.NoLongerSurvived, kind)
		}
	}
	if j.product == nil {
		if t := j.trial(c).takeover; t != nil {
			r.Availability = &report.Availability{Gap: before.Availability.Gap, NeverRenews: before.Availability.NeverRenews}
			j.loops.AddFailover(r.Availability, t)
			r.Figures = append(r.Figures, availabilityChanges(before.Availability, r.Availability)...)
		}
		return nil
	}
	if r.Availability = before.Availability; !r.Keep {
		r.Availability = j.loops.Figures(j.trial(c).product)
	}
	r.Figures = append(r.Figures, availabilityChanges(before.Availability, r.Availability)...)
	r.Risks = availability.Risks(r.Availability, &j.lock.Asked)
	return nil
}

var faultOrder = []string{"pause", "freeze", "delay", "work", "drift", "clock-jump"}

// figuresOf returns one limit for each figure that some tolerances have.
func figuresOf(all ...*report.Tolerances) (figures []report.FaultLimit) {
	for _, t := range all {
		for _, l := range limitsOf(t) {
			if !slices.ContainsFunc(figures, func(known report.FaultLimit) bool { return sameFigure(known, l) }) {
				figures = append(figures, l)
			}
		}
	}
	slices.SortStableFunc(figures, func(a, b report.FaultLimit) int {
		return slices.Index(faultOrder, a.Fault) - slices.Index(faultOrder, b.Fault)
	})
	return figures
}

func limitsOf(t *report.Tolerances) []report.FaultLimit {
	if t.WorkLimit == nil {
		return t.Limits
	}
	return append(slices.Clip(t.Limits), *t.WorkLimit)
}

func sameFigure(a, b report.FaultLimit) bool {
	return a.Fault == b.Fault && a.Flag == b.Flag && a.Partition == b.Partition
}

// firstUnsafe returns one figure of some tolerances. Those leave out the limit of a freeze, or
// during a partition, if it repeats another.
func firstUnsafe(t *report.Tolerances, figure report.FaultLimit, zero string) string {
	all := limitsOf(t)
	switch i := slices.IndexFunc(all, func(l report.FaultLimit) bool { return sameFigure(l, figure) }); {
	case i >= 0:
		return all[i].FirstUnsafe
	case t.Unsafe || figure.Partition && !slices.Contains(t.Survived, "partition"):
		return zero
	case figure.Fault == "freeze":
		figure.Fault = "pause"
	case figure.Partition:
		figure.Partition = false
	default:
		return ""
	}
	return firstUnsafe(t, figure, zero)
}

// availabilityChanges lists the outages and the failover, as far as they are decided.
func availabilityChanges(before, after *report.Availability) (all []report.FigureChange) {
	for _, kind := range report.OutageKinds() {
		if was, is := before.Outage(kind).FirstUnsafe, after.Outage(kind).FirstUnsafe; was != "" && is != "" {
			all = append(all, report.FigureChange{Figure: "outage", Kind: kind, Before: was, After: is, Worse: parse(is) < parse(was)})
		}
	}
	if was, is := before.Longest, after.Longest; was != "" && is != "" {
		all = append(all, report.FigureChange{Figure: "failover", Before: was, After: is, Worse: parse(is) > parse(was)})
	}
	return all
}
