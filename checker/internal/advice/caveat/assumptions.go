package caveat

import (
	"math/big"
	"slices"
	"strings"

	"lockcheck/checker/internal/advice/relevance"
	"lockcheck/checker/internal/advice/subject"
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

// faultRestriction returns the restriction that the model declares or the parameters impose, or
// else the entry's own, unless the request lifts it.
func (c check) faultRestriction() string {
	for _, r := range c.Model.Head.Restrictions {
		if c.hasParams(subject.ParamMap(r.Params)) && (!r.Untimed || !c.Asked.Timed) && (r.Kinds == nil || c.enables(r.Kinds)) {
			return r.Text
		}
	}
	e, params := c.Entry, c.Settings.Params
	for _, r := range e.RestrictedBy {
		if c.hasParams(r.Params) && (!r.Untimed || !c.Asked.Timed) {
			return r.Text
		}
	}
	if len(e.Assumes.Unless) > 0 && !e.Assumes.Applies(params) {
		return ""
	}
	return e.Restriction
}

// restricted is restriction as a mark, unless it concerns only disabled faults.
func (c check) restricted() report.Qualifier {
	text := c.restriction()
	if text == "" || text == c.Entry.Restriction && c.Entry.Restricts != nil && !c.enables(c.Entry.Restricts) {
		return report.Qualifier{}
	}
	return report.Qualifier{Mark: report.Restricted, Why: text}
}

func (c check) hasParams(params map[string]string) bool {
	for flag, value := range params {
		if c.Settings.Params[flag] != value {
			return false
		}
	}
	return true
}

func (c check) assumptions() report.CaveatList {
	declared := c.Entry.CaveatsFor(c.Settings.Params, c.faultKinds(), c.Properties, c.Asked.Timed)
	for _, d := range c.Entry.Caveats {
		if c.hasShortDurations(d) {
			declared = append(declared, d)
		}
	}
	all := slices.Concat(c.defaultDurations(), c.jobTimeScope(), c.mainAssumption(), FromCatalogue(declared))
	// An entry that is fenced only by a flag has no precondition about that in the catalogue.
	guard := c.FlagOf("guard")
	if c.Library && c.Fenced(c.Settings.Params) && c.Settings.Params[guard] != c.DefaultOf(guard) && len(all.Of(report.CaveatPrecondition)) == 0 {
		all = append(all, report.Assumption(report.CaveatPrecondition, "storage checks the token atomically with every write", ""))
	}
	if s := subject.Selection(c.Model); s != nil && !slices.ContainsFunc(c.Properties, func(name string) bool { return !slices.Contains(s.Properties, name) }) {
		all = slices.Insert(all, 0, report.Assumption(report.CaveatPrecondition, s.Assumes, ""))
	}
	if c.enables([]string{"delay"}) {
		return append(all, c.awaitedWrite()...)
	}
	return append(all, c.deadHoldersWrite()...)
}

// hasShortDurations reports whether a caveat has [specs.Caveat.Below], and applies.
func (c check) hasShortDurations(caveat specs.Caveat) bool {
	for flag, limit := range caveat.Below {
		if d, ok := c.DurationOf(flag); !ok || d.Value.Cmp(big.NewRat(int64(limit), 1)) >= 0 {
			return false
		}
	}
	for flag, given := range caveat.Given {
		if c.Given(flag) != given {
			return false
		}
	}
	return caveat.Below != nil && c.Asked.Timed
}

// mainAssumption states the catalogue's. If the request overrides a product's
// parameters, that may no longer fit, so it states the model's own.
func (c check) mainAssumption() report.CaveatList {
	a := c.Entry.Assumes
	if c.Entry.Base != "" && !c.hasParams(c.Entry.Params) {
		a.That, a.Unless, a.Untimed = strings.Join(c.Model.Head.Untimed, "; "), nil, true
	}
	kind, more := report.CaveatAssumed, ""
	switch {
	case !a.Applies(c.Settings.Params) || a.Untimed && c.Asked.Timed:
		return nil
	case len(a.Unless) > 0:
		more = "To drop this assumption, use " + phrase.Flags(a.Unless) + "."
	case !a.Untimed:
		kind = report.CaveatPrecondition
	}
	return report.CaveatList{report.Assumption(kind, a.That, more)}
}

// defaultDurations lists the durations of a timed check that come neither from the user
// nor from the product's source.
func (c check) defaultDurations() report.CaveatList {
	if !c.Asked.Timed {
		return nil
	}
	var flags, clauses []string
	for _, d := range relevance.UsedDurations(c.Config) {
		_, faultOn := c.BoundedFault(d.Flag)
		boundsFault := d.Flag == c.BoundFlag("pause") || d.Flag == c.BoundFlag("delay")
		if c.isExample(d) && !c.Given(d.Flag) && (faultOn || !boundsFault) {
			flags, clauses = append(flags, "--"+d.Flag+" "+d.Text), append(clauses, c.assumedValue(d))
		}
	}
	if flags == nil {
		return nil
	}
	if len(clauses) > 1 && !c.Survey { // the result has a sentence on how long the work may take
		if i := slices.Index(flags, "--work 0s"); i >= 0 {
			clauses = slices.Delete(clauses, i, i+1)
		}
	}
	text := "SAFE assumes values that you did not give: " + strings.Join(flags, ", ") + "."
	return report.CaveatList{{Kind: report.CaveatAssumed, Text: text, Brief: strings.Join(clauses, ", ")}}
}

// assumedValue says in a few words what the value of a duration means.
func (c check) assumedValue(d murphi.DurationSetting) string {
	zero := map[string]string{
		"work": "instant work", "shutdown": "the work stops at once", "buffer": "no buffering",
		c.FlagOf("drift"): "equal clock rates", c.FlagOf("travel"): "no latency",
	}
	switch {
	case d.Value.Sign() == 0 && zero[d.Flag] != "":
		return zero[d.Flag] + " (--" + d.Flag + ")"
	case d.Flag == c.FlagOf("lease"):
		return "a lease of " + d.Text + " (--" + d.Flag + ")"
	}
	return "--" + d.Flag + " " + d.Text
}

func (c check) isExample(d murphi.DurationSetting) bool {
	value, listed := c.Entry.Durations[d.Flag]
	if !listed {
		value = d.Ann.Default.String()
	}
	_, formula := d.Parse(value)
	return c.inLibrary(d.Ann.Start) && formula == nil && c.Entry.Sources[d.Flag] == ""
}

// inLibrary reports whether a declaration is the library's rather than the user's.
func (c check) inLibrary(at syntax.Pos) bool {
	return c.Library || slices.ContainsFunc(c.Model.Sources, func(s *syntax.Source) bool { return s.Library && s.Name == at.File })
}
