package text

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"lockcheck/checker"
	"lockcheck/checker/report"
	"lockcheck/checker/trace"
	"lockcheck/out/internal/describe"
	"lockcheck/out/internal/prose"
	"lockcheck/out/internal/scene"
	"lockcheck/out/internal/term"
)

// The limits of the brief result, in screen rows.
const (
	briefRows      = term.Height - 1 // the next prompt takes one
	briefParagraph = 4
	briefDetails   = 7 // reserved for what follows the story
	maxStory       = 9 // steps
)

// moreHint tells the reader of a brief result how to get the long one.
const moreHint = "add --brief=false for the long result"

// briefVerdict writes the verdict and tells the trace as a numbered story.
func (p *printer) briefVerdict(r *report.Report) {
	p.verdictHeadline(r)
	q := scene.Shown(r)
	claim := describe.Claim(r)
	switch {
	case r.Result.Verdict == checker.Safe && r.Result.Proof == nil:
		claim = []string{fmt.Sprintf("%s in %s (%s).", describe.AllHold(r.Result), describe.Scope(r), prose.Plural(r.Result.States, "state"))}
		claim = append(claim, describe.Requirements(r)...)
	case q != nil && q.Kind == "deadlock":
		claim = append(claim, "No step leads to another state. If a run may end here, use --deadlock off.")
	case q != nil && (r.Meanings[q.Name].Broken == "" || q.Trace.Why.Failure != nil || q.Trace.Loop != nil):
		claim = append(claim, describe.Reason(q))
	}
	var blocks []block
	for _, text := range claim {
		blocks = append(blocks, p.block(essential, func(b *printer) { b.paragraphs(text) }))
	}
	p.fit(briefRows/2, blocks)
	for _, text := range r.Caveats { // never dropped for lack of room
		p.wrap("", text, term.Caution)
	}
	if r.Result.Verdict != checker.Safe {
		p.fit(briefRows/2, []block{p.block(essential, func(b *printer) { b.paragraphs(productSentence(r.Product)) })})
	}
	if q == nil || len(q.Trace.Steps) == 0 {
		return
	}
	rows := briefRows - briefDetails
	if r.DecideWith != "" {
		rows--
	}
	if r.Product != nil && len(r.Notes) > 0 { // leave room for them beside the pause figure
		rows--
	}
	p.story(scene.Continued(r, q), rows)
}

func productSentence(p *report.Product) string {
	if p == nil {
		return ""
	}
	return "Checked " + describe.Product(p) + "."
}

// story writes as many key steps as fit within a total number of rows.
func (p *printer) story(s *scene.Scene, rows int) {
	p.blank()
	start := len(p.lines)
	for n := maxStory; n > 0; n-- {
		p.lines = p.lines[:start]
		p.storySteps(s, s.Outline(n))
		if p.rows() <= rows {
			return
		}
	}
}

func (p *printer) storySteps(s *scene.Scene, steps []*scene.Step) {
	if len(steps) < len(s.Steps) {
		p.styled("The key steps:", term.Bold)
	}
	timeWidth, repeats := 0, s.Repeats()
	for _, step := range steps {
		timeWidth = max(timeWidth, prose.Columns(step.Time))
	}
	for i, step := range steps {
		if scene.Repeats(s.Trace, step.Index) && (i == 0 || !scene.Repeats(s.Trace, steps[i-1].Index)) {
			p.styled(scene.LoopHeading, term.Bad)
		}
		prefix, text, style := fmt.Sprintf("%3d. ", step.Index), s.Caption(step), term.Plain
		if s.Timed() {
			prefix += fmt.Sprintf("%*s  ", timeWidth, step.Time)
		}
		if n := repeats[step.Index-1]; n > 1 && len(steps) < len(s.Steps) {
			text += fmt.Sprintf(" (first of %d times)", n)
		}
		if step.Fault != "" {
			text, style = text+" [fault: "+step.Fault+"]", term.Caution
		}
		if step.Final {
			text, style = text+" ["+step.Outcome+"]", term.Bad
		}
		p.wrap(prefix, text, style)
	}
}

// briefDetails fills the rest of the screen, most important facts first.
func (p *printer) briefDetails(r *report.Report) {
	head := newPrinter(p.opt)
	head.briefVerdict(r)
	rows := p.rows() + briefRows - head.rows()

	var blocks []block
	add := func(priority int, label string, texts ...string) {
		blocks = append(blocks, p.block(priority, func(b *printer) { b.field(label, texts...) }))
	}
	margin := cmp.Or(describe.MarginText(r), describe.MarginValues(r.Margin))
	if r.Result.Verdict == checker.Safe { // the conditions of a SAFE continue its first lines
		p.paragraphs(describe.WorkTime(r), describe.MarginText(r), productSentence(r.Product))
		if describe.MarginText(r) != "" {
			margin = ""
		}
	}
	blocks = append(blocks, p.block(essential, func(b *printer) { b.paragraphs(describe.Single(r.Single)) }))
	switch q := r.Violation(); {
	case r.Walks != nil:
		for _, text := range describe.Hits(r.Walks.Violated, r.Walks.Runs) {
			add(important, "Violated", text)
		}
	case r.Origin != "":
	case q != nil:
		add(essential, "Repair", bestRepair(r, q.Name))
		add(optional, "Also violated", describe.Names(r, checker.Violated))
		add(essential, "Undecided", describe.Undecided(r))
	default:
		add(essential, "Holds", briefHolds(r)...)
		add(essential, "Undecided", describe.Undecided(r))
		add(essential, "Skipped", briefSkipped(r))
		add(important, "Checked for", briefParams(&r.Config))
		add(essential, "Faults", briefFaults(r.Config))
		add(essential, "Timing", describe.Timing(&r.Config))
		if !r.Library { // the catalogue states an entry's main assumption as a caveat
			add(optional, "Assumes", r.Assumptions...)
		}
	}
	add(always, "Options", r.Origins...)
	rows += max(len(r.Origins)-1, 0) // a file's values must not displace the notes on them
	add(important, "Fairness", describe.Fairness(&r.Config))
	if b := r.Bounded; b != nil {
		add(essential, "Timing", "UNSAFE without time bounds; "+describe.Verdict(b)+" "+describe.GivenDurations(&b.Config))
		add(important, "Margin", describe.MarginText(b))
	}
	add(important, "Margin", margin)
	for _, note := range r.Notes {
		add(important, "Note", note)
	}
	blocks = append(blocks, p.block(always, func(b *printer) { b.next(r) }))
	add(optional, "More", moreHint)
	p.blank()
	p.fit(rows, blocks)
}

// bestRepair describes the most useful change of the protocol. Switching the
// faults off is not one.
func bestRepair(r *report.Report, property string) string {
	var partial, fallback string
	for _, m := range r.Remedies {
		switch stops, text := describe.Remedy(m, property); {
		case m.Params == nil:
		case m.Verdict == checker.Safe:
			return text
		case stops == describe.StopsIt:
			partial = cmp.Or(partial, text)
		case stops == describe.StopsNot:
			fallback = cmp.Or(fallback, "none of the declared repairs stops it on its own")
		default:
			fallback = "none found by a quick search; `lockcheck explain` tries harder"
		}
	}
	return cmp.Or(partial, fallback)
}

// briefHolds spells out the first property that holds, and names the others.
func briefHolds(r *report.Report) []string {
	var first string
	var others []string
	for _, q := range r.Result.Properties {
		switch says := describe.Meaning(r, q); {
		case q.Decision != checker.Holds:
		case first == "" && says != "":
			first = q.Name + ": " + says
		default:
			others = append(others, q.Name)
		}
	}
	return []string{first, strings.Join(others, ", ")}
}

// briefFaults counts the disabled faults instead of listing them.
func briefFaults(c report.Config) string {
	const maxListed = 3
	if len(c.FaultsOff) > maxListed {
		c.FaultsOff = []string{prose.Plural(len(c.FaultsOff), "other kind")}
	}
	return describe.Faults(&c)
}

func briefSkipped(r *report.Report) string {
	var names []string
	for _, s := range r.Skipped {
		if s.Flags != "" {
			s.Name += " (needs " + s.Flags + ")"
		}
		names = append(names, s.Name)
	}
	return strings.Join(names, ", ")
}

// briefParams lists the sizes that bound the verdict, and the changed choices.
func briefParams(c *report.Config) string {
	var params []string
	for _, p := range c.Params {
		if p.Value != p.Default || trace.ParseValue(p.Value).Kind == trace.Int && !slices.Contains(c.Minor, p.Flag) {
			params = append(params, p.Flag+" "+p.Value)
		}
	}
	return strings.Join(params, ", ")
}

// limitHints says how to get past each kind of limit.
var limitHints = map[string]string{
	checker.LimitStates:      "raise --max-states, or check a smaller configuration",
	checker.LimitDepth:       "raise --max-depth",
	checker.LimitMemory:      "raise --memory, or check a smaller configuration",
	checker.LimitDisk:        "free disk space, or use --run-dir on another disk",
	checker.LimitTime:        "raise --timeout, or check a smaller configuration",
	checker.LimitUnsupported: "check a fixed number of clients, or see docs/proofs.md",
	checker.LimitAbstraction: "prove fewer properties with --property, or see docs/proofs.md",
	checker.LimitTokens:      "use --ranks on to check any number of tokens",
}

// next suggests what to run after this result.
func (p *printer) next(r *report.Report) {
	switch res := r.Result; {
	case res.Verdict == checker.Incomplete && res.Limit != nil:
		p.field("Next", limitHints[res.Limit.Kind])
	case r.Command == "":
	case r.Vacuous != "":
		p.field("Next", "allow more clients, faults or time, so that the race is possible")
	case res.Verdict == checker.Unsafe:
		p.command("Next", drawCommand(r))
	case len(r.Config.FaultsOff) > 0 && r.Config.Timing != "bounded" && !strings.Contains(r.Command, " --faults"):
		p.command("Next", describe.Command(r)+" --faults all")
	case r.Library:
		p.command("Next", "lockcheck show "+r.Model.Name)
	}
}

// The priorities of blocks.
const (
	always = iota
	essential
	important
	optional
)

// block is a group of lines that is shown whole or not at all.
type block struct {
	*printer
	priority int
}

func (p *printer) block(priority int, write func(*printer)) block {
	b := block{newPrinter(p.opt), priority}
	write(b.printer)
	return b
}

// fit writes, in their order, the blocks of highest priority that keep the
// output within a total number of rows.
func (p *printer) fit(rows int, blocks []block) {
	room, keep := rows-p.rows(), make([]bool, len(blocks))
	for priority := always; priority <= optional; priority++ {
		for i, b := range blocks {
			if b.priority == priority && b.rows() <= room {
				keep[i], room = true, room-b.rows()
			}
		}
	}
	for i, b := range blocks {
		if keep[i] {
			p.lines, p.overflow = append(p.lines, b.lines...), p.overflow+b.overflow
		}
	}
}
