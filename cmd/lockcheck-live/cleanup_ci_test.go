//go:build ci

package main

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"syscall"
	"testing"
	"time"
)

// shellCommand returns a command that runs script after starting a child in another
// process group and a daemon, and a function that gives the state of each such process that is left.
func shellCommand(t *testing.T, script string) (argv []string, left func() string) {
	pids := filepath.Join(t.TempDir(), "pids")
	prefix := `(setsid sleep 600 >/dev/null 2>&1 & echo $! >>"$0")
		timeout 600 sleep 600 >/dev/null 2>&1 & echo $$ $! >>"$0"
		until [ "$(cut -d ' ' -f 5 /proc/$!/stat)" = $! ]; do sleep 0.01; done; `
	return []string{"bash", "-c", prefix + script, pids}, func() (states string) {
		text, _ := os.ReadFile(pids)
		for pid := range strings.FieldsSeq(string(text)) {
			stat, _ := os.ReadFile("/proc/" + pid + "/stat")
			if _, rest, found := strings.Cut(string(stat), ") "); found && rest[0] != 'Z' {
				states += rest[:1]
			}
		}
		return states
	}
}

func eventually(t *testing.T, what string, holds func() bool) {
	t.Helper()
	for deadline := time.Now().Add(longWait); !holds(); time.Sleep(10 * time.Millisecond) {
		if time.Now().After(deadline) {
			t.Fatalf("%s: not within %v", what, longWait)
		}
	}
}

func TestMisbehavingCommands(t *testing.T) {
	t.Parallel()
	const ping = `exec 3<>/dev/tcp/${LOCK_ADDR/:/\/}; echo "EXISTS $LOCK_NAME" >&3; read -r _ <&3; `
	concurrently(t, 4, map[string][2]string{
		"silent":           {`sleep 600`, "did not print ready within"},
		"stopped":          {`echo ready; read -r _; kill -STOP $$`, "did not print acquired within"},
		"hangs in release": {`echo ready; read -r _; ` + ping + `echo acquired; sleep 600`, "did not print released within"},
		"crashes":          {`echo ready; read -r _; printf 'Traceback\n  File x\nKeyError: 7\nbye\n' >&2; exit 4`, `ended early \(exit status 4: KeyError: 7\); expected acquired`},
		"logs":             {`printf 'connecting\033[2J\n'; sleep 600`, `printed "connecting\\x1b\[2J": expected ready, .* standard error`},
		"floods":           {`echo ready; cat /dev/zero`, `printed "\\x00`},
		"does not wait":    {`echo ready; echo acquired; sleep 600`, `printed "acquired": expected it to wait for the line acquire`},
		"seconds":          {`echo ready; read -r _; echo acquired until=$EPOCHSECONDS; sleep 600`, "until must be in milliseconds"},
		"other server":     {`echo ready; read -r _; echo acquired; sleep 600`, "without sending anything to LOCK_ADDR"},
		"cluster client":   {`echo ready; read -r _; exec 3<>/dev/tcp/${LOCK_ADDR/:/\/}; printf '*2\r\n$7\r\nCLUSTER\r\n$5\r\nSLOTS\r\n' >&3; read -r _ <&3; echo acquired; sleep 600`, "bypassed the proxy"},
	}, func(t *testing.T, c [2]string) {
		argv, left := shellCommand(t, c[0])
		var output strings.Builder
		status := 0
		for _, timeout := range []string{"3s", "40s", "2m"} { // load may use up the short one too early
			output.Reset()
			status = run(t.Context(), append([]string{"test", "--target", "redis", "--timeout", timeout, "--lease", "2s", "--"}, argv...), &output, &output)
			if status == 2 && regexp.MustCompile(`^(Progress: .*\n)*lockcheck-live: .*`+c[1]+`.*\n$`).MatchString(output.String()) {
				eventually(t, "no process is left", func() bool { return left() == "" })
				return
			}
		}
		t.Errorf("exit status %d, want 2 and one line with %q:\n%s", status, c[1], &output)
	})
}

func TestSignalsLeaveNoStoppedProcess(t *testing.T) {
	t.Parallel()
	dir := goPrograms(t)
	concurrently(t, 2, map[string]syscall.Signal{"Ctrl-C": syscall.SIGINT, "kill -9": syscall.SIGKILL}, func(t *testing.T, signal syscall.Signal) {
		// The kernel sends SIGHUP to stopped processes whose parent has died.
		argv, left := shellCommand(t, `trap '' HUP; `+filepath.Join(dir, "planted")+`; exit`)
		cmd := exec.Command(filepath.Join(dir, "lockcheck-live"), append([]string{"test", "--target", "redis", "--lease", "4s", "--timeout", longWait.String(), "--replay", "acquired:pause", "--"}, argv...)...)
		temporary := t.TempDir()
		var output strings.Builder
		cmd.Env, cmd.Stdout, cmd.Stderr = append(os.Environ(), "TMPDIR="+temporary), &output, &output
		noError(t, cmd.Start())
		exited := make(chan time.Time, 1)
		go func() {
			_ = cmd.Wait()
			notify(exited)
		}()
		eventually(t, "a client is paused, with its child and its daemon", func() bool { return len(exited) > 0 || strings.Count(left(), "T") == 3 })
		if cmd.Process.Signal(signal) != nil {
			t.Fatalf("the test ended before its pause:\n%s", &output)
		}
		expect(t, exited, "exit")
		eventually(t, "no process is left", func() bool { return left() == "" })
		if signal == syscall.SIGKILL {
			return
		}
		files, _ := os.ReadDir(temporary)
		want := regexp.MustCompile(`^(Progress: .*\n)*lockcheck-live: interrupted; all clients and servers have been stopped\nINCOMPLETE `)
		if !want.MatchString(output.String()) || cmd.ProcessState.ExitCode() != 3 || len(files) > 0 {
			t.Errorf("%v, files %v, and output %q", cmd.ProcessState, files, &output)
		}
	})
}
