package cli_test

import (
	"os"
	"os/exec"
	"regexp"
	"strings"
	"testing"

	"go.yaml.in/yaml/v3"

	"lockcheck/cmd/internal/cli"
	"lockcheck/cmd/internal/cli/clitest"
)

// fakePosters replaces gh and curl by functions that print the file that they would post.
const fakePosters = `
gh() { while [ "$1" != --body-file ]; do shift; done; cat "$2"; }
curl() { while [ "$1" != --data-urlencode ]; do shift; done; cat "${2#body@}"; }
`

// The guide's steps for GitHub and GitLab pass as printed, and also post the table of a gate that fails.
func TestGuideCommentsOnAPullRequest(t *testing.T) {
	if _, err := exec.LookPath("sh"); err != nil {
		t.Skip("needs sh")
	}
	page, err := os.ReadFile("../../../docs/guides/compare-in-ci.md")
	if err != nil {
		t.Fatal(err)
	}
	_, section, _ := strings.Cut(string(page), "\n## Comment on a pull request\n")
	section, _, _ = strings.Cut(section, "\n## ")
	values := map[string]string{}
	for _, block := range regexp.MustCompile("(?s)```yaml\n(.*?)```").FindAllStringSubmatch(section, -1) {
		var document yaml.Node
		if err := yaml.Unmarshal([]byte(block[1]), &document); err != nil {
			t.Fatal(err)
		}
		texts(&document, "", func(key, text string) { values[key] = text })
	}

	t.Chdir(t.TempDir())
	t.Setenv("XDG_CACHE_HOME", t.TempDir())
	t.Setenv("GITHUB_ACTIONS", "")
	t.Setenv("CI_MERGE_REQUEST_IID", "7")
	posted := func(key string) string {
		output, err := exec.CommandContext(t.Context(), "sh", "-ec", fakePosters+values[key]).CombinedOutput()
		if err != nil {
			t.Fatalf("%s: %v\n%s", key, err, output)
		}
		return string(output)
	}

	if comment := posted("run"); !strings.Contains(comment, "could not run") {
		t.Errorf("without a report, the comment is %q", comment)
	}
	if err := os.Remove("lockcheck.md"); err != nil {
		t.Fatal(err)
	}

	for args, exit := range map[string]cli.Exit{
		values["args"]: cli.ExitOK,
		strings.Replace(values["args"], "--expect any", "", 1): cli.ExitUnsafe,
	} {
		if got := clitest.Run(t, append([]string{"compare", values["protocols"]}, strings.Fields(args)...)...); got.Exit != exit {
			t.Fatalf("%s: got %+v, want the exit status %d", args, got, exit)
		}
		for _, key := range []string{"run", "after_script"} {
			if comment := posted(key); !strings.Contains(comment, "| ttl | ttl-fencing |") {
				t.Errorf("%s: %s does not post the table:\n%s", args, key, comment)
			}
		}
		if err := os.Remove("lockcheck.md"); err != nil {
			t.Fatal(err)
		}
	}
}

// The printed job has only the permission to read, which turns off all others.
func TestGuideNamesThePermissionOfTheSARIFUpload(t *testing.T) {
	page, err := os.ReadFile("../../../docs/guides/compare-in-ci.md")
	if err != nil {
		t.Fatal(err)
	}
	upload := regexp.MustCompile(`(?m)^.*outputs\.sarif.*$`).Find(page)
	if !strings.Contains(string(upload), "`security-events: write`") {
		t.Errorf("the upload lacks its permission: %s", upload)
	}
}
