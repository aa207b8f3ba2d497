package recording

import (
	"cmp"
	"fmt"
	"maps"
	"math/big"
	"slices"
	"strings"

	"lockcheck/checker"
	"lockcheck/checker/plan"
	"lockcheck/checker/report"
	"lockcheck/checker/report/phrase"
	"lockcheck/checker/report/words"
	"lockcheck/checker/request"
	"lockcheck/checker/verdict"
	"lockcheck/checker/verdict/describe"
	"lockcheck/cmd/internal/replay"
	"lockcheck/model/murphi"
)

// strictness is how much of a recording a model must reproduce.
type strictness int

const (
	sameSteps   strictness = iota // rules, arguments, times and the violation
	sameValues                    // also every variable that both of them have
	sameText                      // everything, including sentences and labels
	sameVerdict                   // also ignore properties that the recording does not name
)

// Replay takes the recorded steps on t and reports the run. Parameters that the
// recording omits have their defaults. Warnings go to warn.
//
// On the model that it was made with, the file must be exactly what the run
// produces. On another version, the steps must be possible, give the same values
// to the variables that still exist, and end in the same violation.
//
// A recording of a released spec, or of a model that includes released parts, is
// validated against that release. It is shown on the current spec if it is still
// a run of that, and otherwise on the released one, with a note.
func (r *Recording) Replay(t *plan.Target, warn func(string)) (*report.Report, error) {
	if err := t.Err(); err != nil {
		return nil, err
	}
	if !r.head.exists() || r.madeWith(t) {
		return r.named(r.replayOn(t, sameText))
	}
	old, release := r.archived(t)
	if old == nil {
		warn(fmt.Sprintf("%s was recorded with another version of %s; replaying its steps on this one", r.name, t.Name))
		return r.named(r.replayOn(t, sameValues))
	}
	original, err := r.replayOn(old, sameVerdict)
	if err != nil {
		return r.named(nil, err)
	}
	for _, s := range []strictness{sameValues, sameSteps} {
		if current, err := r.replayOn(t, s); err == nil {
			return current, nil
		}
	}
	note := fmt.Sprintf("%s has changed and no longer allows this exact run; it was replayed on the model of lockcheck %s", t.Name, release)
	warn(r.name + ": " + note)
	original.Notes = append(original.Notes, note)
	return original, nil
}

// replayOn replays the recording on one version of the model. A check of a model that breaks the rules
// of an ordinal records a run with plain tokens, so it tries those too. So it does with the rules of a
// timed check, whose stuck run is recorded without times.
func (r *Recording) replayOn(t *plan.Target, s strictness) (*report.Report, error) {
	if r.isOldTakeover() { // today's observer has other variables and words
		s = min(s, sameValues)
	}

	var first error
	variants := append([]*plan.Target{t}, t.PlainVariants()...)
	if r.property == words.Recoverable {
		variants = append(variants, t.WithTimedRules())
	}
	for _, variant := range variants {
		var replayed *report.Report
		p, err := r.plan(variant)
		if err == nil {
			replayed, err = (&replayer{r, p, s}).replay()
		}
		if err == nil && p.Trusts(replayed.Violation()) {
			// A recording has every setting, and does not say which of them the user gave.
			replayed.CaveatList = slices.DeleteFunc(replayed.CaveatList, func(c report.Caveat) bool { return c.Kind == report.CaveatIgnored })
			return replayed, nil
		}
		first = cmp.Or(first, err)
	}
	return nil, first
}

// named adds the file's name to an error.
func (r *Recording) named(replayed *report.Report, err error) (*report.Report, error) {
	if err != nil {
		return nil, fmt.Errorf("%s: %w", r.name, err)
	}
	return replayed, nil
}

// madeWith reports whether t is the very model that r was recorded with.
func (r *Recording) madeWith(t *plan.Target) bool {
	if len(r.request.Invariants) == 0 {
		return t.Checksum() == r.checksum
	}
	p, err := r.plan(t) // added invariants are part of the checksum
	return err == nil && describe.Request(p).Model.SHA256 == r.checksum
}

// plan applies the recorded configuration, narrowed to the recorded property.
func (r *Recording) plan(t *plan.Target) (*plan.Plan, error) {
	req := r.request
	req.Literal = true
	req.Params = maps.Clone(req.Params)
	if r.kind == "deadlock" {
		req.Deadlock = new(checker.DeadlockStuttering)
	} else if r.property != "" && slices.Contains([]string{"", "invariant", "liveness", checker.KindLeadsTo}, r.kind) {
		req.Properties = []string{r.property}
	}
	if guard := t.FlagOf("guard"); t.Entry != nil && t.Name == r.Model && req.Params[guard] == "none" {
		if fixed, ok := t.Entry.Fixed(guard); ok && fixed != "none" { // only --fencing=false overrides that
			delete(req.Params, guard)
			req.NoFencing = true
		}
	}
	derived := "" // the duration that follows from --job-time
	if job, ok := r.durations["job-time"]; ok {
		req.Params["job-time"] = job
		if p, err := r.planRequest(t, req); err == nil && slices.ContainsFunc(p.Settings.Durations, func(d murphi.DurationSetting) bool {
			return d.Flag == t.FlagOf("work") && d.Follows("JOB_TIME")
		}) {
			derived = t.FlagOf("work")
		}
	}
	fractions := map[string]*big.Rat{} // such as 40/3s, which no flag can express
	for _, d := range murphi.Durations(t.Peek()) {
		text, ok := r.durations[d.Flag]
		if !ok {
			continue
		}
		if d.Flag == derived { // releases differ in how they divide the job's time, so the recorded share counts
			if share, err := d.Parse(text); err == nil {
				fractions[d.Flag] = share
			} else if share, ok := parseSeconds(text); ok {
				fractions[d.Flag] = share
			}
			continue
		}
		if _, err := d.Parse(text); err == nil {
			req.Params[d.Flag] = text
		} else if fractions[d.Flag], ok = parseSeconds(text); !ok || d.Dimension != murphi.TimeSpan {
			return nil, fmt.Errorf("durations: %w", err)
		} else { // the default may contradict the other durations, so start from the nearest value
			req.Params[d.Flag] = fractions[d.Flag].FloatString(0) + "ns"
		}
	}
	p, err := r.planRequest(t, req)
	if err == nil {
		err = p.RequireExactClients("a recording")
	}
	if err != nil {
		return nil, err
	}
	if p.Settings, err = p.Settings.WithDurations(p.Model, fractions); err != nil {
		return nil, fmt.Errorf("durations: %w", err)
	}
	return p, nil
}

// planRequest plans the recorded request. A missed takeover violates a property that the model lacks.
func (r *Recording) planRequest(t *plan.Target, req request.Request) (*plan.Plan, error) {
	p, err := verdict.Plan(t, req)
	if err == nil {
		return p, nil
	}
	req.Properties = nil
	if p, other := verdict.Plan(t, req); other == nil && verdict.AddsProperty(p, r.property) {
		return verdict.TakeoverPlan(p, r.durations)
	}
	return nil, err
}

// A replayer replays a recording on one configured model.
type replayer struct {
	*Recording
	p          *plan.Plan
	strictness strictness
}

func (x *replayer) replay() (*report.Report, error) {
	run, misfit := x.retrace()
	if misfit != nil {
		return nil, x.reject(run, misfit)
	}
	if err := run.Validate(); err != nil {
		return nil, x.trace.errorf("%s", err)
	}
	replayed, err := x.report(run)
	if err != nil {
		return nil, x.trace.errorf("all steps are possible, but %s", err)
	}
	if x.strictness < sameText || !x.head.exists() {
		return replayed, nil
	}
	actual, err := x.rewrite(replayed)
	if err != nil {
		return nil, err
	}
	return replayed, x.diff(actual)
}

// retrace finds the model's run that matches the recorded steps.
func (x *replayer) retrace() (*replay.Run, *replay.Misfit) {
	all := slices.Concat([]replay.Recorded{x.start}, x.steps)
	for i := range all {
		all[i].Partial = x.strictness < sameText
		if x.strictness < sameValues {
			all[i].State = nil
		}
	}
	if x.strictness < sameText {
		all[0].Rule = "" // the start state may have been renamed
	}
	return replay.Retrace(x.p, all, x.times)
}

// report confirms that the run violates the recorded property, and reports it.
func (x *replayer) report(run *replay.Run) (*report.Report, error) {
	switch q := replay.Find(x.p, x.property); {
	case x.loop != nil:
		t := run.Trace()
		t.Loop = x.loop
		return describe.LoopReport(x.p, x.property, t)
	case x.property == "" && x.strictness != sameVerdict:
		return run.Report(run.MostSevere(), report.Replayed)
	case x.property != "" && q == nil:
		return nil, fmt.Errorf("%s has no property %s", x.p.Target.Name, phrase.Quote(x.property))
	default:
		return run.Report(q, report.Replayed)
	}
}

// reject explains why the recording is not a run of the model.
func (x *replayer) reject(run *replay.Run, m *replay.Misfit) error {
	err := x.wrongValue(run, m)
	if err != nil && m.Then != nil {
		return fmt.Errorf("%w\nlater %w", err, x.impossible(m.Then))
	}
	return cmp.Or(err, x.impossible(m))
}

// wrongValue names the first value that differs after a possible step, if any.
func (x *replayer) wrongValue(run *replay.Run, m *replay.Misfit) error {
	if m.Run == nil {
		return nil
	}
	if x.strictness < sameText || !x.head.exists() {
		recorded, state := x.start.State, m.Run.Start
		if m.Step > 0 {
			recorded, state = x.steps[m.Step-1].State, m.Run.Steps[m.Step-1].State
		}
		for _, v := range state.Vars {
			if text := recorded[v.Path]; text != nil && *text != v.Value {
				return x.step(m.Step).errorf("the file says %s = %s, but the model gives %s", v.Path, phrase.Quote(*text), cmp.Or(v.Value, "undefined"))
			}
		}
		return nil
	}
	replayed, _ := run.Report(nil, report.Replayed) // only a property can fail
	actual, err := x.rewrite(replayed)
	if err != nil {
		return err
	}
	return diffNodes(x.step(m.Step), actual.step(m.Step))
}

// impossible says which step cannot be taken, why, and which steps can.
func (x *replayer) impossible(m *replay.Misfit) error {
	place, reason := fmt.Sprintf("step %d", m.Step), m.Reason
	switch {
	case m.Step == 0:
		place = "the start state"
	case x.itf:
		place = x.step(m.Step).path
	}
	if m.Step > 0 && m.Run == nil && x.steps[m.Step-1].Rule != "" {
		reason = x.steps[m.Step-1].Call(x.p.Model.Rules) + " is not possible there: " + reason
	}
	if len(m.Nearest) > 0 {
		reason += "\nnearest possible steps: " + strings.Join(m.Nearest, "; ")
	}
	return fmt.Errorf("%s does not fit: %s", place, reason)
}
