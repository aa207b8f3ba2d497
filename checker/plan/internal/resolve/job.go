package resolve

import (
	"fmt"
	"slices"

	"lockcheck/checker/config/options"
	"lockcheck/checker/plan/subject"
	"lockcheck/checker/plan/subject/relevance"
	"lockcheck/checker/request"
	"lockcheck/model/murphi"
	"lockcheck/model/murphi/roles"
	"lockcheck/model/murphi/syntax"
)

// declareJobTime adds --job-time to the model's durations if the recipe sets it, and returns the
// declaration or nil. As a duration it gets limits and advice like any other, and it stays
// the same in a derived check whose job has more steps.
func (b *builder) declareJobTime() *syntax.DurationAnn {
	value, given := b.recipe.Params[request.JobTimeFlag]
	if !given {
		return nil
	}

	// The model may declare it already, as a duration that is off by default.
	own := declaration(b.Model, request.JobTimeFlag)
	if own != nil && own.Optional() && value != syntax.Never {
		own.Default = syntax.ParseBound("0s") // so that the work time may be a formula of it
		return own
	}

	option, _ := options.Of(b.lock.Model, b.lock.Facts()).Find(request.JobTimeFlag)
	needsDeclaration := option.Flag != "" && declaration(b.Model, option.Flag) == nil
	if !needsDeclaration {
		return nil
	}
	job := &syntax.DurationAnn{
		Name:    "JOB_TIME",
		Default: syntax.ParseBound("0s"),
		Help:    "longest time from acquiring the lock to the last write",
		Meaning: "the longest time from acquiring the lock to the last write",
	}
	b.Model.Head.Durations = append(slices.Clip(b.Model.Head.Durations), job)
	return job
}

// divideJobTime sets the time of the job's steps from --job-time. It follows the type check, which
// evaluates the number of steps.
func (b *builder) divideJobTime(job *syntax.DurationAnn) error {
	work := declaration(b.Model, roles.Flag(b.Model, "work"))
	steps := subject.JobSteps(b.Model)
	if work == nil || steps == 0 {
		if relevance.Uses(b.config(), job.Flag()) { // the model has a rule that ends the job
			job.Role = "work"
		}
		return nil
	}
	value := b.recipe.Params[request.JobTimeFlag]
	if b.config().Given(work.Flag()) {
		return request.Invalid(request.JobTimeFlag, value, fmt.Errorf("--job-time sets --%s; give only one of them", work.Flag()))
	}

	// The job takes over the role, so that limits and advice name the flag that the user gave.
	job.Role, work.Role = "work", ""
	b.setStepTime(work, job, steps)
	replaceWork(roles.Rules(b.Model, "after-job"), work, "0s") // they follow the last write

	settings, valid := murphi.Retime(b.Model, b.Settings, b.recipe.Config)
	b.Settings = settings
	if valid {
		return nil
	}
	err := fmt.Errorf("--job-time %s gives no valid --%s", value, work.Flag())
	if settings.Invalid != nil {
		err = fmt.Errorf("%w: %w", err, settings.Invalid)
	}
	return request.Invalid(request.JobTimeFlag, value, err)
}

// setStepTime sets the longest time of one step. If a rule ends the job in time, any step may take
// all of it. Otherwise each gets an equal share, so that with two steps --job-time 10s means
// --work 5s. That omits the other divisions, and the result says so.
func (b *builder) setStepTime(work, job *syntax.DurationAnn, steps int64) {
	work.Default = syntax.ParseBound(fmt.Sprintf("%s/%d", job.Name, steps))
	if steps == 1 {
		return
	}

	if b.endsJobInTime(job) {
		work.Default = syntax.ParseBound(job.Name)
		unmarked := unmarkedRules(b.Model)
		if unmarked == nil {
			return
		}
		// A release is among them, and must not take a second job's time.
		replaceWork(unmarked, work, fmt.Sprintf("%s/%d", work.Name, steps))
	}
	b.Model.Head.Assumes = append(slices.Clip(b.Model.Head.Assumes), subject.EqualShares(b.Model))
}

// endsJobInTime reports whether the parameters enable a rule whose deadline is the job's time.
func (b *builder) endsJobInTime(job *syntax.DurationAnn) bool {
	isDeadline := func(r *syntax.Rule) (found bool) {
		if delay := r.Ann.Delay; delay != nil && delay.Latest != nil {
			delay.Latest.Leaves(func(leaf *syntax.Bound) { found = found || leaf.Name() == job.Name })
		}
		return found
	}
	return slices.ContainsFunc(relevance.TimedRules(b.config()), isDeadline)
}

// replaceWork puts a formula in the place of the work time in the delays of some rules.
func replaceWork(rules []*syntax.Rule, work *syntax.DurationAnn, formula string) {
	replacement := map[string]*syntax.Bound{work.Name: syntax.ParseBound(formula)}
	for _, rule := range rules {
		if delay := rule.Ann.Delay; delay != nil {
			delay.Earliest = delay.Earliest.Substitute(replacement)
			delay.Latest = delay.Latest.Substitute(replacement)
		}
	}
}

// declaration returns the duration that a flag sets, or nil.
func declaration(m *syntax.Model, flag string) *syntax.DurationAnn {
	for _, d := range m.Head.Durations {
		if d.Flag() == flag {
			return d
		}
	}
	return nil
}
