package caveat

import (
	"fmt"
	"testing"

	"lockcheck/checker"
	"lockcheck/checker/report"
	"lockcheck/checker/report/words"
	"lockcheck/model"
	"lockcheck/model/murphi/syntax"
	"lockcheck/specs"
)

func exempts(exemption specs.Exemption) trait {
	return sets(func(f fake) {
		f.Entry.NotApplicable = map[string]specs.Exemption{"crash": exemption, "loss": exemption}
	})
}

var faultTraits = traits{
	"exempt":     exempts(specs.Exemption{Reason: "it cannot"}),
	"exempt-if":  exempts(specs.Exemption{Reason: "it cannot", Assumes: "it is recent"}),
	"immune":     sets(func(f fake) { f.Immune = []string{"loss"} }),
	"small-jump": sets(func(f fake) { f.HarmlessJump = true }),
	"no-jump":    sets(func(f fake) { f.ImpossibleJump = true }),
	"hazard":     adds(`cover "danger" held;  --! hazard`),
	"hazard-2":   adds(`cover "risk" held;  --! hazard`),
	"hazard-off": adds(`cover "danger" held;  --! hazard when GUARD = fencing`),
	"cover":      adds(`cover "busy" held;`),
	"fair":       sets(func(f fake) { f.Request.Fair = true }),
	"proof":      sets(func(f fake) { f.res.Proof = new(checker.Proof) }),
	"uncounted":  sets(func(f fake) { f.res.Rules = f.res.Rules[:2] }),
	"no-accept":  replaces(`"Apply"`, `"Other"`),
	"part":       sets(func(f fake) { f.Model.Sources = []*syntax.Source{{Name: f.File, Library: true}} }),
	"unproved": sets(func(f fake) {
		f.res.Verdict = checker.Incomplete
		f.res.Properties[0].Unproved = true
	}),
	"cover-limit": sets(func(f fake) {
		f.res.Verdict = checker.Incomplete
		f.res.Limit = &checker.Limit{Kind: checker.LimitCovers}
	}),
	"state-limit": sets(func(f fake) {
		f.res.Verdict = checker.Incomplete
		f.res.Limit = &checker.Limit{Kind: checker.LimitStates}
	}),
	"strict": sets(func(f fake) { f.Request.Strict = true }),
}

func TestFaultThatNeverFiredMarksTheResult(t *testing.T) {
	mark := func(f fake) string { return f.applied(t).Qualifier.String() }
	table[string]{faultTraits, "library", mark, map[string]string{
		"":                                       "",
		"faults=crash":                           "",
		"faults=crash idle:Crash":                "untested: crash never fired",
		"faults=pause,crash idle:Crash":          "partial: crash never fired",
		"faults=crash idle:Crash exempt":         "n/a: it cannot",
		"faults=pause,crash idle:Crash exempt":   "",
		"faults=pause idle:Pause exempt immune":  "untested: pause never fired",
		"exempt immune":                          "n/a: it cannot",
		"faults=clock-jump idle:Jump":            "untested: clock-jump never fired",
		"faults=clock-jump idle:Jump small-jump": "",
		"faults=crash idle:Crash small-jump":     "untested: crash never fired",
		"faults=pause weak-pause":                "restricted: short pauses",

		// Immunity is true of any number of clients, so it needs no proof.
		"exempt immune unproved":             "n/a: it cannot",
		"exempt immune unproved cover-limit": "",
		"exempt immune state-limit":          "",
		"faults=crash idle:Crash unproved":   "",
	}}.run(t)
}

func TestImmunityStatesItsConditionOnce(t *testing.T) {
	conditions := func(f fake) string { return fmt.Sprint(f.applied(t).OtherConditions) }
	table[string]{faultTraits, "library faults=crash idle:Crash immune", conditions, map[string]string{
		"exempt":             "[]",
		"exempt-if":          "[it is recent]",
		"exempt-if unproved": "[it is recent]",
	}}.run(t)
}

func TestFaultThatTheDurationsRuleOutIsNotIdle(t *testing.T) {
	idle := func(f fake) string { return joined(f.applied(t).IdleFaults) }
	table[string]{faultTraits, "library timed faults=clock-jump,crash idle:Jump", idle, map[string]string{
		"":                               "clock-jump",
		"waits:Jump":                     "",
		"waits:Expire":                   "clock-jump",
		"waits:Jump no-jump":             "clock-jump",
		"idle:Crash waits:Crash no-jump": "clock-jump",
	}}.run(t)
}

func TestOnlyAStrictDefaultExplainsAMissedCover(t *testing.T) {
	kinds := func(f fake) string { return kindsSaying("never reached is an error", f.applied(t).CaveatList) }
	table[string]{faultTraits, "library", kinds, map[string]string{
		"cover-limit":          "untested",
		"cover-limit unproved": "untested",
		"cover-limit strict":   "",
		"state-limit":          "",
	}}.run(t)
}

func TestSafeIsVacuousIfItCouldNotHaveFailed(t *testing.T) {
	const missed = `the search never reached "danger"`
	why := func(f fake) string {
		r := f.applied(t)
		if hasCaveat := len(r.CaveatList.Of(report.CaveatVacuous)) > 0; hasCaveat != (r.Vacuous != "") {
			t.Errorf("%q has the caveats %v", r.Vacuous, r.CaveatList)
		}
		return r.Vacuous
	}
	table[string]{faultTraits, "library faults=pause=0", why, map[string]string{
		"":                                  "",
		"hazard":                            "",
		"hazard misses:danger":              missed,
		"hazard misses:danger cover":        missed,
		"hazard misses:danger hazard-2":     "",
		"hazard-off misses:danger":          "",
		"hazard misses:danger faults=none":  "",
		"hazard misses:danger faults=pause": "",
		"hazard misses:danger faults=pause idle:Pause":   missed,
		"hazard misses:danger faults=default idle:Pause": "",
		"hazard misses:danger small-jump":                "",
		"hazard misses:danger fair":                      "",
		"clients=1":                                      report.OneClient,
		"clients=1 prove":                                "",
		"idle:Apply":                                     report.NoWrite,
		"idle:Apply proof":                               "",
		"idle:Apply uncounted":                           "",
		"no-accept idle:Other":                           "",
	}}.run(t)
}

func TestOnlyARequestThatTurnsOffEveryFaultWantsNone(t *testing.T) {
	own := traits{
		"off":       adds("--! off-by-default pause,delay,crash,clock-jump"),
		"one-on":    adds("--! default-faults pause"),
		"faultless": sets(func(f fake) { f.Model = new(syntax.Model) }),
	}
	table[bool]{own, "", fake.wantsNoFault, map[string]bool{
		"faults=none":           true,
		"faults=default off":    true,
		"faults=default one-on": false,
		"faults=pause=0":        false,
		"faults=none faultless": false,
	}}.run(t)
}

func TestMissedCoverIsNamedOnlyIfItIsAboutTheUsersModel(t *testing.T) {
	own := traits{
		"cover":     faultTraits["cover"],
		"part":      faultTraits["part"],
		"hazard":    adds(`cover "busy" held;  --! hazard`),
		"off":       adds(`cover "busy" held;  --! when GUARD = fencing`),
		"of-a-call": adds("procedure work(); begin end;\nrule begin work(); end;\ncover \"busy\" held;  --! when-called work"),
		"believers": adds(fmt.Sprintf("cover %q held;", words.TwoBelievers)),
		"missed":    sets(func(f fake) { f.res.Covers[0].Reached = false }),
	}
	kinds := func(f fake) string { return kindsSaying("never exercised", f.missedCovers(f.res)) }
	table[string]{own, "", kinds, map[string]string{
		"cover":                    "",
		"cover missed":             "vacuous",
		"cover missed copy":        "vacuous",
		"cover missed library":     "",
		"cover missed part":        "",
		"cover misses:another":     "",
		"hazard missed":            "",
		"off missed":               "",
		"of-a-call missed part":    "vacuous",
		"of-a-call missed library": "",
		"believers missed":         "vacuous",
		"believers missed copy":    "",
	}}.run(t)
}

func TestUnreachedHazardIsAWarningOnlyInAnUntimedCheckOfAllFaults(t *testing.T) {
	kinds := func(f fake) string { return kindsSaying(`the hazard "danger"`, f.unreachableHazards(f.res)) }
	table[string]{faultTraits, "faults=all", kinds, map[string]string{
		"hazard":                            "",
		"hazard misses:danger":              "untested",
		"hazard misses:danger timed":        "",
		"hazard misses:danger faults=pause": "",
		"hazard misses:danger clients=1":    "",
		"hazard misses:danger library":      "",
		"hazard misses:danger part":         "",
		"hazard-off misses:danger":          "",

		"hazard misses:danger idle:Pause idle:Delay idle:Crash idle:Jump": "",
	}}.run(t)
}

func TestBaselineGetsTheHazardsThatAUsersModelReached(t *testing.T) {
	own := traits{"unsought": sets(func(f fake) { f.res.Covers = nil })}
	for _, name := range []string{"hazard", "hazard-2", "hazard-off", "cover"} {
		own[name] = faultTraits[name]
	}
	table[string]{own, "hazard-2", func(f fake) string { return joined(f.reachedHazards(f.res)) }, map[string]string{
		"hazard":               "danger; risk",
		"hazard misses:danger": "risk",
		"hazard-off cover":     "risk",
		"unsought":             "",
		"library":              "",
	}}.run(t)
}

func TestTimedFreezeOrSeveralJumpsMayBeAFalseAlarm(t *testing.T) {
	for _, c := range []struct {
		words  string
		faults []string
		want   string
	}{
		{"timed", []string{"pause", "clock-jump"}, ""},
		{"timed", []string{"clock-jump", "clock-jump"}, "The model over-approximates clock-jump, so this may be a false alarm."},
		{"timed", []string{"freeze"}, "The model over-approximates freeze, so this may be a false alarm."},
		{"", []string{"freeze", "clock-jump", "clock-jump"}, ""},
	} {
		violation := &checker.PropertyResult{Trace: new(checker.Trace)}
		for _, fault := range c.faults {
			violation.Trace.Steps = append(violation.Trace.Steps, checker.Step{Fault: fault})
		}
		if got := joined(newFake(t, nil, c.words).approximations(violation).Texts()); got != c.want {
			t.Errorf("%s %v: got %q", c.words, c.faults, got)
		}
	}
}

func TestClientThatKeepsGivingUpMayNotBeStarved(t *testing.T) {
	givesUp := func(annotation string) trait { return adds(`rule "GiveUp"  ` + annotation + "\n held ==> begin end;") }
	own := traits{
		"reliable":   givesUp(""),
		"deferred":   givesUp("--! role deferred"),
		"optional":   givesUp("--! optional"),
		"own-goal":   adds("cover \"served\"  --! leads-to held\n !held;"),
		"other-goal": adds("cover \"other\"  --! leads-to held\n !held;"),
		"same-name":  adds(`cover "served" held;`),
	}
	inLoop := func(start int) func(fake) string {
		return func(f fake) string {
			run := make([]model.Instance, 2)
			run[0].Rule = len(f.Model.Rules) - 1
			violation := &checker.PropertyResult{Name: "served", Trace: &checker.Trace{Instances: run, Loop: &start}}
			return kindsSaying("optional step GiveUp", f.approximations(violation))
		}
	}
	table[string]{own, "", inLoop(0), map[string]string{
		"reliable":            "",
		"deferred":            "approximate",
		"optional":            "approximate",
		"optional own-goal":   "",
		"optional other-goal": "approximate",
		"optional same-name":  "approximate",
	}}.run(t)
	table[string]{own, "", inLoop(1), map[string]string{"optional": ""}}.run(t)
}

func TestFirstLevelsMustExerciseAllThatASafeWouldWarnOf(t *testing.T) {
	exercised := func(f fake) bool { return ExercisesAll(f.Config, f.res) }
	table[bool]{faultTraits, "library faults=pause,crash cover", exercised, map[string]bool{
		"":                               true,
		"idle:Crash":                     false,
		"idle:Crash exempt":              true,
		"idle:Crash exempt faults=crash": false,
		"misses:busy":                    false,
		"idle:Apply":                     false,
	}}.run(t)
}
