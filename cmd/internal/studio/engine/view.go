package engine

import (
	"math/big"
	"slices"
	"strconv"
	"strings"

	"lockcheck/checker"
	"lockcheck/checker/report"
	"lockcheck/checker/verdict/describe"
	"lockcheck/cmd/internal/replay"
	"lockcheck/model"
	"lockcheck/model/murphi/roles"
	"lockcheck/model/murphi/syntax"
	"lockcheck/out"
)

// view derives the page's panels from a run. It reads the model through roles,
// owners and observe functions; a panel stays empty if the model lacks them.
// Steps count from 1, and state i follows step i.
type view struct {
	run   *replay.Run
	trace *checker.Trace
	ends  string // why nothing follows

	about   *report.Report // the model and the request, without a result
	roles   map[string][]element
	clients []string
	states  []state
	grants  []map[string]int
	writes  []Write
}

// element is one scalar of an array variable.
type element struct {
	index    string // the first one: a client or node
	position int    // in a state's variables
}

func newView(run *replay.Run, ends string) *view {
	m := run.Plan.Model
	roles.AddConventional(m)
	v := &view{run: run, trace: run.Trace(), ends: ends, about: describe.Request(run.Plan), roles: map[string][]element{}}
	v.states = append(v.states, state(v.trace.Start))
	for _, step := range v.trace.Steps {
		v.states = append(v.states, state(step.State))
	}
	for _, o := range v.trace.Start.Observed {
		if o.Func == "believes" {
			v.clients = append(v.clients, o.Arg)
		}
	}
	vars := roles.Declarations(m)
	for i, x := range v.trace.Start.Vars {
		if ref := x.Ref(); len(ref.Indices()) > 0 && vars[ref.Bare()] != nil {
			role := vars[ref.Bare()].Role
			v.roles[role] = append(v.roles[role], element{ref.Indices()[0], i})
		}
	}
	v.readWrites()
	return v
}

func (v *view) readWrites() {
	h := out.WriteLogOf(v.about, v.trace)
	v.grants, v.writes = h.Grants, h.Writes
}

// at is the time after a step; 0 is the start.
func (v *view) at(i int) *big.Rat {
	if i == 0 {
		return new(big.Rat)
	}
	return v.trace.Times[i-1]
}

func (v *view) rule(step int) *syntax.Rule {
	return v.run.Plan.Model.Rules[v.trace.Instances[step-1].Rule]
}

// concerns reports whether a client or node is an argument of a step.
func (v *view) concerns(step int, party string) bool {
	return slices.ContainsFunc(v.trace.Steps[step-1].Args, func(a model.Arg) bool { return a.Value == party })
}

// value returns a client's or node's variable with a role in state i, or "".
func (v *view) value(i int, role, index string) string {
	for _, e := range v.roles[role] {
		if e.index == index {
			return v.states[i].Vars[e.position].Value
		}
	}
	return ""
}

func (v *view) idle(i int, c string) bool {
	return v.value(i, "phase", c) == v.value(0, "phase", c) && !v.states[i].believes(c)
}

// token returns a client's token in state i; 0 if it has none or nothing checks it.
func (v *view) token(i int, c string) int {
	if v.trace.HideTokens {
		return 0
	}
	return v.states[i].number("token_of", c)
}

// where returns the clients that satisfy a condition.
func (v *view) where(condition func(client string) bool) []string {
	return slices.DeleteFunc(slices.Clone(v.clients), func(c string) bool { return !condition(c) })
}

type state model.State

// observe returns the result of an observe function, or "" if the model lacks it.
// An empty arg selects the first.
func (s state) observe(function, arg string) string {
	for _, o := range s.Observed {
		if o.Func == function && (o.Arg == arg || o.Arg == "" || arg == "") {
			return o.Value
		}
	}
	return ""
}

// number is like observe, but returns 0 for anything but a number.
func (s state) number(function, arg string) int {
	n, _ := strconv.Atoi(s.observe(function, arg))
	return n
}

func (s state) believes(c string) bool { return s.observe("believes", c) == "true" }
func (s state) holds(c string) bool    { return s.observe("holds", c) == "true" }

// numberText writes a token; "" if it is none.
func numberText(n int) string {
	if n == 0 {
		return ""
	}
	return strconv.Itoa(n)
}

// names lists clients: "A, B and C".
func names(all []string) string {
	if n := len(all); n > 1 {
		return strings.Join(all[:n-1], ", ") + " and " + all[n-1]
	}
	return strings.Join(all, "")
}
