package clitest

import (
	"os"
	"slices"
	"strings"
	"sync"
	"testing"

	"lockcheck/specs"
)

// sharedChecks holds a function that returns the [Output] for each working directory and command.
var sharedChecks sync.Map

// fileFlags are the long flags with which check reads or writes files.
var fileFlags = []string{"--config", "--output", "--report", "--resume", "--run-dir"}

// Shared is [Run], but tests share the output of a check of the library that touches no file.
// A test that compares two runs of one command must call Run, which never shares.
func Shared(t *testing.T, args ...string) Output {
	t.Helper()
	dir, err := os.Getwd() // a file there could have the lock's name
	if err != nil || !dependsOnlyOnArguments(args) {
		return Run(t, args...)
	}

	key := dir + "\x00" + strings.Join(args, "\x00")
	output, _ := sharedChecks.LoadOrStore(key, sync.OnceValue(func() Output { return Run(t, args...) }))
	return output.(func() Output)()
}

func dependsOnlyOnArguments(args []string) bool {
	checksLibrary := len(args) >= 2 && args[0] == "check" && slices.Contains(specs.KnownNames(), args[1])
	return checksLibrary && !slices.ContainsFunc(args, namesFile)
}

func namesFile(arg string) bool {
	flag, _, _ := strings.Cut(arg, "=")
	return slices.Contains(fileFlags, flag) || strings.HasPrefix(flag, "-o")
}
