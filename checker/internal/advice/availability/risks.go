package availability

import (
	"cmp"
	"slices"
	"time"

	"lockcheck/checker/internal/advice/subject"
	"lockcheck/checker/report"
	"lockcheck/checker/request"
)

// Kinds returns the kinds of outage that a request is about.
func Kinds(r *request.Request) []report.OutageKind {
	switch {
	case r.Outage == "":
		return nil
	case r.OutageKind == "":
		return []report.OutageKind{report.OutageFail, report.OutageHang}
	case r.OutageKind == "all":
		return report.OutageKinds()
	}
	return []report.OutageKind{report.OutageKind(r.OutageKind)}
}

// Risks returns the kinds of outage that a request is not about, and that can cost the lock
// within its outage. Without one, it returns those that can at any length.
func Risks(a *report.Availability, r *request.Request) (risks []report.OutageRisk) {
	for _, kind := range report.OutageKinds() {
		from := a.Outage(kind).FirstUnsafe
		if from != "" && parse(from) <= parse(r.Outage) && !slices.Contains(Kinds(r), kind) {
			risks = append(risks, report.OutageRisk{Kind: kind, From: from, OutageRemedy: a.Remedies[kind]})
		}
	}
	return risks
}

// causes returns the causes that apply to a pause, or to a kind of outage, of some length.
func (p *Product) causes(kind string, length time.Duration) []cause {
	return slices.DeleteFunc(slices.Clone(p.group.Causes), func(c cause) bool {
		from, err := p.length(cmp.Or(c.From, "0s"))
		return !slices.Contains(c.Kinds, kind) || !p.holds(c.condition) || err != nil || length < from
	})
}

// Remedy says what helps against a "pause", or a kind of outage, of some length. It reports
// false if nothing is known but longer durations.
func (p *Product) Remedy(kind string, length time.Duration) (report.OutageRemedy, bool) {
	if all := p.causes(kind, length); len(all) > 0 {
		return report.OutageRemedy{Option: all[0].Option, Advice: all[0].Advice}, true
	}
	return report.OutageRemedy{}, false
}

// Needs returns the options that are off, and without which no lease outlasts some outages.
func (p *Product) Needs(kinds []report.OutageKind) (options map[string]string) {
	for _, kind := range kinds {
		for _, c := range p.causes(string(kind), 0) {
			if c.Sets != nil {
				options = subject.Merged(options, c.Sets)
			}
		}
	}
	return options
}

// holderLimit returns the flag of the deadline at which the holder gives up before its lease
// ends, or "".
func (p *Product) holderLimit() string {
	if _, isFlag := p.config.DurationOf(p.group.Tune.Deadline); isFlag && p.group.Outage.Model == "deadline" {
		return p.group.Tune.Deadline
	}
	return ""
}
