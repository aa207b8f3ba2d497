package recommend

import (
	"cmp"
	"math/big"
	"slices"

	"lockcheck/checker/report"
	"lockcheck/checker/verdict/availability"
	"lockcheck/model/murphi"
)

// faultOrder is the order in which a recommendation lists its figures.
var faultOrder = []string{"pause", "freeze", "delay", "work", "drift", "clock-jump"}

// addSafetyFigures adds to r the faults that the lock tolerates now and with the chosen settings.
func addSafetyFigures(e *evaluator, chosen choice, r *report.Recommendation) (err error) {
	before := e.before
	after := before
	if !r.Keep {
		after, err = e.safety.Revised(before, e.trial(chosen).values)
		if err != nil {
			return err
		}
		e.limit = cmp.Or(e.limit, after.Limit)
	}

	figures := figuresOf(before, after)
	if before.Unsafe {
		measured := *before
		measured.Limits, err = e.safety.Measure(figures)
		if err != nil {
			return err
		}
		before = &measured
	}

	for _, figure := range figures {
		duration, _ := e.lock.DurationOf(figure.Flag)
		r.Figures = append(r.Figures, safetyChange(figure, duration, before, after))
	}
	r.NoLongerSurvived = noLongerSurvived(before, after)
	return nil
}

// noLongerSurvived returns the kinds of fault that the lock survived before, and now does at no size.
func noLongerSurvived(before, after *report.Tolerances) (kinds []string) {
	for _, kind := range before.Survived {
		hasFigure := slices.ContainsFunc(after.Limits, func(l report.FaultLimit) bool { return l.Fault == kind })
		if !slices.Contains(after.Survived, kind) && !hasFigure {
			kinds = append(kinds, kind)
		}
	}
	return kinds
}

// safetyChange compares one figure, which is a value of duration, before and after a change of
// settings. It is worse if a limit appears or falls.
func safetyChange(figure report.FaultLimit, duration murphi.DurationSetting, before, after *report.Tolerances) report.FigureChange {
	zero := duration.Dimension.Text(new(big.Rat))
	change := report.FigureChange{
		Figure:    figure.Fault,
		Partition: figure.Partition,
		Before:    firstUnsafe(before, figure, zero),
		After:     firstUnsafe(after, figure, zero),
	}
	if change.After != "" {
		oldLimit, _ := duration.Parse(change.Before)
		newLimit, _ := duration.Parse(change.After)
		change.Worse = change.Before == "" || newLimit.Cmp(oldLimit) < 0
	}
	return change
}

// addAvailabilityFigures adds to r the outages and the failover time, now and with the chosen
// settings. If the product's loops are not modelled, at most the failover time is known.
func addAvailabilityFigures(e *evaluator, chosen choice, r *report.Recommendation) {
	before := e.before.Availability
	settings := e.trial(chosen)
	switch {
	case e.product != nil:
		r.Availability = before
		if !r.Keep {
			r.Availability = e.loops.Figures(settings.product)
		}
		r.Risks = availability.Risks(r.Availability, &e.lock.Request)
	case settings.takeover != nil && r.Keep && !e.lock.Library: // its rules may have corrected the declared time
		r.Availability = before
	case settings.takeover != nil:
		r.Availability = &report.Availability{Gap: before.Gap, NeverRenews: before.NeverRenews}
		e.loops.AddFailover(r.Availability, settings.takeover)
	default:
		return
	}
	r.Figures = append(r.Figures, availabilityChanges(before, r.Availability)...)
}

// figuresOf returns one limit for each figure, such as the safe pause in a partition, that any of
// the tolerances has. It only names the figure; [firstUnsafe] looks up its values.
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

// limitsOf returns the limits on faults and, if there is one, the limit on the work.
func limitsOf(t *report.Tolerances) []report.FaultLimit {
	if t.WorkLimit == nil {
		return t.Limits
	}
	return append(slices.Clip(t.Limits), *t.WorkLimit)
}

// sameFigure reports whether two limits measure the same thing, whatever their values.
func sameFigure(a, b report.FaultLimit) bool {
	return a.Fault == b.Fault && a.Flag == b.Flag && a.Partition == b.Partition
}

// firstUnsafe returns the first unsafe value of a figure in some tolerances. It returns zero if
// every value is unsafe, and "" if no limit was found.
func firstUnsafe(t *report.Tolerances, figure report.FaultLimit, zero string) string {
	for _, limit := range limitsOf(t) {
		if sameFigure(limit, figure) {
			return limit.FirstUnsafe
		}
	}
	partitionAloneBreaks := figure.Partition && !slices.Contains(t.Survived, "partition")
	if t.Unsafe || partitionAloneBreaks {
		return zero
	}

	// Tolerances omit the limit of a freeze that equals that of a pause, and a limit during a
	// partition that equals the one without.
	switch {
	case figure.Fault == "freeze":
		figure.Fault = "pause"
	case figure.Partition:
		figure.Partition = false
	default:
		return ""
	}
	return firstUnsafe(t, figure, zero)
}

// availabilityChanges compares the outages and the failover time that are decided on both sides.
func availabilityChanges(before, after *report.Availability) (all []report.FigureChange) {
	for _, kind := range report.OutageKinds() {
		outage := report.FigureChange{Figure: "outage", Kind: kind, Before: before.Outage(kind).FirstUnsafe, After: after.Outage(kind).FirstUnsafe}
		if outage.Before != "" && outage.After != "" {
			outage.Worse = parseDuration(outage.After) < parseDuration(outage.Before)
			all = append(all, outage)
		}
	}

	if before.Longest != "" && after.Longest != "" {
		all = append(all, failoverChange(before, after))
	}
	return all
}

func failoverChange(before, after *report.Availability) report.FigureChange {
	slower := parseDuration(after.Longest) > parseDuration(before.Longest)
	return report.FigureChange{Figure: "failover", Before: before.Longest, After: after.Longest, Worse: slower}
}
