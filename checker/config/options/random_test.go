package options

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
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

// TestRandomLayers compares two files with the one that Helm would merge from them. They have its readings,
// and others only for a part that has lost an option to the overlay.
func TestRandomLayers(t *testing.T) {
	r := rand.New(rand.NewPCG(1, 2))
	text := func(values map[string]any) string {
		data, _ := yaml.Marshal(values)
		return string(data)
	}
	readings := func(s scenario) (all []string, hasLost bool) {
		settings, _ := s.read(strings.Fields(s.args))
		for _, r := range settings.differentReadings() {
			all = append(all, phrase.Flags(r.Flags))
		}
		slices.Sort(all)
		return all, settings.Readings != nil && settings.Readings[0].part.view.dropped != nil
	}
	several := 0
	for range 300 {
		base, overlay := randomValues(r, 2, false), randomValues(r, 2, true)
		s := two("k8s-lease", ".yml", text(base), text(overlay), "")
		got, hasLost := readings(s)
		want, _ := readings(one(s.product, "a.yml", text(helmMerge(base, overlay)), ""))
		isMissing := func(flags string) bool { return !slices.Contains(got, flags) }
		if slices.ContainsFunc(want, isMissing) || len(got) != len(want) && !hasLost {
			t.Fatalf("%q: got %q, want %q", s.files, got, want)
		}
		several += min(1, max(0, len(want)-1))
	}
	if several < 10 {
		t.Errorf("only %d samples have several readings", several)
	}
}
