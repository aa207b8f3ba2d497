package advice

import (
	"context"
	"slices"

	"lockcheck/checker"
	"lockcheck/checker/internal/advice/probe"
	"lockcheck/checker/internal/advice/subject"
	"lockcheck/checker/report"
	"lockcheck/checker/report/phrase"
	"lockcheck/model/murphi"
)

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

// remedy undoes the flag. If one of the product's options implies that, the user knows only the option.
func (s suspect) remedy(p *subject.Config) report.Remedy {
	title := "undo " + s.flag
	if p.Asked.NoFencing && p.Fenced(s.undo) {
		title = "undo --fencing=false"
	}
	for _, o := range p.Entry.Options() {
		if phrase.Flags(o.Sets) == s.flag {
			title = "omit " + o.Name
		}
	}
	return report.Remedy{Flags: phrase.Flags(s.undo), Params: s.undo, Title: title}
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
		q, err := WithRepair(p, s.undo)
		if err != nil || best == 0 {
			continue
		}
		undone, err := probe.Decide(ctx, q, subject.Effort{States: maxRepairStates})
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

// HoldsWithoutFaults reports whether a quick search shows that only a fault can
// violate a property.
func HoldsWithoutFaults(ctx context.Context, p subject.Check, property string) (bool, error) {
	q, err := withFaults(p, "none")
	if err != nil {
		return false, nil // the request needs its faults, for a property perhaps
	}
	a, err := probe.DecideFor(ctx, q, minRepairStates, property)
	return a.Holds(property), err
}
