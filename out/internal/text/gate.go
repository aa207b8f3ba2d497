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

// Gate says whether a new suite passes today and, if not, why and what would make it pass.
// origins say how its config files were read, and doubts has the line of each doubt about them.
func Gate(w io.Writer, suite *report.Comparison, origins, doubts []string, opt term.TextOptions) error {
	p := newPrinter(opt)
	p.labelWidth = briefLabelWidth
	p.blank()
	// A new suite lacks only the pins that a doubt is about. Its checks do not see those places.
	hasUnseenDoubt := doubts != nil && slices.ContainsFunc(suite.Checks, func(c report.Compared) bool { return slices.ContainsFunc(c.Differences, isAboutPin) })
	p.gateHeadline(suite, hasUnseenDoubt)

	// The checks share most of their caveats, so those are listed once, at the end.
	var conditions describe.Facts
	severalChecks := len(suite.Checks) > 1
	for i := range suite.Checks {
		check := &suite.Checks[i]
		if hasUnseenDoubt && check.Verdict() == checker.Safe.String() && !failsWithoutPins(*check) {
			continue // the doubt takes the place of its SAFE
		}
		if severalChecks {
			p.blank()
			p.paragraphs(check.Name + ":")
		}
		p.gateCheck(check)
		if check.Report != nil && !check.Failed() {
			conditions = append(conditions, describe.Conditions(check.Report)...)
		}
	}

	for _, doubt := range doubts {
		p.paragraphs("In doubt: " + doubt)
	}

	if severalChecks {
		p.blank()
	}
	p.facts(conditions.Merged())
	p.field("Options", origins...)
	return p.flush(w)
}

func isAboutPin(d report.Difference) bool { return d.Kind == "pin" }

func failsWithoutPins(c report.Compared) bool {
	c.Differences = slices.DeleteFunc(slices.Clone(c.Differences), isAboutPin)
	return c.Failed()
}

// gateHeadline says whether a suite passes, going by its worst check.
func (p *printer) gateHeadline(suite *report.Comparison, hasUnseenDoubt bool) {
	rejected := func(c report.Compared) bool { return c.Report == nil }
	failed := func(c report.Compared) bool { return c.Failed() }
	undecided := func(c report.Compared) bool { return c.Open() } // also untested, or rejected by --fail-on

	switch {
	case slices.ContainsFunc(suite.Checks, rejected):
		p.styled("The gate fails today, because the product rejects your settings.", term.Bad)
	case hasUnseenDoubt && !slices.ContainsFunc(suite.Checks, failsWithoutPins):
		p.styled("The gate fails today, because your files leave a doubt.", term.Caution)
	case slices.ContainsFunc(suite.Checks, failed):
		p.styled("The gate fails today.", term.Bad)
	case slices.ContainsFunc(suite.Checks, undecided):
		p.styled("The gate fails today, because a check is not decided.", term.Caution)
	default:
		p.styled("The gate passes today.", term.Good)
	}
}

// tableGate writes the outcome of a table's gate, which may be nil: the cells that fail it, with the
// counterexample of the first directly below that.
func (p *printer) tableGate(g *finding.Gate) {
	if g == nil {
		return
	}
	p.gateTitle(g)
	for i, f := range g.Failures {
		p.wrap("- ", f.Cells()+": "+f.Reason, term.Plain)
		if i == 0 && f.Example.Property != nil {
			p.gateRun(f.Example.Unabridged())
			if len(g.Failures) > 1 {
				p.blank()
			}
		}
	}

	p.paragraphs(g.Notes...)
	p.trimBlank()
}

func (p *printer) gateTitle(g *finding.Gate) { p.wrap("", g.Title, styleOfVerdict(string(g.Level))) }

// gateRun writes the counterexample of a cell that fails a gate, and the command that repeats it.
func (p *printer) gateRun(example finding.Finding) {
	r := example.Check.Report
	p.story(scene.Continued(r, r.Paced(example.Property)))
	p.stuckState(r, example.Property)
	p.blank()
	p.paragraphs(scene.StuckText(example.Property.Trace), describe.ModelHint(r, example.Property), describe.Start(r, example.Property))
	if !r.GoModel {
		p.command("See why", describe.CheckCommand(r, example.Check.Command))
	}
}

// gateCheck writes the answer of one check in a suite and, if it fails, the settings or faults to blame.
func (p *printer) gateCheck(c *report.Compared) {
	if c.Report != nil { // a check with rejected settings has only a diagnosis
		if c.Open() && !c.Failed() && !c.Report.Result.HasGap() { // the headline has a gap
			reason := finding.Finding{Check: c}.Undecided()
			p.paragraphs(prose.Sentence(cmp.Or(reason, "the search ended before all properties were decided")))
		}
		p.headlineOf(c.Report)
		p.paragraphs(describe.DefaultJob(c.Report))

		// The report's own caveats follow all checks. The others come from the search for pins.
		for _, caveat := range c.Caveats {
			if !slices.Contains(c.Report.CaveatList, caveat) {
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
