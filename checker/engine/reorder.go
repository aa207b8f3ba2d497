package engine

import (
	"slices"

	"lockcheck/checker"
	"lockcheck/checker/bfs/property"
	"lockcheck/checker/counterexample"
	"lockcheck/model"
	"lockcheck/model/interpreter"
	"lockcheck/model/interpreter/retell"
	"lockcheck/model/murphi"
	"lockcheck/model/murphi/syntax"
)

// reorder puts the instances and times of t in their natural order, if that was
// requested. The caller still has to replay them. A trace that is no
// counterexample stays as it is, so that reordering cannot hide a bug in the search.
func (s *traceBuilder) reorder(row int, t *checker.Trace, delay func(*syntax.Rule) murphi.Delay) {
	if !s.opt.NaturalOrder || s.opt.Tree == nil || row == s.table.SpecRow {
		return
	}
	run, err := rerun(t, interpreter.Rerun, s.opt.Tree, s.opt.Ranks)
	if err != nil {
		return
	}
	violates := func(run *interpreter.Run) bool {
		_, ok := s.why(row, run)
		return ok
	}
	if s.table.Rows[row].Kind == property.Liveness {
		violates = nil // only the search knows for certain which states are stuck
	} else if !violates(run) {
		return
	}
	if steps, times, ok := retell.Reorder(run, violates, delay); ok && (delay == nil || run.CheckTimes(delay, t.Times) == nil) {
		t.Times = times
		for i, step := range steps {
			t.Instances[i] = model.Instance(step)
		}
	}
}

// nthTrace returns a counterexample after the first. The natural one has moved to
// the front, so the search's best takes its place and each is still listed once.
func (s *traceBuilder) nthTrace(natural *checker.Trace, best, nth *counterexample.Path) *checker.Trace {
	t := s.traceOf(nth)
	reordered := s.opt.NaturalOrder && s.opt.Tree != nil
	if reordered && t.StartInstance == natural.StartInstance && slices.Equal(s.pattern(t), s.pattern(natural)) {
		return s.traceOf(best)
	}
	return t
}

// pattern encodes the steps of a trace up to a renaming of interchangeable values.
func (s *traceBuilder) pattern(t *checker.Trace) (code []int64) {
	seen := map[*syntax.Type][]int64{}
	add := func(r *syntax.Rule, args []int64) {
		code = append(code, int64(r.Index))
		for i, v := range args {
			if typ := r.Params[i].Type; typ.Kind == syntax.Scalarset && !typ.Asymmetric {
				seen[typ] = append(seen[typ], v)
				v = int64(slices.Index(seen[typ], v))
			}
			code = append(code, v)
		}
	}
	if start, err := interpreter.StartStep(s.opt.Tree, int(t.StartInstance), s.opt.Ranks); err == nil {
		add(s.opt.Tree.Starts[start.Rule], start.Args)
	}
	for _, inst := range t.Instances {
		add(s.opt.Tree.Rules[inst.Rule], inst.Args)
	}
	return code
}
