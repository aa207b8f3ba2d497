package describe

import (
	"slices"
	"strings"
	"testing"

	"lockcheck/checker"
	"lockcheck/checker/report"
)

var (
	noDrift    = report.Default{Flag: "drift", Value: "0%", Text: "clock drift", IsZero: true}
	noLatency  = report.Default{Flag: "travel", Value: "0s", Text: "latency", IsZero: true}
	noShutdown = report.Default{Flag: "shutdown", Value: "0s", Text: "shutdown delay", IsZero: true}
	ourLease   = report.Default{Flag: "ttl", Value: "30s", Text: "a lease of 30s", IsLease: true}
)

// assuming returns the caveats of a check that rests on some defaults.
func assuming(defaults ...report.Default) report.CaveatList {
	all := report.Defaults(defaults)
	return report.CaveatList{{Kind: report.CaveatAssumed, Text: "SAFE assumes all defaults.", Brief: all.String(), Defaults: &all}}
}

// whole returns all that an answer says.
func whole(a *Answer) string {
	return strings.Join(slices.Concat([]string{a.Clause}, a.Sentences, lines(a.Facts)), "\n")
}

func TestTimeToStopStandsOnce(t *testing.T) {
	r := ttlReport()
	r.Config.Durations = []report.Duration{{Flag: "shutdown", Value: "0s", Default: true}}
	r.CaveatList = assuming(noShutdown, noDrift)
	if got := whole(AnswerOf(r)); !strings.Contains(got, "Assumes: no shutdown delay (--shutdown) or clock drift (--drift)") {
		t.Errorf("without a limit:\n%s", got)
	}

	r.Work = &report.FaultLimit{Flag: "shutdown", LastSafe: "99ms", FirstUnsafe: "100ms"}
	margin := &report.Margin{Fault: "pause", LastSafe: "12.9s", Below: "13s", FirstUnsafe: "13s", Budget: new(1), WorkFlag: "shutdown", WorkTime: "0s"}
	for _, r.Margin = range []*report.Margin{nil, margin} {
		got := whole(AnswerOf(r))
		if strings.Count(got, "100ms") != 1 || !strings.Contains(got, "in under 100ms") || strings.Count(got, "--shutdown") != 1 || !strings.Contains(got, "Assumes: no clock drift (--drift)\n") {
			t.Errorf("with the margin %v:\n%s", r.Margin, got)
		}
	}
	if got := whole(AnswerOf(r)); strings.Count(got, "the leader stops") != 1 || !strings.Contains(got, "A pause of 13s is unsafe.") {
		t.Errorf("beside a margin:\n%s", got)
	}
	if got := DetailsOf(r, nil, false).Caveats; !slices.Equal(got, r.CaveatList.Texts()) {
		t.Errorf("the details have the caveats %q", got)
	}
}

func TestOverrunStandsOnce(t *testing.T) {
	r := ttlReport("no-stale-write")
	r.Origins = []string{report.OverrunOrigin + "--ttl 10s"}
	if got := whole(BriefAnswerOf(r)); strings.Count(got, "outlast") != 1 {
		t.Errorf("without a longer lease:\n%s", got)
	}
	r.Exposure = &report.Exposure{Lease: &report.LongerLease{Option: "ttl", Value: "19s", Work: "15s"}}
	if got := whole(BriefAnswerOf(r)); strings.Count(got, "outlast") != 1 {
		t.Errorf("with one:\n%s", got)
	}
	if got := whole(AnswerOf(r)); !strings.Contains(got, r.Origins[0]) {
		t.Errorf("the long form:\n%s", got)
	}
}

func TestMissedRequirementStandsOnce(t *testing.T) {
	r := ttlReport("no-stale-write", "grant-exclusion")
	r.Requirements = []report.Requirement{
		{Flag: "outage", Value: "2s", Property: "no-stale-write", Verdict: checker.Unsafe},
		{Flag: "max-failover", Value: "60s", Property: "grant-exclusion", Verdict: checker.Unsafe},
	}
	if got := whole(BriefAnswerOf(r)); strings.Count(got, "2s") != 1 || strings.Count(got, "longer than you allow") != 1 {
		t.Error(got)
	}
}

func TestOptionWithoutItsRequirementIsEchoedOnlyInTheLongForm(t *testing.T) {
	r := ttlReport("no-stale-write")
	r.Origins = []string{"--probes 3" + report.AvailabilityOrigin + "it ends a dead connection"}
	if got := whole(BriefAnswerOf(r)); strings.Contains(got, "--probes") {
		t.Errorf("without a requirement:\n%s", got)
	}
	if got := whole(AnswerOf(r)); !strings.Contains(got, "--probes") {
		t.Errorf("the long form:\n%s", got)
	}
	r.Requirements = []report.Requirement{{Flag: "outage", Value: "2s", Verdict: checker.Safe}}
	if got := whole(BriefAnswerOf(r)); !strings.Contains(got, "--probes") {
		t.Errorf("with one:\n%s", got)
	}
}

func TestTakeoverLeavesItsConditionsToTheList(t *testing.T) {
	figures := &report.Availability{OutvotesStepBack: true, Waits: []report.Wait{{Longest: "10s"}}}
	for _, verdict := range []checker.Verdict{checker.Safe, checker.Unsafe} {
		r := ttlReport("no-stale-write")
		r.Requirements = []report.Requirement{{Flag: "max-failover", Verdict: verdict, Availability: figures, Figure: figures.FailoverText()}}
		if got := whole(BriefAnswerOf(r)); strings.Contains(got, "every node") || !strings.Contains(got, "10s") {
			t.Errorf("beside a takeover that is %v:\n%s", verdict, got)
		}
	}
}

func TestTakeoverIsNotListedAmongTheFaults(t *testing.T) {
	r := ttlReport("no-stale-write")
	r.Config.Faults = []report.Fault{{Kind: "pause"}}
	r.Requirements = []report.Requirement{{Flag: "outage", Value: "6s"}, {Flag: "max-failover", Value: "30s"}}
	const want = "a pause or an outage of 6s, each alone, and separately for a takeover within 30s"
	if got := separateChecks(r, []string{"a pause"}); got != want {
		t.Errorf("got %q", got)
	}

	r.Requirements = r.Requirements[1:]
	if got := separateChecks(r, nil); got != "a takeover within 30s" {
		t.Errorf("by itself: %q", got)
	}
}

func TestPictureListsEachRequirement(t *testing.T) {
	r := ttlReport("no-stale-write")
	r.Config.Timing = "bounded"
	r.Requirements = []report.Requirement{{Flag: "outage", Value: "6s"}, {Flag: "max-failover", Value: "30s"}}
	if got := CheckedDurations(r, nil); !strings.Contains(got, "an outage of 6s; a takeover within 30s") {
		t.Errorf("got %q", got)
	}
}

func TestLimitRepeatsOnlyASizeThatNobodyGave(t *testing.T) {
	r := ttlReport("no-stale-write")
	r.Margin = &report.Margin{Flag: "max-pause", Fault: "pause", Value: "12s", LastSafe: "4.999s", FirstUnsafe: "5s", Below: "5s", Budget: new(1)}
	for _, isDefault := range []bool{true, false} {
		r.Config.Durations = []report.Duration{{Flag: "max-pause", Value: "12s", Default: isDefault}}
		if got := MarginText(r); strings.Contains(got, "12s") != isDefault {
			t.Errorf("the size is a default: %t, in %q", isDefault, got)
		}
	}
}

func TestExampleLeaseStandsOnlyInTheHeadline(t *testing.T) {
	r := ttlReport()
	r.ExampleLease = "30s"
	r.Config.Durations = []report.Duration{{Flag: "ttl", Value: "30s", Role: report.LeaseRole}}
	r.CaveatList = assuming(ourLease)
	if got := whole(AnswerOf(r)); strings.Count(got, "lease of 30s") != 1 || !strings.Contains(got, "example lease of 30s (--ttl)") {
		t.Error(got)
	}
	r.Vacuous = report.OneClient // that takes its place in the headline
	if got := whole(AnswerOf(r)); !strings.Contains(got, "Assumes: a lease of 30s (--ttl)") {
		t.Error(got)
	}
}

func TestBriefAnswerHasTheGistOfEachCondition(t *testing.T) {
	r := ttlReport()
	r.CaveatList = report.CaveatList{{Kind: report.CaveatPrecondition, Text: "The result assumes that a client waits.", Gist: "a client waits"}}
	r.Config.Params = []report.Param{{Flag: "clients", Value: "2"}}
	r.Exposure = &report.Exposure{Timed: true, Faults: []report.FaultEffect{{Kind: "crash", Outcome: report.Harmless}, {Kind: "loss", Outcome: report.NotModelled}}}
	wantLines(t, BriefAnswerOf(r).Facts,
		"Assumes: a client waits", "Assumes: the counter is kept", "Left out: lost messages", "Checked: Lease lock, for 2 clients")
	wantLines(t, AnswerOf(r).Facts,
		"Assumes: The result assumes that a client waits", "Assumes: the counter is kept",
		"Harmless: client crashes, each alone; check one to see its conditions",
		"Left out: not checked: lost messages", "Checked: Lease lock: every order of events for 2 clients")
}

func TestBriefRisksStateACommonHarmOnce(t *testing.T) {
	r := ttlReport()
	r.Exposure = &report.Exposure{Property: "no-stale-write"}
	for _, kind := range []string{"partition", "reap", "loss"} {
		r.Exposure.Faults = append(r.Exposure.Faults, report.FaultEffect{Kind: kind, Outcome: report.Breaks, Combined: kind == "partition"})
	}
	heading, risks := AnswerOf(r).BriefRisks(1)
	if heading != "But outside this check, these can overwrite data:" || risks[0].Text != "a network partition, with your pause" || risks[1].Text != "2 more faults" {
		t.Errorf("got %s %v", heading, risks)
	}

	r.Exposure.Faults[2].Outcome, r.Exposure.Faults[2].Property = report.Minor, "grant-exclusion"
	heading, risks = AnswerOf(r).BriefRisks(1)
	if heading != "But outside this check:" || risks[0].Text != "a network partition, with your pause, can overwrite data" {
		t.Errorf("with several harms, got %s %v", heading, risks)
	}
}

func TestBriefThresholdDoesNotRepeatItsHeadline(t *testing.T) {
	request := ttlReport()
	request.Result, request.OtherConditions = nil, nil
	request.CaveatList = assuming(noShutdown, noDrift)
	tolerances := &report.Tolerances{
		Request: request, Fatal: []string{"reap"}, Survived: []string{"pause", "crash"},
		Work: &report.Duration{Flag: "shutdown", Value: "0s", Default: true},
		Limits: []report.FaultLimit{
			{Fault: "pause", LastSafe: "12.9s", FirstUnsafe: "13s"}, {Fault: "delay", LastSafe: "12.9s", FirstUnsafe: "13s"},
		},
	}
	items := func(a *Threshold) (all []string) {
		for _, list := range a.Parts[1].Lists {
			all = append(all, list.Items...)
		}
		return all
	}

	a := BriefThresholdOf(tolerances)
	if !strings.HasSuffix(a.Clause, "under 13s if the leader stops at once (--shutdown)") || !slices.Equal(a.Warnings, []string{"NOT safe from a deleted lock"}) {
		t.Errorf("it opens with %q and %q", a.Clause, a.Warnings)
	}
	if got, want := items(a), []string{"a delayed message under 13s", "a client crash"}; !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
	wantLines(t, a.Facts(), "Assumes: no clock drift (--drift)")

	a = ThresholdOf(tolerances)
	if got := items(a); len(got) != 3 || got[0] != "a client pause or delayed message under 13s" {
		t.Errorf("the long form has %q", got)
	}
	wantLines(t, a.Facts(), "Assumes: no shutdown delay (--shutdown) or clock drift (--drift)")
}

// choiceOf returns a choice among locks that are SAFE under a pause, each with its caveats.
func choiceOf(caveats ...report.CaveatList) *report.Matrix {
	m := &report.Matrix{Selected: true, Choice: &report.Choice{}}
	for i, list := range caveats {
		row := withReport(lock(string(rune('a'+i)), "sss"), "pause", &report.Report{CaveatList: list})
		row.Cells = row.Cells[:1]
		m.Choice.Locks = append(m.Choice.Locks, report.Candidate{MatrixRow: row})
	}
	return m
}

func TestChoiceMergesConditionsByTheirIdentity(t *testing.T) {
	ofStore := func(text, gist string) report.Caveat {
		return report.Caveat{Kind: report.CaveatPrecondition, About: report.AboutStoreInTakeover, Text: text, Gist: gist}
	}
	someLatency := report.Default{Flag: "travel", Value: "10ms", Text: "a latency of up to 10ms"}
	m := choiceOf(
		append(assuming(ourLease, noDrift, noLatency), ofStore("The store is up.", "")),
		append(assuming(noShutdown, noDrift, someLatency), ofStore("An election prolongs it.", "the store is up, with no election")))

	const zeros = "Assumes: no clock drift (--drift) or shutdown delay (--shutdown)"
	wantLines(t, BriefTableOf(m).Facts,
		zeros, "Assumes: the store is up, with no election", "Assumes: a: no latency (--travel)", "Assumes: b: a latency of up to 10ms (--travel)")
	wantLines(t, TableOf(m).Facts,
		zeros, "Assumes: a: no latency (--travel); the store is up", "Assumes: b: a latency of up to 10ms (--travel); an election prolongs it")
}

func TestChoiceExplainsTheWordsOfItsRequirements(t *testing.T) {
	m := choiceOf(nil, nil)
	m.Choice.MaxFailover = "60s"
	for i, verdict := range []checker.Verdict{checker.Safe, checker.Unsafe} {
		takeover := report.Requirement{Flag: failoverFlag, Verdict: verdict, Availability: &report.Availability{Longest: "30s"}}
		m.Choice.Locks[i].Check = &report.Compared{Report: &report.Report{Result: &checker.Result{Verdict: verdict}, Requirements: []report.Requirement{takeover}}}
	}
	m.Choice.Locks[1].Offer = &report.Offer{}
	m.Choice.Locks[0].Caveats, m.Choice.Locks[1].Caveats = map[string]report.CaveatList{}, map[string]report.CaveatList{}

	var explained []string
	for _, term := range TableOf(m).Legend {
		explained = append(explained, term.Word)
	}
	if want := []string{"SAFE", "OK", "LATE", "unknown"}; !slices.Equal(explained, want) {
		t.Errorf("the legend has %q, want %q", explained, want)
	}
}

func TestLegendOfAChoiceSaysWhetherTheSizeItselfIsSafe(t *testing.T) {
	for want, margin := range map[string]report.Margin{
		"if the fault is under that size":   {LastSafe: "4.999s", FirstUnsafe: "5s", Below: "5s"},
		"if the fault is at most that size": {LastSafe: "5s", End: "5s"},
	} {
		m := choiceOf(nil)
		m.Choice.Locks[0].Cells[0].Check.Report.Margin = &margin
		if legend := BriefTableOf(m).Legend; len(legend) != 1 || !strings.HasSuffix(legend[0].Meaning, want) {
			t.Errorf("got %v, want %q", legend, want)
		}
	}
}

func TestBriefTableOmitsWhatOnlyQualifiesAnUnsafe(t *testing.T) {
	row := withReport(lock("a", "Uss"), "pause", &report.Report{OnlyIf: "it lasts"})
	m := &report.Matrix{Selected: true, Rows: []report.MatrixRow{row}}
	if table := BriefTableOf(m); table.Notes != nil || !table.IsAbridged {
		t.Errorf("got %t and %q", table.IsAbridged, table.Notes)
	}
	if got := TableOf(m).Notes; !slices.Equal(got, []string{"only if it lasts"}) {
		t.Errorf("the long form has %q", got)
	}
}

func TestBriefTableSaysThatItIsAbridged(t *testing.T) {
	row := withReport(lock("a", "ssU"), "pause", &report.Report{OtherConditions: []report.Condition{report.Assumed("requests time out", "Set a timeout.")}})
	row.Backend = ""
	m := &report.Matrix{Selected: true, Rows: []report.MatrixRow{row}}
	if table := BriefTableOf(m); !table.IsAbridged || !slices.Equal(table.Notes, []string{"if requests time out"}) {
		t.Errorf("got %t and %q", table.IsAbridged, table.Notes)
	}
	if table := TableOf(m); table.IsAbridged || !slices.Equal(table.Notes, []string{"if requests time out. Set a timeout."}) {
		t.Errorf("the long form has %t and %q", table.IsAbridged, table.Notes)
	}
}

func TestHeadlineLeavesAServersVersionToItsNote(t *testing.T) {
	for namesVersion, want := range map[bool]string{true: "a is SAFE;", false: "a is SAFE if it runs 3.5;"} {
		exempt := report.Assumed("it runs 3.5", "")
		exempt.ExemptsFault, exempt.NamesVersion = true, namesVersion
		row := withReport(lock("a", "sss"), "crash", &report.Report{OtherConditions: []report.Condition{exempt}})
		row.Cell("crash").Qualifier.Mark = report.NotApplicable
		table := TableOf(&report.Matrix{Selected: true, Rows: []report.MatrixRow{row, lock("b", "sUU")}})
		if !strings.Contains(table.Headline, want) || !slices.Equal(table.Notes, []string{"if it runs 3.5"}) {
			t.Errorf("got %q and %q", table.Headline, table.Notes)
		}
	}
}

func TestCellNamesAStuckLockBesideItsHarm(t *testing.T) {
	row := lock("a", "Urr")
	row.Cells[0].AlsoStuck, row.Cells[1].AlsoStuck, row.Cells[2].AlsoStuck = true, true, true
	row.Cells[2].Also = "stuck"
	m := &report.Matrix{Selected: true, Rows: []report.MatrixRow{row}}
	for i, want := range []string{"UNSAFE, stuck", "repeats, stuck", "repeats, stuck"} {
		if got := Cell(m, &row.Cells[i]); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
	if legend := TableOf(m).Legend; !strings.HasSuffix(legend[len(legend)-1].Word, "stuck") {
		t.Errorf("the legend is %v", legend)
	}
}

func TestAdjustmentStandsOnce(t *testing.T) {
	const adjustment = "the product rounds the lease down"
	caveat := report.Caveat{Kind: report.CaveatIgnored, Text: "Adjusted: " + adjustment + ".", Brief: adjustment, About: report.AboutAdjustment}
	for _, caveats := range []report.CaveatList{nil, {caveat}} {
		r := ttlReport("no-stale-write")
		r.Margin = &report.Margin{Fault: "pause", LastSafe: "2.499s", Below: "2.5s"}
		r.CaveatList = caveats
		r.Notes = []string{adjustment}
		r.Config.Adjustments = r.Notes
		if got := whole(BriefAnswerOf(r)); strings.Count(got, adjustment) != 1 {
			t.Errorf("with %d caveats:\n%s", len(caveats), got)
		}
	}
}

func TestMissedOutageSaysWhatItCosts(t *testing.T) {
	r := ttlReport("no-stale-write")
	r.Requirements = []report.Requirement{{Flag: "outage", Value: "12s", Verdict: checker.Unsafe, Figure: "the holder keeps the lock for 7s"}}
	if got := whole(BriefAnswerOf(r)); !strings.Contains(got, "for 7s. Your outage is long enough to cost the lock.") {
		t.Error(got)
	}
}

func TestConcessionNamesEachFaultThatItCostsOnce(t *testing.T) {
	for _, c := range []struct {
		concession report.Concession
		want       string
	}{
		{report.Concession{Headroom: true}, ""},
		{report.Concession{Partition: true, NoLongerSurvived: []string{"partition"}}, ""},
		{report.Concession{Partition: true, NoLongerSurvived: []string{"loss", "partition"}}, "a lost message."},
		{report.Concession{Headroom: true, NoLongerSurvived: []string{"partition"}}, "a network partition."},
	} {
		tolerances := &report.Tolerances{Request: ttlReport("no-stale-write"), Recommendation: &report.Recommendation{Concession: &c.concession}}
		got := strings.Join(lines(concessionFacts(tolerances)), "\n")
		_, cost, _ := strings.Cut(got, "are not safe from ")
		if cost, _, _ = strings.Cut(cost, "\n"); cost != c.want {
			t.Errorf("%+v:\n%s", c.concession, got)
		}
	}
}

func TestFixSaysWhyItsCheckFails(t *testing.T) {
	for _, harm := range []*report.HiddenHarm{nil, {Flags: "--clients 3", Property: "no-stale-write"}} {
		r := ttlReport("no-stale-write")
		r.Exposure = &report.Exposure{Fix: &report.Fix{Title: "fence writes", Command: "ttl --fencing", FailsWith: harm}}
		for _, facts := range []Facts{fixFacts(r), faultTableNotes(&report.Explanation{Report: r, Sets: &report.FaultSets{}})} {
			got := strings.Join(lines(facts), "\n")
			if strings.Contains(got, "Even so: With --clients 3, an old holder") != (harm != nil) {
				t.Errorf("%+v:\n%s", harm, got)
			}
		}
		if got := strings.Join(lines(fixFacts(r)), "\n"); strings.Contains(got, "Verify") != (harm == nil) {
			t.Errorf("%+v:\n%s", harm, got)
		}
	}
}

func TestUnchangedOutageFigureStandsOnlyAmongTheRisks(t *testing.T) {
	for _, c := range []struct {
		before, maxFailover string
		want                int
	}{{"0s", "45s", 0}, {"3s", "45s", 1}, {"0s", "", 1}} {
		r := &report.Recommendation{
			Trade: true, MaxFailover: c.maxFailover,
			Figures: []report.FigureChange{{Figure: "outage", Kind: report.OutageSilent, Before: c.before, After: "0s"}},
			Risks:   []report.OutageRisk{{Kind: report.OutageSilent, From: "0s"}},
		}
		if got := figureChanges(r, "work"); len(got) != c.want {
			t.Errorf("%+v: got %q", c, got)
		}
	}
}

// causedBy returns the report of a violation whose run has one fault, and then an expiry.
func causedBy(fault checker.Step) *report.Report {
	r := ttlReport("no-stale-write")
	r.Config.Faults = []report.Fault{{Kind: fault.Fault}}
	r.NeededFaults = []string{fault.Fault}
	r.Violation().Trace = &checker.Trace{Steps: []checker.Step{fault, {Roles: []string{"expire"}}}}
	return r
}

func TestCauseNamesTheDriftOfATimedCheck(t *testing.T) {
	const plain = "All it takes is a network partition."
	for _, c := range []struct {
		timing string
		drift  report.Duration
		want   string
	}{
		{"bounded", report.Duration{Flag: "drift", Value: "12%"}, "With a clock drift of 12%, all it takes is a network partition."},
		{"bounded", report.Duration{Flag: "drift", Value: "0%"}, plain},
		{"bounded", report.Duration{Flag: "drift", Value: "12%", Unused: true}, plain},
		{"any", report.Duration{Flag: "drift", Value: "12%"}, plain},
	} {
		r := causedBy(checker.Step{Fault: "partition"})
		r.Config.Timing, r.Config.Durations = c.timing, []report.Duration{c.drift}
		if got := leadCause(r); got != c.want {
			t.Errorf("%s, %+v: got %q", c.timing, c.drift, got)
		}
	}
}

func TestCauseSaysOnceThatItsFaultMustLast(t *testing.T) {
	for _, fault := range []checker.Step{{Fault: "partition"}, {Fault: "loss", Roles: []string{"all-keep-alives"}}} {
		r := causedBy(fault)
		r.OnlyIf = "the fault lasts until the session expires"
		if got := leadCause(r); strings.Count(got, "session") != 1 {
			t.Error(got)
		}
	}
}

func TestThresholdListsOnlyTheFaultsThatItsHeadlineCounts(t *testing.T) {
	tolerances := &report.Tolerances{Request: ttlReport(), Fatal: []string{"failover", "partition", "restart", "reap", "loss", "crash"}}
	headline, _ := tolerancesExcept(tolerances)
	if !strings.HasSuffix(headline, " more") {
		t.Fatalf("%q counts no fault", headline)
	}
	list := strings.Join(unsafeList(brief, tolerances).Items, "\n")
	for _, kind := range tolerances.Fatal {
		fault := faultOf(tolerances.Request, kind)
		if strings.Contains(headline, fault.Short) == strings.Contains(list, fault.Name) {
			t.Errorf("%s does not stand once in %q and %q", kind, headline, list)
		}
	}

	tolerances.Recommendation = &report.Recommendation{Pause: "25s", Settings: []report.OptionChange{{Name: "ttl"}}}
	if heading := unsafeList(brief, tolerances).Heading; !strings.Contains(heading, "these too") {
		t.Errorf("%q reads as the whole list", heading)
	}
}

func TestThresholdStatesTheLostUpdateOnce(t *testing.T) {
	tolerances := &report.Tolerances{
		Request:  ttlReport(),
		Exposure: &report.Exposure{Reading: &report.ReadingJob{Outcome: report.Breaks, Flags: "--reads fenced"}},
	}
	got := strings.Join(slices.Concat(unsafeList(brief, tolerances).Items, lines(toleranceFix(tolerances))), "\n")
	if strings.Count(got, "update") != 1 || !strings.Contains(got, "--reads fenced") {
		t.Error(got)
	}
}

func TestEachFixSaysWhatTheSearchBehindItFoundOrLeftUndecided(t *testing.T) {
	for want, fix := range map[string]report.Fix{
		"Whether this fix works with 3 clients is undecided.": {UndecidedWith: []string{"3 clients"}},
		"With --clients 3, an old holder":                     {FailsWith: &report.HiddenHarm{Flags: "--clients 3", Property: "no-stale-write"}},
	} {
		r := ttlReport("no-stale-write")
		fix.Title, fix.Command = "fence writes", "ttl --fencing"
		r.Exposure = &report.Exposure{Fix: &fix}
		if got := strings.Join(lines(faultTableNotes(&report.Explanation{Report: r, Sets: &report.FaultSets{}})), "\n"); !strings.Contains(got, want) {
			t.Errorf("explain lacks %q:\n%s", want, got)
		}
		for _, facts := range []Facts{fixFacts(r), FindingOf(1, report.Flaw{Report: r}).Facts()} {
			got := strings.Join(lines(facts), "\n")
			if !strings.Contains(got, want) || strings.Contains(got, "Verify") != (fix.FailsWith == nil) {
				t.Errorf("want %q:\n%s", want, got)
			}
		}
	}
}

func TestUndecidedConcessionIsNamed(t *testing.T) {
	tolerances := &report.Tolerances{Request: ttlReport(), Recommendation: &report.Recommendation{ConcessionUndecided: true}}
	if got := strings.Join(lines(toleranceConditions(brief, tolerances)), "\n"); !strings.Contains(got, "Undecided: whether settings with less") {
		t.Error(got)
	}
}

func TestUndecidedWorkLeavesTheLimitOfAFaultStanding(t *testing.T) {
	for faultIsOpen, want := range map[bool]string{false: "how long the work may take", true: "up to which duration the lock is safe"} {
		r := ttlReport()
		r.Config.Timing = "bounded"
		r.Work = &report.FaultLimit{Undecided: true}
		r.Single = &report.FaultLimit{Undecided: faultIsOpen}
		if got := strings.Join(lines(undecidedFacts(r)), "\n"); got != "Undecided: "+want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

func TestSafeAtItsRoundedLimitNamesTheUnsafeLength(t *testing.T) {
	for checked, want := range map[string]string{"24.4s": "A pause under 24.5s is safe.", "24.5s": "A pause of 24.6s is unsafe.", "24.55s": "A pause of 24.6s is unsafe."} {
		r := ttlReport()
		r.Margin = &report.Margin{Fault: "pause", Budget: new(1), Value: checked, LastSafe: "24.59s", Below: "24.5s", FirstUnsafe: "24.6s"}
		if got := marginBesideHeadline(r); got != want {
			t.Errorf("%s: got %q", checked, got)
		}
	}
}
