package main

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"lockcheck/model/effort"
)

func TestCIStepRunner(t *testing.T) {
	effort.SkipBelow(t, effort.Standard)
	for _, program := range []string{"bash", "renice"} {
		if _, err := exec.LookPath(program); err != nil {
			t.Skip(err)
		}
	}
	runner := string(fileContents(t, filepath.Join(repositoryRoot, ".ci/steps.bash")))
	const stubs = `
		step_good() { echo good ran; }
		step_bad() { false; echo too far; }
		step_endless() { tail -f /dev/null; }
	`
	for _, c := range []struct {
		script string
		status int
		output string
	}{
		{"start_job 1 good; wait_for_jobs", 0, "good ran"},
		{"run_steps bad endless", 1, "== bad"},
		{"run_steps endless typo", 1, "unknown step: typo"},
		{"start_job 0 endless; start_job 1 good bad; wait_for_jobs", 1, "== bad"},
		{"start_job 0 bad; start_job 1 endless; wait_for_jobs", 1, "== bad"},
		{"test_pattern TestA TestB/row", 0, "^TestA$|^TestB$/^row$"},
	} {
		shell := exec.Command("bash", "-euo", "pipefail", "-c", runner+stubs+c.script)
		shell.Dir = t.TempDir()
		printed, _ := shell.CombinedOutput()
		output := string(printed)
		status := shell.ProcessState.ExitCode()
		if status != c.status || !strings.Contains(output, c.output) || strings.Contains(output, "too far") {
			t.Errorf("%s: exit status %d, want %d and %q in:\n%s", c.script, status, c.status, c.output, output)
		}
	}
}

func TestCIFailsIfAWholeTestIsSkipped(t *testing.T) {
	if _, err := exec.LookPath("awk"); err != nil {
		t.Skip(err)
	}
	// An event is an action, a test and, for the action output, its text.
	for events, missing := range map[string]string{
		"pass TestA":             "",
		"pass TestA; skip TestB": "TestB did not run",
		"pass TestA; output TestB b_test.go:3: needs -mutants; skip TestB": "",
		"pass TestA; output TestB b_test.go:3: needs helm; skip TestB":     "TestB did not run",
		"pass TestScripts/a; skip TestScripts/b; pass TestScripts":         "TestScripts/b did not run",
		"skip TestA/large; pass TestA/small; pass TestA":                   "",
		"pass TestB; skip TestA/x/y; pass TestA/x; pass TestA":             "TestA did not run",
		"pass TestB; skip TestA/large; skip TestA/small; pass TestA":       "TestA did not run",
		"skip TestA/exhaustive_part; pass TestA":                           "",
		"output TestB b_test.go:3: needs -mutants; skip TestB":             "no test ran",
	} {
		var log strings.Builder
		for event := range strings.SplitSeq(events, "; ") {
			action, rest, _ := strings.Cut(event, " ")
			test, text, _ := strings.Cut(rest, " ")
			fmt.Fprintf(&log, `{"Action":%q,"Package":"p","Test":%q,"Output":%q}`+"\n", action, test, text)
		}
		awk := exec.Command("awk", "-v", "excuse=: needs -[a-z]", "-f", filepath.Join(repositoryRoot, ".ci/skipped.awk"))
		awk.Stdin = strings.NewReader(log.String())
		output, err := awk.CombinedOutput()
		if (err == nil) != (missing == "") || !strings.Contains(string(output), missing) {
			t.Errorf("%s: %v, want %q in:\n%s", events, err, missing, output)
		}
	}
}

func TestCIRunsTestsAsAUser(t *testing.T) {
	effort.SkipBelow(t, effort.Standard)
	for _, program := range []string{"bash", "git", "tar"} {
		if _, err := exec.LookPath(program); err != nil {
			t.Skip(err)
		}
	}
	asUser := string(fileContents(t, filepath.Join(repositoryRoot, ".ci/as-user")))
	t.Chdir(t.TempDir())
	noError(t, exec.Command("git", "init").Run())
	noError(t, os.WriteFile("read-only", nil, 0o444))

	for command, complaint := range map[string]string{
		`[[ $PWD = *' '* && -e read-only && ! -e .git ]]`: "",
		"LC_ALL=C tee read-only":                          "Permission denied",
		"lockcheck compare lease --faults none":           ".cache/lockcheck",
	} {
		output, err := exec.Command("bash", "-c", asUser, "as-user", t.TempDir(), "bash", "-c", command).CombinedOutput()
		if (err == nil) != (complaint == "") || !strings.Contains(string(output), complaint) {
			t.Errorf("%s: %v, want the complaint %q:\n%s", command, err, complaint, output)
		}
	}
}

func TestEveryCIStepIsRunHostedAndDocumented(t *testing.T) {
	read := func(name string) string { return string(fileContents(t, filepath.Join(repositoryRoot, name))) }
	script := read(".ci/run")
	_, tiers, _ := strings.Cut(script, "\nstatic=")
	_, matrix, _ := strings.Cut(read(".github/workflows/ci.yml"), "matrix:")
	matrix, _, _ = strings.Cut(matrix, "uses:")
	page := read("docs/internals/contributing.md")

	steps := regexp.MustCompile(`(?m)^step_(\w+)\(`).FindAllStringSubmatch(script, -1)
	if len(steps) == 0 {
		t.Fatal("no step found")
	}
	for _, match := range steps {
		step := match[1]
		outsideComments := regexp.MustCompile(`(?m)^[^#\n]*\b` + step + `\b`)
		if !outsideComments.MatchString(tiers) {
			t.Errorf("no tier runs %s", step)
		}
		if !outsideComments.MatchString(matrix) {
			t.Errorf("the workflow does not run %s", step)
		}
		if !strings.Contains(page, "| `"+step+"` |") {
			t.Errorf("the contributing page has no row for %s", step)
		}
	}
}
