package takeover

import (
	_ "embed"
	"errors"
	"fmt"
	"math/big"
	"slices"
	"strings"
	"time"

	"lockcheck/checker/internal/subject"
	"lockcheck/checker/plan"
	"lockcheck/model/murphi/roles"
	"lockcheck/model/murphi/syntax"
)

// This file adds the observer that follows a takeover until a rival has the lock.
//
// A step without an upper bound may never come, so some run is always late. The observer hurries such a step
// by adding a copy that is due at once. The original stays, so a step that is not hurried can still happen.

// The parts of the observer.
var (
	//go:embed observer/rival-variables.murphi
	rivalVariables string
	//go:embed observer/rival-procedures.murphi
	rivalProcedures string
	//go:embed observer/rival-prompt.murphi
	rivalPrompt string
	//go:embed observer/rival-eager.murphi
	rivalEager string
)

// The observer's durations.
const (
	overdueFlag = "takeover-overdue" // after it, the takeover is late
	slackFlag   = "takeover-slack"   // the longest time for a hurried step
)

// forcesLock is the invariant that a hurried request violates by breaking a valid lock.
const forcesLock = "takeover-forced"

// A purpose says why the observer has added a rule.
type purpose int

const (
	crashes       purpose = iota // it is a crash of the holder
	hurries                      // it is a hurried copy
	awaitsBound                  // it is enabled at the deadline if a step without an upper bound is
	awaitsRestart                // likewise, for a step of a victim that stays down
	mayOutlive                   // it is such a step without its delay
)

// An addedRule is a rule of the observer. Whether a search takes it says something about a step of the model.
type addedRule struct {
	name    string
	purpose purpose
	about   step
}

// A rivalObserver edits one unchecked model.
type rivalObserver struct {
	model   *syntax.Model
	checked *syntax.Model // the same, as the user's check has it
	client  string        // the type of clients

	steps         []step // those that can follow the crash
	added         []addedRule
	copies        map[*syntax.Rule][]syntax.Item // by the rule that they follow
	missesCrashes bool                           // some rule for a crash does not tell its victim
}

// newRivalObserver lets only a holder crash, which never asks for the lock again.
func newRivalObserver(m *syntax.Model, c *plan.Plan) *rivalObserver {
	o := &rivalObserver{model: m, checked: c.Model, client: clientType(c), copies: map[*syntax.Rule][]syntax.Item{}}
	for _, s := range stepsOf(m, o.client, c.Settings) {
		switch {
		case isFollowedCrash(s.Rule, s.clients):
			o.followCrash(s)
		case subject.IsFault(s.Rule, "crash"):
			o.missesCrashes = true
			disable(s.Rule)
		case s.Ann.Fault != nil: // the check has no other fault
		case s.irrelevant:
			disable(s.Rule)
		default:
			if (s.requests || s.obtains) && !s.expires {
				s.Guard = guardAnd(s.Guard, "!takeover_is_victim("+s.client()+")")
			}
			s.Body = slices.Insert(s.Body, 0, subject.Call("takeover_step"))
			o.steps = append(o.steps, s)
		}
	}
	return o
}

func disable(r *syntax.Rule) {
	r.Guard = parseCondition("false")
	if r.Ann.Delay != nil {
		r.Ann.Delay.While = nil
	}
}

// followCrash makes a crash strike only a holder, and adds one after which the victim stays down.
func (o *rivalObserver) followCrash(s step) {
	c := s.client()
	s.Guard = guardAnd(s.Guard, "!takeover_crashed() & holds("+c+")")
	s.Body = slices.Insert(s.Body, 0, subject.Call("takeover_step"), subject.Call("takeover_crash", c))

	forGood := o.addCopy(s, crashes, "true")
	forGood.Body = append([]syntax.Stmt{subject.Call("takeover_stay_down")}, forGood.Body...)
	worded := subject.ParseObserver(`rule "" --! say "{`+c+`} crashes and stays down"`+"\n true ==> begin end;", o.client)
	forGood.Ann.Say = worded.Items[0].(*syntax.Rule).Ann.Say
}

// addCopy adds a copy of a step that also requires a condition.
func (o *rivalObserver) addCopy(s step, why purpose, condition string) *syntax.Rule {
	copied := cloneRule(s.Rule)
	copied.Name = fmt.Sprintf("%s, copy %d", s.name(), len(o.added)+1)
	copied.Guard = guardAnd(copied.Guard, condition)
	o.copies[s.Rule] = append(o.copies[s.Rule], copied)
	o.added = append(o.added, addedRule{copied.Name, why, s})
	return copied
}

// hurry adds a copy of a step that is due within a time, if a condition holds and the step has no upper bound.
func (o *rivalObserver) hurry(s step, condition, within string) *syntax.Rule {
	hurried := o.addCopy(s, hurries, condition+" & takeover_goes_on()")
	hurried.Guard = &syntax.Binary{Op: syntax.And, X: hurried.Guard, Y: cloneExpr(s.openWhen)}
	hurried.Ann.Optional = false
	hurried.Ann.Delay = &syntax.DelayAnn{Earliest: syntax.ParseBound("0s"), Latest: syntax.ParseBound(within)}
	return hurried
}

// probe adds a rule without effect that is enabled if a step and a condition are at the deadline.
func (o *rivalObserver) probe(s step, why purpose, condition string) *syntax.Rule {
	probe := o.addCopy(s, why, "takeover_is_late() & "+condition)
	probe.Ann = syntax.RuleAnn{}

	// The body never runs, but a guard such as `version < TOP` is valid only with it.
	never := &syntax.IfClause{Cond: parseCondition("!takeover_is_late()"), Body: probe.Body}
	probe.Body = []syntax.Stmt{&syntax.IfStmt{Clauses: []*syntax.IfClause{never}}}
	return probe
}

// boundExpiries makes each rule with the role [roles.AsLibrary] due within the declared takeover time. Only
// this search has that bound, because it would remove runs from a check of safety.
func (o *rivalObserver) boundExpiries(declared time.Duration) {
	for i, s := range o.steps {
		isOpen := s.Ann.Delay != nil && s.Ann.Delay.Latest == nil && !s.Ann.Optional
		if !isOpen || !s.HasRole(roles.AsLibrary) || declared == 0 {
			continue
		}
		if editedToLastLonger := s.earliest.Cmp(big.NewRat(int64(declared), 1)) > 0; editedToLastLonger {
			continue
		}

		s.Ann.Delay.Latest = syntax.ParseBound(fmt.Sprintf("%dms", declared.Milliseconds()))
		o.steps[i].openWhen = s.openWithoutTimer()
	}
}

// hurryTrusted hurries only the steps that a waiting client surely takes. So a takeover that is in time in
// every run is in time in reality. Each broader rule that was tried passed some broken lock.
func (o *rivalObserver) hurryTrusted() error {
	for _, s := range o.steps {
		if s.expires {
			s.Body = slices.Insert(s.Body, 1, subject.Call("takeover_expiry"))
		}
		if s.openWhen != nil {
			o.hurryIfTrusted(s)
		}
		if s.ofClient { // has_left does not stop a step that fails to test it
			isDown := "takeover_is_down(" + s.client() + ")"
			o.probe(s, awaitsRestart, isDown)
			if s.unlabelled { // it may be the service's, so it can still come and do harm
				o.addCopy(s, mayOutlive, isDown+" & takeover_goes_on()").Ann.Delay = nil
			}
			s.Guard = guardAnd(s.Guard, "!"+isDown)
		}
	}

	job := strings.NewReplacer("IN_JOB", "in_job(c)", "GOES_ON", "false")
	if !o.hasFuncOfClient("in_job") { // a job then lasts from believing until the client is idle
		job = strings.NewReplacer("IN_JOB", "believes(c)", "GOES_ON", o.isBusy())
	}
	return o.finish(job.Replace(rivalPrompt))
}

// isBusy returns the condition that client c has left its first phase, or "false" if the model cannot tell.
func (o *rivalObserver) isBusy() string {
	name := roles.Variable(o.checked, "phase")
	for _, v := range o.checked.Vars {
		isPhaseOfClient := v.Name == name && v.Type.Index != nil && v.Type.Index.String() == o.client
		if isPhaseOfClient && v.Type.Elem.Members != nil {
			return name + "[c] != " + v.Type.Elem.Members[0].Name
		}
	}
	return "false"
}

// hurryIfTrusted hurries a step without an upper bound where that is safe, and notes where it is not.
func (o *rivalObserver) hurryIfTrusted(s step) {
	c := s.client()
	trusted := "false"
	if c != "" && !s.waits && !s.Ann.Optional {
		trusted = "takeover_is_rival(" + c + ")"
		if !s.requests {
			trusted += " & takeover_in_old_job(" + c + ")"
		}
		if s.grants {
			trusted += " & takeover_has_lapsed()"
		}
		hurried := o.hurry(s, trusted, "TAKEOVER_SLACK")
		if s.requests {
			hurried.Body = slices.Insert(hurried.Body, 1, subject.Call("takeover_request"))
		}
	}

	// A bound would not help a step that the victim takes only if it restarts.
	needsBound := "!(" + trusted + ")"
	if s.ofClient {
		needsBound += " & takeover_is_rival(" + c + ")"
	} else if c != "" {
		needsBound += " & (takeover_is_rival(" + c + ") | takeover_is_down(" + c + "))"
	}
	probe := o.probe(s, awaitsBound, needsBound)
	probe.Guard = &syntax.Binary{Op: syntax.And, X: probe.Guard, Y: cloneExpr(s.openWhen)}
}

// hurryAll makes every step without an upper bound come as early as it can. So a late run is the lock's fault.
func (o *rivalObserver) hurryAll() error {
	for _, s := range o.steps {
		// Such a step may join a queue, which the victim would then block only because it gets no grant.
		if isVoluntary := s.Deferred() && s.openWhen != nil && s.client() != ""; isVoluntary {
			s.Guard = guardAnd(s.Guard, "!takeover_is_victim("+s.client()+")")
		}

		switch {
		case s.openWhen == nil:
		case s.waits:
			s.Ann.Optional = false
			s.Ann.Delay.Latest = syntax.ParseBound(s.Ann.Delay.Earliest.String())
		default:
			o.hurry(s, "takeover_crashed()", "0s")
		}
	}

	flagOf := func(variable string) string {
		if o.hasFuncOfClient("in_job") && variableNamed(o.model, variable) != nil {
			return variable + "[c]"
		}
		return "false"
	}
	flags := strings.NewReplacer("HAS_STOPPED", flagOf("has_stopped"), "HAS_REQUESTED", flagOf("has_requested"))
	return o.finish(flags.Replace(rivalEager))
}

func (o *rivalObserver) hasFuncOfClient(name string) bool {
	f := funcNamed(o.model, name)
	return f != nil && len(f.Params) == 1 && isNamed(f.Params[0].TypeExpr, namesOfType(o.model, o.client))
}

// finish ends all runs with the takeover, and puts the copies and the observer's parts into the model.
func (o *rivalObserver) finish(lastPart string) error {
	m := o.model
	for _, s := range o.steps {
		s.Guard = guardAnd(s.Guard, "takeover_goes_on()")
	}
	if o.hasFuncOfClient("has_left") {
		hasLeft := funcNamed(m, "has_left")
		isDown := &syntax.IfClause{
			Cond: parseCondition("takeover_is_down(" + hasLeft.Params[0].Name + ")"),
			Body: []syntax.Stmt{&syntax.ReturnStmt{X: parseCondition("true")}},
		}
		hasLeft.Body = slices.Insert(hasLeft.Body, 0, syntax.Stmt(&syntax.IfStmt{Clauses: []*syntax.IfClause{isDown}}))
	}

	declarations, rules := subject.SplitRules(m)
	instrumentGrant(declarations, namesOfType(m, o.client))
	clientType := slices.IndexFunc(declarations, func(item syntax.Item) bool {
		decl, isType := item.(*syntax.TypeDecl)
		return isType && decl.Name == o.client
	})
	if clientType < 0 {
		return errors.New("the type of clients has no name")
	}

	variables := subject.ParseObserver(rivalVariables, o.client)
	last := subject.ParseObserver(rivalProcedures+lastPart, o.client)
	lastDeclarations, lastRules := subject.SplitRules(last)
	declarations = slices.Insert(declarations, clientType+1, variables.Items...)
	m.Items = slices.Concat(declarations, lastDeclarations, o.withCopies(rules), lastRules)
	m.Head.Durations = slices.Concat(m.Head.Durations, variables.Head.Durations, last.Head.Durations)
	return nil
}

// withCopies puts each copy behind its original, where it has the same parameters and aliases.
func (o *rivalObserver) withCopies(items []syntax.Item) (all []syntax.Item) {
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

func cloneRule(r *syntax.Rule) *syntax.Rule {
	return (&syntax.Model{Items: []syntax.Item{r}}).Clone().Items[0].(*syntax.Rule)
}

func cloneExpr(e syntax.Expr) syntax.Expr { return cloneRule(&syntax.Rule{Guard: e}).Guard }
