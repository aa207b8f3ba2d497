package retell

import (
	"cmp"
	"math/big"
	"slices"

	"lockcheck/model/interpreter"
	"lockcheck/model/murphi"
	"lockcheck/model/murphi/syntax"
)

// SpreadTimes returns valid times at which, as far as the bounds allow, leases expire on time
// and faults last as long as they may. It returns nil if it finds none.
func SpreadTimes(run *interpreter.Run, delay func(*syntax.Rule) murphi.Delay) []*big.Rat {
	return spread(run, delay, false)
}

// SlowTimes is [SpreadTimes], but the other steps, such as the work, also take as long as they may.
func SlowTimes(run *interpreter.Run, delay func(*syntax.Rule) murphi.Delay) []*big.Rat {
	return spread(run, delay, true)
}

func spread(run *interpreter.Run, delay func(*syntax.Rule) murphi.Delay, slowSteps bool) []*big.Rat {
	s := newTimetable(run.Machine, run.Path[0].After, delay).after(run.Path[1:]...)
	if s == nil {
		return nil
	}
	timers := Timers(run)
	for _, t := range timers {
		if earliest := delay(t.Rule).Earliest; earliest.Sign() > 0 && !t.EndsFault {
			s.prefer(timeBound{t.From, cmp.Or(t.To, len(run.Steps)), earliest, true, t.From})
		}
	}
	for _, t := range timers {
		if latest := delay(t.Rule).Latest; (t.EndsFault || slowSteps) && t.Fired && latest != nil {
			s.prefer(timeBound{from: t.From, to: t.To, limit: latest})
		}
	}
	if run.CheckTimes(delay, s.times[1:]) != nil {
		return nil
	}
	return s.times[1:]
}

// prefer adds a bound, unless no times meet it.
func (s *timetable) prefer(b timeBound) {
	s.bounds = append(s.bounds, b)
	if !s.solve(false) && !s.solve(true) {
		s.bounds = s.bounds[:len(s.bounds)-1]
	}
}

// WithDueSteps returns the run with the steps inserted that must happen before time can pass
// at the end of its last fault, such as the other client's release. A shortest run omits
// them. It returns nil if there are none, or the rest of the run cannot follow them.
func WithDueSteps(run *interpreter.Run, delay func(*syntax.Rule) murphi.Delay) *interpreter.Run {
	const maxInserted = 8
	end := 0
	for _, t := range Timers(run) {
		if t.EndsFault && t.Fired {
			end = max(end, t.To)
		}
	}
	if end == 0 {
		return nil
	}
	w := run.WalkFrom(end - 1)
	clocks := interpreter.NewClockSet(run.Machine)
	for {
		now := clocks.Moment(w.State())
		due := slices.IndexFunc(now.Tries, func(t interpreter.TimedTry) bool {
			latest := delay(run.Machine.Model.Rules[t.Rule]).Latest
			return latest != nil && latest.Sign() == 0 && !t.Dropped() && slices.Contains(now.Running, t.Clock)
		})
		if due < 0 {
			break
		}
		if w.Len() >= end+maxInserted || w.Take(now.Tries[due].Step) != nil {
			return nil
		}
	}
	if w.Len() < end || slices.ContainsFunc(run.Path[end:], func(f interpreter.Fired) bool { return w.Take(f.Step) != nil }) {
		return nil
	}
	return w.Run()
}
