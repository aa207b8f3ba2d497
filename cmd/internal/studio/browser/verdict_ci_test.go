//go:build ci

package browser

import (
	"errors"
	"fmt"
	"os/exec"
	"strings"
	"testing"

	"lockcheck/model/effort"
)

// watchGreen sets sawGreen whenever the page shows anything in the colour of SAFE.
const watchGreen = `window.isGreen = () => $$("main .verdict, main .pane *, main .panel *").some((e) => {
	const { color, backgroundColor, fill } = getComputedStyle(e);
	return [color, backgroundColor, fill].includes("rgb(0, 102, 74)");
});
new MutationObserver(() => { window.sawGreen ||= isGreen(); }).observe(document, { subtree: true, childList: true, attributes: true });`

// isUnsafe asks the command line. It exits with 3 if a SAFE needs the job time, which the page shows.
func isUnsafe(t *testing.T, args string) bool {
	t.Helper()
	output, err := exec.Command(program, strings.Fields("check --quiet --timing bounded "+args)...).CombinedOutput()
	exit, failed := errors.AsType[*exec.ExitError](err)
	if err != nil && (!failed || exit.ExitCode() == 2) {
		t.Fatalf("check %s: %v: %s", args, err, output)
	}
	return failed && exit.ExitCode() == 1
}

// settingsGrid returns links to the tabs that play a schedule, each with the same check for the command line.
func settingsGrid() (grid [][2]string) {
	add := func(tab, protocol, faults, schedule, flags string) {
		grid = append(grid, [2]string{fmt.Sprintf("#v=1&protocol=%s&faults=%s&%s&tab=%s", protocol, faults, schedule, tab), protocol + " --faults " + faults + " " + flags})
	}
	// Between the first and the last of a lock's pauses, the simple schedule ends well and another does not.
	for protocol, pauses := range map[string][]string{
		"redisson": {"19s", "20s", "25s", "45s"}, "k8s-lease": {"5s", "14s"}, "etcd": {"30s", "50s"}, "curator": {"30s"}, "patroni": {"25s"}, "ttl-second-command": {"45s"},
	} {
		for _, pause := range pauses {
			add("race", protocol, "pause=1", "stop=pause&for="+pause, "--max-pause "+pause)
		}
	}
	for _, faults := range []string{"pause=1", "pause=1,failover"} {
		for _, guard := range []string{"none", "reject-lower"} {
			add("race", "ttl", faults, "stop=pause&for=5s&guard="+guard, "--max-pause 5s --guard "+guard)
		}
	}
	add("race", "redisson", "delay=1", "stop=delay&for=25s", "--max-delay 25s")
	add("redlock", "redlock", "none", "stop=none", "")
	for _, jumps := range []int{1, 2, 3} {
		for _, jump := range []string{"1s", "15s"} {
			add("redlock", "redlock", fmt.Sprintf("clock-jump=%d", jumps), fmt.Sprintf("ttl=10s&nodes=3&stop=none&jump=%s&jumps=%d", jump, jumps), "--ttl 10s --nodes 3 --max-jump "+jump)
		}
	}
	add("queue", "etcd", "none", "stop=none", "--clients 4")
	add("queue", "zkqueue", "pause=1", "stop=pause&for=30s", "--clients 4 --max-pause 30s")
	add("queue", "etcd", "pause=1", "stop=pause&for=90s", "--clients 4 --max-pause 90s")
	return grid
}

// showsCounterexample is true if the run on screen is no schedule. The Race tab introduces only a schedule.
const showsCounterexample = `($(".stage") ? !$(".stage .intro") : $(".pane h2").textContent.startsWith("Counterexample"))`

func TestNoScheduleIsGreenWhileAnotherFails(t *testing.T) {
	effort.SkipBelow(t, effort.Extended)
	b := open(t, inProgram(), "#v=1&tab=lessons", usual)
	b.onLoad(watchGreen)
	replaced := map[string]bool{}
	for _, c := range settingsGrid() {
		link, unsafe := c[0], isUnsafe(t, c[1])
		b.load(link)
		b.until(`$("#verdict:not(.stale) .verdict:not(.checking)") && $(".pane:not(.stale, .other), #unplayable")`)
		if !unsafe {
			b.verdict("safe")
			b.until(`isGreen() && !$('.pane:not(.other)[data-outcome="open"]')`)
			continue
		}
		b.verdict("unsafe")
		b.inView(".verdict.unsafe", `.pane:not(.other)[data-outcome="bad"] h2`)
		b.until(`!$$(".scope").some((e) => e.textContent.includes("being checked"))`)
		if value[bool](b, "Boolean(window.sawGreen)") {
			t.Errorf("%s is UNSAFE, but the page showed green", link)
		}
		if value[bool](b, showsCounterexample) {
			replaced[link[strings.LastIndex(link, "=")+1:]] = true
		}
	}
	if len(replaced) != 3 {
		t.Errorf("the grid has a misleading schedule only in the tabs %v", replaced)
	}
}

func TestGreenEndsWithTheSettingsThatEarnedIt(t *testing.T) {
	effort.SkipBelow(t, effort.Extended)
	b := open(t, inBrowser(), "#v=1&protocol=redisson&faults=pause=1&stop=pause&for=8s&tab=race", usual)
	b.eval(watchGreen)
	b.exists(`.selected[data-outcome="good"]`)
	b.says("#verdict", "for one client pause of up to 8s")
	b.says("#verdict", "outside this check, a Redis failover can overwrite data")
	b.says("#advice", "Redis failover can overwrite data (--faults failover=1)")

	b.eval(`window.sawGreen = false; $("#for-text").value = "25s"; $("#for-text").dispatchEvent(new Event("input"))`)
	b.verdict("unsafe")
	b.says(".selected h2", "stale write accepted")
	b.says(".other .scope", "SAFE for the selected faults, but outside this check, an unfenced read can cause a lost update")
	if value[bool](b, "sawGreen") {
		t.Error("the page stayed green for a pause of 25s")
	}
	b.shoot("redisson-25s")

	// A check without the schedule's fault says nothing about it.
	b.click("#more > summary")
	b.click("#group-Faults summary")
	b.says(".faults", "Sentinel or Cluster promotes a stale replica")
	b.click(`.faults [name="pause"]`)
	b.verdict("safe")
	b.says(`.selected[data-outcome="open"] .scope`, "leaves out its fault")
}

func TestAnUndecidedCheckIsNotGreen(t *testing.T) {
	b := open(t, inProgram(), "#v=1&tab=lessons", usual)
	b.onLoad(watchGreen)
	// The engine stops each check after a few states.
	b.onLoad(`{ const send = fetch; window.fetch = (url, options) => send(url, url === "api/check" ? { ...options, body: options.body.replace("{", '{"maxStates":20,') } : options); }`)
	for _, link := range []string{"ttl&faults=pause=1&stop=pause&for=5s&tab=race", "etcd&faults=none&stop=none&tab=queue", "redlock&faults=none&stop=none&tab=redlock"} {
		b.load("#v=1&protocol=" + link)
		b.verdict("incomplete")
		b.says(`.pane[data-outcome="open"] .scope`, "Others may fail")
		if value[bool](b, "Boolean(window.sawGreen)") {
			t.Errorf("%s: the page showed green", link)
		}
	}
}

func TestTheWholeQueueFitsAPhone(t *testing.T) {
	b := open(t, inProgram(), "#v=1&protocol=zkqueue&faults=none&stop=none&tab=queue", look{390, "light"})
	b.exists(".entry")
	b.until(`$$(".pane")[0].querySelectorAll(".entry").length === 4 || ($('[data-go="previous"]').click(), false)`)
	b.until(`$$(".entry").every((e) => e.getBoundingClientRect().right <= e.closest(".pane").getBoundingClientRect().right)`)
	b.shoot("queue-390")
}

func TestTheQueueHasPlaceholdersAndStatesItsSizes(t *testing.T) {
	b := open(t, inProgram(), "#v=1&tab=lessons", usual)
	// Each run waits until the test lets it go.
	b.onLoad(`{ const send = fetch; window.held = []; window.fetch = (url, options) => url === "api/run"
		? new Promise((go) => held.push(go)).then(() => send(url, options)) : send(url, options); }`)
	b.load("#v=1&protocol=zkqueue&faults=none&stop=none&tab=queue")
	b.says(".placeholder", "Playing the schedule")
	b.shoot("queue-waiting")

	b.eval("held.shift()()")
	b.says(".placeholder", "Playing the thundering herd")
	b.exists(".queue")
	b.shoot("queue-waiting-for-herd")

	b.eval("held.shift()()")
	b.exists("#tally")
	b.exists("#advice li")
	b.until(`!$(".placeholder, .busy")`)
	b.says("#advice", "for 4 clients")
	b.says("#advice", "other faults were checked only with --clients 2")
	b.shoot("queue-done")
}
