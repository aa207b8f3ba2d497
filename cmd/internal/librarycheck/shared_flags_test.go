package librarycheck

import (
	"encoding/json"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"lockcheck/checker/plan"
	"lockcheck/checker/report"
	"lockcheck/checker/request"
	"lockcheck/checker/verdict"
	"lockcheck/checker/verify/plantest"
	"lockcheck/cmd/internal/cli"
	"lockcheck/cmd/internal/cli/clitest"
	"lockcheck/cmd/internal/studio/engine"
	"lockcheck/model/effort"
	"lockcheck/specs"
)

var sharedFlagLocks = []string{"zkqueue", "etcd", "ttl", "redlock"}

// A sharedFlag has two requests that differ only in it. Settings are written FLAG=VALUE.
type sharedFlag struct {
	flag, safe, unsafe string // the value that gives each verdict
	with               string
	redlock            string   // further settings for that lock
	only               []string // the locks that have the flag and these values; nil for all
	// staysSafe says, by lock, why the flag does not change the result.
	staysSafe map[string]string
}

var renewing = map[string]string{"zkqueue": "it renews while the job runs", "etcd": "it renews while the job runs"}

// risingTokens replaces Redlock's random value, which cannot fence.
const risingTokens = "token=written-back nodes=1"

var sharedFlags = []sharedFlag{
	{flag: "ttl", safe: "60s", unsafe: "10s", with: "pause=15s job-time=0s"},
	{flag: "pause", safe: "2s", unsafe: "15s", with: "ttl=10s job-time=0s"},
	{flag: "delay", safe: "2s", unsafe: "15s", with: "ttl=10s job-time=0s"},
	{flag: "job-time", safe: "2s", unsafe: "6s", with: "ttl=10s pause=5s", staysSafe: renewing},
	{flag: "work", safe: "0s", unsafe: "9s", with: "ttl=10s pause=2s", staysSafe: renewing},
	{flag: "travel", safe: "0s", unsafe: "4s", with: "ttl=10s pause=4s job-time=4s"},
	{flag: "drift", safe: "0%", unsafe: "50%", with: "ttl=10s pause=4s job-time=4s"},
	{flag: "faults", safe: "crash", unsafe: "restart"},
	{flag: "clients", safe: "1", unsafe: "2", with: "faults=pause"},
	{flag: "property", safe: "grant-exclusion", unsafe: "no-stale-write", with: "faults=pause"},
	{flag: "guard", safe: "compare-version", unsafe: "none", with: "faults=pause workload=rmw", redlock: "nodes=1"},
	{flag: "fencing", safe: "true", unsafe: "false", with: "faults=pause", redlock: risingTokens},
	{flag: "workload", safe: "write", unsafe: "rmw", with: "faults=pause fencing=true", redlock: risingTokens},
	{flag: "reads", safe: "fenced", unsafe: "plain", with: "faults=pause fencing=true workload=rmw", redlock: risingTokens},
	{flag: "writes", safe: "1", unsafe: "2", with: "faults=duplicate=1 fencing=true workload=rmw reads=fenced property=no-lost-update", redlock: risingTokens},
	{flag: "hold", safe: "fits", unsafe: "overruns", with: "faults=crash", only: []string{"ttl", "redlock"}}, // the others renew
	{flag: "token", safe: "written-back", unsafe: "highest-counter", with: "faults=clock-jump=1 fencing=true", only: []string{"redlock"}},
	{flag: "nodes", safe: "2", unsafe: "1", with: "faults=clock-jump=1", only: []string{"redlock"}},
}

func TestSharedFlagsReachEveryLock(t *testing.T) {
	effort.SkipBelow(t, effort.Standard)
	for i, f := range effort.NamedRows(t, sharedFlags, func(f sharedFlag) string { return f.flag }, "ttl") {
		locks := sharedFlagLocks
		if f.only != nil {
			locks = f.only
		}
		affected := slices.DeleteFunc(slices.Clone(locks), func(lock string) bool { return f.staysSafe[lock] != "" })
		inTurn := []string{affected[i%len(affected)]}
		for _, lock := range effort.LargeRows(t, inTurn, locks) {
			t.Run(f.flag+"/"+lock, func(t *testing.T) {
				with, verdicts := f.with, map[string]cli.Exit{f.safe: 0, f.unsafe: cli.ExitUnsafe}
				if lock == "redlock" {
					with += " nodes=3 " + f.redlock
				}
				if f.staysSafe[lock] != "" {
					verdicts[f.unsafe] = 0
				}
				for value, want := range verdicts {
					settings := flagValues(with + " " + f.flag + "=" + value)
					if settings["fencing"] == "false" {
						delete(settings, "token") // Redlock refuses a token that nothing checks
					}
					if settings["clients"] == "1" { // such a check cannot fail
						want = cli.ExitIncomplete
					}
					for frontEnd, got := range askEveryFrontEnd(t, lock, settings) {
						if got.Exit != want {
							t.Errorf("%s with --%s %s: status %d, want %d\n%.300s%s", frontEnd, f.flag, value, got.Exit, want, got.Out, got.Err)
						}
					}
				}
			})
		}
	}
}

func flagValues(text string) map[string]string {
	values := map[string]string{}
	for _, word := range strings.Fields(text) {
		flag, value, _ := strings.Cut(word, "=")
		values[flag] = value
	}
	return values
}

// askEveryFrontEnd spells one request for check, compare, a suite and the studio.
func askEveryFrontEnd(t *testing.T, lock string, settings map[string]string) map[string]clitest.Output {
	t.Helper()
	target, err := plan.Library(lock)
	if err != nil {
		t.Fatal(err)
	}
	var flags []string
	params, durations := map[string]string{}, map[string]string{}
	entry := map[string]any{"name": "it", "protocol": lock, "expect": "safe", "params": params, "durations": durations}
	studio := engine.CheckRequest{Setup: engine.Setup{Protocol: lock, Params: map[string]string{}}, Brief: true}
	for _, flag := range slices.Sorted(maps.Keys(settings)) {
		value := settings[flag]
		flags = append(flags, "--"+flag+"="+value)
		switch _, isDuration := target.Option(flag); {
		case flag == "pause" || flag == "delay":
			entry[flag], studio.Timing, studio.Setup.Faults, studio.Setup.Params["max-"+flag] = value, "bounded", flag+"=1", value
		case flag == "faults":
			entry[flag], studio.Setup.Faults = value, value
		case flag == "property":
			entry["properties"], studio.Properties = []string{value}, []string{value}
		case flag == "fencing":
			entry[flag], studio.Setup.Params["guard"] = value == "true", map[string]string{"true": "reject-lower", "false": "none"}[value]
		case isDuration || flag == "drift":
			durations[flag], studio.Setup.Params[flag] = value, value
		default:
			params[flag], studio.Setup.Params[flag] = value, value
		}
	}
	suite, _ := json.Marshal(map[string]any{"version": 1, "checks": []any{entry}})
	body, _ := json.Marshal(studio)
	response, _ := new(engine.Engine).Handle(t.Context(), "check", body, func([]byte) {})
	var answer struct{ Verdict string }
	if err := json.Unmarshal(response, &answer); err != nil {
		t.Fatal(err)
	}
	statuses := map[string]cli.Exit{"": cli.ExitUsage, "safe": 0, "unsafe": cli.ExitUnsafe, "incomplete": cli.ExitIncomplete}
	return map[string]clitest.Output{
		"check":   clitest.Run(t, append([]string{"check", lock, "--quiet"}, flags...)...),
		"compare": clitest.Run(t, append([]string{"compare", lock, "--expect", "safe"}, flags...)...),
		"suite":   clitest.Run(t, "compare", tempFileWith(t, "suite.yaml", string(suite))),
		"studio":  {Exit: statuses[answer.Verdict], Out: string(response)},
	}
}

func tempFileWith(t *testing.T, name, text string) string {
	t.Helper()
	file := filepath.Join(t.TempDir(), name)
	if err := os.WriteFile(file, []byte(text), 0o644); err != nil {
		t.Fatal(err)
	}
	return file
}

// However many steps a job has, it is safe exactly if it ends within the lease.
func TestJobTimeIsTheWholeJob(t *testing.T) {
	jobs := []string{
		"ttl", "ttl --workload rmw", "ttl --workload rmw --writes 2", "ttl --workload two-resources", "ttl --release blind",
		"ttl --release two-step", "ttl --token second-command", "ttl --token random", "ttl --shows present-token", "ttl --guard seal",
		"redlock --nodes 1 --max-wait 1ms", "redlock --nodes 1 --max-wait 1ms --workload rmw --writes 2",
		"row-lease", "row-lease --workload rmw", "lock-file --refresh off",
	}
	for _, job := range effort.FewerRows(t, []string{"ttl --workload rmw"}, jobs) {
		for length, want := range map[string]cli.Exit{"29.9s": 0, "30.1s": cli.ExitUnsafe} {
			args := "check " + job + " --ttl 30s --faults none --timing bounded --property mutual-exclusion --quiet --job-time " + length
			if got := clitest.Run(t, strings.Fields(args)...); got.Exit != want {
				t.Errorf("%s: status %d, want %d\n%s", args, got.Exit, want, got.Err)
			}
		}
	}
}

func TestOwnDurationsOverturnAnUntimedSafe(t *testing.T) {
	starter := clitest.Run(t, "init", "--model", "-", "--from", "heartbeat").Out
	check := func(model string, more ...string) clitest.Output {
		return clitest.Run(t, append([]string{"check", tempFileWith(t, "lock.murphi", model), "--faults", "crash", "--fail-on", "untested"}, more...)...)
	}
	if got := check(starter); got.Exit != 0 {
		t.Errorf("the starter: %v", got)
	}
	if got := check(starter, "--skew", "25s"); got.Exit != cli.ExitUnsafe {
		t.Errorf("a skew that is given: %v", got)
	}
	got := check(strings.Replace(starter, "SKEW 2s", "SKEW 25s", 1))
	if got.Exit != cli.ExitUnsafe || !strings.HasPrefix(got.Out, "UNSAFE") {
		t.Errorf("a skew that is the default: %v", got)
	}
}

func TestStorageThatAcceptsNoWriteIsVacuous(t *testing.T) {
	effort.SkipBelow(t, effort.Standard)
	// With no-wrong-refusal, the result would be UNSAFE.
	withoutRefusals := strings.Replace(specs.Starter, "note_reject(sent[c].stamp);", "", 1)
	for comparison, want := range map[string]cli.Exit{">= newest": 0, "<= newest": cli.ExitIncomplete} {
		file := tempFileWith(t, "lock.murphi", strings.Replace(withoutRefusals, ">= newest", comparison, 1))
		for _, command := range []string{"check", "compare"} {
			got := clitest.Run(t, command, file, "--fencing", "--workload", "write", "--fail-on", "vacuous")
			text := strings.Join(strings.Fields(got.Out), " ")
			vacuous := strings.Contains(text, "storage never accepts a write") && !strings.Contains(text, "is good")
			if (got.Exit == 0) != (want == 0) || vacuous != (want != 0) {
				t.Errorf("%s with %s: %v", command, comparison, got)
			}
		}
	}
	// The library's models have a rule of their own for an accepted write.
	target := plan.FromFS(replaced(t, "work[c].sent) & current < TOP ==>", "work[c].sent) & false & current < TOP ==>"), "ttl.murphi")
	p, err := verdict.Plan(target, request.Request{Faults: "pause", Properties: []string{"no-stale-write"}})
	if err != nil {
		t.Fatal(err)
	}
	if r, err := plantest.Check(t.Context(), p); err != nil || r.Vacuous != report.NoWrite {
		t.Errorf("ttl without its rule Apply is not vacuous (%v)", err)
	}
}
