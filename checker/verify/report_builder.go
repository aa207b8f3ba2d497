package verify

import (
	"context"
	"slices"

	"lockcheck/checker"
	"lockcheck/checker/internal/advice/availability"
	"lockcheck/checker/internal/advice/caveat"
	"lockcheck/checker/internal/advice/pacing"
	"lockcheck/checker/internal/advice/proof"
	"lockcheck/checker/report"
	"lockcheck/specs"
)

func (p *Plan) reportOf(ctx context.Context, res *checker.Result) *report.Report {
	r := p.resultOnly(res)
	if res.Limit != nil && res.Limit.Kind == checker.LimitBudget {
		r.DecideWith = "--property all"
	}
	config := p.config()
	config.HarmlessJump = p.jumpIsHarmless(ctx, res)
	caveat.Apply(ctx, config, r)
	pacing.Add(p.config(), r)
	r.Alternatives = p.alternatives(res)
	if v := r.Violation(); v != nil && v.CausedBy != "" {
		r.Notes = append(r.Notes, v.Name+" holds without "+v.CausedBy)
	}
	if v := r.Violation(); v != nil && v.FoundWith != "" {
		r.Notes = append(r.Notes, "found with --faults "+v.FoundWith+" alone; other faults may allow a shorter run")
	}
	if res.PlainTypes != nil {
		r.Notes = append(r.Notes, plainNote(res))
	}
	if entry := p.entryOfVariant(); entry != "" && r.Violation() != nil && r.Violation().CausedBy == "" {
		r.Notes = append(r.Notes, "`check "+entry+"` has the settings that set this variant apart")
	}
	r.Downtime = p.downtime(r.Violation())
	if res.Proof != nil {
		proof.Describe(p.Model, r)
	}
	if res.Verdict != checker.Safe || !r.Library || !p.Request.Timed { // otherwise they are caveats
		r.Notes = append(r.Notes, p.Settings.DurationNotes(p.Model)...)
	}
	if remark := p.remark(); remark != "" && res.Verdict != checker.Incomplete {
		r.Notes = append(r.Notes, remark)

		// Other faults qualify a SAFE, but distract from a run that needs none of them, if the user chose its faults.
		suggested := p.Target.entry().RemarkSuggests
		choseFaults := p.Request.Faults != "" || p.Request.Timed
		if suggested != nil && choseFaults && r.Violation() != nil && !slices.ContainsFunc(suggested, r.Involves) {
			r.Background = append(r.Background, remark)
		}
	}
	if v := r.Violation(); v != nil && v.Trace != nil {
		for _, step := range v.Trace.Steps {
			if note := p.Target.entry().Prevention[step.Fault]; note != "" && !slices.Contains(r.Notes, note) {
				r.Notes = append(r.Notes, note)
			}
		}
	}
	return r
}

// entryOfVariant names the library's entry that shows the bug of the requested variant, or returns "".
// Under the protocol's own defaults, the usual race of an unfenced lock may hide that bug.
func (p *Plan) entryOfVariant() string {
	if p.Target.Entry == nil || p.Request.Variant == "" {
		return ""
	}
	entry, _ := specs.Find(p.Target.Name + "-" + p.Request.Variant)
	if entry.Verdict != checker.Unsafe.String() {
		return ""
	}
	return entry.Name
}

// remark returns the catalogue's note on the lock, unless it suggests faults that the check has already.
func (p *Plan) remark() string {
	entry, config := p.Target.entry(), p.config()
	isOff := func(kind string) bool { return !config.Enables(kind) }
	if entry.RemarkSuggests != nil && !slices.ContainsFunc(entry.RemarkSuggests, isOff) {
		return ""
	}
	return entry.Remark
}

// downtime returns [report.Report.Downtime] if a step of the counterexample makes the lock's store
// unavailable, and otherwise nil. violation may be nil.
func (p *Plan) downtime(violation *checker.PropertyResult) *report.Downtime {
	if violation == nil {
		return nil
	}
	for _, step := range violation.Trace.Instances {
		if step.Rule < len(p.Model.Rules) && p.Model.Rules[step.Rule].HasRole("downtime") {
			return &report.Downtime{Product: p.productWithOutageModel()}
		}
	}
	return nil
}

// productWithOutageModel returns a product for which --outage says how much downtime this lock
// survives: the plan's own, or else one with the same spec and backend. It returns "" if there is none.
func (p *Plan) productWithOutageModel() string {
	own := p.Target.entry()
	others, _ := specs.Entries() // an invalid catalogue has no product to name
	for _, entry := range append([]specs.Entry{own}, others...) {
		sameLock := entry.Spec == own.Spec && entry.Backend == own.Backend
		if sameLock && availability.HasLoops(entry.Name) {
			return entry.Name
		}
	}
	return ""
}
