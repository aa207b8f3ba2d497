package cli_test

import (
	"regexp"
	"strings"
	"testing"

	"lockcheck/cmd/internal/cli/clitest"
	"lockcheck/model/effort"
)

// A wording is what the brief result of a check must say, and what it must not.
type wording struct {
	args       string
	has, lacks string
}

func requireWordings(t *testing.T, all []wording) {
	t.Helper()
	for _, c := range effort.FewerRows(t, all[:2], all) {
		t.Run(c.args, func(t *testing.T) {
			t.Parallel()
			result := clitest.Run(t, strings.Fields("check --brief "+c.args)...)
			text := oneLine(result.Out + result.Err)
			if !regexp.MustCompile(c.has).MatchString(text) {
				t.Errorf("no match for %q:\n%s%s", c.has, result.Out, result.Err)
			}
			if c.lacks != "" && regexp.MustCompile(c.lacks).MatchString(text) {
				t.Errorf("a match for %q:\n%s%s", c.lacks, result.Out, result.Err)
			}
		})
	}
}

func TestStepsSayWhatTheRaceNeeds(t *testing.T) {
	requireWordings(t, []wording{
		{args: "lock-file --break two-step --faults crash", has: `\(A has restarted\).* A breaks the lock .* B removes a newer lock file .*\(this ends A's lock\)`},
		{args: "../../../specs/starter/starter.murphi", has: `\[fault: delay\] at \S*starter.murphi:\d+ .*\[VIOLATION\] at \S*starter.murphi:\d+`},
		{args: "zookeeper --session-timeout 10s --pause 5s", has: `must reconnect \(once it runs again, that takes up to 2.1s\)`, lacks: `murphi:`},
		{args: "proper-lockfile", has: `A finishes and releases \(this ends B's lock\)`},
		{args: "etcd-mixed-revisions", has: `store revision 3 \(that revision is its token\).* token 3`},
		{args: "ttl-two-resources", has: `B's write, resource 1, .* A's write, resource 2, `},
		{args: "mongodb-no-index", has: `VIOLATION`, lacks: `this ends`},
		{args: "pg-advisory-pooled", has: `(?s)pooler.*VIOLATION`, lacks: `this ends`},
	})
}

func TestSentencesAreAboutTheResultShown(t *testing.T) {
	effort.SkipBelow(t, effort.Standard)
	requireWordings(t, []wording{
		{args: "dynamodb --heartbeat 5s", has: `did you mean --heartbeat-period\?`},
		{args: "redis-py --ttl 8s --job-time 20s", has: `Raise timeout to 25s`, lacks: `lock_timeout`},
		{args: "row-lease --unlock unchecked", has: `Give each grant a new locked_by`, lacks: `Give each grant.*Give each grant`},
		{args: "etcd-go --clock-jump 1m --max-failover 61s", has: `SAFE holds for a job of any length`, lacks: `may take even`},
		{args: "zookeeper --pause 24.5s --job-time 1m", has: `up to 24.5s.* a pause of 24\.\d+s is unsafe.*job may take any time`, lacks: `under 24.5s|job of any length`},
		{args: "redis-py --ttl 60s --job-time 45s --delay 2s --clock-jump 1s", has: `^SAFE`},
		{args: "redis-py --ttl 60s --job-time 45s --pause 9s --clock-jump 9s --travel 2s", has: `can prevent this harm.* --property no-stale-write`, lacks: `No limit`},
		{args: "lock-file --faults crash", has: `Left out suspended VMs`, lacks: `the model lacks`},
		{args: "redis --ttl 20s --work 0s --pause 1s --brief=false", has: `a VM suspended for 20s`},
		{args: "redlock --brief=false", has: `UNSAFE`, lacks: `repairs were checked`},
		{args: "zkqueue-herd --fencing", has: `UNSAFE`, lacks: `when nothing fails`},
	})
}

func TestLongRunIsAbridgedWithItsGapsMarked(t *testing.T) {
	const model = `var n: 0..60;
		startstate begin n := 0; end;
		rule "Count" n < 60 ==> n := n + 1; end;
		invariant "small" n < LAST;`
	for last, want := range map[string]int{"30": 30, "31": 20, "60": 20} {
		text := clitest.Run(t, "check", "--brief", clitest.WriteModel(t, strings.Replace(model, "LAST", last, 1))).Out
		shown := len(numberedStep.FindAllString(text, -1))
		marksGaps := regexp.MustCompile(`(?m)^ +\.\.\. \d+ steps?$`).MatchString(text)
		if shown > want || last == "30" && shown != want || marksGaps != (last != "30") || !strings.Contains(text, " "+last+". ") {
			t.Errorf("a run of %s steps shows %d:\n%s", last, shown, text)
		}
	}
}

func TestNoArrowLeadsFromStorageToTheLockService(t *testing.T) {
	model := editedFile(t, "../../../specs/starter/starter.murphi",
		[2]string{`line C5 say "{c} releases the lease"`, `line S2 say "{c} releases the lease"`},
		[2]string{"if holds(c) then undefine holder; end;", "undefine holder;"})
	diagram := clitest.Run(t, "graph", model, "--fencing", "--property", "grant-exclusion", "--format", "mermaid").Out
	lanes := map[string]string{}
	for _, party := range regexp.MustCompile(`participant (\w+) as (.*)`).FindAllStringSubmatch(diagram, -1) {
		lanes[party[2]] = party[1]
	}
	storage, service := lanes["storage"], lanes["lock service"]
	if storage == "" || service == "" || strings.Contains(diagram, storage+"->>"+service) {
		t.Errorf("want both lanes, and no arrow between them:\n%s", diagram)
	}
}
