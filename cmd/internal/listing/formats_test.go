package listing

import (
	"testing"

	"lockcheck/checker/verify"
)

func TestReleasedParamsAreTheDefaults(t *testing.T) {
	for name, params := range releasedParams {
		target, err := verify.Library(name)
		if err != nil {
			t.Fatal(err)
		}
		plan, err := target.Plan(verify.Request{})
		if err != nil {
			t.Fatal(err)
		}
		for flag, value := range params {
			if got := plan.Settings.Params[flag]; got != value {
				t.Errorf("%s is listed with --%s %s, but has %s", name, flag, value, got)
			}
		}
	}
}
