package cli

import (
	"strings"
	"testing"

	"lockcheck/out/code"
	"lockcheck/specs"
)

// Answers point to `lockcheck code NAME --part recipe` for these names.
func TestCatalogueNamesRecipesThatExist(t *testing.T) {
	entries, err := specs.Entries()
	if err != nil {
		t.Fatal(err)
	}
	for _, e := range entries {
		if e.Backend == "Redis" && e.Replacement.Recipe != "pg-advisory" {
			t.Errorf("%s has no replacement against a failover", e.Name)
		}
		for _, name := range []string{e.Recipe, e.Replacement.Recipe} {
			if name == "" {
				continue
			}
			file, found := code.Recipe(name)
			if owner, _ := specs.Find(name); !found || owner.Recipe != name {
				t.Errorf("%s: `code %s --part recipe` does not print that entry's own recipe", e.Name, name)
			} else if opening, _, _ := strings.Cut(file.Text, "import "); !strings.Contains(opening, "Conditions:") {
				t.Errorf("the recipe %s does not open with its conditions", name)
			}
		}
	}
}
