package resolve

import (
	"fmt"
	"maps"
	"slices"

	"lockcheck/checker/plan/internal/source"
	"lockcheck/checker/plan/subject"
	"lockcheck/checker/request"
	"lockcheck/model/murphi"
	"lockcheck/model/murphi/roles"
	"lockcheck/specs"
)

// Structure identifies all that [Build] reads, other than the faults and the values of plain durations. Checks
// with the same structure can share a model, by [murphi.WithFaults] and [murphi.Retime].
func Structure(lock *source.Lock, c *subject.Config, recipe Recipe) string {
	_, hasJobTime := recipe.Params[request.JobTimeFlag]
	limits := lock.Facts().Limits
	given := recipe.Params
	recipe.Params = withoutPlainDurations(lock, limits, recipe.Params)
	recipe.Faults = murphi.FaultSet{}
	structure := fmt.Sprintf("%s %#v %#v", lock.Identity(), limits, recipe)

	// The catalogue says what the job's time means, and a request must not give the time of its steps too.
	if hasJobTime {
		structure += fmt.Sprintf(" %q %t %q", lock.Name, c.Given(roles.Flag(lock.Model, "work")), replacedFormulas(lock, given))
	}
	return structure
}

// replacedFormulas returns the given durations whose default is a formula. They decide whether a rule depends
// on the job's time through that formula.
func replacedFormulas(lock *source.Lock, params map[string]string) (flags []string) {
	for _, duration := range lock.Model.Head.Durations {
		isFormula := duration.Default.X != nil || duration.Default.Name() != ""
		if isFormula && params[duration.Flag()] != "" {
			flags = append(flags, duration.Flag())
		}
	}
	return flags
}

// withoutPlainDurations removes the durations that are plain values, such as 30s. A formula such as ttl/3
// stays, because Configure writes it into the model. So does an optional duration, because it adds rules,
// and a value that the product refuses.
func withoutPlainDurations(lock *source.Lock, limits []specs.Limit, params map[string]string) map[string]string {
	kept := map[string]string{}
	maps.Copy(kept, params)
	for _, duration := range murphi.Durations(lock.Model) {
		text, isGiven := kept[duration.Flag]
		refuses := func(l specs.Limit) bool { return l.Flag == duration.Flag && l.Value == text }
		if !isGiven || duration.Ann.Optional() || slices.ContainsFunc(limits, refuses) {
			continue
		}
		if _, err := duration.Parse(text); err == nil {
			delete(kept, duration.Flag)
		}
	}
	return kept
}
