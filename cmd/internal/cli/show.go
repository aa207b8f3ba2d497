package cli

import (
	"fmt"
	"io"
	"io/fs"
	"strings"

	"github.com/spf13/cobra"

	"lockcheck/checker/plan"
	"lockcheck/checker/request"
	"lockcheck/checker/verdict"
	"lockcheck/cmd/internal/datasheet"
	"lockcheck/specs"
)

func (a *app) showCommand() *cobra.Command {
	var source, all bool
	cmd := &cobra.Command{
		Use:   "show PROTOCOL|FILE",
		Short: "Describe a protocol: steps, parameters, faults and properties",
		Long: "show prints a protocol's pseudo-code, rules, parameters, faults, properties and\n" +
			"assumptions. For a product it also gives the defaults and their sources. On a\n" +
			"terminal it prints a summary, unless --all is given.",
		Example:           "  lockcheck show redisson\n  lockcheck show ttl --source > mine.murphi\n  lockcheck show part/guard.murphi --source",
		Args:              oneTarget,
		ValidArgsFunction: completeTargets,
		RunE: func(_ *cobra.Command, args []string) error {
			if source {
				return a.showSource(args[0])
			}
			return a.runShow(args[0], a.env.OutTerminal && !all)
		},
	}
	cmd.Flags().BoolVar(&source, "source", false, "print the Murphi source of a spec or library part")
	cmd.Flags().BoolVar(&all, "all", false, "print the whole description (the default in a pipe)")
	return cmd
}

// showSource prints a model's main file, or a file of the library.
func (a *app) showSource(name string) error {
	t, err := a.resolve(name)
	if err != nil {
		if _, missing := fs.Stat(specs.Files(), name); missing != nil {
			return err
		}
		t = plan.FromFS(specs.Files(), name)
	}
	if isNotModel(t.Err()) {
		return t.Err()
	}
	text, err := fs.ReadFile(t.Fsys, t.File)
	if err != nil {
		return err
	}
	if flags := datasheet.EntryFlags(t); len(flags) > 0 {
		a.warn(fmt.Sprintf("to check this source as %s, add %s", t.Name, strings.Join(flags, " ")))
	}
	_, err = a.env.Out.Write(text)
	return err
}

func (a *app) runShow(name string, summary bool) error {
	t, err := a.resolve(name)
	if err != nil {
		return err
	}
	p, err := verdict.Plan(t, request.Request{NoSymmetry: true, Untimed: true})
	if err == nil && p.Warnings != nil {
		err = p.Warnings.Render(a.env.Err)
	}
	if err != nil {
		return err
	}
	if summary {
		_, err = io.WriteString(a.env.Out, datasheet.Summary(p, name))
		return err
	}
	_, err = io.WriteString(a.env.Out, datasheet.Full(p, reservedFlags))
	return err
}
