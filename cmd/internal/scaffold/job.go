package scaffold

import (
	"os"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"

	"go.yaml.in/yaml/v3"

	"lockcheck/checker/report/phrase"
	"lockcheck/cmd/internal/worktree"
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

// Command returns the arguments of lockcheck, for a shell.
func (j Job) Command() string {
	text := "compare " + phrase.Shell(j.subject)
	for _, arg := range j.args {
		text += " " + phrase.Shell(arg)
	}
	return text
}

// Text returns the job for the service that the repository uses, or else for both. Only the user
// knows where their copy of lockcheck is, unless their go.mod says it.
func (j Job) Text() string {
	const indent, junit = "\n        ", ` --report "junit=$CI_PROJECT_DIR/lockcheck.xml"`
	root, cd, inputs := j.root, "", indent+j.input+": "+yamlText(j.subject)
	if j.args != nil {
		inputs += indent + "args: " + yamlText(strings.Join(j.args, " "))
	}
	if j.dir != "." {
		cd, inputs = "cd "+phrase.Shell("./"+j.dir)+" && ", inputs+indent+"working-directory: "+yamlText(j.dir)
	}
	gitHub := [2]string{" Replace\nOWNER and REF with the owner of your copy of lockcheck and a commit of it.", gitHubAction + inputs}
	gitLab := [2]string{" Set LOCKCHECK and REF to the address of\nyour copy of lockcheck and a commit of it.", gitLabBuild + yamlText(cd+"$CI_PROJECT_DIR/.lockcheck/$REF "+j.Command()+junit)}
	if module, err := os.ReadFile(filepath.Join(string(root), "go.mod")); root != "" && err == nil && goTool.Match(module) {
		run := cd + "GOTOOLCHAIN=auto go tool lockcheck " + j.Command()
		gitHub, gitLab = [2]string{"", gitHubTool + yamlText(run)}, [2]string{"", gitLabTool + yamlText(run+junit)}
	}
	fill := func(job string, parts [2]string) string {
		return strings.NewReplacer("{replace}", parts[0], "{run}", parts[1]).Replace(job)
	}
	switch onGitHub, onGitLab := root.Has(".github/workflows"), root.Has(".gitlab-ci.yml"); {
	case onGitHub && !onGitLab:
		return fill(gitHubJob, gitHub)
	case onGitLab && !onGitHub:
		return fill(gitLabJob, gitLab)
	}
	return fill(gitHubJob, gitHub) + fill(gitLabJob, gitLab)
}

// yamlText writes a text on one line, so that YAML reads that text.
func yamlText(text string) string {
	var read map[string]any
	if err := yaml.Unmarshal([]byte("key: "+text), &read); err == nil && read["key"] == text {
		return text
	}
	return strconv.Quote(text)
}
