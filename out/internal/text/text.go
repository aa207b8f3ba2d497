// Package text renders results for a terminal, 80 columns wide.
package text

import (
	"cmp"
	"fmt"
	"io"
	"strings"

	"lockcheck/checker"
	"lockcheck/checker/report"
	"lockcheck/out/internal/describe"
	"lockcheck/out/internal/prose"
	"lockcheck/out/internal/scene"
	"lockcheck/out/internal/term"
)

// Result writes the result of a check: [Verdict] followed by [Details].
func Result(w io.Writer, r *report.Report, opt term.TextOptions) error {
	p := newPrinter(opt)
	p.result(r)
	return p.flush(w)
}

// Verdict writes the verdict and the counterexample. It does not read repairs,
// margin, notes or the timed result, so it can run before they are computed.
func Verdict(w io.Writer, r *report.Report, opt term.TextOptions) error {
	p := newPrinter(opt)
	p.verdict(r)
	return p.flush(w)
}

// Details writes everything that follows [Verdict].
func Details(w io.Writer, r *report.Report, opt term.TextOptions) error {
	p := newPrinter(opt)
	p.details(r)
	return p.flush(w)
}

func (p *printer) result(r *report.Report) {
	p.verdict(r)
	p.details(r)
}

func (p *printer) verdict(r *report.Report) {
	if p.opt.Brief {
		p.briefVerdict(r)
		return
	}
	p.answer(r)
	if r.Result.Verdict == checker.Safe { // the rest of its answer takes further searches
		return
	}
	p.claim(r)
	q := scene.Shown(r)
	if q == nil {
		return
	}
	if story := scene.Story(q.Trace); story != "" && q.Decision == checker.Violated {
		p.blank()
		p.field("In short:", story)
	}
	p.blank()
	p.trace(r, scene.Continued(r, q))
	p.stuckState(r, q)
}

var verdictStyles = map[checker.Verdict]term.Style{checker.Safe: term.Good, checker.Unsafe: term.Bad, checker.Incomplete: term.Caution}

// answer writes the verdict with the clause that goes with it, and the cause of a violation.
func (p *printer) answer(r *report.Report) {
	p.headlineOf(r)
	p.paragraphs(describe.LeadCause(r), describe.FaultlessHarm(r))
}

func (p *printer) headlineOf(r *report.Report) {
	style, word := verdictStyles[r.Result.Verdict], describe.Verdict(r)
	if r.Vacuous != "" {
		style = term.Caution
	}
	p.hang(word, style, word+"  ", describe.Answer(r), term.Plain)
	for _, text := range doubts(r).Texts() {
		p.wrap(prose.Pad("", len("SAFE  ")), text, term.Caution)
	}
}

// safeSentences continues the answer of a SAFE.
func (p *printer) safeSentences(r *report.Report) {
	p.paragraphs(describe.Promise(r)...)
	p.paragraphs(strings.Join(describe.TimingClaim(r), " "))
	if p.opt.Brief {
		p.paragraphs(describe.RequirementFigures(r)...)
	} else {
		p.paragraphs(describe.Requirements(r)...)
	}
}

// exposed lists what a SAFE left out, each in a row with its flags. The flags form one column, as far
// as they fit.
func (p *printer) exposed(r *report.Report, fold int) {
	heading, risks := describe.Exposed(r, fold)
	p.paragraphs(heading)
	room := func(risk describe.Risk) int { return term.Width - len("    ") - prose.Columns(risk.Flags) }
	fits := func(risk describe.Risk) bool { return risk.Flags != "" && prose.Columns(risk.Text) <= room(risk) }
	widest := 0
	for _, risk := range risks {
		if fits(risk) {
			widest = max(widest, prose.Columns(risk.Text))
		}
	}
	for _, risk := range risks {
		if fits(risk) {
			p.line("  " + prose.Pad(risk.Text, min(widest, room(risk))) + "  " + risk.Flags)
		} else {
			p.wrap("  ", risk.Text, term.Plain)
			p.wrap("      ", risk.Flags, term.Plain)
		}
	}
}

// claim writes the verdict in the model's terms.
func (p *printer) claim(r *report.Report) {
	p.blank()
	p.paragraphs(describe.ModelName(r.Model))
	if r.Result.Verdict == checker.Safe {
		p.paragraphs(describe.VerdictClaim(r)...)
	} else {
		p.paragraphs(describe.Claim(r)...)
	}
	for _, text := range describe.Caveats(r) {
		p.wrap("", text, term.Caution)
	}
}

func (p *printer) details(r *report.Report) {
	switch q := scene.Counterexample(r); {
	case q == nil && r.Violation() != nil: // the claim says that --next is out of range
	case p.opt.Brief:
		p.briefDetails(r)
		return
	case q != nil:
		p.violationDetails(r, r.Paced(q))
	default:
		p.searchDetails(r)
		if r.Alternatives != nil {
			p.pastLimit(r)
		}
	}
	if p.opt.Stats {
		p.stats(r.Result.Rules)
	}
}

// violationDetails follows a counterexample: first what to do, then the evidence.
func (p *printer) violationDetails(r *report.Report, q *checker.PropertyResult) {
	p.group(func() { p.paragraphs(describe.TimingClaim(r)...) })
	p.group(func() { p.facts(append(describe.Fix(r, false), describe.Open(r)...)) })
	p.group(func() {
		p.reason(r, q)
		p.facts(describe.Remedies(r, q.Name))
		if r.Command != "" {
			p.command("Again:", describe.Command(r))
			p.command("Draw it:", drawCommand(r))
		}
	})
	p.blank()
	p.request(r)
	if r.Config.Timing == "bounded" {
		p.field("Assumes", r.Assumptions...)
	}
	if r.Walks == nil && r.Origin == "" {
		if names := describe.Names(r, checker.Violated); names != "" {
			p.field("Also violated", names+"; see one with "+describe.Setting(r, "--property NAME", "verify.Properties(NAME)"))
		}
		p.field("Holds", describe.Names(r, checker.Holds))
		p.field("Undecided", describe.Undecided(r))
	}
	p.facts(describe.Method(r).With("Note", r.Notes...))
}

func (p *printer) request(r *report.Report) {
	if p.opt.Full {
		p.facts(describe.FullRequest(r))
	} else {
		p.facts(describe.Request(r))
	}
}

func drawCommand(r *report.Report) string {
	if r.Next > 0 { // graph draws only the first counterexample
		return describe.Command(r) + " --report svg=trace.svg"
	}
	return "lockcheck graph " + r.Command + " -o trace.svg"
}

// searchDetails follows a verdict that has no counterexample.
func (p *printer) searchDetails(r *report.Report) {
	if r.Result.Verdict == checker.Safe {
		p.safeSentences(r)
		if r.Exposure != nil {
			p.group(func() { p.exposed(r, 0) })
		}
		p.group(func() { p.facts(append(describe.VerifiedCode(r), describe.Open(r)...)) })
		p.claim(r)
	}
	p.blank()
	p.request(r)
	switch {
	case r.Run != nil:
		p.properties(r)
		p.facts(describe.Method(r))
	case r.Walks != nil:
		p.field("Assumes", r.Assumptions...)
		p.facts(describe.Method(r))
	default:
		p.field("Assumes", r.Assumptions...)
		p.properties(r)
		p.facts(describe.Skipped(r))
		p.facts(describe.Coverage(r, p.opt.Full))
	}
	p.field("Note", r.Notes...)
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
