package describe

import (
	"slices"

	"lockcheck/checker/bfs/property"
	"lockcheck/checker/plan"
	"lockcheck/checker/report"
	"lockcheck/checker/report/words"
	"lockcheck/model/murphi"
)

// noteOwnPropertyOfReadingJob tells a user what to do if only the job with fenced reads violates a property of
// their own. Its author may never have thought of that job, but the same run could show a real bug, so only
// they can say which.
func noteOwnPropertyOfReadingJob(p *plan.Plan, r *report.Report) {
	flag := p.FlagOf("workload")
	violation := r.Violation()
	if violation == nil || r.Result.Varied.Params[flag] == "" {
		return
	}
	_, isStandard := words.PropertyOf(r.Model.File, violation.Name)
	if isStandard || report.WritesWithoutLock(*violation) || violation.Name == words.ReleaseFrees {
		return
	}

	params := murphi.Params(p.Model)
	workload := params[slices.IndexFunc(params, func(param murphi.ParamInfo) bool { return param.Flag == flag })]
	onlyWrites := workload.Const.Name + " = write"
	edit := "mark it `--! when " + onlyWrites + "`"
	if violation.Kind == property.Assert {
		edit = "assert it only `if " + onlyWrites + "`"
	}

	note := "lockcheck also tried a job that reads first, and only that job violates " + violation.Name +
		". If the property is not meant for such a job, " + edit + ". If your job never reads, add " + r.Result.Varied.Keep + "."
	r.Notes = slices.Insert(r.Notes, 0, note)
}
