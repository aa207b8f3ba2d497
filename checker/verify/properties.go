package verify

import (
	"errors"
	"fmt"
	"slices"
	"strconv"

	"lockcheck/checker"
	"lockcheck/checker/internal/search/property"
	"lockcheck/checker/report"
	"lockcheck/checker/report/phrase"
	"lockcheck/checker/verify/internal/advice/availability"
	"lockcheck/checker/verify/internal/subject"
	"lockcheck/model/murphi"
	"lockcheck/model/murphi/syntax"
)

// selectProperties decides which properties are checked and records why the
// others are not. Only the request, the catalogue entry and the annotations
// count; a property's name has no meaning.
func (p *Plan) selectProperties() error {
	declared := murphi.Properties(p.Model, p.Settings)
	p.applyReleasedConditions(declared)
	if err := p.requireReportedAccess(declared); err != nil {
		return err
	}
	named, err := p.namedProperties(declared)
	if err != nil {
		return err
	}
	p.Properties, p.skipped = []string{}, nil
	checked := map[string]bool{}
	for _, q := range declared {
		if q.Rule.Absent {
			continue
		}
		if skip := p.skipReason(q, named); skip.Reason != "" {
			p.skipped = append(p.skipped, skip)
		} else if !checked[q.Name] { // properties that share a name are checked as one
			checked[q.Name] = true
			p.Properties = append(p.Properties, q.Name)
		}
	}
	for _, name := range p.recipe.Untracked {
		if checked[name] { // it would always hold
			return &checker.InternalError{Model: p.Target.Name, Reason: "the model does not track " + name}
		}
	}
	p.skipped = slices.DeleteFunc(p.skipped, func(s report.Skipped) bool { return checked[s.Name] })
	// What the user added or named comes first, in the order given.
	first := slices.Concat(p.addedInvariants(), named)
	slices.SortStableFunc(p.Properties, func(a, b string) int { return position(first, a) - position(first, b) })
	return p.selectLeadsTo(named)
}

// requireReportedAccess refuses a model that does not report its job's write or read to its observer.
// The result would otherwise be a SAFE for that job, although nothing has judged it.
func (p *Plan) requireReportedAccess(declared []murphi.PropertyInfo) error {
	flag := p.Target.FlagOf("workload")
	selectsProperties := len(p.Request.Properties) > 0 && !p.allProperties()
	for _, q := range declared {
		switch {
		case !q.Rule.Uncalled:
		case q.Name == "no-lost-update" && p.Settings.Params[flag] == "rmw":
			return &RequestError{flag, "rmw", fmt.Errorf("%s: --%s rmw needs %s", p.Target.Name, flag, q.Needs)}
		case q.Name == "no-stale-write" && !selectsProperties:
			return &RequestError{"property", "", fmt.Errorf("%s: %s needs %s; if the job writes nothing, select other properties with --property", p.Target.Name, q.Name, q.Needs)}
		}
	}
	return nil
}

// skipReason says why a property is not checked; Reason is empty if it is.
func (p *Plan) skipReason(q murphi.PropertyInfo, named []string) report.Skipped {
	skip := report.Skipped{Name: q.Name}
	switch {
	case slices.Contains(p.addedInvariants(), q.Name):
	case q.Vacuous:
		skip.Reason = "needs " + q.Needs
	case p.Request.Timed && q.Rule.Prop == murphi.Liveness:
		skip.Reason, skip.Flags = "not checked in bounded time", "--timing any"
	case p.Request.Prove && q.Rule.Prop == murphi.Liveness:
		skip.Reason, skip.Flags = "a proof covers safety only", "lockcheck check"
	case p.allProperties() || slices.Contains(named, q.Name):
	case isExtra(q.Rule): // not deselected, because no request needs it
		skip.Reason = "not checked by default"
	case len(p.Request.Properties) > 0:
		skip.Reason, skip.Deselected = "not requested", true
	case len(named) > 0 || !q.Default:
		skip.Reason = "not checked by default"
	}
	return skip
}

func (p *Plan) allProperties() bool { return slices.Contains(p.Request.Properties, "all") }

// noDeadlock is the implicit property that deadlock detection decides.
const noDeadlock = "no-deadlock"

// requestsDeadlock reports whether the request names that property, and not one
// of the model's own with the same name.
func (p *Plan) requestsDeadlock() bool {
	return slices.ContainsFunc(p.Request.Properties, func(name string) bool { return fold(name) == noDeadlock }) &&
		!slices.ContainsFunc(p.Model.Properties, func(r *murphi.Rule) bool { return fold(r.Title) == noDeadlock })
}

// addedInvariants returns the names of the request's invariants, which the
// loader appends to the model.
func (p *Plan) addedInvariants() []string {
	var names []string
	for _, r := range p.Model.Properties[len(p.Model.Properties)-len(p.Request.Invariants):] {
		names = append(names, r.Title)
	}
	return names
}

// namedProperties validates and returns the properties that the request names,
// or else those that the model selects or the catalogue entry names. Those that the
// model does not declare go to p.implicit.
func (p *Plan) namedProperties(declared []murphi.PropertyInfo) ([]string, error) {
	var names []string
	for _, q := range declared {
		names = append(names, q.Name)
	}
	requested := p.Request.Properties
	switch selection := subject.Selection(p.Model); {
	case len(requested) == 0 && selection != nil:
		for _, name := range selection.Properties {
			if !slices.Contains(names, name) {
				return nil, fmt.Errorf("%s: annotation selects: %w", p.Target.Name, phrase.Unknown("property", name, names))
			}
		}
		return selection.Properties, nil
	case len(requested) == 0:
		promised := p.Target.entry().Properties
		for _, name := range promised {
			if !slices.Contains(names, name) {
				return nil, fmt.Errorf("the catalogue lists property %s for %s, but its spec does not declare it", name, p.Target.Name)
			}
		}
		return promised, nil
	case p.allProperties() && len(requested) > 1:
		return nil, &RequestError{"property", "all", errors.New("--property all cannot be combined with other properties")}
	case p.allProperties():
		return nil, nil
	}
	implicit := []string{"no-run-time-error", noDeadlock}
	for _, a := range p.Model.Asserts {
		implicit = append(implicit, a.Message)
	}
	var named []string
	p.implicit = nil
	for _, typed := range requested {
		name := respell(typed, slices.Concat(names, implicit, subject.LeadsToNames(p.Model)))
		var err error
		switch i := slices.Index(names, name); {
		case i >= 0 && declared[i].Vacuous:
			err = fmt.Errorf("%s: %s does not apply here: it needs %s", p.Target.Name, name, declared[i].Needs)
		case i >= 0 && p.Request.Timed && declared[i].Rule.Prop == murphi.Liveness:
			err = fmt.Errorf("%s: %s is a liveness property, and those are not checked in bounded time; omit it, or use --timing any", p.Target.Name, name)
		case i >= 0 && p.Request.Prove && declared[i].Rule.Prop == murphi.Liveness:
			err = fmt.Errorf("%s: %s is a liveness property, and a proof covers safety only", p.Target.Name, name)
		case i >= 0, p.Request.Fair && slices.Contains(subject.LeadsToNames(p.Model), name):
			named = append(named, name)
		case slices.Contains(subject.LeadsToNames(p.Model), name):
			err = fmt.Errorf("%s is a leads-to property; it needs check --fair", name)
		case name == noDeadlock && p.Deadlock == checker.DeadlockOff:
			err = fmt.Errorf("%s cannot be checked with --deadlock off, with --timing bounded or in a proof", name)
		case slices.Contains(coverNames(p.Model), name):
			err = fmt.Errorf("%q is a cover, not a property; covers are always evaluated", name)
		case p.Target.Entry != nil && availability.FlagFor(name) != "":
			err = fmt.Errorf("%s is the property of --%s, which is not given", name, availability.FlagFor(name))
		case !slices.Contains(implicit, name):
			err = fmt.Errorf("%s has %w", p.Target.Name, phrase.Unknown("property", name, names))
		default:
			p.implicit = append(p.implicit, name)
		}
		if err != nil {
			return nil, &RequestError{"property", typed, err}
		}
	}
	return named, nil
}

// requireClients refuses a requested property that so few clients cannot violate. It is not for
// derived checks, which may name all the default properties.
func (p *Plan) requireClients() error {
	flag := p.Target.FlagOf("clients")
	clients, err := strconv.Atoi(p.Settings.Params[flag])
	if err != nil || p.Request.Prove || p.Request.AnyClients != "" {
		return nil
	}
	for _, typed := range p.Request.Properties {
		for _, r := range p.Model.Properties {
			if r.Ann.MinClients > clients && r.Title == respell(typed, p.Properties) {
				return &RequestError{"property", typed, fmt.Errorf("%s: %s does not apply here: it needs --%s %d or more", p.Target.Name, r.Title, flag, r.Ann.MinClients)}
			}
		}
	}
	return nil
}

func coverNames(m *syntax.Model) []string {
	var names []string
	for _, r := range m.Properties {
		if r.Prop == murphi.Cover && !r.Uncalled {
			names = append(names, r.Title)
		}
	}
	return names
}

// selectCover makes the negation of the requested cover the only property, so
// that its counterexample is a shortest trace to the cover.
func (p *Plan) selectCover() error {
	covers := coverNames(p.Model)
	name := respell(p.Request.Cover, covers)
	if !slices.Contains(covers, name) {
		return &RequestError{"cover", name, fmt.Errorf("%s has %w", p.Target.Name, phrase.Unknown("cover", name, covers))}
	}
	for _, r := range p.Model.Properties {
		if r.Prop == murphi.Cover && r.Title == name {
			not := &murphi.Unary{Span: r.Expr.Place(), Op: murphi.Not, X: r.Expr}
			not.SetType(murphi.Boolean)
			r.Prop, r.Expr = murphi.Invariant, not
		}
	}
	p.Request.Cover, p.Properties = name, []string{name}
	return nil
}

// sortBySeverity puts the results in the order of p.Properties, followed by the
// implicit properties. A failing step precedes other violations, which it may cause. But the user who
// names an invariant asks for its run, which a write without the lock cannot be part of.
func (p *Plan) sortBySeverity(res *checker.Result) {
	slices.SortStableFunc(res.Properties, func(a, b checker.PropertyResult) int {
		return position(p.Properties, a.Name) - position(p.Properties, b.Name)
	})
	violated := func(q checker.PropertyResult) bool { return q.Decision == checker.Violated }
	if i := slices.IndexFunc(res.Properties, report.FailsStep); i >= 0 {
		failure, first := res.Properties[i], slices.IndexFunc(res.Properties, violated)
		if report.WritesWithoutLock(failure) && p.namesInvariant(res.Properties[first]) {
			return
		}
		res.Properties = slices.Insert(slices.Delete(res.Properties, i, i+1), first, failure)
	}
}

// namesInvariant reports whether the request selects a property by its name, and that is an invariant.
func (p *Plan) namesInvariant(q checker.PropertyResult) bool {
	isNamed := func(typed string) bool { return fold(typed) == fold(q.Name) }
	return q.Kind == property.Invariant && slices.ContainsFunc(p.Request.Properties, isNamed)
}

// dropUncalledCovers removes the covers that are about a procedure which the model does not use.
func (p *Plan) dropUncalledCovers(res *checker.Result) {
	for _, r := range p.Model.Properties {
		i := slices.IndexFunc(res.Covers, func(c checker.CoverResult) bool { return c.Name == r.Title })
		if r.Uncalled && i >= 0 {
			res.Covers = slices.Concat(res.Covers[:i], res.Covers[i+1:]) // results may share the list
		}
	}
}

// position returns the index of name in names, or len(names) if it is absent.
func position(names []string, name string) int {
	if i := slices.Index(names, name); i >= 0 {
		return i
	}
	return len(names)
}
