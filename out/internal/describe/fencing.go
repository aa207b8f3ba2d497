package describe

import (
	"cmp"
	"slices"
	"strings"

	"lockcheck/checker/report"
)

// A report names the guard that --fencing selects, because programs read it. People read --fencing.

// Spell writes --fencing in place of the guard that it stands for in a report, which may be nil.
func Spell(r *report.Report, text string) string {
	if r == nil || r.Config.Fencing.Flag == "" {
		return text
	}
	guard := r.Config.Fencing
	words := strings.Split(text, " ")
	for i := range len(words) - 1 {
		punctuation, hasValue := strings.CutPrefix(words[i+1], guard.Value)
		if words[i] == "--"+guard.Flag && hasValue && strings.Trim(punctuation, ",.:;") == "" {
			return strings.Join(slices.Replace(words, i, i+2, "--fencing"+punctuation), " ")
		}
	}
	return text
}

// CheckCommand returns the command line for some arguments that derive from a report, which may be nil.
func CheckCommand(r *report.Report, arguments string) string {
	return "lockcheck check " + Spell(r, arguments)
}

// CellArguments returns the arguments of "lockcheck check" that repeat a cell.
func CellArguments(c *report.MatrixCell) string {
	if c.Check == nil {
		return c.Command
	}
	return Spell(c.Check.Report, c.Command)
}

// checkedModel returns the model of a report. If the request adds fencing, it says so.
func checkedModel(r *report.Report) report.Model {
	model := r.Model
	changed := r.Config.Changed.Params
	addsFencing := slices.Contains(changed, r.Config.Fencing)
	changesGuard := slices.ContainsFunc(changed, func(s report.ChangedSetting) bool { return s.Flag == "guard" })
	switch {
	case !r.Library && addsFencing: // a user's title may say that the lock has none
		model.Name += " with fencing"
		model.Title = ""
	case !r.Library && changesGuard:
		model.Title = ""
	case !addsFencing:
	case model.Product != "" && len(changed) > 1:
		model.Title = model.Product + " with fencing, modified"
	default:
		model.Title = cmp.Or(model.Product, model.Title) + " with fencing"
	}
	return model
}
