package cli

import (
	"cmp"
	"context"
	"fmt"
	"path/filepath"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"lockcheck/checker/advice"
	"lockcheck/checker/plan"
	"lockcheck/checker/report"
	"lockcheck/checker/request"
	"lockcheck/checker/verdict"
	"lockcheck/checker/verdict/describe"
	"lockcheck/out"
)

// checkOptions are the flags of check.
type checkOptions struct {
	requestFlags
	display
	json   bool
	output string
}

func (a *app) checkCommand() *cobra.Command {
	o := &checkOptions{}
	cmd := &cobra.Command{
		Use:   "check PROTOCOL|FILE",
		Short: "Check a protocol, a product or your own Murphi model",
		Long:  checkOpening + checkBasics,
		Example: "  lockcheck check ttl\n" +
			"  lockcheck check redisson --ttl 30s --pause 15s\n" +
			"  lockcheck check ttl --fencing --clients 3 --faults pause=1,crash\n" +
			"  lockcheck check mine.murphi --report json=result.json",
		Args: func(cmd *cobra.Command, args []string) error {
			if err := a.fileAfterJSON(args); err != nil {
				return err
			}
			return oneTarget(cmd, args)
		},
		RunE: func(cmd *cobra.Command, args []string) error { return a.runCheck(cmd, o, args[0]) },
	}
	cmd.SetHelpFunc(a.checkHelp)
	o.addRequestFlags(cmd, request.Check)
	f := cmd.Flags()
	o.display.addFlags(cmd, "print no text or progress; the exit status is the verdict")
	f.BoolVar(&o.json, "json", false, "short for --format json")
	f.StringVarP(&o.output, "output", "o", "", "write the result to `FILE`, in --format or else by its extension; stdout gets the text")
	f.BoolVar(&o.display.stats, "stats", false, "show how often each rule was enabled and taken")
	f.Lookup("next").NoOptDefVal = "1"
	return cmd
}

// runCheck prints the verdict as soon as it is known, and then the details.
func (a *app) runCheck(cmd *cobra.Command, o *checkOptions, name string) error {
	if err := o.resolveOutput(cmd.Flags().Changed("format")); err != nil {
		return err
	}
	work := workFor(a.outputsOf(o), o.Request)
	if a.env.OmitAdvice {
		work.details = advice.Details{}
	}
	p, err := a.planCheck(cmd, o, name, work)
	if err != nil {
		return err
	}

	reports, err := a.guard.openFiles(o.reports, namesOf(formats), nil)
	if err != nil {
		return err
	}
	defer discardFiles(reports)
	ctx, release := a.interruptible(stoppingWithAnswer, func() { discardFiles(reports) })
	defer release()

	final, err := a.check(ctx, o, p, work)
	if err != nil {
		return a.specError(p, err)
	}
	r := final.Report()
	a.exit = ofVerdict(r.Result.Verdict)
	judgement := report.Judge(&report.Compared{Report: r, Caveats: r.CaveatList, FailOn: a.failOn})
	defer a.failOnCaveats(judgement.Rejected) // its message comes last
	if work.statusOnly {
		return nil
	}

	if work.details.Repairs {
		if err := advice.AddShutdownLimit(ctx, p, r); err != nil {
			return a.specError(p, err)
		}
	}
	screen := a.newScreen()
	if err := a.printVerdict(screen, &o.display, r); err != nil {
		return err
	}
	if err := a.complete(ctx, o, p, r, work.details); err != nil {
		return a.specError(p, err)
	}
	if err := a.printRest(screen, &o.display, r); err != nil {
		return err
	}
	return deliverAll(a, formats, reports, r, &o.appearance)
}

// planCheck plans a check that does no more than the work.
func (a *app) planCheck(cmd *cobra.Command, o *checkOptions, name string, work checkWork) (*plan.Plan, error) {
	o.Quick = work.quick
	o.Selected = work.selected
	o.Shortcuts = len(a.failOn) == 0 && !o.stats // those judge the caveats, or show every rule's count
	o.seeksCounterexample = true
	o.printsResult = o.format == "text"
	if o.stats && !o.quiet {
		o.CacheStats = a.env.Err
	}
	p, err := a.plan(cmd, name, &o.requestFlags, o.quiet)
	if err != nil {
		return nil, a.explainRejection(o.Request, o.quiet, err)
	}
	return p, nil
}

// check reaches the verdict, on the backend if there is one.
func (a *app) check(ctx context.Context, o *checkOptions, p *plan.Plan, work checkWork) (verdict.Final, error) {
	if obstacle := p.ProofObstacle(); obstacle != "" && !o.quiet {
		a.warn("proofs do not support " + obstacle + "; the result cannot be SAFE")
	}
	a.progress.offerSmaller(func() string { return smallerCommand(p) })
	defer a.progress.offerSmaller(nil)

	if a.env.Backend != nil && !p.Request.HasRequirements() {
		return a.env.Backend.Check(ctx, p)
	}
	return verdict.Check(ctx, p, verdict.Question{OnlyVerdict: work.verdictOnly})
}

// smallerCommand returns the command line of a check that is smaller than p, or "".
func smallerCommand(p *plan.Plan) string {
	arguments := describe.Smaller(p)
	if arguments == "" {
		return ""
	}
	return out.CheckCommand(describe.Request(p), arguments)
}

// printVerdict writes the first part of a text result, which needs no advice. [app.printRest] writes the rest.
func (a *app) printVerdict(s *screen, d *display, r *report.Report) error {
	if d.quiet || d.format != "text" {
		return nil
	}
	return out.TextVerdict(s, r, a.resultOptions(d))
}

// printRest writes what follows [app.printVerdict]. If that pushes the verdict off the screen,
// it ends with the verdict again.
func (a *app) printRest(s *screen, d *display, r *report.Report) error {
	if d.quiet || d.format != "text" {
		return a.print(d, r)
	}

	options := a.resultOptions(d)
	if err := out.TextDetails(s, r, options); err != nil {
		return err
	}
	if !s.hasScrolled() {
		return nil
	}
	return out.TextClosingVerdict(s, r, options)
}

// complete adds the details to a report, and traces an UNSAFE to its config files.
func (a *app) complete(ctx context.Context, o *checkOptions, p *plan.Plan, r *report.Report, details advice.Details) error {
	if err := advice.Complete(ctx, p, r, details); err != nil {
		return err
	}
	if details.Repairs && r.Sources != nil && a.exit == ExitUnsafe {
		r.Diagnosis = a.diagnose(ctx, o.Request, r)
	}
	return nil
}

// outputsOf collects what the flags and the terminal ask check to show.
func (a *app) outputsOf(o *checkOptions) checkOutputs {
	return checkOutputs{
		format:  o.format,
		reports: o.reports,
		quiet:   o.quiet,
		brief:   a.resultOptions(&o.display).Brief,
		full:    o.full,
		stats:   o.stats,
		failsOn: len(a.failOn) > 0,
	}
}

// resolveOutput turns --json into a format, and --output into a report.
func (o *checkOptions) resolveOutput(formatGiven bool) error {
	if o.json && formatGiven && o.format != "json" {
		return fmt.Errorf("--json contradicts --format %s", o.format)
	} else if o.json {
		o.format, formatGiven = "json", true
	}
	if o.output == "" || o.output == "-" {
		return nil
	}
	if !formatGiven {
		// Some formats, such as shiviz, have no extension but their name.
		extension := strings.TrimPrefix(strings.ToLower(filepath.Ext(o.output)), ".")
		o.format = cmp.Or(formatOfFile(o.output, namesOf(formats)), extension, "text")
		if !slices.Contains(namesOf(formats), o.format) {
			return fmt.Errorf("-o %s: the extension selects no format; add --format, or use `lockcheck graph` for a picture", o.output)
		}
	}
	o.reports, o.format = append(o.reports, o.format+"="+o.output), "text"
	return nil
}
