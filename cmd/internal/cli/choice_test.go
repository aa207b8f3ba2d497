package cli_test

import (
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"lockcheck/cmd/internal/cli"
	"lockcheck/cmd/internal/cli/clitest"
	"lockcheck/model/effort"
)

func TestChoiceAndItsFigures(t *testing.T) {
	const (
		figures = " --job-time 20s --pause 8s"
		two     = "compare redis redisson --job-time 25s --pause 8s"
	)
	type row struct {
		command    string
		exit       cli.Exit
		has, lacks []string
	}
	rows := []row{
		{command: two + " --ttl 30s", exit: cli.ExitUnsafe, has: []string{"redis needs other settings.", "lease 30s 30s", "UNSAFE at 5s SAFE <19.9s"}},
		{
			command: "compare redis redlock etcd zookeeper --max-failover 60s" + figures, exit: cli.ExitUnsafe,
			has: []string{
				"All four can meet your requirements, but redlock and etcd need other settings.",
				"redis redlock etcd zookeeper lease (* assumed) 30s* 8s* 60s* 40s*",
				"pause of 8s, job of 20s SAFE <10s UNSAFE SAFE <40s SAFE <24.5s",
				"takeover within 60s OK 30s OK 8s LATE 60.5s OK 42s",
				"passes with as it is --ttl 40s --ttl 49s as it is",
				"not checked: a second pause, failover, partition and 10 other faults",
				"lockcheck compare redis redlock etcd zookeeper --job-time 20s",
			},
			lacks: []string{"as expected"},
		},
		{
			command: "compare redis redlock etcd zookeeper" + figures, exit: cli.ExitUnsafe,
			has:   []string{"SAFE <10s UNSAFE SAFE <40s SAFE <24.5s", "zookeeper with a job of any length"},
			lacks: []string{"has no effect", "takeover"},
		},
		{command: two + " --max-failover 31s", exit: cli.ExitUnsafe, has: []string{"redis cannot meet them with any lease", "none found as it is", "give --renew"}},
		{command: two + " --max-failover 31s --renew 10s --ttl 15s", exit: cli.ExitUnsafe, lacks: []string{"give --renew", "outlasts this lease"}},
		{
			command: "compare consul-go redis --job-time 5s --pause 12s --max-failover 30s", exit: cli.ExitUnsafe,
			has: []string{"SAFE <15s", "consul-go: no lease allows a takeover within 30s"}, lacks: []string{"the pause safe", "give --renew"},
		},
		{
			command: "compare consul-go redis --job-time 5s --pause 30s", exit: cli.ExitUnsafe,
			has: []string{"none found --PX 45000", "no lease makes the pause safe", "A --LockDelay that outlasts both the pause and your job"},
		},
		{command: "check consul-go --job-time 5s --pause 30s --LockDelay 45s"},
		{
			command: "compare redis redisson --fencing --max-failover 8s" + figures, exit: cli.ExitUnsafe,
			has: []string{"--PX 6000", "redis: The job outlasts this lease"}, lacks: []string{"redisson: The job outlasts"},
		},
		{command: two + " --max-failover 35s", exit: cli.ExitUnsafe, has: []string{"--PX 35000 as it is", "less than 20% to spare"}},
		{command: two + " --expect any", has: []string{"redis can overwrite data", "only assumed"}, lacks: []string{"passes with"}},
		{command: two + " --faults reap", exit: cli.ExitUnsafe, has: []string{"reap UNSAFE UNSAFE"}, lacks: []string{"passes with"}},
		{command: two + " --format json", exit: cli.ExitUnsafe, lacks: []string{"--PX"}},
		{command: two + " --format md", exit: cli.ExitUnsafe, has: []string{"| passes with | `--PX 40000` | as it is |", "a second pause"}, lacks: []string{"FAILED"}},
		{command: two + " --format html", exit: cli.ExitUnsafe, has: []string{"<code>--PX 40000</code>", "UNSAFE at 5s</button>", "a second pause"}},
		{command: "compare redis redisson --pause 25s", exit: cli.ExitUnsafe, has: []string{"job < 5s UNSAFE at 19.9s"}}, // a failure elsewhere hides no default
		{command: "compare k8s redisson --outage 7s", exit: cli.ExitUnsafe, has: []string{"outage of 7s OK <8s LOST at 6.9s", "not checked: failover, pause"}},

		{command: "check redis --ttl 30s" + figures, has: []string{"a second pause can overwrite data --faults pause=2"}},
		{command: "check redis --ttl 30s --faults pause=2" + figures, exit: cli.ExitUnsafe},
		{command: "check redis --ttl 40s" + figures, lacks: []string{"a second pause"}},
		{command: "check redis --ttl 40s --faults pause=2" + figures, has: []string{"one more pause can overwrite data --faults pause=3"}},
		{command: "threshold redis --ttl 30s", has: []string{"THRESHOLD the job and a client pause together must take under 30s"}},
		{command: "threshold k8s", has: []string{"THRESHOLD your lock is safe from a client pause under 13s if the leader stops at once"}},
		{command: "check k8s --pause 12.9s", has: []string{"SAFE for one client pause of up to 12.9s, if the leader stops in under 100ms"}},
		{command: "check k8s --pause 5s --shutdown 1s", lacks: []string{"the leader stops"}},
		{command: "threshold etcd --max-failover 60s" + figures, exit: cli.ExitUnsafe, has: []string{"--ttl 49s (now 60s)"}},
		{command: "threshold redis --ttl 90s --max-failover 60s" + figures, exit: cli.ExitUnsafe, has: []string{"--PX 50000 (now 90000)"}},
		{command: "threshold redis --ttl 90s --max-failover 36s" + figures, exit: cli.ExitUnsafe, has: []string{"--PX 36000 (now 90000)"}}, // only one margin fits
		{
			command: "check redis --ttl 40s --faults all --first" + figures, exit: cli.ExitUnsafe,
			has: []string{"No limit on the clock jump helps, because a failover"}, lacks: []string{"even with 0s", "not even"},
		},
		{command: "check ttl --ttl 30s --pause 5s", exit: cli.ExitIncomplete, has: []string{"The check assumes"}, lacks: []string{"SAFE"}},

		{command: "threshold redis etcd --ttl 40s --pause 8s", exit: cli.ExitUsage, has: []string{"lockcheck compare redis etcd --ttl 40s --pause 8s"}},
		{command: "check redis --takeover 30s", exit: cli.ExitUsage, has: []string{"did you mean --max-failover?"}},
		{command: "check object-store --takeover 30s", exit: cli.ExitUsage, lacks: []string{"--max-failover"}},
		{command: "check ttl-fencing --faults pause", has: []string{"act as holder: a payment or email can happen twice"}},
		{command: "list payment", has: []string{"Make it idempotent"}},
	}
	exit := func(c row) cli.Exit { return c.exit }
	for _, c := range effort.SampleRows(t, 9, rows, exit) {
		t.Run(c.command, func(t *testing.T) {
			got := runLine(t, c.command)
			if got.Exit != c.exit {
				t.Errorf("exit status %d, want %d", got.Exit, c.exit)
			}
			for _, text := range c.has {
				if !strings.Contains(unwrapped(got.Out+got.Err), text) {
					t.Errorf("the output lacks %q", text)
				}
			}
			for _, text := range c.lacks {
				if strings.Contains(unwrapped(got.Out+got.Err), text) {
					t.Errorf("the output has %q", text)
				}
			}

			isTextTable := strings.HasPrefix(c.command, "compare") && !strings.Contains(c.command, "--format")
			if isTextTable && (strings.Count(got.Out, "\n") > 40 || regexp.MustCompile(`.{81}`).MatchString(got.Out)) {
				t.Error("the table does not fit into 40 lines of 80 columns")
			}
			if t.Failed() {
				t.Logf("%.4000s%s", got.Out, got.Err)
			}
		})
	}
}

func TestChoiceSaysWhatAnOfferLeavesUnchecked(t *testing.T) {
	effort.SkipBelow(t, effort.Standard)
	command := "compare " + clitest.HeartbeatFile + " redisson --pause 19s"
	expectExit(t, command, cli.ExitUnsafe, "Both can meet your requirements")
	expectExit(t, command+" --job-time 20s", cli.ExitUnsafe, "is not fully checked with those")
	expectExit(t, command+" --job-time 20s", cli.ExitUnsafe, "to spare; --job-time 20s is not modelled")
}

// A table for people tries more than the exit status needs, and none of that may reach a program.
func TestChoiceLeavesOtherFormatsAlone(t *testing.T) {
	effort.SkipBelow(t, effort.Standard)
	const command = "compare redis redisson --pause 25s"
	file := filepath.Join(t.TempDir(), "table.csv")
	beside := clitest.Run(t, append(strings.Fields(command), "--report", "csv="+file)...)
	alone := runLine(t, command+" --format csv")
	written, err := os.ReadFile(file)
	if err != nil || string(written) != alone.Out || beside.Exit != alone.Exit {
		t.Errorf("beside the table (%v, exit status %d):\n%s\nalone (%d):\n%s", err, beside.Exit, written, alone.Exit, alone.Out)
	}
}

// cellsOfChoice returns the cells of a Markdown table by the first word of their row's label.
func cellsOfChoice(markdown string) map[string][]string {
	plain := strings.NewReplacer("`", "", "&lt;", "<", "✅ ", "", "❌ ", "", "⚠️ ", "", "❔ ", "", `\`, "")
	rows := map[string][]string{}
	for line := range strings.Lines(markdown) {
		if inner, isRow := strings.CutPrefix(strings.TrimSuffix(line, " |\n"), "| "); isRow {
			cells := strings.Split(plain.Replace(inner), " | ")
			label, _, _ := strings.Cut(cells[0], " ")
			rows[label] = cells[1:]
		}
	}
	return rows
}

func TestChoiceAgreesWithCheck(t *testing.T) {
	effort.SkipBelow(t, effort.Standard)
	locks := []string{"redis", "redisson", "k8s", "bullmq", "shedlock-jdbc", "dynamodb", "etcd-go", "curator"}
	random := rand.New(rand.NewPCG(1, 2))
	offers := 0
	for range effort.Size(0, 6, 12) {
		order := random.Perm(len(locks))
		pair := []string{locks[order[0]], locks[order[1]]}
		job := fmt.Sprintf(" --job-time %ds", 1+random.IntN(30))
		pause := fmt.Sprintf(" --pause %ds", 1+random.IntN(30))
		takeover := ""
		if random.IntN(3) > 0 {
			takeover = fmt.Sprintf(" --max-failover %ds", 20+random.IntN(80))
		}

		command := "compare " + strings.Join(pair, " ") + job + pause + takeover
		t.Run(command, func(t *testing.T) {
			rows := cellsOfChoice(runLine(t, command+" --format md").Out)
			for i, lock := range pair {
				check := "check " + lock + " --quiet" + job
				confirmPause(t, check, pause, rows["pause"][i])
				if takeover != "" {
					confirmTakeover(t, "check "+lock+" --quiet", takeover, rows["takeover"][i])
				}
				if rows["passes"] != nil && strings.HasPrefix(rows["passes"][i], "--") {
					offers++
					expectVerdict(t, check+pause+takeover+" "+rows["passes"][i], true)
				}
			}
		})
	}
	if offers == 0 {
		t.Error("no table has offered settings")
	}
}

// confirmPause holds a cell such as "SAFE <10s" or "UNSAFE at 5s" to check, on both sides of its limit.
func confirmPause(t *testing.T, check, pause, cell string) {
	t.Helper()
	expectVerdict(t, check+pause, strings.HasPrefix(cell, "SAFE"))
	if cell == "UNSAFE" {
		expectVerdict(t, check+" --pause 1ms", false)
		return
	}
	limit := lastDuration(t, cell)
	expectVerdict(t, fmt.Sprint(check, " --pause ", limit-time.Millisecond), true)
	expectVerdict(t, fmt.Sprint(check, " --pause ", limit+limit/100), false) // a limit is rounded down to three digits
}

// confirmTakeover does the same for a cell such as "OK 30s".
func confirmTakeover(t *testing.T, check, takeover, cell string) {
	t.Helper()
	longest := lastDuration(t, cell)
	expectVerdict(t, check+takeover, strings.HasPrefix(cell, "OK"))
	expectVerdict(t, fmt.Sprint(check, " --max-failover ", longest), true)
	expectVerdict(t, fmt.Sprint(check, " --max-failover ", longest-time.Millisecond), false)
}

func lastDuration(t *testing.T, cell string) time.Duration {
	t.Helper()
	length, err := time.ParseDuration(cell[strings.LastIndexAny(cell, " <")+1:])
	if err != nil {
		t.Fatalf("the cell %q has no limit", cell)
	}
	return length
}

func expectVerdict(t *testing.T, command string, isSafe bool) {
	t.Helper()
	want := cli.ExitUnsafe
	if isSafe {
		want = cli.ExitOK
	}
	if got := runLine(t, command); got.Exit != want {
		t.Errorf("%s: exit status %d, want %d\n%s", command, got.Exit, want, got.Err)
	}
}
