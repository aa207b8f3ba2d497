package regression_test

import (
	"io/fs"
	"strings"
	"testing"
	"testing/fstest"

	"lockcheck/checker"
	"lockcheck/checker/plan"
	"lockcheck/specs"
)

// A holder that watches its validity survives a delayed restart, but only if it counts the nodes
// that extend its keys.
func TestRedlockRenewalNeedsAMajority(t *testing.T) {
	const spec, part = "redlock.murphi", "part/redlock-renewal-steps.murphi"
	row := coreRow{args: "redlock --faults restart=1 --nodes 3 --timing bounded --renewal checked --restart delayed --watch-validity on"}
	files := fstest.MapFS{}
	for _, name := range []string{spec, part} {
		text, err := fs.ReadFile(specs.Files(), name)
		if err != nil {
			t.Fatal(err)
		}
		files[name] = &fstest.MapFile{Data: text}
	}
	correct := string(files[part].Data)

	for quorum, want := range map[string]checker.Verdict{"MAJORITY": checker.Safe, "MAJORITY - 1": checker.Unsafe} {
		files[part].Data = []byte(strings.ReplaceAll(correct, "MAJORITY", quorum))
		got, err := row.search(t, plan.FromFS(files, spec))
		if err != nil {
			t.Fatal(err)
		}
		if !strings.HasPrefix(got.verdict, want.String()) {
			t.Errorf("a renewal that needs %s nodes is %s, want %v", quorum, got.verdict, want)
		}
	}
}
