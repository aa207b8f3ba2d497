package takeover

import (
	"slices"
	"strings"

	"lockcheck/model/murphi/syntax"
)

// This file finds out who takes each step, which decides whether it goes on while a client is down.

// An owner is who takes a step.
type owner int

const (
	byService owner = iota // or by a clock or the network, so it goes on
	byClient               // by its actors, so it stops while one of them is down
	byEither               // the model does not show which
)

// findOwners sets the owner and the actors of each step.
func findOwners(m *syntax.Model, steps []step) {
	marksClients := slices.ContainsFunc(steps, func(s step) bool { return runningClients(m, s.Guard) != nil })
	for i, s := range steps {
		if s.isCrash() {
			steps[i].actors = victimsOf(m, s)
			continue
		}
		signs := signsOf(m, s)
		signs.modelMarksClients = marksClients
		steps[i].callsRuns = signs.running != nil && len(signs.tested) > 0
		steps[i].actors = signs.actors(s.clients)
		steps[i].owner = signs.owner(len(steps[i].actors))
	}
}

// victimsOf returns the clients that a rule for a crash may strike.
func victimsOf(m *syntax.Model, crash step) []string {
	if ended := crash.noted(m, "note_end", "note_stop"); ended != nil {
		return ended
	}
	return crash.clients
}

// signs are what a rule shows of who takes it.
type signs struct {
	running []string // the clients of which its condition requires !has_left, as `runs` does
	tested  []string // those and the parameters whose own state, such as the phase, its condition reads
	// looksAtClients says that its condition reads the own state of any client, or asks whether one has left.
	looksAtClients bool

	clientLabel, serviceLabel bool // as `line C1`, and as `line S1` or `line D1`
	expires, delivers         bool
	requests                  bool // it asks for the lock, or is voluntary in another way

	modelMarksClients bool // some rule has running clients, so a rule without any stands out
}

func signsOf(m *syntax.Model, s step) signs {
	serviceLabel := strings.HasPrefix(s.Ann.Line, "S") || strings.HasPrefix(s.Ann.Line, "D")
	isUntested := func(client string) bool { return !testsStateOf(m, s.Guard, client) }
	running := runningClients(m, s.Guard)
	return signs{
		running:        running,
		tested:         slices.DeleteFunc(slices.Clone(union(s.clients, running)), isUntested),
		looksAtClients: looksAtClients(m, s.Guard),
		clientLabel:    s.Ann.Line != "" && !serviceLabel,
		serviceLabel:   serviceLabel,
		requests:       s.requests || s.Deferred(),
		expires:        s.expires,
		delivers:       s.HasRole("deliver"),
	}
}

// actors returns those clients of a rule that may take it. The order of its parameters is the last resort,
// for a model that has no better way to tell.
func (s signs) actors(params []string) []string {
	switch {
	case s.running != nil:
		return s.running
	case len(s.tested) == 1:
		return s.tested
	case s.clientLabel && !s.modelMarksClients && params != nil:
		return params[:1]
	}
	return params
}

// owner decides who takes a rule with some number of actors. Signs that contradict each other decide nothing.
func (s signs) owner(actors int) owner {
	if actors == 0 { // it cannot be one client's, but it may be that of whoever its condition finds
		isService := s.serviceLabel || s.expires || s.delivers
		if isService || !s.clientLabel && !s.looksAtClients {
			return byService
		}
		return byEither
	}

	side := s.side()
	isOneOfSeveral := actors > 1 && s.running == nil
	if side == byClient && isOneOfSeveral {
		return byEither
	}
	return side
}

// side is [signs.owner] for a rule with one actor.
func (s signs) side() owner {
	// The service too may ask whether a client has left, but it cannot see the client's phase.
	asksIfLeft := s.running != nil
	testsState := len(s.tested) > 0

	switch {
	case s.serviceLabel && s.requests: // the label may only say where the client's request runs
		return clientIf(testsState && (asksIfLeft || !s.modelMarksClients))
	case s.serviceLabel && asksIfLeft && testsState:
		return byEither
	case s.serviceLabel:
		return byService
	case asksIfLeft:
		return clientIf(testsState || s.clientLabel || s.requests)
	case s.clientLabel:
		return clientIf(!s.expires)
	case s.expires, s.delivers:
		return byService
	}
	return clientIf(s.requests && !s.modelMarksClients)
}

func clientIf(isShown bool) owner {
	if isShown {
		return byClient
	}
	return byEither
}

// runningClients returns the clients for which a condition is false once they have left, as expressions.
// callers are the functions that it is part of, since those may be recursive.
func runningClients(m *syntax.Model, condition syntax.Expr, callers ...string) (clients []string) {
	switch e := condition.(type) {
	case *syntax.Unary:
		if call, isCall := e.X.(*syntax.Call); isCall && e.Op == syntax.Not && call.Name == "has_left" && len(call.Args) == 1 {
			return []string{syntax.PrintExpr(call.Args[0])}
		}
	case *syntax.Binary:
		left, right := runningClients(m, e.X, callers...), runningClients(m, e.Y, callers...)
		if e.Op == syntax.And {
			return union(left, right)
		}
		for _, client := range left {
			if e.Op == syntax.Or && slices.Contains(right, client) {
				clients = append(clients, client)
			}
		}
	case *syntax.Call:
		if slices.Contains(callers, e.Name) {
			return nil
		}
		f := funcNamed(m, e.Name)
		inner := runningClients(m, onlyResultOf(f), append(slices.Clip(callers), e.Name)...)
		for i, arg := range e.Args {
			if inner != nil && slices.Contains(inner, f.Params[i].Name) {
				clients = append(clients, syntax.PrintExpr(arg))
			}
		}
	}
	return clients
}

// onlyResultOf returns the expression of a function that does nothing but return it, or nil. f may be nil.
func onlyResultOf(f *syntax.Func) syntax.Expr {
	if f == nil || len(f.Body) != 1 {
		return nil
	}
	if result, isReturn := f.Body[0].(*syntax.ReturnStmt); isReturn {
		return result.X
	}
	return nil
}

// testsStateOf reports whether a condition reads a client's own state, itself or in a function that it calls.
func testsStateOf(m *syntax.Model, condition syntax.Expr, client string) (found bool) {
	followCondition(m, condition, client, func(n syntax.Node, client string) {
		element, isElement := n.(*syntax.IndexExpr)
		found = found || isElement && isSpelled(element.Index, client) && isClientState(m, element.X)
	})
	return found
}

// looksAtClients returns [signs.looksAtClients] for a condition.
func looksAtClients(m *syntax.Model, condition syntax.Expr) (found bool) {
	followCondition(m, condition, "", func(n syntax.Node, _ string) {
		switch n := n.(type) {
		case *syntax.IndexExpr:
			found = found || isClientState(m, n.X)
		case *syntax.Call:
			found = found || n.Name == "has_left"
		}
	})
	return found
}

// isClientState reports whether an array is the clients' phase, or has `owner client`.
func isClientState(m *syntax.Model, array syntax.Expr) bool {
	v := variableNamed(m, syntax.PrintExpr(array))
	return v != nil && (v.Owner == syntax.OwnerClient || v.Role == "phase" || v.Name == "phase")
}

// union returns the strings of a, and then those that only b has.
func union(a, b []string) []string {
	for _, text := range b {
		if !slices.Contains(a, text) {
			a = append(slices.Clip(a), text)
		}
	}
	return a
}
