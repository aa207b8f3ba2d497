package takeover

import (
	"fmt"
	"math/big"
	"path/filepath"
	"slices"
	"strings"

	"lockcheck/model/murphi"
	"lockcheck/model/murphi/roles"
	"lockcheck/model/murphi/syntax"
)

// This file finds out what each rule of an unchecked model means for a takeover.

// A step is a rule, with those facts.
type step struct {
	*syntax.Rule
	clients []string // its parameters that are clients

	requests bool // its client asks for the lock: it has the role acquire, or calls note_request
	grants   bool // it can call note_grant
	obtains  bool // it can call that for its own client, by a decision of that client
	expires  bool // it has the role expire
	// ofClient says that its client's process may be what takes it: no label or role gives it to the service
	// or the network. unlabelled says that nothing gives it to the client either.
	ofClient, unlabelled bool
	// irrelevant says that it does nothing, or only lets a client leave. A takeover needs a client that stays.
	irrelevant bool

	// openWhen is the condition under which it has no upper bound, or nil if it always has one.
	openWhen syntax.Expr
	earliest *big.Rat // its lower bound in nanoseconds, or nil if it has no delay
	waits    bool     // that bound is above 0
}

// client returns the parameter for the client whose step it is, or "".
func (s step) client() string {
	if s.clients == nil {
		return ""
	}
	return s.clients[0]
}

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

// stepsOf returns the steps of a model, without those that an unset duration removes.
func stepsOf(m *syntax.Model, client string, settings murphi.Settings) (steps []step) {
	durations := map[string]*big.Rat{}
	for _, d := range settings.Durations {
		durations[d.Ann.Name] = d.Value
	}
	acquires, expiries := roles.Rules(m, "acquire"), roles.Rules(m, "expire")

	inspectSteps(m, namesOfType(m, client), func(r *syntax.Rule, clients []string) {
		s := step{Rule: r, clients: clients, expires: slices.Contains(expiries, r)}
		if !s.readDelay(durations) {
			return
		}

		notes := notesOf(m, r.Body, s.client())
		_, s.grants = notes["note_grant"]
		_, leaves := notes["note_leave"]
		s.obtains = notes["note_grant"] && testsClientState(m, r.Guard)
		s.requests = clients != nil && (slices.Contains(acquires, r) || notes["note_request"])
		s.unlabelled = r.Ann.Line == ""
		mayBeClientsCode := strings.HasPrefix(r.Ann.Line, "C") || s.unlabelled && !r.HasRole("deliver")
		s.ofClient = clients != nil && !s.expires && mayBeClientsCode
		doesNothing := len(r.Body) == 0 && r.Ann.Restarts == nil
		s.irrelevant = doesNothing || r.Ann.Optional && leaves
		steps = append(steps, s)
	})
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

// notesOf returns the observer's procedures that some statements can call, directly or not. The value says
// whether a call is about the client with the given name.
func notesOf(m *syntax.Model, body []syntax.Stmt, client string) map[string]bool {
	notes := map[string]bool{}
	visited := map[[2]string]bool{}
	var visit func(body []syntax.Stmt, client string)
	visit = func(body []syntax.Stmt, client string) {
		syntax.Inspect(body, func(n syntax.Node) {
			call, isCall := n.(*syntax.CallStmt)
			if !isCall {
				return
			}
			position := slices.IndexFunc(call.Args, func(arg syntax.Expr) bool { return isIdent(arg, client) })
			if strings.HasPrefix(call.Name, "note_") {
				notes[call.Name] = notes[call.Name] || position == 0
				return
			}

			callee := funcNamed(m, call.Name)
			if callee == nil {
				return
			}
			param := ""
			if position >= 0 {
				param = callee.Params[position].Name
			}
			if key := [2]string{call.Name, param}; !visited[key] {
				visited[key] = true
				visit(callee.Body, param)
			}
		})
	}
	visit(body, client)
	return notes
}

// testsClientState reports whether a condition reads a variable with `owner client`, itself or in a
// function that it calls.
func testsClientState(m *syntax.Model, condition syntax.Expr) (found bool) {
	visited := map[string]bool{}
	var visit func(n syntax.Node)
	visit = func(n syntax.Node) {
		switch n := n.(type) {
		case *syntax.Ident:
			variable := variableNamed(m, n.Name)
			found = found || variable != nil && variable.Owner == syntax.OwnerClient
		case *syntax.Call:
			if f := funcNamed(m, n.Name); f != nil && !visited[n.Name] {
				visited[n.Name] = true
				syntax.Inspect(f.Body, visit)
			}
		}
	}
	syntax.InspectExpr(condition, func(e syntax.Expr) bool {
		visit(e)
		return true
	})
	return found
}

// variableNamed returns a state variable of an unchecked model, or nil.
func variableNamed(m *syntax.Model, name string) *syntax.VarDecl {
	for _, item := range m.Items {
		if v, isVariable := item.(*syntax.VarDecl); isVariable && v.Name == name {
			return v
		}
	}
	return nil
}

func isIdent(e syntax.Expr, name string) bool {
	ident, ok := e.(*syntax.Ident)
	return ok && ident.Name == name
}

// funcNamed returns a function or procedure of an unchecked model, or nil.
func funcNamed(m *syntax.Model, name string) *syntax.Func {
	for _, item := range m.Items {
		if f, isFunc := item.(*syntax.Func); isFunc && f.Name == name {
			return f
		}
	}
	return nil
}
