package engine

import (
	"errors"
	"fmt"

	"lockcheck/checker"
	"lockcheck/checker/engine/stamps"
	"lockcheck/model/murphi"
	"lockcheck/model/murphi/syntax"
)

// Again makes the trace of a row anew, as the interpreter tells it: of t only
// the numbers count, which are the start state, the instances and the times.
// An error says that they are no run that breaks the row, so that t is of
// another model or is damaged.
func (j *Judge) Again(row int, t *checker.Trace, delay func(*syntax.Rule) murphi.Delay) (*checker.Trace, error) {
	run, err := Replay(t, j.opt.Tree, j.opt.Ranks)
	if err != nil {
		return nil, err
	}
	if t.Times != nil {
		if err := run.CheckTimes(delay, t.Times); err != nil {
			return nil, err
		}
	}
	made := &checker.Trace{StartInstance: t.StartInstance, Instances: t.Instances, Times: t.Times}
	fillTrace(made, run)
	if !j.explain(row, run, made) {
		return nil, fmt.Errorf("the trace does not violate %s", j.table.Rows[row].Name)
	}
	return made, nil
}

// AgainAll makes the traces of a result anew (see [Judge.Again]). An error says that
// it is no result of the judge's system.
func (j *Judge) AgainAll(r *checker.Result, delay func(*syntax.Rule) murphi.Delay) error {
	for i := range r.Properties {
		p := &r.Properties[i]
		row := j.Row(p.Name)
		switch {
		case row < 0 || j.table.Rows[row].Kind != p.Kind:
			return fmt.Errorf("there is no property %q of kind %q", p.Name, p.Kind)
		case (p.Decision == checker.Violated) != (p.Trace != nil):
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
func (c LeadsTo) Confirm(of checker.Trace, m *syntax.Model, ranks bool) (*checker.Trace, error) {
	if of.Loop == nil || *of.Loop < 0 || *of.Loop > len(of.Instances) {
		return nil, errors.New("the trace has no loop")
	}
	t := &checker.Trace{StartInstance: of.StartInstance, Instances: of.Instances, Loop: of.Loop}
	run, err := Replay(t, m, ranks)
	if err != nil {
		return nil, err
	}

	// The loop may return to its first state only once stale reads have one number.
	searched := run
	if tidied := stamps.Tidy(m); tidied != m {
		searched, err = Replay(t, tidied, ranks)
		if err != nil {
			return nil, err
		}
	}
	why, err := searched.CheckLasso(*t.Loop, c.Trigger, c.Goal)
	fillTrace(t, run)
	narrate(t, m, run, namesTokens(c.Name, ""))
	t.Why = newWhy(why)
	return t, err
}
