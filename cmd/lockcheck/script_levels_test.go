package main

import (
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/rogpeppe/go-internal/testscript"

	"lockcheck/model/effort"
)

// scriptTest is the key of a script's [testscript.T].
type scriptTest struct{}

// level NAME skips the rest of a script below that level of tests.
func level(ts *testscript.TestScript, neg bool, args []string) {
	for needed := effort.Standard; needed <= effort.Exhaustive; needed++ {
		if !neg && len(args) == 1 && args[0] == needed.String() {
			effort.SkipBelow(ts.Value(scriptTest{}).(testscript.T), needed)
			return
		}
	}
	ts.Fatalf("usage: level standard|extended|exhaustive")
}

// Such a test would pass in CI without running, and .ci/skipped.awk could not tell.
func TestNoTestReturnsAtOnceBelowTheHighestLevel(t *testing.T) {
	earlyReturn := regexp.MustCompile(`(?m)^func (Test\w+).*\n(\t(effort\.SkipBelow|t\.Parallel).*\n)*\tif !effort\.Includes\(t, effort\.Exhaustive\) \{.*\n\t\treturn`)
	tests := 0
	noError(t, filepath.WalkDir(repositoryRoot, func(path string, _ fs.DirEntry, err error) error {
		if strings.HasSuffix(path, "_test.go") {
			tests++
			if match := earlyReturn.FindSubmatch(fileContents(t, path)); match != nil {
				t.Errorf("%s: %s needs a sample for the level extended", path, match[1])
			}
		}
		return err
	}))
	if tests == 0 {
		t.Error("no test was read")
	}
}

func TestNoScriptPassesAfterStopping(t *testing.T) {
	scripts, _ := filepath.Glob("testdata/script/*.txtar")
	if len(scripts) == 0 {
		t.Fatal("the scripts have moved")
	}
	stop := regexp.MustCompile(`(?m)^(\[.*\] +)?stop\b`)
	for _, script := range scripts {
		text, err := os.ReadFile(script)
		if err != nil {
			t.Fatal(err)
		}
		if stop.Match(text) {
			t.Errorf("%s: stop reports PASS; use level or skip", script)
		}
	}
}
