package cli

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"lockcheck/checker/advice"
	"lockcheck/checker/plan"
	"lockcheck/checker/report"
	"lockcheck/checker/report/phrase"
	"lockcheck/checker/request"
	"lockcheck/out"
)

// thresholdOptions are the flags of threshold.
type thresholdOptions struct {
	requestFlags
	document
	vary advice.Range
	full bool
}

var thresholdFormats = []form[*report.Threshold]{{"text", out.ThresholdText}, {"json", plain(out.ThresholdJSON)}}

var toleranceFormats = []form[*report.Tolerances]{
	{"text", out.TolerancesText}, {"json", plain(out.TolerancesJSON)}, {"md", plain(out.TolerancesMarkdown)},
}

func (a *app) thresholdCommand() *cobra.Command {
	o := &thresholdOptions{}
	cmd := &cobra.Command{
		Use:   "threshold PROTOCOL|FILE [--vary DURATION]",
		Short: "Find the pause, delay and drift that are safe with your settings",
		Long: "threshold shows the longest pause, delay and drift that is safe, the outage that\n" +
			"the holder survives, the failover time, and which other faults break the lock.\n" +
			"With --pause, --delay, --job-time or --outage it recommends settings that meet\n" +
			"them with 20% to spare and keep your present margins. If --max-failover needs\n" +
			"shorter durations, it shows the smallest change and what that costs. It\n" +
			"exits 1 if your present settings miss a requirement, as check does.\n\n" +
			"--vary finds where one duration flips the verdict, with the counterexample. It\n" +
			"bisects if the verdict is monotone; otherwise it checks every step from --from\n" +
			"to --to. The durations are flags: see `lockcheck show PROTOCOL`.",
		Example: "  lockcheck threshold redisson --pause 45s\n" +
			"  lockcheck threshold k8s --pause 20s --outage 60s\n" +
			"  lockcheck threshold ttl --vary max-pause --faults pause=1\n" +
			"  lockcheck threshold ttl-watchdog --vary ttl --renew 10s --faults pause=1",
		Args: oneLockToMeasure,
		RunE: func(cmd *cobra.Command, args []string) error { return a.runThreshold(cmd, o, args[0]) },
	}
	f := cmd.Flags()
	f.SortFlags = false
	f.StringVar(&o.vary.Flag, "vary", "", "the `DURATION` to vary, by the name of its flag")
	f.StringVar(&o.vary.From, "from", "", "the first `VALUE` (default: 0)")
	f.StringVar(&o.vary.To, "to", "", "the last `VALUE` (default: 24h or 99.99%)")
	f.StringVar(&o.vary.Step, "step", "", "the resolution, as a `VALUE` (default: 1ms or 0.01%)")
	o.addRequestFlags(cmd, request.Threshold)
	o.document.addFlags(cmd, namesOf(toleranceFormats), "output format; md only without --vary")
	f.BoolVar(&o.full, "full", false, "show every step of the counterexample with its state changes")
	o.addBriefFlag(cmd)
	completeDurations(cmd, "vary")
	a.limitFormats(cmd, func(format string, _ []string) error { return thresholdFormatError(cmd, o, format) })
	return cmd
}

// oneLockToMeasure accepts one lock. For several, it gives the command that compares them with the same flags.
func oneLockToMeasure(cmd *cobra.Command, args []string) error {
	locks := splitNames(args)
	isUnknown := func(name string) bool {
		target, err := plan.Open(name)
		return err != nil || target.Err() != nil // a config file is no model
	}
	if len(locks) < 2 || slices.ContainsFunc(locks, isUnknown) {
		return oneTarget(cmd, args)
	}

	command := []string{"lockcheck compare"}
	for _, name := range locks {
		command = append(command, phrase.Shell(name))
	}
	compare, _, _ := cmd.Root().Find([]string{"compare"})
	cmd.Flags().Visit(func(f *pflag.Flag) {
		isParam := f.Annotations[paramOf] != nil
		if isParam || compare.Flag(f.Name) != nil && f.Name != "full" { // --full means something else there
			command = append(command, flagAsTyped(f)...)
		}
	})

	advice := "to compare several, run"
	if !slices.ContainsFunc([]string{"pause", "delay", "clock-jump", "outage", "max-failover"}, cmd.Flags().Changed) {
		advice = "to compare several, add your --pause and --job-time to"
	}
	return fmt.Errorf("threshold takes one lock; %s\n%s", advice, strings.Join(command, " "))
}

// flagAsTyped returns the words that give a flag its value.
func flagAsTyped(f *pflag.Flag) (words []string) {
	values := []string{f.Value.String()}
	if setting, isSetting := f.Value.(settingValue); isSetting && setting.Kind() == request.List {
		values = setting.Values(setting.request)
	}
	for _, value := range values {
		switch f.NoOptDefVal {
		case "":
			words = append(words, "--"+f.Name, phrase.Shell(value))
		case value:
			words = append(words, "--"+f.Name)
		default:
			words = append(words, "--"+f.Name+"="+phrase.Shell(value))
		}
	}
	return words
}

func (o *thresholdOptions) asksForSummary(cmd *cobra.Command) bool {
	return o.vary == advice.Range{} && !cmd.Flags().Changed("vary")
}

func thresholdFormatError(cmd *cobra.Command, o *thresholdOptions, format string) error {
	if !o.asksForSummary(cmd) && format == "md" {
		return errors.New("--format md is for the summary; omit --vary, or use text or json")
	}
	return nil
}

func (a *app) runThreshold(cmd *cobra.Command, o *thresholdOptions, name string) error {
	if err := thresholdFormatError(cmd, o, o.format); err != nil {
		return err
	}
	p, err := a.plan(cmd, name, &o.requestFlags, o.quiet)
	if err != nil {
		return err
	}
	ctx, file, end, err := a.begin(o.output)
	if err != nil {
		return err
	}
	defer end()
	if o.asksForSummary(cmd) {
		tolerances := advice.AdvisedTolerances
		if o.format == "json" { // it has no place for advice
			tolerances = advice.Tolerances
		}
		t, err := tolerances(ctx, p)
		if err != nil {
			return a.specError(p, err)
		}
		if t.Missed {
			a.exit = ExitUnsafe
		} else if t.IsIncomplete() {
			a.exit = ExitIncomplete
		}
		defer a.failOnCaveats(t.Request.CaveatList)
		return deliverAs(a, &o.document, file, toleranceFormats, t, false)
	}
	found, err := advice.Threshold(ctx, p, o.vary)
	if err != nil {
		return a.specError(p, err)
	}
	a.exit = ExitOK
	if found.IsIncomplete() {
		a.exit = ExitIncomplete
	}
	defer a.failOnCaveats(found.CaveatList())
	return deliverAs(a, &o.document, file, thresholdFormats, found, o.full)
}
