package distributed

import (
	"context"
	"errors"
	"fmt"
	"os"
	"regexp"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"github.com/spf13/cobra"

	"lockcheck/checker/bfs"
	"lockcheck/checker/plan"
	"lockcheck/checker/request"
	"lockcheck/checker/verdict"
	"lockcheck/cmd/internal/cli"
	"lockcheck/cmd/internal/distributed/rundir"
	"lockcheck/model/effort"
)

// inProcess is an engine whose workers take turns on the driver's goroutine.
type inProcess struct {
	workers []*Worker
	store   countingStore
	before  func(Run, bfs.Task) // optional
}

func (*inProcess) Extend(_, _, _ *cobra.Command)                       {}
func (*inProcess) Validate() error                                     { return nil }
func (*inProcess) Store(context.Context, string) (rundir.Store, error) { panic("no URLs") }
func (*inProcess) Connect(context.Context, func(string)) (int, error)  { return 0, nil }
func (*inProcess) Close()                                              {}

func (e *inProcess) RunTask(ctx context.Context, run Run, t bfs.Task) error {
	if e.before != nil {
		e.before(run, t)
	}
	return e.workers[t.Level%len(e.workers)].Do(ctx, &e.store, Job{Claim: run.Claim, Task: t})
}

func (e *inProcess) RunCheck(ctx context.Context, run Run, name string) error {
	return e.workers[0].Do(ctx, &e.store, Job{Claim: run.Claim, Check: name})
}

// countingStore records which state files the workers read more than once.
type countingStore struct {
	rundir.Local
	once, twice sync.Map
}

func (s *countingStore) Read(ctx context.Context, path string) ([]byte, error) {
	if _, again := s.once.LoadOrStore(path, nil); again && strings.HasSuffix(path, ".run") {
		s.twice.Store(path, nil)
	}
	return s.Local.Read(ctx, path)
}

var seconds = regexp.MustCompile(`"seconds": ?[0-9.e-]+`)

func run(backend cli.Backend, args string, more ...string) (out, messages string) {
	var stdout, stderr strings.Builder
	getenv := func(name string) string { return map[string]string{"SOURCE_DATE_EPOCH": "0"}[name] }
	stoppedClock := func() time.Time { return time.Time{} }
	status := cli.Main(append(strings.Fields(args), more...), cli.Env{Out: &stdout, Err: &stderr, Getenv: getenv, Backend: backend, Now: stoppedClock})
	return fmt.Sprintf("%sexit %d", seconds.ReplaceAllString(stdout.String(), ""), status), stderr.String()
}

func mustEqualLocal(t *testing.T, e Engine, args string, more ...string) {
	t.Helper()
	want, _ := run(nil, args+" --format json")
	got, messages := run(New(e), args+" --format json", more...)
	if diff := cmp.Diff(want, got); diff != "" || !strings.Contains(got, `"verdict"`) {
		t.Fatalf("%s-local +distributed:\n%s", messages, diff)
	}
}

func TestWorkersDownloadEachFileOnce(t *testing.T) {
	e := &inProcess{workers: []*Worker{
		{Cache: rundir.NewCache(t.TempDir(), 1<<30)},
		{Cache: rundir.NewCache(t.TempDir(), 1<<30), Memory: 4 << 10}, // spills
	}}
	mustEqualLocal(t, e, "check lease --clients 3 --rounds 2 --symmetry off --guard none", "--partitions=2", "--run-dir", t.TempDir())
	for path := range e.store.twice.Range {
		t.Errorf("%s was downloaded again", path)
	}
}

// One slot's share of the memory is too little for the suite's timed checks.
func TestSuite(t *testing.T) {
	effort.SkipBelow(t, effort.Extended)
	const args = "compare testdata/suite.yaml"
	dir := t.TempDir()
	mustEqualLocal(t, &inProcess{workers: []*Worker{{Memory: 1 << 30, Slots: 1 << 16}}}, args, "--run-dir", dir)
	mustEqualLocal(t, &inProcess{}, args, "--run-dir", dir, "--resume", "--workers=2") // needs no worker
	mustEqualLocal(t, &inProcess{workers: []*Worker{{}}}, "compare ttl redisson --pause 15s", "--run-dir", t.TempDir())
}

func TestWorkersResolveRequestsLikeTheDriver(t *testing.T) {
	config := t.TempDir() + "/redisson.yaml"
	if err := os.WriteFile(config, []byte("lockWatchdogTimeout: 9000\n"), 0o644); err != nil {
		t.Fatal(err)
	}
	target, err := plan.Library("redisson")
	if err != nil {
		t.Fatal(err)
	}
	want, err := verdict.Plan(target, request.Request{Config: config, Pause: "15s", Fencing: true})
	if err != nil {
		t.Fatal(err)
	}
	dir := rundir.Open(t.Context(), rundir.Local{}, t.TempDir())
	send := func() (*plan.Plan, error) {
		spec, err := encodePlan(want, request.Limits{})
		if err := errors.Join(err, os.RemoveAll(config), dir.Put("spec", spec)); err != nil {
			t.Fatal(err)
		}
		return loadPlan(dir, "spec")
	}
	if got, err := send(); err != nil || verdict.Key(got) != verdict.Key(want) {
		t.Errorf("the worker has another plan: %v", err)
	}
	want.Request.Pause = "1s" // as if the worker read the request differently
	if _, err := send(); err == nil {
		t.Error("other settings were accepted")
	}
}

func TestNewestDriverOwnsTheRun(t *testing.T) {
	const args = "check testdata/counter.murphi"
	dir, workers := t.TempDir(), []*Worker{{}}
	old := &inProcess{workers: workers, before: func(r Run, task bfs.Task) {
		if task.Level == 2 {
			if _, err := rundir.Open(t.Context(), rundir.Local{}, dir).Claim(r.Claim.Header, 0, true); err != nil {
				t.Error(err)
			}
		}
	}}
	if out, messages := run(New(old), args, "--run-dir", dir); out != "exit 2" || !strings.Contains(messages, "has taken over") {
		t.Errorf("%s: %s", out, messages)
	}
	mustEqualLocal(t, &inProcess{workers: workers}, args, "--run-dir", dir, "--resume")
}
