package manualcheck

import (
	"os"
	"regexp"
	"strings"
	"testing"

	"lockcheck/cmd/internal/cli"
	"lockcheck/cmd/internal/cli/clitest"
	"lockcheck/model/effort"
)

// configEcho matches the lines in which a suite says what it read from a file.
var configEcho = regexp.MustCompile(`(?m)^app\.yaml:\d+: .*\n|.* --update-pins\n`)

// newModel matches a command that writes a Murphi model, and captures the name of its file.
var newModel = regexp.MustCompile(`\binit --model (\S+\.murphi)`)

func TestTutorial(t *testing.T) {
	effort.SkipBelow(t, effort.Extended)
	for _, page := range []string{
		"guides/check-a-lock.md", "guides/compare-in-ci.md", "guides/your-durations.md", "guides/config-files.md",
		"guides/adopt-fencing.md", "guides/model-your-lock.md", "reference/proofs.md",
	} {
		t.Run(page, func(t *testing.T) { followTutorial(t, "../../../docs/"+page) })
	}
}

// commentedStatus is the exit status that a command's comment promises. A command with a
// numeric comment may also write to standard error, as a gate does.
var commentedStatus = map[string]cli.Exit{"": 0, "SAFE": 0, "UNSAFE": 1, "exit 0": 0, "exit 1": 1, "exit 2": 2, "exit 3": 3}

// followTutorial runs each sh block, applies each diff block to the model, saves each yaml or python
// block and whole model under the name before it, and looks for the lines of each text block in the last
// output, or in the error of a command that exits 2. The model is the one that `init --model` wrote last.
func followTutorial(t *testing.T, file string) {
	read := func(name string) string {
		text, err := os.ReadFile(name)
		if err != nil {
			t.Fatal(err)
		}
		return string(text)
	}
	write := func(name, text string) {
		if err := os.WriteFile(name, []byte(text), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	page := read(file)
	t.Chdir(t.TempDir())
	t.Setenv("XDG_CACHE_HOME", t.TempDir())
	t.Setenv("GITHUB_ACTIONS", "")
	model := "mine.murphi"
	var last clitest.Output
	statuses := map[cli.Exit]int{}
	for _, block := range regexp.MustCompile("(?s)(?:`([\\w.-]+)`:\n\n)?```(\\w+)\n(.*?)```").FindAllStringSubmatch(page, -1) {
		switch kind, body := block[2], block[3]; kind {
		case "sh":
			for line := range strings.Lines(body) {
				command, comment, _ := strings.Cut(strings.TrimSpace(line), "# ")
				last = clitest.Run(t, strings.Fields(command)[1:]...)
				want, known := commentedStatus[comment]
				warned := configEcho.ReplaceAllString(last.Err, "") != "" && !strings.HasPrefix(comment, "exit")
				if !known || last.Exit != want || warned {
					t.Fatalf("%sexit status %d\n%s%s", line, last.Exit, last.Out, last.Err)
				}
				statuses[last.Exit]++
				if match := newModel.FindStringSubmatch(command); match != nil {
					model = match[1]
				}
			}
		case "diff":
			before := regexp.MustCompile(`(?m)^(\+.*\n|.)`).ReplaceAllString(body, "")
			after := regexp.MustCompile(`(?m)^(-.*\n|.)`).ReplaceAllString(body, "")
			if strings.Count(read(model), before) != 1 {
				t.Fatalf("the diff does not apply:\n%s", body)
			}
			write(model, strings.Replace(read(model), before, after, 1))
		case "yaml", "python":
			if block[1] != "" {
				write(block[1], body)
			}
		case "murphi":
			if strings.HasSuffix(block[1], ".murphi") {
				write(block[1], body)
			} else if !strings.Contains(read(model), body) {
				t.Errorf("the model does not contain:\n%s", body)
			}
		case "text":
			for line := range strings.Lines(body) {
				isError := last.Exit == 2 && strings.Contains(last.Err, line)
				if !isError && !strings.Contains(last.Out, line) {
					t.Errorf("no line %q in:\n%s", line, last.Out)
				}
			}
		}
	}
	if statuses[0] == 0 || statuses[cli.ExitUnsafe] == 0 {
		t.Errorf("the page's commands ended only with the statuses %v", statuses)
	}
}
