package cli

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"lockcheck/checker/compare/suite"
	"lockcheck/checker/request"
	"lockcheck/specs"
)

func (a *app) compareCommand() *cobra.Command {
	o := &compareOptions{format: "text"}
	cmd := &cobra.Command{
		Use:   "compare [PROTOCOL|FILE]... | SUITE",
		Short: "Compare protocols under each fault, or run a suite of checks in CI",
		Long: "With protocols, products or .murphi files, compare prints one table: each of\n" +
			"them without faults, under each fault alone, and under all faults together.\n" +
			"Lost data or a stuck lock fails the command, unless you add --expect any. With\n" +
			"--baseline, only a changed cell does; `lockcheck init A,B,C` sets that up.\n" +
			"With --pause, --delay, --clock-jump, --outage or --max-failover, the table has\n" +
			"each lock's limits, and the settings with which one that fails would pass.\n" +
			"The protocols' parameters and durations are flags too, such as --clients 3.\n" +
			"For models in Go, locktest.Baseline runs the same table in `go test`.\n\n" +
			"With a suite, a YAML file (- is standard input), compare runs its checks and\n" +
			"fails if a verdict is not the expected one. `lockcheck init` writes a suite.\n" +
			"Its baseline also records state counts, which change when a model does.\n\n" +
			"Without arguments, compare checks the whole library with each storage guard.\n" +
			"That only reports, and takes a minute the first time; results are cached.",
		Example: "  " + coreTable + "\n" +
			"  lockcheck compare redis etcd --job-time 20s --pause 8s --max-failover 60s\n" +
			"  lockcheck compare ttl-fencing mine.murphi --faults pause,crash --expect safe\n" +
			"  lockcheck compare zkqueue-fencing mine.murphi --expect no-data-loss\n" +
			"  lockcheck compare locks.yaml --report junit=locks.xml\n" +
			"  lockcheck compare locks.yaml --baseline locks.json --update-baseline",
		Args: cobra.ArbitraryArgs,
		ValidArgsFunction: func(*cobra.Command, []string, string) ([]string, cobra.ShellCompDirective) {
			return specs.KnownNames(), cobra.ShellCompDirectiveDefault
		},
		RunE: func(cmd *cobra.Command, args []string) error {
			err := a.runCompare(cmd, o, args)
			a.annotateError(err)
			return err
		},
	}
	f := cmd.Flags()
	bindSettings(cmd, request.Table, &o.matrix.Request)
	cmd.Flag("faults").Usage = "check each fault in `LIST` alone, then all of them together; also none, default or all"
	f.VisitAll(func(flag *pflag.Flag) { flag.Usage = "table: " + flag.Usage })
	f.Var(choiceValue{&o.matrix.Expect, expectChoices}, "expect", expectHelp)
	f.BoolVar(&o.matrix.Full, "full", false, "table: 5 Redlock nodes instead of 3; for the library, every guard for every protocol")
	f.StringVar(&o.baseline, "baseline", "", "compare with the results stored in `FILE`")
	f.BoolVar(&o.update, "update-baseline", false, "rewrite the baseline instead of comparing with it")
	f.Var(choiceValue{&o.pins, []string{suite.Read, suite.Ignored, noNewPlaces}}, "update-pins", "suite: accept the places where the options occur today; =read or =ignored says what the new ones are")
	f.Lookup("update-pins").NoOptDefVal = noNewPlaces
	f.BoolVar(&o.strict, "strict-counts", false, "suite: fail if a count differs from the baseline")
	f.BoolVar(&o.ifExists, "if-exists", false, "suite: run the first named file that exists; succeed if none does")
	f.Var(numberValue{&o.jobs, 1, 1024}, "jobs", "checks to run at once (default: one per worker); results do not depend on it")
	f.Var(numberValue{&o.workers, 1, 1024}, "workers", "workers for all checks together (default: one per core)")
	f.Var(sizeValue{&o.memory}, "memory", "memory for all checks together, beyond which states go to disk (default: three quarters of the machine's or container's)")
	f.Var(durationValue{&o.timeout}, "timeout", "stop after this time and report what is known")
	f.BoolVar(&o.noCache, "no-cache", false, "do not read or write cached results")
	f.Var(choiceValue{&o.format, namesOf(selectionFormats)}, "format", withChoices("output format", namesOf(selectionFormats)))
	f.StringVarP(&o.output, "output", "o", "", outputUsage)
	f.StringArrayVar(&o.reports, "report", nil, "also write a report, as `FORMAT=FILE` (repeatable; - is stdout)")
	f.BoolVar(&o.quiet, "quiet", false, "print no progress and no text; only set the exit status")
	o.addBriefFlag(cmd)
	o.addColourFlag(cmd)
	fixedValues(cmd, "expect", expectChoices...)
	fixedValues(cmd, "format", namesOf(selectionFormats)...)
	a.limitFormats(cmd, func(format string, args []string) error { return requireFormat(format, o.formatsFor(args)) })
	return cmd
}

// formatsFor returns the formats of what [app.runCompare] runs for the arguments.
func (o *compareOptions) formatsFor(args []string) []form[compared] {
	switch names := splitNames(args); {
	case o.ifExists || len(names) == 1 && isSuite(names[0]) || o.matrix.HasRequirements():
		return suiteFormats
	case len(names) == 0:
		return libraryFormats
	}
	return selectionFormats
}

func (a *app) runCompare(cmd *cobra.Command, o *compareOptions, args []string) error {
	m := &o.matrix
	if m.Params = givenParams(cmd.Flags()); request.HasSizedFault(&m.Request) && !m.Timed && cmd.Flags().Changed("timing") {
		return errors.New("--pause, --delay and --clock-jump make a timed check; omit --timing any")
	}
	if o.ifExists {
		if len(args) == 0 {
			return errors.New("--if-exists needs the name of a suite")
		}
		i := slices.IndexFunc(args, func(name string) bool {
			_, err := os.Lstat(name)
			return name == "-" || !errors.Is(err, fs.ErrNotExist)
		})
		if i < 0 {
			_, err := fmt.Fprintf(a.env.Err, "lockcheck: nothing to check: there is no %s\n", strings.Join(args, " or "))
			return err
		}
		return a.runSuite(o, args[i])
	}
	if args = splitNames(args); len(args) == 1 && isSuite(args[0]) {
		return a.runSuite(o, args[0])
	}
	if o.pins == noNewPlaces && (slices.Contains(args, suite.Read) || slices.Contains(args, suite.Ignored)) {
		return errors.New("write --update-pins=read or --update-pins=ignored, with the equals sign")
	}
	for _, name := range args {
		if name == "-" || hasExtension(name, ".yaml", ".yml") {
			return fmt.Errorf("compare takes one suite, not %d arguments; a suite can include others, and --config FILE reads a product's settings", len(args))
		}
	}
	if o.pins != "" {
		return errors.New("--update-pins is for a suite; name one, such as lockcheck.yaml")
	}
	o.matrix.Protocols, o.matrix.TypedTimeout = args, o.timeout
	if o.matrix.HasRequirements() {
		return a.runRequirements(o)
	}
	return a.runMatrix(o)
}
