package batch

import (
	"strings"
	"testing"

	"lockcheck/checker/compare/suite"
	"lockcheck/model/effort"
)

const ofValues = "- {name: a, protocol: bullmq, config: values.yaml, pause: 30s, expect: safe}\n"

func TestFirstPinsIgnoreOnlyAValueThatPasses(t *testing.T) {
	effort.SkipBelow(t, effort.Standard)
	repository{"values.yaml": baseValues, "other.yaml": "b: {lockDuration: 90s}\n"}.gated(t, ofValues)
	expectGate(t, "with a long lease", "passes", 0)

	repository{"values.yaml": baseValues, "other.yaml": "b: {lockDuration: 9s}\n"}.gated(t, ofValues)
	expectNoPass(t, "with a short lease")
	updatePins(t, suite.Ignored)
	expectGate(t, "after the user's answer", "passes", 0)
}

func TestOlderPinOfAFailingValueIsConfirmedOnce(t *testing.T) {
	effort.SkipBelow(t, effort.Standard)
	for lease, want := range map[string]string{"90s": "passes", "9s": "open"} {
		repository{"values.yaml": baseValues, "other.yaml": "b: {lockDuration: " + lease + "}\n"}.gated(t, ofValues)
		updatePins(t, suite.Ignored)
		writeFile(t, "lockcheck.yaml", strings.Replace(readFile(t, "lockcheck.yaml"), suite.PinsVersionLine, "pins-version: 4", 1))
		expectGate(t, "with an older pin of "+lease, want, 0)

		updatePins(t, suite.Ignored)
		expectGate(t, "after confirming "+lease, "passes", 0)
	}
}
