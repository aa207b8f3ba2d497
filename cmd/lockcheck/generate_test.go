package main

import (
	"maps"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// "go generate ./cmd/lockcheck" rewrites the generated parts of the manual, fastest first.
//
//go:generate go test ../internal/manualcheck -run ^TestCommandsPage$ -update
//go:generate go test ../internal/manualcheck -run ^TestProtocolsPage$ -update
//go:generate go test ../internal/manualcheck -run ^TestIndexOfRealBugs$ -update
//go:generate go test . -run ^TestReadmeTable$ -update
//go:generate go test . -run ^TestDocsShowCurrentOutput$ -update
//go:generate go test ../internal/manualcheck -run ^TestGallery$ -update
//go:generate go test ../internal/manualcheck -tags ci -run ^TestReadmePicture$ -update -v
//go:generate go test ../internal/manualcheck -run ^TestTolerancesPage$ -update
//go:generate go test ../internal/manualcheck -run ^TestCoreProofs$ -update
//go:generate go test ../../checker/plan -run ^TestTableOfProofs$ -update -timeout 1h

// go test succeeds if -run matches nothing, so a test that is renamed or moved
// would silently drop out of the command.
func TestGenerateNamesExistingTests(t *testing.T) {
	source, err := os.ReadFile("generate_test.go")
	noError(t, err)
	for line := range strings.Lines(string(source)) {
		if !strings.HasPrefix(line, "//go:generate") {
			continue
		}
		match := regexp.MustCompile(`go test (\S+) .*-run \^(\w+)\$`).FindStringSubmatch(line)
		if match == nil {
			t.Fatalf("no package and test in %q", line)
		}
		tests := strings.Join(slices.Collect(maps.Values(readFiles(t, match[1]+"/*_test.go"))), "")
		if !strings.Contains(tests, "\nfunc "+match[2]+"(") {
			t.Errorf("%s has no test %s", match[1], match[2])
		}
	}
}
