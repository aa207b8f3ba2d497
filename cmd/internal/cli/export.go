package cli

import (
	"errors"
	"fmt"
	"io"
	"os"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"lockcheck/checker/plan"
	"lockcheck/checker/report/phrase"
	"lockcheck/checker/request"
	"lockcheck/checker/verdict/describe"
	"lockcheck/model/murphi"
	"lockcheck/model/textfile"
)

// exportOptions are the flags of export.
type exportOptions struct {
	requestFlags
	without []string
	output  string
}

// leavable are the parts that an export can leave out.
var leavable = []string{"covers", "liveness"}

func (a *app) exportCommand() *cobra.Command {
	o := &exportOptions{}
	cmd := &cobra.Command{
		Use:   "export PROTOCOL|FILE",
		Short: "Export a protocol as plain Murphi for other model checkers",
		Long: "Write one Murphi file for Rumur, with includes inlined, parameters fixed and\n" +
			"fault budgets as variables. Plain Murphi has no unbounded tokens, so the export\n" +
			"covers a limited number of grants; its header says how many.",
		Example: "  lockcheck export ttl --guard reject-lower --without covers > ttl.m\n" +
			"  lockcheck export ttl --faults pause=1 --output ttl.m",
		Args: oneTarget,
		RunE: func(cmd *cobra.Command, args []string) error { return a.runExport(cmd, o, args[0]) },
	}
	o.addRequestFlags(cmd, request.Model)
	cmd.Flags().StringSliceVar(&o.without, "without", nil, "omit `PARTS`: covers, liveness or both")
	cmd.Flags().StringVarP(&o.output, "output", "o", "", "write to `FILE` instead of stdout")
	fixedValues(cmd, "without", leavable...)
	return cmd
}

func (a *app) runExport(cmd *cobra.Command, o *exportOptions, name string) error {
	for _, w := range o.without {
		if !slices.Contains(leavable, w) {
			return fmt.Errorf("--without %s: want %s%s", w, phrase.Or(leavable), suggestWord(w, leavable))
		}
	}
	if o.Timed {
		return errors.New("--timing bounded: plain Murphi has no clocks; leave the flag out to export the model for any timing")
	}
	p, err := a.plan(cmd, name, &o.requestFlags, false)
	if err != nil {
		return err
	}
	text := exportText(p, o)
	write := func(w io.Writer) error {
		_, err := io.WriteString(w, text)
		return err
	}
	if o.output == "" || o.output == "-" {
		return write(a.env.Out)
	}
	if !isEarlierExport(o.output) { // the extension cannot tell it from the user's own model
		if err := a.guard.keep(o.output, "it is not an earlier export; name another file, or remove it"); err != nil {
			return err
		}
	}
	return a.guard.writeFile(o.output, write)
}

// isEarlierExport reports whether a file begins as [exportText] does.
func isEarlierExport(name string) bool {
	if !textfile.IsRegular(name) {
		return false
	}
	text, _ := os.ReadFile(name)
	firstLine, _, _ := strings.Cut(string(text), "\n")
	return strings.Contains(firstLine, ", exported by lockcheck ")
}

// exportText is the model as plain Murphi, below a comment that says what it
// is.
func exportText(p *plan.Plan, o *exportOptions) string {
	r := describe.Request(p)
	var b strings.Builder
	fmt.Fprintf(&b, "-- %s, exported by %s.\n", r.Model.Name, plan.Tool)
	var params []string
	for _, q := range r.Config.Params {
		params = append(params, q.Flag+" "+q.Value)
	}
	if len(params) > 0 {
		fmt.Fprintf(&b, "-- Parameters: %s.\n", strings.Join(params, ", "))
	}
	var faults []string
	for _, f := range p.Settings.Faults {
		faults = append(faults, f.String())
	}
	if len(p.Model.FaultKinds()) > 0 {
		if faults == nil {
			faults = []string{"none"}
		}
		fmt.Fprintf(&b, "-- Faults: %s.\n", strings.Join(faults, ", "))
	}
	if p.Model.Annotated() {
		b.WriteString("-- Run Rumur with --deadlock-detection off: a run may end, for example when tokens run out.\n")
	}
	b.WriteByte('\n')
	b.WriteString(murphi.Export(p.Model, murphi.ExportOptions{
		Properties:      p.Properties,
		WithoutCovers:   slices.Contains(o.without, "covers"),
		WithoutLiveness: slices.Contains(o.without, "liveness"),
	}))
	return b.String()
}
