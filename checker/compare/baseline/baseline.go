package baseline

import (
	"bytes"
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"

	"lockcheck/checker"
	"lockcheck/checker/report"
	"lockcheck/checker/report/words"
)

// Schema identifies the file format of a baseline.
const Schema = "lockcheck/baseline/v1"

// Baseline holds the stored verdicts and counts of a suite, or the cells of a table.
type Baseline struct {
	Schema string  `json:"schema"`
	Checks []Check `json:"checks"` // sorted by name

	// Uncompared names the checks whose states, transitions and depth were not
	// compared, because they were counted on a slice and the stored ones may not be.
	Uncompared []string `json:"-"`

	byName map[string]*Check // built on first use
}

// Check is the stored result of one check.
type Check struct {
	Name    string  `json:"name"`
	Verdict string  `json:"verdict"`
	Counts  *Counts `json:"counts"` // nil unless the result is reproducible
	// Gaps lists, separated by commas, the kinds of gap that make the verdict INCOMPLETE.
	Gaps string `json:"gaps,omitempty"`
	// JobUnder is the bound of a gap about the job's time.
	JobUnder string `json:"job_under,omitempty"`
	// Cell is set for a table: the verdict, with the violated property or the mark of a SAFE.
	Cell string `json:"cell,omitempty"`
	// Holds lists, separated by commas, the properties on which the cell of a table rests. For a
	// user's Murphi model, also in a suite, it lists all that hold and could have failed.
	Holds string `json:"holds,omitempty"`
	// Constant lists likewise the invariants of such a model that no rule can violate. It is nil for
	// other models, and in the baselines of release 0.9.0 and earlier.
	Constant *string `json:"constant,omitempty"`
	// Reaches has a line for each of [report.Report.ReachedHazards].
	Reaches string `json:"reaches,omitempty"`
	// Under holds the faults of the cell for a job that reads. Up to release 0.18.0, that had all of its table's.
	Under string `json:"under,omitempty"`
	// Findings are the [Findings] of a Go model's cell.
	Findings string `json:"findings,omitempty"`
}

// Counts are the statistics of a search.
type Counts struct {
	States      int64          `json:"states"`
	Transitions int64          `json:"transitions"`
	Depth       int            `json:"depth"`
	Traces      map[string]int `json:"traces"` // counterexample length by property
	Rules       []string       `json:"rules"`  // that fired, sorted
}

// OfSuite returns the baseline of a suite. Every check must have run.
func OfSuite(c *report.Comparison) (*Baseline, error) {
	b := &Baseline{Schema: Schema, Checks: []Check{}}
	for i := range c.Checks {
		k := &c.Checks[i]
		if k.Report == nil {
			return nil, fmt.Errorf("check %q has no result: %s", k.Name, k.Skipped)
		}
		if l := k.Report.Result.Limit; l != nil && l.Kind == checker.LimitInterrupt {
			return nil, fmt.Errorf("check %q was interrupted", k.Name)
		}
		if k.HasUnexpectedRunTimeError() {
			return nil, fmt.Errorf("check %q was not decided: %s", k.Name, report.CorrectRunTimeError)
		}
		b.Checks = append(b.Checks, storedCheck(k))
	}
	slices.SortFunc(b.Checks, func(x, y Check) int { return strings.Compare(x.Name, y.Name) })
	return b, nil
}

// storedCheck returns what a baseline records of a suite's check, which must have a report.
func storedCheck(k *report.Compared) Check {
	stored := Check{Name: k.Name, Verdict: k.Verdict(), Counts: countsOf(k.Report.Result), Reaches: strings.Join(k.Report.ReachedHazards, "\n")}
	stored.recordGaps(k.Report.Result)
	if isUsersMurphi(k.Report) {
		stored.recordProperties(k, holdingProperties(k.Report.Result))
	}
	return stored
}

// recordGaps stores the gaps because of which a result is INCOMPLETE.
func (c *Check) recordGaps(res *checker.Result) {
	if !res.HasGap() {
		return
	}
	var kinds []string
	for _, gap := range res.Gaps {
		kinds = append(kinds, string(gap.Kind))
		if gap.Kind == checker.GapJobTime {
			c.JobUnder = cmp.Or(gap.Bound, unknownBound)
		}
	}
	c.Gaps = strings.Join(slices.Compact(kinds), ",")
}

// unknownBound stands for a limit on the job's time that no search has found.
const unknownBound = "some limit"

// SearchedVerdict returns the stored verdict, or "safe" if only gaps have made it INCOMPLETE.
func (c Check) SearchedVerdict() string {
	if c.Gaps != "" {
		return words.Safe
	}
	return c.Verdict
}

func countsOf(res *checker.Result) *Counts {
	if res.CutShort() {
		return nil
	}
	n := &Counts{States: res.States, Transitions: res.Transitions, Depth: res.Depth, Traces: tracesOf(res), Rules: []string{}}
	for _, r := range res.Rules {
		if r.Taken > 0 {
			n.Rules = append(n.Rules, r.Name)
		}
	}
	slices.Sort(n.Rules)
	n.Rules = slices.Compact(n.Rules)
	return n
}

func tracesOf(res *checker.Result) map[string]int {
	steps := map[string]int{}
	for _, p := range res.Properties {
		if p.Decision == checker.Violated && p.IsShortest() { // another length says nothing about the model
			steps[p.Name] = p.Depth
		}
	}
	return steps
}

// Write writes the baseline as JSON. Equal results give equal bytes.
func (b *Baseline) Write(w io.Writer) error {
	enc := json.NewEncoder(w)
	enc.SetEscapeHTML(false)
	enc.SetIndent("", "  ")
	return enc.Encode(b)
}

// Parse parses what [Baseline.Write] wrote.
func Parse(text []byte) (*Baseline, error) {
	// The schema comes first: in another format, unknown fields are only a symptom.
	var head struct{ Schema string }
	switch err := json.Unmarshal(text, &head); {
	case err != nil && bytes.HasPrefix(bytes.TrimSpace(text), []byte("{")):
		return nil, invalidBaseline(text, err)
	case !strings.HasPrefix(head.Schema, "lockcheck/"): // quote nothing: the file may hold secrets
		return nil, fmt.Errorf("not a baseline, which is JSON with the schema %s", Schema)
	case head.Schema != Schema:
		return nil, fmt.Errorf("its schema is %q; this lockcheck reads %s", head.Schema, Schema)
	}
	dec := json.NewDecoder(bytes.NewReader(text))
	dec.DisallowUnknownFields()
	b := &Baseline{}
	if err := dec.Decode(b); err != nil {
		return nil, invalidBaseline(text, err)
	}
	seen := map[string]bool{}
	for i, c := range b.Checks {
		switch {
		case c.Name == "":
			return nil, fmt.Errorf("check %d has no name", i+1)
		case seen[c.Name]:
			return nil, fmt.Errorf("duplicate check %q", c.Name)
		case !slices.Contains([]string{words.Safe, words.Unsafe, words.Incomplete}, c.Verdict):
			return nil, fmt.Errorf("check %q has the verdict %q; want safe, unsafe or incomplete", c.Name, c.Verdict)
		}
		seen[c.Name] = true
	}
	return b, nil
}

// invalidBaseline adds the line to an error of package json.
func invalidBaseline(text []byte, err error) error {
	cause := strings.TrimPrefix(err.Error(), "json: ")
	var offset int
	if e, ok := errors.AsType[*json.SyntaxError](err); ok {
		offset = int(e.Offset) - 1
	} else if e, ok := errors.AsType[*json.UnmarshalTypeError](err); ok {
		offset, cause = int(e.Offset)-1, strings.TrimPrefix(e.Field+": unexpected "+e.Value, ": ")
	} else if key, ok := strings.CutPrefix(cause, "unknown field "); ok {
		offset = bytes.Index(text, []byte(key))
		cause += "; if a later release wrote the file, upgrade lockcheck"
	}
	return fmt.Errorf("line %d: invalid baseline: %s", 1+bytes.Count(text[:max(offset, 0)], []byte("\n")), cause)
}
