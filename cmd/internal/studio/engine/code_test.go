package engine

import (
	"strings"
	"testing"
)

func TestCodeIncludesTheRecipe(t *testing.T) {
	for protocol, want := range map[string]struct{ first, recipe, recipeFor string }{
		"ttl-fencing": {"lock.go", "accounts.go", "redis"},
		"redis-py":    {"accounts.py", "accounts.py", "version-check"},
		"curator":     {"Accounts.java", "Accounts.java", "curator"},
		"pg-advisory": {"Accounts.java", "Accounts.java", "pg-advisory"}, // has no generated client
	} {
		c := askFor[Code](t, OpCode, CodeRequest{Setup: Setup{Protocol: protocol}})
		if c.Files[0].Name != want.first || c.Recipe == nil || *c.Recipe != (Recipe{want.recipe, want.recipeFor}) {
			t.Errorf("%s: first file %s, recipe %v; want %v", protocol, c.Files[0].Name, c.Recipe, want)
		}
	}
}

func TestCodeWarnsOfAFailover(t *testing.T) {
	for protocol, want := range map[string]bool{"ttl-fencing": true, "redisson": true, "python-etcd3": false, "etcd-go": false} {
		warning := askFor[Code](t, OpCode, CodeRequest{Setup: Setup{Protocol: protocol}}).Warning
		if want && !strings.Contains(warning, "a Redis failover") || !want && warning != "" {
			t.Errorf("%s: %q", protocol, warning)
		}
	}
}

func TestCodeSaysThatTheRecipeHasAnotherGuard(t *testing.T) {
	for protocol, want := range map[string]bool{"zkqueue": false, "zkqueue-fencing": false, "zkqueue-in-store": true} {
		notes := askFor[Code](t, OpCode, CodeRequest{Setup: Setup{Protocol: protocol}}).Notes
		if strings.Contains(strings.Join(notes, " "), "the recipe implements") != want {
			t.Errorf("%s: %q", protocol, notes)
		}
	}
}
