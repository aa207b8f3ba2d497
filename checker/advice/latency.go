package advice

import (
	"context"
	"fmt"
	"math/big"
	"time"

	"lockcheck/checker/plan"
	"lockcheck/checker/plan/budget"
	"lockcheck/checker/report"
	"lockcheck/checker/verdict/probe"
)

// A fault of any length can be safe merely because a write takes no time. The catalogue's defaults are
// tested against that, but a user can give less latency than any network has.

// usualLatency is the latency with which a fault must be safe before a result says that it has no limit.
const usualLatency = 10 * time.Millisecond

// needsNoLatency reports whether the user gave less than [usualLatency], and with that latency the check
// is unsafe if the duration of a flag has the given length.
func needsNoLatency(ctx context.Context, p *plan.Plan, flag, length string) bool {
	usual := big.NewRat(int64(usualLatency), 1)
	travel, hasTravel := p.Duration("travel")
	if !hasTravel || !p.Given(travel.Flag) || travel.Value.Cmp(usual) >= 0 {
		return false
	}
	longest, err := time.ParseDuration(length)
	if err != nil {
		return false
	}

	slower, err := p.WithDurations(map[string]*big.Rat{travel.Flag: usual, flag: big.NewRat(int64(longest), 1)})
	if err != nil {
		return false
	}
	return probe.Decide(ctx, slower, plan.Effort{Budget: budget.Durations, First: true}).Outcome() == plan.Found
}

// latencyNote says that a kind of fault [needsNoLatency].
func latencyNote(p *plan.Plan, fault string) string {
	travel, _ := p.Duration("travel")
	return fmt.Sprintf("a long %s is safe only because --%s is %s; with %v of latency, it is not", fault, travel.Flag, travel.Text, usualLatency)
}

// noteLatency adds a [latencyNote] for the pause or delay of some tolerances.
func noteLatency(ctx context.Context, p *plan.Plan, t *report.Tolerances) {
	if travel, hasTravel := p.Duration("travel"); !hasTravel || !p.Given(travel.Flag) {
		return
	}
	for i, limit := range t.Limits {
		isStall := limit.Fault == "pause" || limit.Fault == "delay"
		if !isStall || limit.Partition || limit.FirstUnsafe != "" {
			continue
		}
		faulty, err := p.With(plan.Change{Faults: limit.Fault + "=1", Advisory: true})
		if err == nil && needsNoLatency(ctx, faulty, limit.Flag, limit.LastSafe) {
			t.Limits[i].NeedsNoLatency = true
			note := latencyNote(p, limit.Fault)
			t.Notes = append(t.Notes, note)
			t.Request.Notes = append(t.Request.Notes, note)
		}
	}
}
