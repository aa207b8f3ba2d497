package cli

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"os/exec"
	"path/filepath"
	"strings"

	"github.com/spf13/cobra"

	"lockcheck/checker"
	"lockcheck/checker/report"
	"lockcheck/checker/request"
	"lockcheck/checker/verify"
	"lockcheck/cmd/internal/stategraph"
	"lockcheck/out"
)

// graphOptions are the flags of graph.
type graphOptions struct {
	requestFlags
	what   string
	format string
	output string
	quiet  bool
}

var (
	graphViews      = []string{"timeline", "lanes", "trace", "states", "phases", "beliefs", "depth"}
	graphFormats    = []string{"dot", "svg", "png", "pdf", "html", "mermaid"}
	graphExtensions = map[string]string{".dot": "dot", ".gv": "dot", ".svg": "svg", ".png": "png", ".pdf": "pdf", ".html": "html", ".htm": "html", ".mmd": "mermaid"}
)

func (a *app) graphCommand() *cobra.Command {
	o := &graphOptions{}
	cmd := &cobra.Command{
		Use:   "graph PROTOCOL|FILE",
		Short: "Draw a counterexample or the state graph",
		Long: `graph draws the counterexample of the most severe violation, or all states.
For a SAFE protocol it draws an example run, such as the race that it survives.

  --what timeline the lease, renewals and faults on a time axis (the default
                  for a timed check, such as one with --pause or --outage)
  --what lanes    the counterexample in words, one lane per party (the default
                  for any other)
  --what trace    the counterexample with every variable and the steps not taken
  --what states   all states, at most 250
  --what phases   up to 300,000 states, grouped by the phases of the clients
  --what beliefs  the same, grouped by who holds the lock and who believes so
  --what depth    the same, grouped by distance from the start

Without --format, the extension of the output file selects the format: .dot,
.gv, .svg, .png, .pdf, .html (a page to step through) or .mmd (Mermaid).
Otherwise a timeline and lanes are SVG, and the rest is DOT. PNG, PDF and the
SVG of the other views need Graphviz.`,
		Example: `  lockcheck graph ttl -o race.png
  lockcheck graph ttl --format dot | dot -Tpng > race.png
  lockcheck graph redisson --pause 45s -o pause.svg
  lockcheck graph ttl-fencing -o fenced.html
  lockcheck graph ttl-fencing --cover "two believers" -o both.svg
  lockcheck graph ttl --what phases -o phases.pdf`,
		Args: oneTarget,
		RunE: func(cmd *cobra.Command, args []string) error { return a.runGraph(cmd, o, args[0]) },
	}
	o.addRequestFlags(cmd, request.Graph)
	f := cmd.Flags()
	f.Var(choiceValue{&o.what, graphViews}, "what", withChoices("what to draw", graphViews))
	f.Var(choiceValue{&o.format, graphFormats}, "format", "picture format (default: from the extension of --output)")
	f.StringVarP(&o.output, "output", "o", "", "write to `FILE` instead of stdout")
	f.BoolVar(&o.quiet, "quiet", false, "print no progress or warnings")
	fixedValues(cmd, "what", graphViews...)
	fixedValues(cmd, "format", graphFormats...)
	return cmd
}

// inWords reports whether the view is a run with its sentences, which lockcheck lays out itself.
func (o *graphOptions) inWords() bool {
	return o.what == "" || o.what == "timeline" || o.what == "lanes"
}

func (o *graphOptions) needsGraphviz() bool {
	return o.format == "png" || o.format == "pdf" || o.format == "svg" && !o.inWords()
}

func (o *graphOptions) drawsTrace() bool { return o.inWords() || o.what == "trace" }

// validate selects the format and rejects what cannot be drawn, before any search.
func (o *graphOptions) validate(terminal bool) error {
	fallback := "dot"
	if o.inWords() {
		fallback = "svg"
	}
	o.format = cmp.Or(o.format, graphExtensions[strings.ToLower(filepath.Ext(o.output))], fallback)
	switch {
	case (o.format == "png" || o.format == "pdf") && o.output == "" && terminal:
		return fmt.Errorf("cannot write a %s to a terminal; name a file with --output", o.format)
	case o.format == "html" && !o.inWords(), o.format == "mermaid" && o.what != "" && o.what != "lanes":
		return fmt.Errorf("--what %s cannot be written as %s; omit --what, or use svg, png, pdf or dot", o.what, o.format)
	case o.drawsTrace():
	case o.Cover != "":
		return fmt.Errorf("--what %s draws all states, not a run to a cover; leave --cover out", o.what)
	case o.MaxStates > 0 || o.MaxDepth != nil || o.Timeout > 0:
		return fmt.Errorf("--what %s draws all states or none; leave --max-states, --max-depth and --timeout out", o.what)
	case o.Prove || o.Fair:
		return fmt.Errorf("--what %s draws all states, not a counterexample; leave --prove and --fair out", o.what)
	case o.Timed:
		return fmt.Errorf("--what %s draws states without their clocks; leave --timing bounded out", o.what)
	default:
		o.Untimed = true
	}
	if _, err := exec.LookPath("dot"); err != nil && o.needsGraphviz() {
		return fmt.Errorf("--format %s needs Graphviz, and there is no `dot` on the PATH; install graphviz, or use --format dot", o.format)
	}
	return nil
}

func (a *app) runGraph(cmd *cobra.Command, o *graphOptions, name string) error {
	extension := strings.ToLower(filepath.Ext(o.output))
	unknown := o.format == "" && extension != "" && graphExtensions[extension] == ""
	if err := o.validate(a.env.OutTerminal); err != nil {
		return err
	}
	if unknown && !o.quiet {
		a.warn(fmt.Sprintf("the extension %q selects no format (.dot, .gv, .svg, .png, .pdf, .html, .mmd); writing %s", extension, strings.ToUpper(o.format)))
	}
	o.Quick = len(o.Properties)+len(o.Invariants) == 0
	o.Selected = !o.Quick
	p, err := a.plan(cmd, name, &o.requestFlags, o.quiet)
	if err != nil {
		return err
	}
	ctx, file, end, err := a.begin(o.output)
	if err != nil {
		return err
	}
	defer end()
	picture := &bytes.Buffer{}
	if err := o.draw(ctx, picture, p); err != nil {
		return a.specError(p, err)
	}
	if o.needsGraphviz() {
		if picture, err = runGraphviz(picture, o.format); err != nil {
			return err
		}
	}
	return a.deliver(file, func(w io.Writer) error {
		_, err := picture.WriteTo(w)
		return err
	})
}

// draw writes the picture, or DOT if Graphviz is to make it.
func (o *graphOptions) draw(ctx context.Context, w io.Writer, p *verify.Plan) error {
	switch {
	case o.drawsTrace():
		return o.drawTrace(ctx, w, p)
	case o.HasRequirements():
		return fmt.Errorf("--outage and --max-failover draw a trace; omit --what %s", o.what)
	case o.what == "states":
		g, err := stategraph.Whole(p)
		if err != nil {
			return err
		}
		return out.DotStates(w, p.Report(), g)
	}
	f, err := stategraph.Fold(ctx, p, o.what)
	if err != nil {
		return err
	}
	return out.DotFold(w, p.Report(), f)
}

// drawTrace draws a counterexample, an example run, or a trace that reaches the cover.
func (o *graphOptions) drawTrace(ctx context.Context, w io.Writer, p *verify.Plan) error {
	r, err := p.Check(ctx)
	if err != nil {
		return err
	}
	asked, p := p, p.PlanOf(r)
	q, res := r.Violation(), r.Result
	if q == nil && o.Cover == "" {
		if q, err = p.Example(ctx, r); err != nil {
			return err
		}
	}
	switch {
	case q == nil && o.Cover != "" && (res.Limit == nil || res.Limit.Kind == checker.LimitCovers):
		return fmt.Errorf("%s never reaches %q", p.Target.Name, o.Cover)
	case q == nil && o.Cover != "":
		return fmt.Errorf("%s has not reached %q before a limit: %s", p.Target.Name, o.Cover, report.LimitText(res.Limit))
	case q == nil:
		return fmt.Errorf("%s is %s: there is no counterexample to draw; --cover draws a run to a cover, --what phases all states",
			p.Target.Name, strings.ToUpper(res.Verdict.String()))
	case q.Name == o.Cover:
		q.Kind = report.Cover
	}
	// A picture says what a SAFE does not cover, and from which length a fault is unsafe.
	if o.Cover == "" && (res.Verdict == checker.Safe || q.Trace.Times != nil || o.format == "html") {
		if err := asked.Complete(ctx, r, verify.Details{Repairs: true}); err != nil {
			return err
		}
	}
	switch {
	case o.what == "lanes":
		r.Timers = nil
	case o.what == "timeline" && q.Trace.Times == nil:
		return errors.New("--what timeline needs a timed check; add --pause, --outage or --timing bounded")
	case o.what == "timeline" && (r.Timers == nil || r.Timers(q.Trace) == nil):
		return errors.New("--what timeline: no time passes in this run; omit --what to draw its steps")
	case o.what == "trace":
		if err := p.AddBranches(r); err != nil {
			return err
		}
		return out.DotTrace(w, r, q)
	}
	switch o.format {
	case "svg":
		return out.SVG(w, r, q)
	case "html":
		return out.HTMLOf(w, r, q)
	case "mermaid":
		return out.Mermaid(w, r, q)
	}
	return out.DotLanes(w, r, q)
}

// runGraphviz converts DOT to a picture.
func runGraphviz(source io.Reader, format string) (*bytes.Buffer, error) {
	var picture, stderr bytes.Buffer
	cmd := exec.Command("dot", "-T"+format)
	cmd.Stdin, cmd.Stdout, cmd.Stderr = source, &picture, &stderr
	if err := cmd.Run(); err != nil {
		return nil, fmt.Errorf("dot: %w: %s", err, strings.TrimSpace(stderr.String()))
	}
	return &picture, nil
}
