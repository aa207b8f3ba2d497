package recording

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"iter"
	"maps"
	"regexp"
	"slices"
	"strconv"
	"strings"
)

// maxNesting limits the depth of a document. A state nests as deep as the
// model's types, plus a few levels.
const maxNesting = 64

// parseJSON parses one JSON document. Unlike json.Unmarshal it rejects duplicate
// keys, on which two readers of the file might disagree.
func parseJSON(data []byte) (node, error) {
	dec := json.NewDecoder(bytes.NewReader(data))
	dec.UseNumber()
	v, err := parseValue(dec, 0)
	if err == nil {
		if _, more := dec.Token(); more == io.EOF {
			return node{value: v, err: new(error)}, nil
		}
		err = errors.New("unexpected text after the document")
	}
	if errors.Is(err, io.EOF) || errors.Is(err, io.ErrUnexpectedEOF) {
		err = errors.New("unexpected end of file")
	}
	line := 1 + bytes.Count(data[:min(int(dec.InputOffset()), len(data))], []byte("\n"))
	return node{}, fmt.Errorf("line %d: invalid JSON: %w", line, err)
}

func parseValue(dec *json.Decoder, depth int) (any, error) {
	if depth > maxNesting {
		return nil, fmt.Errorf("nested more than %d levels deep", maxNesting)
	}
	t, err := dec.Token()
	if err != nil {
		return nil, err
	}
	switch t {
	case json.Delim('['):
		list := []any{}
		for dec.More() {
			v, err := parseValue(dec, depth+1)
			if err != nil {
				return nil, err
			}
			list = append(list, v)
		}
		_, err = dec.Token()
		return list, err
	case json.Delim('{'):
		object := map[string]any{}
		for dec.More() {
			name, err := dec.Token()
			if err != nil {
				return nil, err
			}
			key, _ := name.(string)
			if _, ok := object[key]; ok {
				return nil, fmt.Errorf("duplicate key %q", key)
			}
			if object[key], err = parseValue(dec, depth+1); err != nil {
				return nil, err
			}
		}
		_, err = dec.Token()
		return object, err
	}
	return t, nil
}

// A node is a JSON value and its path. Reading it as the wrong type returns a
// zero value and records an error, which the caller checks once at the end.
type node struct {
	path  string
	value any
	err   *error // the first error in the document
}

// missing is the value of a field or element that does not exist.
type missing struct{}

func (n node) exists() bool { return n.value != missing{} }

// failf records an error at n.
func (n node) failf(format string, args ...any) {
	if *n.err == nil {
		*n.err = n.errorf(format, args...)
	}
}

func (n node) errorf(format string, args ...any) error {
	if n.path == "" {
		return fmt.Errorf(format, args...)
	}
	return fmt.Errorf("%s: %s", n.path, fmt.Sprintf(format, args...))
}

// field returns a field of an object; the field need not exist.
func (n node) field(name string) node {
	object, _ := n.value.(map[string]any)
	v, ok := object[name]
	if !ok {
		v = missing{}
	}
	return node{fieldPath(n.path, name), v, n.err}
}

// index returns an element of a list; the element need not exist.
func (n node) index(i int) node {
	var v any = missing{}
	if list, _ := n.value.([]any); i < len(list) {
		v = list[i]
	}
	return node{fmt.Sprintf("%s[%d]", n.path, i), v, n.err}
}

var plainKey = regexp.MustCompile(`^[\w#-]+$`)

// fieldPath appends a key to a path, as .name or ["at[A].phase"].
func fieldPath(path, name string) string {
	switch {
	case !plainKey.MatchString(name):
		return path + "[" + strconv.Quote(name) + "]"
	case path == "":
		return name
	}
	return path + "." + name
}

// as returns n's value as a T, which want describes.
func as[T any](n node, want string) T {
	v, ok := n.value.(T)
	if !ok {
		n.failf("want %s, found %s", want, n)
	}
	return v
}

func (n node) text() string { return as[string](n, "a string") }

// fields iterates over an object in key order.
func (n node) fields() iter.Seq2[string, node] {
	return func(yield func(string, node) bool) {
		for _, name := range slices.Sorted(maps.Keys(as[map[string]any](n, "an object"))) {
			if !yield(name, n.field(name)) {
				return
			}
		}
	}
}

// items iterates over a list, until the document has an error.
func (n node) items() iter.Seq2[int, node] {
	return func(yield func(int, node) bool) {
		for i := range n.length() {
			if *n.err != nil || !yield(i, n.index(i)) {
				return
			}
		}
	}
}

func (n node) length() int { return len(as[[]any](n, "a list")) }

// scalar returns a string, number or boolean as a model prints it.
func (n node) scalar() string {
	switch v := n.value.(type) {
	case bool:
		return strconv.FormatBool(v)
	case json.Number:
		return v.String()
	}
	return as[string](n, "a string, number or boolean")
}

// optional is like scalar, but returns nil for null.
func (n node) optional() *string {
	if n.value == nil {
		return nil
	}
	return new(n.scalar())
}

// scalars reads an object of scalars.
func (n node) scalars() map[string]string {
	all := map[string]string{}
	for name, f := range n.fields() {
		all[name] = f.scalar()
	}
	return all
}

// String abbreviates the value for an error message.
func (n node) String() string {
	if !n.exists() {
		return "nothing"
	}
	var b strings.Builder
	enc := json.NewEncoder(&b)
	enc.SetEscapeHTML(false)
	_ = enc.Encode(n.value) // it was parsed from JSON
	text := []rune(strings.TrimSpace(b.String()))
	if len(text) > 60 {
		return string(text[:57]) + "..."
	}
	return string(text)
}
