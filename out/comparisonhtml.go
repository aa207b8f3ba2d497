package out

import (
	"io"
	"slices"
	"strings"

	"lockcheck/out/internal/html"
	"lockcheck/out/internal/prose"
)

// ComparisonHTML writes a comparison as a self-contained page of at most 8 MiB.
func ComparisonHTML(w io.Writer, c *Comparison) error { return comparisonPage(c).Write(w, 8<<20) }

func comparisonPage(c *Comparison) html.Comparison {
	page := html.Comparison{Title: comparisonTitle(c), Suite: c.Suite, Tool: c.Tool}
	if surplus := surplusText(c); surplus != "" {
		page.Warnings = []string{prose.Sentence(surplus)}
	}
	for i := range c.Checks {
		k := &c.Checks[i]
		check := html.Check{
			Name: prose.Clip(k.Name), Verdict: strings.ToUpper(k.Verdict()), Command: prose.Clip(k.Command), Report: k.Report,
			Status: k.compared(), Failed: k.Failed(), Expected: k.compared() == markExpected,
		}
		for _, f := range findingsOf(k) {
			if len(f.differs) > 0 || f.open() != "" {
				check.Findings = append(check.Findings, prose.Clip(f.sentence()))
			}
		}
		check.Findings = slices.Compact(check.Findings)
		page.Checks = append(page.Checks, check)
	}
	return page
}
