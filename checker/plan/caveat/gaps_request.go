package caveat

import (
	"maps"
	"slices"
	"strings"

	"lockcheck/checker"
	"lockcheck/checker/plan/subject"
	"lockcheck/checker/plan/subject/relevance"
	"lockcheck/checker/report"
	"lockcheck/checker/report/phrase"
	"lockcheck/checker/request"
	"lockcheck/model/murphi"
)

// This file finds the parts of a request that its check leaves untested: a fault, a flag or the job's time.

// RequestGaps returns those of [Gaps] that are known before the search.
func RequestGaps(config *subject.Config) []checker.Gap {
	c := check{config}
	return slices.Concat(c.weakenedGap(), c.unusedGaps())
}

// MayHaveRequestGap reports, without a plan, whether [RequestGaps] could find one in a request for the check's lock.
func MayHaveRequestGap(config *subject.Config, req *request.Request) bool {
	mayWeaken := len(namedFaults(req)) > 0 && len(config.Entry.RestrictedBy) > 0
	return mayWeaken || slices.ContainsFunc(check{config}.flagsToUse(), func(u flagToUse) bool { return req.Params[u.flag] != "" })
}

// namedFaults returns the kinds of fault that the user asks for by name.
func namedFaults(req *request.Request) (kinds []string) {
	if req.ImpliedFaults {
		return nil
	}
	listed, _ := murphi.ParseFaultsFor(nil, req.Faults) // fails only if empty
	for _, fault := range listed.List {
		if fault.Max != 0 {
			kinds = append(kinds, fault.Kind)
		}
	}
	for _, fault := range subject.SingleFaults(req) {
		if !slices.Contains(kinds, fault.Kind) {
			kinds = append(kinds, fault.Kind)
		}
	}
	return kinds
}

// IdleFaultGaps returns a gap for each fault that the user named, and that never occurred.
func IdleFaultGaps(req *request.Request, idle []string) (gaps []checker.Gap) {
	for _, kind := range namedFaults(req) {
		if slices.Contains(idle, kind) {
			gaps = append(gaps, idleFaultGap(kind, "correct its rule, or leave that fault out"))
		}
	}
	return gaps
}

func idleFaultGap(kind, fix string) checker.Gap {
	return checker.Gap{Kind: checker.GapUntested, Why: "the fault " + kind + " never occurs, so it is not tested", Fix: fix}
}

// idleFaultGaps is [IdleFaultGaps] with the flags that would let each fault occur.
func (c check) idleFaultGaps(idle []string) (gaps []checker.Gap) {
	if !c.Library {
		return IdleFaultGaps(&c.Request, idle)
	}
	for _, kind := range namedFaults(&c.Request) {
		if !slices.Contains(idle, kind) {
			continue
		}
		fix := "leave that fault out"
		isProduct := c.Entry.Base != "" // other parameters would make it another one
		if enablers := relevance.FaultEnablers(c.Config, kind); enablers != nil && !isProduct {
			fix = "add " + enablers[0] + ", or " + fix
		}
		gaps = append(gaps, c.askingForJobTime(idleFaultGap(kind, fix), c.Request.Timed))
	}
	return gaps
}

// WeakeningParams returns the parameters that weaken a fault which the user named, and that the user has
// given neither by a flag nor by the name of the lock.
func WeakeningParams(config *subject.Config) map[string]string {
	_, params := check{config}.weakening()
	return params
}

// weakening returns the [WeakeningParams], and the text of their restriction.
func (c check) weakening() (text string, params map[string]string) {
	isProduct := c.Entry.Base != "" // it really has its restriction
	if isProduct || len(c.Entry.RestrictedBy) == 0 {
		return "", nil
	}
	named := namedFaults(&c.Request)
	for _, restriction := range c.Restrictions(c.Settings.Params) {
		isNamed := func(kind string) bool { return restriction.Faults == nil || slices.Contains(restriction.Faults, kind) }
		if !slices.ContainsFunc(named, isNamed) {
			continue
		}
		params = maps.Clone(restriction.Params)
		maps.DeleteFunc(params, func(flag, _ string) bool {
			_, isFixed := c.Entry.Fixed(flag)
			isStated := isFixed || c.Given(flag) || c.Variant[flag] != ""
			isOtherDesign := flag == c.FlagOf("guard") // with a guard, the restriction is only superfluous
			return isStated || isOtherDesign || !relevance.Uses(c.Config, flag)
		})
		if len(params) > 0 {
			return restriction.Text, params
		}
	}
	return "", nil
}

// weakenedGap returns the gap for [WeakeningParams], or nil.
func (c check) weakenedGap() []checker.Gap {
	text, params := c.weakening()
	if params == nil {
		return nil
	}
	gap := checker.Gap{
		Kind:    checker.GapWeakened,
		Why:     "the check weakens your faults: " + text,
		Fix:     "add " + phrase.Flags(params) + " if you mean that",
		InSuite: "add " + suiteKey("params", params) + " if you mean that",
	}
	lifts := func(flag string) bool { return c.Entry.Assumes.Unless[flag] != "" }
	if lifting := c.Entry.Assumes.Unless; slices.ContainsFunc(slices.Collect(maps.Keys(params)), lifts) {
		gap.Fix = "add " + phrase.Flags(lifting) + ", or " + strings.TrimPrefix(gap.Fix, "add ")
		gap.InSuite = "add " + suiteKey("params", lifting) + ", or " + strings.TrimPrefix(gap.InSuite, "add ")
	}
	return []checker.Gap{c.askingForJobTime(gap, c.Request.Timed)}
}

// A flagToUse is a flag that users give in the belief that it is tested, although that takes a second one.
type flagToUse struct{ flag, needs, value string }

func (c check) flagsToUse() []flagToUse {
	return []flagToUse{
		{c.FlagOf("max-pause"), "faults", "pause"},
		{c.FlagOf("max-delay"), "faults", "delay"},
		{c.FlagOf("max-jump"), "faults", subject.ClockJump},
		{subject.WriteTimeoutFlag, "faults", "delay"},
		{c.FlagOf("reads"), c.FlagOf("workload"), "rmw"},
	}
}

// unusedFlags returns those of [check.flagsToUse] that the user typed, and that would matter with their second flag.
func (c check) unusedFlags() []flagToUse {
	if c.Request.Literal || c.Implied {
		return nil
	}
	return slices.DeleteFunc(c.flagsToUse(), func(u flagToUse) bool {
		value := c.Request.Params[u.flag]
		isFromFile := slices.ContainsFunc(c.Request.Sources, func(s report.Source) bool { return s.Flags[u.flag] != "" })
		isTyped := value != "" && value != c.DefaultOf(u.flag) && !isFromFile
		isUsedElsewhere := slices.Contains(c.Used, u.flag) || slices.Contains(c.Request.SharedFlags, u.flag)
		statesSecond := u.needs != "faults" && c.Given(u.needs)
		if !isTyped || isUsedElsewhere || statesSecond || c.Entry.Exempt(u.value, c.Settings.Params) {
			return true
		}
		if u.flag == subject.WriteTimeoutFlag { // its rule is in use, but no write takes any time
			return !c.writesNeverTimeOut()
		}
		return relevance.Uses(c.Config, u.flag) || !relevance.UsesWith(c.Config, u.flag, u.needs, u.value)
	})
}

// UnusedFlags returns the flags for which [RequestGaps] has a gap.
func UnusedFlags(config *subject.Config) (flags []string) {
	for _, u := range (check{config}).unusedFlags() {
		flags = append(flags, u.flag)
	}
	return flags
}

func (c check) unusedGaps() (gaps []checker.Gap) {
	for _, u := range c.unusedFlags() {
		value := phrase.Shell(c.Request.Params[u.flag])
		gap := checker.Gap{Kind: checker.GapUnused, Caveat: settingID(u.flag), Why: "--" + u.flag + " " + value + " is not used, because "}
		switch {
		case u.flag == subject.WriteTimeoutFlag:
			gap.Why += "no write is ever late"
			gap.Fix = "add --delay with the longest that a write can be held up"
			gap.InSuite = "add `delay` with the longest that a write can be held up"
		case u.needs == "faults":
			gap.Why += "the check has no " + strings.ReplaceAll(u.value, "-", " ")
			gap.Fix = "use --" + u.value + " " + value + " in its place"
			gap.InSuite = "use `" + u.value + ": " + value + "` in its place"
		default:
			gap.Why += "the job has no read"
			gap.Fix = "add --" + u.needs + " " + u.value
		}
		gaps = append(gaps, c.askingForJobTime(gap, c.Request.Timed || u.needs == "faults"))
	}
	return append(gaps, TimeoutGap(c.Config)...)
}

// TimeoutGap returns the gap of a timed check whose --timeout may be meant as the lease, or nil.
func TimeoutGap(c *subject.Config) []checker.Gap {
	flag := LeaseCalledTimeout(c)
	if flag == "" || c.Request.TypedTimeout == 0 || !c.Request.Timed {
		return nil
	}
	gap := checker.Gap{
		Kind:   checker.GapUnused,
		Caveat: report.AmbiguousTimeout,
		Why:    "--timeout limits the search, and is not the lease",
		Fix:    "give that with --" + flag,
	}
	return []checker.Gap{check{c}.askingForJobTime(gap, !c.Implied)}
}

// LeaseCalledTimeout returns the flag for a lease that the product calls "timeout", unless the request gives
// that lease. Otherwise it returns "".
func LeaseCalledTimeout(c *subject.Config) string {
	for _, option := range c.Entry.Options() {
		isLease := option.Flag == c.FlagOf("lease")
		if isLease && slices.Contains(option.Names(), "timeout") && !c.Given(option.Flag) {
			return strings.ReplaceAll(option.Name, "_", "-")
		}
	}
	return ""
}

// AssumesJobTime reports whether a check depends on a time for the job that nobody chose: the library's
// example, or 0s. An untimed one does only if the user gave a lease, which the job must then fit.
func AssumesJobTime(config *subject.Config) bool {
	usesTime := config.Request.Timed || config.Given(config.FlagOf("lease")) && !config.Request.Fair
	return usesTime && !config.Implied && LacksJobTime(config)
}

// LacksJobTime is [AssumesJobTime] whatever the check's timing.
func LacksJobTime(c *subject.Config) bool {
	total := c.JobTime()
	if total == nil || !c.Catalogued() && total.Sign() > 0 {
		return false
	}
	work := c.FlagOf("work")
	return !c.Given(work) && !c.Given(request.JobTimeFlag) && c.Variant[work] == ""
}

// JobGap returns the gap of a lock that is safe only for a job under some bound, which is empty if it is unknown.
func JobGap(bound string) checker.Gap {
	gap := checker.Gap{
		Kind:    checker.GapJobTime,
		Why:     "safe only if the job takes under " + bound,
		Fix:     "add --job-time with the longest that yours takes",
		InSuite: "add `durations: {job-time: TIME}` with the longest that yours takes",
		Bound:   bound,
	}
	switch bound {
	case "":
		gap.Why = "safe only if the job is short"
	case "0s":
		gap.Why = "safe only if the job takes no time"
	}
	return gap
}

// askingForJobTime returns a gap that also asks for the job's time, if following it leads to a timed check
// that may need one. The user then needs no third attempt.
func (c check) askingForJobTime(gap checker.Gap, leadsToTimed bool) checker.Gap {
	if !leadsToTimed || !LacksJobTime(c.Config) {
		return gap
	}
	gap.Fix += ", and give --job-time"
	if gap.InSuite != "" {
		gap.InSuite += ", and give `job-time` under `durations`"
	}
	return gap
}

// suiteKey returns some settings as a suite has them: "`params: {clients: 2}`".
func suiteKey(section string, values map[string]string) string {
	var pairs []string
	for _, flag := range slices.Sorted(maps.Keys(values)) {
		pairs = append(pairs, flag+": "+values[flag])
	}
	return "`" + section + ": {" + strings.Join(pairs, ", ") + "}`"
}
