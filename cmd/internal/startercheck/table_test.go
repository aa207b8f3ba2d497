package startercheck

import (
	"slices"
	"strings"
	"testing"

	"lockcheck/cmd/internal/scaffold"
	"lockcheck/cmd/internal/startercheck/edits"
	"lockcheck/model/effort"
)

// Each row must apply to each starter, or say why it does not.
func TestEveryRowFitsEveryStarter(t *testing.T) {
	table := edits.Load(t)
	if err := table.Validate(); err != nil {
		t.Error(err)
	}

	var names []string
	for _, s := range table.Starters {
		names = append(names, s.Name)
		t.Logf("%s has %d of %d rows", s.Name, len(table.Cells(t, s)), len(table.Rows))
	}
	if want := slices.Concat([]string{"default"}, scaffold.StarterNames(), []string{edits.Go}); !slices.Equal(names, want) {
		t.Errorf("the table has the starters %v, want %v", names, want)
	}
}

// sample returns the cells of a starter that the level of the tests includes. Extended has the rows that
// are marked always, a few others, and one of each outcome.
func sample(t *testing.T, table *edits.Table, s edits.Starter) []edits.Cell {
	t.Helper()
	all := table.Cells(t, s)
	outcome := func(cell edits.Cell) string {
		if cell.Row.Always {
			return cell.Row.Name
		}
		var kinds []string
		for _, c := range cell.Checks {
			switch {
			case c.Error != "":
				kinds = append(kinds, "error")
			case c.Warns != "":
				kinds = append(kinds, "warning")
			case c.Limit != "":
				kinds = append(kinds, "limit")
			case c.Violates != "":
				kinds = append(kinds, "violation")
			default:
				kinds = append(kinds, "none")
			}
		}
		slices.Sort(kinds)
		return strings.Join(slices.Compact(kinds), ",")
	}
	return effort.NamedRows(t, effort.EveryNth(t, 40, all, outcome), func(cell edits.Cell) string { return cell.Row.Name }, "release frees nothing")
}
