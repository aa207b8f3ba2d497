package cli_test

import (
	"encoding/json"
	"fmt"
	"html"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"lockcheck/cmd/internal/cli/clitest"
	"lockcheck/cmd/internal/studio/engine"
	"lockcheck/model/effort"
)

// timedStep is a step as the studio's page receives it.
type timedStep struct{ Time, Say string }

func studioSteps(t *testing.T, operation, request string) []timedStep {
	t.Helper()
	type view struct{ Steps []timedStep }
	var response struct {
		View view
		Run  struct{ View view }
	}
	text, ok := new(engine.Engine).Handle(t.Context(), operation, []byte(request), func([]byte) {})
	if err := json.Unmarshal(text, &response); !ok || err != nil {
		t.Fatalf("%s: %v", text, err)
	}
	return append(response.View.Steps, response.Run.View.Steps...)
}

func TestOutputsShowTheSameRun(t *testing.T) {
	// The groups of each pattern are a step's number, its time and its words.
	outputs := map[string]*regexp.Regexp{
		"check --full":           regexp.MustCompile(`(?m)^ *(\d+)  \[(\S+)\] .*\n +(.*)`),
		"graph --format svg":     regexp.MustCompile(`>(\d+)\. at (\S+): ([^<]*)`),
		"graph --format mermaid": regexp.MustCompile(`: (\d+)\. at (\S+), (.*)`),
	}
	// Pictures add a token or a reason to a step's sentence, and name the key that a node deletes.
	opening := func(words string) string {
		return regexp.MustCompile(`^[\w']+( [\w']+){0,2}`).FindString(html.UnescapeString(words))
	}
	for name, lease := range map[string]string{"ttl": "ttl", "ttl-fencing": "ttl", "redlock": "ttl", "zkqueue": "session-timeout"} {
		if !effort.Includes(t, effort.Standard) && name != "ttl" {
			continue
		}
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			setup := fmt.Sprintf(`"setup": {"protocol": %q, "params": {%q: "10s", "max-pause": "15s"}, "faults": "pause=1"}`, name, lease)
			want, safe := studioSteps(t, "run", `{`+setup+`, "script": {"stop": "pause", "for": "15s"}}`), name == "ttl-fencing"
			var writes []int
			for i, step := range want {
				if strings.HasPrefix(step.Say, "storage ") {
					writes = append(writes, i)
				}
			}
			if len(writes) != 2 || want[writes[0]].Time != "10s" || want[writes[1]].Time != "15s" {
				t.Fatalf("want the rival's write at 10s and the old holder's at 15s: %v", want)
			}
			if !safe {
				if got := studioSteps(t, "check", `{`+setup+`, "timing": "bounded"}`); !slices.Equal(got, want) {
					t.Errorf("the studio's counterexample is\n%v, and its schedule\n%v", got, want)
				}
			}
			for command, pattern := range outputs {
				if safe && command == "check --full" { // the text of a SAFE has no run
					continue
				}
				text, last := clitest.Run(t, strings.Fields(command+" "+name+" --ttl 10s --pause 15s")...).Out, 0
				steps := pattern.FindAllStringSubmatch(strings.ReplaceAll(text, "<br/>", " "), -1)
				for _, step := range steps {
					n, _ := strconv.Atoi(step[1])
					if last = max(last, n); n > len(want) || opening(step[3]) != opening(want[n-1].Say) || milliseconds(step[2]) != milliseconds(want[n-1].Time) {
						t.Errorf("%s has %q, and the studio %v", command, step[0], want)
					}
				}
				const mostOnAnAxis = 20
				if last != writes[1]+1 || len(steps) < min(last, mostOnAnAxis) {
					t.Errorf("%s shows %d steps up to step %d, want them up to %d", command, len(steps), last, writes[1]+1)
				}
			}
		})
	}
}

// milliseconds rounds a time as pictures do.
func milliseconds(time string) string {
	seconds, err := strconv.ParseFloat(strings.Trim(time, "≈s"), 64)
	return fmt.Sprintf("%.3f %v", seconds, err)
}

func TestDataFormatsKeepTheShortestRun(t *testing.T) {
	effort.SkipBelow(t, effort.Standard)
	race := strings.Fields("check ttl --ttl 10s --pause 15s")
	text := strings.Join(strings.Fields(clitest.Run(t, race...).Out), " ")
	for _, want := range []string{"violated after 15 steps", "The shortest has 13 steps", "diverges at step 15"} {
		if !strings.Contains(text, want) {
			t.Errorf("want %q in %s", want, text)
		}
	}
	if steps := clitest.Check(t, race[1:]...).Rules("no-stale-write"); len(steps) != 13 {
		t.Errorf("JSON has the steps %v, want 13", steps)
	}
	var itf struct{ States []any }
	if err := json.Unmarshal([]byte(clitest.Run(t, append(race, "--format", "itf")...).Out), &itf); err != nil || len(itf.States) != 14 {
		t.Errorf("ITF has %d states, want 14: %v", len(itf.States), err)
	}
}

func TestMarkdownShowsThePacedRun(t *testing.T) {
	effort.SkipBelow(t, effort.Standard)
	for _, command := range []string{"check ttl", "compare ttl --expect safe --no-cache"} {
		got := clitest.Run(t, strings.Fields(command+" --ttl 10s --pause 15s --format md")...).Out
		if !strings.Contains(got, "15. at 15s, storage accepts") || !strings.Contains(got, "The shortest has 13") || strings.Contains(got, "violated after 13") {
			t.Errorf("%s: want a run of 15 steps that ends at 15s:\n%s", command, got)
		}
	}
}

func TestSafePictureShowsTheWholePause(t *testing.T) {
	if got := clitest.Run(t, "graph", "ttl", "--pause", "5s").Out; !strings.Contains(got, "at 5s: A resumes") {
		t.Error(got)
	}
}
