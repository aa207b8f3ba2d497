package caveat

import (
	"fmt"
	"testing"

	"lockcheck/checker/report"
	"lockcheck/checker/request"
	"lockcheck/specs"
)

var conditionTraits = traits{
	"entry":     assumes(specs.Assumption{That: "the entry's"}),
	"restates":  assumes(specs.Assumption{That: "pauses are short", IsRestriction: true}),
	"own-token": assumes(specs.Assumption{That: "the product's token", NamesToken: true}),
	"marked": sets(func(f fake) {
		f.Entry.Conditions = []specs.Caveat{{Assumes: "marked"}, {Assumes: "a token", NamesToken: true}}
	}),
	"leaves-out": adds(`--! leaves-out "the weather"`),
	"exempt":     faultTraits["exempt"],
	"immune":     faultTraits["immune"],
}

func TestResultHasConditionsUnlessItLosesData(t *testing.T) {
	conditions := func(f fake) string {
		r := f.applied(t)
		return fmt.Sprint(r.OtherConditions, r.Omissions)
	}
	table[string]{conditionTraits, "library exclusive leaves-out", conditions, map[string]string{
		"entry marked": "[] [the weather]", // a SAFE has them as caveats
		"own-token marked violates:grant-exclusion": "[the product's token marked] [the weather]",
		"entry violates:grant-exclusion":            "[the entry's] [the weather]",
		"entry marked violates:no-stale-write":      "[] []",
		"entry marked exempt immune":                "[] []",

		"faults=pause weak-pause restates violates:grant-exclusion": "[short pauses] [the weather]",
	}}.run(t)
}

func TestGateCanRejectTheCataloguesConditions(t *testing.T) {
	rejected := func(f fake) string {
		var conditions []string
		for _, c := range f.applied(t).CaveatList.Rejected([]report.CaveatKind{report.CaveatPrecondition}) {
			conditions = append(conditions, c.Condition)
		}
		return fmt.Sprint(conditions)
	}
	table[string]{conditionTraits, "library exclusive", rejected, map[string]string{
		"entry":            "[the entry's]",
		"entry marked":     "[the entry's marked a token]",
		"own-token marked": "[the product's token marked]",
	}}.run(t)
}

func TestSafePartAssumesNeitherAVariedDurationNorOneTwice(t *testing.T) {
	f := newFake(t, conditionTraits, "library timed work=1s leaves-out")
	for about, want := range map[report.Topic]string{0: "[a lease of 10s (--ttl)] [the weather]", report.AboutDefaultDurations: "[] [the weather]"} {
		r := &report.Report{CaveatList: report.CaveatList{{About: about}}, Omissions: []string{"the weather"}}
		if about == 0 {
			r.Omissions = nil // so they are added
		}
		AddConditionsOfSafePart(f.Config, r, "pause")
		if got := fmt.Sprint(r.OtherConditions, r.Omissions); got != want {
			t.Errorf("beside the topic %d: got %s, want %s", about, got, want)
		}
	}
}

func TestSlicedCountsAreACaveatOfASafeAndOtherwiseANote(t *testing.T) {
	own := traits{"sliced": sets(func(f fake) { f.res.Sliced = true })}
	places := func(f fake) [3]bool {
		const text = "States are counted"
		r := f.applied(t)
		return [3]bool{mentions(r.CaveatList, text), mentions(r.Caveats, text), mentions(r.Notes, text)}
	}
	table[[3]bool]{own, "library", places, map[string][3]bool{
		"":                               {},
		"sliced":                         {true, true, false},
		"sliced violates:no-stale-write": {true, false, true},
	}}.run(t)
}

func TestIgnoredSettingSaysWhy(t *testing.T) {
	own := traits{
		"jumps":      replaces("[TTL, TTL]", "[TTL - MAX_JUMP, TTL]"),
		"jump-size":  adds(`--! duration MAX_JUMP 1s "the largest jump"`),
		"clock-jump": sets(func(f fake) { f.Request.ClockJump = "1s" }),
		"monotonic": sets(func(f fake) {
			f.Entry.NotApplicable = map[string]specs.Exemption{"clock-jump": {Reason: "it is monotonic"}}
		}),
		"unused-job": adds(`--! duration JOB_TIME 1s "the whole job"`),
		"rounds":     adds(`--! expects TTL >= 5s "the lease is at least 5s"`),
	}
	const same = " has no effect here, so the verdict is the same without it."
	table[string]{own, "", func(f fake) string { return joined(Ignored(f.Config).Texts()) }, map[string]string{
		"ttl=5s":          "--ttl 5s has no effect without --pause, --delay or --timing bounded.",
		"ttl=5s timed":    "",
		"guard=fencing":   "",
		"travel=1s":       "--travel 1s" + same,
		"travel=1s timed": "--travel 1s" + same,
		"clients=3":       "",
		"clients=3 prove": "--clients has no effect on a proof.",
		"prove":           "",

		"timed unused-job job-time=2s library no-work": "--job-time 2s has no effect on this model, whose job may take any time.",
		"timed unused-job job-time=2s library":         "--job-time 2s" + same,
		"timed unused-job job-time=2s no-work":         "--job-time 2s" + same,
		"timed travel=1s library no-work":              "--travel 1s" + same,

		"timed faults=clock-jump clock-jump":                 "The size in --clock-jump 1s has no effect here, so the check is for a jump of any size.",
		"timed faults=clock-jump clock-jump monotonic":       "",
		"timed faults=clock-jump clock-jump jump-size jumps": "",

		"timed rounds ttl=1s library": "Adjusted: the lease is at least 5s.",
		"timed rounds ttl=1s":         "",
	}}.run(t)
}

func TestOptionOfALoopIsIgnoredWithoutARequirement(t *testing.T) {
	entries, err := specs.Entries()
	if err != nil {
		t.Fatal(err)
	}
	f := newFake(t, nil, "library")
	for _, f.Entry = range entries {
		for _, option := range f.Entry.Options() {
			f.Request = request.Request{LoopOptions: map[string]string{option.Name: "1"}}
			if got := f.ignoredLoopOptions(); (got != nil) != option.Loop {
				t.Errorf("%s --%s: got %v", f.Entry.Name, option.Name, got)
			}
		}
	}
}

func TestDurationThatAVerdictUsesIsNoLongerIgnored(t *testing.T) {
	remaining := func(f fake) string {
		r := f.applied(t)
		used := UseDurations(f.Config, r)
		return fmt.Sprint(used, len(r.CaveatList), len(r.Caveats), mentions(r.CaveatList, "--ttl"))
	}
	table[string]{nil, "library", remaining, map[string]string{
		"":                 "false 0 0 false",
		"ttl=5s":           "true 0 0 false",
		"travel=1s":        "false 1 1 false",
		"ttl=5s travel=1s": "true 1 1 false",
	}}.run(t)
}

func TestQuorumIsBackgroundUnlessTheCheckConcernsIt(t *testing.T) {
	own := traits{
		"cluster":   adds("const NODES: 3;  --! param nodes 1..5 \"nodes\"\n QUORUM: 2;  --! param quorum 1..5 \"votes\" role quorum"),
		"restart":   replaces("fault crash", "fault restart"),
		"partition": replaces("fault crash", "fault partition"),
	}
	place := func(f fake) string {
		r := f.applied(t)
		switch {
		case mentions(r.Background, "may be down"):
			return "background"
		case mentions(r.Notes, "may be down"):
			return "note"
		}
		return ""
	}
	table[string]{own, "library cluster", place, map[string]string{
		"":                           "background",
		"clients=3":                  "background",
		"nodes=2":                    "note",
		"nodes=1":                    "",
		"quorum=3":                   "note",
		"restart faults=restart":     "note",
		"partition faults=partition": "note",
	}}.run(t)
}

func TestClientsAreThoseWhoCompeteForTheLock(t *testing.T) {
	own := traits{
		"no-flag":    replaces(`--! param clients 1..3 "number of clients"`, ""),
		"no-acquire": replaces(`"Acquire"`, `"Take"`),
		"servers":    adds("type server: scalarset(3);\nruleset s: server do rule begin end; end;"),
		"numbers":    adds("rule begin end;\nruleset i: 0..4 do rule begin end; end;"),
	}
	table[int]{own, "", fake.clients, map[string]int{
		"clients=3":                    3,
		"clients=3 prove":              0,
		"no-flag":                      2,
		"no-flag skips:no-stale-write": 0,
		"no-flag servers":              2,
		"no-flag no-acquire numbers":   2,
		"no-flag no-acquire servers":   0,
	}}.run(t)
}
