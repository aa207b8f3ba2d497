package main

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
)

func TestCIStepRunner(t *testing.T) {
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
		go() { echo '--- PASS: TestKept (0.00s)'; echo '--- SKIP: TestSkipped (0.00s)'; }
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
		{"named_tests TestKept -- .", 0, "TestKept"},
		{"named_tests TestKept TestRenamed -- .", 1, "TestRenamed did not run"},
		{"named_tests TestSkipped -- .", 1, "TestSkipped did not run"},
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

func TestCIRunsTestsAsAUser(t *testing.T) {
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
	partsOfSweeps := []string{"stored_files", "rumur"}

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
		if !outsideComments.MatchString(matrix) && !slices.Contains(partsOfSweeps, step) {
			t.Errorf("the workflow does not run %s", step)
		}
		if !strings.Contains(page, "| `"+step+"` |") {
			t.Errorf("the contributing page has no row for %s", step)
		}
	}
}
