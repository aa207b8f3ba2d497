package cli_test

import (
	"encoding/json"
	"fmt"
	"maps"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"lockcheck/checker/report/words"
	"lockcheck/checker/verify"
	"lockcheck/checker/verify/plantest"
	"lockcheck/cmd/internal/cli"
	"lockcheck/cmd/internal/cli/clitest"
	"lockcheck/cmd/internal/studio/engine"
	"lockcheck/model/effort"
)

// A sharedRequest is one that every front end can make.
type sharedRequest struct {
	lock, faults string
	params       map[string]string
	isTimed      bool
}

func (r sharedRequest) flags() []string {
	flags := []string{"--faults", r.faults}
	if r.isTimed {
		flags = append(flags, "--timing", "bounded")
	}
	for _, flag := range slices.Sorted(maps.Keys(r.params)) {
		flags = append(flags, "--"+flag, r.params[flag])
	}
	return flags
}

// A worstCase is a verdict with its worst harm. All ways to lose data count alike, and so do the lesser harms,
// because a search that has found one need not look for the others.
type worstCase string

func worstCaseOf(verdict string, violated ...string) worstCase {
	switch {
	case verdict != words.Unsafe:
		return worstCase(verdict)
	case slices.ContainsFunc(violated, words.LosesData), slices.ContainsFunc(violated, words.IsWriteWithoutLock):
		return "loses data"
	}
	return "lesser harm"
}

func decoded[T any](t *testing.T, text string) (value T) {
	t.Helper()
	if err := json.Unmarshal([]byte(text), &value); err != nil {
		t.Fatalf("%v in %s", err, text)
	}
	return value
}

// worstCasesOf returns what each front end says of a request.
func worstCasesOf(t *testing.T, r sharedRequest) map[string]worstCase {
	run := func(args ...string) clitest.Output { return clitest.Run(t, slices.Concat(args, r.flags())...) }
	all := map[string]worstCase{}
	ofResult := func(res clitest.Result) worstCase { return worstCaseOf(res.Verdict, res.Violated()...) }

	// The first cell has the request's faults alone. Beside it, ttl loses data after a failover.
	type table struct {
		Rows []struct {
			Cells []struct{ Faults, Verdict, Property string }
		}
	}
	ofCell := func(text string) worstCase {
		cell := decoded[table](t, text).Rows[0].Cells[0]
		return worstCaseOf(cell.Verdict, cell.Property)
	}
	all["a cell"] = ofCell(run("compare", r.lock, "--no-cache", "--format", "json").Out)
	withLoss := r
	withLoss.faults += ",failover=1"
	tableOf := func(locks ...string) clitest.Output {
		return clitest.Run(t, slices.Concat([]string{"compare", "--no-cache", "--format", "json"}, locks, withLoss.flags())...)
	}
	alone, beside := tableOf(r.lock), tableOf(r.lock, "ttl")
	if alone.Exit != cli.ExitUsage && beside.Exit != cli.ExitUsage && ofCell(alone.Out) != ofCell(beside.Out) {
		t.Errorf("%s %s: its cell is %s alone, and %s beside lost data", r.lock, withLoss.flags(), ofCell(alone.Out), ofCell(beside.Out))
	}

	timing := map[bool]string{true: "bounded", false: "any"}[r.isTimed]
	params := plantest.Must(json.Marshal(r.params))
	suite := filepath.Join(t.TempDir(), "suite.yaml")
	protocol := r.lock
	if filepath.Ext(protocol) != "" { // a suite's paths start from its own folder
		protocol = plantest.Must(filepath.Abs(protocol))
	}
	text := fmt.Sprintf("version: 1\nchecks: [{name: a, protocol: %q, faults: %q, timing: %s, expect: any, params: %s, durations: %s}]",
		protocol, r.faults, timing, plantest.Must(json.Marshal(r.without(durationFlags...))), plantest.Must(json.Marshal(r.only(durationFlags...))))
	if err := os.WriteFile(suite, []byte(text), 0o644); err != nil {
		t.Fatal(err)
	}
	type comparison struct {
		Checks []struct{ Result clitest.Result }
	}
	compared := clitest.Run(t, "compare", suite, "--no-cache", "--format", "json")
	if compared.Exit == cli.ExitUsage {
		t.Fatalf("%s: %s", text, compared.Err)
	}
	all["a suite"] = ofResult(decoded[comparison](t, compared.Out).Checks[0].Result)

	explained := decoded[struct {
		Verdict  string
		Violated []struct{ Property string }
	}](t, run("explain", r.lock, "--format", "json").Out)
	var violated []string
	for _, v := range explained.Violated {
		violated = append(violated, v.Property)
	}
	all["explain"] = worstCaseOf(explained.Verdict, violated...)

	options := []verify.Option{verify.Faults(r.faults)}
	for flag, value := range r.params {
		options = append(options, verify.Param(flag, value))
	}
	if r.isTimed {
		options = append(options, verify.Timed())
	}
	res := plantest.Must(verify.Check(t.Context(), r.lock, options...)).Result
	all["the Go API"] = worstCaseOf(res.Verdict.String(), res.Violated()...)

	setup := fmt.Sprintf(`"protocol": %q`, r.lock)
	if source, err := os.ReadFile(r.lock); err == nil {
		setup = fmt.Sprintf(`"source": %s`, plantest.Must(json.Marshal(string(source))))
	}
	body := fmt.Appendf(nil, `{"setup": {%s, "params": %s, "faults": %q}, "timing": %q}`, setup, params, r.faults, timing)
	response, _ := new(engine.Engine).Handle(t.Context(), "check", body, func([]byte) {})
	all["the studio"] = ofResult(decoded[struct{ Result clitest.Result }](t, string(response)).Result)
	return all
}

var durationFlags = []string{"max-pause", "job-time"}

func (r sharedRequest) only(flags ...string) map[string]string {
	params := maps.Clone(r.params)
	maps.DeleteFunc(params, func(flag, _ string) bool { return !slices.Contains(flags, flag) })
	return params
}

func (r sharedRequest) without(flags ...string) map[string]string {
	params := maps.Clone(r.params)
	maps.DeleteFunc(params, func(flag, _ string) bool { return slices.Contains(flags, flag) })
	return params
}

// locksToAgreeOn has correct locks, and locks whose flaw one of the defaults hides.
func locksToAgreeOn(t *testing.T) (library, edited []string) {
	library = strings.Fields(`ttl ttl-fencing redisson redisson-fenced zkqueue zkqueue-fencing zkqueue-no-recheck
		zkqueue-orphan etcd etcd-left-behind etcd-recheck liquibase k8s-lease-fencing`)
	starter := clitest.StarterFiles[0]
	return library, []string{
		starter, clitest.HeartbeatFile,
		editedFile(t, starter, [2]string{"t >= newest", "t > newest"}),
		editedFile(t, starter, [2]string{"if READS = fenced then newest := token[c]; end;", ""}),
		editedFile(t, starter, missedWakeUp...),
	}
}

func TestEveryFrontEndGivesTheVerdictOfCheck(t *testing.T) {
	library, edited := locksToAgreeOn(t)
	requests := []sharedRequest{{lock: "zkqueue-no-recheck", faults: "crash", params: map[string]string{}}}
	count := 0
	if effort.Includes(t, effort.Extended) {
		count = 12
		requests = append(requests,
			sharedRequest{"redisson", "loss=1", map[string]string{}, true},
			sharedRequest{edited[2], "pause", map[string]string{"guard": "fencing"}, false},
		)
	}
	if effort.Includes(t, effort.Exhaustive) {
		count = 200
	}
	for seed := range uint64(count) {
		random := rand.New(rand.NewPCG(210, seed))
		pick := func(values ...string) string { return values[random.IntN(len(values))] }
		r := sharedRequest{lock: pick(library...), faults: pick("none", "crash", "pause=1", "delay=1", "loss=1", "clock-jump=1"), params: map[string]string{}}
		if random.IntN(3) == 0 {
			r.lock, r.faults = pick(edited...), pick("none", "crash", "pause=1")
			r.params["guard"] = pick("none", "fencing", "fencing")
		}
		if r.isTimed = random.IntN(3) == 0; r.isTimed {
			r.params["job-time"] = pick("1s", "20s") // pictures and explain do not ask for it
		}
		if r.isTimed && r.faults == "pause=1" {
			r.params["max-pause"] = pick("2s", "45s")
		}
		requests = append(requests, r)
	}

	for i, r := range requests {
		t.Run(fmt.Sprint(i), func(t *testing.T) {
			t.Parallel()
			checked := clitest.RunForVerdict(t, slices.Concat([]string{"check", r.lock, "--format", "json"}, r.flags())...)
			if checked.Exit == cli.ExitUsage { // the lock lacks that fault, or durations
				if i == 0 {
					t.Fatal(checked)
				}
				return
			}
			res := decoded[clitest.Result](t, checked.Out)
			want := worstCaseOf(res.Verdict, res.Violated()...)
			for frontEnd, got := range worstCasesOf(t, r) {
				if got != want {
					t.Errorf("%s %s: check says %s, and %s says %s", r.lock, r.flags(), want, frontEnd, got)
				}
			}

			drawn := clitest.Run(t, slices.Concat([]string{"graph", r.lock, "--format", "mermaid"}, r.flags())...)
			if drawsViolation := strings.Contains(drawn.Out, " is violated after "); drawsViolation != (res.Verdict == words.Unsafe) {
				t.Errorf("%s %s: check says %s, and graph gives %+v", r.lock, r.flags(), want, drawn)
			}
			if r.params["max-pause"] != "" {
				figures := clitest.Run(t, "threshold", r.lock, "--pause", r.params["max-pause"], "--job-time", r.params["job-time"], "--quiet")
				if r.params["guard"] == "" && figures.Exit != checked.Exit {
					t.Errorf("%s %s: check exits %d, and threshold %d", r.lock, r.flags(), checked.Exit, figures.Exit)
				}
			}
		})
	}
}

func TestGraphDrawsAnExampleInSpiteOfAGap(t *testing.T) {
	got := clitest.Run(t, "graph", "ttl-fencing", "--clients", "1", "--format", "mermaid")
	if got.Exit != cli.ExitOK || !strings.Contains(got.Out, "an example run") || !strings.Contains(got.Err, "INCOMPLETE: one client cannot race") {
		t.Errorf("%+v", got)
	}
}

func TestGraphDrawsTheStatesOfTheCheckWithTheViolation(t *testing.T) {
	states := func(flags ...string) string {
		return clitest.Run(t, append([]string{"graph", "zkqueue-no-recheck", "--faults", "crash", "--what", "depth", "--format", "dot"}, flags...)...).Out
	}
	if hidden, stated := states(), states("--clients", "3", "--property", "no-stale-write"); hidden != stated || stated == "" {
		t.Errorf("got %s\nwant %s", hidden, stated)
	}
}
