package main

import (
	"cmp"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"

	"github.com/rogpeppe/go-internal/testscript"
	"go.yaml.in/yaml/v3"
)

var repositoryRoot, _ = filepath.Abs("../..")

// job GitHub|GitLab|lint FILE runs the CI job in the saved output of init, or gives the
// GitHub workflow to actionlint.
func job(ts *testscript.TestScript, neg bool, args []string) {
	service := strings.Replace(args[0], "lint", "GitHub", 1)
	text := regexp.MustCompile(`(?s)\nFor ` + service + `.*?\n\n(.*?\n)(?:\n|\z)`).FindStringSubmatch(ts.ReadFile(args[1]))[1]
	var printed struct {
		Jobs      map[string]struct{ Steps []jobStep }
		Lockcheck struct{ Script []string }
	}
	ts.Check(yaml.Unmarshal([]byte(text), &printed))
	var err error
	switch args[0] {
	case "lint": // as a local action, whose inputs actionlint checks too
		lint := exec.Command(filepath.Join(repositoryRoot, ".ci/tool"), "actionlint", "-stdin-filename", ".github/workflows/ci.yml", "-")
		lint.Dir, lint.Stdout, lint.Stderr = repositoryRoot, ts.Stdout(), ts.Stderr()
		lint.Env = append(os.Environ(), "XDG_CACHE_HOME="+filepath.Join(ts.Getenv("WORK"), "tools"), "GOCACHE="+goCache(ts))
		lint.Stdin = strings.NewReader(strings.NewReplacer("OWNER/lockcheck/", "./", "@REF", "").Replace(text))
		err = lint.Run()
	case "GitLab":
		ts.Setenv("CI_PROJECT_DIR", ts.MkAbs("."))
		err = ts.Exec("sh", "-ec", strings.Join(printed.Lockcheck.Script, "\n"))
	default:
		temp := filepath.Join(ts.Getenv("WORK"), "runner")
		ts.Check(cmp.Or(os.RemoveAll(temp), os.Mkdir(temp, 0o700)))
		ts.Setenv("RUNNER_TEMP", temp)
		ts.Setenv("GITHUB_OUTPUT", filepath.Join(temp, "output"))
		ts.Setenv("GITHUB_STEP_SUMMARY", filepath.Join(temp, "summary.md"))
		err = runSteps(ts, printed.Jobs["lockcheck"].Steps, map[string]string{"runner.temp": temp})
	}
	if (err != nil) != neg {
		ts.Fatalf("the job ended with %v", err)
	}
}

// goCache returns Go's build cache, which would otherwise move with XDG_CACHE_HOME.
func goCache(ts *testscript.TestScript) string {
	dir, err := exec.Command("go", "env", "GOCACHE").Output()
	ts.Check(err)
	return strings.TrimSpace(string(dir))
}

type jobStep struct {
	ID, If, Uses, Run string
	Dir               string `yaml:"working-directory"`
	With, Env         map[string]string
}

// runSteps stands in for GitHub's runner and its cache. values holds those of the expressions.
func runSteps(ts *testscript.TestScript, steps []jobStep, values map[string]string) (err error) {
	expand := func(text string) string {
		return regexp.MustCompile(`\$\{\{ \S+ \}\}`).ReplaceAllStringFunc(text, func(e string) string { return values[strings.Fields(e)[1]] })
	}
	for _, s := range steps {
		if err != nil || s.If != "" && values[strings.TrimSuffix(s.If, " != 'true'")] == "true" {
			continue
		}
		outputs, cached := "steps."+s.ID+".outputs.", filepath.Join(ts.Getenv("WORK"), expand(s.With["key"]))
		switch action, _, _ := strings.Cut(s.Uses, "@"); action {
		case "actions/checkout":
		case "actions/cache/save":
			err = ts.Exec("cp", "-P", expand(s.With["path"]), cached)
		case "actions/cache/restore":
			if ts.Exec("cp", "-P", cached, expand(s.With["path"])) == nil {
				values[outputs+"cache-hit"] = "true"
			}
		case "":
			for name, value := range s.Env {
				ts.Setenv(name, expand(value))
			}
			ts.Check(os.WriteFile(ts.Getenv("GITHUB_OUTPUT"), nil, 0o600))
			err = ts.Exec("bash", "-eo", "pipefail", "-c", "cd \"$0\"\n"+s.Run, cmp.Or(expand(s.Dir), "."))
			for line := range strings.Lines(ts.ReadFile(ts.Getenv("GITHUB_OUTPUT"))) {
				name, value, _ := strings.Cut(strings.TrimSpace(line), "=")
				values[outputs+name] = value
			}
		default:
			var composite struct {
				Inputs map[string]struct{ Default string }
				Runs   struct{ Steps []jobStep }
			}
			values["github.action_path"] = strings.Replace(action, "OWNER/lockcheck", repositoryRoot, 1)
			ts.Check(yaml.Unmarshal([]byte(ts.ReadFile(values["github.action_path"]+"/action.yml")), &composite))
			for name, input := range composite.Inputs {
				values["inputs."+name] = cmp.Or(s.With[name], input.Default)
			}
			err = runSteps(ts, composite.Runs.Steps, values)
		}
	}
	return err
}
