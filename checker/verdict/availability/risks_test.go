package availability

import (
	"slices"
	"strings"
	"testing"

	"lockcheck/checker/report"
	"lockcheck/checker/request"
)

// outageFigures are those of a holder that survives no silent outage, and whose limit for lost responses is 8s.
func outageFigures() *report.Availability {
	return &report.Availability{
		Failing:      report.FaultLimit{LastSafe: "4.999s", FirstUnsafe: "5s"},
		Hanging:      report.FaultLimit{Undecided: true},
		Silent:       report.FaultLimit{FirstUnsafe: "0s"},
		LostResponse: report.FaultLimit{LastSafe: "7.999s", FirstUnsafe: "8s"},
	}
}

func TestRisksAreTheUncheckedKindsThatCostTheLock(t *testing.T) {
	for _, c := range []struct{ outage, kind, checked, risks string }{
		{"", "", "[]", "[silent]"},
		{"7.999s", "", "[fail hang]", "[silent]"},
		{"8s", "", "[fail hang]", "[silent lost-response]"},
		{"8s", "silent", "[silent]", "[fail lost-response]"},
		{"8s", "all", "[fail hang silent lost-response]", "[]"},
	} {
		r := &request.Request{Outage: c.outage, OutageKind: c.kind}
		var risks []report.OutageKind
		for _, risk := range Risks(outageFigures(), r) {
			risks = append(risks, risk.Kind)
		}
		expect(t, "checked in "+c.outage+c.kind, Kinds(r), c.checked)
		expect(t, "risks in "+c.outage+c.kind, risks, c.risks)
	}
}

// Consul's health check ends a session after 5s, and its monitor retries every 2s.
func TestRemedyIsThatOfTheFirstCauseThatApplies(t *testing.T) {
	for _, c := range []struct{ words, kind, length, want string }{
		{"", "pause", "5s", "[health-check true]"},
		{"", "pause", "4.999s", "[ false]"},
		{"health-check=off", "pause", "5s", "[ false]"},
		{"", "fail", "5s", "[health-check true]"},
		{"", "fail", "0s", "[MonitorRetries true]"},
		{".MonitorRetries=2", "fail", "3.999s", "[ false]"},
		{"", "silent", "0s", "[ true]"},
	} {
		remedy, known := noError(ProductOf(catalogued(t, "consul-go", c.words))).Remedy(c.kind, durationOrZero(c.length))
		expect(t, c.words+" "+c.kind+" "+c.length, []any{remedy.Option, known}, c.want)
	}
}

func TestOnlyASilentOutageNeedsATimeout(t *testing.T) {
	p := noError(ProductOf(catalogued(t, "k8s", "")))
	expect(t, "all kinds", p.Needs(report.OutageKinds()), "map[rest.Config.Timeout:5s]")
	expect(t, "calls fail", p.Needs([]report.OutageKind{report.OutageFail}), "map[]")

	withTimeout := noError(p.With(p.settings, map[string]string{"rest.Config.Timeout": "3s"}))
	expect(t, "with a timeout", withTimeout.Needs(report.OutageKinds()), "map[]")
}

func TestWhichHoldersGiveUpAtADeadline(t *testing.T) {
	for name, want := range map[string]string{"k8s": "renew-deadline", "dynamodb": "", "consul-go": ""} {
		expect(t, name, noError(ProductOf(catalogued(t, name, ""))).holderDeadline(), want)
	}
}

// A user who follows the advice must end up with all the options that a recommendation turns on.
func TestAdviceNamesEveryOptionThatItNeeds(t *testing.T) {
	for _, g := range groups() {
		for _, c := range g.Causes {
			for option := range c.Sets {
				if !slices.Contains(strings.Fields(c.Advice), option) && !strings.Contains(c.Advice, option+",") {
					t.Errorf("%v: %q lacks %s", g.Entries, c.Advice, option)
				}
			}
		}
	}
}

func TestRisksWithTheSameLimitAndRemedyShareACaveat(t *testing.T) {
	longer := report.OutageRemedy{Option: "deadline"}
	fails := report.OutageRisk{Kind: report.OutageFail, From: "8s", OutageRemedy: longer}
	for _, c := range []struct {
		other report.OutageRisk
		want  int
	}{
		{report.OutageRisk{Kind: report.OutageHang, From: "8s", OutageRemedy: longer}, 1},
		{report.OutageRisk{Kind: report.OutageHang, From: "9s", OutageRemedy: longer}, 2},
		{report.OutageRisk{Kind: report.OutageHang, From: "8s", OutageRemedy: report.OutageRemedy{Option: "lease"}}, 2},
	} {
		caveats := limitations(report.Requirement{Outage: &report.OutageScope{Risks: []report.OutageRisk{fails, c.other}}})
		if len(caveats) != c.want || !strings.Contains(caveats[0].Text, "--outage-kind fail") || !strings.Contains(caveats[c.want-1].Text, "--outage-kind hang") {
			t.Errorf("%+v: got %+v", c.other, caveats)
		}
	}
}
