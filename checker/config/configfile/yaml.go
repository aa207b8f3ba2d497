package configfile

import (
	"errors"
	"io"
	"sort"
	"strings"

	"go.yaml.in/yaml/v3"
)

// yamlTrees returns the root of each document.
func yamlTrees(text string) ([]*yaml.Node, error) {
	var roots []*yaml.Node
	for d := yaml.NewDecoder(strings.NewReader(text)); ; {
		var document yaml.Node
		err := d.Decode(&document)
		if errors.Is(err, io.EOF) {
			return roots, nil
		}
		if err != nil {
			return nil, err
		}
		roots = append(roots, document.Content...)
	}
}

// fixedMessage matches the parser's messages that do not quote the text. It leaves out the number of the first line.
var fixedMessage = pattern(`^yaml: (?:line \d+: (.*)|((?:found|did not find|mapping values|block sequence) .*))`)

// yamlError finds the line of a syntax error. The parser names the start of the enclosing block, if anything,
// so this looks for the shortest start of the text that has the same error.
func yamlError(text string, err error) error {
	lines := strings.SplitAfter(text, "\n")
	i := sort.Search(len(lines)-1, func(i int) bool {
		_, earlier := yamlTrees(strings.Join(lines[:i+1], ""))
		return earlier != nil && earlier.Error() == err.Error()
	})

	cause := "invalid YAML"
	if strings.HasPrefix(strings.TrimLeft(lines[i], " "), "\t") {
		return syntaxError(i+1, cause+": a tab in the indentation; use spaces")
	} else if match := fixedMessage().FindStringSubmatch(err.Error()); match != nil {
		cause += ": " + match[1] + match[2]
	} else if strings.Contains(err.Error(), "unknown anchor") {
		cause += ": an alias has no anchor"
	}
	return syntaxError(i+1, cause+"; correct it, or if it is a template, render it first")
}

var (
	directive = pattern(`(?m)^[ \t]*(?:\{\{-? ?/\*(?s:.*?)\*/ ?-?\}\}|\{\{[^{}]*\}\}|\{%.*?%\}|\{#.*?#\}|<%.*?%>|[ \t])+$`)
	inserted  = pattern(`\{\{.*?\}\}|<%.*?%>|\B@[\w.-]+@`)
)

// yamlOrTemplate also reads what is YAML only once Helm, Jinja, ERB or Maven has rendered
// it. It keeps every branch of a condition, so each of their values counts.
func (p *parser) yamlOrTemplate(text string) ([]*yaml.Node, error) {
	roots, err := yamlTrees(text)
	if err == nil {
		return roots, nil
	}
	p.branches = true
	text = directive().ReplaceAllStringFunc(text, lineEnds)
	text = inserted().ReplaceAllLiteralString(text, "$_.$_")
	if roots, err = yamlTrees(text); err != nil {
		return nil, yamlError(text, err)
	}
	return roots, nil
}

// lineEnds blanks text and keeps the numbers of the lines after it.
func lineEnds(text string) string { return strings.Repeat("\n", strings.Count(text, "\n")) }
