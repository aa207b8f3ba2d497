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
	c := p.config()
	lease, job = "none", "any"
	if d, ok := c.Duration("lease"); ok && relevance.Uses(c, d.Flag) {
		lease = report.Rounded(d)
		if c.Library && len(p.Settings.DurationNotes(p.Model)) > 0 {
			lease += " (see note)" // the product adjusts a value
		}
	}
	if total := c.JobTime(); total != nil {
		job = murphi.TimeSpan.Text(total)
	}
	if !c.Library && c.FlagOf("lease") == "" { // a user's model may have one without the role
		lease = "?"
	}
	return lease, job
}

// declareJobTime adds --job-time to the model's durations if the recipe sets it, and returns the
// declaration or nil. As a duration it gets limits and advice like any other, and it stays
// the same in a derived check whose job has more steps.
func (p *Plan) declareJobTime() *syntax.DurationAnn {
	value, given := p.recipe.Params[subject.JobTimeFlag]
	if !given {
		return nil
	}
	if own := declaration(p.Model, subject.JobTimeFlag); own != nil && own.Optional() && value != syntax.Never {
		own.Default = syntax.ParseBound("0s") // so that the work time may follow it
		return own
	}
	if flag, _ := p.Target.Option(subject.JobTimeFlag); flag == "" || declaration(p.Model, flag) != nil {
		return nil
	}
	job := &syntax.DurationAnn{Name: "JOB_TIME", Default: syntax.ParseBound("0s"), Help: "longest time from acquiring the lock to the last write"}
	p.Model.Head.Durations = append(slices.Clip(p.Model.Head.Durations), job)
	return job
}

// divideJobTime gives each step of the job an equal share of its time, and the steps after the
// last write none. It follows the type check, which evaluates the number of steps.
func (p *Plan) divideJobTime(job *syntax.DurationAnn) error {
	m, value := p.Model, p.recipe.Params[subject.JobTimeFlag]
	work, steps := declaration(m, subject.FlagOf(m, "work")), subject.JobSteps(m)
	if work == nil || steps == 0 {
		if relevance.Uses(p.config(), job.Flag()) { // the model has a rule that ends the job
			job.Role = "work"
		}
		return nil
	}
	if p.config().Given(work.Flag()) {
		return &RequestError{subject.JobTimeFlag, value, fmt.Errorf("--job-time sets --%s; give only one of them", work.Flag())}
	}
	job.Role, work.Role, work.Default = "work", "", syntax.ParseBound(fmt.Sprintf("%s/%d", job.Name, steps))
	instant := map[string]*syntax.Bound{work.Name: syntax.ParseBound("0s")}
	for _, rule := range roles.Rules(m, "after-job") {
		if d := rule.Ann.Delay; d != nil {
			d.Earliest, d.Latest = d.Earliest.Substitute(instant), d.Latest.Substitute(instant)
		}
	}
	var ok bool
	if p.Settings, ok = murphi.Retime(m, p.Settings, p.recipe.Config); ok {
		return nil
	}
	err := fmt.Errorf("--job-time %s gives no valid --%s", value, work.Flag())
	if cause := p.Settings.Invalid; cause != nil {
		err = fmt.Errorf("%w: %w", err, cause)
	}
	return &RequestError{subject.JobTimeFlag, value, err}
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
