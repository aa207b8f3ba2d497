//go:build linux

// Package proctest runs drivers, workers and lockcheck itself as processes of
// the test binary, and compares their results. It is for tests only.
package proctest

import (
	"context"
	"os"
	"os/exec"
	"regexp"
	"slices"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"lockcheck/cmd/internal/cli"
)

// Env is the environment of all processes. They inherit nothing.
var Env = []string{"SOURCE_DATE_EPOCH=0", "AWS_EC2_METADATA_DISABLED=true"}

// Dispatch is called first in TestMain. In a process from [Start] it runs the
// named program, or "lockcheck", and exits.
func Dispatch(programs map[string]func()) {
	switch name := os.Getenv("TEST_PROGRAM"); name {
	case "":
	case "lockcheck":
		os.Exit(int(cli.Main(os.Args[1:], cli.System())))
	default:
		programs[name]()
		os.Exit(0)
	}
}

// Must panics on an error in a test's setup.
func Must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

// FillDisk makes this process's writes fail, except those of small files.
func FillDisk() {
	Must(0, syscall.Setrlimit(syscall.RLIMIT_FSIZE, &syscall.Rlimit{Cur: 3000, Max: 3000}))
}

// ClosedPort reserves a loopback port that refuses connections.
func ClosedPort(t testing.TB) int {
	socket := Must(syscall.Socket(syscall.AF_INET, syscall.SOCK_STREAM|syscall.SOCK_CLOEXEC, 0))
	t.Cleanup(func() { _ = syscall.Close(socket) })
	Must(0, syscall.Bind(socket, &syscall.SockaddrInet4{Addr: [4]byte{127, 0, 0, 1}}))
	return Must(syscall.Getsockname(socket)).(*syscall.SockaddrInet4).Port
}

// OtherBuild writes a copy of the test binary that has another hash.
func OtherBuild(dir string) (path string) {
	path = dir + "/other"
	Must(0, os.WriteFile(path, append(Must(os.ReadFile(Must(os.Executable()))), 0), 0o755))
	return path
}

// A Process is a program that runs in the background.
type Process struct {
	*exec.Cmd
	Out, Err Output
	Done     chan struct{}
}

// Output can be read while a process writes to it.
type Output struct {
	mu   sync.Mutex
	text strings.Builder
}

func (o *Output) Write(p []byte) (int, error) {
	o.mu.Lock()
	defer o.mu.Unlock()
	return o.text.Write(p)
}

func (o *Output) String() string {
	o.mu.Lock()
	defer o.mu.Unlock()
	return o.text.String()
}

// Start runs a program. It and its children end with the test.
func Start(t testing.TB, program, args string, more ...string) *Process {
	ctx, cancel := context.WithTimeout(t.Context(), 20*time.Minute)
	p := &Process{Done: make(chan struct{})}
	p.Cmd = exec.CommandContext(ctx, Must(os.Executable()), append(strings.Fields(args), more...)...)
	p.Env = append(slices.Clip(Env), "TEST_PROGRAM="+program, "TMPDIR="+t.TempDir())
	p.Stdout = &p.Out
	p.Stderr = &p.Err
	p.WaitDelay = 10 * time.Second
	p.SysProcAttr = &syscall.SysProcAttr{Setpgid: true, Pdeathsig: syscall.SIGKILL}
	Must(0, p.Start())
	go func() {
		_ = p.Wait()
		_ = syscall.Kill(-p.Process.Pid, syscall.SIGKILL)
		close(p.Done)
	}()
	t.Cleanup(func() { cancel(); <-p.Done })
	return p
}

// Status waits for the exit status.
func (p *Process) Status() int {
	<-p.Done
	return p.ProcessState.ExitCode()
}

// Stop sends a signal and waits for the exit status.
func (p *Process) Stop(signal os.Signal) int {
	Must(0, p.Process.Signal(signal))
	return p.Status()
}

// CPU waits for the process and returns its CPU time in seconds.
func (p *Process) CPU() float64 {
	<-p.Done
	return (p.ProcessState.UserTime() + p.ProcessState.SystemTime()).Seconds()
}

// Await waits for a condition, and fails if the process ends first.
func (p *Process) Await(t testing.TB, holds func() bool) {
	t.Helper()
	for !holds() {
		select {
		case <-p.Done:
			t.Fatalf("%s ended too early: %s", p.Args[1:], &p.Err)
		case <-time.After(20 * time.Millisecond):
		}
	}
}

var seconds = regexp.MustCompile(`"seconds": ?[0-9.e-]+`)

// MustEqual compares output and exit status with those of another process.
func (p *Process) MustEqual(t testing.TB, local *Process, status int) {
	t.Helper()
	if p.Status() != status || local.Status() != status {
		t.Fatalf("%s: exit status %d, locally %d, want %d\n%s%s", p.Args[1:], p.Status(), local.Status(), status, &p.Err, &local.Err)
	}
	if diff := cmp.Diff(seconds.ReplaceAllString(local.Out.String(), ""), seconds.ReplaceAllString(p.Out.String(), "")); diff != "" {
		t.Fatalf("%s: -local +distributed:\n%s", p.Args[1:], diff)
	}
}

// progress matches what a search prints while it runs. On a busy machine even a tiny one takes long
// enough for the hints.
var progress = regexp.MustCompile(`(?m)^(level |lockcheck: warning:|Ctrl-C stops|This is quicker.*\n).*\n`)

// MustFail expects exit status 2 and, apart from progress, one line.
func (p *Process) MustFail(t testing.TB, message string) {
	t.Helper()
	status := p.Status()
	lines := slices.Collect(strings.Lines(progress.ReplaceAllString(p.Err.String(), "")))
	if status != 2 || p.Out.String() != "" || len(lines) != 1 || !strings.Contains(lines[0], message) {
		t.Errorf("%s: exit status %d, want 2 and %q\n%s%s", p.Args[1:], status, message, &p.Out, &p.Err)
	} else {
		t.Log(strings.TrimSpace(lines[0]))
	}
}
