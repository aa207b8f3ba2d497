// Package datasheet describes one lock, with its steps, flags, faults and properties, for `lockcheck show`.
package datasheet

import (
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"

	"lockcheck/checker/plan"
	"lockcheck/checker/report/phrase"
	"lockcheck/checker/verdict/describe"
	"lockcheck/cmd/internal/listing"
	"lockcheck/cmd/internal/scaffold"
	"lockcheck/model/murphi"
	"lockcheck/model/murphi/syntax"
	"lockcheck/out"
	"lockcheck/specs"
)

// Summary returns the short description of a plan's model. name is how the user named it.
func Summary(p *plan.Plan, name string) string {
	s := newSheet(p)
	s.heading()
	s.summary(name)
	return s.b.String()
}

// Full returns the whole description of a plan's model. reservedFlags are the command line's own
// flags; a product's option with such a name works only in a file.
func Full(p *plan.Plan, reservedFlags []string) string {
	s := newSheet(p)
	s.heading()
	s.details(reservedFlags)
	return s.b.String()
}

// sheet is the description of a protocol.
type sheet struct {
	b     strings.Builder
	p     *plan.Plan
	entry specs.Entry // empty for a user's model
}

func newSheet(p *plan.Plan) *sheet {
	s := &sheet{p: p}
	if p.Target.Entry != nil {
		s.entry = *p.Target.Entry
	}
	return s
}

func (s *sheet) paragraph(text string) {
	s.b.WriteString(strings.Join(out.Wrap(text, 80), "\n") + "\n")
}

func (s *sheet) title(text string) {
	if s.b.Len() > 0 {
		s.b.WriteByte('\n')
	}
	s.b.WriteString(text + "\n")
}

// item writes one line with a name and a wrapped explanation.
func (s *sheet) item(name, text string, column int) {
	lines := out.Wrap(text, 80-column-4)
	if len(lines) == 0 {
		lines = []string{""}
	}
	for i, line := range lines {
		if i > 0 {
			name = ""
		}
		s.b.WriteString(strings.TrimRight(fmt.Sprintf("  %-*s  %s", column, name, line), " ") + "\n")
	}
}

func (s *sheet) list(title string, items []string) {
	if len(items) == 0 {
		return
	}
	s.title(title)
	for _, item := range items {
		for i, line := range out.Wrap(item, 76) {
			lead := "  - "
			if i > 0 {
				lead = "    "
			}
			s.b.WriteString(lead + line + "\n")
		}
	}
}

func (s *sheet) heading() {
	r := describe.Request(s.p)
	head := r.Model.Name
	if r.Model.Title != "" {
		head += ": " + r.Model.Title
	}
	s.paragraph(head)
	s.origin()
}

func (s *sheet) details(reservedFlags []string) {
	m := s.p.Model
	s.defaults()
	s.list("Notes", s.entry.Notes)
	s.pseudoCode(m.Sources)
	s.rules()
	s.parameters()
	s.durations()
	s.options(reservedFlags)
	s.variants()
	s.faults()
	s.inapplicable()
	s.weakened()
	s.properties()
	s.list("Assumptions", m.Head.Assumes)
	s.list("Assumptions without --timing bounded", m.Head.Untimed)
	s.caveats()
	s.list("Left out", m.Head.LeavesOut)
	s.list("Source", m.Head.Source)
}

// origin says how a catalogue entry derives from its spec.
func (s *sheet) origin() {
	e := s.entry
	switch {
	case e.Base != "":
		s.paragraph("Modelled by the protocol " + e.Base + ".")
	case len(e.Params) > 0:
		s.paragraph("This is " + strings.TrimSuffix(e.Spec, ".murphi") + " with " + phrase.Flags(e.Params) + ".")
	}
	if len(e.Products) > 0 {
		s.paragraph("Like " + strings.Join(e.Products, "; ") + ".")
	}
	if len(e.Aliases) > 0 {
		s.paragraph("Also named " + strings.Join(e.Aliases, ", ") + ".")
	}
	if e.Name != "" {
		s.paragraph("Basis: " + listing.Basis(e) + ".")
	}
	if name := strings.TrimSuffix(e.Spec, ".murphi"); slices.Contains(scaffold.TextbookNames(), name) {
		s.paragraph("A short model to read: lockcheck init --model short.murphi --from " + name)
	}
	if e.Restriction != "" {
		s.paragraph("Restricted: " + e.Restriction + ".")
	}
}

func (s *sheet) defaults() {
	e := s.entry
	var defaults []string
	for _, v := range e.Values() {
		if _, fixed := e.Fixed(v.Flag); !fixed {
			defaults = append(defaults, "--"+v.Flag+" "+v.Value+listing.Citation(e, v))
		}
	}
	s.list("Defaults and their sources", defaults)
}

// label is a line of pseudo-code: "C1 the client asks".
var (
	label  = regexp.MustCompile(`^\s*[A-Z]\d+\s`)
	labels = regexp.MustCompile(`^[A-Z]\d+((, |\.\.)[A-Z]\d+)*\b`)
)

// pseudoCode prints the labelled lines of the head comments, those of the
// parts after the protocol's own.
func (s *sheet) pseudoCode(sources []*syntax.Source) {
	type block struct {
		file  string
		lines []string
	}
	var blocks []block
	for _, src := range sources {
		if lines := labelledLines(src); len(lines) > 0 {
			blocks = append(blocks, block{src.Name, lines})
		}
	}
	if len(blocks) == 0 {
		return
	}
	s.title("Protocol")
	for i, b := range blocks {
		if i > 0 {
			s.b.WriteString("  (" + b.file + ")\n")
		}
		for _, line := range b.lines {
			name := labels.FindString(line)
			s.item(name, strings.TrimSpace(line[len(name):]), 2)
		}
	}
}

// labelledLines returns the pseudo-code of a file: the indented lines of its
// head comment from the first labelled one to the next paragraph. A line that
// goes on below is one line.
func labelledLines(src *syntax.Source) []string {
	var lines []string
	for _, text := range headComment(src) {
		switch {
		case label.MatchString(text), len(lines) > 0 && strings.HasPrefix(text, "   ") && labels.MatchString(strings.TrimSpace(text)):
			lines = append(lines, strings.TrimSpace(text))
		case len(lines) > 0 && strings.HasPrefix(text, "   "):
			lines[len(lines)-1] += " " + strings.TrimSpace(text)
		case len(lines) > 0:
			return lines
		}
	}
	return lines
}

// headComment returns the comment lines that a file begins with, without
// their dashes.
func headComment(src *syntax.Source) []string {
	var lines []string
	for i, c := range src.Comments {
		if c.Start.Line != i+1 || strings.HasPrefix(c.Text, "--!") || !strings.HasPrefix(c.Text, "--") {
			break
		}
		lines = append(lines, strings.TrimRight(strings.TrimPrefix(c.Text, "--"), " "))
	}
	return lines
}

func (s *sheet) rules() {
	m := s.p.Model
	if len(m.Rules) == 0 {
		return
	}
	s.title("Rules")
	width := 0
	for _, r := range m.Rules {
		width = max(width, len(ruleCall(r)))
	}
	width = min(width, 34)
	for _, r := range m.Rules {
		text := r.Ann.Line
		switch {
		case r.Ann.Fault != nil:
			text = "fault " + r.Ann.Fault.Kind
		case text == "" && m.Annotated():
			text = "environment"
		}
		s.item(ruleCall(r), text, width)
	}
}

// ruleCall is a rule with the names of its parameters.
func ruleCall(r *syntax.Rule) string {
	var names []string
	for _, q := range r.Params {
		names = append(names, q.Name)
	}
	if len(names) == 0 {
		return r.Title
	}
	return r.Title + "(" + strings.Join(names, ", ") + ")"
}

func (s *sheet) faults() {
	kinds := s.p.Model.FaultKinds()
	if len(kinds) == 0 {
		return
	}
	var usual []string
	for _, f := range s.p.Settings.Faults {
		usual = append(usual, f.Kind)
	}
	s.title("Faults (--faults KIND[=N],...)")
	width := 0
	rules := map[string][]string{}
	for _, r := range s.p.Model.Rules {
		if f := r.Ann.Fault; f != nil {
			width = max(width, len(f.Kind))
			rules[f.Kind] = append(rules[f.Kind], r.Title)
		}
	}
	for _, k := range kinds {
		text := strings.Join(rules[k], ", ")
		if slices.Contains(usual, k) {
			text += " (default)"
		}
		if s.entry.NotApplicable[k].Reason != "" || slices.Contains(s.entry.NotModelled, k) {
			text += " (only with other parameters)"
		}
		s.item(k, text, width)
	}
}

func (s *sheet) inapplicable() {
	var items []string
	for _, kind := range slices.Sorted(maps.Keys(s.entry.NotApplicable)) {
		x := s.entry.NotApplicable[kind]
		items = append(items, fmt.Sprintf("%s: %s (%s)", kind, x.Reason, x.Source))
	}
	s.list("Faults that cannot affect this lock (n/a)", items)
}

func (s *sheet) caveats() {
	var items []string
	for _, c := range s.entry.Caveats {
		items = append(items, c.Text)
	}
	s.list("Caveats (a SAFE result shows those that apply)", items)
}

// weakened lists on what the safety of a protocol of the catalogue rests.
func (s *sheet) weakened() {
	var items []string
	for _, w := range s.entry.Weakened {
		text := w.Title
		if len(w.Params) > 0 {
			text += " (" + phrase.Flags(w.Params) + ")"
		}
		if w.Faults != "" {
			text += ", with --faults " + w.Faults
		}
		items = append(items, text+": "+strings.Join(w.Violated, ", "))
	}
	s.list("Would break it, each alone (and the violated properties)", items)
}

func (s *sheet) properties() {
	m := s.p.Model
	if all := murphi.Properties(m, s.p.Settings); len(all) > 0 {
		s.title("Properties (--property NAME)")
		width := 0
		for _, q := range all {
			width = min(max(width, len(q.Name)), 30)
		}
		for _, q := range all {
			text := q.Means
			if slices.Contains(s.p.Properties, q.Name) {
				text += " (default)"
			}
			s.item(q.Name, text, width)
		}
	}
	covers := map[string]bool{}
	for _, r := range m.Properties {
		if r.Prop == syntax.Cover {
			covers[r.Title] = true
		}
	}
	s.list("Covers (situations that a check should reach)", slices.Sorted(maps.Keys(covers)))
}
