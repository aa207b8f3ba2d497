package manualcheck

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"lockcheck/cmd/internal/cli"
	"lockcheck/cmd/internal/cli/clitest"
)

// TestCommandsPage compares the command reference with the commands' help. Run
// it with -update to rewrite the page.
func TestCommandsPage(t *testing.T) {
	commands := slices.DeleteFunc(slices.Clone(cli.Commands().Commands()), func(c *cobra.Command) bool {
		return !c.IsAvailableCommand()
	})
	users := map[string]int{} // how many commands have a row of flagRows
	for _, c := range commands {
		for _, row := range flagRows(c) {
			users[row]++
		}
	}
	// A flag with two meanings stays with its commands, so that a name in the shared table is unambiguous.
	shared := map[string]string{}
	for _, c := range commands {
		for name, row := range flagRows(c) {
			if users[row] >= 2 && users[row] > users[shared[name]] {
				shared[name] = row
			}
		}
	}

	var page strings.Builder
	var links []string
	for _, c := range commands {
		links = append(links, fmt.Sprintf("[`%s`](#lockcheck-%[1]s)", c.Name()))
	}
	page.WriteString(commandsIntroduction + strings.Join(links, ", ") + "\n")
	page.WriteString("\n## Exit status\n\nEvery command can exit with 2 or 70. Otherwise it exits with 0, unless its section says more.\n\n| status | meaning |\n|---|---|\n")
	for _, e := range cli.ExitTable {
		fmt.Fprintf(&page, "| %d | %s |\n", e.Status, helpAsMarkdown(e.Means))
	}
	for _, c := range commands {
		page.WriteString(commandSection(c, shared))
	}
	page.WriteString("\n## Shared flags\n" + flagTable(shared))
	clitest.CompareGolden(t, "../../../docs/catalogue/commands.md", page.String())
}

const commandsIntroduction = "<!-- Generated from the commands' help by go generate ./cmd/lockcheck. Do not edit. -->\n" +
	"# Commands\n\n" +
	"This page lists the commands with their flags and exit statuses. `lockcheck COMMAND --help` adds a description\n" +
	"and examples, and says which of the [shared flags](#shared-flags) the command takes.\n\n" +
	"A protocol's own settings, such as `--ttl 30s` or `--clients 3`, are flags too; `lockcheck show NAME` lists them.\n" +
	"The values of `--faults` are on the [page about checks](../guides/check-a-lock.md#faults).\n\n"

// errorStatuses ends the exit statuses in every command's help. The page states them once.
const errorStatuses = ", 2 invalid arguments or input, 70 a bug in lockcheck."

func commandSection(c *cobra.Command, shared map[string]string) string {
	text := fmt.Sprintf("\n## lockcheck %s\n\n`%s`\n\n%s.\n\n", c.Name(), c.UseLine(), helpAsMarkdown(c.Short))
	if usage := c.UsageString(); strings.Contains(usage, "Exit status: ") {
		status := usage[strings.LastIndex(usage, "Exit status: "):]
		if status = strings.Join(strings.Fields(status), " "); status != "Exit status: 0 done"+errorStatuses {
			text += strings.Replace(status, errorStatuses, ".", 1) + "\n"
		}
	} else {
		text += "The [exit status](#exit-status) is the verdict.\n"
	}
	own := flagRows(c)
	// compare marks the shared flags that a suite does not take.
	maps.DeleteFunc(own, func(name, row string) bool {
		return shared[name] == row || shared[name] == strings.Replace(row, "| table: ", "| ", 1)
	})
	text += flagTable(own)
	return strings.ReplaceAll(strings.TrimRight(text, "\n"), "\n\n\n", "\n\n") + "\n"
}

// flagRows returns a table row for each visible flag, by name.
func flagRows(c *cobra.Command) map[string]string {
	rows := map[string]string{}
	c.LocalFlags().VisitAll(func(f *pflag.Flag) {
		if f.Hidden || f.Name == "help" {
			return
		}
		alone := &pflag.FlagSet{}
		alone.AddFlag(f)
		syntax, meaning, _ := strings.Cut(strings.TrimSpace(alone.FlagUsages()), "   ")
		row := "`" + syntax + "`\t" + helpAsMarkdown(meaning)
		rows[f.Name] = "| " + strings.NewReplacer("|", `\|`, "\t", " | ", "\n", " ").Replace(row) + " |\n"
	})
	return rows
}

func flagTable(rows map[string]string) string {
	if len(rows) == 0 {
		return ""
	}
	table := "\n| flag | meaning |\n|---|---|\n"
	for _, name := range slices.Sorted(maps.Keys(rows)) {
		table += rows[name]
	}
	return table
}

// helpAsMarkdown keeps punctuation from becoming markup.
func helpAsMarkdown(text string) string {
	return strings.NewReplacer("*", `\*`, "<", `\<`).Replace(text)
}
