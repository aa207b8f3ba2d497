package text

import (
	"slices"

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

// withFaultlessRun returns r with its run that needs no fault, if it has one, since the reader would
// blame the fault of the shortest. A fix holds under all the check's faults, so it repairs that run too.
func withFaultlessRun(r *report.Report) *report.Report {
	run := r.FaultlessRun
	if run == nil {
		return r
	}
	shown := *r
	shown.Result = new(*r.Result)
	shown.Result.Properties = slices.Clone(r.Result.Properties)
	violation := shown.Violation()
	violation.Trace = run.Violation().Trace
	violation.Depth = run.Violation().Depth
	violation.FoundWith = ""

	// These describe the run.
	shown.Faultless = report.Claim{}
	shown.Command = run.Command
	shown.Pace, shown.Timers = run.Pace, run.Timers
	onlyForShortest := func(note string) bool { return !slices.Contains(run.Notes, note) }
	shown.Notes = slices.DeleteFunc(slices.Clone(r.Notes), onlyForShortest)
	shown.Downtime = nil
	doubtsFault := func(c report.Caveat) bool { return c.Kind == report.CaveatApproximate && !c.IsWarning() }
	shown.CaveatList = slices.DeleteFunc(slices.Clone(r.CaveatList), doubtsFault)
	return &shown
}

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
	if !r.Library && r.Violation() != nil { // its whole run may have filled the screen
		rows = max(rows, p.rows()+briefDetails)
	}
	var blocks []block
	blocks = append(blocks, p.block(map[bool]int{true: optional, false: always}[r.Result.Verdict == checker.Safe], (*printer).blank))
	for _, f := range p.answerFacts(r) {
		blocks = append(blocks, p.block(f.priority, func(b *printer) { b.facts(describe.Facts{f.Fact}) }))
	}
	rows += max(len(r.Origins)-1, 0) // a file's values must not displace the notes on them
	blocks = append(blocks, p.block(essential, func(b *printer) { b.next(r) }))
	if !r.GoModel { // it has no command line
		blocks = append(blocks, p.block(optional, func(b *printer) { b.field("More", moreHint) }))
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
