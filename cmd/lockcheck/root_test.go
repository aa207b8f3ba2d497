package main

import (
	"os/exec"
	"slices"
	"strings"
	"testing"
)

// A report that a command has left in the root is easily committed by accident.
func TestRootHasOnlyKnownFiles(t *testing.T) {
	known := []string{
		".ci", ".gitattributes", ".github", ".gitignore", ".golangci.yml", ".pre-commit-hooks.yaml",
		"LICENSE", "README.md", "go.mod", "go.sum", "checker", "cmd", "docs", "model", "out", "specs",
	}
	tracked, err := exec.Command("git", "-C", "../..", "ls-files", "-z").Output()
	if err != nil || len(tracked) == 0 {
		t.Skip("needs git and a clone")
	}
	for name := range strings.SplitSeq(strings.TrimSuffix(string(tracked), "\x00"), "\x00") {
		if top, _, _ := strings.Cut(name, "/"); !slices.Contains(known, top) {
			t.Errorf("%s is tracked, but %s does not belong in the root", name, top)
		}
	}
}
