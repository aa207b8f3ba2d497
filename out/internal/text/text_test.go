package text

import (
	"strings"
	"testing"

	"lockcheck/checker"
	"lockcheck/checker/report"
	"lockcheck/out/internal/describe"
	"lockcheck/out/internal/term"
)

func TestFlagsOfRisksFormOneColumn(t *testing.T) {
	r := &report.Report{Result: &checker.Result{Verdict: checker.Safe}, Exposure: &report.Exposure{Property: "p", Faults: []report.FaultEffect{
		{Kind: "partition", Outcome: report.Breaks, Flags: "--faults partition"},
		{Kind: "delay", Outcome: report.Breaks, From: "26.667s", Flags: "--delay 26.667s"},
		{Kind: "freeze", Outcome: report.Breaks, Flags: "--faults freeze=1 --max-pause 26.667s"},
		{Kind: "reap", Outcome: report.Breaks, Flags: "--faults partition,restart,renewal-stops,reap,freeze,duplicate"},
	}}}
	p := newPrinter(term.TextOptions{})
	p.risks(describe.AnswerOf(r))
	const want = `But outside this check:
  a network partition can violate p           --faults partition
  a delayed message of 26.667s can violate p  --delay 26.667s
  a suspended VM can violate p             --faults freeze=1 --max-pause 26.667s
  a deleted lock can violate p
      --faults partition,restart,renewal-stops,reap,freeze,duplicate`
	if got := strings.Join(p.lines, "\n"); got != want {
		t.Errorf("got\n%s\nwant\n%s", got, want)
	}
}
