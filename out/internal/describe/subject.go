package describe

import (
	"cmp"
	"slices"

	"lockcheck/checker"
	"lockcheck/checker/report"
	"lockcheck/checker/report/phrase"
	"lockcheck/out/internal/prose"
)

// Subject names a lock together with the settings that the request changed: "redis with a version
// check". A picture is shared without its command, and "redis is SAFE" would then be false.
func Subject(r *report.Report) string {
	const maxColumns = 100 // a title must keep room for the verdict
	changes := changedSettings(r)
	if len(changes) == 0 {
		return r.Model.Name
	}

	list := phrase.And(changes)
	for named := len(changes) - 1; named > 0 && prose.Columns(list) > maxColumns; named-- {
		list = commaList(changes[:named]) + " and " + prose.Plural(len(changes)-named, "other setting")
	}
	return r.Model.Name + " with " + list
}

// changedSettings names each changed setting. What storage checks comes first, because it is the usual
// repair. Only the library's flags are put into words: a user's model may mean something else by them.
func changedSettings(r *report.Report) []string {
	settings := r.Config.Changed.Params
	if usesDurations(r) {
		settings = slices.Concat(settings, r.Config.Changed.Durations)
	}
	fenced := slices.ContainsFunc(r.Config.Params, func(p report.Param) bool {
		return p.Flag == "guard" && p.Value == "reject-lower"
	})

	var storageChecks, others []string
	for _, setting := range settings {
		name := "--" + setting.Flag + " " + setting.Value
		mayFenceNothing := setting.Flag == "reads" && !fenced
		if setting == r.Config.Fencing {
			name = "--fencing"
		} else if r.Library && !mayFenceNothing {
			name = cmp.Or(settingNames[setting], name)
		}

		if setting.Flag == "guard" || setting.Flag == "reads" {
			storageChecks = append(storageChecks, name)
		} else {
			others = append(others, name)
		}
	}
	return append(storageChecks, others...)
}

// usesDurations reports whether a verdict rests on the durations. Naming a duration that the
// check ignored would claim too much.
func usesDurations(r *report.Report) bool {
	if r.Config.Timing == "bounded" {
		return true
	}
	if r.Result == nil || r.Result.Verdict != checker.Safe {
		return false
	}
	return r.Result.Durations == checker.DurationsChecked || len(r.Requirements) > 0
}

// settingNames puts the library's most common settings into words.
var settingNames = map[report.ChangedSetting]string{
	{Flag: "guard", Value: "reject-lower"}:    "fenced writes",
	{Flag: "guard", Value: "compare-version"}: "a version check",
	{Flag: "reads", Value: "fenced"}:          "fenced reads",
	{Flag: "workload", Value: "rmw"}:          "a job that reads first",
	{Flag: "hold", Value: "overruns"}:         "work that can outlast the lease",
}

// lockName names a protocol of a table in a claim, which may be false without what the table's flags add.
func lockName(row *report.MatrixRow) string {
	added := Features(row.AddsFeatures)
	if row.AddsFencing {
		added = append(added, "fencing")
	}
	if added == nil {
		return row.Name()
	}
	return row.Name() + " with " + phrase.And(added)
}

// Features names parameters that were turned on, each to follow "with".
func Features(settings []report.ChangedSetting) (names []string) {
	for _, s := range settings {
		if s.Flag == "renewal" || s.Flag == "extend" {
			names = append(names, "renewal")
		} else {
			names = append(names, "--"+s.Flag+" "+s.Value)
		}
	}
	return names
}
