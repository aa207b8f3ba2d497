package availability

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"path"
	"slices"
	"time"

	"lockcheck/checker"
	"lockcheck/checker/plan"
	"lockcheck/checker/plan/budget"
	"lockcheck/checker/plan/caveat"
	"lockcheck/checker/plan/subject"
	"lockcheck/checker/report"
	"lockcheck/checker/request"
	"lockcheck/checker/verdict/describe"
)

// A requirement is a requested outage or failover time, such as --outage 10s. The model of the
// product's renewal or waiting loop decides it.
type requirement struct {
	flag, value string
	faults      string // to enable in the loop model
	property    string // of the loop model; it holds if the requirement is met
}

// requirements returns the requirements that a request gives.
func requirements(r *request.Request) []requirement {
	all := []requirement{
		{flag: "outage", value: r.Outage, faults: faultsOf(Kinds(r)...), property: keepsLock},
		{flag: "max-failover", value: r.MaxFailover, faults: "crash", property: failsOver},
	}
	return slices.DeleteFunc(all, func(q requirement) bool { return q.value == "" })
}

// Admit returns an error if one of a plan's requirements cannot be decided for its lock. Otherwise it marks
// the flags and options that their loops depend on as used, even if the check of safety ignores them.
func Admit(p *plan.Plan) error {
	if flag, value, err := validate(&p.Config); err != nil {
		return plan.WithSources(request.Invalid(flag, value, err), p.Request.Sources)
	}
	for _, q := range requirements(&p.Request) {
		s, _ := q.setup(&p.Config) // validate has done that too
		p.Used = append(slices.Clip(p.Used), s.uses...)
	}
	return nil
}

// validate returns the first requirement that cannot be decided for a lock, and why.
func validate(c *subject.Config) (flag, value string, err error) {
	if kind := c.Request.OutageKind; kind != "" {
		known := kind == "all" || slices.Contains(report.OutageKinds(), report.OutageKind(kind))
		if !known {
			return "outage-kind", kind, errors.New("--outage-kind: want fail, hang, silent, lost-response or all")
		}
		if c.Request.Outage == "" {
			return "outage-kind", kind, errors.New("--outage-kind needs the length of the outage, such as --outage 10s")
		}
	}

	for _, q := range requirements(&c.Request) {
		if err := q.validate(c); err != nil {
			return q.flag, q.value, fmt.Errorf("--%s: %w", q.flag, err)
		}
	}
	return "", "", nil
}

// validate returns an error if the value is not a duration, or no model can decide it for the lock.
func (q requirement) validate(c *subject.Config) error {
	length, err := time.ParseDuration(q.value)
	if err != nil || length < 0 || length > 24*time.Hour {
		return errors.New("want a duration of at most 24h with its unit, such as 30s")
	}

	_, err = q.setup(c)
	_, reason := c.Entry.Refusal(q.flag, q.value)
	switch {
	case errors.Is(err, errNeverRenews):
		return &UnanswerableError{q.flag, fmt.Errorf("%s never renews its lock, so an outage does not shorten it", c.Name)}
	case errors.Is(err, errNoLoops) && reason != "":
		return &UnanswerableError{q.flag, fmt.Errorf("%w: %s. The products with such a model are %s", err, reason, covered)}
	case errors.Is(err, errNoLoops):
		return &UnanswerableError{q.flag, fmt.Errorf("%w; the products with such a model are %s", err, covered)}
	case q.property == failsOver && reason != "":
		return &UnanswerableError{q.flag, fmt.Errorf("%w for %s: %s", errNoLoops, c.Name, reason)}
	case err != nil:
		return &UnanswerableError{q.flag, err}
	}
	return nil
}

// An UnanswerableError says that a requirement is valid, but that no model decides it for this lock.
type UnanswerableError struct {
	Flag   string // "outage" or "max-failover"
	Reason error
}

func (e *UnanswerableError) Error() string { return e.Reason.Error() }
func (e *UnanswerableError) Unwrap() error { return e.Reason }

// setup returns the loop model that decides the requirement, configured with the lock's settings.
func (q requirement) setup(c *subject.Config) (setup, error) {
	if q.property == keepsLock {
		product, err := ProductOf(c)
		if err != nil {
			return setup{}, err
		}
		return product.outage, nil
	}

	product, err := TakeoverOf(c)
	if err != nil {
		return setup{}, err
	}
	if !product.hasLoops() {
		// The model has only the worst known wait, so it must not pass if another wait is unknown.
		_, err = product.meets(durationOrZero(q.value))
	}
	return product.failover, err
}

// loop returns the check of a loop model against the required duration.
func (q requirement) loop(c *plan.Plan, s setup) (*plan.Plan, error) {
	params := subject.Merged(s.params, s.durations)
	params[q.flag] = q.value

	// The model allows a takeover that is less than 1ms late, so a fraction has to round down.
	// A loop whose own figure is undecided has no stepped model, and must leave time for the step.
	required := durationOrZero(q.value)
	if allowed := max(0, required.Truncate(resolution)-s.setback); q.property == failsOver && allowed != required {
		params[q.flag] = formatDuration(allowed)
	}

	faults := q.faults
	if s.file == steppedModel {
		faults += "," + subject.ClockJump
	}
	return c.With(plan.Change{Loop: s.file, Faults: faults, Durations: params})
}

// model is [requirement.setup] once the lock's figures are known.
func (q requirement) model(c *subject.Config, figures *report.Availability) (setup, error) {
	s, err := q.setup(c)
	if err != nil || q.property != failsOver {
		return s, err
	}

	// The rules of a user's model can overrule its declaration; see [Confirmation.Correct].
	switch worst := figures.WorstWait(); {
	case !c.Library && worst.Never, worst.Exceeds != "":
		return setup{file: declaredModel, params: map[string]string{"expires": "false"}, uses: s.uses}, nil
	case worst.AtMost:
		s.durations = map[string]string{"wait": worst.Longest}
	case !c.Library && worst.Longest == "": // undecided, so the model must not miss the limit
		s.durations = map[string]string{"wait": formatDuration(durationOrZero(q.value).Truncate(resolution))}
	}
	return s.stepped(figures), nil
}

// LoopOf returns the check of the loop whose result a report of [Check] shows.
func LoopOf(c *plan.Plan, r *report.Report) (*plan.Plan, bool) {
	figures := &report.Availability{}
	if len(r.Requirements) > 0 {
		figures = cmp.Or(r.Requirements[0].Availability, figures)
	}
	for _, q := range requirements(&c.Request) {
		if s, err := q.model(&c.Config, figures); err == nil && path.Base(s.file) == r.Model.File {
			loop, err := q.loop(c, s)
			return loop, err == nil
		}
	}
	return c, false
}

// Check decides the requested outage and failover time. safety is the report about safety. It returns
// the report with the worst verdict, to which it adds what the others decided.
func Check(ctx context.Context, c *plan.Plan, safety *report.Report, confirmed Confirmation) (*report.Report, error) {
	figures, _, err := measure(ctx, c)
	if err != nil {
		return nil, err
	}
	confirmed.Correct(figures)

	// `check k8s --outage 10s` does not ask about safety. That report then counts only if it has
	// a violation, or if a limit ended a search that might have found one.
	safetyIsIncidental := c.Implied && safety.Result.Verdict != checker.Unsafe
	var reports []*report.Report
	if !safetyIsIncidental || safety.Result.Limit != nil {
		reports = append(reports, safety)
	}

	lock := describe.Variant(c, nil)
	var decided []report.Requirement
	var conditions report.CaveatList
	for _, q := range requirements(&c.Request) {
		loop, assumes, err := q.check(ctx, c, figures, confirmed)
		if err != nil {
			return nil, err
		}
		attributeToLock(loop, lock)
		reports = append(reports, loop)

		result := q.result(&c.Request, loop.Result.Verdict, figures)
		decided = append(decided, result)
		if assumes != "" {
			conditions = append(conditions, precondition(fmt.Sprintf("The result for --%s assumes that %s.", q.flag, assumes), assumes))
		}
		conditions = append(conditions, limitations(result)...)
	}

	r := merge(reports)
	r.Result = confirmed.withGap(r.Result) // a gate may accept the violation of another report
	r.Command = lock.Command
	r.Config.Fencing = lock.Config.Fencing
	r.Requirements = decided
	if c.Request.MaxFailover != "" {
		r.Assumptions = append(r.Assumptions, stepAssumptions(figures)...)
		r.OtherConditions = append(r.OtherConditions, takeoverConditions(figures)...)
		confirmed.addScope(r)
	}

	if safetyIsIncidental && r.Result.Verdict == checker.Safe {
		addCaveats(r, report.Caveat{Kind: report.CaveatUntested, Text: "Safety under faults was not checked; add --pause or --faults for that.", About: report.AboutUncheckedSafety})
	}
	if safetyIsIncidental && safety.Result.Verdict == checker.Incomplete {
		r.Notes = append(r.Notes, "whether these durations are safe without any fault is undecided; --timing bounded --faults none checks that")
	}
	addCaveats(r, conditions...)
	r.Notes = append(r.Notes, confirmed.notes()...)
	if r != safety {
		completeLoopReport(c, r)
	}
	addCaveats(r, ignoredByLoops(c)...)
	return r, nil
}

// attributeToLock makes the report of a loop model name the lock that the user asked about, and
// the sources of its settings.
func attributeToLock(loop, lock *report.Report) {
	loop.Model.Name = lock.Model.Name
	loop.Model.Title = lock.Model.Title
	loop.OtherConditions = nil // of the loop as if it were a user's model
	loop.Origins = lock.Origins
	loop.Sources = lock.Sources
	loop.Config.Changed = lock.Config.Changed
}

// completeLoopReport prepares the report of a loop to be shown in place of the safety report.
// It adds the caveats about ignored settings, and advice on a missed requirement.
func completeLoopReport(c *plan.Plan, r *report.Report) {
	addCaveats(r, caveat.Ignored(&c.Config)...)
	if r.Result.Verdict != checker.Unsafe {
		return
	}
	r.Notes = append(r.Notes, outageAdvice(r.Requirements, TuningOf(c.Entry.Name).Instead.Advice)...)

	// An answer lays the command out so that it can be pasted. Other formats have only the note.
	r.SettingsCommand = c.ThresholdCommand()
	note := "to search for settings that meet the requirements: lockcheck threshold " + r.SettingsCommand
	r.Notes = append(r.Notes, note)
	r.Background = append(r.Background, note)
}

// ignoredByLoops returns caveats for the check's latency and clock drift, which no loop model has.
func ignoredByLoops(c *plan.Plan) (all report.CaveatList) {
	for _, role := range []string{"travel", "drift"} {
		if d, ok := c.Duration(role); ok && d.Value.Sign() > 0 && c.Given(d.Flag) {
			text := fmt.Sprintf("The outage and the failover were checked without --%s.", d.Flag)
			all = append(all, report.Caveat{Kind: report.CaveatIgnored, Text: text})
		}
	}
	return all
}

// precondition returns a caveat with its sentence, and the clause that a brief result has for it.
func precondition(text, gist string) report.Caveat {
	return report.Caveat{Kind: report.CaveatPrecondition, Text: text, Gist: gist}
}

// hasOwnLimit reports whether the user gave --max-states or --max-depth, which replace our own
// bounds on the size of a loop's search.
func hasOwnLimit(r *request.Request) bool { return r.MaxStates != 0 || r.MaxDepth != nil }

// addCaveats appends to both forms in which a report holds its caveats.
func addCaveats(r *report.Report, caveats ...report.Caveat) {
	r.CaveatList = append(r.CaveatList, caveats...)
	r.Caveats = append(r.Caveats, report.CaveatList(caveats).Texts()...)
}

// check searches the requirement's loop model, unless a run of the user's model misses it. It returns the report, and what the product adds
// to the model's assumptions.
func (q requirement) check(ctx context.Context, c *plan.Plan, figures *report.Availability, confirmed Confirmation) (r *report.Report, assumes string, err error) {
	if missed := confirmed.slow.Shown; q.property == failsOver && missed != nil {
		r = describe.Variant(missed.Check, missed.Result)
		r.Result.Varied = confirmed.slow.Varied // only now, because missed.Check is varied already
		r.Skipped = nil                         // the user did not ask about the model's other properties
		dropInternalCaveats(r)
		return r, "", nil
	}

	s, err := q.model(&c.Config, figures)
	if err != nil {
		return nil, "", err
	}
	loop, err := q.loop(c, s)
	if err != nil {
		return nil, "", err
	}

	effort := plan.Effort{First: c.Request.First}
	if s.file == "loop/deadline.murphi" && !hasOwnLimit(&c.Request) {
		effort.Budget = budget.DeadlineLoop
	}
	answer := loop.Try(ctx, plan.Change{}, effort)
	if answer.Err != nil {
		return nil, "", answer.Err
	}
	res := answer.Result
	if q.property == failsOver && confirmed.outcome == unconfirmed && res.Verdict == checker.Safe {
		// That SAFE rests on a declaration which a limit has left unconfirmed.
		res, _ = report.Decide(report.Evidence{Own: res, Stopped: confirmed.limit})
		res.Limit = confirmed.limit // with the depth that the confirmation has reached
	}
	if q.property == failsOver {
		res = confirmed.withGap(res)
	}

	r = describe.Variant(loop, res)
	r.Skipped = nil // the user did not ask about the loop's other properties
	dropInternalCaveats(r)
	if !c.Library {
		return r, confirmed.assumes(), nil
	}
	return r, s.assumes, nil
}

// dropInternalCaveats removes the caveats that are false of a model about a requirement: the user never gave its
// settings, and its steps back are exact. [completeLoopReport] adds those about the user's settings.
func dropInternalCaveats(loop *report.Report) {
	internal := loop.CaveatList.Of(report.CaveatIgnored, report.CaveatApproximate)
	loop.CaveatList = slices.DeleteFunc(loop.CaveatList, func(c report.Caveat) bool { return slices.Contains(internal, c) })
	loop.Caveats = slices.DeleteFunc(loop.Caveats, func(text string) bool { return slices.Contains(internal.Texts(), text) })
}

// result pairs the verdict on a requirement with the lock's own figure, such as its failover time.
func (q requirement) result(asked *request.Request, verdict checker.Verdict, a *report.Availability) report.Requirement {
	r := report.Requirement{Flag: q.flag, Value: q.value, Property: q.property, Verdict: verdict, Availability: a}
	if q.property == failsOver {
		r.Figure = a.FailoverText()
		return r
	}

	r.Outage = &report.OutageScope{Kinds: Kinds(asked)}
	r.Figure = a.OutageText()
	if asked.OutageKind != "" {
		r.Figure = a.OutageTextOf(r.Outage.Kinds...)
	}
	if verdict == checker.Safe {
		r.Outage.Risks = Risks(a, asked)
	}
	return r
}

// limitations returns the caveats that say what can still break a requirement that is met.
func limitations(q report.Requirement) (all report.CaveatList) {
	if q.Outage != nil {
		all = report.RiskCaveats(q.Outage.Risks)
	}

	failoverMet := q.Property == failsOver && q.Verdict == checker.Safe
	if !failoverMet {
		return all
	}
	if text := q.Availability.ProlongedText(); text != "" {
		noElection := precondition(text, storeStaysUp+", with no election")
		noElection.About = report.AboutStoreInTakeover
		all = append(all, noElection)
	}
	if q.Availability.OwnRetry {
		all = append(all, precondition("The result for --max-failover leaves out the interval at which your application retries.", "a waiter retries at once"))
	}
	return all
}

// outageAdvice says why the holder loses the lock in a required outage, if the reason is not just
// a short lease. productRemedy is the product's own remedy for outages, or "".
func outageAdvice(decided []report.Requirement, productRemedy string) (notes []string) {
	for _, q := range decided {
		if q.Outage == nil {
			continue
		}
		if q.Verdict == checker.Unsafe && productRemedy != "" {
			notes = append(notes, productRemedy)
		}
		if q.Verdict == checker.Unsafe && q.Availability.RenewedBy != "" { // users take an election for an outage
			notes = append(notes, "the lease keeps running in this outage, whereas "+q.Availability.RenewedBy+" renews it")
		}

		for _, kind := range q.Outage.Kinds {
			advice := q.Availability.Remedies[kind].Advice
			isNew := advice != "" && !slices.Contains(notes, advice)
			if isNew && losesLockWithin(q.Availability, kind, q.Value) {
				notes = append(notes, advice)
			}
		}
	}
	return notes
}

// merge returns the report whose result [report.Decide] chooses, with what the others decided. A SAFE
// rests on all the models, so it also gets their assumptions.
func merge(reports []*report.Report) *report.Report {
	evidence := report.Evidence{Own: reports[0].Result}
	for _, other := range reports[1:] {
		evidence.Further = append(evidence.Further, report.Finding{Result: other.Result, Runs: report.OtherRuns})
	}
	res, source := report.Decide(evidence)
	worst := reports[source+1]

	for _, added := range res.Properties[len(worst.Result.Properties):] {
		hasIt := func(r *report.Report) bool {
			return slices.ContainsFunc(r.Result.Properties, func(q checker.PropertyResult) bool { return q.Name == added.Name })
		}
		worst.Meanings[added.Name] = reports[slices.IndexFunc(reports, hasIt)].Meanings[added.Name]
	}
	worst.Result = res

	for _, other := range reports {
		for _, text := range other.Assumptions {
			if res.Verdict == checker.Safe && !slices.Contains(worst.Assumptions, text) {
				worst.Assumptions = append(worst.Assumptions, text)
			}
		}
	}
	return worst
}
