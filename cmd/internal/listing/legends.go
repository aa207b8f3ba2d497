package listing

import (
	"regexp"
	"slices"
	"strings"

	"lockcheck/model/murphi/syntax"
)

// A legend describes the values of one parameter. The library's specs have it as a table in a comment:
//
//	--   two-step  GET, compare, then DEL, not atomically
//	--   blind     DEL without comparing
type legend map[string]string

var legendRow = regexp.MustCompile(`^--   ([a-z][a-z-]*)  +(\S.*)`)

// legendsOf returns the legends of a model, and then those of its parts.
func legendsOf(model *syntax.Model) (legends []legend) {
	for _, source := range model.Sources {
		var current legend
		for line := range strings.Lines(source.Text) {
			row := legendRow.FindStringSubmatch(line)
			if row == nil {
				current = nil
				continue
			}
			if current == nil {
				current = legend{}
				legends = append(legends, current)
			}
			current[row[1]] = row[2]
		}
	}
	return legends
}

// legendFor returns the first legend that describes only these values, or nil. It looks at all rows,
// because several parameters have a value such as "absent".
func legendFor(values []string, legends []legend) legend {
	for _, l := range legends {
		if l.describesOnly(values) {
			return l
		}
	}
	return nil
}

func (l legend) describesOnly(values []string) bool {
	for value := range l {
		if !slices.Contains(values, value) {
			return false
		}
	}
	return true
}
