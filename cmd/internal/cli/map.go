package cli

import (
	"github.com/spf13/cobra"

	"lockcheck/checker/advice"
	"lockcheck/checker/report"
	"lockcheck/checker/request"
	"lockcheck/out"
)

// mapOptions are the flags of map.
type mapOptions struct {
	requestFlags
	document
	x, y string
}

var mapFormats = []form[*report.Map]{
	{"text", out.MapText}, {"svg", plain(out.MapSVG)}, {"csv", plain(out.MapCSV)}, {"json", plain(out.MapJSON)},
}

func (a *app) mapCommand() *cobra.Command {
	o := &mapOptions{}
	cmd := &cobra.Command{
		Use:   "map PROTOCOL|FILE --x DURATION=A..B --y DURATION=A..B",
		Short: "Map the safe and unsafe values of two durations",
		Long: "map gives the timed verdict for every pair of values of two durations. If the\n" +
			"verdict is monotone in both, it checks only the border between safe and unsafe.\n" +
			"An axis has 60 values from A to B; A..B:30 has 30, and A..B:500ms has one every\n" +
			"500ms. In JSON, an unsafe cell has its command, the violated property and the\n" +
			"length of the counterexample.",
		Example: "  lockcheck map ttl-watchdog --faults pause=1 --x ttl=11s..60s \\\n" +
			"      --y max-pause=0s..60s\n" +
			"  lockcheck map ttl --x ttl=1s..60s --y max-pause=0s..60s:1s --faults pause=1 \\\n" +
			"      -o map.svg",
		Args: oneTarget,
		RunE: func(cmd *cobra.Command, args []string) error { return a.runMap(cmd, o, args[0]) },
	}
	f := cmd.Flags()
	f.SortFlags = false
	// cobra completes a flag of one letter only if that is its shorthand too.
	f.StringVarP(&o.x, "x", "x", "", "the horizontal duration and its `RANGE`: ttl=1s..60s")
	f.StringVarP(&o.y, "y", "y", "", "the vertical duration and its `RANGE`: max-pause=0s..60s:1s")
	o.addRequestFlags(cmd, request.Map)
	o.document.addFlags(cmd, namesOf(mapFormats), "output format")
	completeDurations(cmd, "x")
	completeDurations(cmd, "y")
	return cmd
}

func (a *app) runMap(cmd *cobra.Command, o *mapOptions, name string) error {
	p, err := a.plan(cmd, name, &o.requestFlags, o.quiet)
	if err != nil {
		return err
	}
	ctx, file, end, err := a.begin(o.output)
	if err != nil {
		return err
	}
	defer end()
	m, err := advice.Map(ctx, p, advice.Grid{X: o.x, Y: o.y, Traces: o.format == "json"})
	if err != nil {
		return a.specError(p, err)
	}
	a.exit = ExitOK
	if m.IsIncomplete() {
		a.exit = ExitIncomplete
	}
	return deliverAs(a, &o.document, file, mapFormats, m, false)
}
