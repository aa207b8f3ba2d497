package engine

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"lockcheck/model/effort"
	"lockcheck/out"
)

func TestTheAnswerHasTheSentencesOfTheTerminal(t *testing.T) {
	effort.SkipBelow(t, effort.Standard)
	for pause, want := range map[string]string{"5s": "outside this check, a second pause can overwrite data (and ", "15s": "All it takes is a client pause."} {
		e, req := &Engine{}, &CheckRequest{Setup: ttl("10s", pause, "none"), Timing: "bounded", Explain: true}
		c, err := e.check(t.Context(), req, func(any) {})
		if err != nil {
			t.Fatal(err)
		}
		terminal := strings.Join(strings.Fields(c.Text), " ")
		a := c.Answer
		parts := slices.Concat([]string{a.Clause, a.Except, a.Exposed}, a.Sentences, a.Risks)
		if all := strings.Join(parts, " "); !strings.Contains(all, want) {
			t.Errorf("%s: the answer lacks %q: %s", pause, want, all)
		}
		for _, part := range parts {
			// The terminal has the risks as rows, with their flags in a column, and so no summary of them.
			if row := strings.Replace(part, "(--", "--", 1); part != a.Except && !strings.Contains(terminal, strings.TrimSuffix(row, ")")) && !strings.Contains(terminal, part) {
				t.Errorf("%s: the terminal does not say %q", pause, part)
			}
		}
		if slices.ContainsFunc(a.Facts, func(f out.AnswerFact) bool { return strings.Contains(f.Texts[0], "--max-states") }) {
			t.Errorf("%s: a command has the engine's limit: %v", pause, a.Facts)
		}
		if c.Run != nil && (len(c.Remedies) == 0 || slices.ContainsFunc(c.Remedies, func(m Remedy) bool { return m.Flags == "--faults none" })) {
			t.Errorf("want only repairs that can be deployed: %+v", c.Remedies)
		}
		if c.Run != nil && !slices.ContainsFunc(c.Run.Bars, func(b out.Bar) bool { return b.Track == "lease" && b.End == 10 }) {
			t.Errorf("the counterexample has the bars %+v", c.Run.Bars)
		}
	}
}

// Each of these was SAFE while the engine added a setting or took one on trust.
func TestTheVerdictRestsOnNoHiddenSetting(t *testing.T) {
	const timer = `--! duration WAIT 1s "wait"
--! timed-by-default
var x: 0..2; startstate x := 0; end;
rule "Early"  --! delay [0s, 0s]
  x = 0 ==> begin x := 1; end;
rule "Late"  --! delay [WAIT, WAIT]
  x = 0 ==> begin x := 2; end;
rule "Back" x = 1 ==> begin x := 0; end;
invariant "early" x != 2;`
	paused := func(protocol, lease, pause string) CheckRequest {
		return CheckRequest{Setup: Setup{Protocol: protocol, Params: map[string]string{lease: "10s", "max-pause": pause}, Faults: "pause=1"}, Timing: "bounded"}
	}
	for _, c := range []struct {
		request       CheckRequest
		verdict, says string
	}{
		{paused("object-store", "lease-duration", "15s"), "unsafe", "turns on --takeover expired"},
		{paused("ttl", "ttl", "5s"), "incomplete", "set “Job time” to the longest"},
		{paused("row-lease", "lock-at-most-for", "5s"), "incomplete", "set “Job time” to the longest"},
		{paused("redisson", "ttl", "5s"), "safe", "If you pass a leaseTime, set “Renewal” to off"},
		{CheckRequest{Setup: Setup{Source: timer}}, "safe", ""},
		{CheckRequest{Setup: Setup{Source: timer}, Timing: "any"}, "unsafe", ""},
	} {
		c.request.Brief = true
		check := askFor[Check](t, OpCheck, c.request)
		text := fmt.Sprint(check.Answer)
		if check.Verdict != c.verdict || !strings.Contains(text, c.says) || strings.Contains(text, "--lease-time") {
			t.Errorf("%s is %s, want %s with %q: %s", check.Command, check.Verdict, c.verdict, c.says, text)
		}
	}
	if timing := inspectSource(t, timer).Protocol.Timing; timing != "bounded" {
		t.Errorf("the page would show the timing %q", timing)
	}
}

func TestAnInspectionNamesWhatTheLeaseTurnsOn(t *testing.T) {
	setup := Setup{Protocol: "object-store", Params: map[string]string{"lease-duration": "10s"}}
	if found := askFor[Inspection](t, OpInspect, CheckRequest{Setup: setup, Timing: "bounded"}); found.Implied["takeover"] != "expired" {
		t.Errorf("got %+v", found)
	}
}

// A job time that the page filled in for a lock that renews would hide the pause just before a renewal.
func TestAnInspectionHasAJobTimeOnlyWhereCheckAssumesOne(t *testing.T) {
	for _, c := range []struct {
		protocol, params, jobTime string
		isInactive                bool
	}{
		{"ttl", "", "0s", false},
		{"shedlock-jdbc", "", "0s", false},
		{"redlock", "ttl=10s", "5s", false},
		{"redisson", "", "", false},
		{"redisson", "renewal=off", "0s", false},
		{"zookeeper", "", "", true},
	} {
		found := askFor[Inspection](t, OpInspect, CheckRequest{Setup: Setup{Protocol: c.protocol, Params: paramsOf(c.params)}, Timing: "bounded"})
		if found.JobTime != c.jobTime || slices.Contains(found.Inactive, "job-time") != c.isInactive {
			t.Errorf("%+v: got %+v", c, found)
		}
	}
}

func TestALockWithoutAScriptSaysWhy(t *testing.T) {
	want := map[string]string{"mysql": "no lease", "etcd-no-recheck": "clients that wait"}
	for _, p := range askFor[Catalog](t, OpCatalog, nil).Protocols {
		if p.Scripted != (p.Unscripted == "") || !strings.Contains(p.Unscripted, want[p.Name]) {
			t.Errorf("%s: scripted is %t, because %q", p.Name, p.Scripted, p.Unscripted)
		}
	}
}

func TestEveryFaultIsDescribed(t *testing.T) {
	c, err := catalog()
	if err != nil {
		t.Fatal(err)
	}
	for _, p := range c.Protocols {
		for _, f := range p.Faults {
			if f.Name == "" || f.Help == "" {
				t.Errorf("%s: %+v", p.Name, f)
			}
		}
	}
}
