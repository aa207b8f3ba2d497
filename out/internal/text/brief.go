package text

import (
	"slices"
	"strings"

	"lockcheck/checker"
	"lockcheck/checker/report"
	"lockcheck/out/internal/describe"
	"lockcheck/out/internal/scene"
	"lockcheck/out/internal/term"
)

// The limits of the brief result, in screen rows.
const (
	briefRows      = term.Height - 1 // the next prompt takes one
	briefSafeRows  = 16
	briefLimitRows = 21 // of threshold
	briefParagraph = 6
	briefDetails   = 9 // reserved for what follows the story
	maxStory       = 9 // steps
)

// moreHint tells the reader of a brief result how to get the long one.
const moreHint = "add --brief=false for the long result"

// briefVerdict writes the answer and tells the trace as a numbered story.
func (p *printer) briefVerdict(r *report.Report) {
	p.answer(r)
	if r.Result.Verdict == checker.Safe {
		return
	}
	q := scene.Shown(r)
	var blocks []block
	for _, text := range describe.Circumstances(r) {
		blocks = append(blocks, p.block(essential, func(b *printer) { b.paragraphs(text) }))
	}
	p.fit(briefRows/2, blocks)
	if q != nil && len(q.Trace.Steps) > 0 {
		rows := briefRows - briefDetails
		if r.Product != nil || r.Config.Timing == "bounded" || len(r.CaveatList.Of(report.CaveatIgnored)) > 0 { // they get a limit too
			rows -= 3
		}
		p.story(scene.Continued(r, q), rows)
	}
	if q != nil {
		p.stuckState(r, q)
	}
}

// briefDetails fills the rest of the screen, most important facts first.
func (p *printer) briefDetails(r *report.Report) {
	head := newPrinter(p.opt)
	head.briefVerdict(r)
	rows := p.rows() - head.rows() // the verdict may have gone to another printer
	if r.Result.Verdict == checker.Safe {
		rows += briefSafeRows
		p.safeSentences(r)
	} else {
		rows += briefRows
	}
	var blocks []block
	add := func(priority int, facts describe.Facts) {
		for _, f := range facts {
			blocks = append(blocks, p.block(priority, func(b *printer) { b.facts(describe.Facts{f}) }))
		}
	}
	field := func(priority int, label string, texts ...string) {
		add(priority, describe.Facts{}.With(label, texts...))
	}
	blocks = append(blocks, p.block(map[bool]int{true: optional, false: always}[r.Result.Verdict == checker.Safe], (*printer).blank))
	switch q := r.Violation(); {
	case r.Walks != nil:
		field(important, "Violated", describe.Hits(r.Walks.Violated, r.Walks.Runs)...)
	case q != nil:
		field(always, "Limit", strings.Join(describe.TimingClaim(r), " "))
	}
	add(always, describe.Fix(r, true))
	add(always, describe.Open(r))
	add(always, describe.ConditionsBelowAnswer(withoutDoubts(r)))
	if r.Result.Verdict == checker.Safe && !r.Library { // the catalogue states an entry's main assumption as a caveat
		priority := important
		if r.GoModel { // nothing else states its bounds
			priority = always
		}
		field(priority, "Assumes", r.Assumptions...)
		field(important, "Holds", describe.Names(r, checker.Holds))
	}
	field(always, "Left out", describe.Unmodelled(r)) // or the list of risks would look complete
	field(always, "Untested", describe.Unchecked(r))
	field(always, "Options", r.Origins...)
	rows += max(len(r.Origins)-1, 0) // a file's values must not displace the notes on them
	field(important, "Fairness", describe.Fairness(r))
	notePriority := essential
	if r.GoModel { // its run may fill the screen, and only a note says why it is stuck
		notePriority = always
	}
	for _, note := range r.Notes {
		field(notePriority, "Note", note)
	}
	if r.Result.Verdict == checker.Safe {
		field(essential, "Checked", describe.Searched(r))
	}
	blocks = append(blocks, p.block(essential, func(b *printer) { b.next(r) }))
	if !r.GoModel { // it has no command line
		field(optional, "More", moreHint)
	}
	const blanks = 2 // around the risks
	if risks := p.risksWithin(r, rows-p.rows()-rowsOf(blocks, essential)-blanks); risks.rows() > 0 {
		blocks = slices.Insert(blocks, 1, risks, p.block(important, (*printer).blank))
	}
	p.fit(rows, blocks)
}

// risksWithin lists what a SAFE left out. It folds as few faults into one row as make the list fit.
func (p *printer) risksWithin(r *report.Report, rows int) block {
	best := p.block(always, func(b *printer) { b.exposed(r, 0) })
	for fold := 2; best.rows() > max(rows, 0) && fold <= len(r.Exposure.Faults); fold++ {
		if shorter := p.block(always, func(b *printer) { b.exposed(r, fold) }); shorter.rows() < best.rows() {
			best = shorter
		}
	}
	return best
}

// next suggests what to run after this result.
func (p *printer) next(r *report.Report) {
	switch res := r.Result; {
	case res.Verdict == checker.Incomplete && res.Limit != nil:
		p.pastLimit(r)
	case r.Command == "":
	case r.Vacuous == report.NoWrite:
		p.field("Next", "check the condition under which storage accepts a write")
	case r.Vacuous != "":
		p.field("Next", "allow more clients, faults or time, so that the race is possible")
	case res.Verdict == checker.Unsafe:
		p.command("Draw", drawCommand(r))
	}
}
