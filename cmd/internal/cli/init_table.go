package cli

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"lockcheck/checker/compare/matrix"
	"lockcheck/checker/plan"
	"lockcheck/checker/report"
	"lockcheck/checker/report/phrase"
	"lockcheck/cmd/internal/scaffold"
	"lockcheck/out"
)

// usualBaseline is the file that init writes for a table unless another one is named.
const usualBaseline = "lockcheck-baseline.json"

// isList reports whether an argument is a comma-separated list of protocols.
func isList(arg string) bool { return splitNames([]string{arg})[0] != arg }

// isProtocol reports whether an argument is a library name, or named like a model.
func isProtocol(arg string) bool {
	_, err := plan.Library(arg)
	return err == nil || hasExtension(arg, ".murphi", ".m")
}

// initArguments separates the protocols from the file to write, which comes last and may be missing.
func initArguments(args []string) (protocols []string, file string) {
	if last := len(args) - 1; last > 0 && !isProtocol(splitNames(args[last:])[0]) {
		return args[:last], args[last]
	}
	return args, ""
}

// namesTable reports whether the arguments of init name several protocols.
func namesTable(args []string) bool {
	protocols, _ := initArguments(args)
	return len(protocols) > 1 || slices.ContainsFunc(protocols, isList)
}

// runInitTable stores today's table as a baseline, and prints the job that compares with it.
func (a *app) runInitTable(cmd *cobra.Command, o *initOptions, args []string) error {
	protocols, file := initArguments(args)
	names := splitNames(protocols)
	file = cmp.Or(file, usualBaseline)
	if file == "-" || hasExtension(file, ".yaml", ".yml") {
		return fmt.Errorf("%s: the gate for a table is a baseline, so name a JSON file, or none", phrase.Quote(file))
	}
	if len(names) == 1 && isSuite(names[0]) {
		return fmt.Errorf("%s: a table takes library names and .murphi files", phrase.Quote(names[0]))
	}

	flags, err := tableFlags(cmd)
	if err != nil {
		return err
	}
	job, err := scaffold.TableJob(names, flags, file)
	if err != nil {
		return err
	}
	if err := o.mayWrite(file); err != nil {
		return err
	}

	compare := &compareOptions{baseline: file, update: true, initial: true, format: "text", appearance: appearance{colour: "auto", brief: true}}
	compare.matrix.Request = o.Request
	compare.matrix.Expect = o.expect
	if o.expect == "" && !o.HasRequirements() {
		keepsData, err := a.keepsData(cmd, *compare, names)
		if err != nil {
			return err
		}
		if keepsData {
			compare.matrix.Expect = report.NoDataLoss
			job = job.With("--expect", report.NoDataLoss)
		}
	}
	withheld, err := a.withholdFromTerminal(func() error { return a.runCompare(cmd, compare, names) })
	if err != nil {
		_, _ = io.WriteString(a.env.Out, withheld) // it may show the cause
		return err
	}

	gate := newTableGate{file: file, job: job, fails: a.exit != ExitOK}
	gate.watched = scaffold.Watched(names, o.ConfigFiles) + "\n"
	if compare.table != nil {
		gate.clients = scaffold.SearchedClients(compare.table)
	}
	onlyHasBaseline := compare.matrix.Expect == "" || compare.matrix.Expect == report.AnyResult
	if onlyHasBaseline && compare.table != nil {
		gate.warnings = scaffold.AcceptedDataLoss(compare.table)
	}
	a.exit = ExitOK // init itself has succeeded

	if a.env.OutTerminal {
		return gate.printForTerminal(a.env.Out, withheld)
	}
	return gate.printAfterTable(a.env.Out)
}

// withholdFromTerminal returns what run prints if stdout is a terminal, so that other text can go first.
// Otherwise run prints as usual.
func (a *app) withholdFromTerminal(run func() error) (string, error) {
	if !a.env.OutTerminal {
		return "", run()
	}
	var withheld strings.Builder
	terminal := a.env.Out
	a.env.Out = &withheld
	defer func() { a.env.Out = terminal }()
	err := run()
	return withheld.String(), err
}

// A newTableGate is what init says about the gate that it has written.
type newTableGate struct {
	file  string
	job   scaffold.Job
	fails bool

	// Each is empty, or has whole lines.
	watched, clients, warnings string
}

// written says what became of the file, and what the gate does with it.
func (g newTableGate) written(cells string) string {
	if g.fails {
		return fmt.Sprintf("\nWrote %s, but the gate fails today.", phrase.Quote(g.file))
	}
	return fmt.Sprintf("\nWrote %s; commit it.\nThe gate accepts %s, and fails when one changes.", phrase.Quote(g.file), cells)
}

// printAfterTable completes the output of compare.
func (g newTableGate) printAfterTable(w io.Writer) error {
	text := g.written("the cells above") + " Run it with:\nlockcheck " + g.job.Command() + "\n"
	_, err := io.WriteString(w, out.Harmless(text+"\n"+g.watched+g.clients+g.warnings+g.job.Text()))
	return err
}

// printForTerminal prints the job first, so that the last screen has the verdict and what to do.
func (g newTableGate) printForTerminal(w io.Writer, result string) error {
	opening := g.job.TerminalText() + "\n" + g.clients
	closing := g.warnings + g.written("today's cells") + "\n" + g.watched +
		"Add the CI job at the top. To run the gate, and see the whole table:\nlockcheck " + g.job.Command() + "\n"
	_, err := io.WriteString(w, out.Harmless(opening)+"\n"+result+out.Harmless(closing))
	return err
}

// keepsData reports whether the cells of a table meet --expect no-data-loss, whatever a third client
// does. It prints no result, and caches what it finds.
func (a *app) keepsData(cmd *cobra.Command, o compareOptions, names []string) (bool, error) {
	o.matrix.Params = givenParams(cmd.Flags())
	o.matrix.Protocols = libraryFirst(names)
	o.matrix.Expect = report.NoDataLoss
	o.matrix.Baseline = true
	t, err := matrix.New(o.matrix)
	if err != nil { // the table without the expectation reports it, if it is one there too
		return false, nil
	}

	ctx, b, end := a.beginBatch(&o, &t.Suite, &compareFiles{})
	defer end()
	keepsData, err := t.KeepsData(ctx, b)
	if err != nil {
		return false, err
	}
	if ctx.Err() != nil {
		return false, errors.New("interrupted; nothing was written")
	}
	if err := scaffold.RequireJobTime(b.Comparison); err != nil {
		return false, err
	}
	return keepsData, nil
}

// libraryFirst returns the protocols with the user's models last. Their cells need the most searches, which
// are wasted if a lock of the library loses data.
func libraryFirst(names []string) []string {
	var library, own []string
	for _, name := range names {
		if _, err := plan.Library(name); err == nil {
			library = append(library, name)
		} else {
			own = append(own, name)
		}
	}
	return append(library, own...)
}

// tableFlags returns the flags that init was given, as arguments of compare.
func tableFlags(cmd *cobra.Command) (args []string, err error) {
	compare, _, _ := cmd.Root().Find([]string{"compare"}) // every program with init has it
	cmd.Flags().Visit(func(f *pflag.Flag) {
		values := []string{f.Value.String()}
		if setting, ok := f.Value.(settingValue); ok && f.Value.Type() == "stringArray" {
			values = setting.Values(setting.request)
		}
		switch {
		case f.Name == "force":
		case f.Annotations[paramOf] == nil && compare.Flag(f.Name) == nil:
			err = errors.New("--" + f.Name + " does not apply to a table; name one protocol to write a suite")
		case f.NoOptDefVal != "":
			args = append(args, strings.TrimSuffix("--"+f.Name+"="+cmp.Or(values[0], "false"), "=true"))
		default:
			for _, value := range values {
				args = append(args, "--"+f.Name, cmp.Or(value, "none"))
			}
		}
	})
	return args, err
}
