package main

import (
	"io/fs"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"lockcheck/model/effort"
	"lockcheck/specs"
)

// TestReadmeTable checks each cell of the README's table. With -update it rewrites the table.
func TestReadmeTable(t *testing.T) {
	effort.SkipBelow(t, effort.Extended)
	const fenced = " --workload rmw --reads fenced --property no-lost-update"
	locks := [][2]string{
		{"one Redis key", "ttl"}, {"Redis, fenced", "ttl-fencing" + fenced}, {"Redlock", "redlock --nodes 3"},
		{"ZooKeeper", "zkqueue"}, {"ZooKeeper, fenced", "zkqueue-fencing" + fenced},
	}
	table := "| what happens |"
	for _, lock := range locks {
		table += " " + lock[0] + " |"
	}
	table += "\n" + strings.Repeat("|---", len(locks)+1) + "|\n"
	for _, row := range [][2]string{
		{"the holder crashes", "crash"}, {"the holder pauses past its lease", "pause"}, {"a write arrives late", "delay"},
		{"a server's clock jumps", "clock-jump"}, {"the lock's server restarts or fails over", "restart,failover"},
	} {
		table += "| " + row[0] + " |"
		for _, lock := range locks {
			_, status := runProgram(t, "check "+lock[1]+" --quiet --property no-stale-write --faults "+row[1])
			cell := "**data lost**"
			if status == 0 {
				_, status = runProgram(t, "check "+lock[1]+" --quiet --property grant-exclusion --faults "+row[1])
				cell = map[int]string{0: "safe", 1: "granted twice, data safe"}[status]
			}
			table += " " + cell + " |"
			if status > 1 {
				t.Errorf("%s with %s: exit status %d", lock[1], row[1], status)
			}
		}
		table += "\n"
	}
	text := manual(t)["../../README.md"]
	current := regexp.MustCompile(`(?s)(<!-- begin: core locks -->\n).*?(<!-- end -->)`).ReplaceAllString(text, "${1}"+table+"${2}")
	if *update {
		noError(t, os.WriteFile("../../README.md", []byte(current), 0o644))
	} else if !strings.Contains(text, table) {
		t.Errorf("README.md is out of date; run go generate ./cmd/lockcheck. The table is:\n%s", table)
	}
}

func TestReadmeQuotesTheTextbookModel(t *testing.T) {
	source, err := fs.ReadFile(specs.Textbook(), "ttl.murphi")
	noError(t, err)
	model := strings.Join(strings.Fields(regexp.MustCompile(`--.*`).ReplaceAllString(string(source), "")), " ")
	quoted := regexp.MustCompile(`(?m)^(rule|invariant) ".*`).FindAllString(manual(t)["../../README.md"], -1)
	if len(quoted) == 0 || slices.ContainsFunc(quoted, func(line string) bool { return !strings.Contains(model, line) }) {
		t.Errorf("the model lacks one of %q", quoted)
	}
}

func TestReadmeIntroducesMurphiAndAJobThatReads(t *testing.T) {
	readme := manual(t)["../../README.md"]
	if _, after, _ := strings.Cut(readme, "Murphi"); !strings.HasPrefix(after, ", a ") {
		t.Error("the first mention of Murphi does not say what it is")
	}
	// TestDocsVerdicts runs a command with such a comment.
	if !regexp.MustCompile(`(?m)^lockcheck check .*--workload rmw.*# (UN)?SAFE`).MatchString(readme) {
		t.Error("no example has --workload rmw and its verdict")
	}
}
