package engine

import (
	"path"
	"slices"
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
		if c.Files[0].Name != want.first || c.Recipe == nil || c.Recipe.File != want.recipe || c.Recipe.For != want.recipeFor {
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
		warning := askFor[Code](t, OpCode, CodeRequest{Setup: Setup{Protocol: protocol}, Language: "java"}).Recipe.Warning
		if strings.Contains(warning, "the recipe implements") != want {
			t.Errorf("%s: %q", protocol, warning)
		}
	}
}

func TestCodeHeadingsSayWhatEachFileDoes(t *testing.T) {
	for _, c := range []struct {
		protocol, language string
		fence              bool
		file, want         string
	}{
		{"ttl", "", true, "lock.go", "Fencing"},
		{"ttl", "", false, "lock.go", "Neither"},
		{"ttl", "python", true, "accounts.py", "A version check"},
		{"k8s-lease", "", true, "accounts.go", "A version check"},
		{"redisson", "", false, "Accounts.java", "Fencing"},
		{"redisson", "go", false, "lock.go", "Neither"},
		{"etcd-in-store", "", false, "store.go", "checks the lock"},
		{"pg-advisory", "", false, "Accounts.java", "the session"},
	} {
		files := askFor[Code](t, OpCode, CodeRequest{Setup{Protocol: c.protocol}, c.language, c.fence}).Files
		i := slices.IndexFunc(files, func(f CodeFile) bool { return f.Name == c.file })
		if i < 0 {
			t.Errorf("%+v: there is no such file", c)
		} else if !strings.Contains(files[i].Heading, c.want) {
			t.Errorf("%+v: the heading is %q", c, files[i].Heading)
		}
	}
}

func TestCodeOffersOnlyLanguagesThatExist(t *testing.T) {
	extensions := map[string]string{"go": ".go", "java": ".java", "javascript": ".mjs", "python": ".py"}
	for protocol, want := range map[string]int{"curator": 4, "redlock": 4, "terraform": 0} {
		languages := askFor[Code](t, OpCode, CodeRequest{Setup: Setup{Protocol: protocol}}).Languages
		if len(languages) != want {
			t.Errorf("%s has code in %v", protocol, languages)
		}
		for _, language := range languages {
			for _, f := range askFor[Code](t, OpCode, CodeRequest{Setup: Setup{Protocol: protocol}, Language: language.Name}).Files {
				if extension := path.Ext(f.Name); extension != extensions[language.Name] && extension != ".sql" {
					t.Errorf("%s in %s has %s", protocol, language.Name, f.Name)
				}
			}
		}
	}
}

func TestCodeOpensOnTheLocksOwnAndMarksTheRest(t *testing.T) {
	for protocol, want := range map[string]struct{ opens, generic string }{
		"ttl":           {"go", "java javascript python"},
		"redlock":       {"go", "java javascript python"},
		"zkqueue":       {"go", "javascript"},
		"zookeeper":     {"java", "javascript"},
		"kazoo":         {"python", "javascript"},
		"redis-py":      {"python", "java javascript python"},
		"laravel":       {"python", "java javascript python"},
		"k8s-lease":     {"go", "go java javascript python"},
		"dynamodb-lock": {"java", "go java javascript python"},
	} {
		c := askFor[Code](t, OpCode, CodeRequest{Setup: Setup{Protocol: protocol}})
		var generic []string
		for _, language := range c.Languages {
			if language.IsGeneric {
				generic = append(generic, language.Name)
			}
		}
		if c.Language != want.opens || strings.Join(generic, " ") != want.generic {
			t.Errorf("%s opens on %s, and has only generic code in %v; want %+v", protocol, c.Language, generic, want)
		}
	}
}

func TestOnlyAVersionCheckThatNobodyAskedForIsGeneric(t *testing.T) {
	for _, c := range []struct{ protocol, params, want string }{
		{"laravel", "", "accounts.go"}, // beside its generated client
		{"k8s-lease", "", "accounts.go"},
		{"etcd-go", "", ""},
		{"ttl", "guard=compare-version workload=rmw", ""},
	} {
		var generic []string
		for _, f := range askFor[Code](t, OpCode, CodeRequest{Setup: Setup{Protocol: c.protocol, Params: paramsOf(c.params)}, Language: "go"}).Files {
			if f.IsGeneric {
				generic = append(generic, f.Name)
			}
		}
		if strings.Join(generic, " ") != c.want {
			t.Errorf("%+v: the generic files are %v", c, generic)
		}
	}
}

func TestAFencedClientStandsBesideNoSubstitute(t *testing.T) {
	c := askFor[Code](t, OpCode, CodeRequest{Setup: Setup{Protocol: "zookeeper"}, Language: "go", Fence: true})
	if c.Recipe != nil || c.Files[0].Name != "lock.go" {
		t.Errorf("the first file is %s, and the recipe %+v", c.Files[0].Name, c.Recipe)
	}
}
