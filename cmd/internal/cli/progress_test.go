package cli_test

import (
	"bytes"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"lockcheck/cmd/internal/cli"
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
	if exit != cli.ExitIncomplete {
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
	if !strings.HasPrefix(known, "INCOMPLETE") || !strings.Contains(known, "safe from each of these: - a lost message") || strings.Contains(known, "Suggested") ||
		strings.Contains(open, "a lost message") || !strings.Contains(open, "a client pause") || !strings.Contains(open, "which settings to use") {
		t.Errorf("the partial result is\n%s", &stdout)
	}
}
