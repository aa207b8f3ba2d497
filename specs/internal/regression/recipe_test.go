package regression_test

import (
	"os"
	"regexp"
	"strings"
	"testing"
	"testing/fstest"

	"lockcheck/checker/plan"
)

// The fencing guide's SQL, which is also the recipes', must accept the same reads and writes as the
// guard reject-lower. So with its comparisons in the guard's place, no count may change.
func TestGuideSQLIsTheModelsGuard(t *testing.T) {
	guide, err := os.ReadFile("../../../docs/guides/adopt-fencing.md")
	if err != nil {
		t.Fatal(err)
	}
	comparisons := regexp.MustCompile(`AND max_token (\S+) \$2`).FindAllStringSubmatch(string(guide), -1)
	if len(comparisons) != 2 {
		t.Fatalf("found %d comparisons, want those of a read and a write", len(comparisons))
	}
	edits := map[string]string{
		"& t >= mark[1] &":             "& mark[1] " + comparisons[0][1] + " t &",
		"        return t >= mark[r];": "        return mark[r] " + comparisons[1][1] + " t;",
	}

	for _, args := range []string{
		"ttl --faults pause,delay",
		"ttl --faults failover",  // a token repeats
		"ttl --faults restart=1", // tokens go back
		"ttl --faults duplicate",
		"etcd-go --faults pause",
		"kazoo --faults pause",
	} {
		row := coreRow{args: args + " --guard reject-lower --workload rmw --reads fenced --property no-lost-update"}
		model := libraryTarget(t, row.lock())
		want, err := row.search(t, model)
		if err != nil || want.verdict == "incomplete" {
			t.Fatalf("%s: %v, %v", args, want, err)
		}
		got, err := row.search(t, withEditedGuard(t, model, edits))
		if err != nil || got != want {
			t.Errorf("%s: the SQL gives %v (error: %v), and the model %v", args, got, err, want)
		}
	}
}

// withEditedGuard returns a copy of a model, with the replacements made in its storage guard.
func withEditedGuard(t *testing.T, model *plan.Target, edits map[string]string) *plan.Target {
	files := fstest.MapFS{}
	for _, source := range model.Peek().Sources {
		files[source.Name] = &fstest.MapFile{Data: []byte(source.Text)}
	}
	guard := files["part/guard.murphi"]
	for old, replacement := range edits {
		if strings.Count(string(guard.Data), old) != 1 {
			t.Fatalf("the guard does not contain %q once", old)
		}
		guard.Data = []byte(strings.Replace(string(guard.Data), old, replacement, 1))
	}
	return &plan.Target{Name: model.Name, Fsys: files, File: model.File, Entry: model.Entry}
}
