package main

import (
	"os"
	"regexp"
	"strings"
	"testing"
)

// The guide's commands need a repository, so a script runs them and the guide quotes it.
func TestDocsGateQuotesItsScript(t *testing.T) {
	script, err := os.ReadFile("testdata/script/gate.txtar")
	noError(t, err)
	guide := manual(t)["../../docs/guides/compare-in-ci.md"]
	blocks := regexp.MustCompile("(?s)```\\w+\n(.*?)```").FindAllStringSubmatch(guide, -1)
	if len(blocks) == 0 {
		t.Fatal("the guide has no examples")
	}
	for _, block := range blocks {
		for line := range strings.Lines(block[1]) {
			if !strings.Contains(string(script), line) {
				t.Errorf("gate.txtar lacks this line of the guide: %s", line)
			}
		}
	}
}
