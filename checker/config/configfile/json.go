package configfile

import (
	"encoding/json"
	"errors"
	"fmt"
	"strings"

	"go.yaml.in/yaml/v3"
)

// jsonTree converts valid JSON, some of whose escapes the YAML parser rejects.
func jsonTree(text string) []*yaml.Node {
	d := json.NewDecoder(strings.NewReader(text))
	d.UseNumber()
	open, ends := []*yaml.Node{{}}, indexLines(text)
	for {
		token, err := d.Token()
		if err != nil {
			return open[0].Content
		}
		parent, n := open[len(open)-1], scalar("", ends.line(int(d.InputOffset())))
		switch token {
		case json.Delim('}'), json.Delim(']'):
			open = open[:len(open)-1]
			continue
		case json.Delim('{'):
			n.Kind, open = yaml.MappingNode, append(open, n)
		case json.Delim('['):
			n.Kind, open = yaml.SequenceNode, append(open, n)
		case nil:
			n.Tag, n.Value = "!!null", "null"
		default:
			n.Value = fmt.Sprint(token)
		}
		parent.Content = append(parent.Content, n)
	}
}

var (
	jsonComment   = pattern(`("(?:[^"\\\n]|\\.)*")|//.*|/\*(?s:.*?)(?:\*/|\z)`)
	trailingComma = pattern(`"(?:[^"\\\n]|\\.)*"|,\s*[}\]]`)
)

// withoutComments removes comments and trailing commas, which .NET and others allow.
func withoutComments(text string) string {
	text = withoutMatches(text, jsonComment())
	return trailingComma().ReplaceAllStringFunc(text, func(match string) string { return strings.TrimPrefix(match, ",") })
}

func jsonError(text string) error {
	line := 0
	if invalid, ok := errors.AsType[*json.SyntaxError](json.Unmarshal([]byte(text), new(any))); ok {
		line = indexLines(text).line(int(invalid.Offset) - 1)
	}
	return syntaxError(line, "invalid JSON")
}
