//go:build unix

package main

import (
	"os"
	"os/exec"
	"os/signal"
	"strings"
	"syscall"
	"testing"
	"time"
)

// SIGTERM acts like Ctrl-C: a partial result, and no temporary files left.
func TestSIGTERM(t *testing.T) { stopsCleanlyOn(t, syscall.SIGTERM) }

func TestSIGHUP(t *testing.T) {
	// If the tests run under nohup, this keeps the program from inheriting the ignored signal.
	hangups := make(chan os.Signal, 1)
	signal.Notify(hangups, syscall.SIGHUP)
	defer signal.Stop(hangups)
	stopsCleanlyOn(t, syscall.SIGHUP)
}

func stopsCleanlyOn(t *testing.T, sig os.Signal) {
	dir := t.TempDir()
	files := func() int {
		entries, err := os.ReadDir(dir)
		if err != nil {
			t.Fatal(err)
		}
		return len(entries)
	}
	var stdout strings.Builder
	cmd := exec.CommandContext(t.Context(), "lockcheck", strings.Fields("check lease --clients 4 --rounds 3 --symmetry off --ranks off --memory 1MiB")...)
	cmd.Env, cmd.Stdout = append(os.Environ(), "TMPDIR="+dir), &stdout
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	exited := make(chan error, 1)
	go func() { exited <- cmd.Wait() }()
	for files() == 0 {
		select {
		case err := <-exited:
			t.Fatalf("the search ended before it used the disk: %v", err)
		case <-time.After(10 * time.Millisecond):
		}
	}
	if err := cmd.Process.Signal(sig); err != nil {
		t.Fatal(err)
	}
	if err := <-exited; cmd.ProcessState.ExitCode() != 3 || !strings.Contains(stdout.String(), "no violation within") || files() > 0 {
		t.Errorf("%v, %d files left:\n%s", err, files(), &stdout)
	}
}
