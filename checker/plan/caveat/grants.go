package caveat

import (
	"fmt"
	"maps"

	"lockcheck/checker/report"
	"lockcheck/model/murphi/syntax"
)

// The observer discards a grant to a client that has left early, because it takes that for the client's
// own step. This file finds the rules for which that may be wrong.

// runsFunction is the condition with which a short model begins each step of a client.
const runsFunction = "runs"

// discardedGrants warns of each rule that grants the lock to a client which does not take that step,
// without asking whether that client has left.
func (c check) discardedGrants() (all report.CaveatList) {
	if c.firstCaller(noteLeaveEarly) == nil {
		return nil
	}

	const fix = "Call `note_grant(c)` only if `!has_left(c)`."
	for _, r := range c.Model.Rules {
		tested := testedClients{}
		syntax.InspectExpr(r.Guard, func(e syntax.Expr) bool {
			tested.add(e)
			return true
		})
		if grantsUntested(r.Body, tested, map[string]bool{}) {
			problem := c.locate(r) + " may grant the lock to a client that has left. The check can then omit that step, and miss a lock that stays blocked."
			all = append(all, aboutRule(report.CaveatUntested, r, problem, fix))
		}
	}
	return all
}

// testedClients holds the expressions that some code passes to runs or has_left.
type testedClients map[string]bool

func (tested testedClients) add(n syntax.Node) {
	f, args := syntax.Callee(n)
	isTest := f != nil && (f.Name == runsFunction || f.Name == hasLeft)
	if isTest && len(args) > 0 {
		tested[syntax.PrintExpr(args[0])] = true
	}
}

// grantsUntested reports whether some statements call note_grant, directly or not, for a client that
// neither they nor their caller have tested.
func grantsUntested(body []syntax.Stmt, byCaller testedClients, visited map[string]bool) (found bool) {
	tested := maps.Clone(byCaller)
	syntax.Inspect(body, tested.add)

	syntax.Inspect(body, func(n syntax.Node) {
		callee, args := syntax.Callee(n)
		if callee == nil || found {
			return
		}
		params := testedClients{}
		for i, arg := range args {
			if tested[syntax.PrintExpr(arg)] {
				params[callee.Params[i].Name] = true
			}
		}
		if callee.Name == noteGrant {
			found = len(params) == 0
			return
		}
		call := fmt.Sprint(callee.Name, params)
		if !visited[call] {
			visited[call] = true
			found = grantsUntested(callee.Body, params, visited)
		}
	})
	return found
}
