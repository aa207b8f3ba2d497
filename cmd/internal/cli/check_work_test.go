package cli

import (
	"testing"

	"lockcheck/checker/advice"
	"lockcheck/checker/request"
)

func TestWorkForOutputs(t *testing.T) {
	type (
		outputs = checkOutputs
		work    = checkWork
		details = advice.Details
	)
	var plain, named, added, checkpointed, allShortest, next request.Request
	named.Properties = []string{"no-stale-write"}
	added.Invariants = []string{"x < 2"}
	checkpointed.RunDir = "run"
	allShortest.AllShortest = true
	next.Next = 1
	advice := details{Repairs: true}
	forJSON := details{Repairs: true, FixBesideSafe: true}

	for _, c := range []struct {
		name    string
		outputs outputs
		request request.Request
		want    work
	}{
		{"text", outputs{format: "text"}, plain, work{quick: true, details: advice}},
		{"a picture", outputs{format: "svg"}, plain, work{quick: true}},
		{"a picture with branches", outputs{format: "dot"}, plain, work{quick: true, details: details{Branches: true}}},
		{"JSON", outputs{format: "json"}, plain, work{quick: true, details: forJSON}},
		{"text, and JSON in a file", outputs{format: "text", reports: []string{"json=a"}}, plain, work{quick: true, details: forJSON}},
		{"several formats", outputs{format: "text", reports: []string{"dot=a", "itf=b"}}, plain, work{details: details{Repairs: true, Branches: true}}},

		{"quiet", outputs{format: "text", quiet: true}, plain, work{quick: true, statusOnly: true, verdictOnly: true}},
		{"quiet, with --fail-on", outputs{format: "text", quiet: true, failsOn: true}, plain, work{quick: true, statusOnly: true}},
		{"quiet, with a property and --stats", outputs{format: "text", quiet: true, stats: true}, named, work{quick: true, statusOnly: true, verdictOnly: true}},
		{"quiet, with a run directory", outputs{format: "text", quiet: true}, checkpointed, work{statusOnly: true, verdictOnly: true}},
		{"quiet, with a report", outputs{format: "text", quiet: true, reports: []string{"svg=a"}}, plain, work{quick: true}},
		{"quiet Markdown", outputs{format: "md", quiet: true}, plain, work{quick: true, details: advice}},

		{"brief", outputs{format: "text", brief: true}, plain, work{quick: true, details: details{Repairs: true, Brief: true}}},
		{"brief, with a report", outputs{format: "text", brief: true, reports: []string{"md=a"}}, plain, work{quick: true, details: advice}},
		{"brief Markdown", outputs{format: "md", brief: true}, plain, work{quick: true, details: advice}},
		{"brief, with --full", outputs{format: "text", brief: true, full: true}, plain, work{quick: true, details: advice}},
		{"brief, with --stats", outputs{format: "text", brief: true, stats: true}, plain, work{details: advice}},

		{"a property", outputs{format: "text"}, named, work{selected: true, details: advice}},
		{"an invariant", outputs{format: "text"}, added, work{selected: true, details: advice}},
		{"a property in JSON", outputs{format: "json"}, named, work{details: forJSON}},
		{"a property in ITF", outputs{format: "itf"}, named, work{}},
		{"a run directory", outputs{format: "text"}, checkpointed, work{details: advice}},
		{"all shortest runs", outputs{format: "text"}, allShortest, work{details: advice}},
		{"the next run", outputs{format: "text"}, next, work{details: advice}},
	} {
		if got := workFor(c.outputs, c.request); got != c.want {
			t.Errorf("%s:\n got %+v\nwant %+v", c.name, got, c.want)
		}
	}
}
