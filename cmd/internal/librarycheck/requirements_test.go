package librarycheck

import (
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"testing"

	"lockcheck/cmd/internal/cli/clitest"
	"lockcheck/model/effort"
)

// A requiredLock is a lock that answers --max-failover, with the flag of its lease, if it has one.
type requiredLock struct {
	name, lease string
	hasOutage   bool
}

var requiredLocks = []requiredLock{
	{"row-lease", "--lock-at-most-for", false},
	{"shedlock-jdbc", "--lock-at-most-for", false},
	{"redis", "--ttl", false},
	{"redis-py", "--ttl", false},
	{"pg-advisory", "", false},
	{"redisson", "--ttl", true},
	{"etcd-go", "--ttl", true},
	{"k8s-lease", "", true},
	{"dynamodb-lock", "", true},
}

// generateRequest returns a lock and its flags, each with its value. The lease, if any, is last.
func generateRequest(random *rand.Rand) (lock requiredLock, flags []string) {
	lock = requiredLocks[random.IntN(len(requiredLocks))]
	add := func(flag string, values ...string) {
		if value := values[random.IntN(len(values))]; value != "" {
			flags = append(flags, flag+" "+value)
		}
	}
	add("--job-time", "5s", "50s", "4m")
	add("--pause", "", "3s", "12s", "45s")
	add("--max-failover", "20s", "60s", "5m")
	add("--travel", "", "", "20ms")
	if lock.hasOutage {
		add("--outage", "", "5s", "30s")
	}
	if lock.lease != "" {
		add(lock.lease, "", "40s", "90s")
	}
	return lock, flags
}

var (
	offeredCommand = regexp.MustCompile(`(?m)^(Verify|Try it|Confirm) +lockcheck (.*)$`)
	raisedLease    = regexp.MustCompile(`Raise \S+ to (\S+?)[.,](\s|$)`)
	continuation   = regexp.MustCompile(`( \\)?\n +`)
)

// briefResult returns a command's result with each fact on one line.
func briefResult(t *testing.T, command string) string {
	t.Helper()
	return continuation.ReplaceAllString(clitest.Run(t, strings.Fields(command+" --brief")...).Out, " ")
}

func mustPass(t *testing.T, request, command string) {
	t.Helper()
	if got := clitest.Run(t, strings.Fields(command+" --brief")...); got.Exit != 0 {
		t.Errorf("%s offers %s, which exits with %d:\n%s%s", request, command, got.Exit, got.Out, got.Err)
	}
}

// checkAdvice runs everything that a command offers for a request, and returns how much that was.
func checkAdvice(t *testing.T, command string, lock requiredLock, flags []string) (offers int) {
	t.Helper()
	request := command + " " + lock.name + " " + strings.Join(flags, " ")
	result := briefResult(t, request)
	isLease := func(flag string) bool { return strings.HasPrefix(flag, lock.lease+" ") }
	withoutLease := slices.DeleteFunc(slices.Clone(flags), isLease)

	for _, match := range offeredCommand.FindAllStringSubmatch(result, -1) {
		label, offered := match[1], match[2]
		kept := flags
		if label == "Confirm" || label == "Verify" && strings.Contains(result, "also use --") {
			kept = withoutLease
		}
		for _, flag := range kept {
			if !strings.Contains(offered+" ", " "+flag+" ") {
				t.Errorf("%s offers %s, which lacks %s", request, offered, flag)
			}
		}
		mustPass(t, request, offered)
		offers++
	}

	if match := raisedLease.FindStringSubmatch(result); match != nil {
		mustPass(t, request, "check "+lock.name+" "+strings.Join(withoutLease, " ")+" "+lock.lease+" "+match[1])
		offers++
	}
	return offers
}

func TestAdviceMeetsGeneratedRequirements(t *testing.T) {
	effort.SkipBelow(t, effort.Standard)
	random := rand.New(rand.NewPCG(3, 1))
	requests, offers := effort.Size(2, 2, 3, 60), 0
	for range requests {
		lock, flags := generateRequest(random)
		offers += checkAdvice(t, "check", lock, flags) + checkAdvice(t, "threshold", lock, flags)
	}
	t.Logf("%d requests have %d offers", requests, offers)
	if offers < requests/2 {
		t.Error("too few offers were found")
	}
}

func TestAdviceForConflictingRequirements(t *testing.T) {
	effort.SkipBelow(t, effort.Standard)
	const job = " --job-time 4m --pause 12s --max-failover "
	for request, wanted := range map[string][]string{
		"check row-lease" + job + "60s":       {"Without renewals, no lease is both", "--renewal checked --pause 12s --max-failover 60s", "!Raise"},
		"check row-lease" + job + "5m":        {"Raise lockAtMostFor to 5m0s", "--max-failover 5m --fencing", "!Conflict"},
		"check redis" + job + "20s":           {"with about 6.666s for", "also use --PX 20000"},
		"check shedlock-jdbc" + job + "20s":   {"No settings were found with which it also meets --max-failover 20s", "!Verify"},
		"threshold row-lease" + job + "60s":   {"give --renew", "!in-store"},
		"threshold pg-advisory" + job + "60s": {"--tcp_keepalives_idle 8", "longest takeover: 45s"},
	} {
		result := briefResult(t, request)
		for _, want := range wanted {
			if text, absent := strings.CutPrefix(want, "!"); strings.Contains(result, text) == absent {
				t.Errorf("%s: want %q in\n%s", request, want, result)
			}
		}
	}
}

func TestHintsNameTheRightFlag(t *testing.T) {
	for request, want := range map[string]string{
		"check consul --lock-delay 15s":           "use --locked 15s",
		"check consul-go --lock-delay 15s":        "use --locked 15s",
		"check redis --ttl 10s,30s":               "lockcheck threshold --vary ttl",
		"compare redis --ttl 10s,30s --pause 20s": "lockcheck threshold --vary ttl",
	} {
		if got := clitest.Run(t, strings.Fields(request)...); got.Exit != 2 || !strings.Contains(got.Err, want) {
			t.Errorf("%s: want %q in %+v", request, want, got)
		}
	}

	effort.SkipBelow(t, effort.Standard)
	if got := briefResult(t, "check pg-advisory --clients 12 --fencing --faults none"); !strings.Contains(got, "at most 6 clients") {
		t.Error(got)
	}
}

func TestNoLimitIsClaimedThatNeedsZeroLatency(t *testing.T) {
	const note = "is safe only because --travel is 0s"
	if got := briefResult(t, "check dynamodb --delay 1m --travel 0s"); strings.Contains(got, "24h") || !strings.Contains(got, note) {
		t.Error(got)
	}
	if got := briefResult(t, "check pg-advisory --delay 1m --travel 0s"); !strings.Contains(got, "24h") || strings.Contains(got, note) {
		t.Error(got)
	}
}
