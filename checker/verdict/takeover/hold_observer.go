package takeover

import (
	_ "embed"
	"slices"

	"lockcheck/checker/internal/subject"
	"lockcheck/model/murphi/syntax"
)

// The parts of the observer that follows the lock of a crashed holder.
var (
	//go:embed observer/hold-variables.murphi
	holdVariables string
	//go:embed observer/hold-procedures.murphi
	holdProcedures string
	//go:embed observer/hold-rules.murphi
	holdRules string
	//go:embed observer/hold-shown.murphi
	holdShown string
)

// The observer's invariants. Each is named after the run that violates it. An open step is one whose
// delay has no upper bound.
const (
	anyError      = "takeover-any-error" // a run-time error violates every property
	holderCrashes = "takeover-holder-crashes"
	endsWithCrash = "takeover-ends-with-crash"
	standsLate    = "takeover-late"
	otherTakesIt  = "takeover-other-takes-it"
	lateAlone     = "takeover-late-alone"      // the lock stands late, without any open step
	othersProlong = "takeover-others-prolong"  // it stands late, and only other clients took open steps
	timerEndsLate = "takeover-timer-ends-late" // it is freed late, without any open step
	openExpiry    = "takeover-open-expiry"     // it stands late without any open step, and is freed after one
)

// holdInvariants returns all of them.
func holdInvariants() []string {
	return []string{anyError, holderCrashes, endsWithCrash, standsLate, otherTakesIt, lateAlone, othersProlong, timerEndsLate, openExpiry}
}

// addHoldObserver adds the observer to an unchecked model. client names its type of clients. The observer
// follows the crashes of rules that have exactly one client as a parameter, and reports whether all have.
//
// Without [observeSteps] it knows only whether a lock stands at the deadline.
func addHoldObserver(m *syntax.Model, client string) (followsAll bool) {
	followsAll = true
	clientTypes := namesOfType(m, client)
	inspectSteps(m, clientTypes, func(r *syntax.Rule, clients []string) {
		if isFollowedCrash(r, clients) {
			r.Body = slices.Insert(r.Body, 0, subject.Call("takeover_crash", clients[0]))
		} else if subject.IsFault(r, "crash") {
			followsAll = false
		}

		r.Guard = guardAnd(r.Guard, "takeover_goes_on()")
		if r.HasRole("acquire") && len(clients) == 1 {
			r.Guard = guardAnd(r.Guard, "takeover_may_acquire("+clients[0]+")")
		}
	})

	declarations, rules := subject.SplitRules(m)
	variables := subject.ParseObserver(holdVariables, client)
	declarations = slices.Insert(declarations, instrumentGrant(declarations, clientTypes), variables.Items...)
	m.Head.Durations = append(m.Head.Durations, variables.Head.Durations...)
	m.Items = slices.Concat(declarations, subject.ParseObserver(holdProcedures, client).Items, rules, subject.ParseObserver(holdRules, client).Items)
	return followsAll
}

// observeSteps makes the rules of an unchecked model report to the observer, which is added afterwards.
func observeSteps(m *syntax.Model, client string) {
	inspectSteps(m, namesOfType(m, client), func(r *syntax.Rule, clients []string) {
		if !isFollowedCrash(r, clients) {
			r.Body = append(stepCalls(r, clients), r.Body...)
		}
	})
}

// inspectSteps visits each rule that is a step, with the names of its parameters that are clients.
func inspectSteps(m *syntax.Model, clientTypes []string, visit func(r *syntax.Rule, clients []string)) {
	syntax.InspectRules(m.Items, nil, func(r *syntax.Rule, params []*syntax.Quantifier) {
		if r.Kind == syntax.SimpleRule {
			visit(r, paramsOfType(params, clientTypes))
		}
	})
}

func isFollowedCrash(r *syntax.Rule, clients []string) bool {
	return subject.IsFault(r, "crash") && len(clients) == 1
}

// stepCalls returns the calls that tell the observer whose step a rule is, whether it is an expiry, and
// whether it has an upper bound.
func stepCalls(r *syntax.Rule, clients []string) []syntax.Stmt {
	calls := []syntax.Stmt{subject.Call("takeover_step")}
	for _, client := range clients {
		calls = append(calls, subject.Call("takeover_step_of", client))
	}
	if r.HasRole("expire") {
		calls = append(calls, subject.Call("takeover_expiry"))
	}
	if isOpen := r.Ann.Delay == nil || r.Ann.Delay.Latest == nil; isOpen {
		calls = append(calls, subject.Call("takeover_wait"))
	}
	return calls
}

// instrumentGrant makes note_grant(c) call takeover_grant first. It returns the index of that procedure,
// or the number of declarations if there is none.
func instrumentGrant(declarations []syntax.Item, clientTypes []string) int {
	for i, item := range declarations {
		f, isFunc := item.(*syntax.Func)
		isGrant := isFunc && f.Name == "note_grant" && len(f.Params) == 1
		if isGrant && isNamed(f.Params[0].TypeExpr, clientTypes) {
			f.Body = slices.Insert(f.Body, 0, subject.Call("takeover_grant", f.Params[0].Name))
			return i
		}
	}
	return len(declarations)
}

// guardAnd returns a guard that also requires a condition. guard may be nil.
func guardAnd(guard syntax.Expr, condition string) syntax.Expr {
	further := parseCondition(condition)
	if guard == nil {
		return further
	}
	return &syntax.Binary{Op: syntax.And, X: guard, Y: further}
}

func parseCondition(text string) syntax.Expr {
	condition, _ := syntax.ParseExpr(&syntax.Source{Name: "takeover", Text: text})
	return condition
}

// namesOfType returns the name of a type and its aliases.
func namesOfType(m *syntax.Model, name string) []string {
	names := []string{name}
	for _, item := range m.Items {
		if decl, isType := item.(*syntax.TypeDecl); isType && isNamed(decl.Expr, names) {
			names = append(names, decl.Name)
		}
	}
	return names
}

// paramsOfType returns the names of the parameters whose type has one of these names.
func paramsOfType(params []*syntax.Quantifier, types []string) (names []string) {
	for _, param := range params {
		if isNamed(param.TypeExpr, types) {
			names = append(names, param.Name)
		}
	}
	return names
}

func isNamed(t syntax.TypeExpr, names []string) bool {
	named, ok := t.(*syntax.TypeName)
	return ok && slices.Contains(names, named.Name)
}
