package cli

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"regexp"
	"syscall"
	"time"
	"unicode/utf8"

	"github.com/spf13/cobra"

	"lockcheck/checker/plan"
	"lockcheck/checker/report"
	"lockcheck/checker/request"
)

// Env is what a command needs of the world.
type Env struct {
	In       io.Reader
	Out, Err io.Writer
	// OutTerminal and ErrTerminal say whether a person looks at the stream.
	OutTerminal, ErrTerminal bool
	// OutSize returns the size of the terminal at Out, or zeros if that is unknown. It may be nil.
	OutSize func() (columns, rows int)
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
	// OmitAdvice makes check skip the searches for a fix and for further faults. They take
	// most of its time, and never change its verdict.
	OmitAdvice bool
}

// isDumb reports whether a terminal would print control sequences instead of obeying them.
func (e Env) isDumb() bool { return e.Getenv("TERM") == "dumb" }

// redrawsProgress reports whether a line of progress can replace the previous one.
func (e Env) redrawsProgress() bool { return e.ErrTerminal && !e.isDumb() }

// app is one run of the program.
type app struct {
	env  Env
	args []string
	exit Exit // of a command that did its work

	// The outcome of the last call of resolve.
	targetName string
	target     *plan.Target
	targetErr  error

	guard       fileGuard
	formatRules map[*cobra.Command]formatRule
	caveatFlags

	progress    *progress
	restoreHeap func() // undoes the heap limit that --memory set; may be nil
}

// caveatFlags let programs read the caveats of a result, or fail on them.
type caveatFlags struct {
	failOn []report.CaveatKind
}

// A formatRule says why a command cannot write one of its formats with its parsed flags and these
// arguments, or returns nil.
type formatRule func(format string, args []string) error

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
	var model *request.ModelError
	if errors.As(err, &model) {
		_ = model.Render(a.env.Err)
		if unfinished := plan.UnfinishedSearch(err); unfinished != "" {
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
