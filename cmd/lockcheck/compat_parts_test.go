package main

import (
	"bytes"
	"io/fs"
	"os"
	"strings"
	"sync"
	"testing"
	"testing/fstest"

	"lockcheck/checker"
	"lockcheck/checker/plan"
	"lockcheck/checker/request"
	"lockcheck/checker/verdict"
	"lockcheck/checker/verify/plantest"
	"lockcheck/model/effort"
	"lockcheck/specs"
)

// To change a part, a user copies it with the spec. The library's other parts then call that copy.
func TestReleasedSpecWithItsOwnPart(t *testing.T) {
	type releasedSpec struct {
		release, spec string
		library       fs.FS
	}
	var all []releasedSpec
	for release, library := range specs.Releases() {
		if release == "0.1.0" { // its models need copies of all their parts
			continue
		}
		for _, spec := range []string{"ttl.murphi", "zkqueue.murphi", "etcd.murphi", "chubby.murphi", "redlock.murphi"} {
			all = append(all, releasedSpec{release, spec, library})
		}
	}

	var tested sync.Map // most releases share a spec and a part with another
	for _, c := range effort.EveryNth(t, 11, all, func(c releasedSpec) string { return c.spec }) {
		t.Run(c.release+"/"+c.spec, func(t *testing.T) {
			effort.SkipBelow(t, effort.Extended)
			t.Parallel()
			whole := plan.FromFS(c.library, c.spec)
			for _, part := range whole.Peek().Sources[1:] {
				current, _ := fs.ReadFile(specs.Files(), part.Name)
				_, isRepeated := tested.LoadOrStore([2]string{whole.Peek().Sources[0].Text, part.Text}, true)
				if isRepeated || bytes.Equal(current, []byte(part.Text)) {
					continue
				}
				copies := fstest.MapFS{c.spec: {Data: []byte(whole.Peek().Sources[0].Text)}, part.Name: {Data: []byte(part.Text)}}
				needsFencing(t, part.Name, plan.FromFS(copies, c.spec))
			}
		})
	}
}

// needsFencing checks that a pause breaks the lock, and that the absence of faults or else fencing saves it.
func needsFencing(t *testing.T, part string, target *plan.Target) {
	t.Helper()
	unsafe, safe := request.Request{Faults: "pause=1"}, request.Request{Faults: "pause=1", Fencing: true}
	if target.File == "redlock.murphi" { // it has no token
		unsafe.Params = map[string]string{"nodes": "3"}
		safe = request.Request{Faults: "none", Params: unsafe.Params}
	}
	unsafe.First = true
	for want, request := range map[checker.Verdict]request.Request{checker.Unsafe: unsafe, checker.Safe: safe} {
		p, err := verdict.Plan(target, request)
		if err != nil {
			t.Errorf("with %s: %v", part, err)
			return
		}
		r, err := plantest.Verdict(t.Context(), p)
		noError(t, err)
		if r.Result.Verdict != want {
			t.Errorf("with %s: got %v, want %v", part, r.Result.Verdict, want)
		}
	}
}

func TestResultNamesTheReleaseOfItsParts(t *testing.T) {
	effort.SkipBelow(t, effort.Standard)
	const part = "part/guard.murphi"
	spec, guard := releasedText(t, "0.6.0", "ttl.murphi"), releasedText(t, "0.6.0", part)
	t.Chdir(t.TempDir())
	noError(t, os.CopyFS("locks", fstest.MapFS{"mine.murphi": {Data: []byte(spec)}, part: {Data: []byte(guard)}}))

	for args, want := range map[string]int{
		"check locks/mine.murphi --faults pause=1 --fencing --brief":                    0,
		"check locks/mine.murphi --faults pause=1 --brief":                              1,
		"compare locks/mine.murphi --faults pause=1 --fencing --expect safe --no-cache": 0,
	} {
		output, status := runProgram(t, args)
		named := strings.Contains(strings.Join(strings.Fields(output), " "), "lockcheck 0.6.0, which lack later corrections")
		if status != want || !named {
			t.Errorf("%s: exit status %d, want %d and a warning in:\n%s", args, status, want, output)
		}
	}

	// No release fits a mistake.
	current, err := fs.ReadFile(specs.Files(), part)
	noError(t, err)
	broken := fstest.MapFS{"mine.murphi": {Data: []byte(spec)}, part: {Data: append(current, "const MINE: typo;"...)}}
	_, err = verdict.Plan(plan.FromFS(broken, "mine.murphi"), request.Request{})
	if err == nil || strings.Contains(err.Error(), "\n") || !strings.Contains(err.Error(), "typo") {
		t.Errorf("got the error %v", err)
	}
}
