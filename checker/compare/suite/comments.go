package suite

import (
	"errors"
	"regexp"
	"slices"
	"strings"

	"go.yaml.in/yaml/v3"
)

// withComments copies the comments and blank lines of an old YAML mapping into a new one. Those of
// a key that is gone stay where it was. It works on lines, because package yaml drops some comments.
func withComments(text, old string) (string, error) {
	old = strings.ReplaceAll(old, "\r\n", "\n")
	var from, to yaml.Node
	if err := errors.Join(yaml.Unmarshal([]byte(old), &from), yaml.Unmarshal([]byte(text), &to)); err != nil {
		return "", err
	}
	moved := map[int]int{}
	matchLines(from.Content[0], to.Content[0], moved)
	lines := strings.Split(text, "\n")
	var pending []string // since the last key that stays
	previous := 0        // the new line of that key
	for i, line := range strings.Split(strings.TrimSuffix(old, "\n"), "\n") {
		comment, content := commentOf(line), strings.TrimLeft(line, " \t")
		if n, stays := moved[i]; stays {
			above := max(slices.Index(pending, ""), 0) // a comment before a blank line is about the key above
			lines[previous] = strings.Join(slices.Concat(lines[previous:previous+1], pending[:above]), "\n")
			lines[n] = strings.Join(append(pending[above:], lines[n]+comment), "\n")
			pending, previous = nil, n
		} else if comment != "" || content == "" {
			pending = append(pending, strings.TrimSuffix(line, content)+strings.TrimSpace(comment))
		}
	}
	lines[previous] = strings.Join(slices.Insert(pending, 0, lines[previous]), "\n")
	return strings.Join(lines, "\n"), nil
}

// matchLines maps the lines of one mapping's keys to those of the same keys in another, counting from 0.
func matchLines(from, to *yaml.Node, moved map[int]int) {
	pairs := map[string][]*yaml.Node{}
	for pair := range slices.Chunk(to.Content, 2) {
		pairs[pair[0].Value] = pair
	}
	for old := range slices.Chunk(from.Content, 2) {
		if pair := pairs[old[0].Value]; pair != nil && pair[0].Style != yaml.LiteralStyle {
			moved[old[0].Line-1] = pair[0].Line - 1
			matchLines(old[1], pair[1], moved)
		}
	}
}

var quotedOrComment = regexp.MustCompile(`(?:^|[:,{?])\s*(?:"(?:\\.|[^"\\])*"|'(?:''|[^'])*')|((?:^|\s+)#.*)`)

// commentOf returns the comment that ends a line, with the space before it.
func commentOf(line string) string {
	if all := quotedOrComment.FindAllStringSubmatch(line, -1); all != nil {
		return all[len(all)-1][1]
	}
	return ""
}

// withoutTrailingComments drops the last lines that are blank or comments, because they belong to what follows.
func withoutTrailingComments(lines []string) []string {
	for len(lines) > 1 {
		if last := strings.TrimSpace(lines[len(lines)-1]); last != "" && last[0] != '#' {
			break
		}
		lines = lines[:len(lines)-1]
	}
	return lines
}
