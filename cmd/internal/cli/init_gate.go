package cli

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"lockcheck/checker/compare/suite"
	"lockcheck/checker/compare/worktree"
	"lockcheck/checker/plan"
	"lockcheck/checker/report"
	"lockcheck/checker/report/phrase"
	"lockcheck/checker/request"
	"lockcheck/cmd/internal/scaffold"
	"lockcheck/out"
)

// gateFlag returns the first given flag that makes init write a gate, or "".
func gateFlag(flags *pflag.FlagSet) (name string) {
	flags.Visit(func(f *pflag.Flag) {
		if !slices.Contains([]string{"force", "model", "from"}, f.Name) {
			name = cmp.Or(name, f.Name)
		}
	})
	return name
}

// refuseStreams rejects the inputs that a later run could not read again.
func refuseStreams(protocol string, files []request.ConfigFile) error {
	if protocol == "-" {
		return errors.New("a gate reads its model at each run, so it cannot come from standard input; name a file")
	}
	for _, f := range files {
		name := plan.SplitConfig(f).Name
		info, err := os.Stat(name)
		isPipeOrDevice := err == nil && !info.Mode().IsRegular() && !info.IsDir()
		if name == "-" || isPipeOrDevice {
			return fmt.Errorf("--config %s: a gate reads its files at each run, so it needs a file of your repository; "+
				"for rendered output, write it to a file here and in the CI job", phrase.Quote(name))
		}
	}
	return nil
}

// runInitGate writes a gate, says whether it passes today, and prints its CI job.
func (a *app) runInitGate(cmd *cobra.Command, o *initOptions, name, file string) error {
	if path, _ := worktree.Of(file).Path(file); strings.Contains(path, "${{") {
		return fmt.Errorf("%s: GitHub would evaluate the ${{ in this name; choose another", phrase.Quote(path))
	}
	t, err := a.resolve(name)
	if err != nil {
		return err
	}
	o.Params = givenParams(cmd.Flags())
	g := &scaffold.Gate{File: file, Protocol: name, Target: t, Request: o.Request, FailOn: a.failOn}
	if err := g.Prepare(cmd.Flags().Changed("timing")); err != nil {
		return err
	}

	to, err := o.create(&a.guard, file)
	if err != nil {
		return err
	}
	defer to.Discard()
	messages := a.env.Out
	if to == nil { // stdout is the suite
		g.File = usualSuite
		messages = a.env.Err
	}

	text, err := g.Text()
	if err != nil {
		return err
	}
	ctx, release := a.interruptible(stopping, to.Discard)
	text, pins, pinErr := g.Pinned(ctx, text)
	release()
	if errors.Is(pinErr, context.Canceled) {
		return errKilled
	}

	c, origins, err := a.tryGate(g.File, text, to)
	if err != nil {
		return err
	}
	if err := scaffold.RequireJobTime(c); err != nil {
		return err
	}
	if err := a.deliverBytes(to, text); err != nil {
		return err
	}

	if pinErr != nil {
		a.warn("the gate has no pins: " + pinErr.Error() + "; list the folders that are not deployed under exclude, and run compare with --update-pins")
	}
	for _, warning := range g.Warnings() {
		a.warn(warning)
	}

	// A terminal shows the end of an output, so there the job comes first, and what to do last.
	job := scaffold.SuiteJob(g.File)
	opening, closing := "", job.Text()
	if to != nil {
		opening = fmt.Sprintf("Wrote %s. Run it with: lockcheck compare %s\n", phrase.Quote(file), phrase.Shell(file))
	}
	if to != nil && a.env.OutTerminal {
		opening, closing = job.TerminalText(), "\nAdd the CI job at the top.\n"+opening
	}
	if _, err := io.WriteString(messages, out.Harmless(opening)); err != nil {
		return err
	}
	if err := out.GateText(messages, c, origins, g.Doubts, out.TextOptions{Colour: to != nil && a.colour("auto")}); err != nil {
		return err
	}
	watched := "\n" + scaffold.Watched([]string{name}, g.Request.ConfigFiles) + "\n"
	_, err = io.WriteString(messages, out.Harmless(watched+scaffold.ReviewPins(g.File, pins)+closing))
	return err
}

// tryGate runs the suite from its text, as compare will. It also returns how the files were read.
func (a *app) tryGate(file string, text []byte, to *pending) (*report.Comparison, []string, error) {
	s, err := suite.Load(func(string) ([]byte, error) { return text, nil }, filepath.ToSlash(file))
	if err != nil {
		return nil, nil, withoutPlace(err)
	}
	ctx, b, end := a.beginBatch(&compareOptions{noCache: true}, s, &compareFiles{answer: to})
	defer end()
	if err := b.Validate(ctx); err != nil && !inConfig(err) {
		return nil, nil, withoutPlace(err)
	}
	if err := b.Run(ctx, nil); err != nil {
		return nil, nil, err
	}
	b.Diagnose(ctx)
	if ctx.Err() != nil {
		return nil, nil, errKilled
	}
	for _, k := range b.Comparison.Checks {
		if k.Report != nil {
			continue
		}
		// A deployed value that the product rejects fails the gate. Any other error makes it invalid.
		rejectsValue := k.Diagnosis != nil && k.Diagnosis.Problems[0].Kind == report.ProblemRejected
		if !rejectsValue {
			return nil, nil, b.ModelError()
		}
	}
	return b.Comparison, b.Origins(), nil
}

// withoutPlace drops the position in a suite that was never written.
func withoutPlace(err error) error {
	if errs, ok := errors.AsType[suite.ErrorList](err); ok {
		return errors.New("a suite cannot hold this: " + errs[0].Text)
	}
	return err
}
