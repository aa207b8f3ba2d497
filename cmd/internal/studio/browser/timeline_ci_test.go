//go:build ci

package browser

import (
	"os"
	"strings"
	"testing"

	"github.com/chromedp/chromedp/kb"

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

func TestTheStoryAndTheTimelineHaveTheReconnect(t *testing.T) {
	b := open(t, inProgram(), "#v=1&protocol=zookeeper&session-timeout=10s&faults=pause=1&stop=pause&for=5s&tab=race", usual)
	b.says(".selected .reason", "the reconnect then takes 2.1 s")
	b.says(".selected .timeline .wait", "reconnect 2.1 s")
	b.exists(".other .row.fenced")
	if text := b.text(".other .reason, .other .caveat"); text != "" {
		t.Errorf("the side with the same schedule says: %s", text)
	}
}

func TestTwoSchedulesSayThatTheyDiffer(t *testing.T) {
	b := open(t, inProgram(), "#v=1&protocol=shedlock-redis&ttl=10s&faults=pause=1&stop=pause&for=15s&tab=race", usual)
	b.says(".other .caveat", "not the same schedule as without fencing")
	b.says(".stage .intro", "Without fencing: Client A")
	b.click(`[data-preset="race"]`)
	b.until(`$(".other:not(.stale) .row.fenced") && !$(".pane .caveat") && $(".stage .intro")?.textContent.startsWith("Client A")`)
}

func TestNoSideIsBlank(t *testing.T) {
	b := open(t, inProgram(), "", usual)
	b.verdict("unsafe")
	b.holdRequests(`url !== "api/inspect"`)
	b.choose("#protocol", "redis")
	b.says(".panes > :first-child", "Checking without fencing")
	b.says(".panes > :last-child", "Checking with fencing")
	b.shoot("race-waiting")
	b.eval("release()")
	b.until(`$$(".pane").length === 2 && !$(".placeholder")`)

	b.load("#v=1&protocol=mysql&faults=pause=1&stop=pause&for=15s&tab=race")
	b.says("#unplayable", "no lease TTL")
	b.says(".pane h2", "Example")
	b.until(`$(".timeline .span.fault")?.offsetWidth > 100`) // the idle timeout of hours does not set the scale
	b.shoot("race-mysql")
}

func TestAHarmlessClockJumpIsShown(t *testing.T) {
	const link = "#v=1&protocol=redlock&ttl=10s&nodes=3&faults=clock-jump=1&stop=none&jump=2s&jumps=1&tab="
	b := open(t, inProgram(), link+"redlock", usual)
	b.verdict("safe")
	b.says(".row .remark", "jumps ahead by 2 s")
	b.until(`$$(".node.jumped").length === 1`)
	b.press(kb.Home)
	b.until(`!$(".node.jumped")`)

	b.load(link + "race")
	b.says(".timeline .jump", "jump")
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
