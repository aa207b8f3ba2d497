package librarycheck

import (
	"cmp"
	"regexp"
	"slices"
	"strings"
	"testing"

	"lockcheck/checker/plan"
	"lockcheck/cmd/internal/cli"
	"lockcheck/cmd/internal/cli/clitest"
	"lockcheck/model/effort"
	"lockcheck/model/murphi"
	"lockcheck/specs"
)

// A question is a flag that users give to every lock.
type question struct {
	flag, value string
	with        string // the flags that it needs to make a difference
}

var questions = []question{
	{"workload", "rmw", "--faults pause=1"},
	{"reads", "fenced", "--faults pause=1 --workload rmw --fencing"},
	{"guard", "compare-version", "--faults pause=1 --workload rmw"},
	{"write-timeout", "1s", "--faults delay=1"},
	{"renew", "1s", "--faults pause=1"},
	{"pause", "1s", ""},
	{"outage", "5s", ""},
	{"max-failover", "1m", ""},
}

// mainLocks returns every product, and the first protocol of each spec and of each backend.
func mainLocks(t *testing.T) []specs.Entry {
	t.Helper()
	entries, err := specs.Entries()
	if err != nil {
		t.Fatal(err)
	}
	seen := map[[2]string]bool{}
	return slices.DeleteFunc(entries, func(e specs.Entry) bool {
		kind := [2]string{e.Spec, e.Backend}
		isVariant := e.Base == "" && seen[kind]
		seen[kind] = true
		return isVariant
	})
}

// checkOf returns the arguments of a small check of a lock.
func checkOf(e specs.Entry, flags string) []string {
	if e.Spec == "redlock.murphi" {
		flags += " --nodes 1"
	}
	return strings.Fields("check " + e.Name + " " + flags)
}

func oneLine(text string) string { return strings.Join(strings.Fields(text), " ") }

func TestEveryLockAnswersEveryQuestion(t *testing.T) {
	effort.SkipBelow(t, effort.Standard)
	named := []string{"k8s-lease", "liquibase", "patroni", "rwlock"}
	withAdvice := sampleOfEntries(t, mainLocks(t), named...)
	for _, e := range effort.NamedRows(t, mainLocks(t), clitest.EntryName, named...) {
		t.Run(e.Name, func(t *testing.T) {
			t.Parallel()
			run := clitest.RunForVerdict
			if slices.ContainsFunc(withAdvice, func(sampled specs.Entry) bool { return sampled.Name == e.Name }) {
				run = clitest.Run
			}
			for _, q := range questions {
				args := checkOf(e, "--"+q.flag+" "+q.value+" "+q.with+" --brief")
				got := run(t, args...)
				text := oneLine(got.Out + got.Err)
				if !isAnswer(e, q, got.Exit, text) {
					t.Errorf("%s: status %d without an answer or the catalogue's reason: %s", args, got.Exit, text)
				}
				if hints := refusedHints(e, args, text); hints != nil {
					t.Errorf("%s: the lock does not take %s in: %s", args, hints, text)
				}
			}
		})
	}
}

// isAnswer reports whether a check has a verdict, asks only for the job's time, or says why it has none.
func isAnswer(e specs.Entry, q question, status cli.Exit, text string) bool {
	_, reason := e.Refusal(q.flag, q.value)
	if status != cli.ExitUsage {
		isDecided := status == cli.ExitOK || status == cli.ExitUnsafe || strings.Contains(text, "add --job-time")
		return isDecided && (reason == "" || q.flag == "outage") // a family's reason is for those without a loop model
	}

	reasons := []string{cmp.Or(reason, "no reason")}
	switch q.flag {
	case "outage":
		reasons = append(reasons, e.Name+" never renews its lock")
	case "max-failover":
		for _, wait := range e.Takeover.Waits {
			reasons = append(reasons, cmp.Or(wait.Unknown, wait.Plus, "no reason"))
		}
	}
	return slices.ContainsFunc(reasons, func(reason string) bool { return strings.Contains(text, reason) })
}

var (
	namedFlag = regexp.MustCompile(`--([a-z][a-z-]*[a-z])(?: ([a-z][a-z-]*))?`)
	// quotedCommand matches a command in a sentence, which can be about another lock.
	quotedCommand = regexp.MustCompile("`[^`]*`")
)

// refusedHints returns the flags of the questions that a result names although the lock would refuse
// them, or would not use their value. Those of the request itself do not count.
func refusedHints(e specs.Entry, args []string, text string) (hints []string) {
	target, _ := plan.Library(e.Name)
	for _, named := range namedFlag.FindAllStringSubmatch(quotedCommand.ReplaceAllString(text, ""), -1) {
		flag, value := named[1], named[2]
		isQuestion := slices.ContainsFunc(questions[:5], func(q question) bool { return q.flag == flag })
		_, reason := e.Refusal(flag, value)
		_, isDuration := target.Option(flag)
		isParam := slices.ContainsFunc(murphi.Params(target.Peek()), func(p murphi.ParamInfo) bool { return p.Flag == flag })

		isRefused := reason != "" && flag != "outage" || isQuestion && !isDuration && !isParam
		if (isRefused || e.FixedInterval(flag, nil) != "") && !slices.Contains(args, "--"+flag) {
			hints = append(hints, "--"+flag)
		}
	}
	return hints
}

func TestRefusedHints(t *testing.T) {
	for _, c := range []struct{ lock, text, want string }{
		{"redisson", "give --renew or --workload rmw", "--renew"},
		{"redis", "give --renew or --workload rmw", ""},
		{"rwlock", "try --guard in-store, or --guard compare-version", "--guard"},
		{"sqs", "add --workload rmw, or see `check ttl --reads fenced`", "--workload"},
	} {
		e, _ := specs.Find(c.lock)
		if got := strings.Join(refusedHints(e, nil, c.text), " "); got != c.want {
			t.Errorf("%s: got %q in %q", c.lock, got, c.text)
		}
	}
}

func TestATableSaysWhyALockSkipsAQuestion(t *testing.T) {
	effort.SkipBelow(t, effort.Standard)
	const table = "compare k8s dynamodb sqs --pause 1s --job-time 1s --expect any --no-cache --brief"
	for flags, wanted := range map[string][]string{
		"":               {"add --workload rmw, except for sqs", "dynamodb-lock: a latency of up to 10ms", "sqs: no latency"},
		"--workload rmw": {"sqs does not take --workload: it asks only whether"},
		"--renew 2s":     {"k8s-lease does not take --renew: its interval is --leader-elect-retry-period", "--renew 2s is --heartbeat-period 2s"},
	} {
		text := oneLine(clitest.Run(t, strings.Fields(table+" "+flags)...).Out)
		for _, want := range wanted {
			if !strings.Contains(text, want) {
				t.Errorf("with %q, want %q in: %s", flags, want, text)
			}
		}
	}
}

// A SAFE for a fault of any length must not rest on a message that takes no time.
func TestNoLimitHoldsWithLatency(t *testing.T) {
	withoutLimit := 0
	for _, e := range sampleOfEntries(t, mainLocks(t), "dynamodb-lock", "liquibase") {
		for _, fault := range []string{"--pause 24h", "--delay 24h", "--clock-jump 24h", "--timing bounded --faults freeze=1 --max-pause 24h"} {
			passes := func(flags string) bool {
				args := checkOf(e, fault+" --first "+flags)
				isRefused := clitest.Run(t, append(args, "--quiet", "--max-states", "1")...).Exit == cli.ExitUsage
				return !isRefused && clitest.Check(t, args[1:]...).ForDefaultJob() == "safe"
			}
			if !passes("") {
				continue
			}
			withoutLimit++
			if !passes("--travel 10ms") {
				t.Errorf("%s %s is safe only without latency", e.Name, fault)
			}
		}
	}
	if withoutLimit == 0 {
		t.Error("no lock is safe for a fault of 24h")
	}
}

// sampleOfEntries returns the named entries, and every fourth too at the level extended. The level exhaustive has all.
func sampleOfEntries(t *testing.T, all []specs.Entry, names ...string) []specs.Entry {
	positionInNames := func(e specs.Entry) int { return slices.Index(names, e.Name) }
	return effort.NamedRows(t, effort.EveryNth(t, 4, all, positionInNames), clitest.EntryName, names...)
}
