package main

import (
	"archive/tar"
	"bytes"
	"compress/gzip"
	"encoding/json"
	"errors"
	"io"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/santhosh-tekuri/jsonschema/v6"

	"lockcheck/model/effort"
)

// inReleaseSamples changes to a copy of the files that lockcheck 0.1.0 wrote.
// They stand for what users have stored, so they are never regenerated.
func inReleaseSamples(t *testing.T) {
	t.Helper()
	dir := t.TempDir()
	noError(t, os.CopyFS(dir, os.DirFS("testdata/compat/v1")))
	t.Chdir(dir)
	t.Setenv("XDG_CACHE_HOME", filepath.Join(dir, "cache"))
	t.Setenv("GITHUB_ACTIONS", "")
}

func noError(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// usersCache is XDG_CACHE_HOME before any test has set it. TestMain leaves it, because it moves Go's cache too.
var usersCache = os.Getenv("XDG_CACHE_HOME")

// runProgram runs lockcheck with space-separated arguments and returns its
// standard output and exit status. It has a cache only if the test has chosen one.
func runProgram(t *testing.T, args string) (string, int) {
	t.Helper()
	cmd := exec.Command("lockcheck", strings.Fields(args)...)
	if os.Getenv("XDG_CACHE_HOME") == usersCache {
		cmd.Env = append(os.Environ(), "XDG_CACHE_HOME=none")
	}
	cmd.Stderr = t.Output()
	stdout, err := cmd.Output()
	if exit := (*exec.ExitError)(nil); !errors.As(err, &exit) {
		noError(t, err)
	}
	return string(stdout), cmd.ProcessState.ExitCode()
}

func TestReleaseFilesOpen(t *testing.T) {
	inReleaseSamples(t)
	type row struct {
		args   string
		status int
		output string
	}
	rows := []row{
		{"compare suite.yaml", 0, "6 checks"},
		{"compare suite.yaml --baseline baseline.json", 0, "6 checks"},
		{"replay race.json", 1, "no-stale-write is violated after 13 steps"},
		{"replay race.itf.json", 1, "no-stale-write is violated after 13 steps"},
		{"replay race-in-time.json", 1, "UNSAFE"},
		{"replay steps.json", 0, "2 steps"},
		{"replay steps.itf.json", 0, "2 steps"},
		{"check own.murphi", 1, "one-holder is violated after 2 steps"},
		{"replay own.json own.murphi", 1, "one-holder is violated after 2 steps"},
	}
	statusOf := func(r row) int { return r.status }
	for _, c := range effort.SampleRows(t, 2, rows, statusOf) {
		if output, status := runProgram(t, c.args); status != c.status || !strings.Contains(output, c.output) {
			t.Errorf("%s: exit status %d, want %d and %q in:\n%s", c.args, status, c.status, c.output, output)
		}
	}
}

// The my-* models include library parts, so they depend on the names in those.
func TestSecondReleaseFilesOpen(t *testing.T) {
	effort.SkipBelow(t, effort.Extended)
	t.Chdir("testdata/compat/0.2.0")
	for name := range readFiles(t, "*") {
		args := "replay " + name
		if filepath.Ext(name) == ".murphi" {
			args = "check --brief " + name
		} else if strings.HasPrefix(name, "my-") {
			args += " " + strings.TrimSuffix(name, ".json") + ".murphi"
		}
		if output, status := runProgram(t, args); status != 1 || !strings.Contains(output, "UNSAFE") {
			t.Errorf("%s: exit status %d, want 1 and UNSAFE in:\n%s", args, status, output)
		}
	}
}

func TestLaterReleaseFilesOpen(t *testing.T) {
	effort.SkipBelow(t, effort.Extended)
	t.Setenv("XDG_CACHE_HOME", t.TempDir())
	t.Setenv("GITHUB_ACTIONS", "")
	for _, release := range []string{"0.3.0", "0.4.0", "0.5.0", "0.6.0", "0.7.0", "0.8.0"} {
		t.Run(release, func(t *testing.T) {
			t.Chdir("testdata/compat/" + release)
			for name := range readFiles(t, "*") {
				args, want, text := "replay "+name, 1, "UNSAFE"
				switch {
				case strings.HasPrefix(name, "go-model"):
					continue // see TestReleaseGoModelKeepsItsResults
				case name == "my-cas.murphi":
					args, want, text = "check --brief "+name, 0, "SAFE"
				case name == "baseline.json", name == "suite-baseline.json":
					suite := "suite.yaml"
					if _, err := os.Stat(suite); err != nil {
						suite = "lockcheck.yaml"
					}
					args, want, text = "compare "+suite+" --baseline "+name, 0, " check"
				case name == "lockcheck-baseline.json":
					args, want, text = "compare ttl,ttl-fencing,my-lock.murphi --baseline "+name, 0, "PASSED"
					if release == "0.7.0" {
						args += " --faults pause,clock-jump,duplicate"
					}
				case name == "suite.yaml":
					args, want, text = "compare "+name, 0, " check"
				case strings.HasPrefix(name, "my-") && filepath.Ext(name) == ".json":
					args += " " + strings.TrimSuffix(name, ".json") + ".murphi"
				case filepath.Ext(name) == ".murphi":
					args = "check --brief " + name
				case filepath.Ext(name) == ".yaml":
					continue
				}
				if output, status := runProgram(t, args); status != want || !strings.Contains(output, text) {
					t.Errorf("%s: exit status %d, want %d and %q in:\n%s", args, status, want, text, output)
				}
			}
		})
	}
}

func TestNinthReleaseFilesOpen(t *testing.T) {
	effort.SkipBelow(t, effort.Extended)
	t.Setenv("XDG_CACHE_HOME", t.TempDir())
	t.Setenv("GITHUB_ACTIONS", "")
	t.Chdir("testdata/compat/0.9.0")
	const gate = "compare zkqueue,my-lock.murphi --faults pause --baseline lockcheck-baseline.json"
	for args, want := range map[string]int{
		gate + " --fencing":               0,
		gate:                              1,
		"check my-redlock.murphi --quiet": 1,
		"replay no-lock-v2.json":          1,
		"check my-zkqueue.murphi --fencing --recheck no --lost timer-keeps-node --faults partition=1 --property no-stale-write --quiet": 0,
	} {
		if output, status := runProgram(t, args); status != want {
			t.Errorf("%s: exit status %d, want %d:\n%s", args, status, want, output)
		}
	}

	output, _ := runProgram(t, "check redisson --ttl 30s --pause 15s --format json --json-version 2")
	var stored, today any
	noError(t, json.Unmarshal(fileContents(t, "safe-with-fix-v2.json"), &stored))
	noError(t, json.Unmarshal([]byte(output), &today))
	kept := keyPaths("", today)
	for _, key := range keyPaths("", stored) {
		if !slices.Contains(kept, key) {
			t.Errorf("the result has lost the key %s", key)
		}
	}
}

// inSamplesOf changes to a copy of a release's samples. It returns a function that checks exit statuses.
func inSamplesOf(t *testing.T, release string) (expect func(want int, commands ...string)) {
	t.Helper()
	t.Setenv("XDG_CACHE_HOME", t.TempDir())
	t.Setenv("GITHUB_ACTIONS", "")
	dir := t.TempDir()
	noError(t, os.CopyFS(dir, os.DirFS("testdata/compat/"+release)))
	t.Chdir(dir)
	return func(want int, commands ...string) {
		t.Helper()
		for _, args := range commands {
			if output, status := runProgram(t, args); status != want {
				t.Errorf("%s: exit status %d, want %d:\n%s", args, status, want, output)
			}
		}
	}
}

func TestTenthReleaseFilesOpen(t *testing.T) {
	effort.SkipBelow(t, effort.Extended)
	expect := inSamplesOf(t, "0.10.0")
	const (
		table  = "compare my-lock.murphi,own.murphi --faults pause --baseline lockcheck-baseline.json"
		suite  = "compare suite.yaml --baseline suite-baseline.json"
		fenced = "check my-ttl.murphi --fencing --faults pause --quiet"
	)
	expect(0, table, suite, fenced)
	expect(1, "check my-lock.murphi --quiet", "check my-heartbeat.murphi --quiet", "replay job-time-v2.json")

	noError(t, os.Mkdir("part", 0o755))
	noError(t, os.Rename("part-guard.murphi", "part/guard.murphi"))
	expect(0, fenced)

	invariant := regexp.MustCompile(`("newest-was-issued")[^;]*`)
	noError(t, os.WriteFile("own.murphi", invariant.ReplaceAll(fileContents(t, "own.murphi"), []byte("$1 true")), 0o644))
	expect(1, table, suite)
}

func TestEleventhReleaseFilesOpen(t *testing.T) {
	effort.SkipBelow(t, effort.Extended)
	expect := inSamplesOf(t, "0.11.0")
	const (
		own   = "check own.murphi --faults pause --quiet"
		table = "compare my-lock.murphi --baseline lockcheck-baseline.json"
	)
	expect(0, own, table+" --fencing", "compare suite.yaml --baseline suite-baseline.json")
	expect(1, table, "replay implied-renewal-v2.json")
	expect(1, "check my-lock.murphi --quiet", "check my-heartbeat.murphi --quiet", "check my-zkqueue.murphi --quiet")
	for _, impliesBreaker := range []string{" --break-after 10s", " --notice logged"} {
		expect(1, own+impliesBreaker)
		expect(0, own+impliesBreaker+" --breaker off")
	}
}

func TestTwelfthReleaseFilesOpen(t *testing.T) {
	effort.SkipBelow(t, effort.Extended)
	expect := inSamplesOf(t, "0.12.0")
	const (
		fenced = "check my-lock.murphi --fencing --faults pause --quiet"
		table  = "compare my-lock.murphi --clients any --faults none,pause --baseline lockcheck-baseline.json"
		jumps  = "compare redis,zkqueue --faults none --baseline clock-jump-baseline.json --clock-jump "
	)
	expect(0, fenced, fenced+" --workload rmw --reads fenced", table+" --fencing", jumps+"2s", "compare suite.yaml --baseline suite-baseline.json")
	expect(1, fenced+" --index plain", fenced+" --workload rmw", table, jumps+"40s")
	expect(1, "check my-heartbeat.murphi --quiet", "check my-ttl.murphi --quiet", "replay index-v2.json my-lock.murphi", "replay clock-jump.json")

	noError(t, os.Mkdir("part", 0o755))
	noError(t, os.Rename("part-observer.murphi", "part/observer.murphi"))
	expect(0, fenced)

	constantToken := bytes.Replace(fileContents(t, "my-lock.murphi"), []byte("version := version + 1;"), nil, 1)
	noError(t, os.WriteFile("my-lock.murphi", constantToken, 0o644))
	expect(1, fenced)
}

func TestThirteenthReleaseFilesOpen(t *testing.T) {
	effort.SkipBelow(t, effort.Extended)
	expect := inSamplesOf(t, "0.13.0")
	const (
		own    = "check own.murphi --deadlock stuck --quiet"
		fenced = "check my-lock.murphi --fencing --quiet --faults "
		table  = "compare my-lock.murphi --faults pause,crash --clients 2 --baseline lockcheck-baseline.json"
	)
	expect(0, own, fenced+"pause", table+" --fencing", "compare suite.yaml --baseline suite-baseline.json")
	expect(1, own+" --wake forgets", table)
	expect(1, fenced+"pause --property no-cross-resource-stale-write", fenced+"pause --bug late-write", fenced+"crash")
	expect(1, "check my-heartbeat.murphi --quiet", "check my-zkqueue.murphi --quiet")
	expect(1, "replay findings-v2.json my-lock.murphi", "replay no-lock.itf.json my-lock.murphi", "replay deadlock.json own.murphi")

	noError(t, os.Mkdir("part", 0o755))
	noError(t, os.Rename("part-observer.murphi", "part/observer.murphi"))
	expect(0, fenced+"pause")

	model := fileContents(t, "own.murphi")
	noError(t, os.WriteFile("own.murphi", bytes.ReplaceAll(model, []byte("--! final"), nil), 0o644))
	expect(1, own)
	noError(t, os.WriteFile("own.murphi", bytes.ReplaceAll(model, []byte(" optional"), nil), 0o644))
	expect(0, own+" --wake forgets")
}

func TestFourteenthReleaseFilesOpen(t *testing.T) {
	effort.SkipBelow(t, effort.Extended)
	expect := inSamplesOf(t, "0.14.0")
	expectAfterEdit := func(want int, command, file, from, to string) {
		t.Helper()
		stored := fileContents(t, file)
		if !bytes.Contains(stored, []byte(from)) {
			t.Fatalf("%s lacks %q", file, from)
		}
		noError(t, os.WriteFile(file, bytes.ReplaceAll(stored, []byte(from), []byte(to)), 0o644))
		expect(want, command)
		noError(t, os.WriteFile(file, stored, 0o644))
	}
	const (
		suite    = "compare suite.yaml --baseline suite-baseline.json"
		table    = "compare my-lock.murphi --fencing --faults pause --clients 2 --baseline lockcheck-baseline.json"
		redisson = "check redisson --config Jobs.java --lockWatchdogTimeout 30s --quiet --pause "
		fenced   = "check my-lock.murphi --fencing --faults pause --quiet"
		own      = "check own.murphi --deadlock stuck --quiet"
	)
	expect(0, suite, table, redisson+"15s", fenced, own, own+" --clients 3", "check redis --config take.js#takeInvoice --max-failover 40s")
	expect(1, redisson+"25s", own+" --batch=false", "check my-heartbeat.murphi --quiet")
	expect(2, "check redis --config take.js --max-failover 40s") // its other lock fails
	expect(1, "replay failed-release-v2.json", "replay failed-unlock.json", "replay lost-update.json my-lock.murphi")

	expectAfterEdit(1, suite, "take.js", `"EX", 30`, `"EX", 3`)
	expectAfterEdit(1, suite, "take.js", "new Redis();", `new Redis(); redis.set("mail", token, "EX", 45, "NX");`)
	expectAfterEdit(1, fenced, "my-lock.murphi", "note_leave_early", "note_leave")
	expectAfterEdit(1, table, "my-lock.murphi", "if READS = fenced then newest := token[c]; end;", "")
	expectAfterEdit(0, own, "own.murphi", "role deferred", "role optional")
	expectAfterEdit(1, own, "own.murphi", "role deferred", "optional")

	noError(t, os.Mkdir("part", 0o755))
	noError(t, os.Rename("part-observer.murphi", "part/observer.murphi"))
	expect(1, fenced+" --workload rmw")
	expect(0, fenced+" --workload rmw --reads fenced")
}

// keyPaths lists the keys of a JSON value at any depth, such as .fix.command.
func keyPaths(prefix string, value any) (paths []string) {
	switch value := value.(type) {
	case map[string]any:
		for key, member := range value {
			paths = append(paths, prefix+"."+key)
			paths = append(paths, keyPaths(prefix+"."+key, member)...)
		}
	case []any:
		for _, element := range value {
			paths = append(paths, keyPaths(prefix, element)...)
		}
	}
	return paths
}

func TestReleaseReportsMatchSchemas(t *testing.T) {
	inReleaseSamples(t)
	shared, _ := runProgram(t, "schema result") // the others refer to it
	noError(t, os.WriteFile("result.v1.json", []byte(shared), 0o644))
	for name, file := range map[string]string{
		"result": "race.json", "baseline": "baseline.json", "comparison": "comparison.json", "event": "events.jsonl",
		"explain": "explain.json", "map": "map.json", "threshold": "threshold.json",
	} {
		t.Run(name, func(t *testing.T) {
			source, _ := runProgram(t, "schema "+name)
			noError(t, os.WriteFile("schema.json", []byte(source), 0o644))
			schema, err := jsonschema.NewCompiler().Compile("schema.json")
			noError(t, err)
			text, err := os.ReadFile(file)
			noError(t, err)
			documents := [][]byte{text}
			if filepath.Ext(file) == ".jsonl" {
				documents = bytes.Split(bytes.TrimSpace(text), []byte("\n"))
			}
			for _, document := range documents {
				value, err := jsonschema.UnmarshalJSON(bytes.NewReader(document))
				noError(t, err)
				noError(t, schema.Validate(value))
			}
		})
	}
}

func TestReleaseRunDirectoryIsRejectedAndUnchanged(t *testing.T) {
	inReleaseSamples(t)
	extract(t, "run.tar.gz")
	before := readFiles(t, "run/*")
	if _, status := runProgram(t, "check lease --clients 3 --rounds 4 --symmetry off --ranks off --memory 1MiB --run-dir run --resume"); status != 2 {
		t.Errorf("exit status %d, want 2", status)
	}
	if !maps.Equal(before, readFiles(t, "run/*")) {
		t.Error("the run directory changed")
	}
}

func TestReleaseCacheEntryIsIgnored(t *testing.T) {
	inReleaseSamples(t)
	const compare = "compare suite.yaml --format json"
	want, _ := runProgram(t, compare)
	old, err := os.ReadFile("kept.answer")
	noError(t, err)
	for entry := range readFiles(t, "cache/lockcheck/*") {
		noError(t, os.WriteFile(entry, old, 0o644))
	}
	if got, status := runProgram(t, compare); status != 0 || got != want {
		t.Errorf("exit status %d, result:\n%s\nwant:\n%s", status, got, want)
	}
}

// readFiles returns the contents of the matching files, of which there must be some.
func readFiles(t *testing.T, pattern string) map[string]string {
	t.Helper()
	names, err := filepath.Glob(pattern)
	noError(t, err)
	if len(names) == 0 {
		t.Fatalf("no file matches %s", pattern)
	}
	contents := map[string]string{}
	for _, name := range names {
		text, err := os.ReadFile(name)
		noError(t, err)
		contents[name] = string(text)
	}
	return contents
}

func extract(t *testing.T, name string) {
	t.Helper()
	compressed, err := os.ReadFile(name)
	noError(t, err)
	plain, err := gzip.NewReader(bytes.NewReader(compressed))
	noError(t, err)
	for archive := tar.NewReader(plain); ; {
		header, err := archive.Next()
		if err == io.EOF {
			return
		}
		noError(t, err)
		if header.Typeflag == tar.TypeDir {
			noError(t, os.Mkdir(header.Name, 0o755))
			continue
		}
		text, err := io.ReadAll(archive)
		noError(t, err)
		noError(t, os.WriteFile(header.Name, text, 0o644))
	}
}
