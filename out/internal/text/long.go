package text

import (
	"cmp"
	"fmt"
	"slices"

	"lockcheck/checker"
	"lockcheck/checker/report"
	"lockcheck/out/internal/describe"
	"lockcheck/out/internal/prose"
	"lockcheck/out/internal/scene"
	"lockcheck/out/internal/term"
)

// longDetails follows the verdict of a long result with the rest of the answer, the run and the evidence.
func (p *printer) longDetails(r *report.Report) {
	stated := p.longAnswer(r)
	shown := scene.Shown(r)
	if shown != nil && p.opt.AdviceFirst {
		p.run(r, shown)
	}

	p.section("Details")
	p.restOfClaim(r)
	if shown != nil {
		p.beliefs(shown)
	}
	if r.Violation() != nil {
		p.violationDetails(r, shown, stated)
	} else {
		p.searchDetails(r, stated)
	}
	p.facts(describe.Facts{}.With("Note", describe.Notes(r)...).Without(stated))
	if r.FaultlessRun != nil {
		p.section("Without any fault")
		p.run(r.FaultlessRun, scene.Shown(r.FaultlessRun))
	}
}

// longAnswer writes all that a brief result may say below its steps, and returns the facts among that.
func (p *printer) longAnswer(r *report.Report) (stated describe.Facts) {
	if r.Result.Verdict == checker.Safe {
		p.safeSentences(r)
		p.group(func() { p.exposed(r, 0) })
	}
	for _, f := range p.answerFacts(r) {
		if f.Label == "Untested" { // scripts know this label of the long result with its colon
			f.Label += ":"
		}
		stated = merged(stated, describe.Facts{f.Fact})
	}
	p.group(func() {
		p.facts(stated)
		p.next(r)
	})
	return stated
}

// run tells a run in one sentence, and then step by step.
func (p *printer) run(r *report.Report, q *checker.PropertyResult) {
	s := scene.Continued(r, q)
	if q.Decision == checker.Violated {
		p.group(func() { p.field("In short:", s.InShort()) })
	}
	p.blank()
	p.trace(r, s)
	p.stuckState(r, q)
}

// restOfClaim is [printer.claim] without the sentences that the answer has.
func (p *printer) restOfClaim(r *report.Report) {
	p.paragraphs(describe.ModelName(describe.CheckedModel(r)))
	var stated []string
	if r.Result.Verdict != checker.Safe {
		stated = describe.Circumstances(r)
	}
	for _, text := range describe.Claim(r) {
		if !slices.Contains(stated, text) {
			p.paragraphs(text)
		}
	}
	for _, text := range describe.CaveatDetails(withoutDoubts(r)) {
		p.wrap("", text, term.Caution)
	}
}

// violationDetails gives the evidence for a counterexample, except the facts that are already stated.
func (p *printer) violationDetails(r *report.Report, q *checker.PropertyResult, stated describe.Facts) {
	p.group(func() {
		p.reason(r, q)
		p.facts(describe.Remedies(r, q.Name))
		if r.Command != "" {
			p.command("Again:", describe.Command(r))
			p.command("Draw it:", drawCommand(r))
		}
	})

	facts := p.request(r)
	if r.Config.Timing == "bounded" {
		facts = facts.With("Assumes", r.Assumptions...)
	}
	if r.Walks == nil && r.Origin == "" {
		if names := describe.Names(r, checker.Violated); names != "" {
			facts = facts.With("Also violated", names+"; see one with "+describe.Setting(r, "--property NAME", "verify.Properties(NAME)"))
		}
		facts = facts.With("Holds", describe.Names(r, checker.Holds))
		facts = facts.With("Undecided", describe.Undecided(r))
	}
	facts = append(facts, describe.Method(r)...)
	p.blank()
	p.facts(facts.Without(stated))
}

// searchDetails is violationDetails for a verdict that has no counterexample.
func (p *printer) searchDetails(r *report.Report, stated describe.Facts) {
	facts := p.request(r)
	if r.Run == nil {
		facts = facts.With("Assumes", r.Assumptions...)
	}
	p.blank()
	p.facts(facts.Without(stated))

	if r.Run != nil || r.Walks == nil {
		p.properties(r)
	}
	if r.Run != nil || r.Walks != nil {
		p.facts(describe.Method(r).Without(stated))
		return
	}
	p.facts(describe.Skipped(r))
	p.facts(describe.Coverage(r, p.opt.Full))
}

func (p *printer) request(r *report.Report) describe.Facts {
	if p.opt.Full {
		return describe.FullRequest(r)
	}
	return describe.Request(r)
}

// properties lists each property with its meaning if it holds, or its decision.
func (p *printer) properties(r *report.Report) {
	const maxName = 30
	width := 0
	for _, q := range r.Result.Properties {
		width = min(max(width, prose.Columns(q.Name)), maxName)
	}
	label := "Properties"
	for _, q := range r.Result.Properties {
		text := describe.Decision(r, q)
		if q.Decision == checker.Holds && describe.Untested(r, q) == "" {
			text = cmp.Or(describe.Meaning(r, q), text)
		}
		if prose.Columns(q.Name) > maxName {
			p.field(label, q.Name+": "+text)
		} else {
			p.hang(label, term.Bold, prose.Pad(label, labelWidth)+prose.Pad(q.Name, width)+"  ", text, term.Plain)
		}
		label = ""
	}
}

// stats lists how often each rule was enabled and taken.
func (p *printer) stats(rules []checker.RuleCount) {
	p.blank()
	names := len("Rule")
	for _, c := range rules {
		names = max(names, prose.Columns(c.Name))
	}
	p.line(fmt.Sprintf("%s  %12s  %12s", prose.Pad("Rule", names), "enabled", "taken"))
	for _, c := range rules {
		if c.Off {
			p.line(fmt.Sprintf("%s  %12s  %12s", prose.Pad(c.Name, names), "off", "off"))
			continue
		}
		p.line(fmt.Sprintf("%s  %12s  %12s", prose.Pad(c.Name, names), report.Number(c.Enabled), report.Number(c.Taken)))
	}
}
