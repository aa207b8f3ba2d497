package exposure

import (
	"context"

	"lockcheck/checker/plan"
	"lockcheck/checker/plan/budget"
	"lockcheck/checker/report"
)

// Each of these is one part of [OfSafe] or [OfUnsafe], and spares a test the searches of the others.

var (
	LongerLease    = longerLease
	AddLongerLease = addLongerLease
	Facts          = newExposure
)

func tableOf(p *plan.Plan) *table { return newTable(p, budget.Effects) }

func BothAct(ctx context.Context, p *plan.Plan) *report.FaultEffect { return tableOf(p).bothAct(ctx) }

func CrossResource(ctx context.Context, p *plan.Plan) *report.FaultEffect {
	return tableOf(p).crossResource(ctx)
}

func FurtherPause(ctx context.Context, p *plan.Plan) *report.FaultEffect {
	return tableOf(p).furtherPause(ctx)
}

func Reading(ctx context.Context, p *plan.Plan, extraFaults ...string) *report.ReadingJob {
	return tableOf(p).reading(ctx, nil, extraFaults)
}

func DefersDurations(p *plan.Plan, covered bool) bool { return tableOf(p).defersDurations(covered) }

func ConfirmAlone(ctx context.Context, p *plan.Plan, effect report.FaultEffect) report.FaultEffect {
	return tableOf(p).confirmAlone(ctx, effect)
}

func OtherFaults(ctx context.Context, p *plan.Plan, kinds ...string) []report.FaultEffect {
	t := tableOf(p)
	t.kinds = kinds
	return t.otherFaults(ctx)
}

func Combine(ctx context.Context, p *plan.Plan, alone, together report.FaultEffect) report.FaultEffect {
	return tableOf(p).combine(ctx, cell{FaultEffect: alone}, cell{FaultEffect: together}).FaultEffect
}

func TryFix(ctx context.Context, p *plan.Plan, b budget.ByScenario, fix *report.Fix) {
	newTable(p, b).tryFix(ctx, &report.Exposure{Fix: fix})
}

func BreaksAsWithFewNodes(ctx context.Context, p *plan.Plan, kind, sizeFlag string) report.FaultEffect {
	return tableOf(p).breaksAsWithFewNodes(ctx, p, kind, sizeFlag, budget.Effects.Alone).FaultEffect
}
