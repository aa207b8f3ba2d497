package gosystem

import (
	"errors"
	"slices"
	"strings"
	"unicode"

	"lockcheck/checker/report"
	"lockcheck/model/gomodel"
	"lockcheck/model/murphi"
)

var errNoStart = errors.New("the model has no start state; create it with gomodel.New")

// validate returns the first error in a model's declarations.
func validate[S any](m *gomodel.Model[S]) (err error) {
	def := m.Definition()
	require := func(ok bool, at label, format string, args ...any) {
		if !ok && err == nil {
			err = at.errorf(format, args...)
		}
	}

	for _, step := range def.Steps {
		at := label(step.Label)
		require(isLine(step.Party) && isLine(step.Name), at, "a step needs a party and a sentence, each of one line")
		require(step.Guard != nil && step.Effect != nil, at, "a step needs a guard and an effect")
		require(!step.Fault || isFaultKind(step.Kind), at, "invalid fault kind %q; use a lower-case name such as clock-jump", step.Kind)
	}

	lastDescribed := -1
	for _, sentence := range def.Sentences {
		at := label(sentence.Label)
		require(sentence.Text != nil, at, "it needs a function")
		require(sentence.Step > lastDescribed, at, "call it once, after the Step or Fault that it describes")
		lastDescribed = sentence.Step
	}

	lastOptional := -1
	for _, optional := range def.Optionals {
		at := label(optional.Label)
		require(optional.Step > lastOptional, at, "call it once, after the Step that it marks")
		if optional.Step >= 0 {
			marked := def.Steps[optional.Step]
			require(!marked.Fault, at, "it follows a Fault, on which no goal relies anyway; call it after a Step")
			require(optional.Conditions == marked.Conditions, at, "only a step can be optional, not a condition; call it right after a Step")
		}
		lastOptional = optional.Step
	}

	hasProperty := false
	names := []string{"all", report.RunTimeError, "no-deadlock"} // requests and results use these
	for _, condition := range def.Conditions {
		at := label(condition.Label)
		require(isLine(condition.Name) && condition.Holds != nil, at, "a condition needs a name of one line and a function")
		require(!slices.Contains(names, condition.Name), at, "this name is already in use")
		names = append(names, condition.Name)
		hasProperty = hasProperty || condition.Invariant || condition.Recoverable
	}

	parties := []string{gomodel.Service, gomodel.Storage}
	for _, client := range def.Clients {
		at := label(client.Label)
		require(isLine(client.Name) && client.Believes != nil && client.Holds != nil, at, "a client needs a name of one line and both functions")
		require(!slices.Contains(parties, client.Name), at, "this name is already in use")
		parties = append(parties, client.Name)
	}

	at := label(def.Label)
	require(isLine(def.Name), at, "a model needs a name of one line")
	require(def.Steps != nil, at, "the model has no step")
	require(hasProperty, at, "the model has no invariant and no Recoverable, so there is nothing to check")
	return err
}

func isLine(text string) bool {
	return strings.TrimSpace(text) != "" && !strings.ContainsFunc(text, unicode.IsControl)
}

// isFaultKind reports whether a list of faults can name kind.
func isFaultKind(kind string) bool {
	set, err := murphi.ParseFaultsFor(nil, kind)
	return err == nil && len(set.List) == 1 && set.List[0].Kind == kind
}
