package manualcheck

import (
	"encoding/json"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"lockcheck/cmd/internal/cli/clitest"
	"lockcheck/cmd/internal/listing"
	"lockcheck/model/effort"
)

var (
	unlinkedIssue = regexp.MustCompile(`#\d+[^\d\]]`)
	caseCommand   = regexp.MustCompile(`(?m)^# (?:(?:fix|misses it): (SAFE)|(?:bug|not a fix): (UNSAFE))\nlockcheck check (.+)$`)
)

// bugMechanisms returns, by command, the sequences of rules that its counterexample must take.
func bugMechanisms(t *testing.T) map[string][]string {
	t.Helper()
	text, err := os.ReadFile("testdata/real-bugs.txt")
	if err != nil {
		t.Fatal(err)
	}
	mechanisms := map[string][]string{}
	for line := range strings.Lines(string(text)) {
		if !strings.HasPrefix(line, "#") {
			args, rules, _ := strings.Cut(strings.TrimSpace(line), ": ")
			mechanisms[args] = append(mechanisms[args], rules)
		}
	}
	return mechanisms
}

// TestRealBugs runs the commands of docs/catalogue/real-bugs.md.
func TestRealBugs(t *testing.T) {
	commands := caseCommand.FindAllStringSubmatch(clitest.CataloguePage(t, "real-bugs.md"), -1)
	mechanisms := bugMechanisms(t)
	for _, m := range effort.NamedRows(t, commands, func(m []string) string { return m[3] },
		"ttl --faults pause --property no-stale-write",
		"ttl-watchdog --faults renewal-stops --property no-stale-write",
		"ttl-fencing --faults reap --property no-stale-write",
		"sqs --timing bounded --faults none --buffer 20s --work 20s",
	) {
		want, args := m[1]+m[2], m[3]
		t.Run(args, func(t *testing.T) {
			v := clitest.Check(t, strings.Fields(args+" --first")...)
			if !strings.EqualFold(v.Verdict, want) || slices.Contains(v.Violated(), "no-run-time-error") {
				t.Fatalf("got %s %q, want %s", v.Verdict, v.Violated(), want)
			}
			for _, via := range mechanisms[args] {
				trace := v.Rules(v.Violated()[0])
				rest := trace
				for rule := range strings.SplitSeq(via, ", ") {
					at := slices.Index(rest, rule)
					if at < 0 {
						t.Fatalf("trace %v does not go via %s", trace, via)
					}
					rest = rest[at+1:]
				}
			}
		})
	}
}

// TestRealBugsAreComplete checks that every case has a bug and a fix, linked
// sources, and no command that TestRealBugs would overlook.
func TestRealBugsAreComplete(t *testing.T) {
	page := clitest.CataloguePage(t, "real-bugs.md")
	for _, section := range strings.Split(page, "\n### ")[1:] {
		title, _, _ := strings.Cut(section, "\n")
		if !strings.Contains(section, "\n# bug: ") || !strings.Contains(section, "\n# fix: ") {
			t.Errorf("%s: needs a bug and a fix", title)
		}
		if len(caseCommand.FindAllString(section, -1)) != strings.Count(section, "\nlockcheck ") {
			t.Errorf("%s: a command has no valid verdict above it", title)
		}
	}
	for args := range bugMechanisms(t) {
		if !strings.Contains(page, "UNSAFE\nlockcheck check "+args+"\n") {
			t.Errorf("testdata/real-bugs.txt has %q, which is no UNSAFE command of the page", args)
		}
	}
	for _, reference := range unlinkedIssue.FindAllString(page, -1) {
		t.Errorf("%q is not a link", reference)
	}
}

func TestIndexOfRealBugs(t *testing.T) {
	cases := regexp.MustCompile("(?s)\n### ([^\n]+)\n\n(.*?)(?: Sources?: |\n\n```).*?# bug: UNSAFE\n([^\n]+)")
	page := clitest.CataloguePage(t, "real-bugs.md")
	var bugs []listing.Topic
	for _, m := range cases.FindAllStringSubmatch(page, -1) {
		bugs = append(bugs, listing.Topic{Title: m[1], Text: m[2], Command: m[3]})
	}
	text, err := json.MarshalIndent(bugs, "", " ")
	if want := strings.Count(page, "\n### "); err != nil || len(bugs) != want {
		t.Fatalf("found %d of %d cases: %v", len(bugs), want, err)
	}
	clitest.CompareGolden(t, "../listing/real-bugs.json", string(text)+"\n")
}
