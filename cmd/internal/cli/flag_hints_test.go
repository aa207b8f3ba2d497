package cli_test

import (
	"strings"
	"testing"

	"lockcheck/cmd/internal/cli"
	"lockcheck/cmd/internal/cli/clitest"
	"lockcheck/model/effort"
	"lockcheck/model/murphi"
)

func TestUnknownFlagLeadsToTheJobOrRemedy(t *testing.T) {
	own := clitest.WriteModel(t, `type mode: enum { eager, lazy };
const CLEANUP: eager; --! param cleanup "when the janitor deletes a key"
var x: boolean; startstate x := true end; rule true ==> x := !x end;
--! fault-kind flood "the disk is flooded"
rule "Flood" --! fault flood
  x ==> x := false end;`)

	for command, want := range map[string]string{
		"check redis --job 2m":            "did you mean --job-time?",
		"check redsync --watchdog":        "did you mean --renewal checked?",
		"check redis --extend":            "did you mean --renewal or --renew?",
		"check redis --fenced":            "did you mean --fencing?", // not --reads fenced, which alone fences nothing
		"check redis --cas":               "did you mean --guard compare-version?",
		"check redis --compare-and-swap":  "did you mean --guard compare-version?",
		"check redis --swap":              "use --faults pause",
		"graph redis --rmw":               "did you mean --workload rmw?",
		"compare redis etcd --cas":        "did you mean --guard compare-version?",
		"compare redis etcd --job 2m":     "did you mean --job-time?", // not --jobs
		"check redis --checkpoint":        "related flags: --run-dir",
		"code redis --lang python":        "did you mean --language?",
		"check redis --failovr":           "use --faults failover",
		"check redis --jump 5s":           "did you mean --clock-jump 5s?", // --max-jump injects none
		"check redlock --ntp-step 1s":     "did you mean --clock-jump 1s?",
		"check redlock --clock-skew=1s":   "did you mean --clock-jump 1s?",
		"check redlock --ntp":             "use --faults clock-jump",
		"check redis --latency 50ms":      "did you mean --travel?",
		"check redis --gc 40s":            "did you mean --pause 40s?",
		"check ttl-fencing --processes 3": "did you mean --clients?",
		"check redlock --instances 3":     "did you mean --nodes?",
		"compare ttl --markdown":          "did you mean --format md?",
		"diff ttl ttl-fencing":            `did you mean "compare"?`,
		"check redis --late":              "use --faults delay",
		"check redis --paus 5s":           "did you mean --pause?",
		"check OWN --flood":               "use --faults flood",
		"check OWN --lazy":                "did you mean --cleanup lazy?",
		"check OWN --janitor":             "related flags: --cleanup",

		// The name fixes the guard, the model has none, or too many descriptions have the word.
		"check ttl-fencing --cas":   "--help`, or add it to a copy: `lockcheck init --model mine.murphi --from ttl-fencing`",
		"check redis --junit r.xml": "check redis --help`",
		"check redis --verbose":     "check redis --help`",
		"check OWN --cas":           "--help`",
		"check redis --whether":     "--from redis`",

		// The library's model lacks the feature.
		"check redlock --quorum 3":   "`lockcheck init --model mine.murphi --from redlock`",
		"check row-lease --quorum 3": "`lockcheck init --model mine.murphi --from row-lease`",
	} {
		args := strings.Fields(command)
		if args[1] == "OWN" {
			args[1] = own
		}
		got := clitest.Run(t, args...)
		isOneLine := strings.Count(got.Err, "\n") == 1
		if got.Exit != cli.ExitUsage || !isOneLine || !strings.HasSuffix(got.Err, want+"\n") {
			t.Errorf("%s: exit status %d, %q; want one line that ends in %q", command, got.Exit, got.Err, want)
		}
	}
}

func TestFaultNameAsFlagLeadsToThatFault(t *testing.T) {
	var requests []string
	for _, cmd := range cli.Commands().Commands() {
		for _, lock := range []string{"redis", "redlock", "etcd", "cron-lock"} {
			if cmd.Flag("faults") != nil {
				requests = append(requests, cmd.Name()+" "+lock)
			}
		}
	}

	for _, request := range effort.FewerRows(t, []string{"check redis", "threshold cron-lock"}, requests) {
		for _, kind := range murphi.FaultKinds {
			// The second flag keeps the command from running if the first exists, as --pause does.
			got := clitest.Run(t, strings.Fields(request+" --"+kind+"=1s --xylophone")...)
			isFlag := strings.Contains(got.Err, "--xylophone")
			if !isFlag && !strings.HasSuffix(got.Err, "use --faults "+kind+"\n") {
				t.Errorf("%s --%s: %s", request, kind, got.Err)
			}
		}
	}
}

func TestListKnowsOtherTermsForARemedy(t *testing.T) {
	effort.SkipBelow(t, effort.Standard)
	for _, query := range []string{"compare-and-swap", "Compare and Swap"} {
		got := clitest.Run(t, "list", query).Out
		for _, want := range []string{" cas:", "--guard compare-version --workload rmw"} {
			if !strings.Contains(got, want) {
				t.Errorf("list %s lacks %q:\n%s", query, want, got)
			}
		}
		for _, unrelated := range []string{"--faults pause", "Hazelcast", "compare-and-delete"} {
			if strings.Contains(got, unrelated) {
				t.Errorf("list %s has %q:\n%s", query, unrelated, got)
			}
		}
	}

	if got := clitest.Run(t, "list", "compare-and-swap", "--format", "json"); !strings.Contains(got.Out, `"name": "cas"`) {
		t.Errorf("the JSON lacks cas: %+v", got)
	}
}
