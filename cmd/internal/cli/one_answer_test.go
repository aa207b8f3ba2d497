package cli_test

import (
	"fmt"
	"html"
	"math/rand/v2"
	"regexp"
	"strings"
	"testing"

	"lockcheck/checker/advice"
	"lockcheck/checker/report"
	"lockcheck/checker/report/words"
	"lockcheck/checker/verify"
	"lockcheck/checker/verify/plantest"
	"lockcheck/cmd/internal/cli"
	"lockcheck/cmd/internal/cli/clitest"
	"lockcheck/model/effort"
	"lockcheck/model/gomodel"
	"lockcheck/out"
)

var (
	verdictLine    = regexp.MustCompile(`(?m)^(SAFE|UNSAFE|INCOMPLETE)  |bounded\)?,\s+it\s+is\s+(SAFE|UNSAFE)`)
	violatedAfter  = regexp.MustCompile(`([a-z-]+) is violated after (\d+) step`)
	lastStepInList = regexp.MustCompile(`(?m)^ *(\d+)\. [^\n]*(\n {5,}[^\n]*)*\[VIOLATION\]`)
)

// wantOneAnswer requires that each text of a report has one verdict, and that its headline, its first run
// and its picture are about the same property.
func wantOneAnswer(t *testing.T, r *report.Report) {
	t.Helper()
	rendered := map[string]string{}
	for _, format := range out.Formats() {
		if format.Name != "text" && format.Name != "md" && format.Name != "svg" {
			continue
		}
		var text strings.Builder
		if err := format.Write(&text, r, out.TextOptions{}); err != nil {
			t.Fatal(err)
		}
		rendered[format.Name] = text.String()
	}
	var brief strings.Builder
	if err := out.Text(&brief, r, out.TextOptions{Brief: true}); err != nil {
		t.Fatal(err)
	}

	for _, text := range []string{brief.String(), rendered["text"]} {
		if verdicts := verdictLine.FindAllString(text, -1); len(verdicts) != 1 {
			t.Errorf("the text has the verdicts %q:\n%s", verdicts, text)
		}
	}
	if r.Violation() == nil {
		return
	}

	runs := violatedAfter.FindAllStringSubmatch(rendered["text"], -1)
	if len(runs) != len(r.Flaws()) {
		t.Fatalf("the text has %d runs:\n%s", len(runs), rendered["text"])
	}
	property, steps := runs[0][1], runs[0][2]
	wording, ok := words.PropertyOf(r.Model.File, property)
	if !ok {
		t.Fatalf("package words does not describe %s", property)
	}

	for _, text := range []string{brief.String(), rendered["text"], strings.Replace(rendered["md"], "### UNSAFE:", "UNSAFE", 1)} {
		if !strings.HasPrefix(oneLine(text), "UNSAFE "+wording.Fails) {
			t.Errorf("the run violates %s, but the headline is another:\n%s", property, text)
		}
	}
	if last := lastStepInList.FindStringSubmatch(brief.String()); last != nil && last[1] != steps {
		t.Errorf("the long result has %s steps, but the brief one is:\n%s", steps, &brief)
	}

	// A timeline names the harm, and the other pictures the property.
	picture := html.UnescapeString(rendered["svg"])
	if !strings.Contains(picture, property+" is violated") && !strings.Contains(picture, "UNSAFE: "+wording.Fails) {
		t.Errorf("the run violates %s, but the picture is about something else:\n%s", property, picture)
	}
}

func TestLibraryResultHasOneAnswer(t *testing.T) {
	requests := []string{"redlock --fencing --nodes 3", "redis --ttl 60s", "redis --ttl 60s --faults failover"}
	for seed := range effort.Size(3, 3, 5, 30) {
		if args, ok := strings.CutPrefix(drawRequest(t, uint64(1000+seed)), "check "); ok {
			requests = append(requests, args)
		}
	}

	for i, args := range effort.SampleInputs(t, 4, requests) {
		t.Run(args, func(t *testing.T) {
			t.Parallel()
			p := planOf(t, args)
			p.Request.Quick = true
			p.Request.MaxStates = confirmStates
			p.Request.ShortAdvice = i%2 == 0 // without it, the report holds a timed result for JSON too
			r, err := plantest.Check(t.Context(), p)
			if err != nil {
				t.Fatal(err)
			}
			if err := advice.Complete(t.Context(), p, r, advice.Details{Repairs: true}); err != nil {
				t.Fatal(err)
			}
			wantOneAnswer(t, r)
		})
	}
}

// drawGoModel returns a counter with random steps and faults, whose properties each forbid one value.
func drawGoModel(seed uint64) *gomodel.Model[struct{ N int }] {
	type state = struct{ N int }
	const values = 6
	random := rand.New(rand.NewPCG(110, seed))
	m := gomodel.New("drawn", state{})

	for i := range 9 {
		from, to := random.IntN(values), random.IntN(values)
		enabled := func(s state) bool { return s.N == from }
		move := func(s *state) { s.N = to }
		if i < 6 {
			m.Step("A", fmt.Sprint("A takes step ", i), enabled, move)
		} else {
			m.Fault("pause", "A", fmt.Sprint("A takes pause ", i), enabled, move)
		}
	}
	for i, name := range []string{"no-stale-write", "grant-exclusion", "mutual-exclusion"} {
		m.Invariant(name, func(s state) bool { return s.N != values-1-i })
	}
	return m
}

func TestGoResultHasOneAnswer(t *testing.T) {
	withOtherHarm := 0
	for seed := range effort.Size[uint64](20, 80) {
		r, err := verify.CheckModel(t.Context(), drawGoModel(seed))
		if err != nil {
			t.Fatal(err)
		}
		wantOneAnswer(t, r)

		if !r.Faultless.Violated || r.Faultless.Property == r.Violation().Name {
			continue
		}
		withOtherHarm++
		var text strings.Builder
		if err := out.Text(&text, r, out.TextOptions{Brief: true}); err != nil {
			t.Fatal(err)
		}
		harm, _ := words.PropertyOf("", r.Faultless.Property)
		want := "Even without a fault, " + harm.Fails + `; see verify.Faults("none").`
		if r.FurtherFlaw(r.Faultless.Property) != nil {
			want = "Finding 2: " + harm.Fails + ". This happens without any fault"
		}
		if !strings.Contains(oneLine(text.String()), want) {
			t.Errorf("seed %d lacks %q:\n%s", seed, want, &text)
		}
	}
	if withOtherHarm == 0 {
		t.Error("no model has a second harm that needs no fault")
	}
}

func TestDurationsGetOneSentence(t *testing.T) {
	effort.SkipBelow(t, effort.Standard)
	const enough = "With a lease of 60s, a pause of 60s is enough. Give yours with --pause."
	cases := []timingCase{
		{"check redis --ttl 60s", cli.ExitUnsafe, enough, "12s"},
		{"check redis --brief", cli.ExitUnsafe, "All it takes is a client pause.", "30s"}, // nobody gave that lease
		{"check redis --ttl 60s --brief", cli.ExitUnsafe, "Limit " + enough, "bounded"},
		{"check redis --ttl 60s --format html", cli.ExitUnsafe, enough, "max-pause 12s"},
		{"check redis --ttl 60s --format json", cli.ExitUnsafe, `"bounded": {`, ""},
		{"check etcd --ttl 10s --brief", cli.ExitUnsafe, "a delay of 6.667s is enough. Give yours with --delay.", "bounded"},
		{"check redlock --ttl 30s --nodes 3 --brief", cli.ExitUnsafe, "With a lease of 30s and a job of 15s, a delay of 13.5s", ""},
		{"check redisson --job-time 2m --brief", cli.ExitUnsafe, "renewed every 10.1s, and a job of 2m, a pause of 19.9s is enough.", ""},
		{"check redis --ttl 60s --faults failover --brief", cli.ExitUnsafe, "", "Limit"},
		{"check k8s --ttl 30s --faults partition --brief", cli.ExitUnsafe, "ignores your durations, which may prevent this", ""},
	}
	for _, c := range effort.FirstRows(t, 2, cases, timingCase.outcome) {
		c.check(t, "")
	}
}

func TestSafeTriesOneMoreClient(t *testing.T) {
	effort.SkipBelow(t, effort.Standard)
	const warning = "But outside this check: one more client can overwrite data --clients "
	const inJSON = `"extra_client": { "flags": "--clients 3", "outcome": "breaks", "violated": "no-stale-write" }`
	cases := []timingCase{
		{"check zkqueue --recheck no --faults crash --clients 2 --brief", cli.ExitOK, warning + "3", ""},
		{"check FILE --clients 1 --faults pause", cli.ExitIncomplete, "use --clients 2", ""},
		{"check zkqueue --recheck no --faults crash --clients 2 --format json", cli.ExitOK, inJSON, ""},
		{"check zkqueue --faults crash", cli.ExitOK, "", "one more client"},
		{"check zkqueue --recheck no --faults crash --clients 2 --format md", cli.ExitOK, "one more client can overwrite data (--clients 3)", ""},
		{"check zkqueue --recheck no --faults crash --clients 2 --format html", cli.ExitOK, "one more client can overwrite data (--clients 3)", ""},
		{"check ttl-fencing --faults pause", cli.ExitOK, "", "one more client"}, // nobody queues
	}
	for _, c := range effort.FirstRows(t, 3, cases, timingCase.outcome) {
		c.check(t, clitest.HeartbeatFile)
	}
}

func TestFactStandsOnce(t *testing.T) {
	effort.SkipBelow(t, effort.Standard)
	for _, c := range []struct{ args, fact string }{
		{"check ttl --clients 1 --faults none --brief", "one client cannot race"},
		{"check redlock --nodes 3 --faults none", "clock jump can"},
		{"check ttl --faults pause", "an old holder"},
		{"check " + clitest.HeartbeatFile, "old holder overwrote a newer holder's data"},
	} {
		text := oneLine(clitest.Run(t, strings.Fields(c.args)...).Out)
		if n := strings.Count(text, c.fact); n != 1 {
			t.Errorf("%s says %q %d times:\n%s", c.args, c.fact, n, text)
		}
	}
}

func TestRemarkDoesNotSuggestTheCheckedFault(t *testing.T) {
	effort.SkipBelow(t, effort.Standard)
	cases := []timingCase{
		{"check sqs --faults duplicate", cli.ExitUnsafe, "", "see --faults duplicate"},
		{"check sqs --faults pause", cli.ExitUnsafe, "see --faults duplicate", ""},
		{"check redlock --faults clock-jump --nodes 3 --brief", cli.ExitUnsafe, "", "redlock-clock-jump"},
	}
	for _, c := range cases {
		c.check(t, "")
	}
}

func TestFixIsForTheHarmShown(t *testing.T) {
	effort.SkipBelow(t, effort.Standard)
	const usualFix = "Fix Fencing needs a token that always rises, and this lock has none. Use etcd or ZooKeeper with fencing."
	timingCase{"check redlock --fencing --nodes 3 --brief", cli.ExitUnsafe, usualFix, "First"}.check(t, "")
}

func TestLastRemainingFaultIsNamed(t *testing.T) {
	timingCase{"check ttl --brief", cli.ExitUnsafe, "or a replaced primary that still serves can overwrite data", "1 other fault"}.check(t, "")
}

func TestReassuranceClaimsOnlyWhatWasChecked(t *testing.T) {
	effort.SkipBelow(t, effort.Standard)
	timingCase{"check ttl-snowflake --brief", cli.ExitUnsafe, "a newer holder's data despite client crashes, delayed messages and client pauses.", "these faults"}.check(t, "")
	timingCase{"check ttl-fencing --workload rmw --faults pause --brief", cli.ExitUnsafe, "an update can be lost", "never overwrites"}.check(t, "")
}
