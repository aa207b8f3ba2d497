package cli_test

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"lockcheck/cmd/internal/cli/clitest"
	"lockcheck/model/effort"
)

func TestRenamingRulesChangesOnlyTheirNames(t *testing.T) {
	effort.SkipBelow(t, effort.Extended)
	ruleName := regexp.MustCompile(`"([A-Z][a-z]\w*)"`)
	defaultOfRole := regexp.MustCompile(`^"(Acquire|Ask|Expire|EndSession|Write|Apply|Refuse|Serve|Pause|Freeze|Resume|Thaw|Renew|SendKeepAlive)"$`)
	requests := []string{"ttl-watchdog --faults loss", "etcd --faults loss", "zkqueue-herd --faults none --property no-herd"}
	for _, request := range effort.LargeRows(t, requests[:1], requests) {
		lock, flags, _ := strings.Cut(request, " ")
		file := filepath.Join(t.TempDir(), "mine.murphi")
		clitest.Run(t, "init", "--model", file, "--from", lock)
		check := append([]string{"check", file, "--brief"}, strings.Fields(flags)...)
		want := clitest.Run(t, check...).Out

		text, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		renamed := ruleName.ReplaceAllStringFunc(string(text), func(name string) string {
			if defaultOfRole.MatchString(name) {
				return name
			}
			return `"My` + name[1:]
		})
		if err := os.WriteFile(file, []byte(renamed), 0o644); err != nil {
			t.Fatal(err)
		}
		if got := clitest.Run(t, check...); got.Out != want || !strings.HasPrefix(want, "UNSAFE") {
			t.Errorf("%s: got\n%s%s\nwant\n%s", lock, got.Out, got.Err, want)
		}
	}
}
