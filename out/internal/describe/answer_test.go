package describe

import (
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"lockcheck/checker"
	"lockcheck/checker/report"
)

// ttlReport returns the report of a library lock under a pause, in which these properties are violated.
func ttlReport(violated ...string) *report.Report {
	r := &report.Report{
		Library: true, Command: "ttl", Model: report.Model{Name: "ttl", Title: "Lease lock", File: "ttl.murphi"},
		Config:          report.Config{Faults: []report.Fault{{Kind: "pause"}}},
		Result:          &checker.Result{Verdict: checker.Safe},
		Meanings:        map[string]report.Meaning{"no-stale-write": {Broken: "stale"}, "grant-exclusion": {Broken: "twice"}},
		OtherConditions: []report.Condition{report.Assumed("the counter is kept", "")},
	}
	for _, name := range []string{"no-stale-write", "grant-exclusion"} {
		q := checker.PropertyResult{Name: name, Kind: "invariant", Decision: checker.Holds}
		if slices.Contains(violated, name) {
			q.Decision = checker.Violated
			q.Trace = &checker.Trace{Steps: []checker.Step{{Fault: "pause"}}}
			r.Result.Verdict = checker.Unsafe
		}
		r.Result.Properties = append(r.Result.Properties, q)
	}
	return r
}

// lines returns each text of some facts after its label.
func lines(facts Facts) (all []string) {
	for _, f := range facts {
		for _, text := range f.Texts {
			all = append(all, f.Label+": "+text)
		}
	}
	return all
}

func wantLines(t *testing.T, facts Facts, want ...string) {
	t.Helper()
	if diff := cmp.Diff(want, lines(facts)); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}

func TestSafeNamesThePartsOfTheFilesFirst(t *testing.T) {
	const sentence, fact = "The result covers the lock at a.yml:2.", "Options: checks the lock at a.yml:2"
	for _, violated := range [][]string{nil, {"no-stale-write"}} {
		r := ttlReport(violated...)
		r.Origins = []string{"checks the lock at a.yml:2", "a.yml:2: ttl 5s is --ttl 5s"}
		a, isSafe := AnswerOf(r), violated == nil
		facts := lines(a.Facts)
		if slices.Contains(a.Sentences, sentence) != isSafe || slices.Contains(facts, fact) == isSafe || !slices.Contains(facts, "Options: "+r.Origins[1]) {
			t.Errorf("with %q violated: got %q and %q", violated, a.Sentences, facts)
		}
	}
}

func TestSafeHasEachCaveatAndConditionOnce(t *testing.T) {
	r := ttlReport()
	r.CaveatList = report.CaveatList{
		{Kind: report.CaveatConfig, Text: "Another file sets it. Name that file.", Fix: "Name that file."},
		report.Labelled(report.CaveatUntested, "crash never fired."),
		report.Assumption(report.CaveatAssumed, "the work is short", "Give yours."),
		{Kind: report.CaveatSliced, Text: "Some variables are not counted."},
	}
	r.Caveats = append(r.CaveatList.Texts(), "A caller added this.")
	r.OtherConditions = append(r.OtherConditions, report.Assumed("the work is short", ""))
	r.Skipped = []report.Skipped{{Name: "recoverable", Flags: "--timing any"}}

	a := AnswerOf(r)
	if !slices.Equal(a.Warnings, r.Caveats[:1]) {
		t.Errorf("the warnings are %q", a.Warnings)
	}
	wantLines(t, a.Facts,
		"Untested: crash never fired",
		"Untested: whether the lock can get stuck for good; that needs --timing any",
		"Assumes: the work is short. Give yours.",
		"Assumes: the counter is kept",
		"Note: A caller added this.",
		"Checked: Lease lock: every order of events")
	if got := DetailsOf(r, a.Sentences, false).Caveats; !slices.Equal(got, []string{"Some variables are not counted."}) {
		t.Errorf("the details have the caveats %q", got)
	}
}

func TestUnsafeHasConditionsOnlyIfItCallsSomethingSafe(t *testing.T) {
	const draw = "Draw: lockcheck graph ttl -o trace.svg"
	wantLines(t, AnswerOf(ttlReport("no-stale-write")).Facts, draw)

	lesser := ttlReport("grant-exclusion")
	lesser.Omissions = []string{"retries"}
	a := AnswerOf(lesser)
	if !slices.Contains(a.Sentences, "Even so, an old holder never overwrites a newer holder's data despite client pauses.") {
		t.Errorf("the sentences are %q", a.Sentences)
	}
	wantLines(t, a.Facts, "Untested: The model leaves out retries", "Assumes: the counter is kept", draw)

	limited := ttlReport("no-stale-write")
	limited.Config.Timing = "bounded"
	limited.Margin = &report.Margin{Fault: "pause", Value: "45s", LastSafe: "29.9s", Below: "30s", FirstUnsafe: "30s", Budget: new(1)}
	if got := lines(AnswerOf(limited).Facts); !strings.Contains(got[0], "under 30s is safe") || got[1] != "Assumes: the counter is kept" {
		t.Errorf("a limit has the facts %q", got)
	}
}

func TestDetailsDoNotCallIgnoredWhatTheLimitUses(t *testing.T) {
	r := ttlReport("no-stale-write")
	r.Exposure = &report.Exposure{Enough: &report.SufficientFault{Fault: "pause", Length: "10s"}}
	r.CaveatList = report.CaveatList{
		{Kind: report.CaveatIgnored, Text: "--ttl 30s has no effect.", About: report.AboutUntimedDuration},
		{Kind: report.CaveatIgnored, Text: "--generators 1 has no effect."},
	}
	if got := DetailsOf(r, nil, false).Caveats; !slices.Equal(got, []string{"--generators 1 has no effect."}) {
		t.Errorf("got %q", got)
	}
}

func TestIncompleteSaysHowToGoOn(t *testing.T) {
	r := ttlReport()
	r.Result = &checker.Result{Verdict: checker.Incomplete, Limit: &checker.Limit{Kind: checker.LimitStates, Value: "10"}}
	r.Alternatives = &report.Alternatives{Smaller: "ttl --faults none", FewerClients: "ttl --clients 2"}
	a := AnswerOf(r)
	wantLines(t, a.Facts, "Next: raise --max-states", "Smaller: lockcheck check ttl --clients 2", "Smaller: lockcheck check ttl --faults none")
	if a.Facts[0].IsCommand() || !a.Facts[1].IsCommand() {
		t.Errorf("only the second is a command: %v", a.Facts)
	}
	if claim := DetailsOf(r, a.Sentences, false).Claim; a.Sentences == nil || claim != nil {
		t.Errorf("the answer says %q, and the details repeat %q", a.Sentences, claim)
	}
}

func TestTerminalCountsOnlyFurtherFaults(t *testing.T) {
	r := ttlReport()
	r.Exposure = &report.Exposure{Property: "no-stale-write", Reading: &report.ReadingJob{Outcome: report.Breaks}, BothAct: &report.FaultEffect{}}
	for _, kind := range []string{"failover", "restart", "partition", "reap"} {
		r.Exposure.Faults = append(r.Exposure.Faults, report.FaultEffect{Kind: kind, Outcome: report.Breaks})
	}
	a := AnswerOf(r)
	if heading, got := a.BriefRisks(3); len(a.Risks) != 6 || !slices.Equal(got, a.Risks) || heading != a.RiskHeading {
		t.Errorf("one further fault is counted: %s %v", heading, got)
	}
	want := []Risk{a.Risks[0], a.Risks[1], a.Risks[2], {Text: "2 more faults can do harm", Flags: "--brief=false"}, a.Risks[5]}
	if _, got := a.BriefRisks(2); !slices.Equal(got, want) {
		t.Errorf("got %v", got)
	}
}

func TestThresholdOpensWithItsGap(t *testing.T) {
	const gap = "one client cannot race; use --clients 2"
	request := ttlReport()
	request.Result = nil
	pause := report.FaultLimit{Fault: "pause", LastSafe: "19.9s", FirstUnsafe: "20s"}

	a := ThresholdOf(&report.Tolerances{Request: request, Limits: []report.FaultLimit{pause}, Limit: report.Undecided(gap)})
	want := []string{"As configured, your lock is safe from a client pause under 20s."}
	if a.Verdict != "INCOMPLETE" || a.Clause != gap || !slices.Equal(a.Warnings, want) {
		t.Errorf("it opens with %s %q and %q", a.Verdict, a.Clause, a.Warnings)
	}
}

func TestFiguresHaveTheConditionsOfACheck(t *testing.T) {
	request := ttlReport()
	request.Result = nil
	request.Ambiguity = "--timeout is no lease."
	limit := report.FaultLimit{Fault: "pause", LastSafe: "19.9s", FirstUnsafe: "20s"}
	tolerances := &report.Tolerances{Request: request, Limits: []report.FaultLimit{limit}}

	a := ThresholdOf(tolerances)
	if a.Clause != "your lock is safe from a client pause under 20s" || !slices.Equal(a.Warnings, []string{request.Ambiguity}) {
		t.Errorf("it opens with %q and %q", a.Clause, a.Warnings)
	}
	wantLines(t, a.Facts(), "Assumes: the counter is kept")

	const caveat = "Caveat: SAFE assumes that the counter is kept."
	for name, facts := range map[string]Facts{
		"the studio": MainTolerances(tolerances),
		"--vary":     VariedThresholdOf(&report.Threshold{Effect: report.NoEffect, Before: request}).Facts(),
		"a map":      MapFacts(&report.Map{Question: request}),
	} {
		if !slices.Contains(lines(facts), caveat) {
			t.Errorf("%s has only %q", name, lines(facts))
		}
	}
}

func TestEachImmunityHasItsConditionOrReason(t *testing.T) {
	r := ttlReport()
	r.Exposure = &report.Exposure{Faults: []report.FaultEffect{
		{Kind: "pause", Outcome: report.Immune, Reason: "it is alone", Assumes: "there is one. Two can race."},
		{Kind: "clock-jump", Outcome: report.Immune, Reason: "it has no clock"},
		{Kind: "crash", Outcome: report.Immune, Reason: "it is alone", Assumes: "there is one. Two can race."},
	}}
	wantLines(t, immunityNotes(r),
		"No effect: A client pause and a client crash cannot affect this lock if there is one. Two can race.",
		"No effect: A clock jump cannot affect this lock: it has no clock.")
}

func TestGoModelGetsTheHintOnLeavingTooSoon(t *testing.T) {
	r := ttlReport("no-stale-write")
	r.GoModel = true
	stuck := r.Violation()
	stuck.Kind = "liveness"
	stuck.Trace.Steps = []checker.Step{{Actor: "A", Party: "A"}, {Actor: "B", Party: "B"}}
	for step, want := range []string{"", "In step 1, A leaves although it holds the lock", "In step 2, B leaves"} {
		stuck.Trace.Why.LeftWithLock = step
		if got := leavingHint(stuck); !strings.HasPrefix(got, want) || (got == "") != (want == "") {
			t.Errorf("got %q, want %q", got, want)
		}
	}
	if got := claimSentences(r); !slices.Contains(got, leavingHint(stuck)) {
		t.Errorf("the long result lacks it: %q", got)
	}
}

func TestAnswerNamesADefaultJobThatItRestsOn(t *testing.T) {
	anyLength := &report.FaultLimit{Flag: "work", LastSafe: "24h"}
	for name, c := range map[string]struct {
		r    *report.Report
		job  report.Job
		work *report.FaultLimit
		want bool
	}{
		"UNSAFE":              {r: ttlReport("no-stale-write"), job: report.Job{Time: "15s", IsDefault: true}, want: true},
		"SAFE":                {r: ttlReport(), job: report.Job{Time: "0s", IsDefault: true}, want: true},
		"the user's job":      {r: ttlReport("no-stale-write"), job: report.Job{Time: "15s"}},
		"UNSAFE with any job": {r: ttlReport("no-stale-write"), job: report.Job{Time: "0s", IsDefault: true}},
		"SAFE with any job":   {r: ttlReport(), job: report.Job{Time: "0s", Flag: "work", IsDefault: true}, work: anyLength},
	} {
		c.r.Job, c.r.Work = &c.job, c.work
		sentences := strings.Join(AnswerOf(c.r).Sentences, " ")
		if got := strings.Contains(sentences, c.job.Time+", the default. Give yours with --job-time."); got != c.want {
			t.Errorf("%s: %s", name, sentences)
		}
	}
}

func TestImmuneHeadlineHasItsCondition(t *testing.T) {
	r := ttlReport()
	r.Qualifier.Mark = report.NotApplicable
	r.OtherConditions = []report.Condition{{Text: "no node has a replica", ExemptsFault: true}, {Text: "a client waits"}}
	if got := HeadlineOf(r).Clause; got != "because these faults cannot affect this lock if no node has a replica" {
		t.Error(got)
	}
}

// Facts returns those of all parts.
func (t *Threshold) Facts() (all Facts) {
	for _, part := range t.Parts {
		all = append(all, part.Facts...)
	}
	return all
}

func TestLimitForAGivenJobIsNotSaidToHoldForAnyJob(t *testing.T) {
	r := ttlReport()
	r.Renewal = &report.Renewal{Lease: "30s", Every: "15s"}
	r.Work = &report.FaultLimit{Flag: "job-time", LastSafe: "24h"}
	r.Margin = &report.Margin{Fault: "pause", LastSafe: "14s", Below: "15s", FirstUnsafe: "15s", Budget: new(1), WorkFlag: "job-time", WorkTime: "4m", WorkSteps: 1}
	if got := whole(AnswerOf(r)); !strings.Contains(got, "if the work takes 4m") || strings.Contains(got, "any length") {
		t.Error(got)
	}
}

func TestSearchForSettingsIsACommand(t *testing.T) {
	r := ttlReport("no-stale-write")
	r.Command = "ttl --outage 5s"
	r.SettingsCommand = r.Command
	isSearch := func(f Fact) bool { return f.IsCommand() && f.Texts[0] == "lockcheck threshold ttl --outage 5s" }
	if got := nextSteps(r); len(filter(got, isSearch)) != 1 {
		t.Errorf("got %v", got)
	}
}
