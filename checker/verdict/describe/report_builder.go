package describe

import (
	"context"
	"slices"
	"strconv"

	"lockcheck/checker"
	"lockcheck/checker/plan"
	"lockcheck/checker/plan/caveat"
	"lockcheck/checker/plan/subject"
	"lockcheck/checker/plan/subject/relevance"
	"lockcheck/checker/report"
	"lockcheck/checker/report/phrase"
	"lockcheck/checker/report/words"
	"lockcheck/checker/verdict/assumption"
	"lockcheck/checker/verdict/describe/pacing"
	"lockcheck/model/murphi/syntax"
	"lockcheck/specs"
)

// A reportBuilder adds to the report of one result its caveats, notes and timers. It sees the check
// only as the analyses do. What must plan other requests, such as [alternatives], stays with the plan.
type reportBuilder struct {
	*plan.Plan
	report *report.Report
}

// reportOf returns the report of a result that the plan's own model has given.
func reportOf(ctx context.Context, p *plan.Plan, res *checker.Result) *report.Report {
	r := ResultOnly(p, res)
	r.Library = r.Library || p.Target.IsLoop // no note may ask the user to edit a loop's model
	reportBuilder{p, r}.build(ctx)
	r.Alternatives = alternatives(p, res)
	return r
}

func (b reportBuilder) build(ctx context.Context) {
	r, res := b.report, b.report.Result
	if res.Limit != nil && res.Limit.Kind == checker.LimitBudget {
		r.DecideWith = "--property all"
	}
	config := b.Config
	config.HarmlessJump, config.ImpossibleJump = assumption.ExplainMissingJump(ctx, b.Plan, res)
	if config.HarmlessJump {
		jump, _ := b.DurationOf(relevance.SizeFlag(&b.Config, subject.ClockJump))
		r.HarmlessJump = jump.Text
	}
	config.Overrun = assumption.EffectOfOverrun(ctx, b.Plan, res)
	caveat.Apply(ctx, &config, r)
	pacing.Add(&b.Config, r)

	b.noteHowFound()
	b.noteStuckLock()
	r.Downtime = b.downtime()
	if res.Proof != nil {
		describeProof(b.Model, r)
	}
	if res.Verdict != checker.Safe || !r.Library || !b.Request.Timed { // otherwise they are caveats
		b.note(b.Settings.DurationNotes(b.Model)...)
	}
	b.noteRemark()
	b.notePrevention()
	r.OnlyIf = b.onlyIf().Text
}

// onlyIf returns what the catalogue says that the check's faults need in order to lose data. It may be zero.
func (b reportBuilder) onlyIf() specs.Contrast {
	r := b.report
	violation := r.Violation()
	losesData := violation != nil && words.LosesData(violation.Name)
	if !b.Library || !losesData || len(r.Config.Faults) == 0 || slices.ContainsFunc(r.Config.Changed.Params, b.changesDesign) {
		return specs.Contrast{}
	}
	for _, declared := range b.Entry.Contrasts {
		isOther := func(f report.Fault) bool { return !slices.Contains(declared.Faults, f.Kind) }
		if !slices.ContainsFunc(r.Config.Faults, isOther) {
			return declared
		}
	}
	return specs.Contrast{}
}

// changesDesign reports whether a parameter may make the lock fail for another reason.
func (b reportBuilder) changesDesign(changed report.ChangedSetting) bool {
	isSizeOrJob := slices.Contains([]string{"clients", "nodes", "workload", "writes", "reads"}, changed.Flag)
	return !isSizeOrJob && changed != b.report.Config.Fencing
}

func (b reportBuilder) note(notes ...string) { b.report.Notes = append(b.report.Notes, notes...) }

// noteHowFound says which flag causes a violation, and which narrower search has found it.
func (b reportBuilder) noteHowFound() {
	v := b.report.Violation()
	if v != nil && v.CausedBy != "" {
		b.note(v.Name + " holds without " + v.CausedBy)
	}
	if v != nil && v.FoundWith != "" {
		b.note(foundWithNote(v.FoundWith))
	}
	if v != nil && v.MayBeLonger {
		b.note("the search skipped the rounds of a poll, so a shorter run may exist")
	}
	if res := b.report.Result; res.PlainTypes != nil {
		b.note(PlainNote(res))
	}
	if entry := b.entryOfVariant(); entry != "" && v != nil && v.CausedBy == "" {
		b.note("`check " + entry + "` has the settings that set this variant apart")
	}
}

// noteRemark adds the catalogue's note on the lock, unless it suggests faults that the check has already.
func (b reportBuilder) noteRemark() {
	r := b.report
	remark := b.Entry.RemarkFor(b.Settings.Params)
	suggested := b.Entry.RemarkSuggests
	isOff := func(kind string) bool { return !b.Enables(kind) }
	hasSuggested := suggested != nil && !slices.ContainsFunc(suggested, isOff)
	if remark == "" || hasSuggested || r.Result.Verdict == checker.Incomplete {
		return
	}
	b.note(remark)

	// Other faults qualify a SAFE, but distract from a run that needs none of them, if the user chose its faults.
	choseFaults := b.Request.Faults != "" || b.Request.Timed
	runNeedsNone := suggested != nil && r.Violation() != nil && !slices.ContainsFunc(suggested, r.Involves)
	if choseFaults && runNeedsNone {
		r.Background = append(r.Background, remark)
	}
}

// notePrevention says how the product can prevent each fault of the counterexample.
func (b reportBuilder) notePrevention() {
	v := b.report.Violation()
	if v == nil || v.Trace == nil {
		return
	}
	for _, step := range v.Trace.Steps {
		if note := b.Entry.Prevention[step.Fault]; note != "" && !slices.Contains(b.report.Notes, note) {
			b.note(note)
		}
	}
}

// entryOfVariant names the library's entry that shows the bug of the requested variant, or returns "".
// Under the protocol's own defaults, the usual race of an unfenced lock may hide that bug.
func (b reportBuilder) entryOfVariant() string {
	if !b.Library || b.Request.Variant == "" {
		return ""
	}
	entry, _ := specs.Find(b.Name + "-" + b.Request.Variant)
	if entry.Verdict != checker.Unsafe.String() {
		return ""
	}
	return entry.Name
}

// downtime returns [report.Report.Downtime] if a step of the counterexample makes the lock's store
// unavailable, and otherwise nil.
func (b reportBuilder) downtime() *report.Downtime {
	violation := b.report.Violation()
	if violation == nil {
		return nil
	}
	for _, step := range violation.Trace.Instances {
		if step.Rule < len(b.Model.Rules) && b.Model.Rules[step.Rule].HasRole("downtime") {
			return &report.Downtime{Product: productWithOutageModel(b.Entry)}
		}
	}
	return nil
}

// productWithOutageModel returns a product for which --outage says how much downtime this lock
// survives: the lock's own, or else one with the same spec and backend. It returns "" if there is none.
func productWithOutageModel(own specs.Entry) string {
	others, _ := specs.Entries() // an invalid catalogue has no product to name
	for _, entry := range append([]specs.Entry{own}, others...) {
		sameLock := entry.Spec == own.Spec && entry.Backend == own.Backend
		if sameLock && subject.HasLoops(entry.Name) {
			return entry.Name
		}
	}
	return ""
}

// PlainNote says why a result with plain tokens decides so little.
func PlainNote(res *checker.Result) string {
	cause := res.PlainCause + " uses " + phrase.And(res.PlainTypes) + " in a way that can be checked only for small tokens."
	if res.PlainCounter != "" {
		cause = res.PlainCause + " lowers " + res.PlainCounter + ", which must always rise."
	}
	return cause + " lockcheck can then find a bug, but cannot rule out others."
}

// describeProof makes the report of a proof show the number of clients that it is about: that of the
// counterexample, or else "any".
func describeProof(m *syntax.Model, r *report.Report) {
	r.DecideWith = ""
	c, err := subject.FindClients(m)
	if err != nil {
		return
	}
	value := "any"
	if r.Result.Verdict == checker.Unsafe {
		value = strconv.Itoa(r.Result.Proof.Clients)
		// A property may apply to that number of clients but not to the file's.
		r.Skipped = slices.DeleteFunc(slices.Clone(r.Skipped), func(s report.Skipped) bool { return r.Result.Violates(s.Name) })
	}
	for i, param := range r.Config.Params {
		if param.Flag == c.Flag() {
			r.Config.Params[i].Value = value
		}
	}
}

// noteStuckLock says that a timed check has not skipped its liveness property after all.
func (b reportBuilder) noteStuckLock() {
	r := b.report
	if !r.Result.SoughtStuckLock {
		return
	}
	r.Skipped = slices.DeleteFunc(slices.Clone(r.Skipped), func(s report.Skipped) bool { return s.Name == words.Recoverable })
	const note = "no stuck lock was found, in a search without the timers"
	b.note(note)
	r.Background = append(r.Background, note)
}

func foundWithNote(faults string) string {
	if faults == "none" {
		return "found with --faults none; a fault may allow a shorter run"
	}
	return "found with --faults " + faults + " alone; other faults may allow a shorter run"
}
