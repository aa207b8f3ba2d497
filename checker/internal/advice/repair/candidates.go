package repair

import (
	"maps"
	"slices"

	"lockcheck/checker"
	"lockcheck/checker/internal/advice"
	"lockcheck/checker/internal/advice/subject"
	"lockcheck/checker/report"
	"lockcheck/checker/report/phrase"
	"lockcheck/model/murphi"
	"lockcheck/specs"
)

// params are values of a model's parameters, by flag.
type params = map[string]string

// A candidate is a change that may stop a violation.
type candidate struct {
	report.Remedy
	undoes   bool // a flag of the request
	declared bool // by the model or the catalogue; any other is listed only if it helps
}

// candidates returns the changes to try, the most useful first.
func candidates(p subject.Check, violation *checker.PropertyResult) (all []candidate) {
	current, guard := p.Values(), p.FlagOf("guard")
	add := func(r specs.Repair, undoes, declared bool) {
		if p.Reads() && p.Fenced(r.Params) && r.Params[guard] != current[guard] && p.FencedReads() != nil { // fenced writes alone do not protect such a job
			r.Params, r.Title = subject.Merged(r.Params, p.FencedReads()), r.Title+", with the token on reads too"
		}
		then := subject.Merged(current, r.Params)
		same := slices.IndexFunc(all, func(c candidate) bool { return maps.Equal(subject.Merged(current, c.Params), then) })
		flattered := slices.ContainsFunc(p.Settings.Faults, func(f murphi.FaultBudget) bool { return slices.Contains(r.NotFor, f.Kind) })
		idle := maps.Equal(then, current) || !p.Reads() && maps.Equal(r.Params, p.FencedReads())
		remedy := report.Remedy{Flags: phrase.Flags(r.Params), Params: r.Params, Title: r.Title, NotFor: r.NotFor}
		switch {
		case flattered || idle || r.Params[p.FlagOf("workload")] != "": // a repair keeps the job
		case same < 0:
			all = append(all, candidate{remedy, undoes, declared})
		case declared && !all[same].declared:
			all[same].Remedy, all[same].declared = remedy, true
		}
	}
	for _, r := range advice.Reversals(p.Config) {
		add(r, true, false)
	}
	if violation.Kind == checker.KindLeadsTo { // the others are for safety
		return all
	}
	if p.Fenced(current) {
		add(specs.Repair{Params: p.FencedReads(), Title: "let storage check the token on reads too"}, false, true)
	}
	for _, r := range p.Repairs() {
		add(r, false, true)
	}
	// A protocol that shows one bug declares only the repair of that.
	fences := func(c candidate) bool { return p.Fenced(c.Params) }
	if p.Library && p.Entry.Base == "" && p.FencingGuard() != "" && !p.Fenced(current) && !slices.ContainsFunc(all, fences) {
		add(specs.Repair{Params: params{guard: p.FencingGuard()}, Title: "storage rejects stale fencing tokens"}, false, false)
	}
	if p.Reads() && p.Offers(guard, subject.VersionGuard) {
		const title = "write only if the row's version is still the one that was read, and otherwise compute the write again in a new transaction"
		add(specs.Repair{Params: params{guard: subject.VersionGuard}, Title: title}, false, false)
	}
	return all
}

// practical reports whether users can make a change. They cannot change their product's code, nor
// meet a restriction on the faults, such as that a holder never pauses after some step.
func practical(p subject.Check, change params) bool {
	for flag, value := range change {
		ownCode := value == subject.VersionGuard && p.Entry.Recipe == specs.VersionCheck
		if slices.Contains(p.Entry.CannotChange, flag) && value != p.DefaultOf(flag) && !ownCode {
			return false
		}
	}
	restricted := func(values params) bool {
		return slices.ContainsFunc(p.Entry.RestrictedBy, func(r specs.Restriction) bool {
			return maps.Equal(subject.Merged(values, r.Params), values) && (!r.Untimed || !p.Asked.Timed)
		})
	}
	return restricted(p.Settings.Params) || !restricted(subject.Merged(p.Settings.Params, change))
}
