package availability

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"lockcheck/checker"
	"lockcheck/checker/plan/subject"
	"lockcheck/checker/report"
	"lockcheck/checker/request"
)

func TestWhichRequirementsCanBeDecided(t *testing.T) {
	const wantDuration = "want a duration of at most 24h"
	for _, c := range []struct{ name, words, flag, err string }{
		{"k8s", "outage=0s max-failover=24h", "", ""},
		{"k8s", "outage=-1ns", "outage", wantDuration},
		{"k8s", "outage=10", "outage", wantDuration},
		{"k8s", "outage=1s max-failover=24h1ns", "max-failover", wantDuration},
		{"k8s", "outage=1s outage-kind=all", "", ""},
		{"k8s", "outage=1s outage-kind=silent", "", ""},
		{"k8s", "outage=1s outage-kind=slow", "outage-kind", "want fail, hang"},
		{"k8s", "outage-kind=silent", "outage-kind", "needs the length"},
		{"k8s", "max-failover=1m retry-period=500ms", "max-failover", "below 1s"},
		{"redis", "outage=1s", "outage", "redis never renews its lock"},
		{"redis", "max-failover=1s", "", ""},
		{"mysql", "outage=1s", "outage", "(--faults partition). The products with such a model are"},
		{"mysql", "max-failover=1h", "", ""}, // wait_timeout is 8h, so it is missed whatever a query adds
		{"mysql", "max-failover=8h", "max-failover", "the takeover time is unknown"},
	} {
		flag, _, err := validate(catalogued(t, c.name, c.words))
		expect(t, c.name+" "+c.words, flag, c.flag)
		expectError(t, c.name+" "+c.words, err, c.err)
	}
}

func TestWhichModelDecidesATakeover(t *testing.T) {
	const endless = "loop/declared.murphi crash map[expires:false max-failover:40s]"
	library := declaring(t, byLease, "max-failover=40s")
	users := annotated(t, `--! takeover TTL "it expires"`, "max-failover=40s")
	stepped := report.Wait{Longest: "35s", Setback: "5s", Steps: report.StepsBack{Clocks: 3, Timers: 2}}
	redisson := func(limit string) *subject.Config {
		return catalogued(t, "redisson", "faults=clock-jump=1 max-jump=5s max-failover="+limit)
	}
	for _, c := range []struct {
		name  string
		lock  *subject.Config
		worst report.Wait
		want  string
	}{
		{"declared", library, report.Wait{Longest: "30s"}, "loop/declared.murphi crash map[max-failover:40s wait:30s]"},
		{"declared endless", declaring(t, "waits: [{never: true}]", "max-failover=40s"), report.Wait{Never: true}, endless},
		{"a fraction rounds down", declaring(t, byLease, "max-failover=29.9999s"), report.Wait{}, "loop/declared.murphi crash map[max-failover:29.999s wait:30s]"},
		{"the limit stays as typed", declaring(t, byLease, "max-failover=60s"), report.Wait{}, "loop/declared.murphi crash map[max-failover:60s wait:30s]"},
		{"a step back", library, stepped, "loop/stepped.murphi crash,clock-jump map[clocks:3 max-failover:40s setback:5s timers:2 wait:30s]"},

		{"the rules agree", users, report.Wait{Longest: "30s"}, "loop/declared.murphi crash map[max-failover:40s wait:30s]"},
		{"they never free the lock", users, report.Wait{Never: true}, endless},
		{"they exceed the limit", users, report.Wait{Exceeds: "40s"}, endless},
		{"they exceed only the declaration", users, report.Wait{Longest: "40s", AtMost: true}, "loop/declared.murphi crash map[max-failover:40s wait:40s]"},

		{"an undecided loop leaves time for the step", redisson("40s"), report.Wait{}, "loop/expire.murphi crash map[lease:30s max-failover:35s renew:10.1s]"},
		{"or none is left", redisson("4s"), report.Wait{}, "loop/expire.murphi crash map[lease:30s max-failover:0s renew:10.1s]"},
	} {
		loops := scriptLoops(t, checker.Safe)
		figures := &report.Availability{Waits: []report.Wait{c.worst}}
		check := faked(c.lock)
		r, _, err := requirements(&c.lock.Request)[0].check(t.Context(), check, figures, Confirmation{})
		if err != nil {
			t.Fatal(c.name, err)
		}

		// A replay must find the same model.
		r.Requirements = []report.Requirement{{Availability: figures}}
		again, found := LoopOf(check, r)
		expect(t, c.name+": found again", []any{found, len(loops.searched)}, "[true 1]")
		for _, loop := range append(loops.searched, again) {
			expect(t, c.name, fmt.Sprint(loop.Target.File, " ", loop.Request.Faults, " ", loop.Request.Params), c.want)
		}
	}
}

func TestLoopOfAReportWithoutFigures(t *testing.T) {
	check := faked(catalogued(t, "k8s", "outage=1s max-failover=1m"))
	for file, want := range map[string]string{"deadline.murphi": "true", "poll.murphi": "true", "k8s-lease.murphi": "false"} {
		r := &report.Report{}
		r.Model.File = file
		_, found := LoopOf(check, r)
		expect(t, file, found, want)
	}
}

func TestSearchOfAnOutage(t *testing.T) {
	for _, c := range []struct {
		name, words string
		maxStates   int64
		want        string // the faults, the outage, the bound on zones, and what the product assumes
	}{
		{"k8s", "outage=1.0005s", 0, "[outage,hang 1.0005s 100000 ]"},
		{"k8s", "outage=1s outage-kind=silent", 9, "[silent 1s 9 ]"},
		{"etcd-go", "outage=1s outage-kind=fail", 0, "[outage 1s 5000 the client uses gRPC's default backoff]"},
	} {
		loops := scriptLoops(t, checker.Safe)
		lock := catalogued(t, c.name, c.words)
		lock.Request.MaxStates = c.maxStates
		figures := &report.Availability{Waits: []report.Wait{{Exceeds: "1s"}}} // they concern only a takeover
		_, assumes, err := requirements(&lock.Request)[0].check(t.Context(), faked(lock), figures, Confirmation{})
		if err != nil {
			t.Fatal(c.name, err)
		}
		loop := loops.searched[0].Request
		expect(t, c.name+" "+c.words, []any{loop.Faults, loop.Params["outage"], loops.settings.MaxStates, assumes}, c.want)
	}
}

// mentioned returns those phrases that occur in the texts.
func mentioned(texts []string, phrases ...string) []string {
	return slices.DeleteFunc(phrases, func(phrase string) bool { return !strings.Contains(strings.Join(texts, "\n"), phrase) })
}

func TestWorstOfSafetyAndAvailabilityIsShown(t *testing.T) {
	safe, unsafe := checker.Result{Verdict: checker.Safe}, checker.Result{Verdict: checker.Unsafe}
	stopped := checker.Result{Verdict: checker.Incomplete, Limit: &checker.Limit{}}
	notRun := checker.Result{Verdict: checker.Incomplete}
	for _, c := range []struct {
		name      string
		implied   bool // the user did not ask about safety
		safety    checker.Result
		loop      checker.Verdict
		want      checker.Verdict
		showsLoop bool
		says      string
	}{
		{"both hold", false, safe, checker.Safe, checker.Safe, false, "[]"},
		{"late", false, safe, checker.Unsafe, checker.Unsafe, true, "[threshold LOCK]"},
		{"undecided takeover", false, safe, checker.Incomplete, checker.Incomplete, true, "[]"},
		{"undecided safety", false, stopped, checker.Safe, checker.Incomplete, false, "[]"},
		{"late, whatever safety is", false, stopped, checker.Unsafe, checker.Unsafe, true, "[threshold LOCK]"},
		{"both fail", false, unsafe, checker.Unsafe, checker.Unsafe, false, "[]"},

		{"only availability", true, safe, checker.Safe, checker.Safe, true, "[Safety under faults]"},
		{"only availability, late", true, safe, checker.Unsafe, checker.Unsafe, true, "[threshold LOCK]"},
		{"unsafe without a fault", true, unsafe, checker.Safe, checker.Unsafe, false, "[]"},
		{"a limit may hide that", true, stopped, checker.Safe, checker.Incomplete, false, "[is undecided]"},
		{"safety cannot be checked", true, notRun, checker.Safe, checker.Safe, true, "[Safety under faults is undecided]"},
	} {
		lock := declaring(t, byLease, "max-failover=40s")
		lock.Implied = c.implied
		safety := &report.Report{Result: &c.safety}
		scriptLoops(t, c.loop)
		r := noError(Check(t.Context(), faked(lock), safety, Confirmation{}))
		if r.Result.Verdict != c.want || (r != safety) != c.showsLoop || r.Requirements[0].Verdict != c.loop {
			t.Errorf("%s: got %v from %q, and %v", c.name, r.Result.Verdict, r.Model.File, r.Requirements)
		}
		expect(t, c.name, mentioned(slices.Concat(r.Caveats, r.Notes), "Safety under faults", "is undecided", "threshold LOCK"), c.says)
	}
}

func TestRequirementStatesWhatItLeavesOut(t *testing.T) {
	for _, c := range []struct {
		lock *subject.Config
		want string
	}{
		{declaring(t, byLease, "max-failover=40s"), "[already waiting]"},
		{declaring(t, byLease+", assumes: it polls", "max-failover=40s"), "[already waiting assumes that]"},
		{declaring(t, byLease, "max-failover=40s travel=1ms"), "[already waiting without --travel]"},
		{declaring(t, byLease, "max-failover=40s drift=1%"), "[already waiting without --drift]"},
		{declaring(t, byLease, "max-failover=40s faults=clock-jump"), "[already waiting (--clock-jump)]"},
		{catalogued(t, "k8s", "outage=1s"), "[never answered]"},
	} {
		scriptLoops(t, checker.Safe)
		check := faked(c.lock)
		r := noError(Check(t.Context(), check, &report.Report{Result: &checker.Result{Verdict: checker.Safe}}, Confirmation{}))
		texts := slices.Concat(r.Caveats, r.Assumptions, []string{fmt.Sprint(r.OtherConditions)})
		got := mentioned(texts, "already waiting", "assumes that", "without --travel", "without --drift", "(--clock-jump)", "never answered")
		expect(t, fmt.Sprint(texts), got, c.want)
	}
}

func TestOnlyARequirementThatIsMetHasLimitations(t *testing.T) {
	takeover, outage := request.Request{MaxFailover: "1m"}, request.Request{Outage: "1s"}
	for _, c := range []struct {
		asked   request.Request
		verdict checker.Verdict
		plain   bool // nothing renews the lease, and the library retries
		want    string
	}{
		{takeover, checker.Safe, false, "[An election your application retries]"},
		{takeover, checker.Safe, true, "[]"},
		{takeover, checker.Unsafe, false, "[]"},
		{outage, checker.Safe, false, "[never answered]"},
		{outage, checker.Unsafe, false, "[]"},
	} {
		a := outageFigures()
		if !c.plain {
			a.RenewedBy, a.OwnRetry = "an election", true
		}
		q := requirements(&c.asked)[0].result(&c.asked, c.verdict, a)
		expect(t, q.String(), mentioned(limitations(q).Texts(), "An election", "your application retries", "never answered"), c.want)
	}
}

func TestRequirementShowsItsOwnFigure(t *testing.T) {
	a := outageFigures()
	a.Hanging = report.FaultLimit{LastSafe: "5.999s", FirstUnsafe: "6s"}
	a.Shortest, a.Longest = "13s", "23.8s"
	for want, asked := range map[string]request.Request{
		"a waiting client takes over 13s to 23.8s after the holder dies":                                                {MaxFailover: "1m"},
		"the holder keeps the lock if the store is down for less than 5s and calls fail, or less than 6s and they hang": {Outage: "1s"},
		"the holder can lose the lock from 8s if responses are lost":                                                    {Outage: "1s", OutageKind: "lost-response"},
	} {
		expect(t, "figure", requirements(&asked)[0].result(&asked, checker.Safe, a).Figure, want)
	}
}

func TestOutageAdviceIsForTheKindsThatCostTheLock(t *testing.T) {
	a := outageFigures()
	a.Remedies = map[report.OutageKind]report.OutageRemedy{report.OutageFail: {Advice: "retry"}, report.OutageLostResponse: {Advice: "retry"}}
	for _, c := range []struct {
		outage  string
		verdict checker.Verdict
		remedy  string
		want    string
	}{
		{"4.999s", checker.Unsafe, "", `[]`},
		{"5s", checker.Unsafe, "", `["retry"]`},
		{"8s", checker.Unsafe, "failsafe", `["failsafe" "retry"]`},
		{"1s", checker.Safe, "failsafe", `[]`},
	} {
		decided := []report.Requirement{
			{Verdict: checker.Unsafe}, // a takeover
			{Value: c.outage, Verdict: c.verdict, Availability: a, Outage: &report.OutageScope{Kinds: report.OutageKinds()}},
		}
		expect(t, c.outage, fmt.Sprintf("%q", outageAdvice(decided, c.remedy)), c.want)
	}
}

func TestMergedReportHasAllPropertiesAndTheAssumptionsOfASafe(t *testing.T) {
	reportOf := func(verdict checker.Verdict, name string) *report.Report {
		properties := []checker.PropertyResult{{Name: name, Trace: &checker.Trace{}}, {Name: "shared"}}
		return &report.Report{
			Result:      &checker.Result{Verdict: verdict, Properties: properties},
			Meanings:    map[string]report.Meaning{name: {}},
			Assumptions: []string{name, "shared"},
		}
	}
	for verdict, want := range map[checker.Verdict]string{
		checker.Safe:   "[[a true shared false b false] true [a shared b]]",
		checker.Unsafe: "[[b true shared false a false] true [b shared]]",
	} {
		r := merge([]*report.Report{reportOf(checker.Safe, "a"), reportOf(verdict, "b")})
		_, hasA := r.Meanings["a"]
		_, hasB := r.Meanings["b"]
		var haveTraces []any
		for _, property := range r.Result.Properties {
			haveTraces = append(haveTraces, property.Name, property.Trace != nil)
		}
		expect(t, verdict.String(), []any{haveTraces, hasA && hasB, r.Assumptions}, want)
	}
}

func TestLoopKeepsOnlyTheCaveatsThatConcernTheUser(t *testing.T) {
	r := &report.Report{}
	addCaveats(r, report.Caveat{Kind: report.CaveatIgnored, Text: "a"}, precondition("b", ""), report.Caveat{Kind: report.CaveatApproximate, Text: "c"})
	dropInternalCaveats(r)
	expect(t, "caveats", []any{r.Caveats, r.CaveatList.Texts()}, "[[b] [b]]")
}

func TestMissedOutageIsToldFromAnElection(t *testing.T) {
	asked := request.Request{Outage: "8s", OutageKind: "fail"}
	for _, c := range []struct {
		verdict         checker.Verdict
		renewedBy, want string
	}{{checker.Unsafe, "an election", "[keeps running]"}, {checker.Unsafe, "", "[]"}, {checker.Safe, "an election", "[]"}} {
		a := outageFigures()
		a.RenewedBy = c.renewedBy
		q := requirements(&asked)[0].result(&asked, c.verdict, a)
		expect(t, q.String(), mentioned(outageAdvice([]report.Requirement{q}, ""), "keeps running"), c.want)
	}
}
