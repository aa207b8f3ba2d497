package cli_test

import (
	"bytes"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"testing"

	"lockcheck/cmd/internal/cli"
	"lockcheck/cmd/internal/cli/clitest"
)

// writer is an output that does what a test wants.
type writer func(p []byte) (int, error)

func (w writer) Write(p []byte) (int, error) { return w(p) }

// TestPanic: a panic of our own code is an internal error, with a message.
func TestPanic(t *testing.T) {
	var stderr bytes.Buffer
	env := clitest.Env(nil, &stderr)
	env.Out = writer(func([]byte) (int, error) { panic("planted") })
	if got := cli.Main([]string{"version"}, env); got != cli.ExitInternal {
		t.Errorf("exit status %d, want %d", got, cli.ExitInternal)
	}
	for _, want := range []string{"internal error: planted", "bug in lockcheck", "panic.go"} {
		if !strings.Contains(stderr.String(), want) {
			t.Errorf("no %q in: %s", want, &stderr)
		}
	}
}

// TestBrokenPipe: a reader that has seen enough is no failure, and does not
// change the verdict.
func TestBrokenPipe(t *testing.T) {
	var stderr bytes.Buffer
	env := clitest.Env(nil, &stderr)
	env.Out = writer(func([]byte) (int, error) {
		return 0, &os.PathError{Op: "write", Path: "/dev/stdout", Err: syscall.EPIPE}
	})
	if got := cli.Main([]string{"check", "lease", "--rounds", "1", "--guard", "none"}, env); got != cli.ExitUnsafe {
		t.Errorf("exit status %d, want %d", got, cli.ExitUnsafe)
	}
	if stderr.Len() > 0 {
		t.Errorf("stderr: %s", &stderr)
	}
}

// TestFullDisk: any other trouble with the output is told.
func TestFullDisk(t *testing.T) {
	var stderr bytes.Buffer
	env := clitest.Env(nil, &stderr)
	env.Out = writer(func([]byte) (int, error) { return 0, syscall.ENOSPC })
	if got := cli.Main([]string{"check", "ttl", "--faults", "pause=1"}, env); got != cli.ExitUsage || !strings.Contains(stderr.String(), "no space left") {
		t.Errorf("exit status %d, stderr: %s", got, &stderr)
	}
}

// TestInterruptOnce: the first Ctrl-C ends the search with what is known.
func TestInterruptOnce(t *testing.T) {
	var stdout, stderr bytes.Buffer
	env := clitest.Env(&stdout, &stderr)
	presses := make(chan struct{}, 1)
	presses <- struct{}{}
	env.Interrupts = func() (<-chan struct{}, func()) { return presses, func() {} }
	if got := cli.Main([]string{"check", "ttl-fencing", "--clients", "6"}, env); got != cli.ExitIncomplete {
		t.Errorf("exit status %d, want %d; stderr: %s", got, cli.ExitIncomplete, &stderr)
	}
	if out := stdout.String(); !strings.Contains(out, "INCOMPLETE") || !strings.Contains(out, "Interrupted") {
		t.Errorf("stdout: %s", out)
	}
	if !strings.Contains(stderr.String(), "Ctrl-C again") {
		t.Errorf("stderr: %s", &stderr)
	}
}

// TestInterruptTwice: the second one leaves at once, and leaves no file behind.
func TestInterruptTwice(t *testing.T) {
	dir := t.TempDir()
	var stdout, stderr bytes.Buffer
	env := clitest.Env(&stdout, &stderr)
	presses := make(chan struct{}, 2)
	presses <- struct{}{}
	presses <- struct{}{}
	env.Interrupts = func() (<-chan struct{}, func()) { return presses, func() {} }
	killed := make(chan struct{})
	env.Kill = func(got cli.Exit) {
		defer close(killed)
		if left, err := os.ReadDir(dir); got != cli.ExitKilled || len(left) > 0 || err != nil {
			t.Errorf("killed with %d, want %d; files left: %v, error %v", got, cli.ExitKilled, left, err)
		}
	}
	// Otherwise the command could finish between the two presses.
	env.Out = writer(func(p []byte) (int, error) {
		<-killed
		return len(p), nil
	})
	cli.Main([]string{"check", "ttl-fencing", "--clients", "6", "--report", "json=" + filepath.Join(dir, "r.json")}, env)
	<-killed
}

// TestNoGraphviz: pictures say what they need.
func TestNoGraphviz(t *testing.T) {
	t.Setenv("PATH", t.TempDir())
	for _, format := range []string{"svg", "png"} {
		got := clitest.Run(t, "graph", "ttl", "--what", "trace", "--format", format)
		if got.Exit != cli.ExitUsage || !strings.Contains(got.Err, "needs Graphviz") || got.Out != "" {
			t.Errorf("%s: exit status %d, stderr: %s", format, got.Exit, got.Err)
		}
	}
}
