package options

import (
	"fmt"
	"slices"

	"lockcheck/checker/config/configfile"
)

// hadValue reports whether a pin before version 5 has today's value of a setting. Such a pin may hold the
// digest of a whole value or line.
func (l located) hadValue(stored string) bool {
	line := l.in.line(l.Line)
	return slices.Contains([]string{
		"$" + l.Variable,
		configfile.Digest(fmt.Sprint(l.Variable, l.Value, l.Strings)),
		digestOf([]string{line}),
		digestOf([]string{lineComment.ReplaceAllString(line, "")}),
	}, stored)
}
