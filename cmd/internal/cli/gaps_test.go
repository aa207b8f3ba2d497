package cli_test

import (
	"encoding/json"
	"flag"
	"math/rand/v2"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"lockcheck/cmd/internal/cli"
	"lockcheck/cmd/internal/cli/clitest"
	"lockcheck/model/effort"
	"lockcheck/specs"
)

var gapRequests = flag.Int("gaps", 0, "the number of requests that the tests of gaps draw")

// drawNaturalRequests returns the arguments of some checks, each with flags that may leave a gap.
func drawNaturalRequests(count int) (all [][]string) {
	if *gapRequests > 0 {
		count = *gapRequests
	}
	for seed := range count {
		random := rand.New(rand.NewPCG(190, uint64(seed)))
		pick := func(values ...string) string { return values[random.IntN(len(values))] }
		lock := pick(specs.KnownNames()...)
		if strings.Contains(lock, "red") && strings.Contains(lock, "lock") || lock == "redsync" {
			lock += " --nodes 1"
		}
		faults := pick("--pause 2s", "--pause 45s", "--delay 1s", "--clock-jump 1s", "--faults pause=1", "--faults crash", "--faults crash=1 --pause 1s", "--faults pause=0")
		other := pick("", "", "--fencing", "--max-delay 3s", "--max-jump 2s", "--fencing --reads fenced", "--clients 1", "--ttl 60s")
		all = append(all, strings.Fields("check "+lock+" "+faults+" "+other))
	}
	return all
}

var (
	replacesFlag = regexp.MustCompile(`^use (--\S+) ([^\s,]+)`)
	addsFlags    = regexp.MustCompile(`^add((?: --\S+ [^\s,]+)+)`)
)

// followed returns the arguments of a check once its user has done what a gap says.
func followed(t *testing.T, args []string, why, fix string) []string {
	t.Helper()
	without := func(flag string) {
		if i := slices.Index(args, flag); i >= 0 {
			args = slices.Concat(args[:i], args[i+2:])
		}
	}
	set := func(flag, value string) {
		without(flag)
		args = append(slices.Clip(args), flag, value)
	}

	if strings.Contains(fix, "--job-time") {
		set("--job-time", "2s")
	}
	switch used, added := replacesFlag.FindStringSubmatch(fix), addsFlags.FindStringSubmatch(fix); {
	case strings.HasPrefix(fix, "add --job-time"):
	case strings.Contains(fix, "use --faults none"):
		set("--faults", "none")
	case used != nil:
		if strings.Contains(fix, "in its place") {
			without(strings.Fields(why)[0])
		}
		set(used[1], used[2])
	case added != nil:
		for pair := range slices.Chunk(strings.Fields(added[1]), 2) {
			set(pair[0], pair[1])
		}
	default:
		t.Fatalf("%v: nothing to type in %q", args, why+"; "+fix)
	}
	return args
}

func TestFollowingAGapGivesAVerdict(t *testing.T) {
	effort.SkipBelow(t, effort.Standard)
	requests := [][]string{
		strings.Fields("check redis --pause 5s --clients 1"),
		strings.Fields("check redis --faults crash --max-delay 5s"),
		strings.Fields("check redlock-extend --nodes 1 --pause 1s"),
	}
	for _, args := range append(requests, drawNaturalRequests(effort.Size(0, 8, 40, 400))...) {
		got := clitest.RunForVerdict(t, append(slices.Clip(args), "--format", "json", "--max-states", "30000")...)
		if got.Exit != cli.ExitIncomplete {
			continue
		}
		var result struct{ Gaps []struct{ Why, Fix string } }
		if err := json.Unmarshal([]byte(got.Out), &result); err != nil {
			t.Fatal(err)
		}
		if len(result.Gaps) == 0 { // it is too large
			continue
		}

		next := args
		for _, gap := range result.Gaps {
			next = followed(t, next, gap.Why, gap.Fix)
		}
		if again := clitest.RunForVerdict(t, append(slices.Clip(next), "--brief")...); again.Exit != cli.ExitOK && again.Exit != cli.ExitUnsafe {
			t.Errorf("%v leads to %v, which exits %d:\n%s%s", args, next, again.Exit, again.Out, again.Err)
		}
	}
}

var commandToPass = regexp.MustCompile(`(?m)^(?:Verify|Try it|Confirm) +lockcheck (.*)`)

func TestPrintedCommandsHaveNoGap(t *testing.T) {
	effort.SkipBelow(t, effort.Standard)
	requests := [][]string{
		strings.Fields("check redis --pause 45s --max-delay 3s"),
		strings.Fields("check redis --pause 5s --faults failover=1"),
		strings.Fields("threshold redis --pause 45s --job-time 1s --max-jump 1s"),
	}
	for _, args := range append(requests, drawNaturalRequests(effort.Size(0, 4, 24, 400))...) {
		got := clitest.Run(t, append(slices.Clip(args), "--brief")...)
		for _, printed := range commandToPass.FindAllStringSubmatch(strings.ReplaceAll(got.Out, "\\\n", ""), -1) {
			again := clitest.Run(t, append(clitest.Words(t, printed[1]), "--quiet")...)
			failsOnPurpose := again.Exit == cli.ExitUnsafe && strings.Contains(oneLine(got.Out), "Verify") && strings.Contains(got.Out, "Finding 2")
			if again.Exit != cli.ExitOK && !failsOnPurpose {
				t.Errorf("%v prints %q, which exits %d", args, printed[0], again.Exit)
			}
		}
	}
}

func TestSafeEntriesAndNewSuitesPass(t *testing.T) {
	entries, err := specs.Entries()
	if err != nil {
		t.Fatal(err)
	}
	names := []string{"cron-lock"}
	if effort.Includes(t, effort.Extended) {
		names = append(names, "etcd-recheck", "redlock-extend", "zkqueue-no-recheck", "liquibase", "shedlock-jdbc", "mysql")
	}
	if effort.Includes(t, effort.Exhaustive) {
		names = specs.KnownNames()
	}
	for _, name := range names {
		suite := filepath.Join(t.TempDir(), "suite.yaml")
		commands := [][]string{{"init", name, suite}, {"compare", suite, "--no-cache"}}
		if slices.ContainsFunc(entries, func(e specs.Entry) bool { return e.Name == name && e.Verdict == "safe" }) {
			commands = append(commands, []string{"check", name, "--quiet"})
		}
		for _, args := range commands {
			if got := clitest.Run(t, args...); got.Exit != cli.ExitOK {
				t.Errorf("%s: %v exits %d:\n%s%s", name, args, got.Exit, got.Out, got.Err)
			}
		}
	}
}

func TestInitAsksForTheJobTimeWhereItMatters(t *testing.T) {
	effort.SkipBelow(t, effort.Standard)
	t.Chdir(t.TempDir())
	for _, c := range []struct {
		args string
		asks bool
	}{
		{"redis gate.yaml --ttl 30s --pause 5s", true},
		{"redis,redisson gate.json --pause 5s", true},
		{"redis gate.yaml --ttl 30s --pause 5s --job-time 2s", false},
		{"redisson other.yaml --pause 5s", false},
	} {
		got := clitest.Run(t, strings.Fields("init "+c.args)...)
		asks := got.Exit == cli.ExitUsage && strings.Contains(got.Err, "under 25s; add --job-time")
		if asks != c.asks || !asks && got.Exit != cli.ExitOK {
			t.Errorf("init %s: exit %d:\n%s", c.args, got.Exit, got.Err)
		}
	}
}
