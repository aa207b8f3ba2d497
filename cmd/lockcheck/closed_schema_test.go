package main

import (
	"encoding/json"
	"testing"
)

// closedSchema returns a schema that rejects unknown keys. Those of version 2 allow them, so that users
// can read what later releases write, but this release must describe all of its own.
func closedSchema(t *testing.T, text string) []byte {
	t.Helper()
	var schema any
	if err := json.Unmarshal([]byte(text), &schema); err != nil {
		t.Fatal(err)
	}
	closeObjects(schema)
	closed, err := json.Marshal(schema)
	if err != nil {
		t.Fatal(err)
	}
	return closed
}

func closeObjects(node any) {
	switch node := node.(type) {
	case []any:
		for _, child := range node {
			closeObjects(child)
		}
	case map[string]any:
		for _, child := range node {
			closeObjects(child)
		}
		// Without a type, the keys are only those of a condition.
		_, listsKeys := node["properties"]
		_, isKeyNamedType := node["type"].(map[string]any)
		isObject := listsKeys && node["type"] != nil && !isKeyNamedType
		if node["additionalProperties"] == true || isObject && node["additionalProperties"] == nil {
			node["additionalProperties"] = false
		}
	}
}
