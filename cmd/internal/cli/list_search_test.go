package cli

import (
	"encoding/json"
	"regexp"
	"strings"
	"testing"

	"lockcheck/cmd/internal/listing"
)

func TestIndexOfRealBugs(t *testing.T) {
	cases := regexp.MustCompile("(?s)\n### ([^\n]+)\n\n(.*?)(?: Sources?: |\n\n```).*?# bug: UNSAFE\n([^\n]+)")
	page := readManualPage(t, "real-bugs.md")
	var bugs []listing.Topic
	for _, m := range cases.FindAllStringSubmatch(page, -1) {
		bugs = append(bugs, listing.Topic{Title: m[1], Text: m[2], Command: m[3]})
	}
	text, err := json.MarshalIndent(bugs, "", " ")
	if want := strings.Count(page, "\n### "); err != nil || len(bugs) != want {
		t.Fatalf("found %d of %d cases: %v", len(bugs), want, err)
	}
	compareGolden(t, "../listing/real-bugs.json", string(text)+"\n")
}

func TestListFindsBugsAndFlagsWithTheirCommands(t *testing.T) {
	for query, want := range map[string]string{"quorum": "check redlock", "GUID": "check zkqueue", "session expired": "check zkqueue", "drift": "--drift"} {
		got := run(t, "list", query)
		command := regexp.MustCompile(`(?m)^    lockcheck (.*` + want + `.*)`).FindStringSubmatch(got.out)
		if command == nil {
			t.Errorf("list %s has no command with %q:\n%s%s", query, want, got.out, got.err)
		} else if got := run(t, strings.Fields(command[1]+" --quiet --max-states 1")...); got.exit == ExitUsage {
			t.Errorf("%s: %s", command[1], got.err)
		}
	}
}

func TestHintsLeadToTheNextStep(t *testing.T) {
	for command, want := range map[string]string{
		"list":                        `^The core locks +ttl, ttl-fencing, redlock, zkqueue`,
		"list xylophone":              `"xylophone"\n.*init --model.*\n.*lockcheck live`,
		"list redlok":                 `did you mean redlock\?`,
		"show ttl-fencing":            `init --model short.murphi --from ttl\n`,
		"graph --all --out-dir .":     `graph has no flag --all\b`,
		"check ttl --lock-timeout 5s": `no such flag; see`,
		"check redlock --clock-drift": `did you mean --drift\?`,

		"check ttl-fencing --clients 4 --max-states 9 --brief": `check ttl-fencing --clients 3\n.*lockcheck prove ttl-fencing\n.*--run-dir`,
		// Neither a proof nor a run directory supports a timed check.
		"check ttl-fencing --clients 4 --max-states 9 --pause 1s": `check ttl-fencing --clients 3 --pause 1s\n$`,
		"check ttl-fencing --faults pause,crash --max-states 9":   `check ttl-fencing --faults crash\nResume`,
	} {
		if got := run(t, strings.Fields(command)...); !regexp.MustCompile(want).MatchString(got.out + got.err) {
			t.Errorf("%s: want %s in\n%s%s", command, want, got.out, got.err)
		}
	}
}
