package crosscheck

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"sort"

	"lockcheck/model"
	"lockcheck/model/interpreter"
	"lockcheck/model/murphi"
	"lockcheck/model/murphi/syntax"
	"lockcheck/model/vm"
)

// comparison runs a program and the interpreter side by side.
type comparison struct {
	program *vm.Program
	machine model.Machine
	probe   *interpreter.Probe
	leaves  int
	budget  int
	random  *rand.Rand
	out     model.Successors
	ev      model.Evaluation

	witnesses [][]uint64 // by rule: a state in which it is enabled, or nil
}

// all compares batches, the start states, each rule in its witness, and then as many whole
// states as the budget allows.
func (c *comparison) all(states [][]uint64) (compared int, err error) {
	if err := c.batches(states); err != nil {
		return 0, err
	}
	c.out.Reset()
	c.machine.Starts(&c.out)
	if _, err := c.steps(c.program.Tree.Starts, c.program.StartInstance, c.budget/4); err != nil && !errors.Is(err, errBudget) {
		return 0, err
	}
	if err := c.eachRule(); err != nil {
		return 0, err
	}
	for i, s := range states {
		if err := c.state(s); err != nil {
			return i, fmt.Errorf("%w, in the state %v", err, c.program.Decode(s))
		}
	}
	return len(states), nil
}

// eachRule compares each rule in its witness. Many rules share one, and an expansion runs
// all rules, so it expands each witness only once.
func (c *comparison) eachRule() error {
	var witnesses [][]uint64
	rulesIn := map[string][]int{}
	for rule, s := range c.witnesses {
		if s == nil {
			continue
		}
		key := fmt.Sprint(s)
		if rulesIn[key] == nil {
			witnesses = append(witnesses, s)
		}
		rulesIn[key] = append(rulesIn[key], rule)
	}

	for _, s := range witnesses {
		for i, rule := range rulesIn[fmt.Sprint(s)] {
			if c.probe.Work() > c.budget/2 {
				return nil
			}
			if i == 0 {
				c.expand(s)
				if !slices.IsSorted(c.out.Instances) { // a stray step would be overlooked
					return fmt.Errorf("its steps are out of order, in the state %v", c.program.Decode(s))
				}
			}
			c.probe.Enter(c.unpack(s), c.shuffle())
			if err := c.rules(c.program.Tree.Rules[rule : rule+1]); err != nil {
				return fmt.Errorf("%w, in the state %v", err, c.program.Decode(s))
			}
		}
	}
	return nil
}

func (c *comparison) state(s []uint64) error {
	c.probe.Enter(c.unpack(s), c.shuffle())
	if err := c.properties(s); err != nil {
		return err
	}
	c.expand(s)
	return c.rules(c.program.Tree.Rules)
}

// rules compares the steps of some consecutive rules, in the state that was expanded last.
func (c *comparison) rules(rules []*syntax.Rule) error {
	enabled, err := c.steps(rules, c.program.Instance, c.budget)
	if err != nil {
		return err
	}
	for i, r := range rules {
		if got := c.out.Enabled[r.Index]; got != enabled[i] {
			return fmt.Errorf("%s has %d enabled instances instead of %d", r.Describe(), got, enabled[i])
		}
	}
	return nil
}

func (c *comparison) expand(s []uint64) {
	c.out.Reset()
	clear(c.out.Enabled)
	c.machine.Expand(s, &c.out)
}

func (c *comparison) unpack(s []uint64) interpreter.Values {
	values := make(interpreter.Values, c.leaves)
	c.program.Unpack(s, values)
	return values
}

// shuffle returns a random renaming of the symmetric types.
func (c *comparison) shuffle() interpreter.Renaming {
	var perm []uint8
	for _, size := range c.program.PermBlocks() {
		for _, v := range c.random.Perm(size) {
			perm = append(perm, uint8(v))
		}
	}
	return c.renaming(perm)
}

func (c *comparison) renaming(perm []uint8) interpreter.Renaming {
	r := interpreter.Renaming{}
	for _, t := range c.program.PermTypes() {
		for _, v := range perm[:t.Size] {
			r[t] = append(r[t], int64(v))
		}
		perm = perm[t.Size:]
	}
	return r
}

// steps compares c.out with the interpreter's steps, and counts the enabled ones by
// rule. Both are in the order of instances.
func (c *comparison) steps(rules []*syntax.Rule, instance func(uint32) model.Instance, budget int) ([]uint64, error) {
	enabled := make([]uint64, len(rules))
	words := c.program.Words()
	size := c.program.PermSize()
	if len(rules) == 0 {
		return nil, nil
	}
	rest, first := c.out, rules[0].Index
	advance := func(n int) {
		rest.Instances = rest.Instances[n:]
		rest.States = rest.States[n*words:]
		rest.Perms = rest.Perms[n*size:]
	}
	wanted := func(id uint32) bool { return uint(instance(id).Rule-first) < uint(len(rules)) }
	stepsBefore := func(rule int) int {
		return sort.Search(len(c.out.Instances), func(i int) bool { return instance(c.out.Instances[i]).Rule >= rule })
	}
	rest.Instances = rest.Instances[:stepsBefore(first+len(rules))]
	advance(stepsBefore(first))
	rest.Failures = slices.DeleteFunc(slices.Clone(rest.Failures), func(f model.InstanceFailure) bool { return !wanted(f.Instance) })
	for a := range c.probe.Attempts(rules) {
		matches := func(id uint32) bool {
			in := instance(id)
			return in.Rule == a.Rule && slices.Equal(in.Args, a.Args)
		}
		var got interpreter.Attempt
		if len(rest.Instances) > 0 && matches(rest.Instances[0]) {
			got.Next = c.probe.Rename(c.unpack(rest.States[:words]), nil)
			if a.Next != nil && size > 0 {
				a.Next = c.probe.Rename(a.Next, c.renaming(rest.Perms[:size]))
			}
			advance(1)
		} else if len(rest.Failures) > 0 && matches(rest.Failures[0].Instance) {
			got.Failure, rest.Failures = &rest.Failures[0].Failure, rest.Failures[1:]
		}
		if !slices.Equal(got.Next, a.Next) || violation(got.Failure) != violation(a.Failure) {
			return nil, fmt.Errorf("%s gives %s instead of %s", name(rules[a.Rule-first], a.Args), c.outcome(got), c.outcome(a))
		}
		if a.Enabled {
			enabled[a.Rule-first]++
		}
		if c.probe.Work() > budget {
			return nil, errBudget
		}
	}
	if len(rest.Instances) > 0 || len(rest.Failures) > 0 {
		return nil, errors.New("it takes a step that does not exist")
	}
	return enabled, nil
}

// properties compares the values of the properties and of the conditions of clocks.
func (c *comparison) properties(s []uint64) error {
	c.machine.Evaluate(s, &c.ev)
	values, failures := c.ev.Values, c.ev.Failures
	compare := func(r *syntax.Rule, e syntax.Expr, ifFailed bool) error {
		for _, args := range c.probe.Instances(r) {
			if r.Kind != syntax.Property && sharesClock(r, args) {
				continue
			}
			want, failure := c.probe.Evaluate(e, r, args, ifFailed)
			if failure != nil {
				if len(failures) == 0 || violation(&failures[0]) != violation(failure) {
					return fmt.Errorf("%s does not give %s", name(r, args), violation(failure))
				}
				failures = failures[1:]
			}
			if values[0] != want {
				return fmt.Errorf("the condition of %s is %t instead of %t", name(r, args), !want, want)
			}
			if values = values[1:]; c.probe.Work() > c.budget {
				return errBudget
			}
		}
		return nil
	}
	for _, p := range c.program.Properties() {
		r := c.program.Tree.Properties[p.Tree]
		if err := compare(r, r.Expr, r.Prop != syntax.Cover); err != nil {
			return err
		}
	}
	for _, r := range c.program.Tree.Rules {
		// Only a timed program has values left.
		if d := r.Ann.Delay; len(values) > 0 && !r.Off && d != nil && d.While != nil {
			if err := compare(r, d.While, false); err != nil {
				return err
			}
		}
	}
	if len(failures) > 0 {
		return fmt.Errorf("a property wrongly gives %s", violation(&failures[0]))
	}
	return nil
}

// sharesClock reports whether an earlier instance has the same clock, as it does if they differ
// only in ordinal parameters.
func sharesClock(r *syntax.Rule, args []int64) bool {
	for i, q := range r.Params {
		if q.Type.Ordinal && args[i] != 0 {
			return true
		}
	}
	return false
}

// violation names the property that a failure violates. Where it happens may depend
// on the order of symmetric values.
func violation(f *murphi.Failure) string {
	switch {
	case f == nil:
		return ""
	case f.Kind == murphi.AssertFailed:
		return fmt.Sprint("a failure of assertion ", f.Assert+1)
	case f.Kind == murphi.MintBelowLive, f.Kind == murphi.AssumeFailedAtStart:
		return "a model error"
	}
	return "a run-time error"
}

func (c *comparison) outcome(a interpreter.Attempt) string {
	switch {
	case a.Failure != nil:
		return violation(a.Failure)
	case a.Next == nil:
		return "no successor"
	}
	values := c.program.Decode(nil)
	for i, n := range a.Next {
		values[i].N, values[i].Defined = n, n != vm.Undefined
	}
	return fmt.Sprint(values)
}

func name(r *syntax.Rule, args []int64) string {
	if len(args) == 0 {
		return fmt.Sprintf("%q", r.Title)
	}
	return fmt.Sprintf("%q %v", r.Title, args)
}
