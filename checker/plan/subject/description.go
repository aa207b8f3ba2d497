package subject

import (
	"maps"
	"slices"

	"lockcheck/model/murphi"
	"lockcheck/model/murphi/roles"
	"lockcheck/model/murphi/syntax"
	"lockcheck/specs"
)

// Describe returns the one description of a lock that all advice reads: the facts that the
// catalogue has, which may be none, merged with the annotations of the model.
func Describe(m *syntax.Model, facts specs.Entry) specs.Entry {
	// One spec models many locks, so an entry's repairs replace those of its spec.
	if len(facts.Repairs) == 0 {
		facts.Repairs = declaredRepairs(m)
	}

	var restrictions []specs.Restriction
	for _, r := range m.Head.Restrictions {
		restrictions = append(restrictions, specs.Restriction{Params: ParamMap(r.Params), Text: r.Text, Untimed: r.Untimed, Faults: r.Kinds})
	}
	facts.RestrictedBy = append(restrictions, facts.RestrictedBy...)

	if len(m.Head.Exemptions) > 0 {
		exemptions := declaredExemptions(m)
		maps.Copy(exemptions, facts.NotApplicable)
		facts.NotApplicable = exemptions
	}
	return facts
}

// Inherited returns the facts of a library entry that a model with `based-on` shares.
//
// The user may have edited anything, so the model inherits only what warns, holds advice back or
// words it. Whatever makes a lock look safer must be in its own text, or be checked again. For
// example, Redlock is immune to a failover because it has no replicas, which an edit can add.
func Inherited(m *syntax.Model, original specs.Entry) specs.Entry {
	facts := specs.Entry{
		Assumes:       original.Assumes,
		Caveats:       original.Caveats,
		Conditions:    original.Conditions,
		SameJob:       original.SameJob,
		NoToken:       original.NoToken,
		Token:         original.Token,
		UndoTitles:    original.UndoTitles,
		Replacement:   original.Replacement,
		Repairs:       declaredRepairs(m),
		NotApplicable: declaredExemptions(m),
	}
	model := &Config{Model: m}

	if roles.Rules(m, roles.AsLibrary) != nil { // the search of a takeover still checks the rest of the model
		facts.Takeover = original.Takeover
		facts.Takeover.Quorum = nil
	}

	for flag, value := range original.Assumes.Unless {
		if !model.Offers(flag, value) { // the flag that dropped the assumption is gone
			facts.Assumes.Unless = nil
		}
	}

	for i, repair := range facts.Repairs {
		same := slices.IndexFunc(original.Repairs, func(r specs.Repair) bool { return maps.Equal(r.Params, repair.Params) })
		if same >= 0 {
			facts.Repairs[i].NotFor = original.Repairs[same].NotFor
			facts.Repairs[i].OnlyFor = original.Repairs[same].OnlyFor
			facts.Repairs[i].When = original.Repairs[same].When
		} else if model.Fenced(repair.Params) { // the user has given the lock a token
			facts.NoToken = false
		}
	}
	return facts
}

// declaredRepairs returns the `repair` annotations of a model.
func declaredRepairs(m *syntax.Model) (repairs []specs.Repair) {
	for _, r := range m.Head.Repairs {
		repairs = append(repairs, specs.Repair{Params: ParamMap(r.Params), Title: r.Title})
	}
	return repairs
}

// declaredExemptions returns the `not-applicable` annotations of a model by kind of fault, except
// those whose `unless` holds with the model's defaults.
func declaredExemptions(m *syntax.Model) map[string]specs.Exemption {
	defaults := map[string]string{}
	for _, param := range murphi.Params(m) {
		defaults[param.Flag] = param.Default
	}

	exemptions := map[string]specs.Exemption{}
	for _, declared := range m.Head.Exemptions {
		reason := specs.Assumption{That: declared.Why, Unless: ParamMap(declared.Unless)}
		if reason.Applies(defaults) {
			exemptions[declared.Kind] = specs.Exemption{Reason: reason.That, Unless: reason.Unless}
		}
	}
	return exemptions
}

// Catalogued reports whether the catalogue describes the lock, because the model is the library's
// or is based on one. An argument about the model's rules needs [Config.Library] instead.
func (c *Config) Catalogued() bool { return c.Library || c.Model.Head.BasedOn != nil }

// Restrictions returns the ways in which the model weakens the check's faults with some parameters,
// such as that a holder never pauses after some step. A SAFE under one of them is marked as
// restricted.
func (c *Config) Restrictions(params map[string]string) (active []specs.Restriction) {
	for _, r := range c.Entry.RestrictedBy {
		replacedByDurations := r.Untimed && c.Request.Timed
		concernsCheck := r.Faults == nil || slices.ContainsFunc(r.Faults, c.Enables)
		if Includes(params, r.Params) && concernsCheck && !replacedByDurations {
			active = append(active, r)
		}
	}
	return active
}
