package advice

import (
	"context"
	"fmt"
	"slices"
	"strconv"

	"lockcheck/checker"
	"lockcheck/checker/internal/advice/probe"
	"lockcheck/checker/internal/advice/subject"
	"lockcheck/checker/naive"
	"lockcheck/checker/report"
	"lockcheck/checker/report/phrase"
	"lockcheck/model/murphi"
	"lockcheck/model/murphi/syntax"
)

// Example returns a run that illustrates a SAFE result, or nil: a race that the lock survives,
// or else the result of fallback, or else a run to a cover.
func Example(ctx context.Context, p subject.Check, r *report.Report, fallback func() *checker.PropertyResult) (*checker.PropertyResult, error) {
	if r.Result.Verdict != checker.Safe {
		return nil, nil
	}
	effort := subject.Effort{States: max(2*r.Result.States, sideStates), Quick: true}
	p, err := p.With(subject.Change{Safety: true})
	if err != nil {
		return nil, err
	}
	for _, change := range weakenings(p) {
		// A change may be invalid with the other parameters.
		if example, err := survivedRace(ctx, p, change, effort); example != nil || probe.Bug(err) != nil {
			return example, err
		}
	}
	if example := fallback(); example != nil {
		return example, nil
	}
	return coverExample(ctx, p, r.Result.Covers, effort)
}

// weakenings lists the changes of one choice that may remove a safeguard: back to
// the model's default or, if a repair is the default or none is declared, to another
// value. Those that undo a repair come first.
func weakenings(p subject.Check) []map[string]string {
	repaired := map[string]bool{}
	for _, r := range p.Model.Head.Repairs {
		for flag, value := range subject.ParamMap(r.Params) {
			repaired[flag] = repaired[flag] || p.Settings.Params[flag] == value
		}
	}
	var first, reverted, others []map[string]string
	for _, info := range murphi.Params(p.Model) {
		flag := info.Flag
		current, standard := p.Settings.Params[flag], p.Defaults[flag]
		for _, value := range info.Values {
			switch change := (map[string]string{flag: value}); {
			case value == current:
			case repaired[flag] && (value == standard || current == standard):
				first = append(first, change)
			case value == standard:
				reverted = append(reverted, change)
			case len(p.Model.Head.Repairs) == 0:
				others = append(others, change)
			}
		}
	}
	return slices.Concat(first, reverted, others)
}

// survivedRace runs the counterexample of a weakened protocol on p. It returns nil
// if there is none, or if p's run would end before it shows a difference.
func survivedRace(ctx context.Context, p subject.Check, change map[string]string, effort subject.Effort) (*checker.PropertyResult, error) {
	weak, err := p.With(subject.Change{Task: phrase.Flags(change), Params: change, Force: true})
	if err != nil {
		return nil, err
	}
	race, err := shownViolation(ctx, weak, effort)
	if race == nil || race.Kind == "liveness" { // the same steps would not show the recovery
		return nil, err
	}
	run, err := race.Trace.Replay(weak.Model, weak.Ranks)
	if err != nil {
		return nil, err
	}
	start, err := naive.StartStep(p.Model, int(race.Trace.StartInstance), p.Ranks)
	if err != nil {
		return nil, err
	}
	followed, err := naive.Follow(p.Model, start, run.Plan(), p.Ranks)
	if err != nil {
		return nil, err
	}
	n := len(followed.Became)
	if skipped := slices.IndexFunc(followed.Became, func(b naive.Became) bool { return b.Fate == naive.Skipped }); skipped >= 0 {
		for n = skipped; n > 0 && followed.Became[n-1].Fate != naive.TakenOtherwise; {
			n--
		}
	}
	if run, err = naive.Replay(p.Model, start, followed.Run.Taken()[:n], p.Ranks); err != nil || n == 0 {
		return nil, err
	}
	times := race.Trace.Times
	if times != nil {
		times = times[:n]
		if err := run.CheckTimes(p.Settings.Delay, times); err != nil {
			return nil, err
		}
	}
	safeguard := map[string]string{}
	for flag := range change {
		safeguard[flag] = p.Settings.Params[flag]
	}
	name := fmt.Sprintf("without %s, the same race violates %s", phrase.Flags(safeguard), race.Name)
	return &checker.PropertyResult{Name: name, Kind: report.Example, Depth: n, Trace: checker.NewRunJudge(p.Properties, p.TraceOptions()).Tell(run, times)}, nil
}

// coverExample returns a shortest run to the deepest cover that was reached.
func coverExample(ctx context.Context, p subject.Check, covers []checker.CoverResult, effort subject.Effort) (*checker.PropertyResult, error) {
	name, depth := "", 0
	for _, c := range covers {
		declared := slices.ContainsFunc(p.Model.Properties, func(r *syntax.Rule) bool { return r.Prop == syntax.Cover && r.Title == c.Name })
		if c.Reached && c.Depth > depth && declared {
			name, depth = c.Name, c.Depth
		}
	}
	if depth == 0 {
		return nil, nil
	}
	q, err := p.With(subject.Change{Cover: name})
	if err != nil {
		return nil, err
	}
	run, err := shownViolation(ctx, q, effort)
	if run == nil {
		return nil, err
	}
	return &checker.PropertyResult{Name: "it reaches " + strconv.Quote(name), Kind: report.Example, Depth: len(run.Trace.Steps), Trace: run.Trace}, nil
}

// shownViolation returns the violation that a check would show, or nil.
func shownViolation(ctx context.Context, p subject.Check, effort subject.Effort) (*checker.PropertyResult, error) {
	res, err := p.Search(ctx, effort)
	if err == nil {
		err = Attribute(ctx, p, res)
	}
	if err != nil {
		return nil, err
	}
	r := &report.Report{Result: res}
	if q := r.Violation(); q != nil && q.Trace.Times != nil {
		r = p.Report(res)
	}
	return r.Paced(r.Violation()), nil
}
