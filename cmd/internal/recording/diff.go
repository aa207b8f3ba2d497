package recording

import (
	"bytes"
	"cmp"
	"maps"
	"reflect"
	"slices"

	"lockcheck/checker"
	"lockcheck/checker/report"
	"lockcheck/out"
)

// rewrite records a replayed run in r's format, so that the two files can be
// compared field by field.
func (r *Recording) rewrite(replayed *report.Report) (*Recording, error) {
	write := out.JSON
	if r.itf {
		write = out.ITF
	}
	var text bytes.Buffer
	if err := write(&text, replayed); err != nil {
		return nil, err
	}
	actual, err := Parse("the replayed run", text.Bytes(), "")
	if err != nil {
		return nil, &checker.InternalError{Model: replayed.Model.Name, Reason: err.Error()}
	}
	return actual, nil
}

// step returns the part of the file that describes step i; 0 is the start state.
func (r *Recording) step(i int) node {
	switch {
	case r.itf:
		return r.trace.index(i)
	case i == 0:
		return r.trace.field("start")
	}
	return r.trace.field("steps").index(i - 1)
}

// diff returns an error for the first statement of r that actual contradicts.
func (r *Recording) diff(actual *Recording) error {
	err := diffStated(r.head.field("config"), actual.head.field("config"))
	for i := range len(r.steps) + 1 {
		err = cmp.Or(err, diffNodes(r.step(i), actual.step(i)))
	}
	same := func(file, want node, names ...string) {
		for _, name := range names {
			err = cmp.Or(err, diffNodes(file.field(name), want.field(name)))
		}
	}
	same(r.root, actual.root, "vars")
	if r.property == "" {
		return err
	}
	same(r.root, actual.root, "verdict")
	same(r.entry, actual.entry, "name", "kind", "verdict", "depth")
	// For other kinds "why" is a message, whose wording depends on the release.
	if r.kind == "invariant" {
		same(r.head, actual.head, "why")
		same(r.trace, actual.trace, "why")
	}
	return err
}

// diffStated is like diffNodes, but ignores fields that the file omits.
func diffStated(file, want node) error {
	if _, ok := file.value.(map[string]any); !ok {
		return diffNodes(file, want)
	}
	for name, f := range file.fields() {
		if err := diffStated(f, want.field(name)); err != nil {
			return err
		}
	}
	return nil
}

// identifying keys are compared first: if one differs, the rest of the object
// describes something else.
var identifying = []string{"index", "path", "rule"}

// diffNodes returns an error for the first difference between two values.
func diffNodes(file, want node) error {
	if reflect.DeepEqual(file.value, want.value) {
		return nil
	}
	switch w := want.value.(type) {
	case map[string]any:
		if f, ok := file.value.(map[string]any); ok {
			for _, name := range slices.Concat(identifying, slices.Sorted(maps.Keys(w)), slices.Sorted(maps.Keys(f))) {
				if err := diffNodes(file.field(name), want.field(name)); err != nil {
					return err
				}
			}
		}
	case []any:
		if f, ok := file.value.([]any); ok {
			for i := range max(len(f), len(w)) {
				if err := diffNodes(file.index(i), want.index(i)); err != nil {
					return err
				}
			}
		}
	}
	return file.errorf("the file says %s, but the model gives %s", file, want)
}
