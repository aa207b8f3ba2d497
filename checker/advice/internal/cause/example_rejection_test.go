package cause_test

import (
	"io/fs"
	"slices"
	"strings"
	"testing"

	"lockcheck/checker/advice"
	"lockcheck/checker/plan"
	"lockcheck/checker/verify/plantest"
	"lockcheck/specs"
)

func TestExampleOfASafeguardWithoutAParameterEndsWithTheRejectedWrite(t *testing.T) {
	edited := func(files fs.FS, name string, pairs ...string) *plan.Target {
		text := string(plantest.Must(fs.ReadFile(files, name)))
		for pair := range slices.Chunk(pairs, 2) {
			if !strings.Contains(text, pair[0]) {
				t.Fatalf("%s lacks %q", name, pair[0])
			}
			text = strings.ReplaceAll(text, pair[0], pair[1])
		}
		return plan.FromText("mine.murphi", text)
	}
	starter := func(pairs ...string) *plan.Target {
		return edited(specs.ShortModels(), "starter/starter.murphi", pairs...)
	}
	const guard, rejection = "GUARD = none | t >= newest", "storage rejects the late write"
	for _, c := range []struct {
		name, words, lastRule string
		model                 *plan.Target
	}{
		{"a token", "faults=pause=1", "Accept", starter(guard, "t >= newest")},
		{"a check of the lease", "faults=pause=1", "Accept", starter("if accepts(sent[c].token)", "if holds(c) & accepts(sent[c].token)")},
		{"fenced reads", "faults=pause=1", "Accept", starter(guard, "t >= newest", "WORKLOAD: write;", "WORKLOAD: rmw;", "READS: plain;", "READS: fenced;")},
		{"a rule with the role", "faults=pause=1", "Reject", edited(specs.ShortModels(), "textbook/ttl.murphi", "FENCED: GUARD != none;", "FENCED: true;", "note_reject(sent[c].stamp);", "")},
		{"no late write", "faults=none", "", starter(guard, "t >= newest")},
	} {
		p := plantest.Plan(c.model, c.words)
		q := plantest.Must(advice.Example(t.Context(), p, plantest.Must(plantest.Check(t.Context(), p))))
		if c.lastRule == "" {
			if q != nil && q.Name == rejection {
				t.Errorf("%s: the example is a rejection", c.name)
			}
			continue
		}
		if q == nil {
			t.Fatalf("%s: there is no example", c.name)
		}
		actors := map[string]bool{}
		for _, step := range q.Trace.Steps {
			actors[step.Actor] = true
		}
		last := q.Trace.Steps[len(q.Trace.Steps)-1]
		if q.Name != rejection || last.Rule != c.lastRule || slices.Contains(last.Calls, "note_accept") || !actors["A"] || !actors["B"] {
			t.Errorf("%s: %s", c.name, example(t, p))
		}
	}
}
