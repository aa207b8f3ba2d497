package cause

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"lockcheck/checker"
	"lockcheck/checker/bfs/property"
	"lockcheck/checker/plan"
	"lockcheck/checker/report"
	"lockcheck/checker/request"
	"lockcheck/model"
	"lockcheck/model/interpreter"
	"lockcheck/model/murphi"
)

// These tests need no search. Package plantest imports this one, so they plan their own checks.

func equal(t *testing.T, what string, got any, want string) {
	t.Helper()
	if fmt.Sprint(got) != want {
		t.Errorf("%s:\n got %v\nwant %s", what, got, want)
	}
}

// planOf plans a check of the library that is written as words: "redlock nodes=5".
func planOf(t *testing.T, words string) *plan.Plan {
	t.Helper()
	name, flags, _ := strings.Cut(words, " ")
	req := request.Request{Params: map[string]string{}}
	for word := range strings.FieldsSeq(flags) {
		switch flag, value, _ := strings.Cut(word, "="); flag {
		case "timed":
			req.Timed = true
		case "fencing":
			req.Fencing = true
		case "faults":
			req.Faults = value
		default:
			req.Params[flag] = value
		}
	}
	target, err := plan.Library(name)
	if err != nil {
		t.Fatal(err)
	}
	p, err := target.Plan(req)
	if err != nil {
		t.Fatal(words, err)
	}
	return p
}

func traceOf(faults ...string) *checker.Trace {
	trace := &checker.Trace{}
	for _, fault := range faults {
		trace.Steps = append(trace.Steps, checker.Step{Fault: fault})
	}
	return trace
}

func TestNeededFaults(t *testing.T) {
	for _, c := range []struct{ trace, enough, want string }{
		{"crash,,pause,crash", "crash+pause", "[pause crash]"},
		{"failover,pause", "failover pause", "[pause]"},
		{"pause,failover", "failover", "[failover]"},
		{"crash,failover", "crash failover", "[failover]"},
		{"pause", "none", "[]"},
		{"pause,crash", "undecided", "[]"},
		{"", "", "[]"},
	} {
		needed := NeededFaults(traceOf(strings.Split(c.trace, ",")...), func(kinds []string) checker.Decision {
			isMissing := func(kind string) bool { return kind != "none" && !slices.Contains(kinds, kind) }
			for set := range strings.FieldsSeq(c.enough) {
				if set == "undecided" {
					return checker.Undecided
				}
				if !slices.ContainsFunc(strings.Split(set, "+"), isMissing) {
					return checker.Violated
				}
			}
			return checker.Holds
		})
		equal(t, c.trace+" of which "+c.enough+" is enough", needed, c.want)
	}
}

func TestOtherHarm(t *testing.T) {
	violated := func(name, kind string) checker.PropertyResult {
		return checker.PropertyResult{Name: name, Kind: kind, Decision: checker.Violated, Trace: &checker.Trace{}}
	}
	stale, lost, wet := violated("no-stale-write", property.Invariant), violated("no-lost-update", property.Invariant), violated("dry", property.Invariant)
	stuck, deadlock, starved := violated("recoverable", property.Liveness), violated("deadlock", property.Deadlock), violated("served", checker.KindLeadsTo)
	failed, untraced, holds := violated("assertion", property.Assert), wet, wet
	failed.Trace.Why.Failure = &murphi.Failure{}
	untraced.Trace = nil
	holds.Decision = checker.Holds

	for _, c := range []struct {
		name                   string
		first, other           checker.PropertyResult
		inFirstRun, inOtherRun string
		want, wantAfterARepair bool
	}{
		{"another harm", stale, wet, "", "", true, true},
		{"lost data after another harm", wet, stale, "", "", true, true},
		{"a harm of the first run", stale, wet, "dry", "", false, false},
		{"the same property", wet, wet, "", "dry", false, true},
		{"both lose data", stale, lost, "", "", false, true},
		{"both are stuck", stuck, deadlock, "", "", false, true},
		{"starved and stuck", starved, stuck, "", "", false, true},
		{"only the first is stuck", stuck, wet, "", "", true, true},
		{"only the other is stuck", wet, stuck, "", "", true, true},
		{"stuck after a failure", failed, stuck, "", "", false, true},
		{"a harm beside a failure", failed, wet, "", "", true, true},
		{"a run through the first harm", stale, wet, "", "no-stale-write", false, false},
		{"a run through a third harm", stale, wet, "", "third", true, true},
		{"no trace", stale, untraced, "", "", false, false},
		{"no violation", stale, holds, "", "", false, false},
	} {
		res := &checker.Result{Properties: []checker.PropertyResult{c.other}}
		violatedIn := func(*checker.Trace) []string { return strings.Fields(c.inOtherRun) }
		for repaired, want := range map[bool]bool{false: c.want, true: c.wantAfterARepair} {
			if got := OtherHarm(&c.first, []string{c.first.Name, c.inFirstRun}, res, violatedIn, repaired); (got != nil) != want {
				t.Errorf("%s, repaired %t: got %v", c.name, repaired, got)
			}
		}
	}
}

func TestCompareSearches(t *testing.T) {
	// search has one property. limit is the value of a limit on states that ended it, "time", "first" or "".
	search := func(states int64, decision checker.Decision, limit string) plan.Answer {
		verdicts := map[checker.Decision]checker.Verdict{checker.Holds: checker.Safe, checker.Violated: checker.Unsafe, checker.Undecided: checker.Incomplete}
		res := &checker.Result{Verdict: verdicts[decision], States: states, Properties: []checker.PropertyResult{{Name: "p", Decision: decision}}}
		switch limit {
		case "":
		case "time":
			res.Limit = &checker.Limit{Kind: checker.LimitTime, Value: "9"}
		case "depth":
			res.Limit = &checker.Limit{Kind: checker.LimitDepth}
		default:
			res.Limit = &checker.Limit{Kind: checker.LimitStates, Value: limit}
		}
		return plan.Answer{Result: res}
	}
	const holds, violated, open = checker.Holds, checker.Violated, checker.Undecided
	for name, c := range map[string]struct {
		a, b plan.Answer
		want effect
	}{
		"only one violates":          {search(5, holds, ""), search(5, violated, ""), otherViolations},
		"equal":                      {search(5, holds, ""), search(5, holds, ""), noEffect},
		"equal, and both stop early": {search(5, violated, "depth"), search(5, violated, ""), noEffect},
		"other sizes":                {search(5, holds, ""), search(6, holds, ""), otherCount},
		"one is larger at its limit": {search(5, holds, ""), search(6, open, "9"), otherCount},
		"one is as large":            {search(5, holds, ""), search(5, open, "9"), unknownEffect},
		"one is smaller":             {search(5, holds, ""), search(4, open, "9"), unknownEffect},
		"equal at a limit":           {search(5, open, "9"), search(5, open, "9"), unknownEffect},
		"violated at a limit":        {search(5, violated, "9"), search(5, violated, "9"), unknownEffect},
		"other sizes at a limit":     {search(5, open, "9"), search(6, open, "9"), otherCount},
		"other findings at a limit":  {search(5, open, "9"), search(5, violated, "9"), otherCount},
		"other limits":               {search(5, open, "8"), search(6, open, "9"), unknownEffect},
		"a timeout":                  {search(5, open, "time"), search(6, open, "9"), unknownEffect},
		"undecided without a limit":  {search(5, open, ""), search(5, open, ""), unknownEffect},
	} {
		equal(t, name, []effect{compareSearches(c.a, c.b), compareSearches(c.b, c.a)}, fmt.Sprint([]effect{c.want, c.want}))
	}
}

func TestSmallerSizes(t *testing.T) {
	for words, want := range map[string]string{ // if SAFE, and if UNSAFE
		"ttl":                          "map[] map[]",
		"ttl clients=3":                "map[clients:2] map[clients:2]",
		"ttl clients=3 guard=in-store": "map[clients:2] map[clients:2]",
		"redlock nodes=3 clients=3":    "map[] map[clients:2]",
		"redlock nodes=5":              "map[] map[nodes:3]",
	} {
		p := planOf(t, words)
		equal(t, words, fmt.Sprint(smallerSizes(p, 2, false), smallerSizes(p, 2, true)), want)
	}
}

func TestGivenChoices(t *testing.T) {
	for words, want := range map[string]string{
		"ttl clients=3 ttl=5s":     "[]",
		"ttl fencing":              "[]",
		"ttl fencing workload=rmw": "[workload]",
		"ttl guard=reject-lower":   "[guard]",
		"ttl counter=durable":      "[]", // a caveat says that nothing reads it
		"redlock nodes=4":          "[]",
	} {
		var flags []string
		for _, setting := range givenChoices(planOf(t, words)) {
			flags = append(flags, setting.Flag)
		}
		equal(t, words, flags, want)
	}
}

func TestFaultsToConsider(t *testing.T) {
	equal(t, "named", considered(planOf(t, "ttl faults=crash")), "crash")
	equal(t, "untimed", considered(planOf(t, "ttl")), "all")
	equal(t, "timed", strings.Contains(considered(planOf(t, "ttl timed")), "pause=1"), "true")
}

func TestWeakenedBy(t *testing.T) {
	fencing := report.ChangedSetting{Flag: "guard", Value: "reject-lower"}
	unguarded := map[string]string{"guard": "none"}
	equal(t, "by --fencing", weakenedBy(planOf(t, "ttl fencing"), fencing, unguarded), "without --fencing")
	for words, want := range map[string]string{
		"ttl-fencing":            "without fencing",
		"ttl guard=reject-lower": "without --guard reject-lower",
		"ttl guard=in-store":     "without --guard in-store",
		"row-lease-in-store":     "without --guard in-store",
	} {
		equal(t, words, weakenedBy(planOf(t, words), report.ChangedSetting{}, unguarded), want)
	}
}

func TestStepsToShow(t *testing.T) {
	fates := map[rune]interpreter.Fate{'t': interpreter.Taken, 'o': interpreter.TakenOtherwise, 's': interpreter.Skipped}
	for run, want := range map[string]string{"ttt": "3", "totst": "2", "ots": "1", "tts": "0", "sot": "0"} {
		var steps []interpreter.Became
		for _, fate := range run {
			steps = append(steps, interpreter.Became{Fate: fates[fate]})
		}
		equal(t, run, stepsToShow(steps), want)
	}
}

func runOf(actors string) *checker.Trace {
	trace := &checker.Trace{}
	for actor := range strings.FieldsSeq(actors) {
		trace.Steps = append(trace.Steps, checker.Step{Actor: actor})
	}
	return trace
}

func TestRivalsAreTwoClients(t *testing.T) {
	equal(t, "runs", []bool{hasRivals(runOf("A env A")), hasRivals(runOf("A B"))}, "[false true]")
}

func TestMissingGoals(t *testing.T) {
	timed, untimed := planOf(t, "ttl timed faults=none"), planOf(t, "ttl")
	for name, c := range map[string]struct {
		check   *plan.Plan
		jump    string
		example *checker.Trace
		want    int
	}{
		"untimed":              {untimed, "2s", nil, 0},
		"no example":           {timed, "2s", nil, 1},
		"no jump":              {timed, "", nil, 0},
		"one client":           {timed, "2s", runOf("A"), 1},
		"rivals":               {timed, "2s", runOf("A B"), 0},
		"a fault has occurred": {timed, "2s", traceOf("", "pause"), 0},
	} {
		var example *checker.PropertyResult
		if c.example != nil {
			example = &checker.PropertyResult{Trace: c.example}
		}
		r := &report.Report{Result: &checker.Result{}, HarmlessJump: c.jump}
		equal(t, name, len(missingGoals(c.check, r, example)), fmt.Sprint(c.want))
	}
}

func TestObservedClients(t *testing.T) {
	s := model.State{Observed: []model.Observation{
		{Func: "watch_of", Arg: "A", Value: "0"}, {Func: "watch_of", Arg: "B", Value: "2"}, {Func: "watch_of", Arg: "C"},
		{Func: "believes", Arg: "A", Value: "true"}, {Func: "believes", Arg: "B", Value: "false"},
	}}
	equal(t, "clients", []any{clientsWith(s, "watch_of"), clientsWith(s, "believes"), possibleWaiters(s), possibleWaiters(model.State{})}, "[[B] [A] 2 0]")
}

func TestSameMove(t *testing.T) {
	step := func(rule int, args ...int64) interpreter.Step { return interpreter.Step{Rule: rule, Args: args} }
	got := []bool{sameMove(step(1, 0, 0), step(1, 0, 1)), sameMove(step(1, 0, 0), step(2, 0, 0)), sameMove(step(1, 0, 0), step(1, 1, 0)), sameMove(step(1, 0), step(1, 0))}
	equal(t, "moves", got, "[true false false false]")
}
