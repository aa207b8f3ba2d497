//go:build unix

package cli_test

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"lockcheck/cmd/internal/cli"
)

// live replaces its process, so the test runs it in a copy of itself.
func TestLiveRunsTheOtherProgram(t *testing.T) {
	const variable = "TEST_LIVE_PROGRAM"
	if program := os.Getenv(variable); program != "" {
		env := cli.Env{Out: os.Stdout, Err: os.Stderr, Getenv: os.Getenv, Program: program}
		os.Exit(int(cli.Main([]string{"live", "test", "--config", "x", "--help", "--", "a b"}, env)))
	}
	self, err := os.Executable()
	if err != nil {
		t.Fatal(err)
	}
	packaged, onPath, empty := t.TempDir(), t.TempDir(), t.TempDir()
	for dir, name := range map[string]string{packaged: "packaged", onPath: "on PATH"} {
		script := "#!/bin/sh\nprintf '%s|' '" + name + "' \"$@\"; exit 3\n"
		if err := os.WriteFile(filepath.Join(dir, cli.LiveProgram), []byte(script), 0o755); err != nil {
			t.Fatal(err)
		}
	}
	for _, c := range []struct {
		dir, path, want string
		status          int
	}{
		{packaged, onPath, "packaged|test|--config|x|--help|--|a b|", 3},
		{empty, onPath, "on PATH|test|", 3},
		{empty, empty, "lockcheck: lockcheck-live is not installed; the packages contain it", 2},
	} {
		cmd := exec.Command(self, "-test.run", "^"+t.Name()+"$")
		cmd.Env = append(os.Environ(), "PATH="+c.path, variable+"="+filepath.Join(c.dir, "lockcheck"))
		output, _ := cmd.CombinedOutput()
		if !strings.HasPrefix(string(output), c.want) || cmd.ProcessState.ExitCode() != c.status {
			t.Errorf("got %q and %v, want %q and %d", output, cmd.ProcessState, c.want, c.status)
		}
	}
}
