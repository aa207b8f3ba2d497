package retell

import (
	"slices"

	"lockcheck/model/interpreter"
	"lockcheck/model/murphi/syntax"
)

// This file finds the clients that a violation is about, in a model that has the library's observer.

// The observer is known by these names, because a model may have it inlined.
const (
	busyFunc     = "waits_or_works"
	observerGoal = "recoverable"
)

// busyTest returns the observer's function that says whether a client waits or is in a job, or nil.
func busyTest(m *interpreter.Machine) *syntax.Func {
	for _, f := range m.Model.Funcs {
		isUnaryPredicate := len(f.Params) == 1 && f.Params[0].Type.Simple() && f.ResultType == syntax.Boolean
		if f.Name == busyFunc && isUnaryPredicate {
			return f
		}
	}
	return nil
}

// A Hang is the clients that cannot end their wait or job by reliable steps.
type Hang struct {
	clients    []clientID
	candidates []clientID // all clients, if the goal is the observer's
	// Names has their names if that is certain, and is nil if there were too many states to tell.
	Names []string
}

// FindHang finds the clients that hang in the last state, from which the goal p is out of reach. It looks
// at up to most states. It finds none if each client could finish by itself, or p is not the observer's.
func FindHang(run *interpreter.Run, p *syntax.Rule, most int) (hang Hang) {
	x := run.Machine
	busy := busyTest(x)
	if busy == nil || p.Title != observerGoal {
		return Hang{}
	}

	clientType := busy.Params[0].Type
	lo, hi := clientType.Bounds()
	for n := lo; n <= hi; n++ {
		hang.candidates = append(hang.candidates, clientID{clientType, n})
	}
	hang.clients = slices.Clone(hang.candidates)
	_, complete := x.FindReliably(run.Last, most, func(state []interpreter.Cell) bool {
		hang.clients = slices.DeleteFunc(hang.clients, func(c clientID) bool {
			arg := &syntax.Ident{Decl: &syntax.EnumMember{Index: c.value, Type: c.typ}}
			return run.Printer.Call(busy, []syntax.Expr{arg}, state) != "true"
		})
		return len(hang.clients) == 0
	})

	if complete {
		for _, c := range hang.clients {
			hang.Names = append(hang.Names, run.Printer.Value(c.typ, c.value))
		}
	}
	return hang
}

// FailedClient returns the name of the client that the failed last step is about, or "" unless it
// has exactly one.
func FailedClient(run *interpreter.Run) (name string) {
	busy := busyTest(run.Machine)
	if busy == nil || run.Failure == nil {
		return ""
	}
	failed := run.Path[len(run.Path)-1]
	for i, q := range failed.Rule.Params {
		if q.Type != busy.Params[0].Type {
			continue
		}
		if name != "" {
			return ""
		}
		name = run.Printer.Value(q.Type, failed.Values[i])
	}
	return name
}

// concerns reports whether a step's first argument of the client's type is that client.
func concerns(m *interpreter.Machine, step interpreter.Step, client clientID) bool {
	i := slices.IndexFunc(m.Model.Rules[step.Rule].Params, func(q *syntax.Quantifier) bool { return q.Type == client.typ })
	return i >= 0 && step.Args[i] == client.value
}
