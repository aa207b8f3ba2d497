package manualcheck

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"lockcheck/cmd/internal/cli"
	"lockcheck/cmd/internal/cli/clitest"
)

// These tests run the README's three uses whole at every level.

func TestCheckFindsTheRaceAndItsFixIsSafe(t *testing.T) {
	result := clitest.Run(t, "check", "ttl")
	verify := regexp.MustCompile(`(?m)^Verify +lockcheck (.*--fencing)$`).FindStringSubmatch(result.Out)
	if result.Exit != cli.ExitUnsafe || verify == nil {
		t.Fatalf("exit %d:\n%s", result.Exit, result.Out)
	}
	if fixed := clitest.Run(t, strings.Fields(verify[1])...); fixed.Exit != cli.ExitOK {
		t.Errorf("%s: exit %d", verify[1], fixed.Exit)
	}
}

func TestGraphDrawsTheRace(t *testing.T) {
	picture := clitest.Run(t, "graph", "ttl", "--format", "dot")
	for _, want := range []string{"digraph", "lease expires", "storage accepts"} {
		if picture.Exit != cli.ExitOK || !strings.Contains(picture.Out, want) {
			t.Fatalf("exit %d, want %q in:\n%s", picture.Exit, want, picture.Out)
		}
	}
}

func TestCompareHasEveryCellOfTheCoreLocks(t *testing.T) {
	table := clitest.Run(t, "compare", "ttl", "ttl-fencing", "redlock", "zkqueue", "zkqueue-fencing", "--no-cache").Out
	_, rest, _ := strings.Cut(table, "\nwhat happens")
	lines := strings.Split("what happens"+rest, "\n")

	cells := readCoreCells(t)
	// The table has no row for that.
	cells = slices.DeleteFunc(cells, func(c coreCell) bool { return c.fault == "none" })
	if len(cells) != 5*15 {
		t.Fatalf("the manual has %d cells", len(cells))
	}
	for _, c := range cells {
		label := strings.Replace(c.fault, "slow work", "job over lease", 1)
		row := slices.IndexFunc(lines, func(line string) bool {
			return strings.HasPrefix(line, label) || strings.Contains(line, "("+label+")")
		})
		column := strings.Index(lines[0]+" ", " "+c.protocol+" ")
		if row < 0 || column < 0 || !strings.HasPrefix(strings.ReplaceAll(lines[row][column:], "^", " ")+" ", " "+c.verdict+" ") {
			t.Errorf("%s under %s: want %s in\n%s", c.protocol, c.fault, c.verdict, table)
		}
	}
}
