package verify

import (
	"context"
	"math/big"

	"lockcheck/checker"
	"lockcheck/checker/verify/internal/advice/limits"
	"lockcheck/checker/verify/internal/subject"
	"lockcheck/checker/verify/internal/subject/probe"
	"lockcheck/model/murphi"
)

// jumpIsHarmless reports whether a SAFE has no clock jump only because that is too small. A model takes
// the step only once the jump would end a lease, so such a check has tested it. A larger jump tells
// that from a rule that can never fire.
func (b reportBuilder) jumpIsHarmless(ctx context.Context) bool {
	res := b.report.Result
	if res.Verdict != checker.Safe || !b.Asked.Timed {
		return false
	}
	if !b.Enables(subject.ClockJump) || probe.Of(b.Model, res).Fired(subject.ClockJump) {
		return false
	}
	flag := limits.SizeOf(b.Check, subject.ClockJump)
	if flag == "" {
		return false
	}

	beyondAnyLease := new(big.Rat)
	for _, d := range b.Settings.Durations {
		if d.Dimension == murphi.TimeSpan && d.Value != nil {
			beyondAnyLease.Add(beyondAnyLease, d.Value)
		}
	}
	larger, err := b.WithDurations(map[string]*big.Rat{flag: beyondAnyLease})
	if err != nil {
		return false
	}
	const zones = 1_000 // a jump can follow the first grant
	found, err := larger.Search(ctx, subject.Effort{States: zones, NoTraces: true})
	return err == nil && probe.Of(b.Model, found).Fired(subject.ClockJump)
}
