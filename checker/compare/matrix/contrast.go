package matrix

import (
	"slices"

	"lockcheck/checker"
	"lockcheck/checker/report"
	"lockcheck/checker/report/words"
	"lockcheck/specs"
)

// addContrasts gives each row those of its entry's contrasts that the table bears out.
func (t *Table) addContrasts() {
	for _, r := range t.rows {
		isOtherKind := func(other *row) bool { return other.Family != r.Family }
		isCompared := t.Selected && slices.ContainsFunc(t.rows, isOtherKind)
		isLibraryDesign := !r.GoModel && r.column.Entry != nil && !r.column.changesDesign()
		if !isCompared || !isLibraryDesign {
			continue
		}
		for _, declared := range r.column.Entry.Contrasts {
			if contrast, applies := t.contrast(r, declared); applies {
				r.Contrasts = append(r.Contrasts, contrast)
			}
		}
	}
}

// changesDesign reports whether a parameter of the table may make the lock fail for another reason.
func (c *column) changesDesign() bool {
	for flag := range c.params {
		isSizeOrJob := slices.Contains([]string{"clients", "workload", "writes", "reads"}, flag)
		isFencing := flag == "guard" && c.addsFencing
		if !isSizeOrJob && !isFencing {
			return true
		}
	}
	return false
}

// contrast returns a declared contrast for a row, if one of its faults breaks that lock. It marks the
// cells whose condition it states.
func (t *Table) contrast(r *row, declared specs.Contrast) (contrast report.Contrast, applies bool) {
	contrast.Text = declared.Text
	for _, fault := range declared.Faults {
		if c := r.Cell(fault); c == nil || c.Worst != checker.Violated || !words.LosesData(c.Property) {
			continue
		}
		if declared.Beside == "" {
			r.Cell(fault).Contrasted = true
			applies = true
			continue
		}
		contrast.Covers = t.caveatOfSafe(declared.Beside, fault)
		if contrast.Covers != "" {
			return contrast, true
		}
	}
	return contrast, applies
}

// caveatOfSafe returns the catalogue's caveat on a fault, if a protocol's cell is SAFE with it, or else "".
func (t *Table) caveatOfSafe(protocol, fault string) string {
	for _, r := range t.rows {
		c := r.Cell(fault)
		if r.Protocol != protocol || r.Backend == "" || c == nil || c.Verdict != words.Safe {
			continue
		}
		for _, caveat := range r.column.Entry.Caveats {
			if slices.Contains(caveat.Faults, fault) && slices.Contains(r.Caveats[fault].Texts(), caveat.Text) {
				return caveat.Text
			}
		}
	}
	return ""
}
