// Package cli is the command line: one file per command, each with a struct
// of options and a function that runs it. Streams, environment and signals
// come in through [Env], so that tests can stand in for them.
//
// Results go to stdout; progress, warnings and messages to stderr. The exit
// statuses stand in exit.go.
package cli

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"regexp"
	"runtime/debug"
	"syscall"
	"time"
	"unicode/utf8"

	"lockcheck/checker/verify"

	"github.com/spf13/cobra"
)

// Env is what a command needs of the world.
type Env struct {
	In       io.Reader
	Out, Err io.Writer
	// OutTerminal and ErrTerminal say whether a person looks at the stream.
	OutTerminal, ErrTerminal bool
	// OutPipe says that another program reads Out.
	OutPipe bool
	// Getenv reads a variable of the environment.
	Getenv func(string) string
	// Interrupts begins to deliver Ctrl-C, which ends the program at other
	// times; the function that it returns stops that. nil means never.
	Interrupts func() (<-chan struct{}, func())
	// Program is the file of this program, to start it anew; "" where there is
	// none.
	Program string
	// Cache is a directory for results that another run can use; "" is none.
	// Build identifies the program that made them; nil or "" for none.
	Cache string
	Build func() string
	// Open starts a browser at an address; nil where there is none.
	Open func(url string) error
	// Kill ends the program at once, after the second Ctrl-C.
	Kill func(Exit)
	// Backend, if set, runs the searches of check and compare.
	Backend Backend
	// Context is the parent of each command's context. It may be nil.
	Context context.Context
	// Now is the clock that paces the progress lines; nil is the real one.
	Now func() time.Time
}

// app is one run of the program.
type app struct {
	env  Env
	args []string
	exit Exit // of a command that did its work

	// The outcome of the last call of resolve.
	targetName string
	target     *verify.Target
	targetErr  error

	guard       fileGuard
	formatRules map[*cobra.Command]formatRule
	caveatFlags

	progress    *progress
	restoreHeap func() // undoes the heap limit that --memory set; may be nil
}

// panicError is a panic of lockcheck's own code.
type panicError struct {
	value any
	stack []byte
}

func (e *panicError) Error() string { return fmt.Sprintf("internal error: %v", e.value) }

// Main runs the command that args name and returns the exit status.
func Main(args []string, env Env) Exit {
	if env.Now == nil {
		env.Now = time.Now
	}
	a := &app{env: env, args: args, progress: newProgress(guardWorkflowCommands(env).Err, env.ErrTerminal, env.Now)}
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

func (a *app) warn(text string) { a.message("warning: " + text) }

// message writes to stderr. A terminal would break a long line in the middle of a word, so it
// gets the line wrapped; a program that reads stderr gets it whole.
func (a *app) message(text string) {
	line := []byte("lockcheck: " + text)
	if a.env.ErrTerminal {
		for _, at := range unbreakable.FindAllIndex(line, -1) {
			start := bytes.LastIndexByte(line[:at[0]], '\n') + 1
			if at[0] > start && utf8.RuneCount(line[start:at[1]]) > terminalWidth {
				line[at[0]-1] = '\n'
			}
		}
	}
	_, _ = fmt.Fprintf(a.env.Err, "%s\n", line)
}

const terminalWidth = 80

// unbreakable matches a word, together with quoted text and runs of spaces, which may be the user's.
var unbreakable = regexp.MustCompile("(?:`[^`\n]*`|\"[^\"\n]*\"|--\\S+ '[^'\n]*'|[^ \n]|  +)+")

// complain writes an error to stderr: one message, without the usage.
func (a *app) complain(err error) {
	var model *verify.ModelError
	if errors.As(err, &model) {
		_ = model.Render(a.env.Err)
		if unfinished := verify.UnfinishedSearch(err); unfinished != "" {
			a.message(unfinished)
		}
		return
	}
	a.message(err.Error())
	var panicked *panicError
	if errors.As(err, &panicked) {
		fmt.Fprintf(a.env.Err, "This is a bug in lockcheck. Please report it with the command and this text:\n%s", panicked.stack)
	}
	if ofError(err) == ExitInternal && panicked == nil {
		fmt.Fprintln(a.env.Err, "This is a bug in lockcheck. Please report it with the command and the model.")
	}
}

// quietPipe swallows the error of a reader that went away: `lockcheck list |
// head -1` is no failure.
type quietPipe struct {
	w      io.Writer
	broken bool
}

func (q *quietPipe) Write(p []byte) (int, error) {
	if q.broken {
		return len(p), nil
	}
	n, err := q.w.Write(p)
	if errors.Is(err, syscall.EPIPE) || errors.Is(err, io.ErrClosedPipe) {
		q.broken = true
		return len(p), nil
	}
	return n, err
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
		return cmp.Or(a.readConfigFiles(cmd, args), a.implyJSON(cmd), a.formatByExtension(cmd, args))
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
	a.addCaveatFlags(root)
	setUpHelp(root)
	return root
}
