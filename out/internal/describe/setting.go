package describe

import "lockcheck/checker/report"

// Setting spells a setting that a result suggests: as a flag or, because the command
// line cannot check a Go model, as Go code.
func Setting(r *report.Report, flag, code string) string {
	if r.GoModel {
		return code
	}
	return flag
}
