package takeover

import (
	"fmt"
	"math/big"
	"path/filepath"
	"slices"
	"strings"

	"lockcheck/checker/plan"
	"lockcheck/checker/plan/subject"
	"lockcheck/model/murphi"
	"lockcheck/model/murphi/roles"
	"lockcheck/model/murphi/syntax"
)

// This file finds out what each rule of an unchecked model means for a takeover.

// A step is a rule, with those facts.
type step struct {
	*syntax.Rule
	clients []string // its parameters that are clients

	// actors are the clients that it is about, as expressions, and owner says whether they take it. For a
	// crash they are the possible victims.
	actors    []string
	owner     owner
	callsRuns bool // its condition tests both has_left and a client's state

	requests bool // its client asks for the lock: it has the role acquire, or calls note_request
	grants   bool // it can call note_grant
	expires  bool // it has the role expire
	leaves   bool // it is optional, and calls note_leave

	// openWhen is the condition under which it has no upper bound, or nil if it always has one.
	openWhen syntax.Expr
	earliest *big.Rat // its lower bound in nanoseconds, or nil if it has no delay
	waits    bool     // that bound is above 0
}

// client returns the first of its actors, or "".
func (s step) client() string {
	if len(s.actors) == 0 {
		return ""
	}
	return s.actors[0]
}

// anyOf returns the condition that a function of the observer is true of one of some clients.
// Without any, it is about the victim.
func anyOf(function string, clients []string) string {
	if clients == nil {
		return "(takeover_crashed() & " + function + "(takeover_victim))"
	}
	return "(" + function + "(" + strings.Join(clients, ") | "+function+"(") + "))"
}

// isDown returns the condition that one of its actors is down, or any client if it has none.
func (s step) isDown() string { return anyOf("takeover_is_down", s.actors) }

func (s step) isCrash() bool { return subject.IsFault(s.Rule, "crash") }

func (s step) doesNothing() bool { return len(s.Body) == 0 && s.Ann.Restarts == nil }

// place names the rule with its line: "Expire (m.murphi:143)".
func (s step) place() string {
	return fmt.Sprintf("%s (%s:%d)", s.name(), filepath.Base(s.Start.File), s.Start.Line)
}

func (s step) name() string {
	if s.Name == "" {
		return "an unnamed rule"
	}
	return s.Name
}

// stepsOf returns the steps of m, which is the unchecked model of a check. It omits those that an unset
// duration removes.
func stepsOf(m *syntax.Model, c *plan.Plan) (steps []step) {
	durations := map[string]*big.Rat{}
	for _, d := range c.Settings.Durations {
		durations[d.Ann.Name] = d.Value
	}
	clientTypes := namesOfType(m, clientType(c))
	acquires, expiries := roles.Rules(m, "acquire"), roles.Rules(m, "expire")

	syntax.InspectRules(m.Items, nil, func(r *syntax.Rule, params []*syntax.Quantifier) {
		s := step{Rule: r, clients: paramsOfType(params, clientTypes), expires: slices.Contains(expiries, r)}
		if r.Kind != syntax.SimpleRule || !s.readDelay(durations) {
			return
		}

		_, s.grants = notesOf(m, r.Body, "")["note_grant"]
		isAcquire := s.clients != nil && slices.Contains(acquires, r)
		s.requests = isAcquire || s.noted(m, "note_request") != nil
		s.leaves = r.Ann.Optional && s.noted(m, "note_leave") != nil
		steps = append(steps, s)
	})

	findOwners(m, steps)
	return steps
}

// readDelay sets openWhen and waits. It reports false if the delay uses a duration that is not set.
func (s *step) readDelay(durations map[string]*big.Rat) bool {
	delay := s.Ann.Delay
	if delay == nil {
		s.openWhen = parseCondition("true")
		return true
	}
	earliest, err := murphi.Evaluate(delay.Earliest.String(), durations)
	if err != nil {
		return false
	}
	s.earliest = earliest
	s.waits = earliest.Sign() > 0

	if delay.Latest == nil {
		s.openWhen = parseCondition("true")
		return true
	}
	s.openWhen = s.openWithoutTimer()
	_, err = murphi.Evaluate(delay.Latest.String(), durations)
	return err == nil
}

// openWithoutTimer returns the condition under which a step can fire although its timer is not running, so
// that it has no deadline. It returns nil if there is none.
func (s step) openWithoutTimer() syntax.Expr {
	if s.Ann.Delay.While == nil || s.waits {
		return nil
	}
	return &syntax.Unary{Op: syntax.Not, X: cloneExpr(s.Ann.Delay.While)}
}

// noted returns those of a step's clients for which it can call one of some procedures of the library's observer.
func (s step) noted(m *syntax.Model, procedures ...string) (clients []string) {
	for _, client := range s.clients {
		notes := notesOf(m, s.Body, client)
		if slices.ContainsFunc(procedures, func(name string) bool { return notes[name] }) {
			clients = append(clients, client)
		}
	}
	return clients
}

// notesOf returns the procedures of the library's observer that some statements can call, directly or not.
// The value says whether a call is about the client with the given name.
func notesOf(m *syntax.Model, body []syntax.Stmt, client string) map[string]bool {
	notes := map[string]bool{}
	follow(m, body, client, func(n syntax.Node, client string) {
		if call, isCall := n.(*syntax.CallStmt); isCall && isNote(call) {
			isAboutClient := len(call.Args) > 0 && isSpelled(call.Args[0], client)
			notes[call.Name] = notes[call.Name] || isAboutClient
		}
	})
	return notes
}

func isNote(call *syntax.CallStmt) bool { return strings.HasPrefix(call.Name, "note_") }
