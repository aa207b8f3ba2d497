package cli

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"lockcheck/checker/plan"
	"lockcheck/checker/report/phrase"
	"lockcheck/checker/request"
	"lockcheck/model/murphi/syntax"
	"lockcheck/model/textfile"
	"lockcheck/specs"
)

// resolve returns the protocol, product or file that an argument names; "-" is
// standard input. It remembers the outcome, because the argument is resolved
// once to declare the model's flags and again to run the command.
func (a *app) resolve(name string) (*plan.Target, error) {
	if name == "" || name != a.targetName {
		a.targetName = name
		a.target, a.targetErr = a.openTarget(name)
	}
	return a.target, a.targetErr
}

func (a *app) openTarget(name string) (*plan.Target, error) {
	if name != "-" {
		t, err := plan.Open(name)
		if err != nil {
			return nil, err
		}
		return t, a.guard.protect(t.Paths()...)
	}
	a.guard.protectStdin(a.env.In)
	text, err := textfile.Read(a.env.In, "stdin", syntax.MaxSource)
	if err != nil {
		return nil, err
	}
	t := plan.FromText("stdin", string(text))
	t.Argument = name
	return t, nil
}

// completeTargets completes the first argument with library names or files.
func completeTargets(_ *cobra.Command, args []string, _ string) ([]string, cobra.ShellCompDirective) {
	if len(args) > 0 {
		return nil, cobra.ShellCompDirectiveNoFileComp
	}
	return specs.KnownNames(), cobra.ShellCompDirectiveDefault
}

// Validators for commands that take exactly one argument.
var (
	oneTarget   = oneArgument("protocol or file")
	oneProtocol = oneArgument("protocol")
)

// isOtherFile reports whether name is a readable file that is not a model.
func isOtherFile(name string) bool {
	t, err := plan.Open(name)
	return err == nil && isNotModel(t.Err())
}

func isNotModel(err error) bool {
	e, ok := errors.AsType[*request.ModelError](err)
	return ok && e.Diagnostics[0].Code == syntax.NotModel
}

func oneArgument(what string) cobra.PositionalArgs {
	return func(cmd *cobra.Command, args []string) error {
		switch len(args) {
		case 1:
			return nil
		case 0:
			return fmt.Errorf("%s needs a %s, such as ttl; `lockcheck list` shows the protocols", cmd.Name(), what)
		}
		list := strings.Join(args, " ")
		if i := slices.IndexFunc(args, isOtherFile); i > 0 && cmd.Flag("config") != nil {
			list += "; to read settings from the file, write --config " + phrase.Shell(args[i])
		} else if cmd.Name() == "check" {
			list += "; for a table, run `lockcheck compare " + list + "`"
		}
		return fmt.Errorf("%s takes one %s, not %d: %s", cmd.Name(), what, len(args), list)
	}
}
