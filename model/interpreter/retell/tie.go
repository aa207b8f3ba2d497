package retell

import (
	"math/big"
	"slices"
	"time"

	"lockcheck/model/interpreter"
	"lockcheck/model/murphi"
	"lockcheck/model/murphi/syntax"
)

// A Tie is two timers that are due at once, in a run whose violation depends on their order.
// A timer is a rule that has a minimum delay.
type Tie struct {
	Winner interpreter.RunStep // fires first
	Loser  interpreter.RunStep // as it would have fired instead

	deadline timeBound // the loser's, up to the last step that overtakes it
}

// TieFinder looks for ties in a counterexample, and for times that avoid them.
type TieFinder struct {
	Run      *interpreter.Run
	Delay    func(*syntax.Rule) murphi.Delay
	Violates func(*interpreter.Run) bool // whether another run ends in the same violation
}

// First returns the first tie if the steps are taken at the given times, or nil.
func (f TieFinder) First(times []*big.Rat) *Tie {
	return f.find(times, func(timeBound) bool { return true })
}

// Essential returns the first tie that no later times avoid, or else the first tie, or nil.
// A small margin ends such a tie, whereas it would only move another.
func (f TieFinder) Essential(times []*big.Rat) *Tie {
	isUnavoidable := func(deadline timeBound) bool {
		table := f.timetableAt(times)
		return table == nil || !table.keepGap(deadline, f.gaps()[0])
	}
	if tie := f.find(times, isUnavoidable); tie != nil {
		return tie
	}
	return f.First(times)
}

// find returns the first tie whose loser has a wanted deadline, or nil.
func (f TieFinder) find(times []*big.Rat, wanted func(timeBound) bool) *Tie {
	at := append([]*big.Rat{new(big.Rat)}, times...) // by step, from the start state
	clocks := interpreter.NewClockSet(f.Run.Machine)
	timers := Timers(f.Run)
	for step := 1; step < len(at); step++ {
		if !f.isTimer(f.Run.Path[step].Rule) {
			continue
		}
		for _, loser := range timers {
			deadline := timeBound{from: loser.From, to: f.lastStepBefore(loser), limit: f.Delay(loser.Rule).Latest, upper: true, enabled: loser.From}
			isPending := f.isTimer(loser.Rule) && deadline.limit != nil && deadline.from < step && step <= deadline.to
			if !isPending || new(big.Rat).Add(at[loser.From], deadline.limit).Cmp(at[step]) != 0 {
				continue
			}

			instance, enabled := f.instanceOf(clocks, loser, step)
			if !enabled || f.survivesSwap(times, step, loser, instance) || !wanted(deadline) {
				continue
			}
			if told, err := f.walkBefore(step).Outlook(instance); err == nil {
				return &Tie{Winner: f.Run.Steps[step-1], Loser: told, deadline: deadline}
			}
		}
	}
	return nil
}

func (f TieFinder) isTimer(rule *syntax.Rule) bool { return f.Delay(rule).Earliest.Sign() > 0 }

// lastStepBefore returns the last step that is taken while a timer waits.
func (f TieFinder) lastStepBefore(t Timer) int {
	switch {
	case t.To == 0:
		return len(f.Run.Steps)
	case t.Fired:
		return t.To - 1
	}
	return t.To
}

// instanceOf returns the rule instance of a timer, if that is enabled before a step.
func (f TieFinder) instanceOf(clocks *interpreter.ClockSet, t Timer, step int) (instance interpreter.Step, enabled bool) {
	for _, try := range clocks.Moment(f.Run.Path[step].Before).Tries {
		c := clocks.Clocks[try.Clock]
		if c.Rule == t.Rule && slices.Equal(f.Run.ClockArgs(c), t.Args) && !try.Dropped() {
			return try.Step, true
		}
	}
	return interpreter.Step{}, false
}

func (f TieFinder) walkBefore(step int) *interpreter.Walk {
	return f.Run.WalkFrom(step - 1)
}

// survivesSwap reports whether the violation remains if a timer fires just before a step.
// The order in which three keys expire, for example, does not matter.
func (f TieFinder) survivesSwap(times []*big.Rat, step int, t Timer, instance interpreter.Step) bool {
	steps := f.Run.Taken()
	times = slices.Clone(times)
	if t.Fired {
		steps = slices.Delete(steps, t.To-1, t.To)
		times = slices.Delete(times, t.To-1, t.To)
	}
	steps = slices.Insert(steps, step-1, instance)
	times = slices.Insert(times, step-1, times[step-1])

	w := f.walkBefore(step)
	for _, next := range steps[step-1:] {
		if w.Take(next) != nil {
			return false
		}
	}
	swapped := w.Run()
	return swapped.CheckTimes(f.Delay, times) == nil && f.Violates(swapped)
}

// Avoid returns valid times without a tie, or nil if it finds none. It postpones some of the given
// times, so that each timer which lost a tie is due well after the steps that overtake it.
func (f TieFinder) Avoid(times []*big.Rat) []*big.Rat {
	if f.First(times) == nil {
		return times
	}
	table := f.timetableAt(times)
	if table == nil {
		return nil
	}

	var widest []*big.Rat
	for _, gap := range f.gaps() {
		separated := f.separate(*table, gap)
		if separated == nil {
			break
		}
		widest = separated
	}
	return widest
}

// timetableAt returns the run's timetable with the given times, or nil if it has none.
func (f TieFinder) timetableAt(times []*big.Rat) *timetable {
	table := newTimetable(f.Run.Machine, f.Run.Path[0].After, f.Delay).after(f.Run.Path[1:]...)
	if table != nil {
		table.times = append([]*big.Rat{new(big.Rat)}, times...)
	}
	return table
}

// keepGap tightens a deadline by a gap, and reports whether it has found times that meet it.
func (t *timetable) keepGap(deadline timeBound, gap *big.Rat) bool {
	deadline.limit = new(big.Rat).Sub(deadline.limit, gap)
	t.bounds = append(t.bounds, deadline)
	return deadline.limit.Sign() >= 0 && (t.solve(false) || t.solve(true))
}

// separate returns times at which each tie has become a gap, or nil.
func (f TieFinder) separate(table timetable, gap *big.Rat) []*big.Rat {
	const maxTies = 8
	table.bounds = slices.Clip(table.bounds)
	for range maxTies {
		times := table.times[1:]
		if f.Run.CheckTimes(f.Delay, times) != nil {
			return nil
		}
		tie := f.First(times)
		if tie == nil {
			return times
		}
		if !table.keepGap(tie.deadline, gap) {
			return nil
		}
	}
	return nil
}

// gaps returns, in rising order, the gaps that a reader can follow: round ones, and the time by
// which one of the run's steps may be late.
func (f TieFinder) gaps() (gaps []*big.Rat) {
	for _, round := range []time.Duration{time.Microsecond, time.Millisecond, time.Second} {
		gaps = append(gaps, big.NewRat(int64(round), 1))
	}
	for _, step := range f.Run.Path[1:] {
		if d := f.Delay(step.Rule); d.Latest != nil && d.Latest.Cmp(d.Earliest) > 0 {
			gaps = append(gaps, new(big.Rat).Sub(d.Latest, d.Earliest))
		}
	}
	slices.SortFunc(gaps, (*big.Rat).Cmp)
	return slices.CompactFunc(gaps, func(a, b *big.Rat) bool { return a.Cmp(b) == 0 })
}
