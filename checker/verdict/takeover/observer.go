package takeover

import (
	_ "embed"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"lockcheck/checker/plan"
	"lockcheck/checker/plan/subject"
	"lockcheck/model/murphi/syntax"
)

// This file adds what all forms of the observer share: the crash, the victim's downtime, and the clock.

// The shared parts of the observer.
var (
	//go:embed observer/variables.murphi
	variablesPart string
	//go:embed observer/procedures.murphi
	proceduresPart string
)

const (
	oneCrash = "crash=1"
	waitFlag = "takeover-wait" // the observer's duration, at which the takeover is late
	isLate   = "takeover-late" // the invariant that a search violates then

	restartRule = "TakeoverRestart"
	// staysDown ends the name of the copy of a crash after which its victim is down.
	staysDown = "AndStayDown"
)

// A purpose says why the observer has added a rule.
type purpose int

const (
	hurries       purpose = iota // it is a copy that is due at once
	strikesHolder                // it is a crash of the holder
	awaitsBound                  // it is enabled at the deadline if a step without an upper bound is
	stopsStep                    // it decides that a step of either owner is its client's
)

// An addedRule is a rule of the observer. Whether a search takes it says something about a step of the model.
type addedRule struct {
	name    string
	purpose purpose
	about   step
}

// An observer edits one unchecked model.
type observer struct {
	model   *syntax.Model
	checked *syntax.Model // the same, as the user's check has it
	client  string        // the type of clients

	steps      []step // those that are no fault
	crashes    []step
	unfollowed []step // the crashes that do not tell their victim, and are switched off

	added  []addedRule
	copies map[*syntax.Rule][]syntax.Item // by the rule that they follow
}

func blankObserver(m *syntax.Model, c *plan.Plan) *observer {
	return &observer{model: m, checked: c.Model, client: clientType(c), copies: map[*syntax.Rule][]syntax.Item{}}
}

// newObserver lets one client of m crash, and stops that client's own steps while it is down. m is the
// unchecked model of c. The caller ends with [observer.finish].
func newObserver(m *syntax.Model, c *plan.Plan) *observer {
	o := blankObserver(m, c)
	for _, s := range stepsOf(m, c) {
		switch {
		case s.isCrash() && len(s.actors) == 1:
			o.followCrash(s)
		case s.isCrash():
			o.unfollowed = append(o.unfollowed, s)
			disable(s.Rule)
		case s.Ann.Fault != nil: // the check has no other fault
		case s.doesNothing(): // it would only add a timer
			disable(s.Rule)
		default:
			o.followStep(s)
		}
	}
	return o
}

// followCrash makes a crash start the clock. Its victim restarts at once, but a copy leaves it down.
func (o *observer) followCrash(s step) {
	victim := s.client()
	require(s.Rule, parseCondition("!takeover_crashed()"))
	prepend(s.Rule, "takeover_step(); takeover_crash("+victim+"); takeover_postpone();")
	o.crashes = append(o.crashes, s)

	down := o.copyOf(s, s.Name+staysDown, "true")
	down.Ann.Say = parseRule(`--! say "{`+victim+`} crashes and stays down"`, "").Ann.Say
	note(down, "takeover_stay_down();")
}

func (o *observer) followStep(s step) {
	prepend(s.Rule, "takeover_step();")
	if s.leaves {
		o.allowLeaving(s)
		s.openWhen = nil // nothing waits for it
	}
	if s.owner == byClient {
		require(s.Rule, parseCondition("!"+s.isDown()))
	}
	if s.owner != byService && s.actors != nil {
		note(s.Rule, "takeover_step_of("+s.client()+");")
	}
	o.steps = append(o.steps, s)
}

// note adds statements to a followed step, after its call of takeover_step and before its own.
func note(r *syntax.Rule, statements string) {
	r.Body = slices.Insert(r.Body, 1, parseRule("", statements).Body...)
}

// allowLeaving lets a client leave as long as a rival remains.
//
// The starter saves that step in a timed check, but a last holder that always asks again would hide a waiter
// that sleeps. So such a model gets it back, though only right after a job: its author may never have seen
// a client leave elsewhere.
func (o *observer) allowLeaving(s step) {
	if o.funcOfClient("has_left") == nil { // who remains is unknown
		disable(s.Rule)
		return
	}
	if untimed, asksIfTimed := withoutTiming(o.model, s.Guard); asksIfTimed {
		afterJob := &syntax.Binary{Op: syntax.And, X: untimed, Y: parseCondition("takeover_ended_job(" + s.client() + ")")}
		s.Guard = &syntax.Binary{Op: syntax.Or, X: s.Guard, Y: afterJob}
	}
	require(s.Rule, parseCondition("takeover_may_leave("+s.client()+")"))
}

// copyOf adds a copy of a step that also requires a condition.
func (o *observer) copyOf(s step, name, condition string) *syntax.Rule {
	copied := cloneRule(s.Rule)
	copied.Name = name
	require(copied, parseCondition(condition))
	o.copies[s.Rule] = append(o.copies[s.Rule], copied)
	return copied
}

// addCopy is [observer.copyOf] for a copy that a search is asked about.
func (o *observer) addCopy(s step, why purpose, condition string) *syntax.Rule {
	name := fmt.Sprintf("%s, copy %d", s.name(), len(o.added)+1)
	o.added = append(o.added, addedRule{name, why, s})
	return o.copyOf(s, name, condition)
}

// addedAs returns the rule that [observer.addCopy] has given a name.
func (o *observer) addedAs(name string) (_ addedRule, isAdded bool) {
	i := slices.IndexFunc(o.added, func(added addedRule) bool { return added.name == name })
	if i < 0 {
		return addedRule{}, false
	}
	return o.added[i], true
}

// hurry adds a copy of a step that is due within a time, if the clock runs, a condition holds and the step has no
// upper bound. The original stays, so a step that is not hurried can still happen.
func (o *observer) hurry(s step, condition, within string) *syntax.Rule {
	hurried := o.addCopy(s, hurries, condition+" & takeover_is_pending()")
	require(hurried, cloneExpr(s.openWhen))
	hurried.Ann.Optional = false
	hurried.Ann.Delay = &syntax.DelayAnn{Earliest: syntax.ParseBound("0s"), Latest: syntax.ParseBound(within)}
	return hurried
}

// noteExpiries lets the observer see when the victim's lease has run out, although it may still hold.
func (o *observer) noteExpiries() {
	for _, s := range o.steps {
		if s.expires {
			note(s.Rule, "takeover_expiry();")
		}
	}
}

// funcOfClient returns the model's function or procedure of that name if it takes one client, or nil.
func (o *observer) funcOfClient(name string) *syntax.Func {
	f := funcNamed(o.model, name)
	if f == nil || len(f.Params) != 1 || !isNamed(f.Params[0].TypeExpr, namesOfType(o.model, o.client)) {
		return nil
	}
	return f
}

// callOrFalse returns the call of a function for the client c, or "false" if the model lacks it.
func (o *observer) callOrFalse(function string) string {
	if o.funcOfClient(function) == nil {
		return "false"
	}
	return function + "(c)"
}

// finish ends all runs with the takeover, and puts the copies and the observer's parts into the model.
func (o *observer) finish(lastPart string) error {
	m := o.model
	for _, s := range o.steps {
		require(s.Rule, parseCondition("takeover_goes_on()"))
	}

	grant := o.funcOfClient("note_grant")
	if grant != nil {
		grant.Body = slices.Insert(grant.Body, 0, subject.Call("takeover_grant", grant.Params[0].Name))
	}
	procedures := strings.NewReplacer(
		"REPORTS_GRANTS", strconv.FormatBool(grant != nil), "HAS_LEFT", o.callOrFalse("has_left"), "IN_JOB", o.callOrFalse("in_job"),
	).Replace(proceduresPart)

	declarations, rules := subject.SplitRules(m)
	clientType := slices.IndexFunc(declarations, func(item syntax.Item) bool {
		decl, isType := item.(*syntax.TypeDecl)
		return isType && decl.Name == o.client
	})
	if clientType < 0 {
		return errors.New("the type of clients has no name")
	}

	first, last := o.parsePart(variablesPart), o.parsePart(procedures+lastPart)
	lastDeclarations, lastRules := subject.SplitRules(last)
	declarations = slices.Insert(declarations, clientType+1, first.Items...)
	m.Items = slices.Concat(declarations, lastDeclarations, o.withCopies(rules), lastRules)
	m.Head.Durations = slices.Concat(m.Head.Durations, first.Head.Durations, last.Head.Durations)
	return nil
}

// parsePart parses a part of the observer, whose variables no trace shows.
func (o *observer) parsePart(text string) *syntax.Model {
	part := subject.ParseObserver(text, o.client)
	for _, item := range part.Items {
		if v, isVariable := item.(*syntax.VarDecl); isVariable {
			v.Hidden = true
		}
	}
	return part
}

// withCopies puts each copy behind its original, where it has the same parameters and aliases.
func (o *observer) withCopies(items []syntax.Item) (all []syntax.Item) {
	for _, item := range items {
		all = append(all, item)
		switch item := item.(type) {
		case *syntax.Rule:
			all = append(all, o.copies[item]...)
		case *syntax.Ruleset:
			item.Items = o.withCopies(item.Items)
		case *syntax.AliasRule:
			item.Items = o.withCopies(item.Items)
		}
	}
	return all
}
