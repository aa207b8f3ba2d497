package options

import (
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"lockcheck/checker/config/configfile"
	"lockcheck/checker/report"
	"lockcheck/checker/report/phrase"
	"lockcheck/model/murphi"
	"lockcheck/model/murphi/syntax"
	"lockcheck/specs"
)

// maxListed bounds the range of a number that a file can set, since an option lists its values.
const maxListed = 1000

// paramsAndRates returns the settings of a user's model that are not lengths of time, as
// options under the names of their flags.
func paramsAndRates(m *syntax.Model) (all []specs.Option) {
	for _, d := range murphi.Durations(m) {
		if d.Dimension == murphi.Percentage {
			all = append(all, specs.Option{Name: d.Flag, Flag: d.Flag, Generic: true})
		}
	}
	for _, p := range murphi.Params(m) {
		values := p.Values
		if span := p.Hi - p.Lo; values == nil && 0 <= span && span < maxListed {
			for i := range span + 1 {
				values = append(values, strconv.FormatInt(p.Lo+i, 10))
			}
		}
		o := specs.Option{Name: p.Flag, Generic: true, Values: map[string]map[string]string{}}
		for _, value := range values {
			o.Values[strings.ToLower(value)] = map[string]string{p.Flag: value}
		}
		if values != nil {
			all = append(all, o)
		}
	}
	return all
}

// roleName returns the role of a duration as a further key for it, unless that is ambiguous.
func (v Vocabulary) roleName(flag string) []string {
	role := v.roles[flag]
	shared := slices.ContainsFunc(v.Durations, func(other string) bool { return other != flag && v.roles[other] == role })
	if role == "" || shared || hasName(v.Durations, role) || hasName(v.Params, role) {
		return nil
	}
	return []string{role}
}

// reportOtherDurations handles a length of time that stands beside the settings of a user's
// model without being one. Nothing says what the user's application calls the durations that
// were not found, so it may be any of them.
func (v *view) reportOtherDurations(unset []specs.Option) error {
	open := filter(mapped(unset, func(o specs.Option) string { return o.Flag }), func(flag string) bool {
		return slices.Contains(v.Durations, flag) && v.roles[flag] != "max-pause" && v.roles[flag] != "max-delay"
	})
	if !v.usersModel || open == nil {
		return nil
	}
	// Every lock has these in its configuration, so their defaults are no safe guess.
	vital := slices.IndexFunc(open, func(flag string) bool { return v.roles[flag] == "lease" || renewalName.MatchString(flag) })
	accounted := v.accounted()
	for c := range v.candidates {
		isUnreadNeighbour := !accounted[c.Key] && v.parents[c.Key.Parent] && c.Kind == configfile.Literal
		if !isUnreadNeighbour || !v.includes(c) || !isLengthOfTime(c) {
			continue
		}
		c.keys = 1
		place := c.place() + ": " + c.keyName()
		if vital >= 0 && c.Key.Parent != nil { // the top level of a file has the settings of other software too
			return c.errorf("%s is not a setting of the model, but may be meant as %s; give the value, even if it is the default, with --%[2]s", place, open[vital])
		}
		v.addCaveat(report.CaveatAssumed, fmt.Sprintf("%s is not a setting of the model. The result assumes that it does not set %s.", place, phrase.Or(open)))
		break
	}
	return nil
}

// isLengthOfTime reports whether a setting's value or key has a unit of time.
func isLengthOfTime(c candidate) bool {
	unit := ""
	if words := c.key.words; len(words) > 0 {
		unit = unitWords[words[len(words)-1]]
	}
	_, err := Duration(c.Value, unit)
	return err == nil && c.Value != "0"
}

var percentage = regexp.MustCompile(`^[0-9.]+%$`)

// isRate reports whether a value is a percentage for a model's own flag. The model checks
// that the flag takes one.
func isRate(o specs.Option, value string) bool {
	return o.Name == o.Flag && percentage.MatchString(value)
}
