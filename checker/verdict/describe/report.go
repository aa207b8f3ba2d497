package describe

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"lockcheck/checker"
	"lockcheck/checker/plan"
	"lockcheck/checker/plan/caveat"
	"lockcheck/checker/plan/subject"
	"lockcheck/checker/report"
	"lockcheck/checker/report/words"
	"lockcheck/checker/request"
	"lockcheck/checker/verdict/pretested"
	"lockcheck/model/murphi/roles"
	"lockcheck/model/murphi/syntax"
)

// Request describes the model and the request. Its Result is nil.
func Request(p *plan.Plan) *report.Report {
	r := caveat.Scope(&p.Config, p.Symmetry)
	r.Tool, r.Model.SHA256, r.Origins, r.Skipped = plan.Tool, p.ModelChecksum(), p.Request.Origins, skippedBy(p)
	r.UntimedFlags = request.UntimedFlags(&p.Request)
	r.Sources, r.IgnoredTimers = p.Request.Sources, p.Target.IgnoresOwnTimers(&p.Request)
	r.Roles, r.Phase = storageRoles(p), roles.Variable(p.Model, "phase")
	r.NameRejection = rulesThatNameRejection(p.Model)
	r.Highlights = highlights(p)
	if !r.Library {
		r.Places = Places(p)
	}
	r.Ambiguity = p.Ambiguity(p.Typed.Timeout)
	if p.LeadsTo() != nil {
		describeLeadsTo(p, r)
	}
	return r
}

// Places returns the position of each rule. One that a user's model includes from the library, or that
// an observer adds, has only the model's file.
func Places(p *plan.Plan) []report.Place {
	dir := p.Target.Dir
	isLibrary := p.Target.Entry != nil || p.Target.IsLoop
	if isLibrary {
		dir = "specs/"
	}
	isIncluded := map[string]bool{}
	for _, s := range p.Model.Sources {
		isIncluded[s.Name] = s.Library && !isLibrary
	}

	places := make([]report.Place, len(p.Model.Rules))
	for i, rule := range p.Model.Rules {
		places[i] = report.Place{File: dir + rule.Start.File, Line: rule.Start.Line, Column: rule.Start.Col}
		if included, isSource := isIncluded[rule.Start.File]; included || !isSource {
			places[i] = report.Place{File: dir + p.Target.File}
		}
	}
	return places
}

// highlights returns those of the library's highlights that apply to the plan's parameters.
func highlights(p *plan.Plan) (all []report.Highlight) {
	if p.Target.Entry == nil {
		return nil
	}
	for _, declared := range p.Target.Entry.Highlights() {
		if !subject.Includes(p.Settings.Params, declared.When) {
			continue
		}
		highlight := report.Highlight{IfHarmful: declared.IfHarmful, Remark: withDurations(p, declared.Remark)}
		for number, rule := range p.Model.Rules {
			if slices.Contains(declared.Rules, rule.Name) {
				highlight.Rules = append(highlight.Rules, number)
			}
		}
		all = append(all, highlight)
	}
	return all
}

// withDurations replaces each {flag} in a text by the value of that duration.
func withDurations(p *plan.Plan, text string) string {
	for _, d := range p.Settings.Durations {
		text = strings.ReplaceAll(text, "{"+d.Flag+"}", report.Rounded(d))
	}
	return text
}

func ResultOnly(p *plan.Plan, res *checker.Result) *report.Report {
	p.SortBySeverity(res)
	p.DropUncalledCovers(res)
	r := Request(p)
	r.Result, r.Command = res, p.Command()
	r.DurationsUndecided = res.Durations == checker.DurationsUndecided
	return r
}

// TableCaveats returns the caveats of a cell in a table that asks more than the cell's
// check: fault kinds that the model lacks, and settings that do not apply to it.
func TableCaveats(faults, settings []string) (all report.CaveatList) {
	if len(faults) > 0 {
		lacking := caveat.NotModelled(faults)
		lacking.About = report.AboutTableFaults
		all = append(all, lacking)
	}
	for _, setting := range settings {
		skipped := subject.NoEffect(setting, "on this protocol")
		skipped.About = report.AboutTableSetting
		all = append(all, skipped)
	}
	return all
}

// storageRoles returns, by role, the numbers of the rules that send, deliver, accept or reject a write,
// or serve a read. Pictures follow the data through a trace by them.
func storageRoles(p *plan.Plan) map[string][]int {
	numbers := map[string][]int{}
	for _, role := range []string{"write", "deliver", "accept", "reject", "read"} {
		for _, rule := range roles.Rules(p.Model, role) {
			numbers[role] = append(numbers[role], rule.Index)
		}
	}
	return numbers
}

// rulesThatNameRejection returns the numbers of the rules whose sentence can have the word "rejects".
func rulesThatNameRejection(m *syntax.Model) (numbers []int) {
	for _, rule := range m.Rules {
		if rule.Ann.Say != nil && rule.Ann.Say.NamesRejection {
			numbers = append(numbers, rule.Index)
		}
	}
	return numbers
}

// describeLeadsTo adds the meaning of the leads-to properties to a report.
func describeLeadsTo(p *plan.Plan, r *report.Report) {
	r.Config.Fair = true
	for _, c := range p.LeadsTo() {
		says := fmt.Sprintf("%s leads to %s", syntax.PrintExpr(c.Trigger.Expr), syntax.PrintExpr(c.Goal.Expr))
		r.Meanings[c.Name] = report.Meaning{Says: cmp.Or(c.Trigger.Ann.Means, says), Broken: c.Trigger.Ann.Violation}
	}
}

// skippedBy returns the properties that a check leaves out, each with the flags that check it. A pretested
// lock gets its search for a stuck lock at any other size, and so can keep its durations.
func skippedBy(p *plan.Plan) []report.Skipped {
	i := slices.IndexFunc(p.Skipped, func(s report.Skipped) bool { return s.Name == words.Recoverable && s.Flags != "" })
	if i < 0 || !p.Request.Timed || !pretested.Covers(p) {
		return p.Skipped
	}
	skipped := slices.Clone(p.Skipped)
	skipped[i].Flags = "--clients 3"
	return skipped
}
