package cli

import (
	"os"
	"regexp"
	"strings"
	"testing"
)

// TestTutorial follows docs/tutorial.md. It runs each sh block, applies each diff
// block to the model, saves the yaml block, and looks for the lines of each text
// block in the last output.
func TestTutorial(t *testing.T) {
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
	page := read("../../../docs/tutorial.md")
	t.Chdir(t.TempDir())
	var last ran
	verdicts := map[string]int{}
	for _, block := range regexp.MustCompile("(?s)```(\\w+)\n(.*?)```").FindAllStringSubmatch(page, -1) {
		switch kind, body := block[1], block[2]; kind {
		case "sh":
			for line := range strings.Lines(body) {
				command, verdict, _ := strings.Cut(strings.TrimSpace(line), "# ")
				last = run(t, strings.Fields(command)[1:]...)
				if last.exit != map[string]Exit{"UNSAFE": ExitUnsafe}[verdict] || last.err != "" {
					t.Fatalf("%sexit status %d\n%s%s", line, last.exit, last.out, last.err)
				}
				verdicts[verdict]++
			}
		case "diff":
			before := regexp.MustCompile(`(?m)^(\+.*\n|.)`).ReplaceAllString(body, "")
			after := regexp.MustCompile(`(?m)^(-.*\n|.)`).ReplaceAllString(body, "")
			if strings.Count(read("mine.murphi"), before) != 1 {
				t.Fatalf("the diff does not apply:\n%s", body)
			}
			write("mine.murphi", strings.Replace(read("mine.murphi"), before, after, 1))
		case "yaml":
			write("locks.yaml", body)
		case "murphi":
			if !strings.Contains(read("mine.murphi"), body) {
				t.Errorf("the model does not contain:\n%s", body)
			}
		case "text":
			for line := range strings.Lines(body) {
				if !strings.Contains(last.out, line) {
					t.Errorf("no line %q in:\n%s", line, last.out)
				}
			}
		}
	}
	if verdicts["SAFE"] == 0 || verdicts["UNSAFE"] == 0 {
		t.Errorf("the tutorial ran only %v", verdicts)
	}
}
