package cli_test

import (
	"encoding/json"
	"html"
	"io"
	"regexp"
	"slices"
	"strings"
	"testing"

	"lockcheck/checker"
	"lockcheck/checker/advice"
	"lockcheck/checker/compare/batch"
	"lockcheck/checker/compare/suite"
	"lockcheck/checker/plan"
	"lockcheck/checker/report"
	"lockcheck/checker/verify/plantest"
	"lockcheck/cmd/internal/cli/clitest"
	"lockcheck/model/effort"
	"lockcheck/out"
	"lockcheck/specs"
)

var nonWords = regexp.MustCompile(`[^\pL\pN]+`)

// wordsOf reduces a text to its words, which the wrapping and the escapes of each format leave alone.
func wordsOf(text string) string {
	text = strings.ReplaceAll(html.UnescapeString(text), "\u200b", "")
	return " " + strings.TrimSpace(nonWords.ReplaceAllString(strings.ToLower(text), " ")) + " "
}

func written(t *testing.T, write func(io.Writer) error) string {
	t.Helper()
	var b strings.Builder
	if err := write(&b); err != nil {
		t.Fatal(err)
	}
	return b.String()
}

// completed returns the result of a plan as the command line has it.
func completed(t *testing.T, p *plan.Plan) *report.Report {
	t.Helper()
	p.Request.Quick = true
	r, err := plantest.Check(t.Context(), p)
	if err != nil {
		t.Fatal(err)
	}
	if err := advice.Complete(t.Context(), p, r, advice.Details{Repairs: true}); err != nil {
		t.Fatal(err)
	}
	return r
}

func briefOf(t *testing.T, r *report.Report) string {
	t.Helper()
	return written(t, func(w io.Writer) error { return out.Text(w, r, out.TextOptions{Brief: true}) })
}

// formatsOfSafe returns a SAFE result in each format of a check, and of a suite that expects it.
func formatsOfSafe(t *testing.T, protocol string, p *plan.Plan, r *report.Report) map[string]string {
	t.Helper()
	check := suite.Check{Name: "one", Protocol: suite.Value{Text: protocol}, Request: p.Request, Expect: suite.Value{Text: "safe"}}
	b := batch.New(&suite.Suite{Checks: []suite.Check{check}}, batch.Options{})
	if err := b.Run(t.Context(), func(int) {}); err != nil {
		t.Fatal(err)
	}
	c := b.Comparison

	answer := out.AnswerOf(r)
	studio := []string{answer.Clause}
	for _, fact := range answer.Facts {
		studio = append(studio, fact.Texts...)
	}
	return map[string]string{
		"brief text":    briefOf(t, r),
		"long text":     written(t, func(w io.Writer) error { return out.Text(w, r, out.TextOptions{}) }),
		"Markdown":      written(t, func(w io.Writer) error { return out.Markdown(w, r) }),
		"HTML":          written(t, func(w io.Writer) error { return out.HTML(w, r) }),
		"studio":        strings.Join(studio, "\n"),
		"suite text":    written(t, func(w io.Writer) error { return out.ComparisonText(w, c, out.TextOptions{}) }),
		"suite summary": written(t, func(w io.Writer) error { return out.Summary(w, c) }),
		"suite JUnit":   written(t, func(w io.Writer) error { return out.JUnit(w, c) }),
	}
}

func TestEveryFormatHasEachConditionOfASafe(t *testing.T) {
	requests := []string{
		"redlock --ttl 8s --job-time 3s --clock-jump 2s --max-failover 9s",
		"etcd-go --clock-jump 1m --max-failover 61s",
		"ttl-fencing --faults reap",
		"../../../specs/starter/starter.murphi --fencing",
	}
	if !effort.Includes(t, effort.Standard) {
		requests = requests[2:] // the untimed ones
	}
	alwaysSafe := len(requests)
	for seed := range effort.Size(0, 10, 10, 150) {
		if args, isCheck := strings.CutPrefix(drawRequest(t, uint64(5000+seed)), "check "); isCheck {
			requests = append(requests, args)
		}
	}

	for i, args := range requests {
		t.Run(args, func(t *testing.T) {
			t.Parallel()
			p := planOf(t, args)
			p.Request.MaxStates = confirmStates
			r := completed(t, p)
			isSafe := r.Result.Verdict == checker.Safe
			if i < alwaysSafe && (!isSafe || r.Conditions() == nil) {
				t.Fatalf("want a SAFE with conditions:\n%s", briefOf(t, r))
			}
			if !isSafe {
				return
			}

			protocol, _, _ := strings.Cut(args, " ")
			for format, text := range formatsOfSafe(t, protocol, p, r) {
				for _, condition := range r.Conditions() {
					if condition.Defaults != nil && r.Work != nil { // its limit takes the place of that default
						condition.Defaults = new(condition.Defaults.Without(func(d report.Default) bool { return d.Flag == r.Work.Flag }))
					}
					if !states(text, condition) {
						t.Errorf("%s lacks %q:\n%.3000s", format, condition.Text, text)
					}
				}
			}
		})
	}
}

// states reports whether a text has a condition in any of its wordings. Each of some defaults may stand alone.
func states(text string, condition report.Condition) bool {
	text = wordsOf(text)
	has := func(wording string) bool { return wording != "" && strings.Contains(text, wordsOf(wording)) }
	if condition.Defaults != nil {
		return !slices.ContainsFunc(*condition.Defaults, func(d report.Default) bool { return !has(d.Flag) })
	}
	return has(condition.Text) || has(condition.Sentences) || has(condition.Gist)
}

func TestJSONListsTheConditions(t *testing.T) {
	effort.SkipBelow(t, effort.Standard)
	text := clitest.Run(t, "check", "zkqueue-fencing", "--faults", "restart", "--json").Out
	var result struct{ Conditions []report.Condition }
	if err := json.Unmarshal([]byte(text), &result); err != nil {
		t.Fatal(err)
	}
	const want = "the ensemble keeps its data"
	if n := len(result.Conditions); n == 0 || result.Conditions[n-1].Text != want {
		t.Errorf("the conditions are %+v, want %q last", result.Conditions, want)
	}
}

func TestConditionsOfATakeover(t *testing.T) {
	effort.SkipBelow(t, effort.Standard)
	var all strings.Builder
	for _, command := range []string{
		"compare redlock --ttl 8s --job-time 3s --clock-jump 2s --max-failover 9s --expect safe",
		"compare redis --fencing --ttl 8s --faults clock-jump --max-failover 9s --expect no-data-loss",
		"check etcd-go --clock-jump 1m --max-failover 61s --brief",
		"check kazoo --clock-jump 1m --max-failover 61s --brief",
	} {
		all.WriteString("$ lockcheck " + command + "\n" + clitest.Run(t, strings.Fields(command)...).Out + "\n")
	}
	requireTexts(t, "the results", all.String(), "every node is up", "no clock steps back", "etcd 3.5 or later", "ZooKeeper 3.4.11 or later")
	clitest.CompareGolden(t, "testdata/golden/conditions.txt", all.String())
}

var numberedStep = regexp.MustCompile(`(?m)^ *\d+\. `)

func TestBriefResultOfTheCatalogueHasItsRunAndEachConditionOnce(t *testing.T) {
	var entries []specs.Entry
	for _, name := range specs.KnownNames() {
		entry, _ := specs.Find(name)
		entries = append(entries, entry)
	}
	for _, entry := range sampleEntries(t, 20, entries, "ttl-fencing", "lock-file", "sqs") {
		t.Run(entry.Name, func(t *testing.T) {
			t.Parallel()
			r := completed(t, planOf(t, entry.Name))
			text := briefOf(t, r)

			if r.Result.Verdict == checker.Safe {
				if r.Qualifier.Mark == report.Restricted && entry.Assumes.IsRestriction && strings.Contains(oneLine(text), entry.Assumes.That) {
					t.Errorf("the restriction stands twice:\n%s", text)
				}
				for _, condition := range r.Conditions() {
					if n := strings.Count(wordsOf(text), wordsOf(condition.Text)); n != 1 {
						t.Errorf("%q stands %d times:\n%s", condition.Text, n, text)
					}
				}
				return
			}

			const wholeRun = 30
			first, _, _ := strings.Cut(text, "\nFinding 2")
			steps := len(r.Violation().Trace.Steps)
			if steps <= wholeRun && (len(numberedStep.FindAllString(first, -1)) < steps || strings.Contains(first, "The key steps")) {
				t.Errorf("want all %d steps:\n%s", steps, text)
			}
		})
	}
}

// Only a check finds out how long the work may take, so the others must say that it takes no time.
func TestSafeStatesItsWorkTimeOnce(t *testing.T) {
	const instant, limit = "no work time", "the work must take less than 7h59m40s"
	t.Chdir(t.TempDir())
	for command, want := range map[string]string{"check --brief": limit, "compare --brief": instant, "init": instant} {
		text := wordsOf(clitest.Run(t, strings.Fields(command+" mysql --pause 20s")...).Out)
		if !strings.Contains(text, want) || strings.Contains(text, instant) && strings.Contains(text, limit) {
			t.Errorf("%s: want only %q in %s", command, want, text)
		}
	}
}
