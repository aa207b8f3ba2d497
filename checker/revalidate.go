package checker

import (
	"errors"
	"fmt"

	"lockcheck/checker/internal/search/stamps"
	"lockcheck/model/murphi"
	"lockcheck/model/murphi/syntax"
)

// Again makes the trace of a row anew, as the interpreter tells it: of t only
// the numbers count, which are the start state, the instances and the times.
// An error says that they are no run that breaks the row, so that t is of
// another model or is damaged.
func (j *Judge) Again(row int, t *Trace, delay func(*murphi.Rule) murphi.Delay) (*Trace, error) {
	run, err := t.Replay(j.opt.Tree, j.opt.Ranks)
	if err != nil {
		return nil, err
	}
	if t.Times != nil {
		if err := run.CheckTimes(delay, t.Times); err != nil {
			return nil, err
		}
	}
	made := &Trace{StartInstance: t.StartInstance, Instances: t.Instances, Times: t.Times}
	made.fill(run)
	if !j.explain(row, run, made) {
		return nil, fmt.Errorf("the trace does not violate %s", j.table.Rows[row].Name)
	}
	return made, nil
}

// Again makes the traces of a result anew (see [Judge.Again]). An error says that
// it is no result of the judge's system.
func (r *Result) Again(j *Judge, delay func(*murphi.Rule) murphi.Delay) error {
	for i := range r.Properties {
		p := &r.Properties[i]
		row := j.Row(p.Name)
		switch {
		case row < 0 || j.table.Rows[row].Kind != p.Kind:
			return fmt.Errorf("there is no property %q of kind %q", p.Name, p.Kind)
		case (p.Decision == Violated) != (p.Trace != nil):
			return fmt.Errorf("%s is %s, and there is no trace that shows it", p.Name, p.Decision)
		case p.Trace == nil:
			continue
		case len(p.Trace.Instances) != p.Depth:
			return errors.New("the length of a trace does not match the result")
		}
		var err error
		if p.Trace, err = j.Again(row, p.Trace, delay); err != nil {
			return err
		}
	}
	return nil
}

// Confirm replays the rule instances of a trace and describes them. It
// fails unless they form a weakly fair loop that violates c.
func (c LeadsTo) Confirm(of Trace, m *syntax.Model, ranks bool) (*Trace, error) {
	if of.Loop == nil || *of.Loop < 0 || *of.Loop > len(of.Instances) {
		return nil, errors.New("the trace has no loop")
	}
	t := &Trace{StartInstance: of.StartInstance, Instances: of.Instances, Loop: of.Loop}
	run, err := t.Replay(m, ranks)
	if err != nil {
		return nil, err
	}

	// The loop may return to its first state only once stale reads have one number.
	searched := run
	if tidied := stamps.Tidy(m); tidied != m {
		searched, err = t.Replay(tidied, ranks)
		if err != nil {
			return nil, err
		}
	}
	why, err := searched.CheckLasso(*t.Loop, c.Trigger, c.Goal)
	t.fill(run)
	t.narrate(m, run, namesTokens(c.Name, ""))
	t.Why = newWhy(why)
	return t, err
}
