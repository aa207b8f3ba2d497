package out

import (
	"embed"
	"encoding/json"
	"slices"
	"strings"

	"lockcheck/out/internal/jsonout"
)

//go:embed schema/*.v1.json
var schemas embed.FS

//go:embed schema/v2-changes.json
var version2Changes []byte

// Schemas returns the names of the JSON Schemas: "result" for
// schema/result.v1.json, and so on.
func Schemas() []string {
	entries, _ := schemas.ReadDir("schema")
	var names []string
	for _, e := range entries {
		name, _, _ := strings.Cut(e.Name(), ".")
		names = append(names, name)
	}
	slices.Sort(names)
	return names
}

// SchemaText returns the JSON Schema of that name.
func SchemaText(name string) (string, bool) {
	text, err := schemas.ReadFile("schema/" + name + ".v1.json")
	return string(text), err == nil
}

// SchemaTextV2 returns the JSON Schema of version 2: that of version 1, open to new
// keys, with the changes in schema/v2-changes.json. Stored files have only version 1.
func SchemaTextV2(name string) (string, bool) {
	var schema map[string]any
	var changes map[string]map[string]any
	text, _ := SchemaText(name)
	text = strings.NewReplacer(`/v1"`, `/v2"`, ".v1.json", ".v2.json", `"additionalProperties": false`, `"additionalProperties": true`).Replace(text)
	if json.Unmarshal([]byte(text), &schema) != nil || json.Unmarshal(version2Changes, &changes) != nil || changes[name] == nil {
		return "", false
	}
	merge(schema, changes["all"])
	merge(schema, changes[name])
	var b strings.Builder
	err := jsonout.Encode(&b, schema)
	return b.String(), err == nil
}

// merge adds the keys of changes to a JSON object, recursively, and extends its lists.
func merge(object, changes map[string]any) {
	for key, change := range changes {
		switch old := object[key].(type) {
		case map[string]any:
			merge(old, change.(map[string]any))
		case []any:
			object[key] = append(old, change.([]any)...)
		default:
			object[key] = change
		}
	}
}
