package clitest

import (
	"strings"
	"testing"
)

func TestCommandThatTouchesAFileIsNotShared(t *testing.T) {
	for command, want := range map[string]bool{
		"check ttl":                      true,
		"check ttl --brief --pause 5s":   true,
		"check":                          false,
		"check mine.murphi":              false,
		"check -":                        false,
		"check ttl -o r.json":            false,
		"check ttl -or.json":             false,
		"check ttl --report=json=r.json": false,
		"check ttl --config app.yaml":    false,
		"check ttl --run-dir run":        false,
		"init ttl":                       false,
	} {
		if got := dependsOnlyOnArguments(strings.Fields(command)); got != want {
			t.Errorf("%s: got %t", command, got)
		}
	}
}
