package gosystem

import (
	"bytes"
	"slices"
	"strconv"
	"strings"

	"lockcheck/checker"
	"lockcheck/checker/report"
	"lockcheck/model"
	"lockcheck/model/gomodel"
	"lockcheck/model/murphi/syntax"
)

// replay adds sentences and values to a counterexample, and confirms that the
// property's condition is false at its end.
func (s *System) replay(property checker.PropertyResult) error {
	t := property.Trace
	state := s.starts()[t.StartInstance]
	t.Start = s.describeState(state)
	t.StartRule = s.describeStart(state)

	t.Steps = nil
	for i, instance := range t.Instances {
		st := s.steps[instance.Rule]
		next := s.take(st, state)
		if mustFail := report.WritesWithoutLock(property) && i == len(t.Instances)-1; mustFail {
			if next != nil || !s.enables(st, state) {
				return s.impure(st.label, state)
			}
			s.endWithUnlockedWrite(t, instance.Rule, state)
			return s.panicked
		}
		if next == nil {
			return s.impure(st.label, state)
		}
		t.Steps = append(t.Steps, s.describeStep(instance.Rule, state, next))
		state = next
	}

	for _, c := range s.conditions {
		if c.Name != property.Name {
			continue
		}
		if s.test(c.label, c.holds, state) {
			return s.impure(c.label, state)
		}
		if c.kind == syntax.Liveness && t.Loop == nil {
			if c.Name == observerGoal {
				t.Why.Clients = s.stuckClients(t)
			}
			t.Why.LeftWithLock = s.leftWithLock(t)
			t.Continued = s.continued(t, state)
		}
	}
	return s.panicked
}

// endWithUnlockedWrite adds the step that fails. There is no state after it for Says, so it has its fixed sentence.
func (s *System) endWithUnlockedWrite(t *checker.Trace, rule int, state []uint64) {
	st := s.steps[rule]
	step := s.describeStepAs(st.Name, rule, state, state)
	step.Failure = new(unlockedWrite)
	t.Steps = append(t.Steps, step)
	t.Why.Failure = step.Failure
	if isClient(st.party) {
		t.Why.Clients = []string{st.party}
	}
}

// continued extends a trace whose last state is stuck, to show what the parties then do in vain,
// such as one round of retries. If it is known who is stuck, the steps are theirs. It returns nil if they can do nothing.
func (s *System) continued(t *checker.Trace, state []uint64) *checker.Trace {
	const maxSteps = 8
	longer := *t
	longer.Steps = slices.Clone(t.Steps)
	longer.Instances = slices.Clone(t.Instances)

	seen := map[string]bool{}
	for len(seen) < maxSteps && !seen[keyOf(state)] {
		seen[keyOf(state)] = true
		rule, next := s.nextAttempt(state, t.Why.Clients)
		if next == nil {
			break
		}
		longer.Steps = append(longer.Steps, s.describeStep(rule, state, next))
		longer.Instances = append(longer.Instances, model.Instance{Rule: rule})
		state = next
	}

	if len(longer.Steps) == len(t.Steps) {
		return nil
	}
	return &longer
}

// nextAttempt returns the first reliable step that is enabled, and the state after it. It prefers
// a step that changes the state. The state is nil if there is no such step. Unless parties is nil,
// the step is one of theirs.
func (s *System) nextAttempt(state []uint64, parties []string) (rule int, after []uint64) {
	for i, st := range s.steps {
		if !st.isReliable() || parties != nil && !slices.Contains(parties, st.party) {
			continue
		}
		next := s.take(st, state)
		if next != nil && !slices.Equal(next, state) {
			return i, next
		}
		if after == nil {
			rule, after = i, next
		}
	}
	return rule, after
}

// describeStart tells one start state from the others, by the fields in which they differ.
// It returns "" if the model has only one.
func (s *System) describeStart(start []uint64) string {
	starts := s.starts()
	var values []string
	for _, f := range s.fields {
		differs := func(other []uint64) bool { return !bytes.Equal(f.bytes(other), f.bytes(start)) }
		if slices.ContainsFunc(starts, differs) {
			values = append(values, f.path+" = "+f.text(start))
		}
	}
	return strings.Join(values, ", ")
}

// describeStep labels a step as the library does: C, S or D for its party, and a number.
func (s *System) describeStep(rule int, before, after []uint64) checker.Step {
	return s.describeStepAs(s.sentence(s.steps[rule], before, after), rule, before, after)
}

func (s *System) describeStepAs(sentence string, rule int, before, after []uint64) checker.Step {
	st := s.steps[rule]
	step := checker.Step{Rule: sentence, Say: sentence, Party: st.party, Actor: "env", Fault: st.fault}
	step.State = s.describeState(after)

	letter := "C"
	switch st.party {
	case gomodel.Service:
		letter = "S"
	case gomodel.Storage:
		letter = "D"
	default:
		step.Actor = st.party
	}
	if st.fault == "" {
		step.Line = letter + strconv.Itoa(rule+1)
	}

	for _, f := range s.fields {
		from, to := f.text(before), f.text(after)
		if from != to {
			step.Changes = append(step.Changes, model.Change{Path: f.path, From: &from, To: &to})
		}
	}
	return step
}

// describeState lists the fields, and each client's relation to the lock.
func (s *System) describeState(state []uint64) (described model.State) {
	for _, f := range s.fields {
		described.Vars = append(described.Vars, model.Var{Path: f.path, Value: f.text(state), Defined: true})
	}

	for _, client := range s.clients {
		believes := s.test(client.label, client.believes, state)
		holds := s.test(client.label, client.holds, state)
		described.Observed = append(described.Observed,
			model.Observation{Func: "believes", Arg: client.Name, Value: strconv.FormatBool(believes)},
			model.Observation{Func: "holds", Arg: client.Name, Value: strconv.FormatBool(holds)})
	}
	return described
}
