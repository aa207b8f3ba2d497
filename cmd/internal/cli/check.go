package cli

import (
	"cmp"
	"context"
	"fmt"
	"path/filepath"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"lockcheck/checker/report"
	"lockcheck/checker/request"
	"lockcheck/checker/verify"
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
	o.allowEarlyStop(a.resultFormats())
	if o.stats && !o.quiet {
		o.CacheStats = a.env.Err
	}
	o.seeksCounterexample = true
	p, err := a.plan(cmd, name, &o.requestFlags, o.quiet)
	if err != nil {
		return a.explainRejection(o.Request, o.quiet, err)
	}
	reports, err := a.guard.openFiles(o.reports, namesOf(formats), nil)
	if err != nil {
		return err
	}
	defer discardFiles(reports)
	ctx, release := a.interruptible(stoppingWithAnswer, func() { discardFiles(reports) })
	defer release()

	if obstacle := p.ProofObstacle(); obstacle != "" && !o.quiet {
		a.warn("proofs do not support " + obstacle + "; the result cannot be SAFE")
	}
	statusOnly, run := o.silent() && len(reports) == 0, a.runPlan
	if statusOnly && len(a.failOn) == 0 && a.env.Backend == nil {
		run = func(ctx context.Context, p *verify.Plan) (*report.Report, error) { return p.Search(ctx) }
	}
	r, err := run(ctx, p)
	if err != nil {
		return a.specError(p, err)
	}
	a.exit = ofVerdict(r.Result.Verdict)
	judgement := report.Judge(&report.Compared{Report: r, Caveats: r.CaveatList, FailOn: a.failOn}, nil)
	defer a.failOnCaveats(judgement.Rejected) // its message comes last
	if statusOnly {
		return nil
	}
	if o.format == "json" && a.jsonVersion < 2 && !o.quiet { // its schema has no place for them
		for _, text := range r.CaveatList.Of(report.CaveatVacuous, report.CaveatUntested, report.CaveatRestricted, report.CaveatSliced).Texts() {
			a.warn(out.Harmless(text))
		}
	}
	details := o.needs(a.resultFormats(), reports)
	details.Brief = o.format == "text" && len(reports) == 0 && a.resultOptions(&o.display).Brief && !o.full && !o.stats
	details.FixBesideSafe = a.jsonVersion >= 2
	if err := a.printVerdict(&o.display, r); err != nil {
		return err
	}
	if err := p.Complete(ctx, r, details); err != nil {
		return a.specError(p, err)
	}
	if details.Repairs && r.Sources != nil && a.exit == ExitUnsafe {
		r.Diagnosis = a.diagnose(ctx, o.Request, r)
	}
	if err := a.print(&o.display, r); err != nil {
		return err
	}
	return deliverAll(a, formats, reports, r, &o.appearance)
}

// runPlan checks p on the backend, if there is one.
func (a *app) runPlan(ctx context.Context, p *verify.Plan) (*report.Report, error) {
	if a.env.Backend != nil && !p.Request.HasRequirements() {
		return a.env.Backend.Check(ctx, p)
	}
	return p.Check(ctx)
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

// allowEarlyStop lets a large search end once all that the flags ask for is decided.
func (o *checkOptions) allowEarlyStop(known []out.Format) {
	forPeople := func(formats []out.Format) bool {
		return allFormats(o.format, o.reports, func(name string) bool {
			return slices.ContainsFunc(formats, func(f out.Format) bool { return f.Name == name && !f.Complete })
		})
	}
	switch {
	case o.RunDir != "":
	case o.silent() && len(o.reports) == 0: // any violation decides the exit status
		o.Quick = true
	case o.stats || o.AllShortest || o.Next > 0:
	case len(o.Properties)+len(o.Invariants) == 0:
		o.Quick = forPeople(known)
	default: // JSON of either version stays complete
		o.Selected = forPeople(out.Formats())
	}
}
