package retell

import (
	"fmt"
	"math/big"
	"slices"

	"lockcheck/model/interpreter"
	"lockcheck/model/murphi"
	"lockcheck/model/murphi/syntax"
)

// timetable assigns early times to a sequence of steps. Event 0 is the start, and
// event i is step i. It may miss a possible timing; see [timetable.solve].
type timetable struct {
	timer   *interpreter.ClockSet
	delays  []murphi.Delay                 // by rule
	moments map[string]*interpreter.Moment // by state; shared
	work    *int                           // how many bounds [timetable.solve] has tested; shared

	moment  *interpreter.Moment
	since   map[int]int // by running clock: the event that reset it
	enabled map[int]int // by clock: the event since which its step has been enabled
	bounds  []timeBound
	times   []*big.Rat // by event
}

// timeBound limits the time from one event to a later one.
type timeBound struct {
	from, to int
	limit    *big.Rat
	// An upper bound is also met if no time has passed since the event enabled: a
	// step that is overdue when it becomes enabled is taken at once.
	upper   bool
	enabled int
}

func newTimetable(m *interpreter.Machine, start []interpreter.Cell, delay func(*syntax.Rule) murphi.Delay) *timetable {
	s := &timetable{timer: interpreter.NewClockSet(m), moments: map[string]*interpreter.Moment{}, work: new(int), times: []*big.Rat{new(big.Rat)}}
	for _, r := range m.Model.Rules {
		s.delays = append(s.delays, delay(r))
	}
	s.enter(start, nil)
	return s
}

// after returns s extended by steps, or nil if it finds no times for them.
func (s timetable) after(steps ...interpreter.Fired) *timetable {
	s.bounds, s.times = slices.Clip(s.bounds), slices.Clip(s.times)
	for _, f := range steps {
		event := len(s.times)
		s.times = append(s.times, s.times[event-1])
		s.bounds = append(s.bounds, timeBound{from: event - 1, to: event, limit: new(big.Rat)})
		for _, t := range s.moment.Tries {
			if from, runs := s.since[t.Clock]; runs && s.delays[t.Rule].Latest != nil && !t.Dropped() {
				s.bounds = append(s.bounds, timeBound{from, event, s.delays[t.Rule].Latest, true, s.enabled[t.Clock]})
			}
		}
		if earliest := s.delays[f.Step.Rule].Earliest; earliest.Sign() > 0 {
			from, runs := s.since[s.timer.Number(f.Rule, f.Values)]
			if !runs {
				return nil
			}
			s.bounds = append(s.bounds, timeBound{from: from, to: event, limit: earliest})
		}
		if !s.solve(true) && !s.solve(false) {
			return nil
		}
		s.enter(f.After, s.timer.Restarts(f.Rule, f.Values, f.Before))
	}
	return &s
}

// enter updates the clocks for the state after the last event.
func (s *timetable) enter(state []interpreter.Cell, restarted []int) {
	k := interpreter.Key(state)
	if s.moments[k] == nil {
		s.moments[k] = s.timer.Moment(state)
	}
	s.moment = s.moments[k]
	began := func(before map[int]int, clock int) int {
		if event, ok := before[clock]; ok && !slices.Contains(restarted, clock) {
			return event
		}
		return len(s.times) - 1
	}
	since, enabled := map[int]int{}, map[int]int{}
	for _, clock := range s.moment.Running {
		since[clock] = began(s.since, clock)
	}
	for _, t := range s.moment.Tries {
		if !t.Dropped() {
			enabled[t.Clock] = began(s.enabled, t.Clock)
		}
	}
	s.since, s.enabled = since, enabled
}

// solve postpones events until all bounds hold, as in Bellman-Ford. There are two
// ways to meet an upper bound: enable the step later, or reset its clock later.
// enableLater chooses one for all bounds; mixtures are not tried.
func (s *timetable) solve(enableLater bool) bool {
	times, due := slices.Clone(s.times), new(big.Rat)
	for round := 0; round <= len(times) && times[0].Sign() == 0; round++ {
		settled := true
		*s.work += len(s.bounds)
		for _, b := range s.bounds {
			switch order := times[b.to].Cmp(due.Add(times[b.from], b.limit)); {
			case !b.upper && order < 0:
				times[b.to] = new(big.Rat).Set(due)
			case !b.upper || order <= 0 || times[b.to].Cmp(times[b.enabled]) <= 0:
				continue
			case enableLater && b.enabled > b.from:
				times[b.enabled] = times[b.to]
			default:
				times[b.from] = new(big.Rat).Sub(times[b.to], b.limit)
			}
			settled = false
		}
		if settled {
			s.times = times
			return true
		}
	}
	return false
}

// key identifies the values of the clocks that have a bound, and the order in which
// they were reset.
func (s *timetable) key() string {
	clocks := slices.DeleteFunc(slices.Clone(s.moment.Running), func(clock int) bool {
		d := s.delays[s.timer.Clocks[clock].Rule.Index]
		return d.Latest == nil && d.Earliest.Sign() <= 0
	})
	slices.SortStableFunc(clocks, func(a, b int) int { return s.since[a] - s.since[b] })
	var b []byte
	for _, clock := range clocks {
		b = fmt.Appendln(b, clock, new(big.Rat).Sub(s.times[len(s.times)-1], s.times[s.since[clock]]))
	}
	return string(b)
}
