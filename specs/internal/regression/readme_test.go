package regression_test

import (
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"lockcheck/checker/request"
	"lockcheck/checker/verdict"
	"lockcheck/checker/verify/plantest"
)

func TestReadmeListsTheRulesThatFireWithoutAFault(t *testing.T) {
	listed := rulesToRead(t)
	for _, lock := range []string{"ttl", "ttl-fencing", "redlock", "zkqueue", "zkqueue-fencing"} {
		want := firedWithoutFaults(t, lock)
		got := listed[strings.TrimSuffix(lock, "-fencing")]
		slices.Sort(got)
		if !slices.Equal(got, want) {
			t.Errorf("specs/README.md lists %v for %s, but %v fire", got, lock, want)
		}
	}
}

// rulesToRead returns the rules that specs/README.md lists for each spec.
func rulesToRead(t *testing.T) map[string][]string {
	t.Helper()
	page, err := os.ReadFile("../../README.md")
	if err != nil {
		t.Fatal(err)
	}
	_, section, _ := strings.Cut(string(page), "\n## Which rules to read\n")
	section, _, _ = strings.Cut(section, "\n## ")

	row := regexp.MustCompile("(?m)^\\| (?:`(\\w+)` )?\\| `(.*?)` \\|")
	rules := map[string][]string{}
	spec := ""
	for _, cells := range row.FindAllStringSubmatch(section, -1) {
		if cells[1] != "" { // otherwise the row continues the list above it
			spec = cells[1]
		}
		rules[spec] = append(rules[spec], strings.Split(cells[2], "`, `")...)
	}
	return rules
}

// firedWithoutFaults returns the sorted names of the rules that a lock takes with its default settings.
func firedWithoutFaults(t *testing.T, lock string) []string {
	t.Helper()
	plan, err := verdict.Plan(libraryTarget(t, lock), request.Request{Faults: "none"})
	if err != nil {
		t.Fatal(err)
	}
	report, err := plantest.Verdict(t.Context(), plan)
	if err != nil {
		t.Fatal(err)
	}

	var names []string
	for _, rule := range report.Result.Rules {
		if rule.Taken > 0 {
			names = append(names, rule.Name)
		}
	}
	slices.Sort(names)
	return names
}
