package caveat

import (
	"slices"

	"lockcheck/checker"
	"lockcheck/checker/report"
	"lockcheck/model/murphi/syntax"
)

// hiddenHangs warns of what keeps a model with the observer from finding a stuck client.
// res is nil for figures.
func (c check) hiddenHangs(res *checker.Result) (all report.CaveatList) {
	hasObserver := c.procedure(noteAccept) != nil && c.procedure(noteRequest) != nil
	if !hasObserver || res != nil && violatesKind(res, "liveness") {
		return nil
	}

	hasRunTimeError := res != nil && slices.ContainsFunc(res.Properties, report.FailsStep) // it may be about the same grant
	if c.checksLiveness() && !hasRunTimeError {
		all = c.discardedGrants()
	}
	waits := c.firstCaller(noteRequest)
	if waits != nil && c.checksLiveness() && c.firstCaller(noteLeave) == nil {
		problem := "no client ever leaves, so this check cannot find a waiter that is never woken."
		all = append(all, aboutRule(report.CaveatUntested, waits, problem, "Copy the rule Leave and the function runs from a new `lockcheck init --model`."))
	}
	for _, r := range c.Model.Rules {
		if r.HasRole("optional") && r.Reliable() && !c.inLibrary(r.Start) {
			problem := "`role optional` changes no verdict, so " + c.locate(r) + " counts as a sure way out of a wait."
			all = append(all, aboutRule(report.CaveatUntested, r, problem, "Write `optional` if the lock must work without it, or else `role deferred`."))
		}
	}
	return all
}

func (c check) checksLiveness() bool {
	return slices.ContainsFunc(c.Model.Properties, func(r *syntax.Rule) bool {
		return r.Prop == syntax.Liveness && slices.Contains(c.Properties, r.Title)
	})
}

// firstCaller returns the first rule that calls a procedure of the observer, directly or through the
// model's own functions. It returns nil if none does.
func (c check) firstCaller(procedure string) *syntax.Rule {
	visited := map[*syntax.Func]bool{c.procedure(noteGrant): true} // which calls note_request itself
	found := false
	var visit func(syntax.Node)
	visit = func(n syntax.Node) {
		callee, _ := syntax.Callee(n)
		if callee == nil || visited[callee] {
			return
		}
		visited[callee] = true
		found = found || callee.Name == procedure
		syntax.Inspect(callee.Body, visit)
	}

	for _, r := range c.Model.Rules {
		syntax.Inspect(r.Body, visit)
		if found {
			return r
		}
	}
	return nil
}
