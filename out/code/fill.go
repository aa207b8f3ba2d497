package code

import (
	"regexp"
	"slices"
	"strings"
	"text/template"
)

// values are the data of a snippet. An empty value is false in a condition.
type values map[string]string

func (v values) guardIs(guards ...string) bool { return slices.Contains(guards, v["guard"]) }

// fill executes a snippet. A line with only an if, else or end action leaves no
// output; trim markers would also remove the blank lines and indentation around it.
func fill(snippet string, v values) (string, error) {
	snippet = regexp.MustCompile(`(?m)^\t*(«(?:if [^»]*|else|end)»)\n`).ReplaceAllString(snippet, "$1")
	t, err := template.New("").Delims("«", "»").Option("missingkey=error").Parse(snippet)
	if err != nil {
		return "", err
	}
	var b strings.Builder
	err = t.Execute(&b, v)
	return b.String(), err
}
