package cli_test

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"lockcheck/checker/advice"
	"lockcheck/checker/verify/plantest"
	"lockcheck/cmd/internal/cli/clitest"
	"lockcheck/model/effort"
	"lockcheck/out"
)

var (
	briefSteps    = regexp.MustCompile(`(?m)^(The key steps:| *\d+\. .*(\n {5,}.*)*)$`)
	briefPointers = regexp.MustCompile(`(?m)^(Draw|More)  .*(\n .*)*`)
	briefFix      = regexp.MustCompile(`(?m)^Fix  .*(\n .*)*`)
	briefLabel    = regexp.MustCompile(`(?m)^[A-Z][a-z ]{8} `)
	// A brief result joins several risks in one row, and shortens sentences and lists of faults.
	briefRisks  = regexp.MustCompile(`(?m)^But outside this check.*:(\n  .*)*`)
	riskFlag    = regexp.MustCompile(`(--[a-z-]+) (\S+)`)
	clauseBreak = regexp.MustCompile(`[.,:;](\s|$)|\\?\n| or \d+ other faults `)
	endOfAnswer = regexp.MustCompile(`(?m)^Details -`)
)

// statementsOf returns the clauses of a brief result and the flags of its risks, without its steps.
func statementsOf(brief string) (all []string) {
	for _, flag := range riskFlag.FindAllStringSubmatch(briefRisks.FindString(brief), -1) {
		for value := range strings.SplitSeq(flag[2], ",") {
			all = append(all, flag[1], value)
		}
	}
	brief = briefFix.ReplaceAllStringFunc(brief, func(fix string) string { return oneLine(strings.TrimPrefix(fix, "Fix")) })
	for _, part := range []*regexp.Regexp{briefRisks, briefSteps, briefPointers, briefLabel} {
		brief = part.ReplaceAllString(brief, "")
	}
	for _, clause := range clauseBreak.Split(brief, -1) {
		all = append(all, oneLine(clause))
	}
	return all
}

func TestLongResultBeginsWithAllThatTheBriefOneSays(t *testing.T) {
	requests := []string{"ttl-fencing --faults clock-jump", "ttl --fencing", "ttl --clients 1", "redis --ttl 10s --pause 2s", "redis --faults restart"}
	for seed := range effort.Size(3, 8, 12, 80) {
		if args, ok := strings.CutPrefix(drawRequest(t, uint64(3000+seed)), "check "); ok {
			requests = append(requests, args)
		}
	}

	for _, args := range effort.SampleInputs(t, 3, requests) {
		t.Run(args, func(t *testing.T) {
			t.Parallel()
			p := planOf(t, args)
			p.Request.Quick = true
			p.Request.MaxStates = confirmStates
			r, err := plantest.Check(t.Context(), p)
			if err != nil {
				t.Fatal(err)
			}
			if err := advice.Complete(t.Context(), p, r, advice.Details{Repairs: true}); err != nil {
				t.Fatal(err)
			}
			text := func(brief bool) string {
				var b strings.Builder
				if err := out.Text(&b, r, out.TextOptions{Brief: brief}); err != nil {
					t.Fatal(err)
				}
				return b.String()
			}

			answer := endOfAnswer.Split(text(false), 2)[0]
			// The long result has the sentences of which the brief one has only the gist.
			for i := range r.CaveatList {
				r.CaveatList[i].Gist = ""
			}
			for _, statement := range statementsOf(text(true)) {
				if !strings.Contains(oneLine(answer), statement) {
					t.Errorf("the long result does not begin with %q:\n%s", statement, answer)
				}
			}
		})
	}
}

func TestFixOfACoreLockComesBeforeTheDetails(t *testing.T) {
	requests := []string{"ttl", "ttl-fencing --faults failover", "redlock", "zkqueue", "zkqueue-fencing --workload rmw"}
	for _, args := range effort.SampleInputs(t, 5, requests) {
		t.Run(args, func(t *testing.T) {
			t.Parallel()
			text := clitest.Shared(t, strings.Fields("check "+args)...).Out
			lineOf := func(label string) int {
				return 1 + slices.IndexFunc(strings.Split(text, "\n"), func(line string) bool { return strings.HasPrefix(line, label) })
			}
			lines := []int{1, lineOf("Fix "), lineOf("Details "), lineOf("Why false:")}
			if !slices.IsSorted(lines) {
				t.Errorf("the parts begin on lines %v:\n%s", lines, text)
			}
		})
	}
}
