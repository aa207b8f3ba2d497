//go:build ci

package browser

import (
	"os"
	"strings"
	"testing"

	"lockcheck/model/effort"
)

func TestTimelineOfKubernetesLease(t *testing.T) {
	b := open(t, inProgram(), "", usual)
	b.choose("#protocol", "k8s-lease")
	b.says(".command", "lockcheck check k8s-lease")
	b.write("#for-text", "20")
	b.verdict("unsafe")
	for _, text := range []string{"lease of 15s", "lease ends", "paused for 20s", "acquires"} {
		b.says(".selected .timeline", text)
	}
	b.inView(`.selected .write.bad[data-client="A"]`, `.other .write.fenced[data-client="A"]`)
	b.shoot("timeline-k8s-lease")
	b.write("#for-text", "2")
	b.exists(`.selected .write.good[data-client="A"]`)
}

func TestShortPauseShowsTheWholeLease(t *testing.T) {
	b := open(t, inProgram(), "", usual)
	b.click(`[data-preset="safe"]`)
	b.says(".selected .timeline .lease", "5s of 10s")
	b.shoot("timeline-short-pause")
}

func TestCounterexampleReplacesAnImpossibleSchedule(t *testing.T) {
	b := open(t, inBrowser(), "", usual)
	b.choose("#protocol", "semaphore")
	b.click(`[name="stop"][value="delay"]`)
	b.says("#unplayable", "no delay fault")
	b.says(".pane h2", "Counterexample")
}

func TestTimelineOfAPlaygroundModel(t *testing.T) {
	effort.SkipBelow(t, effort.Extended)
	source, err := os.ReadFile("../engine/testdata/own.murphi")
	if err != nil {
		t.Fatal(err)
	}
	b := open(t, inBrowser(), playground+"&timing=bounded&faults=pause%3D1", usual)
	b.edit(strings.TrimSpace(string(source)))
	b.click("#check")
	b.verdict("unsafe")
	for _, text := range []string{"lease of 10s", "lease ends", "paused", "acquires"} {
		b.says(".timeline", text)
	}
	b.inView(".write.bad", ".write.good")
	b.shoot("timeline-playground")

	b.click("#options summary")
	b.write("#p-fencing", "1")
	b.verdict("safe")
	b.says(".pane h2", "One schedule")
	b.says(".timeline", "paused for 15s")
	b.exists(`.write.fenced[data-client="A"]`)
	b.shoot("timeline-playground-safe")
}
