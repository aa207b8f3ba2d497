package matrix

import (
	"cmp"
	"slices"
	"strconv"
	"time"

	"lockcheck/checker/plan"
	"lockcheck/checker/report/phrase"
	"lockcheck/checker/report/words"
	"lockcheck/checker/verdict/describe"
)

// The job, the clients and the durations of the environment are the question, and must reach every
// column. Any other flag belongs to the design of some locks, and applies only to those.

// A gap is a setting of the question that a column cannot take.
type gap struct {
	setting
	// timing says that the setting only changes when a lease ends, so that a lock which
	// withstands pauses of any length withstands it too.
	timing bool
	faults []string // the only kinds that it matters for, or nil
}

// boundedFaults are the kinds of fault whose size a flag bounds.
var boundedFaults = map[string][]string{"max-pause": {"pause", "freeze"}, "max-delay": {"delay"}, "max-jump": {"clock-jump"}}

// plainJob is the job of a model that has no flags for it.
var plainJob = []setting{{"workload", "write"}, {"writes", "1"}, {"hold", "fits"}}

// gaps returns the settings of the question that a column skips, and that its plan does not cover anyway.
func (t *Table) gaps(target *column, plan *plan.Plan) (all []gap) {
	for _, skipped := range target.skipped {
		g, covered := t.gapOf(skipped, target, plan)
		if !covered {
			all = append(all, g)
		}
	}
	return all
}

// gapOf returns the gap that a skipped setting would leave, and whether the plan covers the setting
// anyway. For example, a model with three fixed clients has no --clients, but covers --clients 2.
func (t *Table) gapOf(s setting, target *column, plan *plan.Plan) (g gap, covered bool) {
	g = gap{setting: s}
	switch {
	case slices.Contains(plainJob, s):
		return g, true

	case s.flag == "clients":
		requested, _ := strconv.Atoi(s.value) // another column has accepted the value
		return g, describe.Request(plan).Clients >= requested

	case s.flag == "workload":
		return g, workload(plan) == s.value

	case s.flag == "writes" || s.flag == "commit":
		return g, false

	case s.flag == "write-timeout":
		if !t.latencyReaches(s.value) {
			g.faults = []string{"delay"}
		}
		// Fencing rejects a late write, whatever made it late.
		fencesBlindWrite := target.Entry != nil && plan.IsFenced() && workload(plan) == "write"
		return g, s.value == "never" || fencesBlindWrite

	case s.flag == "hold":
		g.timing = true
		return g, target.allowsAnyJobTime(plan)

	case s.flag == "job-time" || t.isWorkFlag(s.flag):
		g.timing = true
		return g, target.hasGivenJobTime() || target.allowsAnyJobTime(plan)

	case s.flag == "ttl":
		g.timing = true
		return g, target.isTimedLibraryLock() // such a lock skips --ttl only if it has no lease

	case s.flag == "drift" || s.flag == "travel":
		g.timing = true
		return g, false

	case boundedFaults[s.flag] != nil:
		g.timing = true
		g.faults = boundedFaults[s.flag]
		allowsAnySize := !plan.Request.Timed
		givenByOtherFlag := target.params[target.FlagOf(s.flag)] != ""
		modelsFault := slices.ContainsFunc(plan.Model.FaultKinds(), func(kind string) bool { return slices.Contains(g.faults, kind) })
		return g, allowsAnySize || givenByOtherFlag || !modelsFault
	}
	return g, true // the flag belongs to another lock's design, as --nodes does to Redlock
}

// isWorkFlag reports whether a flag bounds the work in any column. It then belongs to the question,
// and must reach the other columns too.
func (t *Table) isWorkFlag(flag string) bool {
	return slices.ContainsFunc(t.columns, func(c *column) bool { return c.workFlag() == flag })
}

// allowsAnyJobTime reports whether the column's plan is known to put no bound on the job. Its result
// then covers whatever time the user gave.
func (c *column) allowsAnyJobTime(plan *plan.Plan) bool {
	_, jobTime := plan.LeaseAndJobTime()
	return c.isTimedLibraryLock() && jobTime == "any"
}

// latencyReaches reports whether a write may time out without any fault, because a round trip of
// --travel takes that long. If either value is a formula such as ttl/3, it assumes so.
func (t *Table) latencyReaches(writeTimeout string) bool {
	travel, err := time.ParseDuration(cmp.Or(t.req.Params["travel"], "0s"))
	if err != nil {
		return true
	}
	if travel == 0 {
		return false
	}

	timeout, err := time.ParseDuration(writeTimeout)
	return err != nil || 2*travel >= timeout
}

// affects reports whether the gap matters in a cell with the given value of --faults.
func (g gap) affects(faults string) bool {
	if g.faults == nil || leavesKindsToModel(faults) {
		return true
	}
	return slices.ContainsFunc(g.faults, func(kind string) bool { return listsFault(faults, kind) })
}

// notModelled returns the clause "A and B are not modelled", or "" for an empty list.
func notModelled(list []string) string {
	switch len(list) {
	case 0:
		return ""
	case 1:
		return list[0] + " is not modelled"
	}
	return phrase.And(list) + " are not modelled"
}

// workload returns the job of a plan as --workload names it, or "" if it is unknown. A model
// need not have that flag, so its properties count too.
func workload(plan *plan.Plan) string {
	if slices.Contains(plan.Properties, "no-lost-update") { // only a job that reads can lose an update
		return "rmw"
	}

	flagValue := plan.Settings.Params[plan.Target.FlagOf("workload")]
	libraryLockWithData := plan.Target.Entry != nil && slices.ContainsFunc(plan.Properties, words.LosesData)
	if flagValue == "" && libraryLockWithData {
		return "write"
	}
	return flagValue
}

// describeJob records which job a row checks. If that only writes, it also records the flags that
// would check a job that reads first.
func (r *row) describeJob(plan *plan.Plan) {
	r.Fenced = plan.IsFenced()
	r.Workload = workload(plan)
	r.Writes = cmp.Or(plan.Settings.Params["writes"], "1")

	r.RefusesWorkload = plan.Entry.Refuses["workload"] != ""

	offered, _ := r.column.param("workload")
	if r.Workload != "write" || !slices.Contains(offered.Values, "rmw") {
		return
	}
	r.ReadingFlags = "--workload rmw"

	r.ReadingFlagsFence = plan.Settings.Params["reads"] == "plain" && plan.IsFenced()
	if r.ReadingFlagsFence {
		r.ReadingFlags += " --reads fenced"
	}
}

func (g gap) isTiming() bool { return g.timing }
