package cli_test

import (
	"bytes"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"lockcheck/cmd/internal/cli"
	"lockcheck/cmd/internal/cli/clitest"
	"lockcheck/model/effort"
)

// interrupter is a stderr that presses Ctrl-C when a text has appeared.
type interrupter struct {
	after   string
	presses chan struct{}

	mu      sync.Mutex
	text    strings.Builder
	pressed bool
}

func (w *interrupter) Write(b []byte) (int, error) {
	w.mu.Lock()
	w.text.Write(b)
	press := !w.pressed && strings.Contains(w.text.String(), w.after)
	w.pressed = w.pressed || press
	w.mu.Unlock()
	if press {
		w.presses <- struct{}{}
	}
	return len(b), nil
}

// A long threshold reports each fault when it is decided, and Ctrl-C keeps those in the result.
// The clock advances with each report of the search, so the machine's speed does not matter.
func TestInterruptedThresholdKeepsWhatIsKnown(t *testing.T) {
	effort.SkipBelow(t, effort.Extended)
	var stdout bytes.Buffer
	var ticks atomic.Int64
	stderr := &interrupter{after: "  loss: safe\n", presses: make(chan struct{})}
	exit := cli.Main(strings.Fields("threshold zookeeper --fencing --pause 15s --faults crash,stale-leader=1,delay --brief"), cli.Env{
		In: strings.NewReader(""), Out: &stdout, Err: stderr,
		Getenv:     func(string) string { return "" },
		Interrupts: func() (<-chan struct{}, func()) { return stderr.presses, func() {} },
		Now:        func() time.Time { return time.Unix(0, 0).Add(time.Duration(ticks.Add(1)) * cli.PlainPause) },
	})
	if exit != cli.ExitOK { // the requirement was decided before the advice
		t.Errorf("exit status %d", exit)
	}
	progress := stderr.text.String()
	for _, once := range []string{"Known so far (Ctrl-C stops", "  loss: safe\n"} {
		if strings.Count(progress, once) != 1 {
			t.Errorf("want %q once in\n%s", once, progress)
		}
	}
	result := strings.Join(strings.Fields(stdout.String()), " ")
	known, open, _ := strings.Cut(result, " Undecided ")
	if !strings.Contains(known, "The advice is incomplete") || !strings.Contains(known, "safe from each of these: - a lost message") || strings.Contains(known, "Suggested") ||
		strings.Contains(open, "a lost message") || !strings.Contains(open, "a client pause") || !strings.Contains(open, "which settings to use") {
		t.Errorf("the partial result is\n%s", &stdout)
	}
}

// Only its rhythm keeps this poll from seeing the open door, so no leap helps. A log says that before
// its first regular line is due.
func TestSlowPollIsNamedEarly(t *testing.T) {
	model := clitest.WriteModel(t, `
const TIMED: false;  --! timing
var door: 0..2; seen: boolean;
startstate begin door := 0; seen := false; end;
rule "Open"  --! delay [4501s, 4501s]
  door = 0 ==> begin door := 1; end;
rule "Lock"  --! delay [0, 0]
  door = 1 ==> begin door := 2; end;
rule "Look"  --! delay [2s, 2s]
  door != 2 ==> begin seen := door = 1; end;
invariant "unseen" !seen;
`)
	var stdout, stderr bytes.Buffer
	var ticks atomic.Int64
	env := clitest.Env(&stdout, &stderr)
	env.Now = func() time.Time { return time.Unix(0, 0).Add(time.Duration(ticks.Add(1)) * time.Millisecond) }
	cli.Main([]string{"check", model, "--timing", "bounded"}, env)
	first, _, _ := strings.Cut(stderr.String(), "\n")
	if !strings.HasPrefix(first, "This is slow") || !strings.Contains(first, `"Look"`) || !strings.HasPrefix(stdout.String(), "SAFE") {
		t.Errorf("stderr:\n%s\nstdout:\n%s", &stderr, &stdout)
	}
}
