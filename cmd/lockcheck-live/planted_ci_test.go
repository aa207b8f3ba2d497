//go:build ci

package main

import (
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

const (
	exclusion    = "mutual-exclusion"
	wrongRelease = "no-wrong-release"
)

// plantedCase is a variant of testdata/planted. Those that are not quick run only with
// the tag exhaustive.
type plantedCase struct {
	violates string // the properties that the default options must report
	quick    bool
}

// plantedBugs is keyed by the bug, the renewal, and whether requests time out.
var plantedBugs = map[string]plantedCase{
	"expire-separately none":                      {"recoverable", true},
	"error-as-success none timeout":               {exclusion, false},
	"delete-after-error none timeout":             {wrongRelease, true},
	"validity-from-response none":                 {exclusion, false},
	"validity-from-response none timeout":         {exclusion, true},
	"validity-from-checked-response none":         {exclusion, true},
	"validity-too-long none":                      {exclusion, false},
	"release-does-not-compare none":               {wrongRelease, false},
	"release-does-not-compare watchdog timeout":   {wrongRelease, true},
	"release-in-two-steps explicit timeout":       {wrongRelease, true},
	"release-retries-forever none":                {"calls-return", false},
	"release-does-nothing none":                   {"release-frees", true},
	"shared-owner-id background":                  {wrongRelease, false},
	"token-before-waiting none":                   {"tokens-rise", true},
	"token-expires-with-lock explicit":            {"tokens-rise no-stale-write", true},
	"renewal-does-not-compare explicit":           {exclusion, true},
	"renewal-overwrites background":               {exclusion, false},
	"renewal-result-ignored explicit":             {exclusion, false},
	"renewal-error-as-success background timeout": {exclusion, true},
	"renewal-from-response explicit timeout":      {exclusion, false},
	"renewal-from-response background":            {exclusion, false},
	"renewals-outlive-release background":         {"recoverable", false},
	"watchdog-without-deadline watchdog":          {exclusion, true},
	"watchdog-without-deadline watchdog timeout":  {exclusion, false},
	"renewal-extends-before-comparing explicit":   {"", false}, // missed: no client can see a longer lease
}

func testPlanted(t *testing.T, cases map[string]plantedCase) {
	t.Parallel()
	planted := filepath.Join(goPrograms(t), "planted")
	names := map[string]string{}
	for name, c := range cases {
		if c.quick || exhaustive {
			names[name] = name
		}
	}
	concurrently(t, 4, names, func(t *testing.T, name string) {
		words := strings.Fields(name)
		args := []string{"--target", "redis", "--require", "release-frees", planted, "-bug", words[0], "-renewal", words[1]}
		if slices.Contains(words, "timeout") {
			args = append(args, "-timeout")
		}
		want := strings.Fields(cases[name].violates)
		var consequences []string // of a broken lock
		if len(want) > 0 {
			consequences = []string{exclusion, wrongRelease, "tokens-rise", "no-stale-write"}
		}
		expectViolations(t, args, want, consequences)
	})
}

func TestPlantedBugs(t *testing.T) { testPlanted(t, plantedBugs) }

func TestCorrectLocksPass(t *testing.T) {
	testPlanted(t, map[string]plantedCase{
		"correct none": {}, "correct none timeout": {},
		"correct explicit": {}, "correct explicit timeout": {quick: true},
		"correct background": {}, "correct background timeout": {},
		"correct watchdog": {quick: true}, "correct watchdog timeout": {},
	})
}
