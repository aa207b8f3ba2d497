package main

import (
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/rogpeppe/go-internal/txtar"
)

func TestOnlyTestsThatTheTagCannotChangeAreOmitted(t *testing.T) {
	module, err := os.ReadFile("testdata/module.txtar")
	if err != nil {
		t.Fatal(err)
	}
	t.Chdir(t.TempDir())
	if err := txtar.Write(txtar.Parse(module), "."); err != nil {
		t.Fatal(err)
	}
	var want []string
	for _, match := range regexp.MustCompile(`func (\w+).* // runs in (\S+)`).FindAllStringSubmatch(string(module), -1) {
		want = append(want, match[2]+" "+match[1]+"\n")
	}
	slices.Sort(want)
	var got strings.Builder
	if err := printTests(&got); err != nil {
		t.Fatal(err)
	}
	if diff := cmp.Diff(strings.Join(want, ""), got.String()); diff != "" || want == nil {
		t.Errorf("-want +got:\n%s", diff)
	}
}

func TestAFailedListingIsAnError(t *testing.T) {
	t.Chdir(t.TempDir()) // no module
	if err := printTests(&strings.Builder{}); err == nil {
		t.Error("no error")
	}
}
