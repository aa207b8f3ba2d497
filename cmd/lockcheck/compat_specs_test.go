package main

import (
	"archive/zip"
	"io/fs"
	"maps"
	"os"
	"slices"
	"strings"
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

// A user's copy of a released spec includes today's parts. It must still read every part that it
// read then, or the user's edited copy of that part would be ignored.
func TestReleaseSpecsLoadWithCurrentParts(t *testing.T) {
	var releases []string
	for release := range specs.Releases() {
		if release != "0.1.0" { // TestReleaseSpecsKeepTheirMeaning has those specs
			releases = append(releases, release)
		}
	}
	slices.Reverse(releases)
	for _, release := range effort.SampleInputs(t, 8, releases) {
		archive, err := zip.OpenReader("../../specs/released/" + release + ".zip")
		noError(t, err)
		names, err := fs.Glob(archive, "*.murphi")
		if err != nil || len(names) == 0 {
			t.Fatal("no spec in the archive: ", err)
		}
		for _, name := range names {
			text, err := fs.ReadFile(archive, name)
			noError(t, err)
			stored := plan.FromText(name, string(text))
			if _, err := verdict.Plan(stored, request.Request{Faults: "all"}); err != nil {
				t.Errorf("%s of %s: %v", name, release, err)
			}

			read := sourceNames(stored)
			for _, part := range sourceNames(plan.FromFS(archive, name)) {
				if !slices.Contains(read, part) {
					t.Errorf("%s of %s no longer reads %s", name, release, part)
				}
			}
		}
		noError(t, archive.Close())
	}
}

func sourceNames(t *plan.Target) (names []string) {
	for _, source := range t.Peek().Sources {
		names = append(names, source.Name)
	}
	return names
}

// releasedText returns a file of a released library.
func releasedText(t *testing.T, release, name string) string {
	t.Helper()
	archive, err := zip.OpenReader("../../specs/released/" + release + ".zip")
	noError(t, err)
	text, err := fs.ReadFile(archive, name)
	noError(t, err)
	noError(t, archive.Close())
	return string(text)
}

// A stored zkqueue runs the user's edits to its parts, and is otherwise as safe as today's.
func TestReleasedQueueWithCopiesOfParts(t *testing.T) {
	effort.SkipBelow(t, effort.Standard)
	const moves, helpers = "part/queue-moves.murphi", "part/zkqueue-helpers.murphi"
	edit := func(from, to string) string {
		return strings.Replace(releasedText(t, "0.8.0", moves), from, to, 1)
	}
	neverWakes := edit("wake(d);", "")
	overtakes := edit("vacant := false;", "vacant := false; overtaken := true;")
	overtakesAtOnce := edit("note_grant(t);", "overtaken := grants = 0; note_grant(t);")
	neverExpires := edit("note_expiry();", "")
	grantsAgain := edit("if vacant & !free() then", "if !free() then")
	commented := edit("vacant := false;", "vacant := false; -- mine")
	ownCover := edit("vacant := false;", `vacant := false; cover "mine" true;`)
	currentHelpers, err := fs.ReadFile(specs.Files(), helpers)
	noError(t, err)

	plain := request.Request{Faults: "none"}
	unchecked := request.Request{Faults: "none", Params: map[string]string{"recheck": "no"}}
	crashes := request.Request{Faults: "crash=1", Params: unchecked.Params, Properties: []string{"grant-exclusion"}}
	// This is SAFE only if waiters reserve their numbers.
	adopts := request.Request{
		Faults: "partition=1", Properties: []string{"no-stale-write"},
		Params: map[string]string{"recheck": "no", "guard": "reject-lower", "lost": "timer-keeps-node"},
	}

	for _, c := range []struct {
		name, release string
		appended      string // to the spec
		part, text    string
		request       request.Request
		want          checker.Verdict
	}{
		{"edited dequeue", "0.9.0", "", moves, neverWakes, plain, checker.Unsafe},
		{"edited handover", "0.9.0", "", moves, overtakes, plain, checker.Unsafe},
		{"edited handover without a recheck", "0.8.0", "", moves, overtakes, unchecked, checker.Unsafe},
		{"edited grant of a free lock", "0.8.0", "", moves, overtakesAtOnce, unchecked, checker.Unsafe},
		{"edited condition of the handover", "0.8.0", "", moves, grantsAgain, unchecked, checker.Unsafe},
		{"grant that never ends", "0.8.0", "", moves, neverExpires, crashes, checker.Unsafe},
		{"grant that never ends in a newer copy", "0.9.0", "", moves, neverExpires, crashes, checker.Unsafe},
		{"newer copy that calls pass_on", "0.9.0", "procedure mine_too(); begin pass_on(); end;\n", moves, ownCover, adopts, checker.Safe},
		{"harmless edit of the handover", "0.8.0", "", moves, ownCover, unchecked, checker.Safe},
		{"comment in the handover", "0.8.0", "", moves, commented, adopts, checker.Safe},
		{"copy of today's helpers", "0.8.0", "", helpers, string(currentHelpers), adopts, checker.Safe},
		{"name that the helpers have gained", "0.8.0", "procedure pass_on_in_order(); begin end;\n", "unused.murphi", "", adopts, checker.Safe},
	} {
		t.Run(c.name, func(t *testing.T) {
			spec := releasedText(t, c.release, "zkqueue.murphi") + c.appended
			copies := fstest.MapFS{"mine.murphi": {Data: []byte(spec)}, c.part: {Data: []byte(c.text)}}
			p, err := verdict.Plan(plan.FromFS(copies, "mine.murphi"), c.request)
			noError(t, err)
			r, err := plantest.TryOnly(t.Context(), p)
			noError(t, err)
			if r.Result.Verdict != c.want {
				t.Errorf("got %v, want %v", r.Result.Verdict, c.want)
			}
		})
	}
}

// In these copies of zkqueue a client releases without reset, so it still has its grant number.
func TestReleasedQueueWithEditedRelease(t *testing.T) {
	effort.SkipBelow(t, effort.Standard)
	const moves = "part/queue-moves.murphi"
	const finishes = "work_done(c) & running(c) ==>\n  begin\n    at[c].phase := "
	deletesInBackground := map[string]string{
		finishes + "leaving;":                        finishes + "idle;",
		"at[c].phase = leaving & reaches_service(c)": "at[c].phase = idle & entry[c][mine] != 0",
		"at[c].phase = idle & body[c] = well":        "at[c].phase = idle & entry[c][mine] = 0 & body[c] = well",
	}
	neverResets := map[string]string{"remove(c, mine);\n    reset(c);": "remove(c, mine);\n    at[c].phase := idle;"}
	asksAgain := map[string]string{"remove(c, mine);\n    reset(c);": "remove(c, mine);\n    at[c].phase := creating;"}
	ownCover := strings.Replace(releasedText(t, "0.8.0", moves), "vacant := false;", `vacant := false; cover "mine" true;`, 1)

	plain := request.Request{Faults: "none"}
	unchecked := request.Request{Faults: "none", Params: map[string]string{"recheck": "no"}}
	fenced := request.Request{Faults: "pause=1", Params: map[string]string{"recheck": "no", "guard": "reject-lower"}}
	randomTokens := request.Request{
		Faults: "none", Properties: []string{"tokens-increase"},
		Params: map[string]string{"recheck": "no", "clients": "1", "token": "random"},
	}

	for _, c := range []struct {
		name, release string
		edits         map[string]string
		moves         string // the user's copy of that part, if any
		request       request.Request
		want          checker.Verdict
	}{
		{"late delete", "0.8.0", deletesInBackground, "", unchecked, checker.Safe},
		{"late delete with an edited handover", "0.8.0", deletesInBackground, ownCover, plain, checker.Safe},
		{"late delete after a pause", "0.9.0", deletesInBackground, "", fenced, checker.Safe},
		{"no reset", "0.8.0", neverResets, "", unchecked, checker.Safe},
		{"no reset in a newer copy", "0.9.0", neverResets, "", unchecked, checker.Safe},
		{"no reset with random tokens", "0.9.0", neverResets, "", randomTokens, checker.Unsafe},
		{"next znode at once", "0.8.0", asksAgain, "", unchecked, checker.Safe},
		{"next znode at once with random tokens", "0.8.0", asksAgain, "", randomTokens, checker.Unsafe},
	} {
		t.Run(c.name, func(t *testing.T) {
			spec := releasedText(t, c.release, "zkqueue.murphi")
			for from, to := range c.edits {
				if strings.Count(spec, from) != 1 {
					t.Fatalf("the spec does not have %q once", from)
				}
				spec = strings.Replace(spec, from, to, 1)
			}
			copies := fstest.MapFS{"mine.murphi": {Data: []byte(spec)}}
			if c.moves != "" {
				copies[moves] = &fstest.MapFile{Data: []byte(c.moves)}
			}
			p, err := verdict.Plan(plan.FromFS(copies, "mine.murphi"), c.request)
			noError(t, err)
			r, err := plantest.TryOnly(t.Context(), p)
			noError(t, err)
			if r.Result.Verdict != c.want {
				t.Errorf("got %v, want %v", r.Result.Verdict, c.want)
			}
		})
	}
}

// A copy of zkqueue orders its waiters with fewer calls to the history than today's spec. It must
// gain the corrected UNSAFE, and keep the SAFE that fencing earns.
func TestReleasedQueueOrdersItsWaitersWithCurrentParts(t *testing.T) {
	effort.SkipBelow(t, effort.Standard)
	const adopts = "--fencing --lost timer-keeps-node "
	statuses := map[string]int{
		"--clients 3 --faults crash=1":              1,
		"--fencing --watch parent --faults reap=1":  0,
		"--fencing --watch parent --faults pause=1": 0,
		adopts + "--faults partition=1":             0,
		adopts + "--faults partition=2":             0,
	}
	for _, release := range effort.FewerRows(t, []string{"0.8.0"}, []string{"0.2.0", "0.8.0"}) {
		t.Run(release, func(t *testing.T) {
			archive, err := zip.OpenReader("../../specs/released/" + release + ".zip")
			noError(t, err)
			text, err := fs.ReadFile(archive, "zkqueue.murphi")
			noError(t, err)
			noError(t, archive.Close())
			t.Chdir(t.TempDir())
			noError(t, os.WriteFile("mine.murphi", text, 0o644))

			const check = "check mine.murphi --recheck no --property no-stale-write --quiet "
			statusOf := func(flags string) int { return statuses[flags] }
			for _, flags := range effort.SampleRows(t, 2, slices.Sorted(maps.Keys(statuses)), statusOf) {
				want := statuses[flags]
				if _, status := runProgram(t, check+flags); status != want {
					t.Errorf("%s: exit status %d, want %d", flags, status, want)
				}
			}
		})
	}
}

// The exit statuses and counts are those that 0.1.0 gives for a copy of its specs.
func TestReleaseSpecsKeepTheirMeaning(t *testing.T) {
	effort.SkipBelow(t, effort.Extended)
	archive, err := zip.OpenReader("../../specs/released/0.1.0.zip")
	noError(t, err)
	t.Chdir(t.TempDir())
	noError(t, os.CopyFS(".", archive))
	noError(t, archive.Close())
	expect := func(args string, status int, text string) {
		t.Helper()
		if out, got := runProgram(t, args); got != status || !strings.Contains(out, text) {
			t.Errorf("%s: exit status %d, want %d and %q in:\n%s", args, got, status, text, out)
		}
	}
	const fenced = "check ttl.murphi --guard reject-lower"
	expect(fenced, 0, "All 8 properties hold")
	expect(fenced+" --faults pause --workload rmw", 1, "no-lost-update is violated")
	expect(fenced+" --faults duplicate", 1, "applied-in-order is violated")
	expect(fenced+" --property no-lost-update", 2, "")
	expect("check redlock.murphi --nodes 3 --faults none", 0, "All 7 properties hold")
	expect("graph ttl.murphi --what phases", 0, "2 clients: idle>")
	expect("graph zkqueue.murphi --faults pause=1", 0, "queue A:")

	// An edited file is the user's own, so all its invariants are checked.
	text, err := os.ReadFile("part/properties.murphi")
	noError(t, err)
	noError(t, os.WriteFile("part/properties.murphi", append(text, "-- edited\n"...), 0o644))
	expect(fenced, 1, "mutual-exclusion is violated")
}

// A stored model may have any name that the parts have gained since its release.
func TestNewLibraryNamesDoNotStopAStoredModel(t *testing.T) {
	archive, err := zip.OpenReader("../../specs/released/0.6.0.zip")
	noError(t, err)
	text, err := fs.ReadFile(archive, "ttl.murphi")
	noError(t, err)
	noError(t, archive.Close())
	check := func(own string) (states int64, warnings int) {
		p, err := verdict.Plan(plan.FromText("mine.murphi", string(text)+own), request.Request{Faults: "pause=1", Params: map[string]string{"guard": "compare-owner", "workload": "rmw"}})
		noError(t, err)
		r, err := plantest.Try(t.Context(), p)
		noError(t, err)
		if p.Warnings != nil {
			warnings = len(p.Warnings.Diagnostics)
		}
		return r.Result.States, warnings
	}
	want, _ := check("")
	got, warnings := check(`
--! duration WRITE_TIMEOUT 5s "mine"
const compares_equal: 1; GUARD_COMPARES: false;
type mine: enum { accepts_loose };
function compare_owner(a, b: client): boolean; begin return a = b; end;
invariant "no-reverted-write" forall c: client do compare_owner(c, c) end;
`)
	if got != want || warnings != 5 {
		t.Errorf("%d states and %d warnings, want %d and 5", got, warnings, want)
	}
}

// The release rules of this copy lack the role after-job. They keep their share of --job-time, while
// the steps in the library's parts may take all of it.
func TestStoredModelReleasesWithinItsShareOfJobTime(t *testing.T) {
	archive, err := zip.OpenReader("../../specs/released/0.6.0.zip")
	noError(t, err)
	text, err := fs.ReadFile(archive, "ttl.murphi")
	noError(t, err)
	noError(t, archive.Close())

	for _, c := range []struct {
		params   map[string]string
		property string
		want     checker.Verdict
	}{
		{map[string]string{"job-time": "12s", "max-pause": "10s", "workload": "rmw", "release": "blind"}, "no-wrong-release", checker.Safe},
		{map[string]string{"job-time": "20s", "max-pause": "15s", "guard": "reject-lower", "shows": "present-token"}, "no-stale-write", checker.Unsafe},
	} {
		req := request.Request{Timed: true, Faults: "pause=1", Params: c.params, Properties: []string{c.property}}
		p, err := verdict.Plan(plan.FromText("mine.murphi", string(text)), req)
		noError(t, err)
		r, err := plantest.TryOnly(t.Context(), p)
		noError(t, err)
		if r.Result.Verdict != c.want {
			t.Errorf("%v: %v, want %v", c.params, r.Result.Verdict, c.want)
		}
	}
}

// In these copies, the only rule that ends the job is for a lease that is renewed.
func TestStoredModelWithADisabledDeadlineGetsEqualShares(t *testing.T) {
	effort.SkipBelow(t, effort.Standard)
	archive, err := zip.OpenReader("../../specs/released/0.9.0.zip")
	noError(t, err)
	recordings := readFiles(t, "testdata/compat/*/shares-of-job-time.json")
	t.Chdir(t.TempDir())
	noError(t, os.CopyFS(".", archive))
	noError(t, archive.Close())

	output, status := runProgram(t, "check ttl.murphi --workload rmw --ttl 30s --job-time 10s --pause 15s --format json")
	if status != 0 || !strings.Contains(output, "equal share") {
		t.Errorf("exit status %d:\n%s", status, output)
	}
	for name, text := range recordings { // release 0.10.0 gave each step all of the time
		noError(t, os.WriteFile("run.json", []byte(text), 0o644))
		if _, status := runProgram(t, "replay run.json ttl.murphi"); status != 1 {
			t.Errorf("replay of %s: exit status %d", name, status)
		}
	}
}
