package verify

import (
	"fmt"
	"slices"

	"lockcheck/checker/report"
	"lockcheck/checker/verify/internal/subject"
	"lockcheck/checker/verify/internal/subject/relevance"
	"lockcheck/model/murphi"
	"lockcheck/model/murphi/roles"
	"lockcheck/model/murphi/syntax"
)

// LeaseAndJobTime returns the two durations that results must share to be comparable. The lease is
// the requested one, or "none". The job time is "any" if nothing bounds it.
func (p *Plan) LeaseAndJobTime() (lease, job string) {
	job = "any"
	if total := p.config().JobTime(); total != nil {
		job = murphi.TimeSpan.Text(total)
	}
	return p.leaseText(), job
}

// leaseText returns the lease as a table shows it.
func (p *Plan) leaseText() string {
	config := p.config()
	if !config.Library && config.FlagOf("lease") == "" { // a user's model may have one without the role
		return "?"
	}
	lease, hasLease := config.Duration("lease")
	if !hasLease || !relevance.Uses(config, lease.Flag) {
		return "none"
	}

	productAdjustsValue := config.Library && len(p.Settings.DurationNotes(p.Model)) > 0
	if productAdjustsValue {
		return report.Rounded(lease) + " (see note)"
	}
	return report.Rounded(lease)
}

// declareJobTime adds --job-time to the model's durations if the recipe sets it, and returns the
// declaration or nil. As a duration it gets limits and advice like any other, and it stays
// the same in a derived check whose job has more steps.
func (p *Plan) declareJobTime() *syntax.DurationAnn {
	value, given := p.recipe.Params[subject.JobTimeFlag]
	if !given {
		return nil
	}

	// The model may declare it already, as a duration that is off by default.
	own := declaration(p.Model, subject.JobTimeFlag)
	if own != nil && own.Optional() && value != syntax.Never {
		own.Default = syntax.ParseBound("0s") // so that the work time may be a formula of it
		return own
	}

	flag, _ := p.Target.Option(subject.JobTimeFlag)
	needsDeclaration := flag != "" && declaration(p.Model, flag) == nil
	if !needsDeclaration {
		return nil
	}
	job := &syntax.DurationAnn{
		Name:    "JOB_TIME",
		Default: syntax.ParseBound("0s"),
		Help:    "longest time from acquiring the lock to the last write",
		Meaning: "the longest time from acquiring the lock to the last write",
	}
	p.Model.Head.Durations = append(slices.Clip(p.Model.Head.Durations), job)
	return job
}

// divideJobTime sets the time of the job's steps from --job-time. It follows the type check, which
// evaluates the number of steps.
func (p *Plan) divideJobTime(job *syntax.DurationAnn) error {
	work := declaration(p.Model, subject.FlagOf(p.Model, "work"))
	steps := subject.JobSteps(p.Model)
	if work == nil || steps == 0 {
		if relevance.Uses(p.config(), job.Flag()) { // the model has a rule that ends the job
			job.Role = "work"
		}
		return nil
	}
	value := p.recipe.Params[subject.JobTimeFlag]
	if p.config().Given(work.Flag()) {
		return &RequestError{subject.JobTimeFlag, value, fmt.Errorf("--job-time sets --%s; give only one of them", work.Flag())}
	}

	// The job takes over the role, so that limits and advice name the flag that the user gave.
	job.Role, work.Role = "work", ""
	p.setStepTime(work, job, steps)
	replaceWork(roles.Rules(p.Model, "after-job"), work, "0s") // they follow the last write

	settings, valid := murphi.Retime(p.Model, p.Settings, p.recipe.Config)
	p.Settings = settings
	if valid {
		return nil
	}
	err := fmt.Errorf("--job-time %s gives no valid --%s", value, work.Flag())
	if settings.Invalid != nil {
		err = fmt.Errorf("%w: %w", err, settings.Invalid)
	}
	return &RequestError{subject.JobTimeFlag, value, err}
}

// setStepTime sets the longest time of one step. If a rule ends the job in time, any step may take
// all of it. Otherwise each gets an equal share, so that with two steps --job-time 10s means
// --work 5s. That omits the other divisions, and the result says so.
func (p *Plan) setStepTime(work, job *syntax.DurationAnn, steps int64) {
	work.Default = syntax.ParseBound(fmt.Sprintf("%s/%d", job.Name, steps))
	if steps == 1 {
		return
	}

	if p.endsJobInTime(job) {
		work.Default = syntax.ParseBound(job.Name)
		unmarked := unmarkedRules(p.Model)
		if unmarked == nil {
			return
		}
		// A release is among them, and must not take a second job's time.
		replaceWork(unmarked, work, fmt.Sprintf("%s/%d", work.Name, steps))
	}
	p.Model.Head.Assumes = append(slices.Clip(p.Model.Head.Assumes), subject.EqualShares(p.Model))
}

// endsJobInTime reports whether the parameters enable a rule whose deadline is the job's time.
func (p *Plan) endsJobInTime(job *syntax.DurationAnn) bool {
	isDeadline := func(r *syntax.Rule) (found bool) {
		if delay := r.Ann.Delay; delay != nil && delay.Latest != nil {
			delay.Latest.Leaves(func(leaf *syntax.Bound) { found = found || leaf.Name() == job.Name })
		}
		return found
	}
	return slices.ContainsFunc(relevance.TimedRules(p.config()), isDeadline)
}

// unmarkedRules returns the rules of the model's own file if only its parts say which steps follow
// the job, as in a copy of ttl.murphi from lockcheck 0.6.0. Otherwise it returns nil.
func unmarkedRules(m *syntax.Model) []*syntax.Rule {
	isInPart := func(r *syntax.Rule) bool { return r.Start.File != m.Sources[0].Name }
	afterJob := roles.Rules(m, "after-job")
	isOwn := func(r *syntax.Rule) bool { return !isInPart(r) }
	if afterJob == nil || slices.ContainsFunc(afterJob, isOwn) {
		return nil
	}
	return slices.DeleteFunc(slices.Clone(m.Rules), isInPart)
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
