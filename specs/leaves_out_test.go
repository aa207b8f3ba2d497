package specs

import (
	"io/fs"
	"strings"
	"testing"
)

// Word matching is for users' older files; the library says what it means.
func TestOmissionsNameTheirFaults(t *testing.T) {
	err := fs.WalkDir(Files(), ".", func(name string, d fs.DirEntry, err error) error {
		if err != nil || d.IsDir() {
			return err
		}
		text, err := fs.ReadFile(Files(), name)
		for line := range strings.Lines(string(text)) {
			if strings.HasPrefix(line, "--! leaves-out") && !strings.Contains(line, `" concerns `) {
				t.Errorf("%s: add `concerns KIND,...` or `concerns none` to %s", name, line)
			}
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
}
