package scaffold

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"path/filepath"
	"slices"
	"strings"

	"lockcheck/checker/compare/batch"
	"lockcheck/checker/compare/suite"
	"lockcheck/checker/compare/worktree"
	"lockcheck/checker/plan"
	"lockcheck/checker/report"
	"lockcheck/checker/report/phrase"
	"lockcheck/checker/request"
	"lockcheck/checker/verdict"
	"lockcheck/checker/verify"
	"lockcheck/model/murphi"
)

// A Gate is a suite that holds deployed files to some requirements.
type Gate struct {
	File     string // of the suite
	Protocol string // as the user named it
	Target   *plan.Target
	Request  request.Request
	FailOn   []report.CaveatKind

	// Doubts holds the line of each doubt about the files, which has no pin. [Gate.Pinned] sets it.
	Doubts []string
}

// Prepare validates the gate, and adds the timing that its flags imply. timingGiven
// says that the user gave --timing. Call it before the other methods.
func (g *Gate) Prepare(timingGiven bool) (err error) {
	// A selector that is a line number would select something else after an edit.
	g.Request.ConfigFiles, err = verify.WithoutLines(g.Target, g.Request)
	if err != nil {
		return err
	}
	return g.complete(timingGiven)
}

// complete makes sure that the gate checks something, and that the durations in its files count in it.
func (g *Gate) complete(timingGiven bool) error {
	resolved, err := verdict.Resolve(g.Target, g.Request)
	if err != nil {
		return err
	}

	req := &g.Request
	hasSizedFault := request.HasSizedFault(req)
	workIsKnown := resolved.Params[g.Target.FlagOf("work")] != ""
	hasFaults := req.Faults != "" && (req.Faults != "none" || workIsKnown) // slow work can fail without a fault
	hasWork := g.flagsSetWork()
	timedWithFaults := req.Timed && req.Faults != "none"

	canFail := hasSizedFault || hasFaults || hasWork || timedWithFaults || req.HasRequirements()
	if !canFail {
		return errors.New("a gate needs a requirement, or it would pass whatever you deploy; " +
			"add the --pause, --delay, --job-time, --outage or --faults to survive, or a --max-failover. `lockcheck threshold` shows what your settings tolerate")
	}
	if hasSizedFault && timingGiven && !req.Timed {
		return errors.New("--pause, --delay and --clock-jump make a timed check; omit --timing any")
	}

	flagsDecideTiming := hasSizedFault || timingGiven || req.Fair || req.Prove
	switch {
	case flagsDecideTiming:
	case hasFaults:
		isSet := func(d murphi.DurationInfo) bool { return resolved.Params[d.Flag] != "" }
		req.Timed = req.Timed || slices.ContainsFunc(murphi.Durations(g.Target.Peek()), isSet)
	case hasWork && !req.HasRequirements():
		req.Timed = true
		req.Faults = "none"
	}

	_, err = verdict.Plan(g.Target, g.Request)
	if errors.As(err, new(*report.SourceError)) {
		return nil // the gate is valid, and will fail on the deployed value that the product rejects
	}
	return err
}

// flagsSetWork reports whether one of the user's flags says how long the work takes.
func (g *Gate) flagsSetWork() bool {
	for name := range g.Request.Params {
		flag, _ := g.Target.Option(name)
		if flag != "" && flag == g.Target.FlagOf("work") {
			return true
		}
	}
	return false
}

// Pinned adds the proposed pins to the text of the suite. After an error it returns the text as it is.
func (g *Gate) Pinned(ctx context.Context, text []byte) ([]byte, []suite.Pin, error) {
	s, err := suite.Load(func(string) ([]byte, error) { return text, nil }, filepath.ToSlash(g.File))
	if err != nil || g.Request.ConfigFiles == nil {
		return text, nil, err
	}
	pins, doubts, err := batch.New(s, batch.Options{}).Repin(ctx, s.Gates[0], "")
	if err != nil {
		return text, nil, err
	}
	g.Doubts = doubts
	withPins, err := suite.WithPins(text, pins)
	if err == nil && len(withPins) > suite.MaxBytes {
		err = errors.New("the options' names occur too often")
	}
	if err != nil {
		return text, nil, err
	}
	return withPins, pins, nil
}

// ReviewPins asks the user to confirm the pins, which are only a guess.
func ReviewPins(file string, pins []suite.Pin) string {
	if pins == nil {
		return ""
	}
	ignored := slices.DeleteFunc(slices.Clone(pins), func(p suite.Pin) bool { return p.Text == suite.Read })
	text := fmt.Sprintf("\nReview the pins in %s: %d read, %d ignored. They say which keys\nyour program reads, which lockcheck can only guess.\n",
		phrase.Quote(file), len(pins)-len(ignored), len(ignored))
	var files []string
	for _, p := range ignored {
		if name := phrase.Quote(p.File); !slices.Contains(files, name) {
			files = append(files, name)
		}
	}
	if files != nil {
		text += "These files have values that no check reads:\n  " + strings.Join(files, "\n  ") + "\n"
	}
	return text
}

// Warnings names the changes that the gate will not notice.
func (g *Gate) Warnings() (all []string) {
	if g.Request.ConfigFiles == nil {
		if g.Target.Entry != nil {
			return nil // Watched says that it notices none
		}
		return []string{"the gate reads no deployed file, so no change to one can fail it; --config FILE adds one"}
	}
	root := worktree.Of(g.File)
	for _, f := range g.Request.ConfigFiles {
		if _, inside := root.Path(f.Name); root != "" && !inside {
			all = append(all, phrase.Quote(f.Name)+" is outside the repository, so a CI job will not find it")
		} else if strings.HasPrefix(g.fromSuite(f.Name), "../") {
			all = append(all, phrase.Quote(f.Name)+" is not below the suite, so the gate will not notice a change to the templates or overlays in its subfolders")
		}
	}
	for _, name := range slices.Sorted(maps.Keys(g.Request.Params)) {
		flag, _ := g.Target.Option(name)
		if g.isDeployed(flag) {
			all = append(all, "--"+name+" is stored in the suite and overrides the files, so the gate will not notice a change to that option")
		}
	}
	return all
}

// isDeployed reports whether one of the product's options sets a flag.
func (g *Gate) isDeployed(flag string) bool {
	if flag == "" || g.Target.Entry == nil {
		return false
	}
	for _, o := range g.Target.Entry.Options() {
		if o.Flag == flag {
			return true
		}
	}
	return false
}
