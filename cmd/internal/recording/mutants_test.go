package recording

import (
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"testing"
)

// mutants calls visit with a path and the text of the file for every way to
// change one field of a tree: to another value of its kind, to a value of
// another kind, away; and with one more field in every object and one more
// element in every list.
func mutants(t *testing.T, tree any, visit func(path string, text []byte)) {
	t.Helper()
	emit := func(path string) {
		text, err := json.Marshal(tree)
		if err != nil {
			t.Fatal(err)
		}
		visit(path, text)
	}
	var walk func(path string, v any, set func(any))
	walk = func(path string, v any, set func(any)) {
		others := []any{"other", nil, json.Number("77"), true}
		switch v := v.(type) {
		case string:
			others[0] = v + "x"
		case bool:
			others[3] = !v
		case json.Number:
			n, _ := v.Int64()
			others[2] = json.Number(fmt.Sprint(n + 1))
		case map[string]any:
			for _, name := range slices.Sorted(maps.Keys(v)) {
				inner := v[name]
				walk(fieldPath(path, name), inner, func(other any) { v[name] = other })
				delete(v, name)
				emit(fieldPath(path, name) + " gone")
				v[name] = inner
			}
			v["more"] = json.Number("1")
			emit(path + " with more")
			delete(v, "more")
		case []any:
			for i, inner := range v {
				walk(fmt.Sprintf("%s[%d]", path, i), inner, func(other any) { v[i] = other })
			}
			if len(v) > 0 {
				set(v[:len(v)-1])
				emit(path + " shorter")
				set(append(slices.Clone(v), v[len(v)-1]))
				emit(path + " longer")
				set(v)
			}
		}
		for _, other := range others {
			if path == "" {
				break // a file that is no object has no fields
			}
			if fmt.Sprintf("%T%v", other, other) != fmt.Sprintf("%T%v", v, v) {
				set(other)
				emit(fmt.Sprintf("%s = %s", path, node{value: other}))
				set(v)
			}
		}
	}
	walk("", tree, func(any) {})
}
