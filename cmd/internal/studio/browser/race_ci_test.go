//go:build ci

package browser

import (
	"fmt"
	"strings"
	"testing"

	"github.com/chromedp/cdproto/emulation"
	"github.com/chromedp/cdproto/input"
	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"

	"lockcheck/model/effort"
)

func TestFirstScreenShowsTheRaceAndItsRepair(t *testing.T) {
	for _, width := range []int64{1280, 390} {
		b := open(t, inProgram(), "", look{width, "light"})
		b.verdict("unsafe")
		b.says(".selected h2", "Without fencing: ✗ stale write accepted")
		b.says(".other h2", "With fencing: ⊘ stale write rejected")
		b.says(".other .scope .except", "outside this check, an unfenced read can cause a lost update (and ")
		b.inView(".selected .write.bad", ".other .write.fenced", "#for", "#protocol")
		if width == 1280 {
			b.inView(".selected .row.bad[aria-current]", ".other .row.fenced[aria-current]", ".verdict")
			b.exists("#repairs li")
			b.shoot("first-screen") // docs/studio.png is its top
		}
	}
}

func TestFirstScreenShowsTheStatusAndThePause(t *testing.T) {
	for _, screen := range [][2]int64{{1366, 768}, {390, 844}} {
		b := open(t, inProgram(), "", look{screen[0], "light"})
		b.do(chromedp.EmulateViewport(screen[0], screen[1]))
		b.exists(".other .scope .except")
		b.inView(".selected .lock-figures", ".other .lock-figures")
		b.says(".selected .lock-figures", "Lock broken")
		for _, figure := range []string{"Token 2", "Storage’s token 2", "Waiting 0"} {
			b.says(".other .lock-figures", figure)
		}
		for _, pane := range []string{".selected", ".other"} {
			if screen[0] > 390 { // a phone has the steps below the settings
				b.inView(pane + " .row[aria-current]")
			}
			b.until(`$("` + pane + ` .row.fault").getBoundingClientRect().top >= $("` + pane + ` .heads").getBoundingClientRect().bottom`)
		}
		b.shoot(fmt.Sprint("status-", screen[0]))

		b.press(kb.Home)
		b.says(".other .lock-figures", "Token none")
	}
}

func TestStepping(t *testing.T) {
	effort.SkipBelow(t, effort.Extended)
	b := open(t, inBrowser(), "", usual)
	b.verdict("unsafe") // before that, the run may be out of date, and its successor starts at its outcome
	b.says(".position", "Step 15 of 15")
	for _, s := range [][2]string{{kb.Home, "Step 0 "}, {" ", "Step 1 "}, {"j", "Step 2 "}, {kb.ArrowLeft, "Step 1 "}, {"v", "Step 15 "}} {
		b.press(s[0])
		b.says(".position", s[1])
	}
	b.click("#inspector summary")
	b.says("#writes", "accepted, stale")
	b.says("#lock-status", "broken")

	// Play shows every step in order and stops at the outcome.
	b.eval(`window.seen = new Set(); new MutationObserver(() => seen.add($(".position").textContent.split(" ")[1]))
		.observe($(".position"), { characterData: true, subtree: true })`)
	b.click(`[data-go="play"]`)
	b.until(`seen.size === 16 && [...seen].every((step, i) => step == i) && $('[data-go="play"]').textContent === "Play"`)

	b.do(emulation.SetEmulatedMedia().WithFeatures([]*emulation.MediaFeature{{Name: "prefers-reduced-motion", Value: "reduce"}}))
	b.until(`getComputedStyle($(".write")).transitionDuration === "0s"`)

	// A long run follows its current step, in sentences and rounded times.
	b.click(`[data-preset="zkqueue"]`)
	b.says(".selected .when", "3.33 s")
	b.inView(".selected .row.bad[aria-current]")
	if text := b.text(".stage"); strings.Contains(text, "(c:") || strings.Contains(text, "3333") {
		t.Errorf("raw steps or times in %s", text)
	}
}

func TestDraggingThePauseTurnsTheWriteRed(t *testing.T) {
	effort.SkipBelow(t, effort.Extended)
	b := open(t, inBrowser(), "", usual)
	box := value[[]float64](b, `(({ x, y, width }) => [x, y + 8, width])($("#for").getBoundingClientRect())`)
	mouse := func(kind input.MouseType, fraction float64) {
		b.do(input.DispatchMouseEvent(kind, box[0]+fraction*box[2], box[1]).WithButton(input.Left).WithButtons(1).WithClickCount(1))
	}
	mouse(input.MousePressed, 0.2)
	b.exists(`.selected .write.good[data-client="A"]`)
	b.verdict("safe")
	mouse(input.MouseMoved, 0.7)
	b.exists(`.selected .write.bad[data-client="A"]`)
	b.exists(`.other .write.fenced[data-client="A"]`)
	mouse(input.MouseReleased, 0.7)
	b.verdict("unsafe")

	b.click(`[name="guard"][value="reject-lower"]`)
	b.verdict("safe")
	b.click("#compare")
	b.until(`$$(".pane").length === 1 && $(".pane").dataset.outcome === "fenced"`)
	b.click(`[name="stop"][value="delay"]`)
	b.says(".timeline", "delayed for")
}

func TestInvalidValuesMarkResultsStale(t *testing.T) {
	effort.SkipBelow(t, effort.Extended)
	b := open(t, inBrowser(), "", usual)
	b.verdict("unsafe")
	for _, c := range [][2]string{{"soon", "Enter a duration"}, {"0", "“Lease TTL” (0s)"}} { // rejected by the page, by the engine
		b.write("#ttl-text", c[0])
		b.says("#ttl-text-error", c[1])
		b.says("#verdict", "out of date")
		b.says(".selected h2", "out of date")
		b.write("#ttl-text", "20")
		b.verdict("safe")
		b.until(`location.hash.includes("ttl=20s") && !$(".error, .stale")`)
	}
}

func TestOtherSettingsReplaceAnInvalidText(t *testing.T) {
	b := open(t, inProgram(), "", usual)
	for _, replace := range []string{`$('[data-preset="race"]').click()`, `$('[data-preset="fenced"]').click()`, "history.back()"} {
		b.exists("#ttl-text")
		b.write("#ttl-text", "abc")
		b.says("#ttl-text-error", "Enter a duration")
		b.eval(replace)
		b.until(`$("#ttl-text").value === "10s" && !$(".error, .stale")`)
	}
}

func TestAnInvalidLeaseIsReportedOnce(t *testing.T) {
	const want = "“Lease duration” (5s) must be more than “Renew deadline” (10s)"
	b := open(t, inProgram(), "#v=1&protocol=k8s-lease&faults=pause=1&stop=pause&for=5s&tab=race", usual)
	b.verdict("safe")
	b.click("#tolerances summary")
	b.write("#ttl-text", "5")
	b.says("#ttl-text-error", want)
	b.until(`!$(".busy") && $$(".error").length === 1 && !$(".error").textContent.includes("--")`)

	// The field of this one is out of sight.
	b.load("#v=1&protocol=k8s-lease&renew-deadline=20s&faults=pause=1&stop=pause&for=5s&tab=race")
	b.says(".verdict-bar .error", "“Renew deadline” (20s)")
	b.says("#verdict", "NOT DECIDED")
	b.until(`$$(".error").length === 1`)
}

func TestVerdictsExplainThemselves(t *testing.T) {
	effort.SkipBelow(t, effort.Extended)
	b := open(t, inBrowser(), "", usual)
	b.says("#advice", "a pause under 10s is safe")
	b.click(`#repairs [data-flags="--guard reject-lower"]`)
	b.verdict("safe")
	b.says("#checked", "no-stale-write")
	b.says("#assumed", "faults never occur")
	b.exists("#breaks li")
	b.click("#why")
	b.inView("#checked")
	b.click(`#breaks [data-flags="--guard none"]`)
	b.verdict("unsafe")
	b.says(".pane h2", "Counterexample")
	b.inView(".row.bad[aria-current]")
}

func TestFaultSetsAndMap(t *testing.T) {
	effort.SkipBelow(t, effort.Extended)
	b := open(t, inProgram(), "", usual)
	b.exists("#repairs li")
	b.click("#fault-sets summary")
	b.says("#fault-sets", "a client pause")
	b.click("#map summary")
	b.exists("#map .command")
	b.click(`.grid [data-x="9"][data-y="2"]`)
	b.verdict("safe")
	b.exists(".grid .here.safe")
	b.do(chromedp.Focus(`.grid .here[tabindex="0"]`, chromedp.ByQuery))
	b.press(kb.PageUp, kb.Enter)
	b.verdict("unsafe")
}

func TestProductsAndTheirSettings(t *testing.T) {
	effort.SkipBelow(t, effort.Extended)
	b := open(t, inBrowser(), "", usual)
	b.click("#more > summary")
	b.click("#group-Tokens summary")
	b.click("#group-Durations summary")
	b.until(`$("#p-token") && $("#p-travel") && !$("#p-taken, #p-renew")`)
	b.choose("#p-token", "snowflake")
	b.exists("#p-taken")

	b.chooseLock("bullmq")
	b.says("#about", "ttl-watchdog")
	b.exists("#p-renew")
	b.says(".command", "lockcheck check bullmq")
	b.verdict("unsafe")

	// A protocol with a fixed guard can still be compared with the opposite.
	b.chooseLock("ttl-fencing")
	b.exists(`.other[data-outcome="bad"]:not(.stale)`)

	// If the schedule misses the violation, the counterexample takes its place.
	b.chooseLock("ttl-second-command")
	b.until(`$('.selected[data-outcome="bad"]:not(.stale)') && ` + showsCounterexample)

	b.chooseLock("k8s-lease")
	b.says(".command", "lockcheck check k8s-lease")
	b.until(`$(".row.bad") && $(".timeline") && !$(".error")`)
}

func TestThreeFigures(t *testing.T) {
	b := open(t, inProgram(), "#v=1&protocol=k8s-lease", usual)
	b.click("#tolerances summary")
	b.says(".figures", "of under 8s if calls fail")
	b.says(".figures", "13s to 23.8s")
	b.eval(`$("#tolerances").scrollIntoView()`)
	b.shoot("tolerances")
}

func TestAnotherProtocolGetsTheSameQuestion(t *testing.T) {
	b := open(t, inProgram(), "", usual)
	b.write("#ttl-text", "9")
	b.write("#for-text", "14")
	b.chooseLock("zkqueue")
	b.says(".command", "zkqueue --max-pause 14s --session-timeout 9s")
	b.verdict("unsafe")

	b.click(`[name="guard"][value="reject-lower"]`)
	b.chooseLock("etcd")
	b.says(".command", "etcd --guard reject-lower --max-pause 14s --ttl 9s")
	b.verdict("safe")

	b.chooseLock("k8s-lease")
	b.says("#changed", "Lease: 9s → 15s. This lock refuses a lease of 9s")
	b.until(`$("#ttl-text").value === "15s" && $("#for-text").value === "14s" && !$(".error")`)
	b.verdict("safe")
	b.shoot("lease-refused")
}

func TestPanesWithOneVerdictHaveOneColour(t *testing.T) {
	effort.SkipBelow(t, effort.Extended)
	b := open(t, inProgram(), "", usual)
	b.verdict("unsafe")
	b.write("#for-text", "9")
	b.verdict("safe")
	b.says("#verdict", "outside this check")
	b.until(`$(".selected.pane").dataset.outcome === "good" && $(".other.pane").dataset.outcome === "good" && !$(".other .scope .except")`)
	b.shoot("one-verdict")

	// Fencing rejects the write, but does not keep the session alive.
	b.chooseLock("zkqueue")
	b.verdict("unsafe")
	b.until(`[".selected.pane", ".other.pane"].every((pane) => $(pane + ":not(.stale)")?.textContent.includes("session expires"))`)
	b.exists(".other .row.fenced")
	b.shoot("one-run")
}
