package cli

import (
	"context"
	"errors"
	"fmt"
	"strings"

	"github.com/spf13/cobra"

	"lockcheck/checker"
	"lockcheck/checker/report/phrase"
	"lockcheck/checker/storage"
	"lockcheck/checker/verify"
	"lockcheck/model/murphi"
	"lockcheck/model/textfile"
)

// question is what one asks of a protocol, from flags. Parameters of the spec are
// flags that addParameters declares.
type question struct{ verify.Question }

// limits bound a search, from flags.
type limits struct {
	verify.Limits
	stats bool // of the search, on stderr
	share bool // memory is a share, and the collector keeps to the whole
}

var onOff = []string{"on", "off"}

func (q *question) addFlags(cmd *cobra.Command) {
	q.addChoices(cmd, "any")
	f := cmd.Flags()
	f.Var(choiceValue{&q.Timing, []string{"any", "bounded"}}, "timing", "any: no assumption on speeds; bounded: with the durations of the protocol")
	f.Var(oldDeadlock{deadlockValue{new(*checker.Deadlock)}, q}, "deadlock", "what counts as a deadlock (default off; stuttering for a plain model)")
	fixedValues(cmd, "timing", "any", "bounded")
	fixedValues(cmd, "deadlock", "off", "stuck", "stuttering")
}

// addChoices declares the flags that do not depend on the timing.
func (q *question) addChoices(cmd *cobra.Command, timing string) {
	cmd.Annotations = map[string]string{takesParameters: "yes"}
	cmd.ValidArgsFunction = completeTargets
	f := cmd.Flags()
	f.SortFlags = false
	q.Timing, q.Ranks, q.Symmetry = timing, "on", "on"
	f.StringVar(&q.Variant, "variant", "", "the variant `NAME` of the protocol; lockcheck show lists them")
	f.StringVar(&q.Faults, "faults", "default", "what may go wrong: default, none, all, or a `LIST` KIND[=N],...; without N any number of times")
	f.StringArrayVar(&q.Properties, "property", nil, "decide property `NAME` instead of the default ones (repeatable); all is a value")
	f.Var(choiceValue{&q.Ranks, onOff}, "ranks", "on: only the order of tokens counts, so their number is unbounded")
	f.Var(choiceValue{&q.Symmetry, onOff}, "symmetry", "on: clients are interchangeable")
	fixedValues(cmd, "ranks", onOff...)
	fixedValues(cmd, "symmetry", onOff...)
	fixedValues(cmd, "faults", "default", "none", "all")
	if timing == "bounded" { // nothing else to choose, but one may say it
		f.Var(choiceValue{&q.Timing, []string{"bounded"}}, "timing", "bounded: this command is about real time")
		_ = f.MarkHidden("timing")
	}
}

func (l *limits) addFlags(cmd *cobra.Command) {
	f := cmd.Flags()
	f.BoolVar(&l.First, "first", false, "stop at the end of the first level with a violation")
	f.BoolVar(&l.Strict, "strict", false, "a SAFE that never exercised one of the covers is INCOMPLETE")
	l.addEnds(cmd)
	f.Var(numberValue{&l.Workers, 1, 1024}, "workers", "parallel workers (default: one per core); the result does not depend on it")
}

// addEnds declares what ends a search early.
func (l *limits) addEnds(cmd *cobra.Command) {
	f := cmd.Flags()
	f.Var(numberValue{&l.MaxStates, 1, 1 << 50}, "max-states", "stop at the end of the level in which there are more states")
	f.Var(depthValue{&l.MaxDepth}, "max-depth", "the last level to visit")
	f.Var(durationValue{&l.Timeout}, "timeout", "stop after this time")
	f.Var(sizeValue{&l.Memory}, "memory", "memory for states, beyond which they go into files (default: three quarters of what the machine or container has)")
}

// refuseInBounded refuses what a search in real time cannot do.
func refuseInBounded(q *verify.Question, l *limits) error {
	switch {
	case q.Timing != "bounded":
		return nil
	case q.DeadlockSet && q.Deadlock != checker.DeadlockOff:
		return fmt.Errorf("--deadlock %s: deadlocks are looked for under --timing any only", q.Deadlock)
	case l.Resume:
		return errors.New("--run-dir and --resume are for --timing any: a search in real time is kept in memory")
	case l.AllShortest || l.Next > 0:
		return errors.New("--all-shortest and --next are for --timing any: in real time the same steps may come at many times")
	}
	return nil
}

type oldDeadlock struct {
	deadlockValue
	q *question
}

func (v oldDeadlock) Set(s string) error {
	err := v.deadlockValue.Set(s)
	if err == nil {
		v.q.Deadlock, v.q.DeadlockSet = **v.d, true
	}
	return err
}

var (
	resolve     = verify.Open
	memoryShare = verify.DefaultMemory
	limitMemory = storage.LimitHeap
	orWords     = phrase.Or
)

func looksLikeFile(name string) bool { return strings.ContainsAny(name, "./") }
func isText(name string) error       { _, err := textfile.ReadFile(name, murphi.MaxSource); return err }
func (a *app) discardTemporary()     {}
func (a *app) reporter(quiet bool) (func(checker.Progress), func()) {
	if quiet {
		return nil, func() {}
	}
	return func(s checker.Progress) { a.progress.show(verify.Progress{Progress: s}) }, a.progress.erase
}
func (a *app) check(ctx context.Context, p *verify.Plan, _ *verify.Question, l *limits, show func(checker.Progress)) (*checker.Result, error) {
	p.Request.Limits = l.Limits
	if show != nil {
		p.Request.Progress = func(s verify.Progress) { show(s.Progress) }
	}
	r, err := p.Check(ctx)
	if err != nil {
		return nil, err
	}
	return r.Result, nil
}
