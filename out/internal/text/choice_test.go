package text

import (
	"strings"
	"testing"

	"lockcheck/out/internal/describe"
	"lockcheck/out/internal/term"
)

func TestChoiceKeepsFourLocksSideBySide(t *testing.T) {
	row := func(label string, isFlags bool, texts ...string) describe.ChoiceRow {
		r := describe.ChoiceRow{Label: label}
		for _, text := range texts {
			r.Cells = append(r.Cells, describe.ChoiceCell{Text: text, IsFlags: isFlags})
		}
		return r
	}
	grid := &describe.ChoiceGrid{
		Columns: []string{"redisson", "pg-advisory", "dynamodb-lock", "shedlock-jdbc"},
		Rows: []describe.ChoiceRow{
			row("pause of 30s, job of 5m", false, "UNSAFE at 20s", "SAFE to 3600s", "UNSAFE at 15s", "UNSAFE"),
			row("passes with", true, "--lockWatchdogTimeout 55000", "--ttl 40s", "--leaseDuration 60 --safeTimeWithoutHeartbeat 20s --heartbeatPeriod 5", "--ttl 9m"),
		},
	}
	p := &matrixPrinter{printer: newPrinter(term.TextOptions{}), table: &describe.Table{Choice: grid}}
	p.choice()

	const want = `                      redisson       pg-advisory    dynamodb-lock  shedlock-jdbc
pause of 30s, job of 5m
                      UNSAFE at 20s  SAFE to 3600s  UNSAFE at 15s  UNSAFE
passes with           see below      --ttl 40s      see below      --ttl 9m
redisson passes with --lockWatchdogTimeout 55000
dynamodb-lock passes with --leaseDuration 60 --safeTimeWithoutHeartbeat 20s
  --heartbeatPeriod 5`
	if got := strings.Join(p.lines, "\n"); got != want {
		t.Errorf("got\n%s\nwant\n%s", got, want)
	}
}
