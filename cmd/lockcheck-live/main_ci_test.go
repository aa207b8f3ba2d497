//go:build ci

package main

import (
	"cmp"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"syscall"
	"testing"
)

// program is lockcheck, built from this checkout.
var program string

func TestMain(m *testing.M) {
	dir, err := os.MkdirTemp("", "lockcheck-build")
	if err != nil {
		panic(err)
	}
	defer func() { _ = os.RemoveAll(dir) }()
	program = filepath.Join(dir, "lockcheck")
	if output, err := exec.Command("go", "-C", "../..", "build", "-o", program, "./cmd/lockcheck").CombinedOutput(); err != nil {
		panic(fmt.Sprintf("%v\n%s", err, output))
	}
	m.Run()
}

func noError(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// record returns a file with the shortest stale write of a check, unless the check
// names another property.
func record(t *testing.T, check string) string {
	t.Helper()
	if !strings.Contains(check, "--property") {
		check += " --property no-stale-write"
	}
	file := filepath.Join(t.TempDir(), "race.json")
	cmd := exec.Command(program, strings.Fields("check "+check+" --first --quiet --report json="+file)...)
	if output, _ := cmd.CombinedOutput(); cmd.ProcessState.ExitCode() != 1 {
		t.Fatalf("check %s: %v, want UNSAFE\n%s", check, cmd.ProcessState, output)
	}
	return file
}

// watchedOutput calls a function for each write.
type watchedOutput struct {
	text    strings.Builder
	onWrite func(string)
}

func (w *watchedOutput) Write(p []byte) (int, error) {
	if w.onWrite != nil {
		w.onWrite(string(p))
	}
	return w.text.Write(p)
}

func expectReplay(t *testing.T, args string, status int, pattern string, onWrite func(string)) {
	t.Helper()
	stdout, stderr := watchedOutput{onWrite: onWrite}, strings.Builder{}
	got := run(t.Context(), strings.Fields("replay "+args), &stdout, &stderr)
	if output := stdout.text.String() + stderr.String(); got != status || !regexp.MustCompile("(?s)"+pattern).MatchString(output) {
		t.Errorf("replay %s: exit status %d, want %d and %q in:\n%s", args, got, status, pattern, output)
	}
	if status == 2 && strings.Count(stderr.String(), "\n") != 1 {
		t.Errorf("the error is not one line: %q", stderr.String())
	}
}

const (
	staleWrite = `holds (B|c2)'s write.*holds (A|c1)'s write\n\nreproduced`
	rejected   = `diverged at step \d+: storage rejected \w+'s write`
)

func TestStaleWriteLandsUnlessGuarded(t *testing.T) {
	for target, check := range map[string]string{"redis": "ttl", "postgres": "ttl", "redlock": "redlock --nodes 3", "etcd": "etcd", "zookeeper": "zkqueue"} {
		t.Run(target, func(t *testing.T) {
			t.Parallel()
			args := record(t, check) + " --target " + target
			expectReplay(t, args, 0, `^Lock: +\w+ \d.*`+staleWrite, nil)
			expectReplay(t, args+" --guard reject-lower", 1, rejected, nil)
		})
	}
}

func TestFaults(t *testing.T) {
	for i, c := range []struct {
		check, flags string
		status       int
		output       string
	}{
		{"ttl --faults delay", "", 0, staleWrite},
		{"row-lease --faults delay", "--storage postgres", 0, staleWrite},
		{"ttl-watchdog --faults renewal-stops", "", 0, staleWrite},
		{"ttl-second-command", "", 0, staleWrite},
		{"ttl --release blind --property no-wrong-release", "", 0, "the proxy holds the request.*reproduced"},
		{"ttl-fencing --faults restart", "", 0, "restarted.*" + staleWrite},
		{"ttl --faults restart", "--target postgres", 1, "nobody holds the lock in the model, A on the server"},
		{"redlock --nodes 3 --faults restart", "", 0, "restarted.*" + staleWrite},
		{"redlock --nodes 3 --faults pause", "", 0, "expired on the server.*" + staleWrite},
		{"row-lease --faults pause", "", 0, "expired on the server.*" + staleWrite},
		{"redis --faults clock-jump", "", 0, "wall clock was stepped.*" + staleWrite},
		{"redlock --nodes 3 --faults clock-jump", "", 0, "wall clock was stepped.*" + staleWrite},
		{"row-lease-plain-check", "", 0, `now\(\)\n.*` + staleWrite},
		{"row-lease-plain-check", "--guard in-store", 1, "FOR SHARE.*acquire waits for the transaction that locked the row"},
		{"row-lease --faults pause", "--guard in-store", 2, "needs one of row-lease-plain-check"},
		{"pg-advisory --faults restart", "", 0, "restarted.*" + staleWrite},
		{"pg-advisory --scope transaction", "--guard reject-lower", 1, rejected},
		{"etcd --faults pause", "", 0, "expired on the server.*" + staleWrite},
		{"zkqueue --faults pause", "", 0, "expired on the server.*" + staleWrite},

		// After a failover two holders have the same token. reject-lower accepts both;
		// token-owner accepts the first to write, even if that is the stale one.
		{"ttl --faults failover --guard reject-lower", "", 0, "-> token 1.*promoted.*-> token 1.*" + staleWrite},
		{"ttl --faults failover --guard reject-lower", "--guard token-owner", 1, rejected},
		{"ttl --faults failover --guard token-owner --property no-wrong-refusal", "", 0, "holds A's write.*holds A's write"},

		{"ttl", "--target etcd", 2, "needs --target redis or postgres"},
		{"ttl", "--guard seal", 2, "not supported"},
		{"ttl-two-resources --property no-cross-resource-stale-write", "", 2, "--workload two-resources"},
		{"ttl --faults duplicate", "", 2, `does not support the rule "Duplicate"`},
	} {
		t.Run(strconv.Itoa(i), func(t *testing.T) {
			t.Parallel()
			expectReplay(t, record(t, c.check)+" "+c.flags, c.status, c.output, nil)
		})
	}
}

func TestUnsupportedRacesAreRefused(t *testing.T) {
	for _, check := range []string{
		"ttl --faults duplicate", "ttl --faults stale-leader", "ttl-fencing --faults stale-leader", "redlock --nodes 3 --faults reap",
		"zkqueue --faults stale-leader", "zkqueue --faults restart", "zkqueue --faults failover", "etcd --faults restart",
		"ttl --delay 3s --write-timeout 1s",
	} {
		expectReplay(t, record(t, check), 2, "does not support the rule", nil)
	}
}

func TestWrongModelDiverges(t *testing.T) {
	source, err := os.ReadFile("../../specs/ttl.murphi")
	noError(t, err)
	// This model grants a lock that is held.
	wrong := strings.Replace(string(source), "may_be_granted(c) &", "at[c].phase = asking &", 1)
	model := filepath.Join(t.TempDir(), "wrong.murphi")
	noError(t, os.WriteFile(model, []byte(wrong), 0o644))
	expectReplay(t, record(t, model+" --faults none"), 1, "the server rejected B's acquire, which the model accepted", nil)
}

func TestWrongTokenOrderDiverges(t *testing.T) {
	file := record(t, "ttl")
	text, err := os.ReadFile(file)
	noError(t, err)
	second := regexp.MustCompile(`("shown\[B\].token",\s*"from": 0,\s*"to": )2`)
	noError(t, os.WriteFile(file, second.ReplaceAll(text, []byte("${1}1")), 0o644))
	expectReplay(t, file, 1, "the model has token 1 after 1, the server 2 after 1", nil)
}

func TestNothingInstalled(t *testing.T) {
	queue := record(t, "etcd")
	t.Setenv("PATH", "")
	expectReplay(t, "../lockcheck/testdata/compat/v1/race.json", 0, "miniredis.*"+staleWrite, nil)
	expectReplay(t, queue, 2, "etcd is not installed.*etcd-server", nil)
}

func TestBrokenServerLeavesNothingBehind(t *testing.T) {
	race := record(t, "ttl")
	redis, err := exec.LookPath("redis-server")
	noError(t, err)
	for want, c := range map[string]struct {
		script string
		midway syscall.Signal
	}{
		"Redis 2.8.4 is too old":        {script: "echo v=2.8.4"},
		"Redis was not ready within 2s": {script: `echo v=7.0.0; [ "$1" = --version ] || exec sleep 60`},
		"Redis died":                    {`exec ` + redis + ` "$@"`, syscall.SIGKILL},
		"did not respond within 5s":     {`exec ` + redis + ` "$@"`, syscall.SIGSTOP},
	} {
		t.Run(want, func(t *testing.T) {
			bin, temporary := t.TempDir(), t.TempDir()
			script := filepath.Join(bin, "redis-server")
			noError(t, os.WriteFile(script, []byte("#!/bin/sh\nprintf $$ >\"$0.pid\"\n"+c.script+"\n"), 0o755))
			t.Setenv("PATH", bin+":"+os.Getenv("PATH"))
			t.Setenv("TMPDIR", temporary)
			signal := func(s syscall.Signal) error {
				text, err := os.ReadFile(script + ".pid")
				noError(t, err)
				pid, err := strconv.Atoi(string(text))
				noError(t, err)
				return syscall.Kill(pid, s)
			}
			// The timeout also bounds the server's start, which load can make slow.
			_, timeout, _ := strings.Cut(want, " within ")
			expectReplay(t, race+" --timeout "+cmp.Or(timeout, "1m"), 2, want, func(line string) {
				if strings.HasPrefix(line, "  3 ") {
					noError(t, signal(c.midway))
				}
			})
			if files, _ := os.ReadDir(temporary); len(files) > 0 || signal(0) == nil {
				t.Errorf("the server still runs, or files are left: %v", files)
			}
		})
	}
}
