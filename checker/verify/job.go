package verify

import (
	"fmt"
	"slices"

	"lockcheck/checker/internal/advice/relevance"
	"lockcheck/checker/internal/advice/subject"
	"lockcheck/checker/report"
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
	work.Default = p.stepTime(job, steps)
	dropWorkAfterJob(p.Model, work)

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

// stepTime returns the longest time of one step. If a rule ends the job in time, any step may take
// all of it. Otherwise each gets an equal share, so that with two steps --job-time 10s means
// --work 5s. That omits the other divisions, and the result says so.
func (p *Plan) stepTime(job *syntax.DurationAnn, steps int64) *syntax.Bound {
	if steps > 1 && p.endsJobInTime(job) {
		return syntax.ParseBound(job.Name)
	}

	if steps > 1 {
		equalShares := fmt.Sprintf("each of the job's %d steps takes at most an equal share of --job-time", steps)
		p.Model.Head.Assumes = append(slices.Clip(p.Model.Head.Assumes), equalShares)
	}
	return syntax.ParseBound(fmt.Sprintf("%s/%d", job.Name, steps))
}

// endsJobInTime reports whether a timed check has a rule whose delay is the job's time.
func (p *Plan) endsJobInTime(job *syntax.DurationAnn) bool {
	isJob := func(d murphi.DurationSetting) bool { return d.Flag == job.Flag() }
	return slices.ContainsFunc(relevance.UsedDurations(p.config()), isJob)
}

// dropWorkAfterJob removes the work time from the steps that follow the job's last write.
func dropWorkAfterJob(m *syntax.Model, work *syntax.DurationAnn) {
	noWork := map[string]*syntax.Bound{work.Name: syntax.ParseBound("0s")}
	for _, rule := range roles.Rules(m, "after-job") {
		if delay := rule.Ann.Delay; delay != nil {
			delay.Earliest = delay.Earliest.Substitute(noWork)
			delay.Latest = delay.Latest.Substitute(noWork)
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
