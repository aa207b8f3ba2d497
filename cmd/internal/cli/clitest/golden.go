package clitest

import (
	"flag"
	"os"
	"testing"

	"github.com/google/go-cmp/cmp"
)

// Update is the flag -update.
var Update = flag.Bool("update", false, "rewrite golden files and generated pages; read the diff before committing it")

// CompareGolden compares text with a file, or rewrites the file under -update.
func CompareGolden(t *testing.T, file, text string) {
	t.Helper()
	if *Update {
		if err := os.WriteFile(file, []byte(text), 0o644); err != nil {
			t.Fatal(err)
		}
		return
	}
	want, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	if diff := cmp.Diff(string(want), text); diff != "" {
		t.Errorf("%s differs (-want +got); run the test with -update if that is meant:\n%s", file, diff)
	}
}

// CataloguePage returns the text of a page in docs/catalogue.
func CataloguePage(t *testing.T, name string) string {
	t.Helper()
	text, err := os.ReadFile("../../../docs/catalogue/" + name)
	if err != nil {
		t.Fatal(err)
	}
	return string(text)
}
