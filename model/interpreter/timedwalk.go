package interpreter

import (
	"math/big"
	"slices"

	"lockcheck/model"
	"lockcheck/model/murphi"
	"lockcheck/model/murphi/syntax"
)

// TimedWalk is a walk in real time: it takes no step before its clock allows it,
// and lets no time pass beyond what is due. So [Run.CheckTimes] finds nothing
// wrong with it.
type TimedWalk struct {
	walk  *Walk
	watch *watch
	times []*big.Rat
}

// Option is a step that a timed walk could take, be it now or later.
type Option struct {
	Step     Step
	Rule     *syntax.Rule
	Args     []string // as a run prints them
	Earliest *big.Rat // since the start, not before now
	// Latest is when it must be taken, or nil. It is before now if the guard came
	// true after that: then no time may pass.
	Latest *big.Rat
}

// NewTimedWalk begins a walk in a start state. delay gives the bounds of every
// rule in nanoseconds, as [murphi.Settings.Delay] does.
func NewTimedWalk(m *syntax.Model, start Step, ranks bool, delay func(*syntax.Rule) murphi.Delay) (*TimedWalk, error) {
	walk, err := NewWalk(m, start, ranks)
	if err != nil {
		return nil, err
	}
	walk.run.Printer = NewPrinter(walk.run.Machine, nil)
	w := &watch{run: walk.run, ClockSet: NewClockSet(walk.run.Machine), delay: delay, now: new(big.Rat)}
	w.look(walk.State(), nil)
	return &TimedWalk{walk: walk, watch: w}, nil
}

// Now is the time since the start, in nanoseconds.
func (w *TimedWalk) Now() *big.Rat { return w.watch.now }

// Times says when each step was taken.
func (w *TimedWalk) Times() []*big.Rat { return slices.Clone(w.times) }

// Run tells the walk as a run.
func (w *TimedWalk) Run() *Run { return w.walk.Run() }

// State is the state now. Ordinals that were chosen between others are not
// numbered yet as the run will number them.
func (w *TimedWalk) State() model.State { return w.watch.run.Printer.State(w.walk.State()) }

// Options returns the steps whose guards hold now, in the order of their rules
// and arguments: those that can be taken now, and those for which it is too
// early. There are none after a failure.
func (w *TimedWalk) Options() []Option {
	if w.walk.Failed() != nil {
		return nil
	}
	var all []Option
	for _, t := range w.watch.moment.Tries {
		rule := w.watch.Model.Rules[t.Rule]
		delay, since := w.watch.delay(rule), w.watch.since[t.Clock]
		if t.Dropped() || since == nil && delay.Earliest.Sign() > 0 {
			continue
		}
		o := Option{Step: t.Step, Rule: rule, Earliest: w.watch.now}
		values, _ := w.watch.Resolve(rule, t.Args, w.walk.State())
		for i, q := range rule.Params {
			o.Args = append(o.Args, w.watch.run.Printer.Value(q.Type, values[i]))
		}
		if since != nil {
			if at := new(big.Rat).Add(since, delay.Earliest); at.Cmp(o.Earliest) > 0 {
				o.Earliest = at
			}
			if delay.Latest != nil {
				o.Latest = new(big.Rat).Add(since, delay.Latest)
			}
		}
		all = append(all, o)
	}
	return all
}

// Since is when the clock of a step of Options was 0, or now if it has none.
func (w *TimedWalk) Since(step Step) *big.Rat {
	for _, t := range w.watch.moment.Tries {
		if since := w.watch.since[t.Clock]; since != nil && CompareSteps(t.Step, step) == 0 {
			return since
		}
	}
	return w.watch.now
}

// After returns the state that a step would lead to, if it can be taken and does
// not fail.
func (w *TimedWalk) After(step Step) (model.State, bool) {
	for _, t := range w.watch.moment.Tries {
		if CompareSteps(t.Step, step) == 0 && t.Next != nil {
			return w.watch.run.Printer.State(t.Next), true
		}
	}
	return model.State{}, false
}

// Wait lets time pass. It is an error if something is due before.
func (w *TimedWalk) Wait(until *big.Rat) error { return w.watch.wait(until) }

// Take takes a step now. It is an error if it cannot be taken yet.
func (w *TimedWalk) Take(step Step) error {
	run := w.walk.run
	next, err := run.fire(run.Machine.Model.Rules, step, w.walk.State())
	if err != nil {
		return err
	}
	if err := w.watch.step(next); err != nil {
		return err
	}
	run.Path, w.walk.told = append(run.Path, next), nil
	w.times = append(w.times, w.watch.now)
	return nil
}

// Until is the run up to and including its step n, told again only in what it
// says of its end.
func (run *Run) Until(n int) *Run {
	if n == len(run.Path)-1 {
		return run
	}
	part := &Run{Machine: run.Machine, Path: run.Path[:n+1]}
	part.arrive()
	return part
}

// Clock is the clock of a step whose guard holds.
type Clock struct {
	Rule  *syntax.Rule
	Args  []string // as a run prints them
	Since *big.Rat // when it was 0
}

// Clocks returns, for the start state and after each step, the clocks of the
// steps of some rules whose guards hold and whose clocks run. times says when
// each step is taken.
func (run *Run) Clocks(times []*big.Rat, of func(*syntax.Rule) bool) [][]Clock {
	t := NewClockSet(run.Machine)
	since := map[int]*big.Rat{}
	var all [][]Clock
	for i, f := range run.Path {
		now, restarted := new(big.Rat), []int(nil)
		if i > 0 {
			now, restarted = times[i-1], t.Restarts(f.Rule, f.Values, f.Before)
		}
		running, enabled := t.clocksOf(f.After, of)
		next := map[int]*big.Rat{}
		for n := range running {
			next[n] = now
			if from, ran := since[n]; ran && !slices.Contains(restarted, n) {
				next[n] = from
			}
		}
		since = next
		var clocks []Clock
		for _, e := range enabled {
			if c := t.Number(e.Rule, e.Values); since[c] != nil {
				clocks = append(clocks, Clock{e.Rule, run.values(e), since[c]})
			}
		}
		all = append(all, clocks)
	}
	return all
}

// values prints the values of an instance.
func (run *Run) values(f Fired) (all []string) {
	for _, a := range run.Printer.args(f) {
		all = append(all, a.Value)
	}
	return all
}

// clocksOf returns which clocks of some rules run in a state, and which of their
// instances are enabled. It is what moment does, for these rules alone.
func (t *ClockSet) clocksOf(state []Cell, of func(*syntax.Rule) bool) (running map[int]bool, enabled []Fired) {
	running = map[int]bool{}
	for _, rule := range t.Model.Rules {
		if rule.Off || !of(rule) {
			continue
		}
		condition := while(rule)
		for _, args := range t.Instances(rule, state) {
			values, _ := t.Resolve(rule, args, state)
			n := t.Number(rule, values)
			if condition != nil {
				if holds, _ := t.holds(condition, rule, values, state); holds {
					running[n] = true
				}
			}
			look := t.Look(state)
			if !t.Enabled(rule, values, look) {
				continue
			}
			if _, early := t.Fire(rule, values, look); early != nil && early.Failure == nil {
				continue // an assume drops it
			}
			enabled = append(enabled, Fired{Step: Step{rule.Index, args}, Rule: rule, Values: values})
			if condition == nil {
				running[n] = true
			}
		}
	}
	return running, enabled
}
