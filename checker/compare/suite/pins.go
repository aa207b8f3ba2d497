package suite

import (
	"bytes"
	"errors"
	"path"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"go.yaml.in/yaml/v3"

	"lockcheck/checker/report"
)

// A Gate is what one file of a suite records about the config files of its own checks.
type Gate struct {
	File    string
	Exclude []string // with paths that begin as File does
	Pinned  bool
	Pins    []Pin
	// PinsVersion says which kinds of place their writer knew; see [report.Occurrence.Since]. It is 0 if the suite has none.
	PinsVersion int
}

// WithPins sets this key, since the pins alone do not show which kinds of place their writer knew.
// A suite without it has version 1.
const (
	pinsVersionKey = "pins-version"
	// PinsVersion is the one that this release writes.
	PinsVersion = report.PinsTried
)

// PinsVersionLine is the line that [WithPins] writes for it.
var PinsVersionLine = pinsVersionKey + ": " + strconv.Itoa(PinsVersion)

// A Pin records a place where the name of an option occurs.
type Pin struct {
	Protocol, File, Key string // File is relative to the suite
	Value                      // [Read], or [Ignored] and what stands there
	// LockKey is the key of the place's lock call, if any. It tells a call that has moved from another one.
	LockKey string
}

const lockKeyMark = ", key "

// Written returns the pin's text in a suite.
func (p Pin) Written() string {
	if p.LockKey == "" {
		return p.Text
	}
	return p.Text + lockKeyMark + p.LockKey
}

// The words with which a pin begins.
const (
	Read    = "read"
	Ignored = "ignored"
)

var pinPattern = regexp.MustCompile(`^(read(, key [^\n]+)?|ignored( [^\n]*)?)$`)

func (g *Gate) readExclude(r *reader) func(_, n *yaml.Node) {
	return func(_, n *yaml.Node) {
		r.list(n, "exclude", func(item *yaml.Node) {
			if v, ok := r.text(item, "exclude", valuePattern, "the name of a folder or file"); ok {
				g.Exclude = append(g.Exclude, path.Join(path.Dir(r.file), v.Text))
			}
		})
	}
}

func (g *Gate) readPins(r *reader) func(_, n *yaml.Node) {
	return func(_, n *yaml.Node) {
		g.Pinned = r.mapping(n, "pins", func(protocol, files *yaml.Node) {
			r.mapping(files, "pins", func(file, keys *yaml.Node) {
				r.mapping(keys, "pins", func(key, value *yaml.Node) {
					if v, ok := r.text(value, "pins", pinPattern, "read or ignored"); ok {
						text, lockKey, _ := strings.Cut(v.Text, lockKeyMark)
						g.Pins = append(g.Pins, Pin{protocol.Value, file.Value, key.Value, Value{text, r.at(key)}, lockKey})
					}
				})
			})
		})
	}
}

func (g *Gate) readPinsVersion(r *reader) func(_, n *yaml.Node) {
	return func(_, n *yaml.Node) {
		g.PinsVersion, _ = strconv.Atoi(n.Value)
		if g.PinsVersion < report.PinsLeases || g.PinsVersion > PinsVersion {
			r.fail(n, "%s: this lockcheck reads versions %d to %d, not %s", pinsVersionKey, report.PinsLeases, PinsVersion, valueOf(n))
		}
	}
}

const pinsComment = `# Each place where the name of an option occurs. The checks use the values that
# are read. The gate fails if a place appears or disappears, or an ignored one changes.
`

// WithPins returns the text of a valid suite with other pins, and their version. The rest keeps its bytes.
func WithPins(text []byte, pins []Pin) ([]byte, error) {
	docs, err := parse(bytes.ReplaceAll(text, []byte("\r\n"), []byte("\n")))
	if err != nil || len(docs) != 1 || docs[0].Content[0].Style == yaml.FlowStyle || docs[0].Content[0].Column != 1 {
		return nil, errors.New("the pins can be written only into a suite whose top-level keys each begin a line")
	}
	block := &yaml.Node{Kind: yaml.MappingNode}
	below(block, "pins")
	for _, p := range pins {
		*below(block, "pins", p.Protocol, p.File, p.Key) = yaml.Node{Kind: yaml.ScalarNode, Tag: "!!str", Value: p.Written()}
	}
	var encoded bytes.Buffer
	e := yaml.NewEncoder(&encoded)
	e.SetIndent(2)
	if err := errors.Join(e.Encode(block), e.Close()); err != nil {
		return nil, err
	}
	lines, written := strings.SplitAfter(strings.TrimSuffix(string(text), "\n")+"\n", "\n"), encoded.String()
	last := len(lines)
	if i := slices.IndexFunc(lines, func(line string) bool { return strings.TrimSpace(line) == "..." && line[0] == '.' }); i >= 0 { // it ends the document
		last = i
	}
	start, end := last, last
	keys := docs[0].Content[0].Content
	hasVersion := false
	for i := 0; i < len(keys); i += 2 {
		if version := keys[i+1]; keys[i].Value == pinsVersionKey {
			hasVersion = true
			lines[version.Line-1] = strings.Replace(lines[version.Line-1], version.Value, strconv.Itoa(PinsVersion), 1)
		}
		if keys[i].Value == "pins" {
			start = keys[i].Line - 1
			if i+2 < len(keys) {
				end = keys[i+2].Line - 1
			}
		}
	}
	end = start + len(withoutTrailingComments(lines[start:end]))
	if start == last {
		written = "\n" + pinsComment + written
	} else if written, err = withComments(written, strings.Join(lines[start:end], "")); err != nil {
		return nil, err
	}
	if !hasVersion { // below the pins, so that a comment above them stays with them
		written += PinsVersionLine + "\n"
	}
	if bytes.Contains(text, []byte("\r\n")) {
		written = strings.ReplaceAll(written, "\n", "\r\n")
	}
	if start == 0 && bytes.HasPrefix(text, []byte("\ufeff")) {
		written = "\ufeff" + written
	}
	return []byte(strings.Join(slices.Replace(lines, start, end, written), "")), nil
}

// below returns the node at some keys, and adds the mappings that are missing.
func below(n *yaml.Node, keys ...string) *yaml.Node {
	for _, key := range keys {
		i := 0
		for i < len(n.Content) && n.Content[i].Value != key {
			i += 2
		}
		if i == len(n.Content) {
			n.Content = append(n.Content, &yaml.Node{Kind: yaml.ScalarNode, Tag: "!!str", Value: key}, &yaml.Node{Kind: yaml.MappingNode})
		}
		n = n.Content[i+1]
	}
	return n
}
