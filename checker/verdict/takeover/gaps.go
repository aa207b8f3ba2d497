package takeover

import (
	"slices"
	"strings"

	"lockcheck/checker"
	"lockcheck/checker/plan"
	"lockcheck/checker/plan/subject"
	"lockcheck/checker/report"
	"lockcheck/checker/report/phrase"
	"lockcheck/model"
)

// This file says which change to a model settles an undecided takeover.

func modelGap(why, fix string) *checker.Gap {
	return &checker.Gap{Kind: checker.GapModel, Why: why, Fix: fix}
}

func places(steps []step) string { return phrase.And(describeSteps(steps, step.place)) }

// lackForTakeover returns what a check lacks for any search of a takeover, or nil.
func lackForTakeover(c *plan.Plan) *checker.Gap {
	believes := subject.Believes(c.Model)
	switch {
	case believes == nil || subject.Holds(c.Model) == nil:
		return modelGap("the model does not say who has the lock, so no takeover was checked",
			"give it the functions `holds(c)` and `believes(c)`, and mark both `--! observe`")
	case believes.Params[0].Type.Count() < 2:
		return modelGap("one client has no rival that could take over", "check at least two clients")
	case !slices.Contains(c.Model.FaultKinds(), "crash"):
		return noHolderCrashes(nil)
	}
	return nil
}

func noHolderCrashes(crashes []step) *checker.Gap {
	fix := "add a rule with `--! fault crash` that can fire while `holds` is true"
	if crashes != nil {
		fix = "let " + places(crashes) + " fire while `holds` is true"
	}
	return modelGap("no holder can crash in the model, so no takeover was checked", fix)
}

func lacksVictim(crashes []step) *checker.Gap {
	return modelGap("a rule for a crash does not say which client it strikes", "give "+places(crashes)+" exactly one client as a parameter")
}

func lacksTimers() *checker.Gap {
	return modelGap("the model has no timers, so no takeover was checked",
		"give its rules `--! delay [EARLIEST, LATEST]`; `lockcheck init --model - --from heartbeat` prints an example")
}

func unsearchable(cause error) *checker.Gap {
	first, _, _ := strings.Cut(cause.Error(), "\n")
	return modelGap("the search for a takeover does not work on this model: "+first,
		"correct that, and use no name that begins with `takeover_`")
}

func tooLarge() *checker.Gap {
	return modelGap("the search for a takeover is too large", "give retries and polls a longer interval, or allow more with --max-states")
}

// explain says what to change in a model whose search has a violation.
func (r *Rival) explain(res *checker.Result) Takeover {
	t := Takeover{Gap: r.causeOf(res), IsLate: res.Violates(isLate) || res.Violates(forcesLock)}
	if t.Gap == nil {
		t.Gap = r.nobodyAsks(propertyOf(res, isLate).Trace)
		t.isGuess = true
	}
	if r.third != nil {
		t.Gap.Why = "with " + r.third.Flags + ", " + t.Gap.Why
		t.Gap.Fix += ", or give " + r.third.Keep + " if you have only two"
	}
	return t
}

// GapAfter returns why a takeover is still undecided after a search for a slow run has found none.
func (t Takeover) GapAfter(slow SlowRun) *checker.Gap {
	if t.isGuess && slow.ranOut {
		return tooLarge()
	}
	return t.Gap
}

// causeOf returns the gap of the rules that explain a violation, or nil if none does.
func (r *Rival) causeOf(res *checker.Result) *checker.Gap {
	fails := func(p checker.PropertyResult) bool { return p.Decision == checker.Violated && report.FailsStep(p) }
	if i := slices.IndexFunc(res.Properties, fails); i >= 0 {
		return r.stepFails(res.Properties[i].Trace)
	}
	if forced := propertyOf(res, forcesLock).Trace; forced != nil {
		request, _ := r.observer.stepOf(forced.Steps[len(forced.Steps)-1])
		return modelGap(request.place()+" can free a dead holder's lock before any rule with `role expire` has fired",
			"mark it `optional` if an operator takes it, or else give it a delay with an upper bound")
	}

	if open := r.taken(res, awaitsBound); open != nil {
		return lacksBound(open)
	}
	late := propertyOf(res, isLate).Trace
	if chosen := r.observer.ownersChosenIn(late); chosen != nil {
		return lacksOwner(chosen)
	}
	if r.slack > 0 {
		return modelGap("the takeover is late if each step of a rival's loop takes 1s",
			"give an upper bound to the delay of "+places(r.taken(res, hurries)))
	}
	return nil
}

// stepFails returns the gap for a run that ends in an error of the model.
func (r *Rival) stepFails(run *checker.Trace) *checker.Gap {
	const fails, seeRun = " fails in the search for a takeover", "see the run with --timing bounded --faults crash"
	const orObserve = ", and let `holds` and `believes` always return a value"
	if len(run.Steps) == 0 || run.Steps[len(run.Steps)-1].Failure == nil {
		return modelGap("a step"+fails, seeRun+orObserve)
	}

	last := run.Steps[len(run.Steps)-1]
	cause := fails + ": " + last.Failure.Detail
	if s, isOwn := r.observer.stepOf(last); isOwn {
		return modelGap(s.place()+cause, seeRun)
	}
	return modelGap("a step"+cause, seeRun+orObserve)
}

// lacksBound returns the gap for steps without an upper bound, for which a takeover may wait.
func lacksBound(open []step) *checker.Gap {
	gap := modelGap("the takeover may wait for ever for "+places(open), "give that rule a delay with an upper bound")
	if len(open) > 1 {
		gap.Fix = "give each rule that it needs a delay with an upper bound"
	}
	if slices.ContainsFunc(open, func(s step) bool { return s.Ann.Optional }) {
		gap.Fix += ", and remove `optional` if the step is sure to come"
	}
	return gap
}

// lacksOwner returns the gap for steps of either owner, on which a late run depends.
func lacksOwner(steps []step) *checker.Gap {
	service := "label it `line S2` if the service or the network does"
	if slices.ContainsFunc(steps, func(s step) bool { return s.requests || s.Deferred() }) {
		service += ", and then give it no role and no note_request"
	}
	if slices.ContainsFunc(steps, func(s step) bool { return s.callsRuns }) {
		service += ", and keep `runs` out of its condition"
	}

	client := "`line C2` if the client does"
	if slices.ContainsFunc(steps, func(s step) bool { return s.expires }) {
		client += ", and then drop its `role expire`"
	}
	if slices.ContainsFunc(steps, func(s step) bool { return len(s.actors) > 1 }) {
		client += ", with `!has_left` of that client in its condition"
	}
	if slices.ContainsFunc(steps, func(s step) bool { return s.actors == nil }) {
		client += ", with that client as its parameter"
	}
	return modelGap("the takeover depends on who takes "+places(steps)+", because a crashed client may stay down", service+"; or "+client)
}

// nobodyAsks returns the gap for a late run in which no step is left to wait for.
func (r *Rival) nobodyAsks(late *checker.Trace) *checker.Gap {
	gap := modelGap("in some run no rival has the lock in time, perhaps because none asks for it",
		"let every client keep asking, call note_request when it starts to wait, and leave only by an `optional` rule that calls note_leave")

	_, victim := r.observer.crashIn(late)
	for _, taken := range slices.Backward(late.Steps) {
		s, isOwn := r.observer.stepOf(taken)
		if isByRival := isOwn && s.owner != byService && s.actors != nil && argument(taken, s.client()) != victim; isByRival {
			gap.Why += " after " + s.place()
			break
		}
	}
	return gap
}

// stepOf returns the model's step of which a run has taken the original or a copy. That is not a crash.
func (o *observer) stepOf(taken checker.Step) (_ step, isOwn bool) {
	if added, isAdded := o.addedAs(taken.Rule); isAdded {
		return added.about, !added.about.isCrash()
	}
	i := slices.IndexFunc(o.steps, func(s step) bool { return s.Title == taken.Rule })
	if i < 0 {
		return step{}, false
	}
	return o.steps[i], true
}

// crashIn returns the index of the crash among the steps of a late run, and the name of its victim.
func (o *observer) crashIn(late *checker.Trace) (index int, victim string) {
	index = slices.IndexFunc(late.Steps, func(taken checker.Step) bool { return taken.Fault != "" })
	crash := late.Steps[index]
	rule := strings.TrimSuffix(crash.Rule, staysDown)
	if added, isAdded := o.addedAs(rule); isAdded {
		rule = added.about.Title
	}
	for _, s := range o.crashes {
		if s.Title == rule || s.Name == rule {
			victim = argument(crash, s.client())
		}
	}
	return index, victim
}

// ownersChosenIn returns the steps of either owner that a late run has taken or stopped while the victim was down.
func (o *observer) ownersChosenIn(late *checker.Trace) (steps []step) {
	crash, victim := o.crashIn(late)
	if !strings.HasSuffix(late.Steps[crash].Rule, staysDown) {
		return nil
	}
	for _, taken := range late.Steps[crash+1:] {
		if taken.Rule == restartRule {
			break
		}
		s, _ := o.stepOf(taken)
		mayBeVictim := func(actor string) bool { return !slices.Contains(s.clients, actor) || argument(taken, actor) == victim }
		if s.owner == byEither && (s.actors == nil || slices.ContainsFunc(s.actors, mayBeVictim)) {
			steps = append(steps, s)
		}
	}
	return steps
}

// argument returns the value of a step's parameter, or "".
func argument(taken checker.Step, param string) string {
	i := slices.IndexFunc(taken.Args, func(arg model.Arg) bool { return arg.Name == param })
	if i < 0 {
		return ""
	}
	return taken.Args[i].Value
}

// propertyOf returns what a result says about a property, which is undecided if it lacks that.
func propertyOf(res *checker.Result, name string) checker.PropertyResult {
	for _, p := range res.Properties {
		if p.Name == name {
			return p
		}
	}
	return checker.PropertyResult{Name: name, Decision: checker.Undecided}
}
