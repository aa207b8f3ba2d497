package cli_test

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"testing"

	"lockcheck/checker/advice"
	"lockcheck/checker/report"
	"lockcheck/checker/verify/plantest"
	"lockcheck/cmd/internal/cli"
	"lockcheck/cmd/internal/cli/clitest"
	"lockcheck/model/effort"
	"lockcheck/out"
)

// opening returns the words of a format's output before its details.
func opening(t *testing.T, format, output string) string {
	t.Helper()
	ends := map[string][]string{"text": {"\nDetails -"}, "md": {"\n---\n", "<details>"}, "html": {"<hr/>"}}[format]
	if format == "html" {
		_, output, _ = strings.Cut(output, "<body>")
	}
	for _, end := range ends {
		output, _, _ = strings.Cut(output, end)
	}
	if format == "md" || format == "svg" { // tags split lines, and enclose a dollar sign in Markdown
		output = markup.ReplaceAllString(output, " ")
	}
	return wordsOf(output)
}

func TestEachFormatOpensWithTheWholeAnswer(t *testing.T) {
	requests := []string{"ttl-fencing --faults clock-jump", "ttl --ttl 10s --pause 5s", "ttl --max-states 50"}
	for seed := range effort.Size(2, 8, 12, 300) {
		if args, ok := strings.CutPrefix(drawRequest(t, uint64(1660+seed)), "check "); ok {
			requests = append(requests, args)
		}
	}

	for _, args := range requests {
		t.Run(args, func(t *testing.T) {
			t.Parallel()
			p := planOf(t, args)
			p.Request.Quick = true
			p.Request.ShortAdvice = true
			if p.Request.MaxStates == 0 {
				p.Request.MaxStates = confirmStates
			}
			r, err := plantest.Check(t.Context(), p)
			if err == nil {
				err = advice.Complete(t.Context(), p, r, advice.Details{Repairs: true})
			}
			if err != nil {
				t.Fatal(err)
			}

			answer := out.AnswerOf(r.WithFaultlessRun()) // only the studio steps through the shortest run instead
			stated := slices.Concat([]string{strings.TrimPrefix(answer.Clause, "but "), answer.Exposed}, answer.Sentences, answer.Risks)
			for _, fact := range answer.Facts {
				stated = append(stated, fact.Texts...)
			}
			whole := wordsOf(strings.Join(stated, " "))

			for _, format := range out.Formats() {
				if !slices.Contains([]string{"text", "md", "html"}, format.Name) {
					continue
				}
				var text strings.Builder
				if err := format.Write(&text, r, out.TextOptions{}); err != nil {
					t.Fatal(err)
				}
				top := opening(t, format.Name, text.String())
				for i, sentence := range stated {
					words := wordsOf(sentence)
					got := strings.Count(top, words)
					findingsMayRepeat := len(answer.Flaws) > 0 || i == 0 // a step may also say what the headline does
					if sentence != "" && (got == 0 || got > strings.Count(whole, words) && !findingsMayRepeat) {
						t.Errorf("%s has %q %d times:\n%s", format.Name, sentence, got, top)
					}
				}
			}
		})
	}
}

func TestClaimOfSafetyHasItsConditions(t *testing.T) {
	const (
		atomic      = "storage checks the token atomically with every write"
		threadLocal = "the lock has thread_local=False, if another thread renews it"
		redisPy     = " redis-py --ttl 30s --renew 10s"
	)
	type claim struct{ command, formats, condition string }
	claims := []claim{
		{"check ttl-fencing --faults clock-jump", "text md html", atomic},
		{"check ttl-fencing --faults duplicate", "text md html", "The model leaves out duplicate responses and renewals"},
		{"check ttl-fencing --faults pause", "text md html", "the token comes from the script that sets the key, not from a later INCR"},
		{"check zkqueue-fencing --faults restart", "text md html", "the ensemble keeps its data"},
		{"check redlock --nodes 3 --faults failover", "text md html", "no node has a replica"},
		{"check ttl --ttl 10s --job-time 1s --pause 5s", "text md html", "latency (--travel)"},
		{"check redlock --nodes 3 --ttl 10s --job-time 1s --pause 5s", "text", "latency to storage (--travel)"},
		{"check ttl --ttl 30s --job-time 2m --renew 10s --faults none", "text md html", "renewals come in time"},
		{"check redlock --nodes 3 --ttl 8s --job-time 3s --clock-jump 2s", "text md html", "slow step outside the job (--work)"},
		{"check" + redisPy + " --pause 25s", "text md html", threadLocal},
		{"threshold" + redisPy + " --pause 5s", "text md", threadLocal},
		{"threshold" + redisPy + " --faults pause=1 --vary max-pause", "text", threadLocal},
		{"threshold redis-py --timeout 90s", "text md", "limits the search. The lease checked is 30s; set yours with --lock-timeout."},
		{"explain" + redisPy + " --faults pause,crash --brief", "text", threadLocal},
		{"explain ttl --brief", "text", atomic},
		{"explain ttl --ttl 30s --faults duplicate --brief", "text", "The model leaves out duplicate responses and renewals"},
		{"map redis-py --renew 10s --faults pause=1 --x ttl=20s..40s --y max-pause=1s..40s", "text svg", threadLocal},
	}
	command := func(c claim) string { return strings.Fields(c.command)[0] }
	for _, c := range effort.FewerRows(t, claims[:1], effort.EveryNth(t, 5, claims, command)) {
		t.Run(c.command, func(t *testing.T) {
			t.Parallel()
			for format := range strings.FieldsSeq(c.formats) {
				got := clitest.Run(t, strings.Fields(c.command+" --format "+format)...)
				if n := strings.Count(opening(t, format, got.Out), wordsOf(c.condition)); n != 1 {
					t.Errorf("%s opens with the condition %d times:\n%s%s", format, n, got.Out, got.Err)
				}
			}
		})
	}
}

func TestThresholdOpensAlikeInATerminalAndInAPipe(t *testing.T) {
	effort.SkipBelow(t, effort.Standard)
	// Only the long result lists the faults of the headline again, with their harm.
	withoutHeadlineFaults := strings.NewReplacer(
		"with the checked settings these can do harm a redis failover sentinel cluster a network partition", "also not safe")
	for _, command := range []string{"threshold ttl --ttl 30s --job-time 5s", "threshold ttl --vary ttl --pause 10s"} {
		brief, _, _ := strings.Cut(clitest.Run(t, strings.Fields(command+" --brief")...).Out, "\nMore ")
		long := clitest.Run(t, strings.Fields(command)...).Out
		if got, want := withoutHeadlineFaults.Replace(opening(t, "text", long)), wordsOf(brief); got != want {
			t.Errorf("%s:\npipe:     %s\nterminal: %s", command, got, want)
		}
	}
}

func TestFiguresHaveTheirConditionsInJSON(t *testing.T) {
	effort.SkipBelow(t, effort.Standard)
	const lock = " redis-py --ttl 30s --renew 10s "
	for _, command := range []string{
		"threshold" + lock + "--pause 5s",
		"explain" + lock + "--faults crash",
		"map redis-py --renew 10s --faults pause=1 --x ttl=20s..40s --y max-pause=1s..40s",
	} {
		got := clitest.Run(t, strings.Fields(command+" --format json")...)
		var result struct{ Conditions []report.Condition }
		if err := json.Unmarshal([]byte(got.Out), &result); err != nil {
			t.Fatalf("%s: %v\n%s", command, err, got.Err)
		}
		if !strings.Contains(fmt.Sprint(result.Conditions), "thread_local=False") {
			t.Errorf("%s has the conditions %v", command, result.Conditions)
		}
	}
}

func TestAnswersDenyNothingThatTheyUsed(t *testing.T) {
	effort.SkipBelow(t, effort.Standard)
	for command, denial := range map[string]string{
		"explain ttl --ttl 30s --faults clock-jump --brief":             "--max-jump",
		"explain redis --ttl 30s --job-time 20s --faults pause --brief": "has no effect",
	} {
		if got := clitest.Run(t, strings.Fields(command)...); got.Exit != cli.ExitUnsafe || strings.Contains(wordsOf(got.Out), wordsOf(denial)) {
			t.Errorf("%s: exit status %d, or it has %q:\n%s", command, got.Exit, denial, got.Out)
		}
	}
}
