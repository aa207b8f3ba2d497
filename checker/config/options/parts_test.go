package options

import (
	"slices"
	"strings"
	"testing"
)

// A suite cannot store a line or a position, since edits move them.
func TestLineNames(t *testing.T) {
	const k8s = "k8s-lease"
	for _, s := range []scenario{
		one(k8s, "a.yml#L2", components, "api api.election"),
		one(k8s, "a.yml#L4", components, "web web.election"),
		one(k8s, "a.yml#L1", components, ""),
		one(k8s, "a.yml#L1", "all: [{leaseDuration: 20s, a: 1}]", "all"),
		one(k8s, "a.yml#L1", "L7: {leaseDuration: 20s}", ""),
		one(k8s, "a.yml", "api: {leaseDuration: 20s}", "web").and("b.yml#L1", "web: {leaseDuration: 20s}"),
	} {
		settings, files := s.request(strings.Fields(s.args))
		names := settings.LineNames(files, files[len(files)-1])
		slices.Sort(names)
		if got := strings.Join(slices.Compact(names), " "); got != s.want {
			t.Errorf("%s of %q: got %q, want %q", s.args, s.files, got, s.want)
		}
	}
}
