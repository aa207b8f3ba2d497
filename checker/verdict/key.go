package verdict

import (
	"fmt"
	"slices"

	"lockcheck/checker/plan"
	"lockcheck/checker/plan/caveat"
)

// Key holds everything that a reproducible result of [Check] depends on for the zero [Question],
// other than the build of lockcheck.
func Key(p *plan.Plan) string {
	// Whether there is a gap depends on what the user typed.
	key := p.Key() + fmt.Sprint(" ", p.Request.MustKeepData, p.Request.MustRecover, caveat.QuestionKey(&p.Config))

	var applies []bool
	for _, d := range append(slices.Clip(defaults), jobTime) {
		applies = append(applies, d.applies(p))
	}
	if slices.Contains(applies, true) { // their searches vary the durations
		key += fmt.Sprintf(" %t %q %q %t", applies, p.Target.Name, p.Values(), p.Given(p.Target.FlagOf("lease")))
	}
	return key
}
