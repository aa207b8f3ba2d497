package matrix

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"time"

	"lockcheck/checker"
	"lockcheck/checker/report"
	"lockcheck/checker/report/phrase"
	"lockcheck/checker/report/words"
	"lockcheck/checker/verify"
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
func (t *Table) gaps(target *column, p *verify.Plan) (all []gap) {
	// A user's model may bound its lease or its job without giving the duration a role.
	timedEntry := target.Entry != nil && target.hasDurations()
	_, jobTime := p.LeaseAndJobTime()
	for _, s := range target.skipped {
		g, covered := gap{setting: s}, false
		isWork := slices.ContainsFunc(t.columns, func(c *column) bool { return c.workFlag() == s.flag })
		switch {
		case slices.Contains(plainJob, s):
			covered = true
		case s.flag == "clients":
			n, _ := strconv.Atoi(s.value) // another column has accepted it
			covered = p.Report().Clients >= n
		case s.flag == "workload":
			covered = workload(p) == s.value
		case s.flag == "writes" || s.flag == "commit":
		case s.flag == "write-timeout": // fencing rejects a late write, whatever made it late
			covered = s.value == "never" || target.Entry != nil && p.Fenced() && workload(p) == "write"
			if !t.latencyReaches(s.value) {
				g.faults = []string{"delay"}
			}
		case s.flag == "hold":
			g.timing, covered = true, timedEntry && jobTime == "any"
		case s.flag == "job-time" || isWork:
			g.timing, covered = true, timedEntry && jobTime == "any" || target.params[target.workFlag()]+target.params["job-time"] != ""
		case s.flag == "ttl":
			g.timing, covered = true, timedEntry // it has no lease
		case s.flag == "drift" || s.flag == "travel":
			g.timing = true
		case boundedFaults[s.flag] != nil:
			g.timing, g.faults = true, boundedFaults[s.flag]
			covered = !p.Request.Timed || target.params[target.FlagOf(s.flag)] != "" ||
				!slices.ContainsFunc(p.Model.FaultKinds(), func(kind string) bool { return slices.Contains(g.faults, kind) })
		default: // a flag of another lock's design
			covered = true
		}
		if !covered {
			all = append(all, g)
		}
	}
	return all
}

// latencyReaches reports whether a write may time out without any fault. It allows for a round
// trip, and for a formula of any value.
func (t *Table) latencyReaches(writeTimeout string) bool {
	travel, travelErr := time.ParseDuration(cmp.Or(t.req.Params["travel"], "0s"))
	if travelErr == nil && travel == 0 {
		return false
	}
	timeout, timeoutErr := time.ParseDuration(writeTimeout)
	return travelErr != nil || timeoutErr != nil || 2*travel >= timeout
}

// affects reports whether the gap matters under a list of faults.
func (g gap) affects(faults string) bool {
	return g.faults == nil || faults == "all" || faults == "default" || slices.ContainsFunc(g.faults, func(kind string) bool { return names(faults, kind) })
}

// notModelled says so of some faults or settings, or returns "".
func notModelled(list []string) string {
	switch len(list) {
	case 0:
		return ""
	case 1:
		return list[0] + " is not modelled"
	}
	return phrase.And(list) + " are not modelled"
}

// closeGaps adds a search that closes a cell's timing gaps, if what holds in the cell also holds
// with pauses of any number and length.
func (r *row) closeGaps(c *cell, more *followUps) {
	timing := func(g gap) bool { return g.timing }
	if c.result.Report == nil || !slices.ContainsFunc(c.gaps, timing) || !slices.Contains(r.column.Peek().FaultKinds(), "pause") {
		return
	}
	check, faults := c.request, []string{"pause"}
	for _, f := range c.result.Unabridged().Report.Config.Faults {
		if f.Kind != "pause" {
			faults = append(faults, f.Kind)
		}
	}
	req := &check.Request
	req.Faults, req.Timed, req.Untimed, req.Pause, req.Delay, req.First = strings.Join(faults, ","), false, true, "", "", true
	if c.result.Verdict() != checker.Safe.String() {
		if req.Properties = r.harms(c.result, checker.Holds); req.Properties == nil {
			return
		}
	}
	more.add(check, func(k *report.Compared) {
		if k.Verdict() == checker.Unsafe.String() {
			return
		}
		if report.Judge(k, nil).Unfinished { // a baseline must not take the cell's mark for decided
			if k.Wanted.Baseline {
				c.result.Pending = notModelled(texts(c.gaps)) + ", and the check with pauses of any length did not finish: " + whyEnded(k)
			}
			return
		}

		p, err := r.column.Plan(check.Request)
		if err == nil && p.Coverage(k.Report) >= report.AnyLease {
			c.gaps = slices.DeleteFunc(c.gaps, timing)
		}
	})
}

// workload returns the job of a plan as --workload names it, or "" if it is unknown.
func workload(p *verify.Plan) string {
	switch value := p.Settings.Params[p.Target.FlagOf("workload")]; {
	case slices.Contains(p.Properties, "no-lost-update"):
		return "rmw"
	case value == "" && p.Target.Entry != nil && slices.ContainsFunc(p.Properties, words.LosesData):
		return "write"
	default:
		return value
	}
}

// describeJob records the job of a row, and the flags for a job that reads first.
func (r *row) describeJob(p *verify.Plan) {
	r.Workload, r.Writes = workload(p), cmp.Or(p.Settings.Params["writes"], "1")
	if offered, _ := r.column.param("workload"); r.Workload == "write" && slices.Contains(offered.Values, "rmw") {
		r.ReadingFlags = "--workload rmw"
		if p.Settings.Params["reads"] == "plain" && p.Fenced() {
			r.ReadingFlags += " --reads fenced"
		}
	}
}
