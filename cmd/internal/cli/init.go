package cli

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"os"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"lockcheck/checker"
	"lockcheck/checker/report"
	"lockcheck/checker/report/phrase"
	"lockcheck/checker/request"
	"lockcheck/checker/verify"
	"lockcheck/specs"
)

// initOptions are the flags of init.
type initOptions struct {
	verify.Request // of a gate

	force  bool
	model  string
	from   string
	expect string // of a table
}

// usualSuite is the file that init writes unless another one is named.
const usualSuite = "lockcheck.yaml"

func (a *app) initCommand() *cobra.Command {
	o := &initOptions{}
	cmd := &cobra.Command{
		Use:   "init PROTOCOL[,...] [FILE] | --model FILE [--from NAME]",
		Short: "Write a CI gate for a table or your settings, or a starter model",
		Long: "init A,B,C stores the table of these protocols or models as a baseline, and\n" +
			"prints a job for GitHub Actions or GitLab that fails when a cell changes. FILE\n" +
			"defaults to " + usualBaseline + ". The job gets the flags that you give.\n\n" +
			"init PROTOCOL writes a suite for `lockcheck compare`. FILE defaults to\n" +
			usualSuite + "; - is stdout.\n\n" +
			"With requirements such as --pause or --outage, the suite is a gate: it reads the\n" +
			"files of --config at each run, and fails unless their settings meet them. init\n" +
			"says whether it passes today, and prints the job for GitHub Actions or GitLab.\n" +
			"PROTOCOL may then be your own model.\n\n" +
			"Without them, the suite checks the protocol under its default faults and with\n" +
			"its default durations, and expects today's verdicts. A protocol, unlike a\n" +
			"product, is also checked without faults and under each fault that breaks it.\n\n" +
			"init --model FILE writes a small, commented model of a lease on a database row,\n" +
			"to edit into your own protocol. --from heartbeat writes one with clocks, and\n" +
			"ttl, redlock or zkqueue the textbook model of that lock. Any other name from\n" +
			"`lockcheck list` copies the library's detailed model with its defaults.",
		Example: "  lockcheck init ttl,redlock,mine.murphi\n" +
			"  lockcheck init k8s --config values.yaml --pause 20s --outage 30s\n" +
			"  lockcheck init ttl-fencing\n  lockcheck init redlock redlock.yaml\n  lockcheck init --model mine.murphi\n" +
			"  lockcheck init --model mine.murphi --from heartbeat",
		Annotations: map[string]string{takesParameters: "yes"},
		Args: func(cmd *cobra.Command, args []string) error {
			gate := gateFlag(cmd.Flags())
			switch {
			case o.model != "" && len(args) > 0:
				return fmt.Errorf("init --model takes no protocol; to start from a copy of one, write --from %s", phrase.Shell(args[0]))
			case o.model != "" && gate != "":
				return fmt.Errorf("--%s is for a suite; to gate your own model, name it without --model", gate)
			case o.model != "":
				return nil
			case o.from != "":
				return fmt.Errorf("--from needs the file to write: lockcheck init --model mine.murphi --from %s", phrase.Shell(o.from))
			case len(args) > 2 && !isProtocol(args[1]) && !isList(args[1]):
				return fmt.Errorf("init takes one protocol and one file, not %s", strings.Join(args, " "))
			case gate != "" && len(args) > 0:
				return refuseStreams(args[0], o.ConfigFiles)
			}
			return oneProtocol(cmd, args[:min(len(args), 1)])
		},
		ValidArgsFunction: func(cmd *cobra.Command, args []string, word string) ([]string, cobra.ShellCompDirective) {
			if len(args) == 0 {
				return specs.KnownNames(), cobra.ShellCompDirectiveNoFileComp
			}
			return []string{"yaml", "yml"}, cobra.ShellCompDirectiveFilterFileExt
		},
		RunE: func(cmd *cobra.Command, args []string) error {
			if o.model != "" {
				return a.runInitModel(o)
			}
			if namesTable(args) || o.expect != "" {
				return a.runInitTable(cmd, o, args)
			}
			file := usualSuite
			if len(args) > 1 {
				file = args[1]
			}
			if gateFlag(cmd.Flags()) != "" {
				return a.runInitGate(cmd, o, args[0], file)
			}
			return a.runInit(o, args[0], file)
		},
	}
	bindSettings(cmd, request.Init, &o.Request)
	cmd.Flag("config").Usage = "read the product's options from a deployed or source `FILE` at each run, or FILE#PATH for a part (a later one overrides)"
	cmd.Flags().Var(choiceValue{&o.expect, expectChoices}, "expect", expectHelp)
	fixedValues(cmd, "expect", expectChoices...)
	cmd.Flags().StringVar(&o.model, "model", "", "write a starter model to `FILE` instead of a suite")
	cmd.Flags().StringVar(&o.from, "from", "", "with --model, copy the starter or library model `NAME`")
	_ = cmd.Flags().SetAnnotation("from", protocolValues, []string{heartbeatStarter})
	cmd.Flags().BoolVar(&o.force, "force", false, "overwrite an existing file")
	return cmd
}

func (a *app) runInit(o *initOptions, name, file string) error {
	t, err := verify.Library(name)
	if err != nil && hasExtension(name, ".murphi", ".m") {
		if _, err := os.Stat(name); err == nil {
			return fmt.Errorf("init PROTOCOL takes a library name; to check your model in CI, run `lockcheck init %s --expect safe`", phrase.Shell(name))
		}
		return fmt.Errorf("init PROTOCOL takes a library name; `lockcheck init --model %s` writes a new model", phrase.Shell(name))
	} else if err != nil {
		return err
	}
	to, err := o.create(&a.guard, file)
	if err != nil {
		return err
	}
	defer to.discardIf()
	if to == nil {
		file = usualSuite
	}
	first, err := firstSuiteOf(t, file)
	if err != nil {
		return err
	}
	ctx, release := a.interruptible(stopping, to.discardIf)
	defer release()
	if err := cmp.Or(first.decideTimed(ctx, t), first.allowCaveats(ctx, t)); err != nil {
		return err
	}
	return a.writeStarter(to, first.String(), fmt.Sprintf("Wrote %s. Next: lockcheck compare %s", phrase.Quote(file), phrase.Shell(file)))
}

// create opens a new file, or returns nil for stdout.
func (o *initOptions) create(g *fileGuard, file string) (*pending, error) {
	if file == "-" {
		return nil, nil
	}
	if err := o.mayWrite(file); err != nil {
		return nil, err
	}
	return g.create(file)
}

func (o *initOptions) mayWrite(file string) error {
	if _, err := os.Lstat(file); err == nil && !o.force {
		return fmt.Errorf("%s already exists; --force overwrites it", phrase.Quote(file))
	}
	return nil
}

// writeStarter writes text and, unless it went to stdout, says what to run next.
func (a *app) writeStarter(to *pending, text, next string) error {
	err := a.deliver(to, func(w io.Writer) error {
		_, err := io.WriteString(w, text)
		return err
	})
	if err == nil && to != nil {
		_, err = fmt.Fprintln(a.env.Out, next)
	}
	return err
}

// firstStates limits the timed search, so that init stays quick.
const firstStates = 100_000

// decideTimed runs the timed check, whose verdict the catalogue does not list.
// If that takes too long, the suite omits the check and says so.
func (s *firstSuite) decideTimed(ctx context.Context, t *verify.Target) error {
	i := slices.IndexFunc(s.checks, func(c firstCheck) bool { return c.bounded })
	if i < 0 {
		return nil
	}
	p, err := t.Plan(verify.Request{Faults: s.checks[i].faults, Timed: true, Limits: verify.Limits{MaxStates: firstStates, First: true}})
	if err != nil {
		return err
	}
	unused := p.UnusedFlags()
	s.durations = slices.DeleteFunc(s.durations, func(d firstDuration) bool { return slices.Contains(unused, d.flag) })
	r, err := p.Check(ctx)
	switch {
	case err != nil:
		return err
	case ctx.Err() != nil:
		return errKilled
	case r.Result.Verdict == checker.Incomplete:
		s.checks, s.untimed = slices.Delete(s.checks, i, i+1), true
	default:
		s.checks[i].verdict = r.Result.Verdict.String()
	}
	return nil
}

// allowCaveats exempts each SAFE check from the kinds of caveat that it has today, such
// as a check of a fault from what the model leaves out.
func (s *firstSuite) allowCaveats(ctx context.Context, t *verify.Target) error {
	for i, c := range s.checks {
		if c.verdict != checker.Safe.String() {
			continue
		}
		p, err := t.Plan(verify.Request{Faults: c.faults, Timed: c.bounded, Limits: verify.Limits{MaxStates: firstStates}})
		if err != nil {
			return err
		}
		r, err := p.Check(ctx)
		if err != nil {
			return err
		} else if ctx.Err() != nil {
			return errKilled
		}
		kinds := slices.DeleteFunc(slices.Clone(firstFailOn), func(kind string) bool { return len(r.CaveatList.Of(report.CaveatKind(kind))) > 0 })
		if len(kinds) < len(firstFailOn) {
			s.checks[i].failOn = kinds
		}
	}
	return nil
}

// plainYAML writes a text so that YAML reads that text.
func plainYAML(s string) string {
	const plain = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-_=.,/%"
	if s != "" && strings.Trim(s, plain) == "" && !strings.ContainsAny(s[:1], "-=,%") {
		return s
	}
	return fmt.Sprintf("%q", s)
}
