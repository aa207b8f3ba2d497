package specs

// Limit is what a product does with a value that it does not support. It applies however
// the value is set, also in a search for a threshold.
type Limit struct {
	Flag string `yaml:"flag"`
	// Min and Max bound a duration; either may be empty. They are expressions, as in a
	// spec, and see the values that earlier limits leave. Min wins over Max.
	Min string `yaml:"min"`
	Max string `yaml:"max"`
	// MinOption names an option that the spec has no duration for, and whose value is the Min.
	MinOption string `yaml:"min-option"`
	// Value is a value of a parameter that the product does not have.
	Value string `yaml:"value"`
	// Refused says why such a value is an error. If it is empty, the product clamps the
	// duration, and so does the check.
	Refused string `yaml:"refused"`
	// When limits it to checks with these parameters, as in [Caveat.When].
	When map[string]string `yaml:"when"`
}

// LimitsFor returns the limits of a check with these parameters, and these values of the options
// that [Option.Loop] marks.
func (e Entry) LimitsFor(params, options map[string]string) (applying []Limit) {
	for _, limit := range e.Limits {
		if limit.MinOption != "" {
			limit.Min = options[limit.MinOption]
		}
		lacksOption := limit.MinOption != "" && limit.Min == ""
		if !lacksOption && hasAll(params, limit.When) {
			applying = append(applying, limit)
		}
	}
	return applying
}

// A FixedInterval is a duration that a product has no setting for, so that it always has the value in
// [Entry.Durations]. A mere default, or an interval that the user's own code chooses, is not fixed.
//
// A check that is given another value takes the longer of the two, and so covers both. Therefore the
// spec may use the duration only as a latest time.
type FixedInterval struct {
	Fact string            `yaml:"fact"` // a clause: "etcd's Go client always renews at a third of the TTL"
	When map[string]string `yaml:"when"` // as in [Limit.When]
}

// FixedInterval returns the clause that says how the product fixes a duration, with params overriding
// the entry's own. It returns "" if the user can set that duration.
func (e Entry) FixedInterval(flag string, params map[string]string) (fact string) {
	fixed, isListed := e.FixedIntervals[flag]
	if !isListed || !hasAll(overlay(e.Params, params), fixed.When) {
		return ""
	}
	return fixed.Fact
}

// TakesRenewalInterval reports whether advice may ask for the interval with --renew, if the spec has that
// flag. It may if only some of the product's ways to renew have a fixed one.
func (e Entry) TakesRenewalInterval() bool {
	fixed, isListed := e.FixedIntervals["renew"]
	isAlwaysFixed := isListed && fixed.When == nil
	return !isAlwaysFixed && e.Refuses["renew"] == ""
}

// Refusal returns the setting that the lock refuses if a flag has this value, as a user would type it,
// and the reason. Both are empty if [Entry.Refuses] has none.
func (e Entry) Refusal(flag, value string) (setting, reason string) {
	for _, key := range []string{flag, flag + " " + value} {
		if reason := e.Refuses[key]; reason != "" {
			return "--" + key, reason
		}
	}
	return "", ""
}
