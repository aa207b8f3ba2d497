package request

import (
	"os"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
)

// Users see Request only as an alias in package verify, whose fields go doc does not show.
func TestManualListsEveryField(t *testing.T) {
	page, err := os.ReadFile("../../docs/reference/go-api.md")
	if err != nil {
		t.Fatal(err)
	}
	_, section, _ := strings.Cut(string(page), "\n## The request\n")
	section, _, _ = strings.Cut(section, "\n## ")
	var listed, fields []string
	for _, firstCell := range regexp.MustCompile("(?m)^\\| `[^|]*").FindAllString(section, -1) {
		listed = append(listed, regexp.MustCompile(`\w+`).FindAllString(firstCell, -1)...)
	}
	for _, f := range reflect.VisibleFields(reflect.TypeFor[Request]()) {
		if f.IsExported() && !f.Anonymous {
			fields = append(fields, f.Name)
		}
	}
	slices.Sort(listed)
	slices.Sort(fields)
	if diff := cmp.Diff(listed, fields); diff != "" {
		t.Errorf("docs/reference/go-api.md lists other fields than Request has (-page +type):\n%s", diff)
	}
}
