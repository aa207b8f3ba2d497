package caveat

import (
	"math/big"
	"slices"
	"strings"

	"lockcheck/checker/plan/subject"
	"lockcheck/checker/plan/subject/relevance"
	"lockcheck/checker/report"
	"lockcheck/checker/report/phrase"
	"lockcheck/model/murphi"
	"lockcheck/model/murphi/syntax"
	"lockcheck/specs"
)

// restriction says how the check is weaker than the real system, or returns "".
func (c check) restriction() string {
	faults, tokens := c.faultRestriction(), c.tokenBound()
	if faults != "" && tokens != "" {
		return faults + "; " + tokens
	}
	return faults + tokens
}

// faultRestriction says how the check's parameters weaken its faults, or else how the entry does
// as a whole. It returns "" if neither does.
func (c check) faultRestriction() string {
	if active := c.Restrictions(c.Settings.Params); active != nil {
		return active[0].Text
	}

	// The flags that drop an entry's assumption lift its restriction too.
	assumes := c.Entry.Assumes
	lifted := len(assumes.Unless) > 0 && !assumes.Applies(c.Settings.Params)
	if lifted {
		return ""
	}
	return c.Entry.Restriction
}

// restricted returns the mark that a SAFE gets for the check's restriction. It is empty if there
// is none, or if the only one is the entry's and concerns faults that are turned off.
func (c check) restricted() report.Qualifier {
	text := c.restriction()
	concernsOtherFaults := text == c.Entry.Restriction && c.Entry.Restricts != nil && !c.enables(c.Entry.Restricts)
	if text == "" || concernsOtherFaults {
		return report.Qualifier{}
	}
	return report.Qualifier{Mark: report.Restricted, Why: text}
}

// assumptions returns what a SAFE verdict takes for granted, in the order in which it is shown.
func (c check) assumptions() report.CaveatList {
	all := slices.Concat(c.defaultDurations(), c.jobTimeScope(), c.withWorkAssumption(c.mainAssumption()), c.declaredCaveats())

	// An entry that is fenced only by a flag has no precondition about that in the catalogue.
	fencedByFlag := c.Fenced(c.Settings.Params) && c.guard() != c.DefaultOf(c.FlagOf("guard"))
	atomicCheck := report.Assumption(report.CaveatPrecondition, "storage checks the token atomically with every write", "")
	if c.Catalogued() && fencedByFlag && !slices.Contains(all, atomicCheck) {
		all = append(all, atomicCheck)
	}
	all = slices.Concat(c.selectionAssumption(), c.idComesWithGrant(), all)

	if c.Enables("delay") {
		return append(all, c.awaitedWrite()...)
	}
	return append(all, c.deadHoldersWrite()...)
}

// idComesWithGrant states that a time-based token is generated in the step of the grant. Most clients
// generate such an id themselves, and a pause before that gives the old holder the higher token.
func (c check) idComesWithGrant() report.CaveatList {
	params := c.Settings.Params
	timeBased := params["token"] == "snowflake" || params["token"] == "ulid"
	if !timeBased || params["taken"] != "with-grant" || !c.Fenced(params) {
		return nil
	}
	return report.CaveatList{report.Assumption(report.CaveatAssumed,
		"the id is generated atomically with the grant", "If your client generates it, use --taken later.")}
}

// declaredCaveats returns the entry's caveats that apply to the check.
func (c check) declaredCaveats() report.CaveatList {
	applying := c.Entry.CaveatsFor(c.Settings.Params, c.faultKinds(), c.Properties, c.Request.Timed)
	applying = slices.DeleteFunc(applying, func(caveat specs.Caveat) bool {
		return caveat.Selected != "" && !slices.Contains(c.Request.Properties, caveat.Selected)
	})
	for _, caveat := range c.Entry.Caveats {
		if c.hasShortDurations(caveat) {
			applying = append(applying, caveat)
		}
	}
	return FromCatalogue(applying)
}

// selectionAssumption returns the condition under which a `selects` annotation may narrow the
// properties, as the version check does. It returns nil if the check has further properties anyway.
func (c check) selectionAssumption() report.CaveatList {
	selection := subject.Selection(c.Model)
	if selection == nil {
		return nil
	}
	for _, property := range c.Properties {
		if !slices.Contains(selection.Properties, property) {
			return nil
		}
	}
	return report.CaveatList{report.Assumption(report.CaveatPrecondition, selection.Assumes, "")}
}

// hasShortDurations reports whether a caveat is about durations below some limits
// ([specs.Caveat.Below]), and the check is timed and has such durations.
func (c check) hasShortDurations(caveat specs.Caveat) bool {
	if caveat.Below == nil || !c.Request.Timed {
		return false
	}
	for flag, limit := range caveat.Below {
		duration, exists := c.DurationOf(flag)
		if !exists || duration.Value.Cmp(big.NewRat(int64(limit), 1)) >= 0 {
			return false
		}
	}
	return c.givesFlagsOf(caveat)
}

// givesFlagsOf reports whether the request meets [specs.Caveat.Given].
func (c check) givesFlagsOf(caveat specs.Caveat) bool {
	for flag, given := range caveat.Given {
		if c.Given(flag) != given {
			return false
		}
	}
	return true
}

// mainAssumption returns the entry's main assumption, unless the check drops it.
func (c check) mainAssumption() report.CaveatList {
	// A product's assumption may no longer fit once its parameters change, but the model's does.
	assumes := c.Entry.Assumes
	if c.modifiesProduct() {
		assumes = specs.Assumption{That: strings.Join(c.Model.Head.Untimed, "; "), Untimed: true}
	}

	replacedByDurations := assumes.Untimed && c.Request.Timed
	if replacedByDurations || !assumes.Applies(c.Settings.Params) {
		return nil
	}

	switch instead, isReplaced := assumes.InsteadFor(c.Settings.Params); {
	case instead != "":
		return report.CaveatList{report.Assumption(report.CaveatAssumed, instead, "")}
	case isReplaced:
		return nil
	}

	caveat := caveatOf(assumes)
	if c.modifiesProduct() && c.Offers(HoldFlag, HoldOverruns) {
		caveat.About = report.AboutWorkInLease
	}
	return report.CaveatList{caveat}
}

// caveatOf words an entry's assumption. One that neither a flag nor durations can drop is a precondition.
func caveatOf(assumes specs.Assumption) report.Caveat {
	noun, topic := "this assumption", report.Topic(0)
	switch {
	case assumes.IsRestriction:
		noun, topic = "the restriction", report.AboutRestriction
	case assumes.NamesToken:
		topic = report.AboutToken
	case boundsWork(assumes):
		topic = report.AboutWorkInLease
	}
	caveat := report.Assumption(report.CaveatPrecondition, assumes.That, "")
	if len(assumes.Unless) > 0 {
		howToDrop := "To drop " + noun + ", use " + phrase.Flags(assumes.Unless) + "."
		caveat = report.Assumption(report.CaveatAssumed, assumes.That, howToDrop)
	} else if assumes.Untimed {
		caveat.Kind = report.CaveatAssumed
	}
	caveat.About = topic
	return caveat
}

// modifiesProduct reports whether the check changes one of a product's parameters that can affect it.
func (c check) modifiesProduct() bool {
	if c.Entry.Base == "" {
		return false
	}
	for flag, value := range c.Entry.Params {
		if c.Settings.Params[flag] != value && relevance.Uses(c.Config, flag) {
			return true
		}
	}
	return false
}

// defaultDurations lists the durations of a timed check that come neither from the user
// nor from the product's source.
func (c check) defaultDurations() report.CaveatList {
	if !c.Request.Timed {
		return nil
	}
	assumed := c.assumedDurations()
	if assumed == nil {
		return nil
	}

	var flags []string
	var defaults report.Defaults
	explanation := ""
	for _, d := range assumed {
		flags = append(flags, "--"+d.Flag+" "+d.Text)
		defaults = append(defaults, c.defaultOf(d))
		isInstantWork := d.Flag == "work" && d.Value.Sign() == 0
		if isInstantWork && c.jobTakesTime() { // "--work 0s" alone would seem to deny --job-time
			explanation = " With --work 0s, the client's other steps take no time."
		}
	}
	return report.CaveatList{{
		Kind:     report.CaveatAssumed,
		Text:     "SAFE assumes values that you did not give: " + strings.Join(flags, ", ") + "." + explanation,
		Brief:    defaults.String(),
		Defaults: &defaults,
		About:    report.AboutDefaultDurations,
	}}
}

// assumedDurations returns the durations that matter to the check, and have only an example value.
func (c check) assumedDurations() (assumed []murphi.DurationSetting) {
	for _, d := range relevance.UsedDurations(c.Config) {
		boundsFault := d.Flag == c.BoundFlag("pause") || d.Flag == c.BoundFlag("delay")
		_, faultEnabled := c.BoundedFault(d.Flag)
		if boundsFault && !faultEnabled {
			continue
		}
		if c.isExample(d) && !c.Given(d.Flag) {
			assumed = append(assumed, d)
		}
	}
	return assumed
}

func (c check) jobTakesTime() bool {
	job := c.JobTime()
	return job != nil && job.Sign() > 0
}

// defaultOf says in a few words what the default of a duration means.
func (c check) defaultOf(d murphi.DurationSetting) report.Default {
	described := report.Default{Flag: d.Flag, Value: d.Text, IsZero: d.Value.Sign() == 0, IsLease: d.Flag == c.FlagOf("lease")}
	switch {
	case described.IsZero:
		described.Text = c.absentWithZero(d.Flag)
	case described.IsLease:
		described.Text = "a lease of " + d.Text
	case d.Flag == c.FlagOf("travel"):
		described.Text = "a latency of up to " + d.Text
	case d.Flag == "max-session-timeout":
		described.Text = "the server allows sessions up to " + d.Text
	}
	return described
}

// absentWithZero names what a check lacks if a duration is zero, or returns "".
func (c check) absentWithZero(flag string) string {
	jobMayTakeAnyTime := c.Library && c.JobTime() == nil
	if flag == "work" && (c.jobTakesTime() || jobMayTakeAnyTime) {
		return "slow step outside the job"
	}
	if _, boundsReplies := c.DurationOf("max-wait"); boundsReplies && flag == c.FlagOf("travel") { // the nodes may take that long
		return "latency to storage"
	}
	return map[string]string{
		"work": "work time", "shutdown": "shutdown delay", "buffer": "buffering", "poll": "delay in sending keep-alives",
		"min-session-timeout": "server minimum for session timeouts", "lock-at-least-for": "minimum hold",
		c.FlagOf("drift"): "clock drift", c.FlagOf("travel"): "latency",
	}[flag]
}

// isExample reports whether the default of a duration is only the library's example: the user
// did not write it, no other duration determines it, and no source is cited for it. A SAFE lists
// such a value as assumed.
func (c check) isExample(d murphi.DurationSetting) bool {
	value, listed := c.Entry.Durations[d.Flag]
	if !listed {
		value = d.Ann.Default.String()
	}
	fromLibrary := c.Catalogued() || c.inLibrary(d.Ann.Start)
	return fromLibrary && !subject.IsFormula(d, value) && c.Entry.Sources[d.Flag] == ""
}

// inLibrary reports whether a declaration is the library's rather than the user's. A user's model
// has those of the parts that it includes.
func (c check) inLibrary(at syntax.Pos) bool {
	return c.Library || slices.ContainsFunc(c.Model.Sources, func(s *syntax.Source) bool { return s.Library && s.Name == at.File })
}
