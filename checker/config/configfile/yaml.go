package configfile

import (
	"errors"
	"io"
	"strconv"
	"strings"

	"go.yaml.in/yaml/v3"
)

var (
	errorLine = pattern(`^yaml: line (\d+): (.*)`)
	// The parser leaves out the number of the first line.
	firstLineError = pattern(`^yaml: ((?:found|did not find|mapping values|block sequence) .*)`)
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
			return nil, yamlError(text, err)
		}
		roots = append(roots, document.Content...)
	}
}

var tabIndent = pattern(`(?m)^ *\t`)

// yamlError repeats only the parser's fixed messages: the others quote the text.
func yamlError(text string, err error) error {
	line, cause := 0, "invalid YAML"
	if match := errorLine().FindStringSubmatch(err.Error()); match != nil {
		line, _ = strconv.Atoi(match[1])
		cause += ": " + match[2]
	} else if strings.Contains(err.Error(), "unknown anchor") {
		cause += ": an alias has no anchor"
	} else if match := firstLineError().FindStringSubmatch(err.Error()); match != nil {
		line, cause = 1, cause+": "+match[1]
	}
	if strings.Contains(cause, "tab character") || strings.Contains(cause, "cannot start any token") {
		// The parser may name the line on which the previous value began.
		ends := indexLines(text)
		for _, tab := range tabIndent().FindAllStringIndex(text, -1) {
			if n := ends.line(tab[0]); n == line || n > line && strings.Contains(cause, "tab character") {
				return syntaxError(n, "invalid YAML: a tab in the indentation; use spaces")
			}
		}
	}
	if strings.Contains(text, "{{") {
		cause += "; if it is a template, render it first"
	}
	return syntaxError(line, cause)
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
	return yamlTrees(inserted().ReplaceAllLiteralString(text, "$_.$_"))
}

// lineEnds blanks text and keeps the numbers of the lines after it.
func lineEnds(text string) string { return strings.Repeat("\n", strings.Count(text, "\n")) }
