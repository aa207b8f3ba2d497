package caveat

import (
	"slices"

	"lockcheck/checker"
	"lockcheck/checker/report"
	"lockcheck/checker/report/words"
	"lockcheck/model/murphi/syntax"
)

// Procedures of part/observer.murphi. They are known by name, because a model may have the part inlined.
const (
	hasLeft        = "has_left"
	noteAccept     = "note_accept"
	noteGrant      = "note_grant"
	noteLeave      = "note_leave"
	noteLeaveEarly = "note_leave_early"
	noteRequest    = "note_request"
	noteStop       = "note_stop"
)

// Covers of part/observer.murphi.
const (
	writeReported       = "a write is reported"
	readReported        = "a read is reported"
	writeFollowsRead    = "a write follows a read"
	allWritten          = "every resource is written"
	allWrittenAfterRead = "every resource is written after its read"
)

// procedure returns the model's function of that name, or nil.
func (c check) procedure(name string) *syntax.Func {
	for _, f := range c.Model.Funcs {
		if f.Name == name {
			return f
		}
	}
	return nil
}

// calls reports whether a rule or a function of the model has a call of a procedure.
func (c check) calls(procedure string) (found bool) {
	visit := func(s syntax.Stmt) {
		call, isCall := s.(*syntax.CallStmt)
		found = found || isCall && call.Name == procedure
	}
	for _, rule := range c.Model.Rules {
		syntax.InspectStmts(rule.Body, visit, func(syntax.Expr) {})
	}
	for _, f := range c.Model.Funcs {
		syntax.InspectStmts(f.Body, visit, func(syntax.Expr) {})
	}
	return found
}

// coversOfAcceptedWrites names what the observer expects of some accepted write. Those covers are
// statements, because a flag for a top-level cover would add half as many states again.
func (c check) coversOfAcceptedWrites() (names []string) {
	accept := c.procedure(noteAccept)
	if accept == nil || !slices.Contains(c.Properties, "no-stale-write") {
		return nil
	}
	for _, s := range accept.Body {
		if cover, ok := s.(*syntax.PropStmt); ok && cover.Prop == syntax.Cover {
			names = append(names, cover.Message)
		}
	}
	return names
}

// unjudged warns of the observer's invariants that hold only because no run reported what they judge.
// Like a constant invariant, that keeps a gate from passing.
func (c check) unjudged(res *checker.Result) (all report.CaveatList) {
	// A model may read only after a fault that this check leaves out.
	reads := c.Reads() || !misses(res, readReported)
	for _, property := range c.Model.Properties {
		holds := slices.ContainsFunc(res.Properties, func(q checker.PropertyResult) bool {
			return q.Name == property.Title && q.Decision == checker.Holds
		})
		if !holds || property.Ann.WhenCalled == nil {
			continue
		}

		var problem, fix string
		switch {
		case words.LosesData(property.Title) && misses(res, writeReported) && c.calls(noteAccept):
			problem, fix = "storage accepts no write", "Correct what keeps every write from reaching the call of `note_accept`."
		case words.LosesData(property.Title) && misses(res, writeReported):
			problem, fix = "no run reaches `note_accept`", "Call it wherever storage accepts a write."
		case property.Title == "no-lost-update" && reads && misses(res, writeFollowsRead):
			problem, fix = "no accepted write depends on a read", "Call `note_read` for the same resource, before the write takes its `stamp_of`."
		case property.Title == "no-lost-update" && misses(res, allWrittenAfterRead) && !misses(res, allWritten):
			problem, fix = "no accepted write depends on one resource's read", "Call `note_read` before the write takes its `stamp_of`."
		default:
			continue
		}
		warning := aboutRule(report.CaveatVacuous, property, problem+", so "+property.Title+" cannot fail.", fix)
		warning.About = report.AboutConstantInvariant
		all = append(all, warning)
	}
	return all
}
