package cli

import (
	"path/filepath"
	"testing"
)

func TestVariableMovesTheCacheOnEverySystem(t *testing.T) {
	library, chosen := t.TempDir(), t.TempDir()
	asOnMacOS := func() (string, error) { return library, nil }
	for variable, want := range map[string]string{
		"":         filepath.Join(library, "lockcheck"),
		chosen:     filepath.Join(chosen, "lockcheck"),
		"relative": "",
	} {
		t.Setenv("XDG_CACHE_HOME", variable)
		if got := cacheFolder(asOnMacOS); got != want {
			t.Errorf("XDG_CACHE_HOME=%s: the cache is in %q, want %q", variable, got, want)
		}
	}
}
