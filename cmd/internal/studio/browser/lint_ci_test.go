//go:build ci

package browser

import (
	"bytes"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func TestLintAndTypes(t *testing.T) {
	if err := run(tools, "npm", "run", "lint"); err != nil {
		t.Error(err)
	}
}

func TestVendoredEditorMatchesTheLockFile(t *testing.T) {
	if err := run(tools, "npm", "run", "vendor"); err != nil {
		t.Fatal(err)
	}
	read := func(name string) []byte {
		data, err := os.ReadFile(name)
		if err != nil {
			t.Fatal(err)
		}
		return data
	}
	for _, name := range []string{"../web/vendor/codemirror.js", "../web/vendor/LICENSE.codemirror"} {
		if !bytes.Equal(read(name), read(filepath.Join(tools, name))) {
			t.Errorf("%s differs from its rebuild; run npm ci && npm run vendor", name)
		}
	}
	if strings.Contains(string(read("package-lock.json")), `"resolved"`) {
		t.Error("package-lock.json names a registry; install with --omit-lockfile-registry-resolved")
	}
}
