package code_test

import (
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

// A server's setting can do harm if it is changed in the wrong way: appendonly in redis.conf empties
// the database. The catalogue and the manual have the tested instructions, so code only points there.
func TestCodePointsToServerInstructions(t *testing.T) {
	setting := regexp.MustCompile(`appendonly|appendfsync|maxmemory-policy|min-replicas|rpl_semi_sync|synchronous_standby_names|forceSync`)
	page := regexp.MustCompile(`docs/[\w/-]+\.md`)
	err := filepath.WalkDir(".", func(path string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() || strings.HasSuffix(path, "_test.go") {
			return err
		}
		text, err := os.ReadFile(path)
		if name := setting.Find(text); name != nil {
			t.Errorf("%s has its own instruction for %s", path, name)
		}
		for _, link := range page.FindAllString(string(text), -1) {
			if _, err := os.Stat("../../" + link); err != nil {
				t.Errorf("%s: %v", path, err)
			}
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
}
