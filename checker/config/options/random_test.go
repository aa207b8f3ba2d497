package options

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"strings"
	"testing"

	"go.yaml.in/yaml/v3"

	"lockcheck/checker/report/phrase"
)

// randomValues returns a chart's values with few names, so that two of them overlap.
func randomValues(r *rand.Rand, depth int, overlay bool) map[string]any {
	values := map[string]any{}
	duration := func() string { return fmt.Sprintf("%ds", 1+r.IntN(3)) }
	for range r.IntN(4) {
		var key string
		switch n := r.IntN(5); {
		case n < 2 && depth > 0:
			key = []string{"api", "web"}[n]
			values[key] = randomValues(r, depth-1, overlay)
		case n == 2:
			key = "args"
			values[key] = []any{[]string{"--v=", "--lease-duration="}[r.IntN(2)] + duration()}
		default:
			key = []string{"leaseDuration", "retryPeriod"}[n%2]
			values[key] = duration()
		}
		if overlay && r.IntN(6) == 0 {
			values[key] = nil
		}
	}
	return values
}

// helmMerge merges mappings, replaces all else, and deletes a key whose value is null.
func helmMerge(base, overlay map[string]any) map[string]any {
	merged := map[string]any{}
	maps.Copy(merged, base)
	for key, value := range overlay {
		switch value := value.(type) {
		case nil:
			delete(merged, key)
		case map[string]any:
			below, _ := base[key].(map[string]any)
			merged[key] = helmMerge(below, value)
		default:
			merged[key] = value
		}
	}
	return merged
}

// TestRandomLayers compares two files with the one that Helm would merge from them, and
// follows a random suggestion until no conflict is left.
func TestRandomLayers(t *testing.T) {
	r := rand.New(rand.NewPCG(1, 2))
	text := func(values map[string]any) string {
		data, _ := yaml.Marshal(values)
		return string(data)
	}
	outcome := func(s scenario) string {
		settings, err := s.read(strings.Fields(s.args))
		if err != nil && strings.Contains(err.Error(), "conflicts") {
			return "conflict"
		}
		return phrase.Flags(settings.Flags())
	}
	conflicts := 0
	for range 300 {
		base, overlay := randomValues(r, 2, false), randomValues(r, 2, true)
		s := two("k8s-lease", ".yml", text(base), text(overlay), "")
		got, want := outcome(s), outcome(one(s.product, "a.yml", text(helmMerge(base, overlay)), ""))
		if got != want {
			t.Fatalf("%q: got %q, want %q", s.files, got, want)
		}
		for step := 0; outcome(s) == "conflict"; step++ {
			_, err := s.read(strings.Fields(s.args))
			choices := suggestions(err)
			if len(choices) == 0 {
				break // one program may get both values
			} else if step == 2 { // there are two options
				t.Fatalf("%q with %s: %v", s.files, s.args, err)
			}
			s.args = strings.Join(choices[r.IntN(len(choices))], " ")
			if outcome(s) == "" {
				t.Fatalf("%q with %s gives no values", s.files, s.args)
			}
			conflicts++
		}
	}
	if conflicts < 10 {
		t.Errorf("only %d conflicts", conflicts)
	}
}
