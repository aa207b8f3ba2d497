//go:build ci

package manualcheck

import (
	"bytes"
	"os"
	"os/exec"
	"regexp"
	"strings"
	"testing"

	"lockcheck/cmd/internal/cli"
	"lockcheck/cmd/internal/cli/clitest"
	"lockcheck/model/effort"
)

func picturesPage(t *testing.T) string {
	t.Helper()
	page, err := os.ReadFile("../../../docs/guides/draw-a-counterexample.md")
	if err != nil {
		t.Fatal(err)
	}
	return string(page)
}

// runSilently runs a shell command, which must print no warning.
func runSilently(t *testing.T, command, input string) string {
	t.Helper()
	var stdout, stderr bytes.Buffer
	shell := exec.CommandContext(t.Context(), "sh", "-c", command)
	shell.Stdin, shell.Stdout, shell.Stderr = strings.NewReader(input), &stdout, &stderr
	if err := shell.Run(); err != nil || stderr.Len() > 0 {
		t.Fatalf("%s: %v: %s", command, err, &stderr)
	}
	return stdout.String()
}

func TestGraphvizDrawsTheGalleryWithoutAWarning(t *testing.T) {
	effort.SkipBelow(t, effort.Extended)
	entries := galleryEntry.FindAllStringSubmatch(picturesPage(t), -1)
	if len(entries) == 0 {
		t.Fatal("the page has no gallery")
	}
	for _, m := range entries {
		source := clitest.Run(t, append(clitest.Words(t, m[2]), "--format", "dot")...).Out
		if picture := runSilently(t, "dot -Tsvg", source); !strings.Contains(picture, "</text>") {
			t.Errorf("lockcheck %s: the picture is empty", m[2])
		}
	}
}

func TestCommandThatRenamesThePartiesAndChangesTheFont(t *testing.T) {
	commands := regexp.MustCompile("(?m)^lockcheck (.*)\n(sed .*)$").FindStringSubmatch(picturesPage(t))
	if commands == nil {
		t.Fatal("the page has no such command")
	}
	t.Chdir(t.TempDir())
	if got := clitest.Run(t, clitest.Words(t, commands[1])...); got.Exit != cli.ExitOK {
		t.Fatal(got.Err)
	}
	runSilently(t, commands[2], "")

	written, err := os.ReadFile("race.svg")
	if err != nil {
		t.Fatal(err)
	}
	picture := strings.ReplaceAll(string(written), "&#45;", "-")
	for _, want := range []string{">client web-1<", ">client web-2<", ">Postgres<", ">FAULT: pause<"} {
		if !strings.Contains(picture, want) {
			t.Errorf("the picture lacks %q", want)
		}
	}
	if old := regexp.MustCompile(`\b(A|B|storage)\b`).FindString(picture); old != "" {
		t.Errorf("the picture still has %s", old)
	}
	if texts, changed := strings.Count(picture, "<text "), strings.Count(picture, `font-family="Georgia"`); changed != texts {
		t.Errorf("%d of %d texts have the new font", changed, texts)
	}
}
