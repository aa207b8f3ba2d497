package cli_test

import (
	"bytes"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"unicode/utf16"

	"lockcheck/checker/compare/baseline"
	"lockcheck/cmd/internal/cli"
	"lockcheck/cmd/internal/cli/clitest"
)

// TestInterruptedCompare: Ctrl-C leaves what is known, and says that it is not
// all.
func TestInterruptedCompare(t *testing.T) {
	presses := make(chan struct{}, 1)
	presses <- struct{}{}
	file := filepath.Join(t.TempDir(), "large.yaml")
	large := "version: 1\nchecks:\n- {name: large, protocol: chubby, params: {clients: 5}, faults: all, expect: safe}\n- {name: next, protocol: ttl}\n"
	if err := os.WriteFile(file, []byte(large), 0o666); err != nil {
		t.Fatal(err)
	}
	var stdout, stderr bytes.Buffer
	env := clitest.Env(&stdout, &stderr)
	env.Interrupts = func() (<-chan struct{}, func()) { return presses, func() {} }
	env.Kill = func(cli.Exit) { t.Error("killed") }
	dir := t.TempDir()
	args := []string{"compare", file, "--jobs", "1"}
	for _, form := range []string{"junit", "sarif", "md", "html", "json", "events"} {
		args = append(args, "--report", form+"="+filepath.Join(dir, form))
	}
	if exit := cli.Main(args, env); exit != cli.ExitIncomplete {
		t.Errorf("exit status %d, want %d", exit, cli.ExitIncomplete)
	}
	for _, want := range []string{"? large", "? next", "not checked: next: interrupted before it\n", "2 checks: 0 as expected"} {
		if !strings.Contains(stdout.String(), want) {
			t.Errorf("no %q in\n%s", want, &stdout)
		}
	}
	for form, want := range map[string]string{
		"junit": `<skipped message="interrupted before it">`, "sarif": `"text": "next: not decided: interrupted before it"`,
		"md": "interrupted before it", "html": "interrupted before it", "json": `"interrupted before it"`, "events": `{"schema":"lockcheck/event/v2","event":"end",`,
	} {
		if text, err := os.ReadFile(filepath.Join(dir, form)); err != nil || !strings.Contains(string(text), want) {
			t.Errorf("%v, or no %q in the report of what is known as %s:\n%s", err, want, form, text)
		}
	}
	presses <- struct{}{}
	stdout.Reset()
	if exit := cli.Main([]string{"compare", "etcd", "zkqueue", "--jobs", "1"}, env); exit != cli.ExitIncomplete {
		t.Errorf("the matrix: exit status %d, want %d", exit, cli.ExitIncomplete)
	}
	if !strings.Contains(stdout.String(), "PARTIAL: the run was interrupted; ") {
		t.Errorf("a partial matrix does not say so:\n%s", &stdout)
	}
}

// Suites, baselines and recordings are read however they were saved.
func TestStoredFilesInAnyEncoding(t *testing.T) {
	t.Chdir(t.TempDir())
	save := func(name, text string) {
		if err := os.WriteFile(name, []byte(text), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	const suite = "version: 1\nchecks:\n- {name: café, protocol: lease, faults: Crash}\n"
	save("s.yaml", suite)
	clitest.Run(t, "compare", "s.yaml", "--baseline", "b.json", "--update-baseline")
	b, err := os.ReadFile("b.json")
	if err != nil {
		t.Fatal(err)
	}
	for command, text := range map[string]string{
		"compare input --baseline b.json": suite,
		"compare s.yaml --baseline input": string(b),
		"replay input":                    clitest.Run(t, "check", "lease", "--guard", "none", "--format", "json").Out,
	} {
		read := func(text string) clitest.Output {
			save("input", text)
			return clitest.Run(t, strings.Fields(command)...)
		}
		var wide []byte
		for _, unit := range utf16.Encode([]rune("\uFEFF" + text)) {
			wide = append(wide, byte(unit), byte(unit>>8))
		}
		want := read(text)
		for _, saved := range []string{"\uFEFF" + text, string(wide), strings.ReplaceAll(text, "\n", "\r"), strings.ReplaceAll(text, "é", "\xe9")} {
			if got := read(saved); got != want || got.Err != "" {
				t.Errorf("%s of %.20q: %+v", command, saved, got)
			}
		}
		conflict := strings.Replace(text, "\n", "\n<<<<<<< HEAD\n=======\n>>>>>>> other\n", 1)
		if got := read(conflict); got.Exit != cli.ExitUsage || !strings.Contains(got.Err, "input:2:") || !strings.Contains(got.Err, "merge conflict") {
			t.Errorf("%s with a conflict: %+v", command, got)
		}
		if err := os.Truncate("input", baseline.MaxBytes+1); err != nil {
			t.Fatal(err)
		}
		if got := clitest.Run(t, strings.Fields(command)...); got.Exit != cli.ExitUsage || !strings.Contains(got.Err, "too large") {
			t.Errorf("%s of a large file: %+v", command, got)
		}
	}
}
