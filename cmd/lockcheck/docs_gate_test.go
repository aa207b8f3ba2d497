package main

import (
	"os"
	"regexp"
	"strings"
	"testing"
)

// Some examples need a repository or Helm, so a script runs them and the guides quote it. Their
// blocks have the languages shell and plaintext, which the test of the tutorials skips.
func TestDocsGateQuotesItsScript(t *testing.T) {
	script, err := os.ReadFile("testdata/script/gate.txtar")
	noError(t, err)
	pages := manual(t)
	gates := pages["../../docs/guides/compare-in-ci.md"]
	_, section, _ := strings.Cut(gates, "\n## Gate a pull request\n")
	section, _, _ = strings.Cut(section, "\n## ")

	for _, c := range []struct{ name, text, languages string }{
		{"Gate a pull request", section, `\w+`},
		{"compare-in-ci.md", gates, "shell|plaintext"},
		{"config-files.md", pages["../../docs/guides/config-files.md"], "shell|plaintext"},
	} {
		blocks := regexp.MustCompile("(?s)```(?:"+c.languages+")\n(.*?)```").FindAllStringSubmatch(c.text, -1)
		if len(blocks) == 0 {
			t.Errorf("%s has no examples", c.name)
		}
		for _, block := range blocks {
			for line := range strings.Lines(block[1]) {
				if !strings.Contains(string(script), line) {
					t.Errorf("gate.txtar lacks this line of %s: %s", c.name, line)
				}
			}
		}
	}
}
