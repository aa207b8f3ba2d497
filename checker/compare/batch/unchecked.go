package batch

import (
	"fmt"
	"slices"

	"lockcheck/checker/compare/suite"
	"lockcheck/checker/plan"
	"lockcheck/checker/report"
	"lockcheck/checker/report/phrase"
	"lockcheck/checker/request"
	"lockcheck/checker/verdict"
	"lockcheck/checker/verify"
)

// UncheckedJobs warns of the user's scheduled jobs whose lock settings no check reads. A file can
// configure several jobs, and a suite then selects each in a check of its own, as FILE#JOB. A job that
// is added later would pass the gate unchecked. Call it after [Batch.Validate].
func (b *Batch) UncheckedJobs() (warnings []string) {
	seen := b.linesRead()
	selectingChecks := map[string]int{} // by protocol and files
	for _, j := range b.jobs {
		check := b.firstCheck(j)
		files, hadSelector := withoutSelectors(check.Request.ConfigFiles)
		if !hadSelector || j.resolved == nil {
			continue
		}

		// A single check may select one job on purpose. The second shows that the suite divides the files.
		key := fmt.Sprint(check.Protocol.Text, files)
		selectingChecks[key]++
		if selectingChecks[key] == 2 {
			warnings = append(warnings, b.unreadValues(check, files, seen)...)
		}
	}
	return warnings
}

// linesRead returns the lines of config files from which some check takes a value.
func (b *Batch) linesRead() map[report.Place]bool {
	lines := map[report.Place]bool{}
	for _, j := range b.jobs {
		if j.resolved == nil {
			continue
		}
		for _, source := range j.resolved.Sources {
			lines[report.Place{File: source.File, Line: source.Line}] = true
		}
	}
	return lines
}

// withoutSelectors turns each FILE#PATH into FILE, and reports whether there was any.
func withoutSelectors(files []request.ConfigFile) (whole []request.ConfigFile, hadSelector bool) {
	for _, file := range files {
		file = plan.SplitConfig(file)
		whole = append(whole, request.ConfigFile{Name: file.Name})
		hadSelector = hadSelector || file.Selector != ""
	}
	whole = slices.CompactFunc(whole, func(a, b request.ConfigFile) bool { return a.Name == b.Name })
	return whole, hadSelector
}

// unreadValues returns a warning for each value of a scheduled job in files whose line is not in
// seen. It adds those lines to seen, so that each is reported once.
func (b *Batch) unreadValues(check *suite.Check, files []request.ConfigFile, seen map[report.Place]bool) (warnings []string) {
	target, _ := b.planner.target(check) // Validate has opened it
	req := check.Request
	req.ConfigFiles = files
	scheduledJobs, _ := verify.Jobs(target, req) // without the selectors, the files need not be valid

	for _, scheduled := range scheduledJobs {
		req.ConfigFiles = scheduled.ConfigFiles
		resolved, _ := verdict.Resolve(target, req)
		for _, source := range resolved.Sources {
			line := report.Place{File: source.File, Line: source.Line}
			if seen[line] {
				continue
			}
			seen[line] = true

			config := configKey(check.At, arguments(scheduled.ConfigFiles))
			warnings = append(warnings, fmt.Sprintf("%s:%d: no check reads %s (%s); add one with %s",
				source.File, source.Line, phrase.Quote(source.Key), scheduled.Name, config))
		}
	}
	return warnings
}

// arguments returns config files as the user writes them: FILE or FILE#PATH.
func arguments(files []request.ConfigFile) (names []string) {
	for _, f := range files {
		names = append(names, f.String())
	}
	return names
}
