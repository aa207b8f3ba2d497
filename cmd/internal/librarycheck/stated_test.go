package librarycheck

import (
	"cmp"
	"regexp"
	"slices"
	"strings"
	"testing"

	"lockcheck/checker/plan"
	"lockcheck/checker/report/words"
	"lockcheck/checker/request"
	"lockcheck/checker/verdict"
	"lockcheck/checker/verify/plantest"
	"lockcheck/cmd/internal/cli"
	"lockcheck/cmd/internal/cli/clitest"
	"lockcheck/model/effort"
	"lockcheck/model/murphi"
	"lockcheck/specs"
)

// These tests hold what a result states beside its verdict to the model, for each entry of the catalogue.

// optionalSteps gives the words for each step that a setting can turn off, and the durations that time it.
// The step is off if the model has one of them, and no rule that can fire uses any.
var optionalSteps = []struct {
	words     *regexp.Regexp
	durations []string
}{
	{regexp.MustCompile(`(?i)renew|keep-?alives? arrive|refresh|heartbeat`), []string{"renew", "update", "heartbeat"}},
	{regexp.MustCompile(`(within|times a) (the )?(lease|TTL)`), []string{"ttl", "lease", "lock-at-most-for"}},
	{regexp.MustCompile(`the lock-delay`), []string{"locked"}},
	{regexp.MustCompile(`restarted node|delays its restart`), []string{"away"}},
	{regexp.MustCompile(`safety margin`), []string{"safety-margin"}},
	{regexp.MustCompile(`retryCount`), []string{"retry-time"}},
}

// switchesOf returns the entry's own settings, and each change that turns one thing off.
func switchesOf(target *plan.Target) []map[string]string {
	all := []map[string]string{nil}
	for _, p := range murphi.Params(target.Peek()) {
		for _, value := range p.Values {
			isOff := slices.Contains([]string{"off", "never", "absent", "none"}, value)
			if isOff && value != cmp.Or(target.Entry.Params[p.Flag], p.Default) {
				all = append(all, map[string]string{p.Flag: value})
			}
		}
	}
	return all
}

// assumedBy returns what a check without faults assumes, and what the catalogue adds for the faults of a plan.
func assumedBy(t *testing.T, p *plan.Plan, params map[string]string) []string {
	faultless, err := verdict.Plan(p.Target, request.Request{Params: params, Faults: "none", Limits: request.Limits{First: true}})
	if err != nil {
		t.Fatal(err)
	}
	r, err := plantest.Try(t.Context(), faultless)
	if err != nil {
		t.Fatal(err)
	}

	assumed := slices.Clone(r.Assumptions)
	for _, condition := range r.Conditions() {
		assumed = append(assumed, condition.Text)
	}
	kinds := p.Model.FaultKinds()
	for _, caveat := range slices.Concat(p.Entry.CaveatsFor(p.Settings.Params, kinds, p.Properties, true), p.Entry.ConditionsFor(p.Settings.Params, kinds, p.Properties, true)) {
		assumed = append(assumed, caveat.Assumes)
	}
	return assumed
}

func TestNoResultAssumesAStepThatIsOff(t *testing.T) {
	entries, err := specs.Entries()
	if err != nil {
		t.Fatal(err)
	}
	for _, e := range effort.NamedRows(t, entries, clitest.EntryName, "consul-go", "row-lease") {
		target, _ := plan.Library(e.Name)
		for _, params := range switchesOf(target) {
			p, err := target.Plan(request.Request{Params: params, Timed: true, Faults: "all"})
			if err != nil { // the entry refuses the change
				continue
			}
			unused := p.UnusedFlags()
			isDeclared := func(flag string) bool { _, exists := p.DurationOf(flag); return exists }
			isUsed := func(flag string) bool { return isDeclared(flag) && !slices.Contains(unused, flag) }

			for _, text := range assumedBy(t, p, params) {
				for _, step := range optionalSteps {
					isOff := slices.ContainsFunc(step.durations, isDeclared) && !slices.ContainsFunc(step.durations, isUsed)
					if isOff && step.words.MatchString(text) {
						t.Errorf("%s with %v assumes that %s", e.Name, params, text)
					}
				}
			}
		}
	}
}

func TestATimedSafeNamesEveryOtherFault(t *testing.T) {
	entries, err := specs.Entries()
	if err != nil {
		t.Fatal(err)
	}
	rows := sampleOfEntries(t, entries, "pg-advisory", "redlock")
	safe := 0
	for i, e := range rows {
		own := []string{"pause", "delay"}[i%2] // a delay leaves both a pause and a suspended VM to be named
		args := []string{"check", e.Name, "--" + own, "1ms", "--brief=false"}
		if e.Spec == "redlock.murphi" {
			args = append(args, "--nodes", "1")
		}
		if clitest.Run(t, append(args, "--quiet")...).Exit != cli.ExitOK {
			continue
		}
		safe++

		answer, _, _ := strings.Cut(clitest.Run(t, args...).Out, "\nDetails")
		answer = strings.Join(strings.Fields(answer), " ")
		for _, fault := range words.Faults(e.Backend) {
			isInAPhrase := fault.OfStore && strings.Contains(answer, "failures of ")
			if fault.Kind != own && !fault.Reserved && !isInAPhrase && !namesFault(answer, fault) {
				t.Errorf("%s does not name the fault %s:\n%s", strings.Join(args, " "), fault.Kind, answer)
			}
		}
	}
	if 2*safe < len(rows) {
		t.Errorf("only %d of %d checks are SAFE", safe, len(rows))
	}
}

func namesFault(text string, fault words.Fault) bool {
	withSize := strings.TrimSuffix(fault.WithSize(""), " of ")
	return strings.Contains(text, fault.Noun) || strings.Contains(text, fault.Plural) || strings.Contains(text, withSize)
}
