//go:build linux

package main

import (
	"bytes"
	"context"
	"fmt"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"lockcheck/cmd/internal/cli"
)

// programs are what the test binary can stand in for.
var programs = map[string]func(){
	"beam":      main,
	"lockcheck": func() { os.Exit(int(cli.Main(os.Args[1:], cli.System()))) },
	"full-disk": func() {
		must(0, syscall.Setrlimit(syscall.RLIMIT_FSIZE, &syscall.Rlimit{Cur: 3000, Max: 3000}))
		main()
	},
}

func TestMain(m *testing.M) {
	if run := programs[os.Getenv("TEST_PROGRAM")]; run != nil {
		run()
		return
	}
	m.Run()
}

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

func lease(rounds int) string {
	return fmt.Sprintf("check lease --clients 3 --rounds %d --symmetry off --ranks off --format json", rounds)
}

type process struct {
	*exec.Cmd
	out, err bytes.Buffer
	done     chan struct{}
}

// start runs a program in the background. It and its children end with the test.
func start(t testing.TB, program, args string, more ...string) *process {
	ctx, cancel := context.WithTimeout(t.Context(), 20*time.Minute)
	p := &process{done: make(chan struct{})}
	p.Cmd = exec.CommandContext(ctx, must(os.Executable()), append(strings.Fields(args), more...)...)
	p.Env = []string{"TEST_PROGRAM=" + program, "SOURCE_DATE_EPOCH=0", "TMPDIR=" + t.TempDir()}
	p.Stdout, p.Stderr, p.WaitDelay = &p.out, &p.err, 10*time.Second
	p.SysProcAttr = &syscall.SysProcAttr{Setpgid: true, Pdeathsig: syscall.SIGKILL}
	must(0, p.Start())
	go func() {
		_ = p.Wait()
		_ = syscall.Kill(-p.Process.Pid, syscall.SIGKILL)
		close(p.done)
	}()
	t.Cleanup(func() { cancel(); <-p.done })
	return p
}

func (p *process) status() int {
	<-p.done
	return p.ProcessState.ExitCode()
}

var seconds = regexp.MustCompile(`"seconds": ?[0-9.e-]+`)

// mustEqual compares output and exit status with those of another process.
func (p *process) mustEqual(t testing.TB, local *process, status int) {
	t.Helper()
	if p.status() != status || local.status() != status {
		t.Fatalf("exit status %d, locally %d, want %d\n%s%s", p.status(), local.status(), status, &p.err, &local.err)
	}
	if diff := cmp.Diff(seconds.ReplaceAllString(local.out.String(), ""), seconds.ReplaceAllString(p.out.String(), "")); diff != "" {
		t.Fatalf("-local +distributed:\n%s", diff)
	}
}

// mustFail expects exit status 2 and, apart from progress, one line.
func (p *process) mustFail(t *testing.T, message string) {
	t.Helper()
	status := p.status()
	lines := slices.DeleteFunc(slices.Collect(strings.Lines(p.err.String())), func(line string) bool {
		return strings.HasPrefix(line, "level ") || strings.HasPrefix(line, "lockcheck: warning:")
	})
	if status != 2 || p.out.Len() > 0 || len(lines) != 1 || !strings.Contains(lines[0], message) {
		t.Errorf("%s: exit status %d, want 2 and %q\n%s%s", p.Args[1:], status, message, &p.out, &p.err)
	}
}

func TestCheckEqualsLocal(t *testing.T) {
	for args, status := range map[string]int{
		"check ttl":                       1,
		"check ttl-fencing --format json": 0,
		"check ttl --property all --all-shortest --format json": 1,
		"check ttl-fencing --max-depth 0":                       3,
		"check testdata/counter.murphi":                         1,
		"check testdata/counter.murphi --deadlock off":          0,
		"check testdata/counter.murphi --invariant n<2 --first": 1,
		"check testdata/invalid.murphi":                         2,
	} {
		t.Run(args, func(t *testing.T) {
			local := start(t, "lockcheck", args, "--run-dir", t.TempDir())
			start(t, "beam", args+" --partitions 3 --run-dir", t.TempDir()).mustEqual(t, local, status)
		})
	}
}

func TestCompareEqualsLocal(t *testing.T) {
	for args, status := range map[string]int{
		"compare testdata/suite.yaml --format json":                           2, // one model is invalid
		"compare ttl ttl-fencing --faults pause,crash --expect safe --jobs 2": 1,
	} {
		dir, local := t.TempDir(), start(t, "lockcheck", args)
		start(t, "beam", args, "--run-dir", dir).mustEqual(t, local, status)
		if len(must(filepath.Glob(dir+"/checks/*.result"))) < 4 {
			t.Errorf("%s: the checks did not run on workers: %s", args, &local.err)
		}
		// Any job would exceed this timeout.
		start(t, "beam", args+" --resume --stall-timeout 1ns --run-dir", dir).mustEqual(t, local, status)
	}
}

func TestErrorsLoseNothing(t *testing.T) {
	dir := t.TempDir()
	run := func(program, flags string) *process { return start(t, program, lease(3)+" "+flags, "--run-dir", dir) }

	// A port that is bound but not listening refuses connections.
	socket := must(syscall.Socket(syscall.AF_INET, syscall.SOCK_STREAM|syscall.SOCK_CLOEXEC, 0))
	defer func() { _ = syscall.Close(socket) }()
	must(0, syscall.Bind(socket, &syscall.SockaddrInet4{Addr: [4]byte{127, 0, 0, 1}}))
	port := must(syscall.Getsockname(socket)).(*syscall.SockaddrInet4).Port
	run("beam", "--runner flink --endpoint "+net.JoinHostPort("127.0.0.1", fmt.Sprint(port))).mustFail(t, "cannot reach the job server")

	run("full-disk", "").mustFail(t, "file too large")
	for flags, message := range map[string]string{
		"":                             "add --resume",
		"--resume --guard none":        "different check",
		"--resume --partitions 7":      "cannot change",
		"--resume --stall-timeout 1ns": "3 Beam jobs in a row failed: no result within 1ns",
		"--runner hadoop":              "want prism",
		"--levels-per-job 0":           "from 1 to",
		"--timing bounded":             "timed search",
	} {
		run("beam", flags).mustFail(t, message)
	}
	start(t, "beam", "check ttl").mustFail(t, "--run-dir is required")

	other := filepath.Join(t.TempDir(), "other")
	must(0, os.WriteFile(other, append(must(os.ReadFile(must(os.Executable()))), 0), 0o755))
	const workers = `--resume --environment_type PROCESS --environment_config {"command":%q,"env":{"TEST_PROGRAM":"beam"}}`
	run("beam", fmt.Sprintf(workers, other)).mustFail(t, "a worker runs build")
	run("beam", fmt.Sprintf(workers, must(os.Executable()))).mustEqual(t, start(t, "lockcheck", lease(3)), 0)
}

// BenchmarkCPU compares the CPU time of LEASE(3,8) on prism and on the local disk.
func BenchmarkCPU(b *testing.B) {
	var local, beam float64
	cpu := func(p *process) float64 {
		<-p.done
		return (p.ProcessState.UserTime() + p.ProcessState.SystemTime()).Seconds()
	}
	for b.Loop() {
		want := start(b, "lockcheck", lease(8), "--run-dir", b.TempDir())
		local += cpu(want)
		got := start(b, "beam", lease(8), "--run-dir", b.TempDir())
		beam += cpu(got)
		got.mustEqual(b, want, 0)
	}
	b.ReportMetric(local/float64(b.N), "local-cpu-s")
	b.ReportMetric(beam/float64(b.N), "beam-cpu-s")
	b.ReportMetric(beam/local, "ratio")
}
