package cli_test

import (
	"fmt"
	"maps"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"lockcheck/checker/plan"
	"lockcheck/checker/request"
	"lockcheck/checker/verdict"
	"lockcheck/cmd/internal/cli/clitest"
	"lockcheck/model/effort"
	"lockcheck/model/murphi"
	"lockcheck/model/murphi/syntax"
	"lockcheck/specs"
)

// otherValues returns a value other than the default for each setting of a lock, by flag.
func otherValues(p *plan.Plan) map[string]string {
	values := map[string]string{}
	for _, param := range murphi.Params(p.Target.Peek()) {
		choices := param.Values
		if choices == nil {
			choices = []string{fmt.Sprint(param.Lo), fmt.Sprint(param.Lo + 1)}
		}
		values[param.Flag] = choices[slices.IndexFunc(choices, func(v string) bool { return v != p.Settings.Params[param.Flag] })]
	}
	for _, d := range murphi.Durations(p.Target.Peek()) {
		values[d.Flag] = "7s"
		if d.Dimension == murphi.Percentage {
			values[d.Flag] = "3%"
		}
	}
	return values
}

func TestSettingChangesTheModelOrIsCalledIgnored(t *testing.T) {
	effort.SkipBelow(t, effort.Standard)
	locks := []string{"ttl", "redlock --nodes 3", "zkqueue", "ttl-fencing", "zkqueue-fencing"}
	for _, lock := range effort.FewerRows(t, locks[:1], effort.LargeRows(t, locks[:3], locks)) {
		base := lock + " --pause 2s"
		values := otherValues(planOf(t, base))
		flags := slices.Sorted(maps.Keys(values))
		if lock != "ttl" {
			flags = effort.EveryNth(t, 20, flags, func(string) bool { return true })
		}
		for _, flag := range flags {
			value := values[flag]
			request := base + " --" + flag + " " + value
			t.Run(request, func(t *testing.T) {
				t.Parallel()
				got := clitest.Run(t, strings.Fields("check --brief --max-states 20000 "+request)...)
				if got.Exit == 2 { // the error names the flag, so it is not ignored either
					if !strings.Contains(got.Err, "--"+flag) {
						t.Errorf("the error does not name the flag: %s", got.Err)
					}
					return
				}
				saysIgnored := regexp.MustCompile("--" + flag + " " + regexp.QuoteMeta(value) + " (has no effect|is not used)").MatchString(oneLine(got.Out))
				unused := slices.Contains(planOf(t, request).UnusedFlags(), flag)
				if isGap := saysIgnored && got.Exit == 3 && !unused; isGap { // the model has it, but no run of this check
					return
				}
				actsThroughFeature := !saysIgnored && strings.Contains(got.Out, "turns on")
				if saysIgnored != unused && !actsThroughFeature {
					t.Errorf("unused by the model: %t, but the result is:\n%s", unused, got.Out)
				}
				if !saysIgnored {
					return
				}
				with, without := clitest.Check(t, strings.Fields(request)...), clitest.Check(t, strings.Fields(base)...)
				if with.Verdict != without.Verdict || with.States != without.States {
					t.Errorf("it is called ignored, but gives %s in %d states, not %s in %d", with.Verdict, with.States, without.Verdict, without.States)
				}
			})
		}
	}
}

func TestImpliedFeatureEqualsItsExplicitForm(t *testing.T) {
	effort.SkipBelow(t, effort.Standard)
	pairs := 0
	for _, lock := range []string{"ttl", "redlock", "zkqueue", "chubby", "lock-file", "pg-advisory", "sqs", "object-store"} {
		plain := planOf(t, lock)
		values, features := otherValues(plain), map[string]syntax.ParamValue{}
		for _, d := range plain.Target.Peek().Head.Durations {
			features[d.Flag()] = d.Implies
		}
		for _, p := range murphi.Params(plain.Target.Peek()) {
			features[p.Flag] = p.Const.Param.Implies
		}

		for flag, feature := range features {
			if entry, _ := specs.Find(lock); feature.Flag == "" || entry.Params[feature.Flag] != "" {
				continue
			}
			pairs++
			if feature.Flag == plain.Target.FlagOf("guard") || feature.Flag == "reads" {
				t.Errorf("%s: --%s implies a check in storage", lock, flag)
			}
			request := lock + " --timing bounded --" + flag + " " + values[flag]
			implied := verdict.Key(planOf(t, request))
			if implied != verdict.Key(planOf(t, request+" --"+feature.Flag+" "+feature.Value)) {
				t.Errorf("%s is not the check with --%s %s", request, feature.Flag, feature.Value)
			}
			if implied == verdict.Key(planOf(t, request+" --"+feature.Flag+" "+plain.Settings.Params[feature.Flag])) {
				t.Errorf("%s overrides an explicit --%s", request, feature.Flag)
			}
		}
	}
	if pairs < 13 {
		t.Errorf("found only %d settings that imply a feature", pairs)
	}
}

func TestOnlyTheUsersOwnSettingTurnsOnAFeature(t *testing.T) {
	t.Chdir(t.TempDir())
	if err := os.WriteFile("lock.yaml", []byte("lock:\n  ttl: 30s\n  renew: 10s\n"), 0o644); err != nil {
		t.Fatal(err)
	}
	for request, want := range map[string]string{
		"redis --renew 10s":                       "checked",
		"redis --on-renewal-failure STOPS":        "checked",
		"redis --on-renewal-failure continues":    "off",
		"redis --renew 10s --renewal off":         "off",
		"redis --renew 10s --renewal unchecked":   "unchecked",
		"ttl --renew 10s --variant blind-renewal": "unchecked",
		"redisson --renew 10s --leaseTime 30s":    "off",
		"ttl --config lock.yaml":                  "off",
		"ttl --config lock.yaml --renew 5s":       "checked",
	} {
		if got := planOf(t, request).Settings.Params["renewal"]; got != want {
			t.Errorf("%s: the renewal is %s, want %s", request, got, want)
		}
	}
	if got := planOf(t, "terraform --ttl 30s").Settings.Params["takeover"]; got != "never" {
		t.Errorf("Terraform's lock has the takeover %s", got)
	}

	recorded, err := verdict.Plan(planOf(t, "ttl").Target, request.Request{Params: map[string]string{"renew": "10s"}, Literal: true})
	if err != nil || recorded.Settings.Params["renewal"] != "off" {
		t.Errorf("a literal request renews, or has the error %v", err)
	}
}
