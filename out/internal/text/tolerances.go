package text

import (
	"io"
	"slices"

	"lockcheck/checker/report"
	"lockcheck/out/internal/describe"
	"lockcheck/out/internal/prose"
	"lockcheck/out/internal/term"
)

// Tolerances writes what a lock survives, and the settings that it needs.
func Tolerances(w io.Writer, t *report.Tolerances, opt term.TextOptions) error {
	p := newPrinter(opt)
	p.thresholdHeadline(describe.TolerancesAnswer(t), t.Limit)
	for _, text := range doubts(t.Request).Texts() {
		p.wrap(prose.Pad("", len("THRESHOLD  ")), text, term.Caution)
	}
	p.wrap(prose.Pad("", len("THRESHOLD  ")), describe.TolerancesExcept(t), term.Caution)
	if p.opt.Brief {
		p.briefTolerances(t)
		return p.flush(w)
	}
	p.blank()
	p.paragraphs(describe.ModelName(t.Request.Model))
	p.facts(describe.Tolerances(t))
	p.recommendation(t.Recommendation)
	return p.flush(w)
}

// briefTolerances puts the recommendation first if the user asked for one.
func (p *printer) briefTolerances(t *report.Tolerances) {
	const maxSqueezed = 4 // rows over the limit; a longer text scrolls anyway, and needs its blank lines
	r, asked := t.Recommendation, describe.HasRequirements(t)
	p.paragraphs(describe.LockText(t.Request))
	if t.Unsafe {
		p.command("See how", "lockcheck check "+t.Request.Command)
	}
	if asked {
		p.recommendation(r)
	}
	// The effect of a change already compares with the present figures.
	if compared := asked && r.Options != "" && !r.Keep && !r.Conflict; compared {
		p.bullets(describe.UnsafeFrom(t))
	} else if !t.Unsafe {
		p.bullets(describe.SafeFrom(t), describe.UnsafeFrom(t))
		p.paragraphs(describe.Downtime(t)...)
	} else {
		p.blank()
		p.paragraphs(describe.Takeover(t)...)
	}
	if !asked {
		p.recommendation(r)
	}
	p.blank()
	rest := *t
	rest.Request = withoutDoubts(t.Request)
	p.facts(append(describe.ToleranceFix(t), describe.ToleranceConditions(&rest)...))
	p.fit(briefLimitRows, []block{p.block(optional, func(b *printer) { b.field("More", moreHint) })})
	if p.rows() <= briefLimitRows+maxSqueezed {
		for i := slices.Index(p.lines, ""); i >= 0 && p.rows() > briefLimitRows; i = slices.Index(p.lines, "") {
			p.lines = slices.Delete(p.lines, i, i+1)
		}
	}
}

func (p *printer) bullets(lists ...describe.List) {
	for i, l := range slices.DeleteFunc(lists, func(l describe.List) bool { return l.Items == nil }) {
		if i == 0 {
			p.blank()
		}
		p.paragraphs(l.Heading)
		for _, item := range l.Items {
			p.wrap("- ", item, term.Plain)
		}
	}
}

func (p *printer) recommendation(r *report.Recommendation) {
	facts := describe.Recommendation(r)
	if len(facts) == 0 {
		return
	}
	p.blank()
	width := p.labelWidth
	p.labelWidth = labelWidth // its labels are long
	for _, f := range facts {
		if f.Label == describe.ConfirmLabel {
			p.command(f.Label, f.Texts[0])
		} else {
			p.field(f.Label, f.Texts...)
		}
	}
	p.labelWidth = width
}
