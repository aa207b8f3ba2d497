package engine

import (
	"cmp"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"testing"

	"lockcheck/model/effort"
	"lockcheck/specs"
)

// onScreen returns the verdict and the run that the page shows for the request of an export.
func onScreen(t *testing.T, r ExportRequest) (*Check, *Run) {
	t.Helper()
	check := askFor[Check](t, OpCheck, CheckRequest{Setup: r.Setup, Timing: r.Timing, Properties: r.Properties, Brief: true, Example: r.Example})
	if r.Run != nil {
		return check, askFor[Run](t, OpRun, r.Run)
	}
	return check, cmp.Or(check.Run, check.Example)
}

// sayings returns the sentences of the steps in a run's view, or in a run of a JSON result.
func sayings(t *testing.T, run []byte) (all []string) {
	t.Helper()
	var parsed struct{ Steps []struct{ Say string } }
	if err := json.Unmarshal(run, &parsed); err != nil {
		t.Fatal(err)
	}
	for _, step := range parsed.Steps {
		all = append(all, step.Say)
	}
	return all
}

func TestExportsHoldTheVerdictAndTheRunOnScreen(t *testing.T) {
	setup := func(protocol, faults string) Setup {
		return Setup{Protocol: protocol, Params: map[string]string{"ttl": "10s", "max-pause": "15s", "job-time": "0s"}, Faults: faults}
	}
	paused := func(protocol string) *RunRequest {
		return &RunRequest{Setup: setup(protocol, ""), Script: Script{Stop: "pause", For: "15s"}}
	}
	type row struct {
		name, verdict, remark string
		request               ExportRequest
	}
	rows := []row{
		{"a schedule that a SAFE lock survives", "safe", "", ExportRequest{Setup: setup("ttl-fencing", "pause=1"), Timing: "bounded", Run: paused("ttl-fencing")}},
		{"a schedule beside an untimed SAFE", "safe", "", ExportRequest{Setup: Setup{Protocol: "ttl-fencing", Faults: "pause=1"}, Timing: "any", Run: paused("ttl-fencing")}},
		{"an example", "safe", "", ExportRequest{Setup: Setup{Protocol: "ttl-fencing", Faults: "pause=1"}, Timing: "any", Example: true}},
		{"a schedule that fails", "unsafe", "its own counterexample", ExportRequest{Setup: setup("ttl", "pause=1"), Timing: "bounded", Run: paused("ttl")}},
		{"a schedule outside a SAFE", "safe", "leaves out its fault", ExportRequest{Setup: Setup{Protocol: "ttl", Params: paramsOf("ttl=10s job-time=0s"), Faults: "none"}, Timing: "bounded", Run: paused("ttl")}},
		{"a paced counterexample", "unsafe", "", ExportRequest{Setup: setup("ttl", "pause=1"), Timing: "bounded"}},
	}
	// Each format repeats the check with its advice, which takes longest for a fenced lock.
	for _, c := range effort.NamedRows(t, rows, func(r row) string { return r.name }, "a schedule outside a SAFE", "a paced counterexample") {
		t.Run(c.name, func(t *testing.T) {
			check, run := onScreen(t, c.request)
			if check.Verdict != c.verdict || run == nil {
				t.Fatalf("the page shows %s with the run %v", check.Verdict, run)
			}
			steps, verdict := sayings(t, run.View), strings.ToUpper(c.verdict)
			export := func(format string) string {
				c.request.Format = format
				return askFor[File](t, OpExport, c.request).Text
			}

			page := export("html")
			_, data, _ := strings.Cut(page, `id="data">`)
			data, _, _ = strings.Cut(data, "</script>")
			if got := sayings(t, []byte(data)); !slices.Equal(got, steps) {
				t.Errorf("the HTML file has the steps %q, want %q", got, steps)
			}
			for _, want := range []string{"<title>" + verdict + ":", c.remark, check.Command} {
				if !strings.Contains(page, want) {
					t.Errorf("the HTML file lacks %q", want)
				}
			}

			if !effort.Includes(t, effort.Standard) { // the other formats
				return
			}
			var result struct {
				Verdict string
				Run     json.RawMessage
			}
			if err := json.Unmarshal([]byte(export("json")), &result); err != nil {
				t.Fatal(err)
			}
			if got := len(sayings(t, result.Run)); result.Verdict != c.verdict || got != len(steps) {
				t.Errorf("the JSON is %s with %d steps, want %d", result.Verdict, got, len(steps))
			}

			lastRow, nextRow := fmt.Sprintf("\n| %d | ", len(steps)), fmt.Sprintf("\n| %d | ", len(steps)+1)
			if text := export("md"); !strings.HasPrefix(text, "### "+verdict) || !strings.Contains(text, lastRow) || strings.Contains(text, nextRow) {
				t.Errorf("want %s and %d steps in:\n%s", verdict, len(steps), text)
			}
			var trace struct{ States []json.RawMessage }
			if err := json.Unmarshal([]byte(export("itf")), &trace); err != nil || len(trace.States) != len(steps)+1 {
				t.Errorf("the ITF has %d states for %d steps: %v", len(trace.States), len(steps), err)
			}

			title := "is SAFE"
			if len(run.Violations) > 0 {
				title = "is UNSAFE"
			}
			if picture := export("svg"); !strings.Contains(picture, title) {
				t.Errorf("the picture lacks %q: %.600s", title, picture)
			}
		})
	}
}

func TestASuiteHasTheSettingsAndTheVerdict(t *testing.T) {
	suite := askFor[File](t, OpExport, ExportRequest{Format: "suite", Setup: ttl("10s", "2s", "none"), Timing: "bounded"}).Text
	if !strings.Contains(suite, "durations:\n      job-time: ") || !strings.Contains(suite, "expect: safe") {
		t.Errorf("got:\n%s", suite)
	}
}

func TestAPictureOfASafeHasItsExample(t *testing.T) {
	fenced := strings.Replace(specs.Starter, "GUARD: none", "GUARD: fencing", 1)
	picture := askFor[File](t, OpExport, ExportRequest{Format: "svg", Setup: Setup{Source: fenced, Faults: "pause=1"}}).Text
	if !strings.Contains(picture, "is SAFE") || !strings.Contains(picture, "rejects") {
		t.Errorf("the picture lacks the verdict or the run: %.600s", picture)
	}
}
