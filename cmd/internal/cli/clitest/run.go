// Package clitest runs the command line within a test. Its paths are relative to a package
// directly in cmd/internal.
package clitest

import (
	"bytes"
	"strconv"
	"strings"
	"testing"
	"time"

	"lockcheck/cmd/internal/cli"
	"lockcheck/model/effort"
)

// Output is the exit status of a command, and what it wrote to stdout and stderr.
type Output struct {
	Exit     cli.Exit
	Out, Err string
}

// Run runs a command in this process, as if its output went to files.
func Run(t *testing.T, args ...string) Output {
	t.Helper()
	return run(t, args, false)
}

// RunForVerdict is [Run] for a test that reads no advice. A check computes it only at the level
// exhaustive, which shows that it never fails, and under -update, which records a check's time.
func RunForVerdict(t *testing.T, args ...string) Output {
	t.Helper()
	needsAdvice := *Update || effort.Size(false, false, false, true)
	return run(t, args, !needsAdvice)
}

func run(t *testing.T, args []string, omitAdvice bool) Output {
	t.Helper()
	var stdout, stderr bytes.Buffer
	env := Env(&stdout, &stderr)
	env.OmitAdvice = omitAdvice
	env.Kill = func(cli.Exit) { t.Error("killed") }

	exit := cli.Main(args, env)
	return Output{exit, stdout.String(), stderr.String()}
}

// Env returns an environment with no input, no variables and no terminal.
func Env(stdout, stderr *bytes.Buffer) cli.Env {
	return cli.Env{In: strings.NewReader(""), Out: stdout, Err: stderr, Getenv: func(string) string { return "" }, Now: StoppedClock}
}

// StoppedClock keeps progress lines out of the output, however slow the machine is.
func StoppedClock() time.Time { return time.Time{} }

// Words splits a line at spaces. A word in quotes may contain some, as a path in a printed command does.
func Words(t *testing.T, line string) []string {
	var all []string
	for line = strings.TrimSpace(line); line != ""; line = strings.TrimSpace(line) {
		if line[0] == '\'' {
			word, rest, _ := strings.Cut(line[1:], "'")
			all, line = append(all, word), rest
			continue
		}
		if line[0] != '"' {
			word, rest, _ := strings.Cut(line, " ")
			all, line = append(all, word), rest
			continue
		}
		quoted, err := strconv.QuotedPrefix(line)
		if err != nil {
			t.Fatalf("%s: %v", line, err)
		}
		word, _ := strconv.Unquote(quoted)
		all, line = append(all, word), line[len(quoted):]
	}
	return all
}
