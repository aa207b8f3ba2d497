package resolve

import (
	"errors"
	"fmt"
	"slices"

	"lockcheck/checker"
	"lockcheck/checker/plan/internal/source"
	"lockcheck/checker/plan/subject"
	"lockcheck/checker/report"
	"lockcheck/checker/report/phrase"
	"lockcheck/checker/request"
	"lockcheck/model/murphi"
	"lockcheck/model/murphi/roles"
	"lockcheck/model/murphi/syntax"
)

// A Selection says which properties of a built model a check decides.
type Selection struct {
	Properties []string // those that are checked, the most severe first
	Named      []string // by the request, the model or the catalogue
	Implicit   []string // requested assertions, no-run-time-error and no-deadlock
	Skipped    []report.Skipped
}

// A selector holds the state of one call of [Select].
type selector struct {
	lock      *source.Lock
	req       *request.Request
	untracked []string
	deadlock  checker.Deadlock
	Built
	Selection
}

// Select chooses the properties of a check that looks for the given kind of deadlock.
func Select(lock *source.Lock, req *request.Request, r Recipe, b Built, deadlock checker.Deadlock) (Selection, error) {
	sel := selector{lock: lock, req: req, untracked: r.Untracked, deadlock: deadlock, Built: b}
	err := sel.selectProperties()
	return sel.Selection, err
}

// Deadlock returns the kind of deadlock that a request looks for.
func Deadlock(m *syntax.Model, req *request.Request) checker.Deadlock {
	switch {
	case req.Deadlock != nil:
		return *req.Deadlock
	case !req.Timed && !req.Prove && (!m.Annotated() || RequestsDeadlock(m, req)):
		return checker.DeadlockStuttering
	}
	return checker.DeadlockOff
}

// selectProperties decides which properties are checked and records why the
// others are not. Only the request, the catalogue entry and the annotations
// count; a property's name has no meaning.
func (sel *selector) selectProperties() error {
	declared := murphi.Properties(sel.Model, sel.Settings)
	sel.lock.ApplyReleasedConditions(declared, sel.Settings)
	if err := sel.requireReportedAccess(declared); err != nil {
		return err
	}
	named, err := sel.namedProperties(declared)
	if err != nil {
		return err
	}
	sel.Properties = []string{}
	checked := map[string]bool{}
	for _, q := range declared {
		if q.Rule.Absent {
			continue
		}
		if skip := sel.skipReason(q, named); skip.Reason != "" {
			sel.Skipped = append(sel.Skipped, skip)
		} else if !checked[q.Name] { // properties that share a name are checked as one
			checked[q.Name] = true
			sel.Properties = append(sel.Properties, q.Name)
		}
	}
	for _, name := range sel.untracked {
		if checked[name] { // it would always hold
			return &checker.InternalError{Model: sel.lock.Name, Reason: "the model does not track " + name}
		}
	}
	sel.Skipped = slices.DeleteFunc(sel.Skipped, func(s report.Skipped) bool { return checked[s.Name] })
	// What the user added or named comes first, in the order given.
	first := slices.Concat(AddedInvariants(sel.Model, sel.req), named)
	slices.SortStableFunc(sel.Properties, func(a, b string) int { return Position(first, a) - Position(first, b) })
	sel.Named = named
	return nil
}

// requireReportedAccess refuses a model that does not report its job's write or read to its observer.
// The result would otherwise be a SAFE for that job, although nothing has judged it.
func (sel *selector) requireReportedAccess(declared []murphi.PropertyInfo) error {
	flag := roles.Flag(sel.lock.Model, "workload")
	selectsProperties := len(sel.req.Properties) > 0 && !request.AllProperties(sel.req)
	for _, q := range declared {
		switch {
		case !q.Rule.Uncalled:
		case q.Name == "no-lost-update" && sel.Settings.Params[flag] == "rmw":
			return request.Invalid(flag, "rmw", fmt.Errorf("%s: --%s rmw needs %s", sel.lock.Name, flag, q.Needs))
		case q.Name == "no-stale-write" && !selectsProperties:
			return request.Invalid("property", "", fmt.Errorf("%s: %s needs %s; if the job writes nothing, select other properties with --property", sel.lock.Name, q.Name, q.Needs))
		}
	}
	return nil
}

// skipReason says why a property is not checked; Reason is empty if it is.
func (sel *selector) skipReason(q murphi.PropertyInfo, named []string) report.Skipped {
	skip := report.Skipped{Name: q.Name}
	switch {
	case slices.Contains(AddedInvariants(sel.Model, sel.req), q.Name):
	case q.Vacuous:
		skip.Reason = "needs " + q.Needs
	case sel.req.Timed && q.Rule.Prop == syntax.Liveness:
		skip.Reason, skip.Flags = "not checked in bounded time", request.UntimedFlags(sel.req)
	case sel.req.Prove && q.Rule.Prop == syntax.Liveness:
		skip.Reason, skip.Flags = "a proof covers safety only", "lockcheck check"
	case request.AllProperties(sel.req) || slices.Contains(named, q.Name):
	case isExtra(q.Rule): // not deselected, because no request needs it
		skip.Reason = "not checked by default"
	case len(sel.req.Properties) > 0:
		skip.Reason, skip.Deselected = "not requested", true
	case len(named) > 0 || !q.Default:
		skip.Reason = "not checked by default"
	}
	return skip
}

// noDeadlock is the implicit property that deadlock detection decides.
const noDeadlock = "no-deadlock"

// namedProperties validates and returns the properties that the request names,
// or else those that the model selects or the catalogue entry names. Those that the
// model does not declare go to sel.Implicit.
func (sel *selector) namedProperties(declared []murphi.PropertyInfo) ([]string, error) {
	var names []string
	for _, q := range declared {
		names = append(names, q.Name)
	}
	requested := sel.req.Properties
	switch selection := subject.Selection(sel.Model); {
	case len(requested) == 0 && selection != nil:
		for _, name := range selection.Properties {
			if !slices.Contains(names, name) {
				return nil, fmt.Errorf("%s: annotation selects: %w", sel.lock.Name, phrase.Unknown("property", name, names))
			}
		}
		return selection.Properties, nil
	case len(requested) == 0:
		promised := sel.lock.Facts().Properties
		for _, name := range promised {
			if !slices.Contains(names, name) {
				return nil, fmt.Errorf("the catalogue lists property %s for %s, but its spec does not declare it", name, sel.lock.Name)
			}
		}
		return promised, nil
	case request.AllProperties(sel.req) && len(requested) > 1:
		return nil, request.Invalid("property", "all", errors.New("--property all cannot be combined with other properties"))
	case request.AllProperties(sel.req):
		return nil, nil
	}
	implicit := []string{"no-run-time-error", noDeadlock}
	for _, a := range sel.Model.Asserts {
		implicit = append(implicit, a.Message)
	}
	var named []string
	for _, typed := range requested {
		name := subject.Respell(typed, slices.Concat(names, implicit, subject.LeadsToNames(sel.Model)))
		var err error
		switch i := slices.Index(names, name); {
		case i >= 0 && declared[i].Vacuous:
			err = fmt.Errorf("%s: %s does not apply here: it needs %s", sel.lock.Name, name, declared[i].Needs)
		case i >= 0 && sel.req.Timed && declared[i].Rule.Prop == syntax.Liveness:
			err = fmt.Errorf("%s: %s is a liveness property, and those are not checked in bounded time; omit it, or use --timing any", sel.lock.Name, name)
		case i >= 0 && sel.req.Prove && declared[i].Rule.Prop == syntax.Liveness:
			err = fmt.Errorf("%s: %s is a liveness property, and a proof covers safety only", sel.lock.Name, name)
		case i >= 0, sel.req.Fair && slices.Contains(subject.LeadsToNames(sel.Model), name):
			named = append(named, name)
		case slices.Contains(subject.LeadsToNames(sel.Model), name):
			err = fmt.Errorf("%s is a leads-to property; it needs check --fair", name)
		case name == noDeadlock && sel.deadlock == checker.DeadlockOff:
			err = fmt.Errorf("%s cannot be checked with --deadlock off, with --timing bounded or in a proof", name)
		case slices.Contains(coverNames(sel.Model), name):
			err = fmt.Errorf("%q is a cover, not a property; covers are always evaluated", name)
		case sel.lock.Entry != nil && subject.RequirementFlag(name) != "":
			err = fmt.Errorf("%s is the property of --%s, which is not given", name, subject.RequirementFlag(name))
		case !slices.Contains(implicit, name):
			err = fmt.Errorf("%s has %w", sel.lock.Name, phrase.Unknown("property", name, names))
		default:
			sel.Implicit = append(sel.Implicit, name)
		}
		if err != nil {
			return nil, request.Invalid("property", typed, err)
		}
	}
	return named, nil
}

func coverNames(m *syntax.Model) []string {
	var names []string
	for _, r := range m.Properties {
		if r.Prop == syntax.Cover && !r.Uncalled {
			names = append(names, r.Title)
		}
	}
	return names
}

// Position returns the index of name in names, or len(names) if it is absent.
func Position(names []string, name string) int {
	if i := slices.Index(names, name); i >= 0 {
		return i
	}
	return len(names)
}

// Cover makes the negation of the requested cover the only property, so
// that its counterexample is a shortest trace to the cover. It modifies m, and returns the
// name as m spells it.
func Cover(lock *source.Lock, m *syntax.Model, typed string) (string, error) {
	covers := coverNames(m)
	name := subject.Respell(typed, covers)
	if !slices.Contains(covers, name) {
		return "", request.Invalid("cover", name, fmt.Errorf("%s has %w", lock.Name, phrase.Unknown("cover", name, covers)))
	}
	for _, r := range m.Properties {
		if r.Prop == syntax.Cover && r.Title == name {
			not := &syntax.Unary{Span: r.Expr.Place(), Op: syntax.Not, X: r.Expr}
			not.SetType(syntax.Boolean)
			r.Prop, r.Expr = syntax.Invariant, not
		}
	}
	return name, nil
}

// RequestsDeadlock reports whether the request names that property, and not one
// of the model's own with the same name.
func RequestsDeadlock(m *syntax.Model, req *request.Request) bool {
	return slices.ContainsFunc(req.Properties, func(name string) bool { return subject.Fold(name) == noDeadlock }) &&
		!slices.ContainsFunc(m.Properties, func(r *syntax.Rule) bool { return subject.Fold(r.Title) == noDeadlock })
}

// AddedInvariants returns the names of the request's invariants, which the
// loader appends to the model.
func AddedInvariants(m *syntax.Model, req *request.Request) []string {
	var names []string
	for _, r := range m.Properties[len(m.Properties)-len(req.Invariants):] {
		names = append(names, r.Title)
	}
	return names
}
