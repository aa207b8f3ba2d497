package gosystem

import (
	"cmp"
	"crypto/sha256"
	"errors"
	"fmt"
	"slices"
	"strconv"

	"lockcheck/checker"
	"lockcheck/checker/report"
	"lockcheck/checker/report/phrase"
	"lockcheck/checker/trace"
	"lockcheck/model"
	"lockcheck/model/gomodel"
)

// Check calls search, which must run the engine on s, and reports its result. It
// returns an error instead if one of the user's functions panics or is not deterministic.
func (s *System[S]) Check(opt checker.Options, search func(checker.Options) (*checker.Result, error)) (*report.Report, error) {
	def, sample := s.model.Definition(), s.sample()
	if err := s.revisit(sample); err != nil {
		return nil, err
	}
	opt.Strict, opt.Decisive = true, report.RunTimeError
	res, err := search(opt)
	if _, inconsistent := errors.AsType[*checker.InternalError](err); inconsistent {
		err = label(def.Label).errorf("a function of the model may not be deterministic: %w", err)
	}
	// A step beyond the sample may have changed a variable outside the state.
	if err := cmp.Or(s.revisit(sample), err); err != nil {
		return nil, err
	}
	res.Properties = slices.DeleteFunc(res.Properties, func(p checker.PropertyResult) bool { return p.Name == report.RunTimeError })
	for _, p := range res.Properties {
		if p.Trace != nil {
			if err := s.replay(p.Name, p.Trace); err != nil {
				return nil, err
			}
		}
	}
	outline := sha256.Sum256(fmt.Appendf(nil, "%+v %s", def.Starts, s.sentences(func(int) bool { return true })))
	r := &report.Report{
		Model:  report.Model{Name: def.Name, File: def.File, SHA256: fmt.Sprintf("%x", outline)},
		Config: s.config, Assumptions: slices.Clone(def.Assumptions), Skipped: s.skipped, Result: res, GoModel: true,
	}
	if res.Verdict == checker.Safe {
		taken := func(step int) bool { return res.Rules[step].Taken > 0 }
		qualify(r, "never fired", s.sentences(func(i int) bool { return !s.steps[i].off && !taken(i) }))
		qualify(r, "never changed the state", s.sentences(func(i int) bool { return taken(i) && !s.steps[i].moved.Load() }))
	}
	return r, nil
}

// sentences quotes the selected steps.
func (s *System[S]) sentences(selected func(step int) bool) (quoted []string) {
	for i, st := range s.steps {
		if selected(i) {
			quoted = append(quoted, strconv.Quote(st.Name))
		}
	}
	return quoted
}

// qualify adds to a SAFE that some steps played no part in it.
func qualify(r *report.Report, problem string, steps []string) {
	if len(steps) == 0 {
		return
	}
	count := "1 step "
	if len(steps) > 1 {
		count = fmt.Sprint(len(steps), " steps ")
	}
	r.Qualifier = r.Qualifier.And(report.Qualifier{Mark: report.Partial, Why: count + problem})
	r.CaveatList = append(r.CaveatList, report.Labelled(report.CaveatUntested, phrase.And(steps)+" "+problem+"."))
	r.Caveats = r.CaveatList.Texts()
}

// replay adds sentences and values to a counterexample, and confirms that it violates the property.
func (s *System[S]) replay(property string, t *checker.Trace) error {
	var starts model.Successors
	s.Starts(&starts)
	v := s.visit(s.successor(&starts, int(t.StartInstance)))
	t.Start, t.Steps = s.describe(v.state), nil
	for _, instance := range t.Instances {
		st, next := s.steps[instance.Rule], s.after(&v.out, instance.Rule)
		if next == nil {
			return s.impure(st.label, v.state)
		}
		step := st.describe(instance.Rule + 1)
		step.State = s.describe(next)
		for _, f := range s.fields {
			if from, to := f.text(v.state), f.text(next); from != to {
				step.Changes = append(step.Changes, trace.Change{Path: f.path, From: &from, To: &to})
			}
		}
		t.Steps, v = append(t.Steps, step), s.visit(next)
	}
	for i, c := range s.conditions {
		if c.Name == property && v.ev.Values[i] {
			return s.impure(c.label, v.state)
		}
	}
	return s.panicked
}

// describe labels a step as the library does: C, S or D for its party, and a number.
func (st *step[S]) describe(number int) checker.Step {
	d := checker.Step{Rule: st.Name, Say: st.Name, Party: st.party, Actor: st.party, Fault: st.fault}
	letter := "C"
	switch st.party {
	case gomodel.Service:
		d.Actor, letter = "env", "S"
	case gomodel.Storage:
		d.Actor, letter = "env", "D"
	}
	if st.fault == "" {
		d.Line = letter + strconv.Itoa(number)
	}
	return d
}

func (s *System[S]) describe(state []uint64) (d trace.State) {
	for _, f := range s.fields {
		d.Vars = append(d.Vars, trace.Var{Path: f.path, Value: f.text(state), Defined: true})
	}
	observe := func(client label, name string, f func(S) bool) {
		defer func() {
			if v := recover(); v != nil {
				s.recordPanic(client, state, v)
			}
		}()
		d.Observed = append(d.Observed, trace.Observation{Func: name, Arg: client.Name, Value: strconv.FormatBool(f(*view[S](state)))})
	}
	for _, c := range s.model.Definition().Clients {
		observe(label(c.Label), "believes", c.Believes)
		observe(label(c.Label), "holds", c.Holds)
	}
	return d
}
