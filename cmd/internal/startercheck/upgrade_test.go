package startercheck

import (
	"regexp"
	"strings"
	"testing"

	"lockcheck/cmd/internal/cli/clitest"
	"lockcheck/cmd/internal/startercheck/edits"
	"lockcheck/model/effort"
)

// A stored copy that follows the upgrade page must give the verdicts of a new one.
func TestUpgradePageRepairsAnOldCopy(t *testing.T) {
	effort.SkipBelow(t, effort.Extended)
	const stored = "../../lockcheck/testdata/compat/0.19.0/"
	_, section, _ := strings.Cut(readFile(t, "../../../docs/reference/upgrading.md"), "### Phases and renewals")
	table := edits.Load(t)

	for _, c := range []struct{ starter, file, calledOnThePage string }{
		{"default", "my-lock.murphi", "the default starter"},
		{"heartbeat", "my-heartbeat.murphi", "`heartbeat`"},
	} {
		s := table.Starter(t, c.starter)
		s.Text = repair(t, readFile(t, stored+c.file), section, c.calledOnThePage)
		for _, row := range table.Rows {
			if !row.Always || table.WhyNot(s, row) != "" {
				continue
			}
			t.Run(c.starter+"/"+row.Name, func(t *testing.T) {
				cell, err := table.Cell(s, row)
				if err != nil {
					t.Fatal(err)
				}
				for _, want := range cell.Checks {
					if got := want.Run(t, clitest.WriteModel(t, cell.Text)); got != want {
						t.Errorf("got %+v, want %+v", got, want)
					}
				}
			})
		}
	}
}

var (
	codeBlock       = regexp.MustCompile("(?s)```\n(.*?)```")
	replacementRow  = regexp.MustCompile("(?m)^\\| (.*) \\| `(.*)` \\| `(.*)` \\|$")
	listsOfPhases   = regexp.MustCompile(`(?s)function holder_phase.*?rule "UnlistedPhase".*?\nend;\n`)
	believesOfPhase = regexp.MustCompile(`function believes.*\n.*\n`)
)

// repair does to a copy of a starter what a section of the upgrade page says.
func repair(t *testing.T, text, section, starter string) string {
	t.Helper()
	blocks := codeBlock.FindAllStringSubmatch(section, -1)
	if len(blocks) != 2 {
		t.Fatalf("the section has %d blocks, want the functions and the rules", len(blocks))
	}
	text = listsOfPhases.ReplaceAllLiteralString(text, "")
	text = believesOfPhase.ReplaceAllLiteralString(text, blocks[0][1])

	for _, row := range replacementRow.FindAllStringSubmatch(section, -1) {
		if !strings.Contains(row[1], starter) {
			continue
		}
		if strings.Count(text, row[2]) != 1 {
			t.Fatalf("the copy does not have %s once", row[2])
		}
		text = strings.Replace(text, row[2], strings.ReplaceAll(row[3], `\|`, "|"), 1)
	}
	const overtake = `  rule "Overtake"` // only the default starter has it
	return strings.Replace(text, overtake, blocks[1][1]+overtake, 1)
}
