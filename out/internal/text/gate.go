package text

import (
	"cmp"
	"io"
	"slices"

	"lockcheck/checker"
	"lockcheck/checker/report"
	"lockcheck/out/internal/describe"
	"lockcheck/out/internal/finding"
	"lockcheck/out/internal/prose"
	"lockcheck/out/internal/scene"
	"lockcheck/out/internal/term"
)

// Gate says whether a new suite passes today and, if not, why and what would. origins say how its
// config files were read.
func Gate(w io.Writer, suite *report.Comparison, origins []string, opt term.TextOptions) error {
	p := newPrinter(opt)
	p.labelWidth = briefLabelWidth
	p.blank()
	some := func(is func(*report.Compared) bool) bool {
		return slices.ContainsFunc(suite.Checks, func(c report.Compared) bool { return is(&c) })
	}
	switch {
	case some(func(c *report.Compared) bool { return c.Report == nil }):
		p.styled("The gate fails today, because the product rejects your settings.", term.Bad)
	case some((*report.Compared).Failed):
		p.styled("The gate fails today.", term.Bad)
	case some((*report.Compared).Open):
		p.styled("The gate fails today, because a check is not decided.", term.Caution)
	default:
		p.styled("The gate passes today.", term.Good)
	}
	var conditions describe.Facts
	for i := range suite.Checks {
		c := &suite.Checks[i]
		if len(suite.Checks) > 1 {
			p.blank()
			p.paragraphs(c.Name + ":")
		}
		p.gateCheck(c)
		if c.Report != nil && !c.Failed() {
			conditions = merged(conditions, describe.Conditions(withoutDoubts(c.Report)))
		}
	}
	if len(suite.Checks) > 1 {
		p.blank()
	}
	p.facts(conditions)
	p.field("Options", origins...)
	return p.flush(w)
}

// TableGate writes the outcome of a table's gate, if it has one: the cells that fail it, and the
// counterexample of the first.
func TableGate(w io.Writer, m *report.Matrix, opt term.TextOptions) error {
	g := finding.GateOf(m)
	if g == nil {
		return nil
	}
	p := newPrinter(opt)
	p.labelWidth = briefLabelWidth
	p.wrap("", g.Title, styleOfVerdict(string(g.Level)))
	for _, f := range g.Failures {
		p.wrap("- ", f.Cells()+": "+f.Reason, term.Plain)
	}
	if g.Failures != nil && g.Failures[0].Example.Property != nil {
		f := g.Failures[0].Example.Unabridged()
		p.story(scene.New(f.Check.Report, f.Check.Report.Paced(f.Property)), p.rows()+briefRows)
		p.blank()
		p.command("See why", "lockcheck check "+f.Check.Command)
	}
	p.paragraphs(g.Notes...)
	if err := p.flush(w); err != nil {
		return err
	}
	_, err := io.WriteString(w, "\n")
	return err
}

func (p *printer) gateCheck(c *report.Compared) {
	if c.Report != nil && !c.Failed() && c.Open() {
		p.paragraphs(prose.Sentence(cmp.Or(finding.Finding{Check: c}.Undecided(), "the search ended before all properties were decided")))
	}
	if c.Report != nil {
		p.headlineOf(c.Report)
		for _, caveat := range c.Caveats {
			if !slices.Contains(c.Report.CaveatList, caveat) { // from the search for pins
				p.paragraphs(caveat.Text)
			}
		}
	}
	if c.Diagnosis != nil {
		p.facts(finding.Diagnosed(c, nil).Facts())
	} else if c.Failed() {
		p.paragraphs(describe.Cause(c.Report, c.Report.Violation()))
		p.paragraphs(describe.Requirements(c.Report)...)
		p.command("See why", "lockcheck check "+c.Command)
	}
}

// merged adds to some facts the texts of others that they lack.
func merged(all, more describe.Facts) describe.Facts {
	for _, f := range more {
		i := slices.IndexFunc(all, func(known describe.Fact) bool { return known.Label == f.Label })
		if i < 0 {
			all = append(all, f)
			continue
		}
		for _, text := range f.Texts {
			if !slices.Contains(all[i].Texts, text) {
				all[i].Texts = append(all[i].Texts, text)
			}
		}
	}
	return all
}

// doubts returns the warnings that other values may be deployed. They follow the headline of a SAFE or of figures.
func doubts(r *report.Report) report.CaveatList {
	if r.Result != nil && r.Result.Verdict != checker.Safe {
		return nil
	}
	return r.CaveatList.Of(report.CaveatConfig).Warnings()
}

// withoutDoubts returns a report without the caveats that its headline has given.
func withoutDoubts(r *report.Report) *report.Report {
	rest := *r
	rest.CaveatList = slices.DeleteFunc(slices.Clone(r.CaveatList), func(c report.Caveat) bool { return slices.Contains(doubts(r), c) })
	return &rest
}
