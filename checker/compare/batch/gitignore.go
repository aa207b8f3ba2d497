package batch

import (
	"context"
	"os/exec"
	"path"
	"slices"
	"strings"

	"lockcheck/checker/compare/suite"
	"lockcheck/checker/compare/worktree"
)

// gitIgnored returns a function that reports whether git ignores a file or folder. Such files get no
// pins, because a clone lacks them. The files of the pins in keep are exempt, as are their folders:
// a CI job may generate those.
func gitIgnored(ctx context.Context, suiteFile string, keep []suite.Pin) func(name string) bool {
	dir := path.Dir(suiteFile)
	ignored := listIgnored(ctx, dir)

	return func(name string) bool {
		isAtOrBelowName := func(pin suite.Pin) bool { return strings.HasPrefix(path.Join(dir, pin.File)+"/", name+"/") }
		for ancestor := name; ancestor != path.Dir(ancestor); ancestor = path.Dir(ancestor) {
			if ignored[ancestor] {
				return !slices.ContainsFunc(keep, isAtOrBelowName)
			}
		}
		return false
	}
}

// listIgnored returns the paths that git ignores in the repository around dir. An ignored folder
// is listed without its contents.
func listIgnored(ctx context.Context, dir string) map[string]bool {
	// Clearing core.fsmonitor keeps git from running a program that the repository's config names.
	git := exec.CommandContext(ctx, "git", "-c", "core.fsmonitor=",
		"ls-files", "-z", "--others", "--ignored", "--exclude-standard", "--directory", ":/")
	git.Dir = dir
	if worktree.Of(path.Join(dir, ".gitignore")) != "" {
		git.Env = slices.DeleteFunc(git.Environ(), locatesRepository)
	}
	output, _ := git.Output() // without git or a repository, nothing is ignored

	ignored := map[string]bool{}
	for name := range strings.SplitSeq(string(output), "\x00") {
		containsDir := strings.Trim(name, "./") == "" // such as "../", which would hide every file
		if !containsDir {
			ignored[path.Join(dir, name)] = true
		}
	}
	return ignored
}

// locatesRepository reports whether an environment variable keeps git from finding the repository
// by itself. Git exports these to its hooks, for a command that runs at the root. With GIT_DIR set,
// git takes any subfolder for the root, and so misses the .gitignore above it.
func locatesRepository(variable string) bool {
	name, _, _ := strings.Cut(variable, "=")
	return slices.Contains([]string{"GIT_DIR", "GIT_WORK_TREE", "GIT_COMMON_DIR", "GIT_INDEX_FILE"}, name)
}
