package describe

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"lockcheck/checker"
	"lockcheck/checker/report"
	"lockcheck/checker/report/phrase"
	"lockcheck/checker/report/words"
	"lockcheck/out/internal/prose"
)

// marginOf is [marginValues] with the number of clients, if the result is about any number.
func marginOf(r *report.Report) string {
	if r.Margin == nil || exactSize(r) == "" {
		return marginValues(r.Margin)
	}
	return exactSize(r) + ": " + marginValues(r.Margin)
}

// marginValues gives the values on both sides of a margin; "" for nil.
func marginValues(m *report.Margin) string {
	switch {
	case m == nil:
		return ""
	case m.Unclear:
		return fmt.Sprintf("unknown, because a shorter %s may not be safer; see `lockcheck threshold`", m.Flag)
	case m.Limit != "" && m.LastSafe != "" && m.FirstUnsafe != "":
		return fmt.Sprintf("%s %s is safe and %s unsafe; then %s", m.Flag, m.LastSafe, m.FirstUnsafe, m.Limit)
	case m.Limit != "":
		return "undecided: " + m.Limit
	case m.FirstUnsafe == "":
		return fmt.Sprintf("no limit was found: even a %s of %s is safe", m.Flag, m.End)
	case m.BrokenBy != "":
		return fmt.Sprintf("no %s is safe, because --faults %s breaks the lock too", m.Flag, m.BrokenBy)
	case m.LastSafe == "":
		return fmt.Sprintf("no value is safe, not even a %s of %s", m.Flag, m.FirstUnsafe)
	}
	return fmt.Sprintf("a %s of %s is safe, and %s is not (tried in steps of %s)", m.Flag, m.LastSafe, m.FirstUnsafe, m.Step)
}

// Tolerance says up to which length a fault is safe, or "" if that is unknown. renewal may be nil.
func Tolerance(m *report.Margin, renewal *report.Renewal) string {
	if m == nil || m.Unclear || m.Limit != "" {
		return ""
	}
	name := strings.ReplaceAll(m.Fault, "-", " ")
	switch {
	case m.Spares != "":
		return fmt.Sprintf("A limit on the %s can prevent this harm, but not every other. To find that limit, add --property %s.", name, m.Spares)
	case m.BrokenBy != "":
		var causes []string
		for kind := range strings.SplitSeq(m.BrokenBy, ",") {
			causes = append(causes, words.FaultOf("", kind).Short)
		}
		return fmt.Sprintf("No limit on the %s helps, because %s %s the lock without one.", name, phrase.And(causes), prose.Verb(len(causes), "breaks", "break"))
	case m.LastSafe == "" && m.Budget == nil:
		return fmt.Sprintf("It is unsafe however short each %s is, because they may repeat and add up; --faults %[1]s=1 checks a single one.", name)
	case m.LastSafe == "":
		return fmt.Sprintf("The length of the %s does not matter: it is unsafe even with %s.", name, m.FirstUnsafe)
	case m.Budget == nil && m.Adds:
		return fmt.Sprintf("%s may repeat and add up, so no bound on a single one is safe; --faults %s=1 checks a single one.", prose.Capitalize(prose.Noun(2, name)), name)
	case m.Below == "0s":
		return fmt.Sprintf("It is unsafe however short the %s is.", name)
	case m.FirstUnsafe == "":
		return fmt.Sprintf("Even a %s of %s is safe, whether or not the client keeps the lock.", name, m.End)
	}
	faults := "a " + name + " under " + m.Below + " is safe"
	if m.Budget == nil {
		faults = "any number of " + prose.Noun(2, name) + " under " + m.Below + " each are safe"
	} else if *m.Budget > 1 {
		faults = prose.Plural(*m.Budget, name) + " under " + m.Below + " each are safe"
	}
	return prose.Sentence(withLease(renewal) + faults + workCondition(m, renewal))
}

// workCondition ends a [Tolerance] with the time of the work that it holds for, or returns "".
func workCondition(m *report.Margin, renewal *report.Renewal) string {
	// A lock that renews while it works does not need the warning that the work adds to the pause.
	switch flag, value := "--"+m.WorkFlag, m.WorkTime; {
	case flag == shutdownFlag && value == "0s":
		return " " + stopsAtOnce
	case value == "" || renewal != nil && renewal.Every != "" && (value == "0s" || flag == "--work" || m.WorkSteps == 0):
		return ""
	case value == "0s":
		if flag == "--work" { // that is for one step, and users know the time of the whole job
			flag = "--job-time"
		}
		return " if the work takes no time (" + flag + ")"
	case m.WorkSteps > 1: // another division of the same total can have a lower limit
		return fmt.Sprintf(" if each of the job's %d steps takes %s", m.WorkSteps, value)
	default:
		return " if the work takes " + value
	}
}

// marginNamesJobTime reports whether the [MarginText] of a report holds only for the job's given time.
func marginNamesJobTime(r *report.Report) bool {
	m := r.Margin
	return r.HasSafeLimit() && m.FirstUnsafe != "" && m.WorkFlag == "job-time" && workCondition(m, r.Renewal) != ""
}

// shutdownFlag is the time that a leader takes to stop its work, and stopsAtOnce the condition that it is 0s.
const (
	shutdownFlag = "--shutdown"
	stopsAtOnce  = "if the leader stops at once (" + shutdownFlag + ")"
)

// ifLeaderStops ends the headline of a SAFE with the time in which the leader has to stop its work, if the user
// did not give that. Otherwise it returns "".
func ifLeaderStops(r *report.Report) string {
	isAssumed := func(d report.Duration) bool { return "--"+d.Flag == shutdownFlag && d.Default }
	limit := r.Work
	if limit == nil || "--"+limit.Flag != shutdownFlag || limit.Undecided || limit.FirstUnsafe == "" || !slices.ContainsFunc(r.Config.Durations, isAssumed) {
		return ""
	}
	if r.HasOtherValues() { // which may leave it less time
		return ", " + stopsAtOnce
	}
	return ", if the leader stops in under " + limit.FirstUnsafe + " (" + shutdownFlag + ")"
}

// headlineHasTimeToStop reports whether the headline of a report ends in [ifLeaderStops].
func headlineHasTimeToStop(r *report.Report) bool {
	return ifLeaderStops(r) != "" && headlineHasAssumptions(r)
}

// marginBesideHeadline is the [MarginText] of an answer, unless that would seem to contradict the headline.
// It then names the unsafe length in place of the safe ones. That holds however soon a leader stops.
func marginBesideHeadline(r *report.Report) string {
	differsInTimeToStop := headlineHasTimeToStop(r) && marginAssumesInstantStop(r)
	if !differsInTimeToStop && !isAtMargin(r) {
		return MarginText(r)
	}
	m := r.Margin
	name := strings.ReplaceAll(m.Fault, "-", " ")
	unsafe := "a " + name + " of " + m.FirstUnsafe + " is unsafe"
	if mayRepeat := m.Budget == nil || *m.Budget > 1; mayRepeat {
		unsafe = prose.Noun(2, name) + " of " + m.FirstUnsafe + " each are unsafe"
	}
	return prose.Sentence(withLease(r.Renewal) + unsafe)
}

// isAtMargin reports whether a SAFE is for a length that is not under its limit, since that is rounded down.
func isAtMargin(r *report.Report) bool {
	if r.Result.Verdict != checker.Safe || !r.HasSafeLimit() || r.Margin.FirstUnsafe == "" {
		return false
	}
	checked, errChecked := time.ParseDuration(r.Margin.Value)
	limit, errLimit := time.ParseDuration(r.Margin.Below)
	return cmp.Or(errChecked, errLimit) == nil && checked >= limit
}

// marginAssumesInstantStop reports whether the [MarginText] of a report ends in [stopsAtOnce].
func marginAssumesInstantStop(r *report.Report) bool {
	m := r.Margin
	return r.HasSafeLimit() && m.FirstUnsafe != "" && "--"+m.WorkFlag == shutdownFlag && m.WorkTime == "0s"
}

// leasePhrase returns a text like "a 30s lease that is renewed every 10s", or "" for nil.
func leasePhrase(r *report.Renewal) string {
	if r == nil {
		return ""
	}
	text := "a lease of " + r.Lease
	if r.Session {
		text = "a session timeout of " + r.Lease
	}
	if r.Every != "" {
		text += ", renewed every " + r.Every
	}
	return text
}

func withLease(r *report.Renewal) string {
	if r == nil {
		return ""
	}
	return "with " + leasePhrase(r) + ", "
}

// jobTime gives the total of a job of several steps, and says if that outlasts the lease.
func jobTime(r *report.Report) string {
	j := r.Job
	if j == nil || j.Time == "0s" {
		return ""
	}
	steps := fmt.Sprintf("The job's %d steps of %s (--%s) take %s", j.Steps, j.Step, j.Flag, j.Time)
	switch outlasts := j.Outlasts != "" && r.Result.Verdict == checker.Unsafe; {
	case outlasts && j.Steps > 1:
		return steps + ", and outlast the lease of " + j.Outlasts + "."
	case j.Steps > 1:
		return steps + " in all."
	}
	return ""
}

// DefaultJob says that a verdict rests on a job whose length the user did not give, or returns "".
func DefaultJob(r *report.Report) string {
	if r.Job == nil || onlyAvailability(r) {
		return ""
	}
	failsWithAnyJob := r.Violation() != nil && (r.Job.Time == "0s" || missesRequirement(r))
	holdsWithAnyJob := r.Work != nil && r.Work.Flag == r.Job.Flag && !r.Work.Undecided && r.Work.FirstUnsafe == ""
	if r.Result.Verdict == checker.Incomplete || failsWithAnyJob || holdsWithAnyJob {
		return ""
	}
	return defaultJobOfFigures(r)
}

// defaultJobOfFigures says that timed figures are for a job whose length the user did not give, or returns "".
func defaultJobOfFigures(r *report.Report) string {
	if r.Job == nil || !r.Job.IsDefault {
		return ""
	}
	return "This is for " + jobLength(r.Job) + ", the default. Give yours with --job-time."
}

// workTimeText says how long the work may take under the faults of a SAFE result, or "".
func workTimeText(r *report.Report) string {
	if r.Work == nil || r.Work.Undecided && r.Work.LastSafe == "" {
		return ""
	}
	if headlineHasTimeToStop(r) {
		return ""
	}
	hasNoLimit := !r.Work.Undecided && r.Work.FirstUnsafe == "" && r.Work.Flag != "shutdown"
	isRenewed := r.Renewal != nil && r.Renewal.Every != ""
	if hasNoLimit && isRenewed {
		// A note on an ignored --job-time says the same, and this would seem to deny a condition of the margin.
		ignoresJobTime := slices.ContainsFunc(r.CaveatList, func(c report.Caveat) bool { return c.ID == "--job-time" })
		if ignoresJobTime || marginNamesJobTime(r) {
			return ""
		}
		return "This SAFE holds for a job of any length."
	}
	limit := workLimit(*r.Work, r.Job)
	hasBound := !r.Work.Undecided && r.Work.LastSafe != "" && r.Work.FirstUnsafe != ""
	if hasBound {
		limit = "for this SAFE to hold, " + limit
	} else if r.Work.Flag == "shutdown" {
		limit = "in this check, " + limit
	}
	return prose.Sentence(limit)
}

// workLimit words the limit of the duration that bounds the steps of a job, which may be nil.
func workLimit(l report.FaultLimit, job *report.Job) string {
	work := cmp.Or(map[string]string{"work": "the work", "job-time": "the job", "shutdown": "stopping the work (--shutdown)"}[l.Flag], "the work (--"+l.Flag+")")
	if job != nil && job.IsDefault && job.Flag == l.Flag { // [DefaultJob] names the flag for it
		work = "the work"
	}
	if job != nil && job.Steps > 1 {
		work = fmt.Sprintf("each of the job's %d steps", job.Steps)
	}
	switch {
	case l.Undecided && l.LastSafe == "":
		return "how long " + work + " may take is undecided"
	case l.Undecided:
		return work + " may take " + l.LastSafe + ", and perhaps longer"
	case l.LastSafe == "":
		return "it is unsafe however short " + work + " is"
	case l.FirstUnsafe == "":
		return work + " may take " + l.LastSafe + ", the longest that was tried"
	}
	return work + " must take less than " + l.FirstUnsafe
}

// MarginText is the [Tolerance] of a report, compared with the checked value.
func MarginText(r *report.Report) string {
	m := r.Margin
	if q := r.Violation(); m != nil && m.LastSafe == "" && m.Budget == nil && q != nil &&
		!slices.ContainsFunc(q.Trace.Steps, func(s checker.Step) bool { return s.Fault == m.Fault }) {
		return "" // it needs no such fault, so their repetition is not the cause
	}
	if w := r.Work; m != nil && w != nil && w.Flag == "work" && !w.Undecided && w.FirstUnsafe == "" {
		anyWork := *m
		anyWork.WorkTime, m = "", &anyWork
	}
	text := Tolerance(m, r.Renewal)
	if text != "" && r.Result.Verdict == checker.Unsafe && m.LastSafe != "" && m.Below != "0s" && m.Budget != nil {
		isDefault := func(d report.Duration) bool { return d.Flag == m.Flag && d.Default }
		if slices.ContainsFunc(r.Config.Durations, isDefault) {
			text += " The check assumes " + m.Value + "."
		}
		if r.Diagnosis == nil || r.Diagnosis.Edits == nil { // otherwise the result gives the lease
			arguments := "the same arguments"
			if size := exactSize(r); size != "" {
				arguments += ", but " + size + ","
			}
			outcome := " looks for safe settings." // there may be none, or the lease may not be the cause
			if r.Requirements != nil {
				outcome = " looks for safe settings that meet your requirements."
			}
			text += " " + unlessFencing(r) + "`lockcheck threshold` with " + arguments + outcome
		}
	}
	return text
}

// unlessFencing opens the advice to lengthen a lease, which comes second to fencing.
func unlessFencing(r *report.Report) string {
	if r.Exposure != nil && r.Exposure.Fenced {
		return ""
	}
	return "If you cannot fence, "
}

// timingClaim says how the verdict depends on the durations.
func timingClaim(r *report.Report) []string {
	shown := r.Violation()
	var ignored, single string
	switch {
	case shown != nil && r.Config.Timing != "bounded":
		ignored = ignoredDurations(r, shown)
	case shown == nil || r.Single != nil && hasFault(shown.Trace, r.Single.Fault):
		// Beside a run without that fault, it would suggest that a shorter one avoids the violation.
		single = singleFaultLimit(r.Single, r.Renewal)
	}

	work := workTimeText(r)
	if m, w := r.Margin, r.Work; w != nil && w.FirstUnsafe == "" && !w.Undecided && m != nil && m.FirstUnsafe == "" && MarginText(r) != "" {
		work = "" // slow work is no worse than a pause of any length
	}
	return nonEmpty(ignored, downtime(r), jobTime(r), marginBesideHeadline(r), work, single)
}

// hasFault reports whether a trace has a kind of fault.
func hasFault(trace *checker.Trace, kind string) bool {
	return slices.ContainsFunc(trace.Steps, func(step checker.Step) bool { return step.Fault == kind })
}

// downtime says how to find out whether a real restart or failover is long enough to do harm.
func downtime(r *report.Report) string {
	const unbounded = "The downtime may last any time here."
	switch d := r.Downtime; {
	case d == nil:
		return ""
	case d.Product == "":
		return unbounded
	case d.Product == r.Model.Name:
		return unbounded + " To see how long is too long, replace --faults by --outage 30s."
	default:
		return unbounded + " How long is too long depends on the client: see `lockcheck check " + d.Product + " --outage 30s`."
	}
}

// withOwnDurations answers with the timed result of a model whose timers a check ignored.
func withOwnDurations(b *report.Report) string {
	text := "With them (--timing bounded), "
	switch faults := checkedFaults(b); {
	case b.Result.Verdict == checker.Incomplete:
		return text + "a quick search could not decide."
	case faults == nil:
		return text + "it is " + strings.ToUpper(b.Result.Verdict.String()) + " without faults."
	case b.Result.Verdict == checker.Unsafe:
		return text + "it is UNSAFE for " + phrase.And(faults) + "."
	default:
		return text + "it is SAFE without faults and for " + phrase.And(faults) + "."
	}
}

// timedWarning qualifies a timed SAFE that another result quotes without its caveats, or is "".
func timedWarning(b *report.Report) string {
	if b.Result.Verdict != checker.Safe || !b.CaveatList.HidesRuns() {
		return ""
	}
	return "That SAFE has a warning about the model, which a timed check shows."
}
