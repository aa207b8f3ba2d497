package retell_test

import (
	"fmt"
	"strings"
	"testing"

	"lockcheck/model/interpreter"
	"lockcheck/model/interpreter/retell"
	"lockcheck/model/interpreter/runtest"
)

const renewedLease = `
var held, paused, cut: boolean;
startstate begin held := false; paused := false; cut := false; end;
rule "Acquire" !held ==> begin held := true; end;
rule "Renew" --! delay [0, 0] while held restarts "Expire"
  held & !paused ==> begin end;
rule "Expire" --! delay [0, 0]
  held ==> begin held := false; end;
rule "Pause" --! fault pause
  !paused ==> begin paused := true; end;
rule "Resume" paused ==> begin paused := false; end;
rule "Notice" --! delay [0, 0]
  paused & !cut ==> begin cut := true; end;
`

func TestTimers(t *testing.T) {
	m := runtest.Load(t, renewedLease)
	start, err := interpreter.StartStep(m, 0, false)
	if err != nil {
		t.Fatal(err)
	}
	run, err := interpreter.Replay(m, start, runtest.Steps(m, "Acquire Renew Pause Expire"), false)
	if err != nil {
		t.Fatal(err)
	}
	var got []string
	for _, c := range retell.Timers(run) {
		text := fmt.Sprintf("%s %d..%d", c.Rule.Name, c.From, c.To)
		for i, on := range []bool{c.Fired, c.Restarted, !c.Enabled, c.EndsFault} {
			if on {
				text += []string{" fired", " restarted", " disabled", " ends the fault"}[i]
			}
		}
		got = append(got, text)
	}
	const want = "Renew 1..2 fired restarted; Expire 1..2 restarted; Renew 2..4 disabled; Expire 2..4 fired; Resume 3..0 ends the fault; Notice 3..0"
	if strings.Join(got, "; ") != want {
		t.Errorf("got  %s\nwant %s", strings.Join(got, "; "), want)
	}
}
