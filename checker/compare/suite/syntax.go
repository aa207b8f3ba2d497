package suite

import (
	"bytes"
	"io"
	"regexp"
	"sort"
	"strings"

	"go.yaml.in/yaml/v3"
)

// document parses a file, which must hold one YAML document.
func (r *reader) document(text []byte) *yaml.Node {
	docs, err := parse(text)
	switch {
	case err != nil:
		line, cause := diagnose(text, err)
		r.beyond(&yaml.Node{Line: line, Column: 1}, "invalid YAML: %s", cause)
	case len(docs) == 0:
		r.fail(&yaml.Node{Line: 1, Column: 1}, "the file is empty; a suite begins with version: 1")
	case len(docs) > 1:
		r.beyond(docs[1], "a second document begins here; a suite has only one")
	default:
		return docs[0].Content[0]
	}
	return nil
}

// parse returns up to two documents.
func parse(text []byte) ([]*yaml.Node, error) {
	var docs []*yaml.Node
	for dec := yaml.NewDecoder(bytes.NewReader(text)); len(docs) < 2; {
		doc := &yaml.Node{}
		if err := dec.Decode(doc); err == io.EOF {
			break
		} else if err != nil {
			return nil, err
		}
		docs = append(docs, doc)
	}
	return docs, nil
}

var (
	errorPrefix = regexp.MustCompile(`^yaml: (line \d+: )?`)
	tabIndent   = regexp.MustCompile(`^[ -]*\t`)
)

// diagnose finds the line and the likely cause of a syntax error. The parser
// names the start of the enclosing block, if anything, so diagnose looks for the
// shortest prefix of the file that gives the same error.
func diagnose(text []byte, err error) (line int, cause string) {
	const noBreakSpace = "the line contains a no-break space (U+00A0); use ordinary spaces"
	lines := bytes.SplitAfter(text, []byte("\n"))
	i := sort.Search(len(lines)-1, func(i int) bool {
		_, prefixErr := parse(bytes.Join(lines[:i+1], nil))
		return prefixErr != nil && prefixErr.Error() == err.Error()
	})
	cause = strings.ReplaceAll(errorPrefix.ReplaceAllString(err.Error(), ""), "\n", " ")
	switch {
	case tabIndent.Match(lines[i]):
		cause = "the line is indented with a tab; use spaces"
	case bytes.ContainsRune(lines[i], '\u00a0'):
		cause = noBreakSpace
	case i > 0 && bytes.Contains(lines[i-1], []byte(":\u00a0")): // noticed only at the next key
		return i, noBreakSpace
	case bytes.HasPrefix(lines[i], []byte("```")):
		cause = "remove the Markdown code fence"
	case strings.Contains(cause, "anchor '"): // the name may be a password that starts with *
		cause = "unknown anchor; quote a value that starts with *"
	case strings.Contains(cause, "expected key"), strings.Contains(cause, "'-' indicator"):
		cause += "; check the indentation"
	case strings.Contains(cause, "mapping values"):
		cause += `; check the indentation, and quote any value that contains ": "`
	}
	return i + 1, cause
}
