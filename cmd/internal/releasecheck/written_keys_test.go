package releasecheck

import (
	"encoding/json"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

// jsonReports has a command for each kind of report. Each writes it to standard output.
var jsonReports = []string{
	"check ttl --faults pause --format json",
	"check ttl --faults pause --format itf",
	"check ttl-fencing --faults pause --format json",
	"check ttl-fencing --faults none --clients any --format json",
	"check redis --ttl 10s --pause 20s --format json",
	"check redis --ttl 10s --pause 1s --job-time 1s --max-failover 1m --format json",
	"compare ttl ttl-fencing --faults none,pause --format json",
	"compare suite.yaml --format json",
	"compare suite.yaml --format events",
	"compare suite.yaml --format sarif",
	"explain redlock --faults restart --format json",
	"threshold redis --faults pause --format json",
	"list redis --format json",
}

const suiteOfReports = `version: 1
checks:
- {name: fails, protocol: ttl, faults: pause, expect: safe}
- {name: passes, protocol: ttl, faults: none, expect: safe}
`

// compareWrittenKeys notices a key that is still declared, but that today's program no longer writes.
func (c *comparison) compareWrittenKeys(t *testing.T) {
	for _, report := range jsonReports {
		t.Run(report, func(t *testing.T) {
			t.Parallel()
			dir := t.TempDir()
			noError(t, os.WriteFile(filepath.Join(dir, "suite.yaml"), []byte(suiteOfReports), 0o644))
			released := c.released.writtenKeys(t, dir, report)
			if len(released) == 0 {
				t.Fatal("the release writes no JSON")
			}
			requireKeys(t, released, c.today.writtenKeys(t, dir, report))
		})
	}
}

func requireKeys(t *testing.T, released, today map[string]bool) {
	t.Helper()
	for _, key := range slices.Sorted(maps.Keys(released)) {
		if !today[key] {
			t.Errorf("the key %s is lost", key)
		}
	}
}

// writtenKeys returns the paths of the keys in a command's output, such as .fix.command.
func (p program) writtenKeys(t *testing.T, dir, args string) map[string]bool {
	t.Helper()
	output, _ := p.command(t, dir, args).Output() // the exit status is a verdict
	keys := map[string]bool{}
	for decoder := json.NewDecoder(strings.NewReader(string(output))); decoder.More(); {
		var document any
		noError(t, decoder.Decode(&document))
		addKeys(keys, "", document)
	}
	return keys
}

// modelData are the keys of objects whose own keys are a model's names, which a correction may change.
var modelData = []string{"start", "states", "args", "values"}

func addKeys(keys map[string]bool, prefix string, value any) {
	switch value := value.(type) {
	case map[string]any:
		for key, member := range value {
			keys[prefix+"."+key] = true
			if !slices.Contains(modelData, key) {
				addKeys(keys, prefix+"."+key, member)
			}
		}
	case []any:
		for _, element := range value {
			addKeys(keys, prefix, element)
		}
	}
}
