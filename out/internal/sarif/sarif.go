// Package sarif renders a comparison in the Static Analysis Results Interchange
// Format 2.1.0, with the fields that GitHub code scanning requires. Numbers in
// comments are sections of the standard.
package sarif

import (
	"cmp"
	"crypto/sha256"
	"fmt"
	"io"
	"net/url"
	"path/filepath"
	"slices"
	"strings"

	"lockcheck/checker"
	"lockcheck/checker/report"
	"lockcheck/out/internal/describe"
	"lockcheck/out/internal/finding"
	"lockcheck/out/internal/jsonout"
	"lockcheck/out/internal/prose"
	"lockcheck/out/internal/scene"
)

const (
	// MaxSteps is how many locations of a code flow GitHub shows.
	MaxSteps = 1000
	// LibraryBase is the base URI (3.14.14) of the built-in specs, which are not
	// in the user's repository.
	LibraryBase = "LOCKCHECK"
)

// Write writes a result for each finding that differs, located at the deployed line that is at
// fault or else at its check in the suite, and a notification for each that is undecided. Rules
// are properties.
func Write(w io.Writer, c *report.Comparison) error {
	run := Run[jsonout.Stream]{ColumnKind: "unicodeCodePoints", Automation: automation{category(c) + "/"}}
	rules, notes := []rule{}, []notification{}
	index := func(f finding.Finding) int {
		return slices.IndexFunc(rules, func(r rule) bool { return r.ID == ruleID(f) })
	}
	var differing []finding.Finding
	library := map[string]artifact{LibraryBase: {Description: new(text("the lockcheck repository, whose specs are built into the program"))}}
	for _, warning := range finding.TableWarnings(c.Matrix) {
		notes = append(notes, notification{"warning", text(warning), []location{}})
	}
	for i := range c.Checks {
		k := &c.Checks[i]
		if at := checkLocation(c, k).Physical; at != nil && at.Artifact.Base != "" {
			run.Bases = library
		}
		for _, caveat := range finding.Caveats(k) {
			notes = append(notes, notification{"note", text(k.Name + ": " + caveat), []location{checkLocation(c, k)}})
		}
		for _, f := range finding.Unexpected(k) {
			if len(f.Differences) == 0 && !f.Invalid() {
				notes = append(notes, notification{"warning", text(f.Check.Name + ": not decided: " + f.Open()), []location{checkLocation(c, f.Check)}})
				continue
			}
			if differing = append(differing, f); index(f) < 0 {
				rules = append(rules, ruleOf(f.Unabridged()))
			}
			if f.Counterexample() != nil && f.Check.Report.Library {
				run.Bases = library
			}
		}
	}
	if surplus := finding.Surplus(c); surplus != "" {
		notes = append(notes, notification{"warning", text(surplus), []location{locationIn(c, report.Place{File: c.Baseline})}})
	}
	name, version, _ := strings.Cut(prose.Printable(c.Tool), " ")
	run.Tool.Driver = driver{cmp.Or(name, "lockcheck"), version, rules}
	run.Invocations = []invocation{{true, notes}}
	doc := log{"https://json.schemastore.org/sarif-2.1.0.json", "2.1.0", []Run[jsonout.Stream]{run}}
	return jsonout.EncodeStream(w, doc, len(differing), func(i int) any {
		return resultOf(c, differing[i].Unabridged(), index(differing[i]))
	})
}

// category keeps apart the uploads of several comparisons in one job.
func category(c *report.Comparison) string {
	if suite := cmp.Or(c.Path, c.Suite); suite != "" && suite != "-" {
		return "lockcheck/" + uri(filepath.Clean(suite))
	}
	var names []string
	for i := range c.Checks {
		names = append(names, c.Checks[i].Name)
	}
	return "lockcheck/" + hash(names...)
}

func hash(parts ...string) string {
	return fmt.Sprintf("%.16x", sha256.Sum256([]byte(strings.Join(parts, "\x00"))))
}

// The rules for findings about a whole check.
const verdictRule, countsRule, settingsRule = "lockcheck/verdict", "lockcheck/counts", "lockcheck/settings"
const pinsRule = "lockcheck/pins"

func ruleID(f finding.Finding) string {
	switch {
	case f.Property != nil:
		return prose.Printable(cmp.Or(f.Property.Name, "property"))
	case f.IsPin():
		return pinsRule
	case f.Invalid():
		return settingsRule
	case f.Failed() && (f.Differences[0].Kind == "verdict" || f.Differences[0].Kind == "cell"):
		return verdictRule
	}
	return countsRule
}

func ruleOf(f finding.Finding) rule {
	short, violation := "the counts of a check match the baseline", ""
	if p := f.Property; p != nil {
		short, violation = cmp.Or(describe.Meaning(f.Check.Report, *p), p.Name), f.Check.Report.Meanings[p.Name].Broken
	} else if ruleID(f) == verdictRule {
		short = "the verdict of a check is the expected one"
	} else if f.IsPin() {
		short = "the options occur where the suite has pinned them"
	} else if f.Invalid() {
		short = "the deployed settings can be read, and the product accepts them"
	}
	full := short
	if violation != "" {
		full = prose.Sentence(short) + " It is violated if " + violation + "."
	}
	const maxDescription = 1024 // GitHub's limit
	return rule{ruleID(f), text(prose.Truncate(short, maxDescription)), text(prose.Truncate(full, maxDescription)), text(full)}
}

func resultOf(c *report.Comparison, f finding.Finding, ruleIndex int) Result {
	// The fingerprint ignores line numbers, so an alert survives edits to the suite.
	// GitHub tracks alerts by primaryLocationLineHash alone: without ours, it would
	// reopen existing alerts and confuse the checks that one line of a matrix makes.
	fingerprint := hash(c.Suite, f.Check.Name, ruleID(f))
	if f.IsPin() {
		fingerprint = hash(fingerprint, f.Name())
	}
	r := Result{
		RuleID: ruleID(f), RuleIndex: ruleIndex, Level: "warning",
		Message:      text(f.Check.Name + ": " + f.Message(c.RepositoryPath)),
		Locations:    []location{checkLocation(c, f.Check)},
		Fingerprints: map[string]string{"primaryLocationLineHash": fingerprint, "lockcheck/v1": fingerprint},
	}
	if f.Failed() || f.Invalid() {
		r.Level = "error"
	}
	if at := f.At(); at != f.Check.At {
		r.Locations, r.Related = []location{locationIn(c, at)}, r.Locations
		r.Related[0].Message = new(text("the check"))
	}
	if p := f.Counterexample(); p != nil && len(p.Trace.Steps) > 0 {
		r.CodeFlows = []CodeFlow{codeFlowOf(c, f.Check, p)}
	}
	return r
}

// codeFlowOf converts a trace, or the end of a long one, to a code flow (3.36)
// with a thread for each party.
func codeFlowOf(c *report.Comparison, check *report.Compared, p *checker.PropertyResult) CodeFlow {
	sc := scene.New(check.Report, p)
	flow := CodeFlow{Message: text(sc.Summary())}
	from := max(0, len(sc.Steps)-MaxSteps)
	if from > 0 {
		flow.Message.Text += fmt.Sprintf(" The first %s are left out.", prose.Plural(from, "step"))
	}
	for _, s := range sc.Steps[from:] {
		party := "environment"
		if s.Lane >= 0 && !s.External {
			party = prose.Printable(sc.Parties[s.Lane].Name)
		}
		i := slices.IndexFunc(flow.Threads, func(t thread) bool { return t.ID == party })
		if i < 0 {
			i, flow.Threads = len(flow.Threads), append(flow.Threads, thread{ID: party})
		}
		flow.Threads[i].Locations = append(flow.Threads[i].Locations, stepOf(c, check, p.Trace, s))
	}
	return flow
}

// stepOf locates a step at its rule, or at the check if that is unknown.
func stepOf(c *report.Comparison, check *report.Compared, t *checker.Trace, s scene.Step) step {
	r, at := check.Report, checkLocation(c, check)
	if i := s.Index - 1; i < len(t.Instances) && t.Instances[i].Rule < len(r.Places) {
		if place := r.Places[t.Instances[i].Rule]; r.Library {
			at = locationOf(place)
			at.Physical.Artifact.Base = LibraryBase
		} else {
			at = locationIn(c, place)
		}
	}
	at.Message = new(text(fmt.Sprintf("%d. %s", s.Index, finding.StepLine(s.Step))))
	at.Logical = []logical{{prose.Printable(s.Rule), "function"}}
	result := step{Location: at, Order: s.Index, Importance: "important", State: map[string]message{}}
	if s.Cause || s.Final {
		result.Importance = "essential"
	} else if s.Idle {
		result.Importance = "unimportant"
	}
	const maxChanges = 20
	for _, change := range s.Changes {
		if r.Owners.Of(change.Path) != report.History && len(result.State) < maxChanges {
			result.State[prose.Printable(change.Path)] = text(prose.Clip(change.New().String()))
		}
	}
	return result
}

// checkLocation returns the position of a check in its suite, or else its model.
func checkLocation(in *report.Comparison, c *report.Compared) location {
	switch {
	case c.At.File != "":
		return locationIn(in, c.At)
	case c.Report != nil && c.Report.Library:
		at := locationOf(report.Place{File: "specs/" + c.Report.Model.File})
		at.Physical.Artifact.Base = LibraryBase
		return at
	case c.Report != nil && c.Report.Model.File != "":
		return locationOf(report.Place{File: c.Report.Model.File})
	}
	return location{Logical: []logical{{cmp.Or(prose.Printable(c.Name), "check"), "object"}}}
}

// locationIn is locationOf for a file of the user's.
func locationIn(c *report.Comparison, at report.Place) location {
	return locationOf(finding.InRepository(c, at))
}

// locationOf returns the region of the one character at a position.
func locationOf(at report.Place) location {
	line, column := max(at.Line, 1), max(at.Column, 1)
	return location{Physical: &physical{artifact{URI: uri(at.File)}, &region{line, column, line, column + 1}}}
}

// uri converts a path to a URI reference (3.4). Colons are escaped too, so that
// nothing looks like a scheme.
func uri(file string) string {
	return strings.NewReplacer("%2F", "/", "+", "%20").Replace(url.QueryEscape(filepath.ToSlash(file)))
}

// text escapes placeholders (3.11.5) and links (3.11.6).
func text(s string) message {
	s = strings.NewReplacer("{", "{{", "}", "}}").Replace(prose.Printable(s))
	if strings.Contains(s, "](") {
		s = strings.NewReplacer(`\`, `\\`, "[", `\[`, "]", `\]`).Replace(s)
	}
	return message{s}
}
