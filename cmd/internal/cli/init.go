package cli

import (
	"errors"
	"fmt"
	"os"
	"regexp"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"lockcheck/checker/plan"
	"lockcheck/checker/report/phrase"
	"lockcheck/checker/request"
	"lockcheck/cmd/internal/scaffold"
	"lockcheck/specs"
)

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
			"`lockcheck list` copies the library's detailed model with its defaults. If FILE\n" +
			"ends in .go, init writes a small lock in Go, and its test.",
		Example: "  lockcheck init ttl,redlock,mine.murphi\n" +
			"  lockcheck init k8s --config values.yaml --pause 20s --outage 30s\n" +
			"  lockcheck init ttl-fencing\n  lockcheck init redlock redlock.yaml\n  lockcheck init --model mine.murphi\n" +
			"  lockcheck init --model mine.murphi --from heartbeat\n  lockcheck init --model mine.go",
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
	cmd.Flag("config").Usage = "read the product's options from a deployed or source `FILE` at each run, or FILE#PATH for one part, or FILE#not:PATH to leave it out"
	cmd.Flags().Var(choiceValue{&o.expect, expectChoices}, "expect", expectHelp)
	fixedValues(cmd, "expect", expectChoices...)
	cmd.Flags().StringVar(&o.model, "model", "", "write a starter model to `FILE` instead of a suite")
	cmd.Flags().StringVar(&o.from, "from", "", "with --model, copy the starter or library model `NAME`")
	_ = cmd.Flags().SetAnnotation("from", protocolValues, []string{scaffold.HeartbeatStarter})
	cmd.Flags().BoolVar(&o.force, "force", false, "overwrite an existing file")
	return cmd
}

func (a *app) runInit(o *initOptions, name, file string) error {
	t, err := plan.Library(name)
	if err != nil && hasExtension(name, ".murphi", ".m") {
		if _, err := os.Stat(name); err == nil {
			return fmt.Errorf("init PROTOCOL takes a library name; to check your model in CI, run `lockcheck init %s --expect safe`", phrase.Shell(name))
		}
		return fmt.Errorf("init PROTOCOL takes a library name; `lockcheck init --model %s` writes a new model", phrase.Shell(name))
	} else if err != nil && !strings.Contains(err.Error(), "--model") { // it suggests only similar names
		return fmt.Errorf("%w\nOr describe your own: %s", err, initModelCommands(name))
	} else if err != nil {
		return err
	}
	to, err := o.create(&a.guard, file)
	if err != nil {
		return err
	}
	defer to.Discard()
	if to == nil {
		file = usualSuite
	}
	ctx, release := a.interruptible(stopping, to.Discard)
	defer release()
	text, err := scaffold.Suite(ctx, t, file)
	if ctx.Err() != nil {
		return errKilled
	}
	if err != nil {
		return err
	}
	next := fmt.Sprintf("Wrote %s. Next: lockcheck compare %s", phrase.Quote(file), phrase.Shell(file))
	return a.writeStarter(to, text, next+"\n\n"+scaffold.Watched([]string{name}, nil))
}

// initModelCommands says how to start a model in each language. It names the files after a user's
// word for the lock, if that is plain and not in the library.
func initModelCommands(name string) string {
	if _, isKnown := specs.Find(name); isKnown || !plainName.MatchString(name) {
		name = "mine"
	}
	return fmt.Sprintf("lockcheck init --model %s.murphi, or %[1]s.go", name)
}

var plainName = regexp.MustCompile(`^[a-z][a-z0-9-]*$`)

func (a *app) runInitModel(o *initOptions) error {
	if strings.HasSuffix(o.model, ".go") {
		return a.runInitGoModel(o)
	}
	first, err := scaffold.ModelOf(o.from)
	if errors.Is(err, scaffold.ErrUnknownModel) {
		starters := scaffold.StarterNames()
		hint := suggestWord(o.from, slices.Concat(starters, specs.KnownNames()))
		return fmt.Errorf("--from %s: want %s, or a name from `lockcheck list`%s", phrase.Quote(o.from), strings.Join(starters, ", "), hint)
	}
	if err != nil {
		return err
	}
	to, err := o.create(&a.guard, o.model)
	if err != nil {
		return err
	}
	defer to.Discard()

	file := phrase.Shell(o.model)
	next := fmt.Sprintf("%sWrote %s. Next: lockcheck %s %s%s", first.Remark, phrase.Quote(o.model), first.Command, file, first.Flags)
	if first.Gate != "" {
		next += fmt.Sprintf("\nOnce a check is SAFE, gate it in CI. Replace %s with that check's flags:\nlockcheck init %s,zkqueue %[1]s", first.Gate, file)
	}
	return a.writeStarter(to, first.Text, next)
}
