// Package advice explains a result: which flag or faults cause a violation, at which size it
// occurs, and which run illustrates a SAFE. It does so by checking related requests.
package advice

import (
	"cmp"
	"context"
	"slices"

	"lockcheck/checker"
	"lockcheck/checker/internal/advice/probe"
	"lockcheck/checker/internal/advice/subject"
	"lockcheck/checker/report"
	"lockcheck/checker/report/phrase"
	"lockcheck/model/murphi"
	"lockcheck/specs"
)

// sideStates bounds a search of a request that differs from the user's in one flag.
const sideStates = 100_000

// A suspect is a flag of the request that may have introduced a violation.
type suspect struct {
	flag string // with its value: "--release two-step"
	undo map[string]string
}

// suspects returns the choices that the request changes. Sizes, declared repairs
// and flags that drop an assumption are not among them: undoing those would hide
// a violation instead of fixing it.
func suspects(p *subject.Config) (all []suspect) {
	for _, info := range murphi.Params(p.Model) {
		flag, value := info.Flag, p.Settings.Params[info.Flag]
		dropsAssumption := p.Entry.Assumes.Unless[flag] == value && !p.IsRepair(flag, p.DefaultOf(flag))
		if info.Values != nil && value != p.DefaultOf(flag) && !p.IsRepair(flag, value) && !dropsAssumption {
			all = append(all, suspect{"--" + flag + " " + value, map[string]string{flag: p.DefaultOf(flag)}})
		}
	}
	return all
}

// Suspects returns the flags, with their values, that [Attribute] may blame.
func Suspects(p *subject.Config) (flags []string) {
	for _, s := range suspects(p) {
		flags = append(flags, s.flag)
	}
	return flags
}

// Reversals returns the changes that each undo a suspect flag. If one of the product's options
// implies that flag, the user knows only the option.
func Reversals(p *subject.Config) (all []specs.Repair) {
	for _, s := range suspects(p) {
		title := "undo " + s.flag
		if p.Asked.NoFencing && p.Fenced(s.undo) {
			title = "undo --fencing=false"
		}
		for _, o := range p.Entry.Options() {
			if phrase.Flags(o.Sets) == s.flag {
				title = "omit " + o.Name
			}
		}
		all = append(all, specs.Repair{Params: s.undo, Title: title})
	}
	return all
}

// Attribute finds, among several violations, the earliest one that disappears
// when a flag is undone. Otherwise the generic race of an unfenced lock would hide
// the bug that the user asked about.
func Attribute(ctx context.Context, p subject.Check, res *checker.Result) error {
	var violated []*checker.PropertyResult
	for i, q := range res.Properties {
		if q.Decision == checker.Violated {
			violated = append(violated, &res.Properties[i])
		}
	}
	req := &p.Asked
	if len(violated) < 2 || req.Prove || len(req.Invariants) > 0 || len(req.Properties) > 0 && !slices.Contains(req.Properties, "all") {
		return nil
	}
	slices.SortStableFunc(violated, func(a, b *checker.PropertyResult) int { return a.Depth - b.Depth })
	best, cause := len(violated), ""
	for _, s := range suspects(p.Config) {
		q, err := p.With(subject.Change{Task: phrase.Flags(s.undo), Params: s.undo})
		if err != nil || best == 0 {
			continue
		}
		undone, err := probe.Decide(ctx, q, subject.Effort{States: sideStates})
		if probe.Bug(err) != nil {
			return err
		}
		if i := slices.IndexFunc(violated[:best], func(v *checker.PropertyResult) bool { return undone.Holds(v.Name) }); i >= 0 {
			best, cause = i, s.flag
		}
	}
	if cause != "" {
		violated[best].CausedBy = cause
	}
	return nil
}

// Shown returns the violation that a check would show, without its trace, or nil.
func Shown(ctx context.Context, p subject.Check, states int64) (shown *checker.PropertyResult, err error) {
	blames := suspects(p.Config) != nil // then a less severe violation may be the one
	a, err := probe.Decide(ctx, p, subject.Effort{States: states, Headline: !blames, Quick: blames})
	res := &checker.Result{Properties: slices.Clone(a.Properties)}
	err = cmp.Or(err, Attribute(ctx, p, res))
	for i, q := range res.Properties {
		if q.Decision == checker.Violated && (shown == nil || q.CausedBy != "") {
			shown = &res.Properties[i]
		}
	}
	return shown, err
}

// AddFaultless sets r.Faultless. A shortest counterexample may take a fault although the lock is
// broken without any, and its reader would blame that fault.
func AddFaultless(ctx context.Context, p subject.Check, r *report.Report) error {
	shown := r.Violation()
	if shown == nil || p.Single() != nil || p.Asked.Prove || r.IgnoredTimers || !slices.ContainsFunc(shown.Trace.Steps, func(s checker.Step) bool { return s.Fault != "" }) {
		return nil
	}
	q, a, err := probe.WithoutFaults(ctx, p)
	for _, name := range slices.Backward(append([]string{shown.Name}, p.Properties...)) {
		if a.Violates(name) {
			r.Faultless = q.Claim(name, true, nil)
		}
	}
	return err
}
