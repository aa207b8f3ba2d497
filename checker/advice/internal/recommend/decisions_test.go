package recommend

import (
	"context"
	"errors"
	"fmt"
	"math/big"
	"strings"
	"testing"
	"time"

	"lockcheck/checker"
	"lockcheck/checker/plan"
	"lockcheck/checker/report"
	"lockcheck/checker/request"
	"lockcheck/checker/verdict"
	"lockcheck/checker/verdict/limits"
	"lockcheck/checker/verdict/sweep"
)

// These tests need few searches or none. Package plantest imports this one, so they plan their own checks.

const second = time.Second

func equal(t *testing.T, what string, got any, want string) {
	t.Helper()
	if fmt.Sprint(got) != want {
		t.Errorf("%s:\n got %v\nwant %s", what, got, want)
	}
}

// planOf plans a timed check that is written as words: "k8s outage=5s".
func planOf(t *testing.T, words string) *plan.Plan {
	t.Helper()
	name, flags, _ := strings.Cut(words, " ")
	req := request.Request{Timed: true, Params: map[string]string{}}
	settings := map[string]*string{"pause": &req.Pause, "delay": &req.Delay, "outage": &req.Outage, "outage-kind": &req.OutageKind, "max-failover": &req.MaxFailover, "faults": &req.Faults}
	for word := range strings.FieldsSeq(flags) {
		flag, value, _ := strings.Cut(word, "=")
		if setting := settings[flag]; setting != nil {
			*setting = value
		} else {
			req.Params[flag] = value
		}
	}
	target, err := plan.Library(name)
	if err != nil {
		t.Fatal(err)
	}
	p, err := verdict.Plan(target, req)
	if err != nil {
		t.Fatal(words, err)
	}
	return p
}

func evaluatorOf(t *testing.T, words string) *evaluator {
	t.Helper()
	p := planOf(t, words)
	e, err := newEvaluator(t.Context(), p, limits.NewSurvey(t.Context(), p), false)
	if err != nil {
		t.Fatal(err)
	}
	return e
}

func TestChoiceIsBelowAnotherIfAnyValueIs(t *testing.T) {
	for c, want := range map[choice]bool{{2, 2, 2}: false, {3, 3, 3}: false, {1, 3, 3}: true, {3, 1, 3}: true, {3, 3, 1}: true} {
		equal(t, fmt.Sprint(c), c.below(choice{2, 2, 2}), fmt.Sprint(want))
	}
}

func TestArithmetic(t *testing.T) {
	equal(t, "distance", fmt.Sprintf("%.3f", distance(choice{2 * second, second, 8 * second}, choice{second, 4 * second, second})), "4.159") // ln 64
	equal(t, "whole seconds", []time.Duration{wholeSeconds(0), wholeSeconds(1), wholeSeconds(second), wholeSeconds(second + 1)}, "[0s 1s 1s 2s]")
	equal(t, "room", withRoom(time.Minute), "50s")
	equal(t, "a slowdown of 3, doubled", slowerDrift(big.NewRat(1, 2), big.NewRat(2, 1)), "5/7")

	n, at := downFrom(3500*time.Millisecond, 2*second)
	equal(t, "down from 3.5s", []any{n, at(0), at(1), at(2)}, "[3 3.5s 3s 2s]")

	e := evaluatorOf(t, "k8s outage=50s")
	equal(t, "longest deadline", e.longestDeadline(), "12m0s")
	equal(t, "ample lease", e.withAmpleLease(e.present), fmt.Sprint(choice{363 * second, 10 * second, 2 * second}))
}

func TestFirstPassingNeedsADecidedPass(t *testing.T) {
	for answers, want := range map[string]string{"uus": "2 true", "sss": "0 true", "uuu": "0 false", "uos": "0 false"} {
		at := func(i int) choice { return choice{lease: time.Duration(i)} }
		c, ok := firstPassing(len(answers), at, func(c choice) sweep.Answer {
			return map[byte]sweep.Answer{'u': sweep.Unsafe, 's': sweep.Safe, 'o': sweep.Open}[answers[c.lease]]
		})
		equal(t, answers, fmt.Sprint(int(c.lease), ok), want)
	}
}

func TestValuesToTry(t *testing.T) {
	equal(t, "paces", evaluatorOf(t, "patroni loop_wait=5").paces(), "[5s 4s 3s 2s]")
	paces := evaluatorOf(t, "k8s lease-duration=1h renew-deadline=30m retry-period=70s").paces()
	equal(t, "paces around a minute", paces[:4], "[1m10s 1m5s 1m0s 59s]")

	values := []time.Duration{30*second - 1, 30 * second, 30*second + 1, day, day + 1, 30 * time.Hour, 30*time.Hour + 1}
	for words, want := range map[string]string{
		"redis":             "[30s 30.000000001s 24h0m0s]",
		"redis job-time=3h": "[30s 30.000000001s 24h0m0s 24h0m0.000000001s 30h0m0s]",
	} {
		e := evaluatorOf(t, words)
		equal(t, words, e.leases(e.present, values), want)
	}
}

func TestVariedAndFixedOptions(t *testing.T) {
	const lease, deadline, period = "leader-elect-lease-duration", " leader-elect-renew-deadline", " leader-elect-retry-period"
	for words, want := range map[string]string{
		"k8s pause=1s":                     "[" + lease + "] []",
		"k8s outage=5s":                    "[" + lease + deadline + period + "] []",
		"k8s outage=5s outage-kind=silent": "[" + lease + deadline + period + "] []",
		"k8s max-failover=20s":             "[" + lease + deadline + period + "] []",
		"consul-go outage=5s":              "[SessionTTL MonitorRetries] [MonitorRetryTime]",
		"consul-go max-failover=1m":        "[SessionTTL MonitorRetries LockDelay] []",
		"row-lease max-failover=1m":        "[lockAtMostFor] [lockAtLeastFor]",
		"etcd-go outage=5s":                "[ttl] []",
	} {
		e := evaluatorOf(t, words)
		equal(t, words, fmt.Sprint(e.varied(), e.fixed()), want)
	}
}

// changesOf lists each option's value before, in effect and after, with a "*" if it has a note.
func changesOf(all []report.OptionChange) (words []string) {
	for _, o := range all {
		words = append(words, strings.TrimSuffix(o.Before+"="+o.InEffect, "=")+">"+o.After+strings.Repeat("*", min(len(o.Note), 1)))
	}
	return words
}

func TestChangesOfAChoice(t *testing.T) {
	for _, c := range []struct {
		words  string
		chosen choice // in seconds
		want   string
	}{
		{"curator sessionTimeoutMs=60000", choice{lease: 40}, "[60000>40000]"},
		{"curator sessionTimeoutMs=60000", choice{lease: 41}, "[60000>41000 40000>41000*]"},
		{"patroni ttl=20 retry_timeout=10", choice{60, 9, 1}, "[20>60 10=9>9 10=1>1]"},
		{"patroni ttl=20 retry_timeout=10", choice{20, 9, 1}, "[20>20 10=9>10 10=1>10]"},
		{"curator sessionTimeoutMs=20000", choice{lease: 40}, "[20000>40000]"},
		{"consul-go", choice{15, 0, 15}, "[15s>15s]"},
		{"consul-go", choice{15, 2, 5}, "[15s>15s 0>2 15s>5s*]"},
		{"patroni retry_timeout=4", choice{30, 7, 10}, "[30>30 4>7* 10>10]"},
		{"patroni retry_timeout=4", choice{30, 8, 7}, "[30>30 4>8 10>7]"},
		{"patroni retry_timeout=7 loop_wait=5", choice{31, 7, 7}, "[30>31 7>7 5>7]"},
		{"k8s outage=5s outage-kind=silent", choice{15, 10, 2}, "[15s>15s 10s>10s 2s>2s 0s>5s*]"},
	} {
		chosen := choice{c.chosen.lease * second, c.chosen.deadline * second, c.chosen.pace * second}
		equal(t, fmt.Sprint(c.words, chosen), changesOf(evaluatorOf(t, c.words).changes(chosen)), c.want)
	}
}

func TestValidChoices(t *testing.T) {
	for _, c := range []struct {
		words  string
		chosen choice // in seconds
		want   bool
	}{
		{"dynamodb", choice{20, 19, 5}, true}, // four heartbeats exactly
		{"dynamodb", choice{19, 18, 5}, false},
		{"k8s", choice{10, 10, 2}, false},      // the product refuses it
		{"patroni", choice{25, 10, 10}, false}, // the product would lower loop_wait
		{"patroni", choice{30, 10, 10}, true},
		{"redis", choice{lease: 1}, true},
	} {
		chosen := choice{c.chosen.lease * second, c.chosen.deadline * second, c.chosen.pace * second}
		equal(t, fmt.Sprint(c.words, chosen), evaluatorOf(t, c.words).valid(chosen), fmt.Sprint(c.want))
	}
}

func TestFirstUnsafeOfAFigureThatTolerancesOmit(t *testing.T) {
	pause := report.FaultLimit{Fault: "pause", Flag: "max-pause", FirstUnsafe: "4s"}
	freeze := report.FaultLimit{Fault: "freeze", Flag: "max-pause"}
	inPartition := report.FaultLimit{Fault: "pause", Flag: "max-pause", Partition: true}
	alone := &report.Tolerances{Limits: []report.FaultLimit{pause}}
	survives := &report.Tolerances{Limits: alone.Limits, Survived: []string{"partition"}}
	got := []string{
		firstUnsafe(alone, freeze, "zero"),
		firstUnsafe(alone, inPartition, "zero"),
		firstUnsafe(survives, inPartition, "zero"),
		firstUnsafe(&report.Tolerances{Unsafe: true}, pause, "zero"),
		firstUnsafe(alone, report.FaultLimit{Fault: "pause", Flag: "other"}, "zero"),
	}
	equal(t, "figures", strings.Join(got, ","), "4s,zero,4s,zero,")
}

func TestWorseFigures(t *testing.T) {
	duration, _ := planOf(t, "redis").DurationOf("max-pause")
	for change, want := range map[string]string{"4s>3s": "true", "4s>4s": "false", "4s>5s": "false", ">5s": "true", "4s>": "false"} {
		before, after, _ := strings.Cut(change, ">")
		with := func(limit string) *report.Tolerances {
			return &report.Tolerances{Limits: []report.FaultLimit{{FirstUnsafe: limit}}}
		}
		equal(t, change, safetyChange(report.FaultLimit{}, duration, with(before), with(after)).Worse, want)
	}

	for change, want := range map[string]string{"4s>3s": "[true false]", "4s>4s": "[false false]", "4s>5s": "[false true]", ">5s": "[]", "4s>": "[]"} {
		before, after, _ := strings.Cut(change, ">")
		with := func(limit string) *report.Availability {
			return &report.Availability{Failing: report.FaultLimit{FirstUnsafe: limit}, Longest: limit}
		}
		var worse []bool
		for _, f := range availabilityChanges(with(before), with(after)) {
			worse = append(worse, f.Worse)
		}
		equal(t, "outage and failover "+change, worse, want)
	}
}

func TestAnyRequirementIsAsked(t *testing.T) {
	for _, r := range []report.Recommendation{{Pause: "1s"}, {Delay: "1s"}, {ClockJump: "1s"}, {Work: "1s"}, {Outage: "1s"}, {MaxFailover: "1s"}} {
		equal(t, fmt.Sprint(r), isAsked(&r), "true")
	}
	for words, want := range map[string]string{"k8s": " false", "redlock": " true", "row-lease work=0s": " true", "row-lease work=1s": "1s true"} {
		r := requirementsOf(planOf(t, words))
		equal(t, words, fmt.Sprint(r.Work, " ", r.ModelOnly), want)
	}
	for words, want := range map[string]bool{"patroni failsafe_mode=true": true, "patroni": false, "redis": false} {
		equal(t, words, uncoveredOption(planOf(t, words)) != "", fmt.Sprint(want))
	}
}

func TestAlternativesAreForARequirementThatIsMissed(t *testing.T) {
	shortenings := []report.Shortening{{Option: "lease"}, {Option: "varied", Lowers: []string{"a"}, Price: "p"}, {Option: "other", Lowers: []string{"b"}, Price: "p"}}
	e := evaluatorOf(t, "patroni")
	e.before = &report.Tolerances{Availability: &report.Availability{Longest: "20s", Shortenings: shortenings}}
	for _, c := range []struct {
		r    report.Recommendation
		want string
	}{
		{report.Recommendation{MaxFailover: "19s"}, "[other] "},
		{report.Recommendation{MaxFailover: "20s"}, "[] "},
		{report.Recommendation{MaxFailover: "19s", Keep: true}, "[] "},
		{report.Recommendation{MaxFailover: "19s", Keep: true, Conflict: true}, "[other] "},
		{report.Recommendation{Outage: "1s"}, "[] failsafe_mode"},
		{report.Recommendation{Outage: "1s", Remedy: report.OutageRemedy{Option: "own", Advice: "Do."}}, "[] own"},
	} {
		c.r.Varied = []string{"a"}
		addAlternatives(e, &c.r)
		var options []string
		for _, s := range c.r.Shortenings {
			options = append(options, s.Option)
		}
		equal(t, fmt.Sprint(c.r), fmt.Sprint(options, " ", c.r.Remedy.Option), c.want)
	}
}

func TestSettingsRestOnTheDefaultJob(t *testing.T) {
	type tolerances = report.Tolerances
	type recommendation = report.Recommendation
	for _, c := range []struct {
		name, words string
		edit        func(*tolerances, *recommendation)
		want        bool
	}{
		{"new settings", "redis", func(*tolerances, *recommendation) {}, true},
		{"fenced", "redis guard=reject-lower", func(*tolerances, *recommendation) {}, false},
		{"no job", "redis", func(t *tolerances, _ *recommendation) { t.Request.Job = nil }, false},
		{"a given job", "redis", func(t *tolerances, _ *recommendation) { t.Request.Job.IsDefault = false }, false},
		{"no lease", "redis", func(t *tolerances, _ *recommendation) { t.HasLease = false }, false},
		{"renewed", "redis", func(t *tolerances, _ *recommendation) { t.Request.Renewal = &report.Renewal{Every: "1s"} }, false},
		{"not renewed", "redis", func(t *tolerances, _ *recommendation) { t.Request.Renewal = &report.Renewal{} }, true},
		{"no settings", "redis", func(_ *tolerances, r *recommendation) { r.Options = "" }, false},
		{"a conflict", "redis", func(_ *tolerances, r *recommendation) { r.Conflict = true }, false},
		{"a concession", "redis", func(_ *tolerances, r *recommendation) { r.Conflict, r.Concession = true, &report.Concession{} }, true},
		{"kept", "redis", func(_ *tolerances, r *recommendation) { r.Keep = true }, false},
		{"kept for a pause", "redis pause=1s", func(_ *tolerances, r *recommendation) { r.Keep = true }, true},
	} {
		found := &tolerances{HasLease: true, Request: &report.Report{Job: &report.Job{Flag: "work", IsDefault: true}}}
		r := &recommendation{Options: "--PX 1"}
		c.edit(found, r)
		p := planOf(t, c.words)
		equal(t, c.name, restsOnDefaultJob(p, limits.NewSurvey(t.Context(), p), found, r), fmt.Sprint(c.want))
	}
}

func TestOfferForALockThatNoLeaseHelps(t *testing.T) {
	const noLease, unbounded = "the model has no lease to change", "no lease bounds the takeover"
	for _, c := range []struct {
		words   string
		figures *report.Availability
		want    string
	}{
		{"redis pause=1s", &report.Availability{Gap: "g"}, "none"},
		{"redis max-failover=1s", nil, "none"},
		{"redis max-failover=1s", &report.Availability{}, "none"},
		{"redis max-failover=1s", &report.Availability{Gap: "g", Longest: "2s"}, "none"},
		{"redis max-failover=1s", &report.Availability{Gap: "g"}, unbounded},
		{"pg-advisory pause=1s", nil, noLease},
		{"pg-advisory max-failover=1s", &report.Availability{Gap: "g", Longest: "2s", Shortenings: []report.Shortening{{Option: "a"}, {Option: "b"}}}, unbounded + "To shorten it: a; b."},
	} {
		got := "none"
		if offer := withoutLease(planOf(t, c.words), c.figures); offer != nil {
			got = offer.Obstacle + offer.Advice
		}
		equal(t, fmt.Sprint(c.words, c.figures), got, c.want)
	}
}

func TestTakeoverWithoutASearch(t *testing.T) {
	p := planOf(t, "redis max-failover=10s")
	for longest, want := range map[string]string{"10s": "true false", "10.001s": "false true", "": "false true"} {
		r := withoutSearch(p, &report.Availability{Longest: longest})
		equal(t, longest, fmt.Sprint(r.Keep, strings.HasPrefix(r.Obstacle, "no lease bounds")), want)
	}
	exceeded := withoutSearch(p, &report.Availability{Waits: []report.Wait{{Exceeds: "5s"}}})
	equal(t, "a wrong declaration", strings.Contains(exceeded.Obstacle, "correct `--! takeover`"), "true")
}

func TestJobOfAnOffer(t *testing.T) {
	for words, want := range map[string]string{
		"redis":                    "0s true",
		"redis guard=reject-lower": "0s false",
		"redis job-time=5s":        "5s false",
		"redisson":                 "0s false",
		"redisson job-time=5s":     "0s false",
		"pg-advisory job-time=5s":  "0s false",
	} {
		e := evaluatorOf(t, words)
		equal(t, words, fmt.Sprint(unrenewedJob(e), " ", needsJobTime(e)), want)
	}
	equal(t, "a lock that renews already", renewalAdvice(evaluatorOf(t, "redis renew=5s job-time=4m")), "")
}

func TestAllOfStopsAtTheFirstTestThatDoesNotPass(t *testing.T) {
	answering := func(a sweep.Answer) test { return func(choice) sweep.Answer { return a } }
	for _, c := range []struct {
		first, second, want sweep.Answer
		undecided           bool
	}{
		{sweep.Safe, sweep.Safe, sweep.Safe, false},
		{sweep.Refused, sweep.Open, sweep.Unsafe, false},
		{sweep.Safe, sweep.Open, sweep.Open, true},
	} {
		e := evaluatorOf(t, "redis")
		if got := e.allOf(answering(c.first), answering(c.second))(e.present); got != c.want || e.undecided != c.undecided {
			t.Errorf("%v: got %v, and undecided is %t", c, got, e.undecided)
		}
	}
}

func TestOnlyNewSettingsLeaveRoomForTheTakeover(t *testing.T) {
	for _, c := range []struct {
		limit               string
		headroom, undecided bool
		want                string
	}{
		{"24s", true, false, "20s true false"},
		{"24s", false, false, "24s true false"},
		{"24s", true, true, "24s true true"},
		{"30s", true, false, "30s true false"},
	} {
		e := evaluatorOf(t, "row-lease guard=reject-lower max-failover="+c.limit)
		e.setHeadroom(c.headroom)
		e.undecided = c.undecided
		chosen, _, fast := choose(e)
		equal(t, fmt.Sprint(c), fmt.Sprint(chosen.lease, fast, e.undecided), c.want)
	}
}

func TestDeadlineMayEqualTheCautiousOne(t *testing.T) {
	equal(t, "needs longer durations", needsLongerDurations(evaluatorOf(t, "patroni ttl=60 retry_timeout=7")), "false")
}

func TestCapRisesOnlyWithALongerLease(t *testing.T) {
	e := evaluatorOf(t, "curator sessionTimeoutMs=20000")
	equal(t, "durations", []int{len(e.trial(choice{lease: 40 * second}).values), len(e.trial(choice{lease: 41 * second}).values)}, "[1 2]")
}

func TestOfferNeedsThePresentMargins(t *testing.T) {
	broken := errors.New("broken")
	for _, c := range []struct {
		limit *checker.Limit
		err   error
	}{{report.Undecided("too large"), nil}, {nil, broken}} {
		margins := func(context.Context, *plan.Plan, *limits.Survey, *report.Availability) (*report.Tolerances, error) {
			return &report.Tolerances{Limit: c.limit}, c.err
		}
		offer, err := findOffer(t.Context(), planOf(t, "row-lease job-time=1m"), nil, margins)
		if !errors.Is(err, c.err) || offer.Obstacle != "the search for settings did not finish" {
			t.Errorf("%v: got %+v and %v", c, offer, err)
		}
	}
}

func TestConditionsOfSettings(t *testing.T) {
	for words, want := range map[string]string{ // the assumed lease, safety in a partition, and a caution
		"k8s":                    "15s true false",
		"k8s lease-duration=20s": " true false",
		"k8s release=after-stop": "15s false true",
		"row-lease":              "30s false false",
	} {
		e, r := evaluatorOf(t, words), &report.Recommendation{}
		addSettings(e, e.present, r)
		equal(t, words, fmt.Sprint(r.AssumedLease, " ", r.Partition, r.Caution != ""), want)
	}
}

func TestCommandHasAPartitionOnlyIfThatIsTheReason(t *testing.T) {
	for _, c := range []struct {
		words string
		r     report.Recommendation
		want  string
	}{
		{"k8s", report.Recommendation{Partition: true}, "true"},
		{"k8s", report.Recommendation{}, "false"},
		{"k8s", report.Recommendation{Partition: true, Work: "1s"}, "false"},
		{"k8s faults=crash", report.Recommendation{Partition: true}, "false"},
	} {
		if err := addCommand(evaluatorOf(t, c.words), map[string]string{}, &c.r); err != nil {
			t.Fatal(err)
		}
		equal(t, c.r.Command, strings.Contains(c.r.Command, "partition=1"), c.want)
	}
}

func TestPartitionIsDroppedUnlessTheProductPromisesIt(t *testing.T) {
	e := evaluatorOf(t, "k8s faults=reap=1")
	e.before = &report.Tolerances{Availability: &report.Availability{}}
	if _, found, _ := chooseInPartitionIfPossible(e); found || e.partition == nil {
		t.Errorf("found is %t, and the partition %v", found, e.partition)
	}
}

// The settings are invalid, so an error shows that they were tried.
func TestOnlyNewSettingsOfAUsersModelAreConfirmed(t *testing.T) {
	for name, c := range map[string]struct {
		library bool
		r       report.Recommendation
		want    bool
	}{
		"new":         {false, report.Recommendation{MaxFailover: "1m", Options: "o"}, true},
		"library":     {true, report.Recommendation{MaxFailover: "1m", Options: "o"}, false},
		"no limit":    {false, report.Recommendation{Options: "o"}, false},
		"kept":        {false, report.Recommendation{MaxFailover: "1m", Options: "o", Keep: true}, false},
		"a conflict":  {false, report.Recommendation{MaxFailover: "1m", Options: "o", Conflict: true}, false},
		"no settings": {false, report.Recommendation{MaxFailover: "1m"}, false},
	} {
		e := evaluatorOf(t, "row-lease max-failover=1m")
		e.lock.Library = c.library
		c.r.Settings = []report.OptionChange{{Name: "lock-at-most-for", After: "long"}}
		equal(t, name, confirmTakeover(e, &c.r) != nil, fmt.Sprint(c.want))
	}
}

func TestConcessionWhoseSearchEndedEarlyIsUndecided(t *testing.T) {
	e := evaluatorOf(t, "k8s pause=3s max-failover=10s")
	e.undecided = true
	r := requirementsOf(e.lock)
	equal(t, "error", concede(e, r), "<nil>")
	equal(t, "concession, undecided", []any{r.Concession, r.ConcessionUndecided}, "[<nil> true]")
}
