package availability

import (
	"cmp"
	"slices"
	"time"

	"lockcheck/checker/plan/subject"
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

// Risks returns the kinds of outage that a request does not check, but in which the holder can
// lose the lock within the required time. For example, --outage 10s does not check a silent
// connection. Without --outage, it returns the kinds that can cost the lock at any length.
func Risks(a *report.Availability, r *request.Request) (risks []report.OutageRisk) {
	for _, kind := range report.OutageKinds() {
		checked := slices.Contains(Kinds(r), kind)
		if !checked && losesLockWithin(a, kind, r.Outage) {
			risks = append(risks, report.OutageRisk{Kind: kind, From: a.Outage(kind).FirstUnsafe, OutageRemedy: a.Remedies[kind]})
		}
	}
	return risks
}

// losesLockWithin reports whether an outage of that kind and length is known to cost the lock.
func losesLockWithin(a *report.Availability, kind report.OutageKind, length string) bool {
	from := a.Outage(kind).FirstUnsafe
	return from != "" && durationOrZero(from) <= durationOrZero(length)
}

// causes returns the product's reasons to lose the lock in a pause, or a kind of outage, of some length.
func (p *Product) causes(kind string, length time.Duration) (all []cause) {
	for _, c := range p.group.Causes {
		if !slices.Contains(c.Kinds, kind) || !p.holds(c.condition) {
			continue
		}
		from, err := p.length(cmp.Or(c.From, "0s"))
		if err == nil && length >= from {
			all = append(all, c)
		}
	}
	return all
}

// Remedy says what helps against a "pause", or a kind of outage, of some length. It reports
// false if nothing is known but longer durations.
func (p *Product) Remedy(kind string, length time.Duration) (report.OutageRemedy, bool) {
	if all := p.causes(kind, length); len(all) > 0 {
		return report.OutageRemedy{Option: all[0].Option, Advice: all[0].Advice}, true
	}
	return report.OutageRemedy{}, false
}

// RemedyParams returns the parameters with which a check follows [Product.Remedy], or nil if that names none.
func (p *Product) RemedyParams(kind string, length time.Duration) map[string]string {
	if all := p.causes(kind, length); len(all) > 0 {
		return all[0].RemovedBy
	}
	return nil
}

// Needs returns the options to turn on for some kinds of outage. Without them even the shortest
// such outage costs the lock, so a longer lease would not help.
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

// holderDeadline returns the flag of the deadline at which the holder gives up before its lease
// ends, or "".
func (p *Product) holderDeadline() string {
	flag, outage := p.group.Tune.Deadline, p.group.Outage
	_, isFlag := p.config.DurationOf(flag)
	// By default such a deadline follows the lease, so a longer lease helps.
	isOwnSafeTime := outage.Durations["safe-time"] == identifier(flag) && p.config.Given(flag)
	if isFlag && (outage.Model == "deadline" || isOwnSafeTime) {
		return flag
	}
	return ""
}
