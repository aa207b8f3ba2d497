package cli

import (
	"slices"
	"strings"

	"lockcheck/checker/advice"
	"lockcheck/checker/request"
	"lockcheck/out"
)

// checkOutputs is what a user asks check to show.
type checkOutputs struct {
	format  string   // on stdout
	reports []string // each as FORMAT=FILE
	quiet   bool     // suppresses only text on stdout
	brief   bool
	full    bool
	stats   bool
	failsOn bool // a caveat can change the exit status
}

// checkWork is what check must compute for its outputs.
type checkWork struct {
	quick       bool // a large search may end at any violation
	selected    bool // or once the selected properties are decided
	statusOnly  bool // nothing is written, so the report is not completed
	verdictOnly bool // the exit status needs no caveats either
	details     advice.Details
}

// workFor returns the work that the outputs of a request need.
func workFor(o checkOutputs, r request.Request) checkWork {
	var work checkWork
	needsWholeSearch := false
	written := o.formats()
	for _, f := range out.Formats() {
		if !slices.Contains(written, f.Name) {
			continue
		}
		needsWholeSearch = needsWholeSearch || f.Complete
		work.details.Repairs = work.details.Repairs || f.Repairs
		work.details.Branches = work.details.Branches || f.Branches
	}
	onlyText := o.format == "text" && len(o.reports) == 0
	work.details.Brief = onlyText && o.brief && !o.full && !o.stats
	work.details.FixBesideSafe = slices.Contains(written, "json")

	work.statusOnly = len(written) == 0
	work.verdictOnly = work.statusOnly && !o.failsOn

	switch {
	case r.RunDir != "":
	case work.statusOnly: // any violation decides the exit status
		work.quick = true
	case needsWholeSearch || o.stats || r.AllShortest || r.Next > 0:
	case len(r.Properties)+len(r.Invariants) == 0:
		work.quick = true
	case !slices.Contains(written, "json"): // with selected properties, JSON stays complete
		work.selected = true
	}
	return work
}

// formats returns the formats that are written, to stdout or to a file.
func (o checkOutputs) formats() (names []string) {
	if o.format != "text" || !o.quiet {
		names = append(names, o.format)
	}
	for _, spec := range o.reports {
		name, _, _ := strings.Cut(spec, "=")
		names = append(names, name)
	}
	return names
}
