package cli_test

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"lockcheck/checker/request"
	"lockcheck/checker/verify"
	"lockcheck/cmd/internal/cli/clitest"
	"lockcheck/cmd/internal/studio/engine"
	"lockcheck/model/effort"
	"lockcheck/out"
)

func TestFrontEndsAgree(t *testing.T) {
	effort.SkipBelow(t, effort.Extended)
	type row struct{ ttl, timing, detail string }
	rows := []row{{"10s", "any", "bounded"}, {"10s", "bounded", "margin"}, {"1m", "bounded", "margin"}}
	name := func(c row) string { return c.ttl + " " + c.timing }
	for _, c := range effort.NamedRows(t, rows, name, "10s any") {
		t.Run(name(c), func(t *testing.T) {
			must := func(err error) {
				t.Helper()
				if err != nil {
					t.Fatal(err)
				}
			}
			same := func(frontEnd string, want, got any) {
				t.Helper()
				if diff := cmp.Diff(want, got); diff != "" {
					t.Errorf("(-CLI +%s):\n%s", frontEnd, diff)
				}
			}
			args := []string{"check", "ttl", "--timing", c.timing, "--faults", "pause=1", "--ttl", c.ttl, "--work", "0s"}
			text := clitest.Run(t, args...).Out
			document := clitest.Run(t, append(args, "--format", "json")...).Out
			var result map[string]any
			must(json.Unmarshal([]byte(document), &result))
			if result[c.detail] == nil {
				t.Errorf("the result has no %s", c.detail)
			}

			r, err := verify.Check(t.Context(), "ttl", verify.Param("ttl", c.ttl), verify.Param("work", "0s"), verify.Faults("pause=1"), func(r *request.Request) { r.Timed = c.timing == "bounded" })
			must(err)
			var api strings.Builder
			must(out.Text(&api, r, out.TextOptions{}))
			same("API", text, api.String())
			api.Reset()
			must(out.JSON(&api, r))
			same("API", document, api.String())

			type check struct {
				Text, Command string
				Result        map[string]any
			}
			var studio check
			const request = `{"setup": {"protocol": "ttl", "params": {"ttl": %q, "work": "0s"}, "faults": "pause=1"}, "timing": %q, "explain": true}`
			response, _ := new(engine.Engine).Handle(t.Context(), "check", fmt.Appendf(nil, request, c.ttl, c.timing), func([]byte) {})
			must(json.Unmarshal(response, &studio))
			delete(result, "other_faults") // the page does not search for a fix beside a SAFE
			delete(studio.Result, "other_faults")
			same("studio", check{text, "lockcheck check " + r.Command, result}, studio)

			var exported engine.File
			const export = `{"format": "json", "setup": {"protocol": "ttl", "params": {"ttl": %q, "work": "0s"}, "faults": "pause=1"}, "timing": %q}`
			response, _ = new(engine.Engine).Handle(t.Context(), "export", fmt.Appendf(nil, export, c.ttl, c.timing), func([]byte) {})
			must(json.Unmarshal(response, &exported))
			var checked, saved map[string]any
			must(json.Unmarshal([]byte(document), &checked))
			must(json.Unmarshal([]byte(exported.Text), &saved))
			delete(saved, "run") // the one on screen
			same("studio's export", checked, saved)

			const suite = "version: 1\nchecks: [{name: a, protocol: ttl, durations: {ttl: %s, work: 0s}, faults: pause=1, timing: %s}]"
			file := filepath.Join(t.TempDir(), "suite.yaml")
			must(os.WriteFile(file, fmt.Appendf(nil, suite, c.ttl, c.timing), 0o644))
			var compared struct{ Checks []check }
			must(json.Unmarshal([]byte(clitest.Run(t, "compare", file, "--format", "json").Out), &compared))
			for _, key := range []string{c.detail, "findings", "conditions", "repairs", "work_limit", "single_fault_limit"} {
				delete(result, key) // a suite runs no further searches
				delete(compared.Checks[0].Result, key)
			}
			same("suite", []check{{"", r.Command, result}}, compared.Checks)
		})
	}
}
