package cli_test

import (
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"go.yaml.in/yaml/v3"

	"lockcheck/cmd/internal/cli"
	"lockcheck/cmd/internal/cli/clitest"
)

// texts returns all strings of a YAML document, by the key above them.
func texts(n *yaml.Node, key string, add func(key, text string)) {
	switch n.Kind {
	case yaml.MappingNode:
		for i := 0; i+1 < len(n.Content); i += 2 {
			texts(n.Content[i+1], n.Content[i].Value, add)
		}
	case yaml.ScalarNode:
		add(key, n.Value)
	default:
		for _, c := range n.Content {
			texts(c, key, add)
		}
	}
}

// What the repository has for other people's CI is YAML, calls compare with flags
// that it has, and pins the actions of others by commit.
func TestFilesForCI(t *testing.T) {
	documents := map[string]string{}
	for _, name := range []string{".github/actions/lockcheck/action.yml", ".github/workflows/ci.yml", ".pre-commit-hooks.yaml", ".ci/gitlab.yml"} {
		text, err := os.ReadFile("../../../" + name)
		if err != nil {
			t.Fatal(err)
		}
		documents[name] = string(text)
	}
	text, err := os.ReadFile("../../../docs/guides/compare-in-ci.md")
	if err != nil {
		t.Fatal(err)
	}
	for i, m := range regexp.MustCompile("(?s)```yaml\n(.*?)```").FindAllStringSubmatch(string(text), -1) {
		documents["docs/guides/compare-in-ci.md, example "+string(rune('1'+i))] = m[1]
	}
	compare, _, err := cli.Commands().Find([]string{"compare"})
	if err != nil {
		t.Fatal(err)
	}
	pinned := regexp.MustCompile(`^(\./.*|.*/lockcheck/\.github/.*|.*@[0-9a-f]{40})$`)
	calls := 0
	for name, text := range documents {
		if strings.Contains(text, "&& go build") {
			t.Errorf("%s builds without GOTOOLCHAIN=auto, which fails with an older Go", name)
		}
		if strings.Contains(text, "rules:") {
			t.Errorf("%s has GitLab rules, which can create a pipeline without the user's tests", name)
		}
		if strings.Contains(text, "image: golang") && !strings.Contains(text, "stage: NAME") {
			t.Errorf("%s does not say what a GitLab pipeline without the stage test needs", name)
		}
		if strings.Contains(text, "image: golang") && !strings.Contains(text, "\n  before_script: []") {
			t.Errorf("%s inherits a GitLab project's default before_script", name)
		}
		var n yaml.Node
		if err := yaml.Unmarshal([]byte(text), &n); err != nil {
			t.Errorf("%s: %v", name, err)
			continue
		}
		texts(&n, "", func(key, text string) {
			if key == "uses" && !pinned.MatchString(text) {
				t.Errorf("%s uses %s, which is not pinned by commit", name, text)
			}
			for _, line := range strings.Split(text, "\n") {
				if (key == "run" || key == "script" || key == "entry") && strings.Contains(line, "compare ") {
					calls++
				} else if key != "args" {
					continue
				}
				for _, m := range regexp.MustCompile(`(?:^|\s)--([a-z-]+)`).FindAllStringSubmatch(line, -1) {
					if compare.Flags().Lookup(m[1]) == nil {
						t.Errorf("%s: compare has no flag --%s", name, m[1])
					}
				}
			}
		})
	}
	if calls < 2 {
		t.Errorf("%d calls of compare were found: the test looks in the wrong places", calls)
	}
}

// The hook passes in a repository without a suite, and runs the suite of init.
func TestPreCommitHook(t *testing.T) {
	var hooks []struct {
		Entry  string
		Args   []string
		Stages []string
		Always bool `yaml:"always_run"`
	}
	text, err := os.ReadFile("../../../.pre-commit-hooks.yaml")
	if err == nil {
		err = yaml.Unmarshal(text, &hooks)
	}
	if err != nil {
		t.Fatal(err)
	}
	if !hooks[0].Always {
		t.Error("the hook skips some commits, although a suite can read any file")
	}
	afterwards := func(stage string) bool { return strings.HasPrefix(stage, "post-") || strings.HasSuffix(stage, "-msg") }
	if stages := hooks[0].Stages; !slices.Contains(stages, "pre-commit") || slices.ContainsFunc(stages, afterwards) {
		t.Errorf("with the stages %v, the hook does not run once for each commit", stages)
	}
	hook := append(strings.Fields(hooks[0].Entry)[1:], hooks[0].Args...)
	t.Chdir(t.TempDir())
	if got := clitest.Run(t, hook...); got.Exit != cli.ExitOK || !strings.Contains(got.Err, "nothing to check") {
		t.Errorf("without a suite: %+v", got)
	}
	clitest.Run(t, "init", "lease")
	if got := clitest.Run(t, hook...); got.Exit != cli.ExitOK || !strings.Contains(got.Out, "as expected") {
		t.Errorf("with a suite: %+v", got)
	}
}

// Go 1.22 takes the line "go 1.26" for the name of a toolchain, and cannot download that. A patch
// release in that line would instead force users to raise their own.
func TestAnOlderGoFindsTheToolchain(t *testing.T) {
	module, err := os.ReadFile("../../../go.mod")
	if err != nil {
		t.Fatal(err)
	}
	language := regexp.MustCompile(`(?m)^go (\d+\.\d+)$`).FindSubmatch(module)
	if language == nil {
		t.Fatal("go.mod has no line go without a patch release")
	}
	// A later patch release would make an installed Go download another.
	if want := "\ntoolchain go" + string(language[1]) + ".0\n"; !strings.Contains(string(module), want) {
		t.Errorf("go.mod lacks %q", want)
	}
}
