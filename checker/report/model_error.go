package report

import (
	"errors"

	"lockcheck/checker"
	"lockcheck/model/murphi"
)

// ModelRemedy says how to correct the mistake behind a [checker.SpecError], or returns "".
func ModelRemedy(err error) string {
	spec, ok := errors.AsType[*checker.SpecError](err)
	if !ok || spec.Failure.Kind != murphi.MintBelowLive {
		return ""
	}
	return "to model a counter that starts again, leave it as it is, and let a ruleset choose an earlier token"
}
