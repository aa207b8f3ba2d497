package scaffold

import (
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"go.yaml.in/yaml/v3"

	"lockcheck/checker/compare/worktree"
	"lockcheck/checker/report/phrase"
)

const gitHubJob = `
For GitHub Actions, save this as .github/workflows/lockcheck.yml.{replace}

on:
  pull_request:
  push: {branches: [main, master]} # caches the build for all pull requests
permissions: {contents: read}
jobs:
  lockcheck:
    runs-on: ubuntu-24.04
    steps:
    - uses: actions/checkout@08c6903cd8c0fde910a37f88322edcfb5dd907a8 # v5.0.0
{run}
`

const gitHubAction = `    - uses: OWNER/lockcheck/.github/actions/lockcheck@REF
      with:`

const gitHubTool = `    - uses: actions/cache@27d5ce7f107fe9357f9df03efb73ab90386fccae # v5.0.5
      with:
        key: lockcheck-${{ runner.os }}-${{ hashFiles('go.mod', 'go.sum') }}
        path: |
          ~/.cache/go-build
          ~/go/pkg/mod
    - run: `

const gitLabJob = `
For GitLab, add this to .gitlab-ci.yml.{replace}

lockcheck:
  image: golang:1.26
  before_script: []  # your default one may not run in this image
  # If your pipeline has no stage named test, add "stage: NAME" here.
  # If your test job has rules, copy them here, so both run in one pipeline.
{run}
  artifacts:
    when: always
    reports:
      junit: lockcheck.xml
`

const gitLabBuild = `  variables:
    LOCKCHECK: https://HOST/OWNER/lockcheck.git
    REF: REF
  cache: {key: lockcheck-$REF, paths: [.lockcheck], when: always}
  script:
    - |
      if [ ! -x ".lockcheck/$REF" ]; then
        src=$(mktemp -d)
        git clone --quiet "$LOCKCHECK" "$src"
        git -C "$src" checkout --quiet "$REF"
        GOTOOLCHAIN=auto go build -C "$src" -buildvcs=false \
          -o "$CI_PROJECT_DIR/.lockcheck/$REF" ./cmd/lockcheck
      fi
    - `

const gitLabTool = `  variables:
    GOCACHE: $CI_PROJECT_DIR/.lockcheck
  cache:
    key: {prefix: lockcheck, files: [go.mod, go.sum]}
    paths: [.lockcheck]
    when: always
  script:
    - `

// goTool matches the line of a go.mod that makes lockcheck a tool of the module.
var goTool = regexp.MustCompile(`(?m)^\s*(tool\s+)?lockcheck/cmd/lockcheck\s*(//.*)?$`)

// A Job runs compare in CI.
type Job struct {
	root    worktree.Root
	dir     string // where it runs, from the root
	input   string // the action's input for the subject: suite or protocols
	subject string
	args    []string
}

// SuiteJob returns the job that runs a suite from the root of its repository.
func SuiteJob(suite string) Job {
	root := worktree.Of(suite)
	path, _ := root.Path(suite)
	if strings.HasPrefix(path, "-") {
		path = "./" + path
	}
	return Job{root: root, dir: ".", input: "suite", subject: filepath.ToSlash(path)}
}

// With returns the job with further arguments, before those that it has.
func (j Job) With(args ...string) Job {
	j.args = slices.Concat(args, j.args)
	return j
}

// Command returns the arguments of lockcheck, for a shell.
func (j Job) Command() string {
	text := "compare " + phrase.Shell(j.subject)
	for _, arg := range j.args {
		text += " " + phrase.Shell(arg)
	}
	return text
}

// Text returns the job for the CI service that the repository uses, or else for both.
func (j Job) Text() string { return j.textFor(j.root.Has(".github/workflows")) }

// TerminalText is [Job.Text] for the top of a terminal's output. A screen has little room, so any folder
// .github counts as a use of GitHub.
func (j Job) TerminalText() string { return strings.TrimPrefix(j.textFor(j.root.Has(".github")), "\n") }

func (j Job) textFor(onGitHub bool) string {
	onGitLab := j.root.Has(".gitlab-ci.yml")
	switch {
	case onGitHub && !onGitLab:
		return j.forGitHub()
	case onGitLab && !onGitHub:
		return j.forGitLab()
	}
	return j.forGitHub() + j.forGitLab()
}

func (j Job) forGitHub() string {
	if j.hasGoTool() {
		return fillJob(gitHubJob, "", gitHubTool+yamlText(j.script(runGoTool)))
	}

	const indent = "\n        "
	inputs := indent + j.input + ": " + yamlText(j.subject)
	if j.args != nil {
		inputs += indent + "args: " + yamlText(strings.Join(j.args, " "))
	}
	if j.dir != "." {
		inputs += indent + "working-directory: " + yamlText(j.dir)
	}
	const instructions = " Replace\nOWNER and REF with the owner of your copy of lockcheck and a commit of it."
	return fillJob(gitHubJob, instructions, gitHubAction+inputs)
}

func (j Job) forGitLab() string {
	const junit = ` --report "junit=$CI_PROJECT_DIR/lockcheck.xml"`
	if j.hasGoTool() {
		return fillJob(gitLabJob, "", gitLabTool+yamlText(j.script(runGoTool)+junit))
	}

	const instructions = " Set LOCKCHECK and REF to the address of\nyour copy of lockcheck and a commit of it."
	script := j.script("$CI_PROJECT_DIR/.lockcheck/$REF") + junit
	return fillJob(gitLabJob, instructions, gitLabBuild+yamlText(script))
}

const runGoTool = "GOTOOLCHAIN=auto go tool lockcheck"

// hasGoTool reports whether the repository's go.mod has lockcheck as a tool. If not, only the
// user knows where their copy of lockcheck is, and has to fill that in.
func (j Job) hasGoTool() bool {
	if j.root == "" {
		return false
	}
	module, err := os.ReadFile(filepath.Join(string(j.root), "go.mod"))
	return err == nil && goTool.Match(module)
}

// script returns the shell line that runs the job in its folder, with program as lockcheck.
func (j Job) script(program string) string {
	line := program + " " + j.Command()
	if j.dir == "." {
		return line
	}
	return "cd " + phrase.Shell("./"+j.dir) + " && " + line
}

// fillJob fills in the template of a job.
func fillJob(template, instructions, steps string) string {
	return strings.NewReplacer("{replace}", instructions, "{run}", steps).Replace(template)
}

// yamlText writes a text on one line, so that YAML reads that text.
func yamlText(text string) string {
	var read map[string]any
	if err := yaml.Unmarshal([]byte("key: "+text), &read); err == nil && read["key"] == text {
		return text
	}
	return strconv.Quote(text)
}
