package takeover

import (
	_ "embed"
	"fmt"
	"math/big"
	"strings"
	"time"

	"lockcheck/model/murphi/roles"
	"lockcheck/model/murphi/syntax"
)

// This file has the form of the observer that can show a takeover to be in time.

//go:embed observer/prompt.murphi
var promptPart string

const (
	slackFlag  = "takeover-slack"  // the observer's duration for a hurried step
	forcesLock = "takeover-forced" // the invariant that a hurried request violates by breaking a valid lock
)

// boundExpiries makes each rule with the role [roles.AsLibrary] due within the declared takeover time. Only
// this search has that bound, because it would remove runs from a check of safety.
func (o *observer) boundExpiries(declared time.Duration) {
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
func (o *observer) hurryTrusted() error {
	o.noteExpiries()
	for _, s := range o.crashes {
		o.addCopy(s, strikesHolder, "holds("+s.client()+")")
	}

	choices := ""
	noChoiceMade := "true"
	for i, s := range o.steps {
		if s.owner == byEither {
			o.tryBothOwners(s, ownerVariable(i))
			choices += "var " + ownerVariable(i) + ": boolean;  --! owner environment\n"
			noChoiceMade += " & isundefined(" + ownerVariable(i) + ")"
		}
	}
	for _, s := range o.steps {
		if s.openWhen != nil {
			o.hurryIfTrusted(s, noChoiceMade)
		}
	}

	job := strings.NewReplacer("IN_JOB", "in_job(c)", "GOES_ON", "false")
	if o.funcOfClient("in_job") == nil { // a job then lasts from believing until the client is idle
		job = strings.NewReplacer("IN_JOB", "believes(c)", "GOES_ON", o.isBusy())
	}
	return o.finish(job.Replace(promptPart) + choices)
}

// ownerVariable names the variable that says whether a run takes the step at some index for its client's.
func ownerVariable(step int) string { return fmt.Sprint("takeover_own_", step) }

// tryBothOwners lets each run choose whether a step stops while its client is down. The choice is made only
// when the step is enabled for such a client, so it costs nothing for most steps.
func (o *observer) tryBothOwners(s step, isOwn string) {
	stop := o.probe(s, stopsStep, s.isDown()+" & isundefined("+isOwn+") & takeover_goes_on()")
	prepend(stop, isOwn+" := true;")

	require(s.Rule, parseCondition("!("+s.isDown()+" & !isundefined("+isOwn+") & "+isOwn+")"))
	note(s.Rule, "if "+s.isDown()+" then "+isOwn+" := false; end;")
}

// hurryIfTrusted hurries a step without an upper bound where that is safe. Elsewhere it notes whether a late
// run waits for the step, unless that run has chosen an owner and so may be late for that reason.
func (o *observer) hurryIfTrusted(s step, noChoiceMade string) {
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
			note(hurried, "takeover_request("+c+");")
		}
	}

	probe := o.probe(s, awaitsBound, "takeover_is_late() & !("+trusted+") & "+noChoiceMade)
	require(probe, cloneExpr(s.openWhen))
}

// probe adds a rule without effect that is enabled if a step and a condition are.
func (o *observer) probe(s step, why purpose, condition string) *syntax.Rule {
	probe := o.addCopy(s, why, condition)
	probe.Ann = syntax.RuleAnn{}

	// The body never runs, but a guard such as `version < TOP` is valid only with it.
	never := &syntax.IfClause{Cond: parseCondition("!takeover_crashed()"), Body: probe.Body}
	probe.Body = []syntax.Stmt{&syntax.IfStmt{Clauses: []*syntax.IfClause{never}}}
	return probe
}

// isBusy returns the condition that client c has left its first phase, or "false" if the model cannot tell.
func (o *observer) isBusy() string {
	name := roles.Variable(o.checked, "phase")
	for _, v := range o.checked.Vars {
		isPhaseOfClient := v.Name == name && v.Type.Index != nil && v.Type.Index.String() == o.client
		if isPhaseOfClient && v.Type.Elem.Members != nil {
			return name + "[c] != " + v.Type.Elem.Members[0].Name
		}
	}
	return "false"
}
