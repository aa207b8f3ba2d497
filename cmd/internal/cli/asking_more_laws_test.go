package cli_test

import (
	"flag"
	"fmt"
	"math/rand/v2"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"lockcheck/checker"
	"lockcheck/checker/plan"
	"lockcheck/checker/request"
	"lockcheck/checker/verdict"
	"lockcheck/checker/verify/plantest"
	"lockcheck/cmd/internal/cli"
	"lockcheck/cmd/internal/cli/clitest"
	"lockcheck/model/effort"
)

var editSeed = flag.Uint64("edit-seed", 1, "selects the edits of TestAskingForMoreNeverPasses")

// A law says that the harder request must not pass if the easier one fails. Both have --fencing.
type law struct{ easier, harder string }

var (
	lawsOfAnyModel = []law{
		// More faults.
		{"check --faults none", "check --faults pause"},
		{"check --faults none", "check"},
		{"check --faults pause", "check --faults pause,crash"},
		{"check --faults pause", "check"},
		{"check --faults crash", "check"},
		{"check --faults pause,crash", "check"},

		// More clients. A user's model gets a third one by default.
		{"check --faults pause --clients 2", "check --faults pause"},
		{"check --faults crash", "check --faults crash --clients 3"},
		{"check --faults none --clients 3", "check"},

		// A stricter expectation.
		{"check --faults pause", "compare --faults pause --expect safe"},
		{"compare --faults pause --expect no-data-loss", "compare --faults pause --expect safe"},
		{"compare --faults pause --expect no-data-loss", "check --faults pause"},
	}

	lawsOfTimedModels = []law{
		// An added duration.
		{"check --faults none", "check --faults none --timing bounded"},
		{"check --faults crash", "check --faults crash --timing bounded"},
		{"check --faults crash", "check --faults crash --ttl 30s"},
		{"check --faults crash", "check --faults crash --max-failover 1h"},
		{"check --faults none", "check --max-failover 1h"},
		{"check --faults pause=1", "check --pause 1m"},

		// More faults, in time.
		{"check --faults none --timing bounded", "check --pause 5s"},
		{"check --faults crash --timing bounded", "check --faults crash --pause 5s"},
		{"check --pause 5s", "check --faults crash --pause 5s"},
		{"check --pause 5s", "check --pause 1m"},
		{"check --pause 1m", "check --faults pause --max-pause 1m --timing bounded"},
		{"check --pause 5s", "compare --pause 5s --expect safe"},
	}
)

// TestAskingForMoreNeverPasses deletes a statement or a condition from a short model, at random.
func TestAskingForMoreNeverPasses(t *testing.T) {
	starter, heartbeat := clitest.StarterFiles[0], clitest.HeartbeatFile
	edits := slices.Concat(
		deletionsIn(t, "starter", starter),
		deletionsIn(t, "heartbeat", heartbeat),
		deletionsIn(t, "ttl", clitest.TextbookFile("ttl")),
		deletionsIn(t, "zkqueue", clitest.TextbookFile("zkqueue")),
		deletionsIn(t, "last waiter", editedFile(t, starter, wakesLastWaiter...)),
		deletionsIn(t, "first holder", editedFile(t, heartbeat, keepsFirstHolder...)),
		deletionsIn(t, "polled queue", editedFile(t, heartbeat, pollsInLine...)),
	)
	random := rand.New(rand.NewPCG(*editSeed, 0))
	random.Shuffle(len(edits), func(i, j int) { edits[i], edits[j] = edits[j], edits[i] })

	// An edit that fails no request tests nothing, so it does not count.
	wanted, tried, failing := effort.Size(1, 3, 12, len(edits)), 0, 0
	for ; tried < len(edits) && failing < wanted; tried++ {
		t.Run(edits[tried].name, func(t *testing.T) {
			if edits[tried].checkLaws(t) {
				failing++
			}
		})
	}
	t.Logf("%d of %d edits fail some request", failing, tried)
}

// A deletion is a model without one statement or condition.
type deletion struct{ name, text string }

var deletable = regexp.MustCompile(`[ ;]([a-z_]+(?:\[\w+\])?(?:\.\w+)? := [^;\n]+;|(?:undefine|clear) [^;\n]+;|wake\(\);)` +
	`|( & !?[a-z_]+(?:\(\w+(?:, \w+)?\)|\[\w+\](?:\.\w+)?))(?:\n| [&=])`)

func deletionsIn(t *testing.T, model, file string) (all []deletion) {
	source, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}

	text := string(source)
	for at := strings.Index(text, "\nruleset"); ; {
		match := deletable.FindStringSubmatchIndex(text[at:])
		if match == nil {
			return all
		}
		from, to := at+max(match[2], match[4]), at+max(match[3], match[5])
		name := fmt.Sprintf("%s, line %d without %s", model, 1+strings.Count(text[:from], "\n"), strings.TrimSpace(text[from:to]))
		all = append(all, deletion{name, text[:from] + text[to:]})
		at = to
	}
}

// checkLaws reports whether the model fails some request.
func (d deletion) checkLaws(t *testing.T) (failsSome bool) {
	file := clitest.WriteModel(t, d.text)
	run := func(line, output string) clitest.Output { return runLine(t, line+" '"+file+"' --fencing "+output) }
	known := map[string]cli.Exit{}
	status := func(line string) cli.Exit {
		if _, isKnown := known[line]; !isKnown {
			known[line] = run(line, "--quiet").Exit
		}
		if known[line] == cli.ExitInternal {
			t.Fatalf("%s: %s", line, run(line, "--quiet").Err)
		}
		return known[line]
	}

	laws := lawsOfAnyModel
	if strings.Contains(d.text, "role max-pause") {
		laws = slices.Concat(laws, lawsOfTimedModels)
	}
	for _, l := range laws {
		if status(l.easier) != cli.ExitUnsafe {
			continue
		}
		failsSome = true
		if status(l.harder) != cli.ExitOK {
			continue
		}

		pass := strings.Join(strings.Fields(run(l.harder, "--brief").Out), " ")
		if exception := l.exception(t, file, pass); exception != "" {
			t.Logf("`%s` fails, and `%s` passes: %s", l.easier, l.harder, exception)
		} else {
			t.Errorf("`%s` fails, but `%s` passes: %s", l.easier, l.harder, pass)
		}
	}
	return failsSome
}

// exception says why the harder request may pass with that text, or returns "". There are three reasons.
func (l law) exception(t *testing.T, file, pass string) string {
	if strings.Contains(pass, "for availability only") {
		return "it checks availability only"
	}

	searched, violation := l.failure(t, file)
	if addsTime := isTimed(l.harder) && !isTimed(l.easier); addsTime && violation.Trace.Times == nil {
		isPossible := searched.IsPossibleInTime(violation.Trace)
		if violation.Kind == "liveness" {
			isPossible = searched.StuckInTime(violation.Trace, violation.Name) == plan.Found
		}
		if !isPossible {
			return "the durations rule the run out"
		}
	}

	faults := map[string]bool{}
	for _, step := range violation.Trace.Steps {
		if step.Fault != "" {
			faults[step.Fault] = true
		}
	}
	ranOut := strings.Contains(pass, "with each fault alone") || strings.Contains(pass, " in part")
	if len(faults) > 1 && ranOut {
		return "the run needs several faults, and the search has run out"
	}
	return ""
}

func isTimed(line string) bool {
	return strings.Contains(line, "--timing bounded") || flagValue(line, "--pause") != "" || flagValue(line, "--max-failover") != ""
}

func flagValue(line, name string) string {
	_, rest, _ := strings.Cut(line, name+" ")
	value, _, _ := strings.Cut(rest, " ")
	return value
}

// failure returns the violation of the easier request, and its plan with the harder one's bound on a pause.
func (l law) failure(t *testing.T, file string) (*plan.Plan, *checker.PropertyResult) {
	req := request.Request{Fencing: true, Faults: flagValue(l.easier, "--faults"), Pause: flagValue(l.easier, "--pause"), Params: map[string]string{}}
	req.Timed = isTimed(l.easier)
	if clients := flagValue(l.easier, "--clients"); clients != "" {
		req.Params["clients"] = clients
	}
	if pause := flagValue(l.harder, "--pause"); pause != "" && !req.Timed {
		req.Params["max-pause"] = pause
	}

	text, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	p, err := verdict.Plan(plan.FromText("m.murphi", string(text)), req)
	if err != nil {
		t.Fatal(err)
	}
	r, err := plantest.Check(t.Context(), p)
	if err != nil || r.Violation() == nil {
		t.Fatalf("`%s` fails, and `%s` passes, but the check of the first has no violation (%v)", l.easier, l.harder, err)
	}
	return verdict.PlanOf(p, r), r.Violation()
}
