package regression_test

import (
	"flag"
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"

	"lockcheck/checker"
	"lockcheck/checker/plan"
	"lockcheck/checker/request"
	"lockcheck/checker/verdict"
	"lockcheck/checker/verify/plantest"
	"lockcheck/model/effort"
)

var update = flag.Bool("update", false, "rewrite the numbers in "+coreFile+", never the verdicts")

const (
	coreFile = "testdata/core-rows.txt"
	// coreStates ends the search of a model that a change has made far larger.
	coreStates = 20_000
)

// A coreRow is a small check of ttl, redlock or zkqueue, with its result.
type coreRow struct {
	args string // of lockcheck check
	want outcome
}

type outcome struct {
	verdict string // followed by the violated properties
	counts  string
	depths  string // of each violation, then of each cover
}

func (r coreRow) String() string {
	return strings.Join([]string{r.args, r.want.verdict, r.want.counts, r.want.depths}, " | ")
}

func (r coreRow) lock() string { return strings.Fields(r.args)[0] }

// headline returns the expected verdict with its most severe violation.
func (r coreRow) headline() string {
	words := strings.Fields(r.want.verdict)
	return strings.Join(words[:min(2, len(words))], " ")
}

func (r coreRow) request() request.Request {
	req := request.Request{Params: map[string]string{}, Limits: request.Limits{MaxStates: coreStates, Workers: 1}}
	for pair := range slices.Chunk(strings.Fields(r.args)[1:], 2) {
		switch name, value := strings.TrimPrefix(pair[0], "--"), pair[1]; name {
		case "faults":
			req.Faults = value
		case "property":
			req.Properties = append(req.Properties, value)
		case "timing":
			req.Timed = value == "bounded"
		default:
			req.Params[name] = value
		}
	}
	return req
}

func (r coreRow) search(t *testing.T, target *plan.Target) (outcome, error) {
	p, err := verdict.Plan(target, r.request())
	if err != nil {
		return outcome{}, err
	}
	report, err := plantest.TryOnly(t.Context(), p)
	if err != nil {
		return outcome{}, err
	}
	return outcomeOf(report.Result), nil
}

func outcomeOf(res *checker.Result) outcome {
	o := outcome{res.Verdict.String(), fmt.Sprintf("%d states, %d transitions", res.States, res.Transitions), "depths"}
	if res.Zones > 0 {
		o.counts += fmt.Sprintf(", %d zones", res.Zones)
	}
	for _, p := range res.Properties {
		if p.Decision == checker.Violated {
			o.verdict += " " + p.Name
			o.depths += fmt.Sprint(" ", p.Depth)
		}
	}
	for _, c := range res.Covers {
		if c.Reached {
			o.depths += fmt.Sprint(" ", c.Depth)
		} else {
			o.depths += " -"
		}
	}
	return o
}

func libraryTarget(t *testing.T, name string) *plan.Target {
	t.Helper()
	target, err := plan.Library(name)
	if err != nil {
		t.Fatal(err)
	}
	return target
}

func readCoreRows(t *testing.T) (rows []coreRow, text string) {
	t.Helper()
	data, err := os.ReadFile(coreFile)
	if err != nil {
		t.Fatal(err)
	}
	for line := range strings.Lines(string(data)) {
		if line = strings.TrimSpace(line); line == "" || line[0] == '#' {
			continue
		}
		cells := strings.Split(line, " | ")
		if len(cells) != 4 || len(strings.Fields(cells[0]))%2 == 0 {
			t.Fatalf("%s: want LOCK [--FLAG VALUE]... | VERDICT | COUNTS | DEPTHS, got %q", coreFile, line)
		}
		rows = append(rows, coreRow{cells[0], outcome{cells[1], cells[2], cells[3]}})
	}
	return rows, string(data)
}

// TestCoreRows detects unintended changes to the core models. TestMutants measures how well.
func TestCoreRows(t *testing.T) {
	rows, text := readCoreRows(t)
	for _, row := range effort.SampleRows(t, 8, rows, coreRow.headline) {
		switch got, err := row.search(t, libraryTarget(t, row.lock())); {
		case err != nil:
			t.Errorf("%s: %v", row.args, err)
		case *update && got.verdict == row.want.verdict:
			text = strings.Replace(text, row.String(), coreRow{row.args, got}.String(), 1)
		case got != row.want:
			t.Errorf("%s\ngot  %v\nwant %v", row.args, got, row.want)
		}
	}
	if *update {
		if err := os.WriteFile(coreFile, []byte(text), 0o644); err != nil {
			t.Fatal(err)
		}
	}
}
