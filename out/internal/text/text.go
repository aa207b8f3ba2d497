// Package text renders results for a terminal, 80 columns wide.
package text

import (
	"io"

	"lockcheck/checker"
	"lockcheck/checker/report"
	"lockcheck/out/internal/describe"
	"lockcheck/out/internal/scene"
	"lockcheck/out/internal/term"
)

// Result writes the result of a check: [Verdict] followed by [Details].
func Result(w io.Writer, r *report.Report, opt term.TextOptions) error {
	p := newPrinter(opt)
	p.result(r)
	return p.flush(w)
}

// Verdict writes the verdict and, unless the advice is to come first, the steps. It does not
// read repairs, margin, notes or the timed result, so it can run before they are computed.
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
	p.opt.AdviceFirst = true
	p.verdict(r)
	p.details(r)
}

func (p *printer) verdict(r *report.Report) {
	if p.opt.Brief {
		p.briefVerdict(withFaultlessRun(r))
		return
	}
	p.answer(r)
	if r.Result.Verdict != checker.Safe { // the rest of a SAFE's answer takes further searches
		p.paragraphs(describe.Circumstances(r)...)
	}
	if shown := scene.Shown(r); shown != nil && !p.opt.AdviceFirst {
		p.run(r, shown)
	}
}

func (p *printer) details(r *report.Report) {
	nextIsOutOfRange := r.Violation() != nil && scene.Counterexample(r) == nil
	switch {
	case nextIsOutOfRange: // the verdict has said so
	case p.opt.Brief:
		p.briefDetails(withFaultlessRun(r))
	default:
		p.longDetails(r)
	}
	if p.opt.Stats {
		p.stats(r.Result.Rules)
	}
}

// claim writes the verdict in the model's terms, with all its caveats.
func (p *printer) claim(r *report.Report) {
	p.blank()
	p.paragraphs(describe.ModelName(describe.CheckedModel(r)))
	if r.Result.Verdict == checker.Safe {
		p.paragraphs(describe.VerdictClaim(r)...)
	} else {
		p.paragraphs(describe.Claim(r)...)
	}
	for _, text := range describe.Caveats(r) {
		p.wrap("", text, term.Caution)
	}
}

func drawCommand(r *report.Report) string {
	if r.Next > 0 { // graph draws only the first counterexample
		return describe.Command(r) + " --report svg=trace.svg"
	}
	return "lockcheck graph " + describe.Spell(r, r.Command) + " -o trace.svg"
}
