package verdict

import (
	"fmt"

	"lockcheck/checker/plan"
	"lockcheck/checker/plan/caveat"
	"lockcheck/checker/request"
)

// Key holds everything that a reproducible result of [Check] depends on,
// other than the build of lockcheck.
func Key(p *plan.Plan) string {
	key := p.Key()
	if p.Request.Trusts != request.TrustRequest { // whether there is a gap depends on what the user typed
		key += fmt.Sprint(" ", p.Request.MustKeepData, caveat.QuestionKey(&p.Config))
	}
	if defaults := defaultsToTry(p); defaults != 0 { // their searches vary the durations
		key += fmt.Sprintf(" %d %q %q %t", defaults, p.Target.Name, p.Values(), p.Given(p.Target.FlagOf("lease")))
	}
	return key
}
