package bench_test

import (
	"bufio"
	"cmp"
	"flag"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"lockcheck/specs"
)

var (
	program = flag.String("lockcheck", "", "binary to measure (default: build this tree)")
	base    = flag.String("base", "", "binary to compare with, in alternating runs")
)

// command is a command line to time. With a verdict, timing stops at the first
// line that starts with it; otherwise the command must exit with the status.
type command struct {
	args    string
	verdict string
	status  int
	suite   string // if set, the text of a file to pass as the last argument
	wall    bool   // measure wall time on all cores, instead of CPU time on one

	emptyCache bool // give each run its own cache of results
}

// anyVerdict is the status of a command that may be SAFE or UNSAFE.
const anyVerdict = -2

// BenchmarkVerdict measures how long users wait for everyday commands.
func BenchmarkVerdict(b *testing.B) {
	benchmarkCommands(b, []command{
		{args: "check ttl", verdict: "UNSAFE"},
		{args: "check ttl-fencing --faults all", verdict: "UNSAFE"},
		{args: "check redlock --clients 3", verdict: "UNSAFE"},
		{args: "check redlock --nodes 3 --faults all --property no-stale-write", status: 1},
		{args: "check redlock --nodes 3 --faults all --property no-stale-write --quiet", status: 1},
		{args: "compare ttl ttl-fencing redlock zkqueue zkqueue-fencing --no-cache", status: anyVerdict},
		{args: "list"},
	})
}

// BenchmarkAnswer measures everyday commands with all their advice, and users' copies of two
// library models, which also get the search for common mistakes unless they are --quiet.
func BenchmarkAnswer(b *testing.B) {
	benchmarkCommands(b, []command{
		{args: "check ttl", status: 1},
		{args: "check ttl --brief", status: 1},
		{args: "check ttl-fencing"},
		{args: "check ttl-fencing --quiet"},
		{args: "check redlock", status: 1},
		{args: "check redlock --brief", status: 1},
		{args: "compare ttl ttl-fencing redlock zkqueue zkqueue-fencing --no-cache", status: anyVerdict},
		{args: "check zkqueue-fencing"},
		{args: "check redisson --pause 15s"},
		{args: "explain redisson", status: 1},
		{args: "check ../../../specs/zkqueue.murphi --pause 5s --quiet"},
		{args: "check ../../../specs/etcd.murphi --guard reject-lower --pause 100s --clients 3 --quiet"},
	})
}

// BenchmarkProducts measures checks of the locks that share the small job, without its flags. Most of
// their time goes into reading and compiling the model, so they show what a further rule costs every user.
func BenchmarkProducts(b *testing.B) {
	var commands []command
	for name := range strings.FieldsSeq("k8s dynamodb mongodb azure hazelcast proper-lockfile shedlock-jdbc postgres") {
		for _, flags := range []string{"", " --job-time 1s --pause 2s", " --job-time 1s --pause 6m"} {
			commands = append(commands, command{args: "check " + name + " --brief" + flags, status: anyVerdict})
		}
	}
	benchmarkCommands(b, commands)
}

// BenchmarkAdviceCost reports which share of its allowance a brief answer takes. That is twice its
// verdict, plus twenty times the verdict of ttl.
func BenchmarkAdviceCost(b *testing.B) {
	binary := binaryToMeasure(b)
	for name := range strings.FieldsSeq("ttl ttl-fencing redlock zkqueue zkqueue-fencing redisson etcd-go zookeeper consul-go") {
		for _, flags := range []string{"", "--clients 3", "--ttl 10s", "--pause 2s", "--drift 5%", "--workload rmw", "--faults all"} {
			b.Run(name+" "+flags, func(b *testing.B) {
				cost := func(args string) float64 {
					return command{args: "check " + args, status: anyVerdict}.measure(b, binary).Seconds()
				}
				var answer, allowance float64
				for b.Loop() {
					answer += cost(name + " --brief " + flags)
					allowance += 2*cost(name+" --quiet "+flags) + 20*cost("ttl --quiet")
				}
				b.ReportMetric(0, "ns/op")
				b.ReportMetric(answer/float64(b.N), "cpu-s/op")
				b.ReportMetric(answer/allowance, "share")
			})
		}
	}
}

// BenchmarkStarters measures the checks of each Murphi starter, and their ratio to those of -base on
// the starter that it writes. A change to a starter should keep that within 1.5 times the last release.
func BenchmarkStarters(b *testing.B) {
	binary := binaryToMeasure(b)
	for _, c := range []struct{ from, check string }{
		{"", ""}, {"", "--fencing"}, {"", "--fencing --workload rmw --reads fenced"},
		{"heartbeat", ""}, {"heartbeat", "--fencing"}, {"heartbeat", "--pause 17s"},
		{"ttl", ""}, {"ttl", "--fencing"},
		{"redlock", ""}, {"redlock", "--faults crash"},
		{"zkqueue", ""}, {"zkqueue", "--fencing"},
	} {
		b.Run(cmp.Or(c.from, "default")+" "+c.check, func(b *testing.B) {
			checkOf := func(binary string) command {
				file := filepath.Join(b.TempDir(), "mine.murphi")
				if out, err := exec.CommandContext(b.Context(), binary, "init", "--model", file, "--from="+c.from).CombinedOutput(); err != nil {
					b.Fatalf("%v: %s", err, out)
				}
				return command{args: "check " + file + " " + c.check, status: anyVerdict}
			}
			other := cmp.Or(*base, binary)
			ownCheck, otherCheck := checkOf(binary), checkOf(other)

			var ours, theirs time.Duration
			for b.Loop() {
				ours += ownCheck.measure(b, binary)
				theirs += otherCheck.measure(b, other)
			}
			b.ReportMetric(0, "ns/op")
			b.ReportMetric(ours.Seconds()/float64(b.N), "cpu-s/op")
			b.ReportMetric(ours.Seconds()/theirs.Seconds(), "ratio")
		})
	}
}

// BenchmarkAnyClients measures requests for any number of clients, and their ratio to the nearest
// request without that. The binary of -base, if any, answers the latter.
func BenchmarkAnyClients(b *testing.B) {
	const table = "compare ttl ttl-fencing redlock zkqueue zkqueue-fencing --no-cache"
	binary := binaryToMeasure(b)
	for _, pair := range [][2]command{
		{{args: "check ttl-fencing --clients 20"}, {args: "prove ttl-fencing"}},
		{{args: "check zkqueue-fencing --clients 20"}, {args: "prove zkqueue-fencing"}},
		{{args: table + " --clients any", status: 3}, {args: table + " --clients 3"}},
	} {
		b.Run(pair[0].args, func(b *testing.B) {
			var ours, nearest time.Duration
			for b.Loop() {
				ours += pair[0].measure(b, binary)
				nearest += pair[1].measure(b, cmp.Or(*base, binary))
			}
			b.ReportMetric(0, "ns/op")
			b.ReportMetric(ours.Seconds()/float64(b.N), "cpu-s/op")
			b.ReportMetric(ours.Seconds()/nearest.Seconds(), "ratio")
		})
	}
}

// BenchmarkChoice measures the table of four locks with durations, and its ratio to the commands that it
// replaces: the verdicts alone, and threshold for the two locks that fail. The binary of -base, if any, runs those.
func BenchmarkChoice(b *testing.B) {
	const figures = " --job-time 20s --pause 8s --max-failover 60s"
	const table = "compare redis redlock etcd zookeeper --no-cache" + figures
	binary := binaryToMeasure(b)
	var ours, quiet, verdicts, thresholds time.Duration
	for b.Loop() {
		ours += command{args: table, status: 1}.measure(b, binary)
		quiet += command{args: table + " --quiet", status: 1}.measure(b, binary)
		verdicts += command{args: table + " --quiet", status: 1}.measure(b, cmp.Or(*base, binary))
		for _, lock := range []string{"redlock", "etcd"} {
			thresholds += command{args: "threshold " + lock + figures, status: 1}.measure(b, cmp.Or(*base, binary))
		}
	}
	b.ReportMetric(0, "ns/op")
	b.ReportMetric(ours.Seconds()/float64(b.N), "cpu-s/op")
	b.ReportMetric(ours.Seconds()/(verdicts+thresholds).Seconds(), "ratio")
	b.ReportMetric(ours.Seconds()/verdicts.Seconds(), "ratio-to-verdicts")
	b.ReportMetric(quiet.Seconds()/verdicts.Seconds(), "quiet-ratio")
}

// BenchmarkWait measures how long users wait for a whole answer, whose searches run side by side.
func BenchmarkWait(b *testing.B) {
	benchmarkCommands(b, []command{
		{args: "check ttl", status: 1, wall: true},
		{args: "explain redisson", status: 1, wall: true},
		{args: "compare ttl ttl-fencing redlock zkqueue zkqueue-fencing --no-cache", status: anyVerdict, wall: true},
	})
}

// BenchmarkFullCheck measures checks that decide every default property.
func BenchmarkFullCheck(b *testing.B) {
	benchmarkCommands(b, []command{
		{args: "check redlock --format json", status: 1},
		{args: "check redlock --nodes 7 --format json", status: 1},
		{args: "check redlock --nodes 7 --property all", status: 1},
		{args: "check zkqueue --timing bounded --format json", status: 1},
		{args: "check zkqueue --clients 3 --format json", status: 1},
		{args: "check ttl --faults all --format json", status: 1},
		{args: "check etcd-fencing --clients 3"},
		{args: "check etcd-fencing --clients 3 --memory 64MiB"},
		{args: "check ttl-fencing --clients 4"},
		{args: "simulate ttl-fencing", status: 3}, // one state at a time, so it needs the guard filter
		{args: "check lease --clients 3 --rounds 6 --symmetry off --ranks off"},
		{args: "check lease --clients 3 --rounds 8 --symmetry off --ranks off"},
		{args: "compare --no-cache", suite: ttlSweep(1000)},
	})
}

// BenchmarkLargeCheck measures searches of millions of states.
func BenchmarkLargeCheck(b *testing.B) {
	benchmarkCommands(b, []command{
		{args: "check etcd-fencing --faults all --property no-stale-write"},
		{args: "check zkqueue-fencing --faults all --property no-stale-write"},
		{args: "check etcd-fencing --faults all --property no-stale-write --clients 3"},
		{args: "check zkqueue-fencing --faults all --property no-stale-write --clients 3"},
		{args: "compare etcd-fencing --faults all --clients 3 --no-cache"},
		{args: "compare zkqueue-fencing --faults all --clients 3 --no-cache"},
		{args: "check redlock --nodes 3 --faults all --format json", status: 1},
		{args: "check zkqueue-fencing --clients 4"},
		{args: "check ttl-fencing --clients 5 --property no-stale-write"},
		{args: "compare ttl ttl-fencing redlock zkqueue zkqueue-fencing --no-cache --clients 3", status: anyVerdict},
		{args: "compare --no-cache"},
	})
}

// BenchmarkOwnModel measures the short models that users copy, with three clients. Much of that is liveness.
func BenchmarkOwnModel(b *testing.B) {
	const flags = " --fencing --clients 3 --quiet"
	benchmarkCommands(b, []command{
		{args: "check ../../../specs/starter/starter.murphi" + flags},
		{args: "check ../../../specs/starter/starter.murphi --workload rmw --reads fenced" + flags},
		{args: "check ../../../specs/textbook/zkqueue.murphi" + flags},
	})
}

// BenchmarkTimed measures large timed checks. The last two include their margins and
// work limits.
func BenchmarkTimed(b *testing.B) {
	benchmarkCommands(b, []command{
		{args: "check ../../../checker/timed/testdata/fischer.murphi --clients 10 --symmetry off --timing bounded"},
		{args: "check ../../../checker/timed/testdata/csmacd.murphi --clients 10 --timing bounded"},
		{args: "check ttl-fencing --timing bounded --faults all", status: 1},
		{args: "compare ttl --timing bounded --no-cache", status: anyVerdict},
		{args: "compare redlock --timing bounded --no-cache", status: anyVerdict},
		{args: "check etcd-fencing --pause 100s --clients 3 --quiet"},
		{args: "check etcd-fencing --pause 100s --clients 3"},
		{args: "check zkqueue --pause 5s --clients 3"},
		{args: "check ttl-fencing --timing bounded --faults pause --max-pause 1s"}, // needs the lookahead
	})
}

// BenchmarkDefaults measures the commands that spend most on the searches behind their defaults, and on
// falling back on few faults.
func BenchmarkDefaults(b *testing.B) {
	const timedTable = "compare redis redlock etcd zookeeper --job-time 20s --pause 8s --faults all --no-cache"
	benchmarkCommands(b, []command{
		{args: timedTable + " --quiet", status: 1},
		{args: timedTable + " --quiet --expect no-data-loss", status: 1},
		{args: "check ../../../specs/starter/starter.murphi --fencing"},
		{args: "check redlock --timing bounded", status: 1},
		{args: "compare zkqueue-fencing --timing bounded --no-cache", status: anyVerdict},
	})
}

// BenchmarkDeadlock measures what deadlock detection costs. The last check finds one,
// so it also builds a trace of 54 steps.
func BenchmarkDeadlock(b *testing.B) {
	const lease = "check lease --clients 3 --rounds 6 --symmetry off --ranks off --format json"
	benchmarkCommands(b, []command{
		{args: lease + " --max-depth 53 --deadlock off", status: 3},
		{args: lease + " --max-depth 53 --deadlock stuttering", status: 3},
		{args: lease + " --deadlock stuttering", status: 1},
	})
}

// BenchmarkTolerances measures the summary of each product's settings.
func BenchmarkTolerances(b *testing.B) {
	entries, err := specs.Entries()
	if err != nil {
		b.Fatal(err)
	}
	var commands []command
	for _, e := range entries {
		if e.Base != "" || e.Options() != nil {
			commands = append(commands, command{args: "threshold " + e.Name})
		}
	}
	benchmarkCommands(b, commands)
}

// BenchmarkRecommendation measures the search for settings. The goal is about 2 CPU seconds,
// as for each summary of BenchmarkTolerances.
func BenchmarkRecommendation(b *testing.B) {
	var commands []command
	for _, name := range strings.Fields("k8s etcd-go curator kazoo consul-go redisson bullmq patroni dynamodb") {
		commands = append(commands, command{args: "threshold " + name + " --pause 20s --outage 60s", status: anyVerdict})
	}
	benchmarkCommands(b, commands)
}

// ttlSweep returns a suite of n timed checks that differ in their TTL.
func ttlSweep(n int) string {
	var s strings.Builder
	s.WriteString("version: 1\ndefaults: {protocol: ttl, faults: pause=1, timing: bounded}\nchecks:\n")
	for i := range n {
		fmt.Fprintf(&s, "- {name: check %d, durations: {ttl: %dms, max-pause: 12s}}\n", i, 20_000+i)
	}
	return s.String()
}

func binaryToMeasure(b *testing.B) string {
	binary := *program
	if binary == "" {
		binary = filepath.Join(b.TempDir(), "lockcheck")
		if out, err := exec.Command("go", "build", "-o", binary, "lockcheck/cmd/lockcheck").CombinedOutput(); err != nil {
			b.Fatalf("%v: %s", err, out)
		}
	}
	return binary
}

func benchmarkCommands(b *testing.B, commands []command) {
	binary := binaryToMeasure(b)
	for _, c := range commands {
		b.Run(c.args, func(b *testing.B) { benchmarkCommand(b, binary, c) })
	}
}

func benchmarkCommand(b *testing.B, binary string, c command) {
	var ours, theirs time.Duration
	for b.Loop() {
		ours += c.measure(b, binary)
		if *base != "" {
			theirs += c.measure(b, *base)
		}
	}
	b.ReportMetric(0, "ns/op")
	unit := "cpu-s/op"
	if c.wall {
		unit = "wall-s/op"
	}
	b.ReportMetric(ours.Seconds()/float64(b.N), unit)
	if *base != "" {
		b.ReportMetric(theirs.Seconds()/ours.Seconds(), "speedup")
	}
}

// measure runs the command and returns its wall time, or its user and system time.
func (c command) measure(b *testing.B, binary string) time.Duration {
	cmd := exec.CommandContext(b.Context(), binary, strings.Fields(c.args)...)
	if !c.wall {
		cmd.Env = append(os.Environ(), "GOMAXPROCS=1")
	}
	if c.emptyCache {
		cmd.Env = append(cmd.Environ(), "XDG_CACHE_HOME="+b.TempDir())
	}
	if c.suite != "" {
		file := filepath.Join(b.TempDir(), "suite.yaml")
		if err := os.WriteFile(file, []byte(c.suite), 0o644); err != nil {
			b.Fatal(err)
		}
		cmd.Args = append(cmd.Args, file)
	}
	start := time.Now()
	stdout, err := cmd.StdoutPipe()
	if err == nil {
		err = cmd.Start()
	}
	if err != nil {
		b.Fatal(err)
	}
	printed := false
	for lines := bufio.NewReader(stdout); err == nil && !printed; {
		var line string
		line, err = lines.ReadString('\n')
		printed = c.verdict != "" && strings.HasPrefix(line, c.verdict)
	}
	if printed {
		_ = cmd.Process.Kill() // it may have exited already
	}
	err = cmd.Wait()
	if status := cmd.ProcessState.ExitCode(); c.status == anyVerdict && (status == 0 || status == 1) {
		c.status = status
	}
	if !printed && (c.verdict != "" || cmd.ProcessState.ExitCode() != c.status) {
		b.Fatalf("%s: got %v, want status %d or verdict %q", binary, err, c.status, c.verdict)
	}
	if c.wall {
		return time.Since(start)
	}
	return cmd.ProcessState.UserTime() + cmd.ProcessState.SystemTime()
}
