package describe

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	"lockcheck/checker"
	"lockcheck/checker/plan"
	"lockcheck/checker/plan/caveat"
	"lockcheck/checker/plan/subject"
	"lockcheck/checker/report"
	"lockcheck/checker/report/phrase"
	"lockcheck/checker/request"
	"lockcheck/checker/verdict/durations"
)

// Result returns the full report of a result of [report.Decide], and
// never changes its verdict.
func Result(ctx context.Context, p *plan.Plan, res *checker.Result) *report.Report {
	if res.Varied != nil {
		r := reportOf(ctx, p.Searcher(res), res)
		noteOwnPropertyOfReadingJob(p, r)
		noteVariation(r)
		if res.Varied.TimedRules { // no flag gives an untimed check those rules
			r.Command = p.Command()
		}
		return r
	}
	if plan.AnswersAnyClients(res) {
		return describeAnyClients(ctx, p, res)
	}
	if res.PlainTypes != nil {
		return reportOf(ctx, p.Searcher(res), res)
	}
	if timed := p.Searcher(res); timed != p {
		r := reportOf(ctx, timed, res)
		r.Notes = slices.Insert(r.Notes, 0, blameDuration(ctx, timed))
		return r
	}

	r := reportOf(ctx, p, res)
	noteDurations(p, r)
	return r
}

// AddGaps adds gaps to a report. Its caveats and conditions stay those of what the searches have shown.
func AddGaps(r *report.Report, gaps []checker.Gap) {
	r.Result = report.WithGaps(r.Result, gaps...)
	if r.Result.Gaps != nil {
		r.Notes = slices.DeleteFunc(r.Notes, func(note string) bool { return strings.HasPrefix(note, alsoSafe) })
	}
}

const quickCheckUnfinished = "a quick check with the durations did not finish; --timing bounded decides it"

// noteDurations tells the reader of an untimed result whether its durations were checked too.
func noteDurations(p *plan.Plan, r *report.Report) {
	res := r.Result

	// A duration that was checked, or might have broken an unfinished check, must not be said to have no effect.
	safeWithDurations := res.Verdict == checker.Safe && res.Durations != checker.DurationsIgnored
	restsOnDurations := safeWithDurations || res.Verdict == checker.Incomplete
	if restsOnDurations && p.GivesDurations() {
		used := caveat.UseDurations(&p.Config, r)
		if used && res.Verdict == checker.Safe && res.Durations == checker.DurationsChecked {
			r.Notes = append(r.Notes, safeWithDurationsNote(p))
		}
	}

	switch {
	case r.DurationsUndecided:
		r.Notes = append(r.Notes, "the durations may break this lock, and the check with them did not finish")
	case res.Durations == checker.DurationsUntested && defaultsAreMinor(p):
		r.Notes = append(r.Notes, quickCheckUnfinished)
	case res.Durations == checker.DurationsUntested:
		addUntested(r, quickCheckUnfinished+".")
	}
}

const alsoSafe = "it is also SAFE with your durations"

// safeWithDurationsNote names the job's time if that is ours.
func safeWithDurationsNote(p *plan.Plan) string {
	if !caveat.LacksJobTime(&p.Config) {
		return alsoSafe + " (--timing bounded)"
	}
	_, time := p.LeaseAndJobTime()
	return alsoSafe + " and a job of " + time + "; give yours with --job-time"
}

// defaultsAreMinor reports whether the only durations are the defaults of a user's model, whose
// storage checks tokens or versions. It gets the same searches as any other model. But its data rarely
// depends on time, so a quick check that gives up is only a note, which --fail-on does not reject.
func defaultsAreMinor(p *plan.Plan) bool {
	checksVersions := p.Settings.Params[p.Target.FlagOf("guard")] == subject.VersionGuard
	return p.DurationNeed() == report.BestEffort && (p.IsFenced() || checksVersions)
}

// addUntested adds a caveat of the kind "untested". It goes first, because a picture has room for
// only one.
func addUntested(r *report.Report, text string) {
	c := report.Labelled(report.CaveatUntested, text)
	r.CaveatList = slices.Insert(r.CaveatList, 0, c)
	r.Caveats = slices.Insert(r.Caveats, 0, c.Text)
}

// blameDuration returns the note on a timed UNSAFE that takes the place of an untimed result. It
// names the last duration whose default would be safe, because models declare the lease first.
func blameDuration(ctx context.Context, p *plan.Plan) string {
	given := map[string]string{}
	for _, d := range p.Settings.Durations {
		if value := p.Request.Params[d.Flag]; value != "" {
			given[d.Flag] = value
		}
	}

	for _, d := range slices.Backward(p.Settings.Durations) {
		others := maps.Clone(given)
		delete(others, d.Flag)
		if len(others) == len(given) || !isSafeWith(ctx, p, others) {
			continue
		}
		note := "your durations cause this: it is SAFE without --" + d.Flag + " " + phrase.Quote(given[d.Flag])
		feature := d.Ann.Implies
		if p.IsImplied(d) {
			note += ", if you give --" + feature.Flag + " " + feature.Value
		}
		return note
	}
	return "the durations cause this: a check that ignores them misses it"
}

// isSafeWith reports whether a quick search shows a timed plan to be SAFE with only these durations.
// The others return to their defaults, so leaving one out shows whether it causes the violation.
func isSafeWith(ctx context.Context, p *plan.Plan, d map[string]string) bool {
	q, err := p.Retime(d)
	return err == nil && durations.IsQuicklySafe(ctx, q, p.Request.Limits)
}

// describeAnyClients returns the report of a request with AnyClients, which has the caveats of its exact search.
func describeAnyClients(ctx context.Context, p *plan.Plan, res *checker.Result) *report.Report {
	exact := *res
	exact.Proof = nil
	sample := *p.ExactPlan(res)
	sample.ForAnyClients = true
	r := Result(ctx, &sample, &exact)
	r.Result = res
	r.Command = p.Command()
	r.Clients = 0
	r.ExactSize = exactSize(p, res)
	if tried := durations.ClientsTriedWithDefaults(p, res); tried > 0 {
		addUntested(r, fmt.Sprintf("the proof ignores the model's durations, which were tried with at most %d clients.", tried))
	}
	if res.Verdict == checker.Unsafe {
		return r
	}

	for i, param := range r.Config.Params {
		if param.Flag == p.Target.ClientsFlag() {
			r.Config.Params[i].Value = request.Any
		}
	}
	if r.Alternatives != nil {
		r.Alternatives.RunDir = false // a proof has no checkpoints
	}
	if res.Verdict == checker.Incomplete && res.Proof.Clients >= p.Clients() && res.AwaitsProof() {
		r.Alternatives = &report.Alternatives{Exact: exactCommand(p, res.Proof.Clients), MostClients: mostClients(p)}
	}
	return r
}

// mostClients returns [report.Alternatives.MostClients], or 0.
func mostClients(p *plan.Plan) int {
	flag := p.Target.ClientsFlag()
	if flag == "" || p.Request.AnyClients == request.Any {
		return 0
	}
	_, most := subject.ClientRange(p.Target.Peek(), flag)
	return most
}

// exactSize returns the [report.Report.ExactSize] of a result.
func exactSize(p *plan.Plan, res *checker.Result) string {
	flag := p.Target.ClientsFlag()
	exact := p.ExactPlan(res)
	if flag == "" || exact.Target.Resized {
		return ""
	}
	clients := max(p.Clients(), exact.Clients())
	return fmt.Sprintf("--%s %d", flag, clients)
}

// exactCommand returns the arguments of the request's check for n clients, or for the model's own
// number if it has no parameter for that.
func exactCommand(p *plan.Plan, n int) string {
	req := p.Typed
	req.AnyClients = ""
	req.Limits = request.Limits{}
	if flag := p.Target.ClientsFlag(); flag != "" {
		_, most := subject.ClientRange(p.Target.Peek(), flag)
		p.OverrideParams(&req, map[string]string{flag: strconv.Itoa(min(n, most))})
	}
	return p.CommandFor(req)
}

// noteVariation tells the reader of a report why it is not about the default that the request has.
func noteVariation(r *report.Report) {
	varied := r.Result.Varied
	note := report.VariationNote(varied)
	if varied.Stuck {
		r.IgnoredTimers = false // they allow the run
	} else if r.UpholdsSomething() {
		note += ", and what holds was decided with that"
	}
	r.Notes = slices.Insert(r.Notes, 0, note)
}

// Variant describes the check with a result, or only its request if res is nil.
func Variant(r *plan.Plan, res *checker.Result) *report.Report {
	if res != nil {
		return reportOf(context.Background(), r.Searcher(res), res)
	}
	about := Request(r)
	about.Command = r.Command()
	return about
}
