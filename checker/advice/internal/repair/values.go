package repair

import (
	"slices"
	"strings"
	"time"

	"lockcheck/checker/plan"
	"lockcheck/checker/plan/subject"
	"lockcheck/checker/plan/subject/relevance"
	"lockcheck/checker/report/phrase"
	"lockcheck/model/murphi"
)

// reliedOn returns a clause for a repair's title with the default durations that the repair brings
// into a check, or "". A watchdog that is SAFE at a third of the lease can fail at half of it.
func reliedOn(check *plan.Plan, change params) string {
	givesDuration := slices.ContainsFunc(check.Settings.Durations, func(d murphi.DurationSetting) bool { return check.Given(d.Flag) })
	if !check.Request.Timed && !givesDuration { // no duration affects the verdict
		return ""
	}

	faultSizes := subject.SizeFlags(check.Model, subject.ClockJump)
	for _, bound := range subject.Bounds {
		faultSizes = append(faultSizes, check.FlagOf(bound.Role))
	}

	var values []string
	for _, d := range relevance.DurationsAddedBy(&check.Config, change) {
		isChosen := check.Given(d.Flag) || change[d.Flag] != ""
		isFixed := check.Entry.FixedInterval(d.Flag, subject.Merged(check.Settings.Params, change)) != "" // the product has no such setting
		if !isChosen && !isFixed && !slices.Contains(faultSizes, d.Flag) {
			values = append(values, describeValue(d))
		}
	}
	if values == nil {
		return ""
	}
	return ", with " + phrase.And(values)
}

// describeValue returns a phrase such as "10s for the interval between renewals (--renew)".
func describeValue(d murphi.DurationSetting) string {
	value := d.Text
	if d.Dimension == murphi.TimeSpan && !d.Value.IsInt() { // such as a third of 8s
		nanoseconds, _ := d.Value.Float64()
		if rounded := time.Duration(nanoseconds).Truncate(time.Millisecond); rounded > 0 {
			value = "about " + rounded.String()
		}
	}

	isNounPhrase := d.Ann.Meaning != "" && !strings.HasPrefix(d.Ann.Meaning, "how ")
	if !isNounPhrase {
		return "--" + d.Flag + " " + value + " in this check"
	}
	return value + " for " + d.Ann.Meaning + " (--" + d.Flag + ")"
}
