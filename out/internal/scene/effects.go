package scene

import (
	"slices"
	"strings"

	"lockcheck/checker"
	"lockcheck/checker/report"
)

// This file adds to a step what the sentence of its rule cannot know.

// Aside returns the step's remark and effects in parentheses, after a space. It returns "" if it has none.
func (step *Step) Aside() string {
	clauses := step.Effects
	if step.Remark != "" {
		clauses = append([]string{step.Remark}, clauses...)
	}
	if clauses == nil {
		return ""
	}
	return " (" + strings.Join(clauses, "; ") + ")"
}

// addEffects says which step ends another client's lock, and that a client which acts after its crash has restarted.
func (s *Scene) addEffects() {
	crashed := map[string]bool{}
	for i := range s.Steps {
		step := &s.Steps[i]
		clients := s.clientsOf(step.Step)
		if clients == nil {
			continue
		}

		actor := clients[0]
		switch {
		case step.Fault == "crash":
			crashed[actor] = s.Library // a user's own sentence may say so already
		case crashed[actor] && step.Subject == actor && step.Fault == "":
			crashed[actor] = false
			step.Effects = append(step.Effects, actor+" has restarted")
		}

		// A lock that is granted twice may name only the newer holder, without ending the older one's.
		if slices.Contains(step.Roles, "acquire") {
			continue
		}
		for _, other := range s.Belief.Clients {
			losesLock := s.Belief.Holds[step.Index-1][other] && !s.Belief.Holds[step.Index][other]
			if losesLock && !slices.Contains(clients, other) {
				step.Effects = append(step.Effects, "this ends "+other+"'s lock")
			}
		}
	}
}

// clientsOf returns the clients among the arguments of a step.
func (s *Scene) clientsOf(step *checker.Step) (clients []string) {
	for _, a := range step.Args {
		if slices.Contains(s.Belief.Clients, a.Value) {
			clients = append(clients, a.Value)
		}
	}
	return clients
}

// addPlaces locates the steps that the author of a model looks up first.
func (s *Scene) addPlaces(r *report.Report) {
	if r.Library {
		return
	}
	for i, instance := range s.Trace.Instances {
		step := &s.Steps[i]
		isOfInterest := step.Fault != "" || step.Final && s.Outcome == Violation
		if isOfInterest && instance.Rule < len(r.Places) && r.Places[instance.Rule].Line > 0 {
			place := r.Places[instance.Rule]
			place.Column = 0
			step.Place = place.String()
		}
	}
}

// resourceOf returns the resource to which a step delivers a write, or "" if the model has only one.
func (s *Scene) resourceOf(step *Step) string {
	if s.Parties[step.Lane].Kind != Storage {
		return ""
	}
	for _, w := range s.writes() {
		if w.Step == step.Index {
			return w.Resource
		}
	}
	return ""
}
