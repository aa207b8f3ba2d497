package baseline

import (
	"slices"
	"strings"

	"lockcheck/checker"
	"lockcheck/checker/report"
)

// The text of a cell names one violation or one mark, and so hides the next. For example, a fenced
// lock is granted twice by design, and its cell stays the same when it can also get stuck. So for a
// Go model, a baseline also stores all that the cell's search has found.

// Findings lists what the search of a Go model has decided, one clause on each line.
func Findings(r *report.Report) string {
	var lines []string
	for _, property := range r.Result.Properties {
		switch property.Decision {
		case checker.Holds:
			lines = append(lines, fact{upholds, property.Name}.String())
			if r.Config.Fair && property.Kind == "liveness" {
				lines = append(lines, fact{reachesFairly, property.Name}.String())
			}
		case checker.Violated:
			lines = append(lines, fact{violates, property.Name}.String())
		}
	}

	// A search that ends at its violations reaches the rest only by chance.
	if r.UpholdsSomething() {
		for _, cover := range r.Result.Covers {
			if cover.Reached {
				lines = append(lines, fact{reachesCover, cover.Name}.String())
			}
		}
		for _, step := range r.IdleSteps {
			lines = append(lines, fact{leavesIdle, step}.String())
		}
	}

	slices.Sort(lines)
	return strings.Join(slices.Compact(lines), "\n")
}

// factWords surround the name of a fact. They belong to the file format of a baseline.
var factWords = [...]struct{ before, after string }{
	leavesIdle:    {"leaves '", "' untested"},
	reachesCover:  {"reaches '", "'"},
	reachesHazard: {"reaches the hazard '", "'"},
	reachesFairly: {"uses Fair to rule out a livelock for '", "'"},
	upholds:       {"upholds ", ""},
	violates:      {"violates ", ""},
	isConstant:    {"cannot violate ", ""},
	unknownFact:   {"", ""},
}

func (f fact) String() string { return factWords[f.kind].before + f.name + factWords[f.kind].after }

// parseFindings reverses [Findings].
func parseFindings(text string) (facts []fact) {
	for _, line := range splitLines(text) {
		for kind, around := range factWords {
			name, begins := strings.CutPrefix(line, around.before)
			name, ends := strings.CutSuffix(name, around.after)
			if begins && ends {
				facts = append(facts, fact{factKind(kind), name})
				break
			}
		}
	}
	return facts
}
