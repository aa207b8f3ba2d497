package cli

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"time"

	"lockcheck/checker"
	"lockcheck/checker/verify"
)

// TestExitTable holds every row of the table of exit statuses.
func TestExitTable(t *testing.T) {
	for _, c := range []struct {
		got, want Exit
	}{
		{ofVerdict(checker.Safe), 0},
		{ofError(nil), 0},
		{ofVerdict(checker.Unsafe), 1},
		{ofError(errors.New("what the user did")), 2},
		{ofError(&checker.SpecError{}), 2},
		{ofVerdict(checker.Incomplete), 3},
		{ofError(fmt.Errorf("wrapped: %w", &checker.InternalError{})), 70},
		{ofError(&panicError{}), 70},
		{ofError(errKilled), 130},
	} {
		if c.got != c.want {
			t.Errorf("got %d, want %d", c.got, c.want)
		}
	}
	seen := map[Exit]bool{}
	for _, e := range ExitTable {
		seen[e.Status] = true
	}
	for _, e := range []Exit{0, 1, 2, 3, 70, 130} {
		if !seen[e] {
			t.Errorf("status %d is not explained", e)
		}
	}
}

// writer is an output that does what a test wants.
type writer func(p []byte) (int, error)

func (w writer) Write(p []byte) (int, error) { return w(p) }

// TestPanic: a panic of our own code is an internal error, with a message.
func TestPanic(t *testing.T) {
	var stderr bytes.Buffer
	env := testEnv(nil, &stderr)
	env.Out = writer(func([]byte) (int, error) { panic("planted") })
	if got := Main([]string{"version"}, env); got != ExitInternal {
		t.Errorf("exit status %d, want %d", got, ExitInternal)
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
	env := testEnv(nil, &stderr)
	env.Out = writer(func([]byte) (int, error) {
		return 0, &os.PathError{Op: "write", Path: "/dev/stdout", Err: syscall.EPIPE}
	})
	if got := Main([]string{"check", "ttl", "--faults", "pause=1"}, env); got != ExitUnsafe {
		t.Errorf("exit status %d, want %d", got, ExitUnsafe)
	}
	if stderr.Len() > 0 {
		t.Errorf("stderr: %s", &stderr)
	}
}

// TestFullDisk: any other trouble with the output is told.
func TestFullDisk(t *testing.T) {
	var stderr bytes.Buffer
	env := testEnv(nil, &stderr)
	env.Out = writer(func([]byte) (int, error) { return 0, syscall.ENOSPC })
	if got := Main([]string{"check", "ttl", "--faults", "pause=1"}, env); got != ExitUsage || !strings.Contains(stderr.String(), "no space left") {
		t.Errorf("exit status %d, stderr: %s", got, &stderr)
	}
}

// TestInterruptOnce: the first Ctrl-C ends the search with what is known.
func TestInterruptOnce(t *testing.T) {
	var stdout, stderr bytes.Buffer
	env := testEnv(&stdout, &stderr)
	presses := make(chan struct{}, 1)
	presses <- struct{}{}
	env.Interrupts = func() (<-chan struct{}, func()) { return presses, func() {} }
	if got := Main([]string{"check", "ttl-fencing", "--clients", "6"}, env); got != ExitIncomplete {
		t.Errorf("exit status %d, want %d; stderr: %s", got, ExitIncomplete, &stderr)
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
	env := testEnv(&stdout, &stderr)
	presses := make(chan struct{}, 2)
	presses <- struct{}{}
	presses <- struct{}{}
	env.Interrupts = func() (<-chan struct{}, func()) { return presses, func() {} }
	killed := make(chan struct{})
	env.Kill = func(got Exit) {
		defer close(killed)
		if left, err := os.ReadDir(dir); got != ExitKilled || len(left) > 0 || err != nil {
			t.Errorf("killed with %d, want %d; files left: %v, error %v", got, ExitKilled, left, err)
		}
	}
	// Otherwise the command could finish between the two presses.
	env.Out = writer(func(p []byte) (int, error) {
		<-killed
		return len(p), nil
	})
	Main([]string{"check", "ttl-fencing", "--clients", "6", "--report", "json=" + filepath.Join(dir, "r.json")}, env)
	<-killed
}

// TestNoGraphviz: pictures say what they need.
func TestNoGraphviz(t *testing.T) {
	t.Setenv("PATH", t.TempDir())
	for _, format := range []string{"svg", "png"} {
		got := run(t, "graph", "ttl", "--what", "trace", "--format", format)
		if got.exit != ExitUsage || !strings.Contains(got.err, "needs Graphviz") || got.out != "" {
			t.Errorf("%s: exit status %d, stderr: %s", format, got.exit, got.err)
		}
	}
}

// TestProgress: a line that renews itself on a terminal, plain lines otherwise.
func TestProgress(t *testing.T) {
	for _, c := range []struct {
		terminal bool
		want     string
	}{
		{true, eraseLine + noWrap + "level 3: 1,500 states, 1.5MiB, 0s" + wrapAgain +
			eraseLine + noWrap + "level 4: 0 states, 0B, 3s; violation found (--first would stop): p" + wrapAgain +
			eraseLine + noWrap + "finding the shortest trace, 14s (" + strings.Repeat("x", 46) + wrapAgain + eraseLine + "result"},
		{false, "level 4: 0 states, 0B, 3s; violation found (--first would stop): p\nfinding the shortest trace, 14s (" + strings.Repeat("x", 80) + ")\nresult"},
	} {
		var b bytes.Buffer
		now := time.Unix(0, 0)
		p := newProgress(&b, c.terminal, func() time.Time { return now })
		after := func(d time.Duration, s checker.Progress, task string) {
			now = now.Add(d)
			p.show(verify.Progress{Progress: s, Task: task})
		}
		after(0, checker.Progress{Level: 1}, "")
		after(400*time.Millisecond, checker.Progress{Level: 3, States: 1500, Memory: 3 << 19}, "")
		after(3*time.Second, checker.Progress{Level: 4, Violated: "p"}, "")
		after(11*time.Second, checker.Progress{Phase: checker.PhaseTrace}, strings.Repeat("x", 80))
		if _, err := io.WriteString(erasingWriter{&b, p}, "result"); err != nil {
			t.Fatal(err)
		}
		if b.String() != c.want {
			t.Errorf("got  %q\nwant %q", b.String(), c.want)
		}
	}
}

// TestWriteFile: a file changes whole or not at all.
func TestWriteFile(t *testing.T) {
	dir := t.TempDir()
	file, link := filepath.Join(dir, "file"), filepath.Join(dir, "link")
	if err := os.WriteFile(file, []byte("old"), 0o640); err != nil {
		t.Fatal(err)
	}
	if err := os.Symlink("file", link); err != nil {
		t.Fatal(err)
	}
	err := new(fileGuard).writeFile(link, func(w io.Writer) error {
		io.WriteString(w, "half of the ne")
		return errors.New("out of ideas")
	})
	if err == nil {
		t.Error("no error")
	}
	if text, _ := os.ReadFile(file); string(text) != "old" {
		t.Errorf("after a failure the file holds %q", text)
	}
	if err := new(fileGuard).writeFile(link, func(w io.Writer) error { _, err := io.WriteString(w, "new"); return err }); err != nil {
		t.Fatal(err)
	}
	text, _ := os.ReadFile(file)
	info, err := os.Stat(file)
	if err != nil || string(text) != "new" || info.Mode().Perm() != 0o640 {
		t.Errorf("the file holds %q with mode %v (%v)", text, info.Mode(), err)
	}
	if target, err := os.Readlink(link); err != nil || target != "file" {
		t.Errorf("the link is gone: %v", err)
	}
	if names, _ := filepath.Glob(filepath.Join(dir, ".*")); len(names) > 0 {
		t.Errorf("left behind: %v", names)
	}
}
