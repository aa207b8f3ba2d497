package cli

import (
	"cmp"
	"runtime/debug"
	"time"

	"github.com/spf13/cobra"
)

// Main runs the command that args name and returns the exit status.
func Main(args []string, env Env) Exit {
	if env.Now == nil {
		env.Now = time.Now
	}
	a := &app{env: env, args: args, progress: newProgress(guardWorkflowCommands(env).Err, env.redrawsProgress(), env.Now)}
	a.env.Out = erasingWriter{&quietPipe{w: env.Out}, a.progress}
	a.env.Err = erasingWriter{env.Err, a.progress}
	a.env = guardWorkflowCommands(a.env) // outermost, because annotate unwraps it
	err := a.execute(args)
	a.progress.erase()
	if a.restoreHeap != nil {
		a.restoreHeap()
	}
	if err != nil {
		a.complain(err)
		return ofError(err)
	}
	return a.exit
}

// execute parses the command line and runs the command; a panic becomes an
// error.
func (a *app) execute(args []string) (err error) {
	defer func() {
		if r := recover(); r != nil {
			err = &panicError{value: r, stack: debug.Stack()}
		}
	}()
	root, err := a.rootFor(args)
	if err != nil {
		return err
	}
	if isCompletionRequest(args) {
		a.registerCompletions(root)
	} else {
		eachOnce(root) // cobra parses the flags twice when it completes
	}
	root.SetArgs(args)
	return root.Execute()
}

// rootFor builds the command tree, with the flags of the model that args name.
func (a *app) rootFor(args []string) (*cobra.Command, error) {
	root := a.root()
	if a.env.Backend != nil {
		a.env.Backend.Extend(root)
	}
	return root, a.addParameters(root, args)
}

// addParameters declares the parameters and durations of the models that args
// name as flags of the command that they name.
func (a *app) addParameters(root *cobra.Command, args []string) error {
	completing := isCompletionRequest(args)
	if completing {
		args = args[1:]
	}
	cmd, rest, err := root.Find(args)
	if err != nil {
		return nil // reported when the arguments are parsed
	}
	words := positionals(cmd.Flags(), rest)
	if cmd.Name() == "compare" {
		a.addTableParameters(cmd, words, rest)
		return nil
	}
	if cmd.Annotations[takesParameters] == "" || len(words) == 0 {
		return nil
	}

	name := words[0]
	if name == "" || name == "-" && (completing || cmd.Name() == "init") {
		return nil
	}
	if cmd.Name() == "init" && namesTable(words) {
		protocols, _ := initArguments(words)
		a.addTableParameters(cmd, protocols, rest)
		return nil
	}
	return a.addModelParameters(cmd, name, rest)
}

// Commands returns the command tree, to read its help and flags. To run a command, call [Main].
func Commands() *cobra.Command { return new(app).root() }

// root builds the command tree.
func (a *app) root() *cobra.Command {
	version := false
	root := &cobra.Command{
		Use:   "lockcheck",
		Short: "Exhaustive model checker for distributed-lock protocols",
		Long: "lockcheck checks whether your use of a distributed lock is safe. It explores\n" +
			"every interleaving of protocol steps, pauses, expiries, crashes and delays.",
		Example: "  lockcheck check ttl                        find the race in a lease lock\n" +
			"  lockcheck check redisson                   check a product with its defaults\n" +
			"  lockcheck graph ttl -o race.dot            render the race for Graphviz\n" +
			"  lockcheck compare ttl ttl-fencing redlock  compare protocols, fault by fault",
		SilenceErrors: true,
		SilenceUsage:  true,
		Args:          unknownCommand,
		RunE: func(cmd *cobra.Command, _ []string) error {
			if version {
				return a.runVersion()
			}
			return cmd.Help()
		},
	}
	root.PersistentPreRunE = func(cmd *cobra.Command, args []string) error {
		a.warnOfMisreadFlags(cmd, args)
		return cmp.Or(a.readConfigFiles(cmd, args), a.formatByExtension(cmd, args))
	}
	root.Flags().BoolVar(&version, "version", false, "print the version")
	root.CompletionOptions.HiddenDefaultCmd = false
	root.SetIn(a.env.In)
	root.SetOut(a.env.Out)
	root.SetErr(a.env.Err)
	root.SetFlagErrorFunc(a.flagError)
	addGroup(root, "Main commands", a.checkCommand(), a.graphCommand(), a.compareCommand())
	addGroup(root, "Browse the library", a.listCommand(), a.showCommand(), a.studioCommand(), a.codeCommand())
	addGroup(root, "Investigate a result", a.explainCommand(), a.proveCommand(), a.thresholdCommand(), a.mapCommand(), a.stepCommand(), a.simulateCommand(), a.replayCommand(), a.liveCommand())
	addGroup(root, "Write models and suites", a.initCommand(), a.fmtCommand(), a.exportCommand(), a.schemaCommand())
	root.AddCommand(a.benchCommand(), a.versionCommand(), a.manCommand())
	a.addFailOnFlag(root)
	setUpHelp(root)
	return root
}
